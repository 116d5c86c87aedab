package org.ordeal.simulation.kernel;

import java.util.List;

/**
 * The end of one trial.
 *
 * @param finished whether its first process has returned; if not, the JVM is fit for no other trial
 * @param doubts a sentence for each way in which the simulator may have changed the outcome
 * @param hotThreads the pools of servers that have exceeded their budget of steps
 * @param steps how often a thread got the processor
 * @param nanos virtual length
 * @param fingerprint hash over the time and the thread of each step
 */
public record KernelReport(
    boolean finished,
    List<String> doubts,
    List<HotThread> hotThreads,
    long steps,
    long nanos,
    long fingerprint) {

  public KernelReport {
    doubts = List.copyOf(doubts);
    hotThreads = List.copyOf(hotThreads);
  }

  /**
   * A pool of threads.
   *
   * @param thread the name of its threads, with N for each number
   */
  public record HotThread(String process, String thread) {}
}
