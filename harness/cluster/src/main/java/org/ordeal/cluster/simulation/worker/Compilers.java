package org.ordeal.cluster.simulation.worker;

import com.google.common.collect.ImmutableList;
import java.time.Duration;

/** The just-in-time compilers of a worker. They change its speed, and never a history. */
enum Compilers {
  /** C1 alone: the first trial takes half the time. */
  QUICK(ImmutableList.of("-XX:TieredStopAtLevel=1")),

  /**
   * C2 too: later trials take about half the time. A cluster has thousands of warm methods and no
   * hot one, so deep inlining would only cost.
   */
  THOROUGH(
      ImmutableList.of(
          "-XX:MaxInlineLevel=6",
          "-XX:FreqInlineSize=100",
          "-XX:InlineSmallCode=800",
          "-XX:LoopOptsCount=5",
          "-XX:LoopUnrollLimit=0",
          "-XX:Tier4InvocationThreshold=8000",
          "-XX:CICompilerCount=2"));

  /**
   * By then, the quick code has lost about as much as a change to the thorough one costs. That is
   * about a minute for each build, and a comparison has two builds.
   */
  private static final Duration LONG_WORK = Duration.ofMinutes(4);

  /** Trials of a gate that take about as long with the quick code. */
  private static final int MANY_TRIALS = 30;

  final ImmutableList<String> options;

  Compilers(ImmutableList<String> options) {
    this.options = options;
  }

  /**
   * Returns those for one processor.
   *
   * @param simulating for how long it has simulated; it may go on as long
   * @param expectedTrials how many trials were announced for it
   */
  static Compilers of(Duration simulating, int expectedTrials) {
    return simulating.compareTo(LONG_WORK) < 0 && expectedTrials < MANY_TRIALS ? QUICK : THOROUGH;
  }
}
