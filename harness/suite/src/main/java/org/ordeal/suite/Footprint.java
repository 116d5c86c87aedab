package org.ordeal.suite;

import org.ordeal.model.run.RunSpec;

/** The part of a machine that one job needs. */
public enum Footprint {
  /** One processor: a simulated run. */
  PROCESSOR,
  /** The processors and the memory of one cluster. */
  CLUSTER,
  /** All of it: a run that measures speed, or an exploration of crash images. */
  MACHINE;

  public static Footprint of(RunSpec run) {
    if (run.cluster().simulated()) {
      return PROCESSOR;
    }
    return run.load().measuresSpeed() ? MACHINE : CLUSTER;
  }
}
