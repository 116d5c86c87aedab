package org.ordeal.detection;

import org.ordeal.history.text.Labeled;

/** Ways to look for the bug of a mutant. */
public enum Mode implements Labeled {
  /** The schedule that was written for the mutant. */
  DIRECTED,
  /** Default commands, the same for every mutant. */
  BLIND
}
