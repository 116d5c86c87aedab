package org.ordeal.explore.check;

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
}
