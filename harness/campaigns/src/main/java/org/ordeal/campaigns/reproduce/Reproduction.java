package org.ordeal.campaigns.reproduce;

/**
 * Result of a search.
 *
 * @param candidate the smallest run that failed; the original where nothing failed
 * @param original how often the original failed when it was repeated
 * @param fresh how often the smallest run failed in runs that did not choose it
 * @param secondsPerRun mean duration of these
 * @param runs all runs of the search
 * @param inconclusive those of them that proved nothing
 * @param complete whether the search decided every step, in time and by conclusive runs
 */
public record Reproduction(
    Candidate candidate,
    Frequency original,
    Frequency fresh,
    double secondsPerRun,
    int runs,
    int inconclusive,
    boolean complete) {

  /** Returns whether the failure occurred again in fresh runs. */
  public boolean reproduced() {
    return fresh.failures() > 0;
  }
}
