package org.ordeal.campaigns.gate;

/**
 * The build that one result is of, or that a gate has begun to test.
 *
 * @param system name of the system
 * @param digest see {@link Build#digest}
 * @param startedAt in ISO 8601
 * @param runs 1 for a run, and otherwise 0
 */
public record Origin(String system, String digest, String startedAt, int runs) {

  /**
   * The document in which a store keeps the last build that a gate has begun to test. A broker that
   * does not start leaves no result, and its build must not be taken for the previous build.
   */
  public static final String FILE = "candidate.json";

  Build build() {
    String date = startedAt.split("T", -1)[0];
    return new Build(system, digest, date, date, runs);
  }
}
