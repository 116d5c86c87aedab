package org.ordeal.reports;

import org.ordeal.model.run.RunInfo;

/** The state of the JVMs when the load of a run began, the coldest first. */
public enum Warmth {
  COLD("cold JVMs"),
  /** A warm-up has ended, but the rate may still have been rising. */
  WARMED("after a warm-up, no steady state"),
  STEADY("steady state");

  /** The words that stand beside each latency. */
  public final String words;

  Warmth(String words) {
    this.words = words;
  }

  public static Warmth of(RunInfo run) {
    if (run.reachedSteadyState()) {
      return STEADY;
    }
    return run.setup().warmUp() == null ? COLD : WARMED;
  }
}
