package org.ordeal.campaigns.gate;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.run.RunInfo;

/**
 * The runs of one build of a system.
 *
 * @param system name of the system
 * @param digest SHA-256 over its files, in hexadecimal; see {@link Digests#identifies}
 * @param from date of its first run
 * @param to date of its last run
 * @param runs number of runs
 */
public record Build(String system, String digest, String from, String to, int runs) {

  private static Build of(List<StoredRun> newestFirst) {
    RunInfo last = newestFirst.getFirst().info();
    String from = started(newestFirst.getLast()).split("T", -1)[0];
    String to = started(newestFirst.getFirst()).split("T", -1)[0];
    return new Build(last.system(), last.systemDigest(), from, to, newestFirst.size());
  }

  private static String started(StoredRun run) {
    return run.info().origin().startedAt();
  }

  /** Returns the builds of these runs, newest first. */
  static List<Build> all(Collection<StoredRun> runs) {
    return runs.stream()
        .sorted(Comparator.comparing(Build::started).reversed())
        .collect(groupingBy(Build::identity, LinkedHashMap::new, toList()))
        .values()
        .stream()
        .map(Build::of)
        .toList();
  }

  /** Returns the build of the newest run of a system, as a rule names it. */
  static Optional<Build> newest(String system, List<StoredRun> runs) {
    return all(runs.stream().filter(run -> run.isOf(system)).toList()).stream().findFirst();
  }

  /** Returns a build that is known by its files, with those of some runs that it made. */
  static Build of(String system, String digest, List<StoredRun> runs) {
    Build bare = new Build(system, digest, "", "", 0);
    return newest("", runs.stream().filter(bare::made).toList())
        .map(found -> new Build(system, digest, found.from, found.to, found.runs))
        .orElse(bare);
  }

  boolean made(StoredRun run) {
    return identity(run).equals(digest.isEmpty() ? system : digest);
  }

  /** Returns the digest of the system; its name where the run has none. */
  private static String identity(StoredRun run) {
    String digest = run.info().systemDigest();
    return digest.isEmpty() ? run.info().system() : digest;
  }

  /** Lists the builds of these runs, for people. */
  static String describe(List<StoredRun> runs) {
    return String.join("; ", all(runs).stream().map(Build::describe).toList());
  }

  /** Returns system, digest, dates and number of runs, for people. */
  public String describe() {
    return "%s (build %s), %s%s"
        .formatted(
            system,
            Digests.identifies(digest) ? "%.12s".formatted(digest) : "unknown",
            Plurals.counted(runs, "run"),
            runs == 0
                ? ""
                : from.equals(to) ? " of " + from : " from %s to %s".formatted(from, to));
  }
}
