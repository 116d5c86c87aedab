package org.ordeal.suite.ledger;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.Seal;
import org.ordeal.model.store.SealState;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.suite.ledger.TryEntry.TryEnd;
import org.ordeal.suite.ledger.TryLedger.LedgerContent;

/**
 * A try as a store has it, before it is judged. Immutable.
 *
 * @param build the digest of its system; null if the evidence is too damaged to tell
 * @param directory of its result; of the try as a whole if it has none
 * @param listed null unless a ledger lists it
 * @param damage why its evidence cannot be trusted, as a sentence; empty if nothing is known
 */
public record StoredTry(
    String system,
    @Nullable String build,
    Instant startedAt,
    Path directory,
    @Nullable Listed listed,
    String damage) {

  /** A try's last line in its ledger. */
  public record Listed(TryLedger ledger, TryEntry entry) {}

  /**
   * Returns the tries at or below some directories, oldest first, without audits.
   *
   * @throws UsageException if a directory or a ledger cannot be read
   */
  public static List<StoredTry> below(List<Path> directories) {
    ResultScan scan = ResultScan.of(directories);
    List<StoredTry> tries = new ArrayList<>();
    for (TryLedger ledger : scan.ledgers()) {
      LedgerContent content = ledger.read();
      content.entries().forEach(entry -> tries.add(listed(ledger, entry)));
      for (int line : content.corruptLines()) {
        tries.add(
            unreadable(
                ledger.file(),
                "Line %d of the ledger is corrupt, so a try may be missing.".formatted(line)));
      }
    }
    Set<Path> claimed = tries.stream().map(StoredTry::directory).collect(toSet());
    // A copy of a store that has followed the links named 'latest' has some runs twice.
    Set<String> seals = tries.stream().map(StoredTry::listedSeal).collect(toSet());
    Predicate<String> isListed = seal -> !seal.isEmpty() && seals.contains(seal);
    scan.results().stream()
        .filter(path -> !claimed.contains(path) && !isListed.test(sealOf(path)))
        .forEach(path -> unlisted(path).ifPresent(tries::add));
    scan.brokenLinks()
        .forEach(
            link ->
                tries.add(unreadable(link, "The link leads nowhere, so a run may be missing.")));
    tries.sort(Comparator.comparing(StoredTry::startedAt));
    return tries;
  }

  private String listedSeal() {
    TryEnd end = listed == null ? null : listed.entry.end();
    return end == null ? sealOf(directory) : end.seal();
  }

  private static StoredTry unreadable(Path path, String why) {
    return new StoredTry("", null, Instant.EPOCH, path, null, why);
  }

  /** Finds the result of a try that a ledger lists. */
  public static StoredTry listed(TryLedger ledger, TryEntry entry) {
    TryEnd end = entry.end();
    Path directory =
        ledger.directory().resolve(end == null ? entry.folder() : end.result().id().directory());
    String damage = "";
    try {
      directory = directory.toRealPath();
      if (end == null) {
        directory =
            ResultScan.of(List.of(directory)).results().stream().findFirst().orElse(directory);
      }
    } catch (IOException missing) {
      damage = "The ledger lists this try, and its directory is gone.";
    }
    Instant start = Instant.parse(entry.id().startedAt());
    return new StoredTry(
        entry.system(), entry.build(), start, directory, new Listed(ledger, entry), damage);
  }

  private static Optional<StoredTry> unlisted(Path directory) {
    try {
      if (Files.exists(directory.resolve(ExplorationResults.FILE))) {
        var subject = ExplorationResults.read(directory).subject();
        return Optional.of(
            found(subject.spec().system(), subject.digest(), subject.startedAt(), directory));
      }
      if (Files.exists(directory.resolve(ConformanceReport.FILE))) {
        var report =
            Documents.read(directory.resolve(ConformanceReport.FILE), ConformanceReport.class);
        // The answers of a cluster that somebody else has started tell no build.
        return Optional.of(
                found(
                    report.system(),
                    report.build().split("\\+", -1)[0],
                    report.startedAt(),
                    directory))
            .filter(_ -> !report.build().isEmpty());
      }
      RunInfo info = RunDirectory.existing(directory).info();
      return Optional.of(
              found(info.system(), info.systemDigest(), info.origin().startedAt(), directory))
          .filter(_ -> !info.runtime().equals(AuditInfo.RUNTIME));
    } catch (UsageException | DateTimeException corrupt) {
      return Optional.of(unreadable(directory, String.valueOf(corrupt.getMessage())));
    }
  }

  private static StoredTry found(String system, String build, String startedAt, Path directory) {
    return new StoredTry(system, build, Instant.parse(startedAt), directory, null, "");
  }

  /** Returns whether a gate has made or kept it as a baseline. */
  public boolean isOfBaseline() {
    return directory.toString().contains("/" + ResultScan.BASELINE + "/");
  }

  /** Returns the digest of the seal of a result; empty unless the seal is intact. */
  public static String sealOf(Path directory) {
    return Seal.verify(directory) instanceof SealState.Intact(Seal seal) ? seal.digest() : "";
  }

  /** Reads all evidence, and returns why it cannot be trusted; empty if it can. */
  public Optional<String> verify() {
    if (!damage.isEmpty()) {
      return Optional.of(damage);
    }
    TryEnd end = listed == null ? null : listed.entry.end();
    String expected = end == null ? "" : end.seal();
    return switch (Seal.verify(directory)) {
      case SealState.Broken(String reason) -> Optional.of(reason);
      case SealState.Missing() -> Optional.of("Its seal is gone.").filter(_ -> !expected.isEmpty());
      case SealState.Intact(Seal seal) ->
          Optional.of("It was sealed again after the ledger had listed its end.")
              .filter(_ -> !expected.isEmpty() && !expected.equals(seal.digest()));
    };
  }
}
