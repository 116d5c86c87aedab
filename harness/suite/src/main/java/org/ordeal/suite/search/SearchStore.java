package org.ordeal.suite.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.suite.ledger.ResultScan;
import org.ordeal.suite.ledger.StoredTry;
import org.ordeal.suite.ledger.TryEntry;
import org.ordeal.suite.ledger.TryEntry.TryEnd;
import org.ordeal.suite.ledger.TryLedger;
import org.ordeal.suite.trial.BuildName;
import org.ordeal.suite.trial.Scenario;

/**
 * The directory of one search: its state, the ledger of all its tries, and the runs that are the
 * witnesses of its symptoms. Every other run is deleted. Thread-safe.
 */
final class SearchStore implements AutoCloseable {
  /** Makes one try below a folder, and returns its result with the directory of its run. */
  interface TryMaker {
    TryResult make(Scenario scenario, String system, TryId id, Path folder)
        throws IOException, InterruptedException;
  }

  private record TryKey(String build, String kind, int number) {}

  private final TryLedger ledger;
  private final TryMaker maker;
  private final String harness;
  private final FileChannel lock;

  /** The results of earlier calls, with which an interrupted comparison or shrinking continues. */
  private final Map<TryKey, TryResult> earlier = new ConcurrentHashMap<>();

  /**
   * Opens a directory, and makes it if it is missing.
   *
   * @throws EnvironmentException if it cannot be written, or another process searches in it
   */
  SearchStore(Path directory, TryMaker maker, String harness) {
    this.ledger = TryLedger.open(directory);
    this.maker = maker;
    this.harness = harness;
    try {
      lock =
          FileChannel.open(
              ledger.directory().resolve("lock"),
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE);
      if (lock.tryLock() == null) {
        lock.close();
        throw new EnvironmentException(
            "The same search is running in %s. Give another --seed, --shard or --store."
                .formatted(directory));
      }
    } catch (IOException unwritable) {
      throw failed(unwritable);
    }
  }

  Path directory() {
    return ledger.directory();
  }

  /**
   * Reads the state, or stores the first one. Deletes the runs that a killed call has left, but not
   * those of begun trials: their symptoms are still to be compared.
   */
  SearchProgress load(BuildName build, SearchProgress first) {
    Path file = directory().resolve(ResultScan.SEARCH);
    SearchProgress state = Files.exists(file) ? Documents.read(file, SearchProgress.class) : first;
    save(state);
    if (Files.exists(ledger.file())) {
      Set<Path> kept = state.witnesses().stream().map(this::folderOf).collect(Collectors.toSet());
      Set<String> begun =
          state.numbers().begun().values().stream()
              .map(trial -> trial.scenario().id())
              .collect(Collectors.toSet());
      for (TryEntry entry : ledger.read().entries()) {
        if (entry.end() != null) {
          earlier.put(
              new TryKey(entry.build(), entry.id().kind(), entry.id().number()),
              entry.end().result());
        }
        boolean awaited =
            entry.end() != null
                && entry.build().equals(build.digest())
                && begun.contains(entry.id().kind());
        if (!awaited && !kept.contains(folderOf(entry.folder()))) {
          discard(entry.folder());
        }
      }
    }
    return state;
  }

  void save(SearchProgress state) {
    Documents.save(directory().resolve(ResultScan.SEARCH), state);
  }

  /** Returns the result of a try that was made before; its run may be gone. */
  Optional<TryResult> recall(BuildName build, Scenario scenario, int number) {
    return Optional.ofNullable(earlier.get(new TryKey(build.digest(), scenario.id(), number)));
  }

  /** Returns all tries of a scenario that were made before, in the order of their numbers. */
  List<TryResult> recallAll(BuildName build, Scenario scenario) {
    String kind = scenario.id();
    return earlier.entrySet().stream()
        .filter(
            made -> made.getKey().build.equals(build.digest()) && made.getKey().kind.equals(kind))
        .map(Map.Entry::getValue)
        .sorted(Comparator.comparingInt(made -> made.id().number()))
        .toList();
  }

  /** Returns whether the run of a try has not been deleted. */
  boolean hasRun(TryResult result) {
    return Files.isDirectory(directory().resolve(result.id().directory()));
  }

  /** Lets {@link #recall} find a try of this call too. */
  void remember(BuildName build, TryResult result) {
    earlier.put(new TryKey(build.digest(), result.id().kind(), result.id().number()), result);
  }

  /**
   * Makes and lists a try. The caller keeps or {@linkplain #discard discards} its run.
   *
   * @return its directory is relative to that of the search
   */
  TryResult make(BuildName build, Scenario scenario, int number) throws InterruptedException {
    long seed = scenario.seed(build.digest(), number);
    TryId id =
        new TryId(scenario.id(), scenario.cluster(), number, seed, Instant.now().toString(), "");
    TryEntry entry = ledger.begin(build.system(), build.digest(), id);
    try {
      TryResult made =
          maker.make(scenario, build.system(), id, directory().resolve(entry.folder()));
      if (made.state() != TryState.COMPLETE) {
        throw new EnvironmentException(
            "The run %s cannot be read: %s".formatted(made.id().directory(), made.problem()));
      }
      Path run = Path.of(made.id().directory());
      TryResult result = made.with(id.in(directory().relativize(run)));
      ledger.append(entry.ended(new TryEnd(StoredTry.sealOf(run), harness, result)));
      return result;
    } catch (IOException | UncheckedIOException broken) {
      throw failed(broken);
    }
  }

  /** Deletes a try, by the relative path of its folder or its run. */
  void discard(String run) {
    Path folder = folderOf(run);
    if (folder.normalize().startsWith(directory().resolve(TryLedger.TRIES))) {
      FileTree.discard(folder);
    }
  }

  private Path folderOf(String run) {
    return directory().resolve(Path.of(run).subpath(0, 2));
  }

  private EnvironmentException failed(Exception cause) {
    return new EnvironmentException(
        "The search cannot write to %s: %s.".formatted(directory(), cause), cause);
  }

  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException unclosed) {
      throw failed(unclosed);
    }
  }
}
