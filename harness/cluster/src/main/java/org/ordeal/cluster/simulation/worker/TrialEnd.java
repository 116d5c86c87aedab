package org.ordeal.cluster.simulation.worker;

import java.util.List;

/**
 * The end of a trial in a worker.
 *
 * @param doubts a sentence for each way in which the simulator may have changed the outcome
 * @param hotThreads a sentence for each pool of a server that has exceeded its budget of steps
 * @param statistics steps, virtual time and processor time, in words
 */
public record TrialEnd(
    boolean finished, List<String> doubts, List<String> hotThreads, String statistics) {

  public TrialEnd {
    doubts = List.copyOf(doubts);
    hotThreads = List.copyOf(hotThreads);
  }
}
