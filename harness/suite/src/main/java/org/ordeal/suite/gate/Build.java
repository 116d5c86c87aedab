package org.ordeal.suite.gate;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.history.text.Plurals;

/**
 * One build of a system. Any kind of result shows a build: a gate that stops at a failed case of
 * conformance has made no run.
 *
 * @param system name of the system
 * @param digest SHA-256 over its files, in hexadecimal; see {@link Digests#identifies}
 * @param from date of its first result
 * @param to date of its last result
 * @param runs number of runs
 */
public record Build(String system, String digest, String from, String to, int runs) {

  /**
   * The build that one result is of, or that a gate has begun to test.
   *
   * @param system name of the system
   * @param digest see {@link Build#digest}
   * @param startedAt in ISO 8601
   * @param runs 1 for a run, and otherwise 0
   */
  public record Provenance(String system, String digest, String startedAt, int runs) {

    /**
     * The document in which a store keeps the last build that a gate has begun to test. A broker
     * that does not start leaves no result, and its build must not be taken for the previous build.
     */
    public static final String FILE = "candidate.json";

    Build build() {
      String date = startedAt.split("T", -1)[0];
      return new Build(system, digest, date, date, runs);
    }
  }

  /** Returns the builds of the wanted results of a store, the one with the newest result first. */
  static List<Build> all(ResultStore store, Predicate<Build> wanted) {
    Map<String, Build> builds = new LinkedHashMap<>();
    store
        .provenances()
        .sorted(Comparator.comparing(Provenance::startedAt).reversed())
        .map(Provenance::build)
        .filter(wanted)
        .forEach(one -> builds.merge(one.identity(), one, Build::withEarlier));
    return List.copyOf(builds.values());
  }

  /** Returns this build with the results of an earlier part of it. */
  Build withEarlier(Build other) {
    return new Build(system, digest, other.from, to.isEmpty() ? other.to : to, runs + other.runs);
  }

  boolean isSame(Build other) {
    return identity().equals(other.identity());
  }

  /** Returns the digest of the system; its name where a result has none. */
  private String identity() {
    return digest.isEmpty() ? system : digest;
  }

  /** Lists some builds, for people. */
  static String describe(List<Build> builds) {
    return String.join("; ", builds.stream().map(Build::describe).toList());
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
