package org.ordeal.campaigns.reproduce;

import com.fasterxml.jackson.annotation.JsonAlias;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.campaigns.reproduce.Reproducer.Result;
import org.ordeal.cluster.Systems;
import org.ordeal.model.store.Documents;
import org.ordeal.verdict.findings.KnownBug;
import org.ordeal.verdict.findings.KnownDefects;

/**
 * Runs of known bugs, in a file that every run is added to. Runs that prove nothing are left out.
 * For one thread.
 */
public final class TrackRecord {

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH);

  private static final String HEAD =
      """
      # Track record

      Published bugs of Apache RocketMQ, each run on a release that has it and on one that has not:

      ```
      ./ordeal run --bug all                                  # all of them
      ./ordeal run --bug rocketmq-2706                        # one of them
      ./ordeal run --bug rocketmq-2706 --system dist:DIR      # does your own build have it?
      ./ordeal help bugs                                      # what is run for each
      ```

      The command adds its runs to `store/known-bugs.json` and writes this page, `store/track-record.md`. A run fails if it finds the anomaly named. A `wrong answer` is one that differs from the answer of 5.5.0 to the same [request](../how-to/conformance.md). Inconclusive runs are repeated and do not count. In brackets: the 95 % interval of the probability that a run fails.

      | bug | what the broker does | anomaly | release with the bug | release without it | last reproduced |
      |---|---|---|---|---|---|
      """;

  private final Path file;
  private final List<TrackedRun> entries = new ArrayList<>();

  /**
   * One run that proved something.
   *
   * @param bug name of the bug
   * @param system system that was run
   * @param digest of what was run on it
   * @param date day in UTC, ISO 8601
   * @param failed whether the anomaly was found
   * @param seconds duration
   */
  private record TrackedRun(
      String bug,
      String system,
      @JsonAlias("command") String digest,
      String date,
      boolean failed,
      double seconds) {}

  private TrackRecord(Path file) {
    this.file = file;
    if (Files.exists(file)) {
      entries.addAll(List.of(Documents.read(file, TrackedRun[].class)));
    }
  }

  /** Opens the record of a store, which may not exist yet. */
  public static TrackRecord in(Path store) {
    return new TrackRecord(store.resolve("known-bugs.json"));
  }

  /** Adds a run that proved something, and writes the file and the page. */
  public void add(KnownBug bug, String system, LocalDate day, Attempt attempt) {
    if (attempt.result() == Result.INCONCLUSIVE) {
      throw new IllegalArgumentException("An inconclusive run does not count.");
    }
    entries.add(
        new TrackedRun(
            bug.name(),
            system,
            bug.digest(),
            day.toString(),
            attempt.result() == Result.FAILED,
            attempt.seconds()));
    Documents.save(file, entries);
    Documents.saveText(page(), page(KnownDefects.bugs()));
  }

  /** Returns where the page is. */
  public Path page() {
    return file.resolveSibling("track-record.md");
  }

  /** Returns the runs of a bug's present specification on a system. */
  List<Attempt> attempts(KnownBug bug, String system) {
    return runs(bug, system).stream()
        .map(run -> new Attempt(run.failed() ? Result.FAILED : Result.HELD, run.seconds()))
        .toList();
  }

  /** Returns the result of some runs in a line; none of them may be inconclusive. */
  static String line(KnownBug bug, String system, List<Attempt> runs) {
    Frequency frequency = frequency(runs);
    return runs.isEmpty()
        ? system + ": no conclusive run"
        : "%s: %d of %d runs failed with '%s' (95 %%: %s), %.0f s a run"
            .formatted(
                system,
                frequency.failures(),
                frequency.runs(),
                bug.anomaly(),
                frequency.interval(),
                seconds(runs));
  }

  /** Returns how often some runs failed; none of them may be inconclusive. */
  static Frequency frequency(List<Attempt> runs) {
    long failures = runs.stream().filter(run -> run.result() == Result.FAILED).count();
    return new Frequency((int) failures, runs.size());
  }

  /** Returns the page of the documentation, as Markdown. */
  String page(List<KnownBug> bugs) {
    StringBuilder page = new StringBuilder(HEAD);
    for (KnownBug bug : bugs) {
      page.append(beginOfRow(bug))
          .append(
              " %s | %s | %s |%n"
                  .formatted(
                      cell(bug, bug.affected()),
                      Optional.ofNullable(bug.fixed()).map(s -> cell(bug, s)).orElse("none known"),
                      lastReproduced(bug)));
    }
    List<KnownBug> noted = bugs.stream().filter(bug -> !bug.note().isEmpty()).toList();
    if (!noted.isEmpty()) {
      page.append('\n');
      noted.forEach(bug -> page.append("- `%s`: %s%n".formatted(bug.name(), bug.note())));
    }
    return page.toString();
  }

  /** Returns the cells that do not depend on runs. */
  static String beginOfRow(KnownBug bug) {
    return "| [%s](%s) | %s | `%s` |"
        .formatted(bug.name(), bug.issue(), bug.summary(), bug.anomaly());
  }

  private String cell(KnownBug bug, String system) {
    List<Attempt> runs = attempts(bug, system);
    Frequency frequency = frequency(runs);
    String version = Systems.traits(system).release();
    return frequency.runs() == 0
        ? version + ": not run"
        : "%s: %d of %d (%s), %.0f s"
            .formatted(
                version,
                frequency.failures(),
                frequency.runs(),
                frequency.interval(),
                seconds(runs));
  }

  private String lastReproduced(KnownBug bug) {
    return runs(bug, bug.affected()).stream()
        .filter(TrackedRun::failed)
        .map(TrackedRun::date)
        .max(Comparator.naturalOrder())
        .map(date -> DAY.format(LocalDate.parse(date)))
        .orElse("never");
  }

  private static double seconds(List<Attempt> runs) {
    return runs.stream().mapToDouble(Attempt::seconds).average().orElse(0);
  }

  private List<TrackedRun> runs(KnownBug bug, String system) {
    return entries.stream()
        .filter(
            entry ->
                entry.bug().equals(bug.name())
                    && entry.system().equals(system)
                    && entry.digest().equals(bug.digest()))
        .toList();
  }
}
