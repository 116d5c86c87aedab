package org.ordeal.gate;

import java.util.Arrays;
import java.util.List;
import org.apache.commons.statistics.distribution.HypergeometricDistribution;

/** One symptom in the tries of one kind, on both builds. Immutable. */
record SamplePair(Samples candidate, Samples baseline) {

  /**
   * Returns the probability that equal builds give the candidate at least so many of the hits. For
   * one kind that is Fisher's exact test. Several kinds keep their own rates (Birch, "The Detection
   * of Partial Association", 1964).
   */
  static double chance(List<SamplePair> kinds) {
    double[] ofSum = {1};
    for (SamplePair kind : kinds) {
      ofSum = kind.addedTo(ofSum);
    }
    int hits = kinds.stream().mapToInt(kind -> kind.candidate.hits()).sum();
    return Arrays.stream(ofSum, hits, ofSum.length).sum();
  }

  /** Returns whether the candidate shows the symptom in a larger share of its tries. */
  boolean leansToCandidate() {
    return (long) candidate.hits() * baseline.size() > (long) baseline.hits() * candidate.size();
  }

  /** Takes and returns the probabilities of each number of the candidate's hits. */
  private double[] addedTo(double[] before) {
    int hits = candidate.hits() + baseline.hits();
    if (hits == 0) {
      return before;
    }
    var own =
        HypergeometricDistribution.of(candidate.size() + baseline.size(), hits, candidate.size());
    double[] after = new double[before.length + own.getSupportUpperBound()];
    for (int added = 0; added <= own.getSupportUpperBound(); added++) {
      double probability = own.probability(added);
      for (int earlier = 0; earlier < before.length; earlier++) {
        after[earlier + added] += before[earlier] * probability;
      }
    }
    return after;
  }
}
