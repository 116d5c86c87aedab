package org.ordeal.gate;

import org.ordeal.history.text.Labeled;

/**
 * The place of a missing message, as the fault disks or a search of the files measured it. A known
 * loss of unsynced messages cannot mask a new loss of synced messages, since their places differ.
 */
public enum LossPlace implements Labeled {
  ON_NO_DISK,
  ON_MINORITY,
  ON_MAJORITY,
  STILL_IN_LOG,
  /** No message is missing, or nothing was measured. */
  NONE
}
