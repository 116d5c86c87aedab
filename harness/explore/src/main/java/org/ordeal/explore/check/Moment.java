package org.ordeal.explore.check;

import org.ordeal.explore.check.Ledger.LedgerEntry;

/**
 * The facts of a crash on which its obligations depend.
 *
 * @param point the point of the record at which the power failed
 * @param firstLost the first event of the record that the image lacks, or {@link Ledger#NEVER}
 * @param firstLostOfLog the same among the files that hold messages
 */
public record Moment(int point, int firstLost, int firstLostOfLog) {

  /** After the last request, with nothing lost. */
  public static final Moment END = new Moment(Ledger.NEVER, Ledger.NEVER, Ledger.NEVER);

  /** Returns whether the image lacks a write that may hold the effect of a request. */
  boolean lacksWriteOf(LedgerEntry entry) {
    return switch (entry.request().action()) {
      case SEND, HALF, COMMIT, ROLLBACK -> firstLostOfLog < entry.acknowledged();
      // The broker writes a delayed or popped message again when it is due.
      case TIMER, DELAY, POP -> firstLostOfLog != Ledger.NEVER;
      case OFFSET, TOPIC -> firstLost < entry.acknowledged();
    };
  }
}
