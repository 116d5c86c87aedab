package org.ordeal.model.store;

/** Result of comparing the directory of a try with its {@link Seal}. */
public sealed interface SealState {

  /** The try came to an end, and its evidence is unchanged. An interrupted try may be sealed. */
  record Intact(Seal seal) implements SealState {}

  /**
   * There is no seal: the try is still going on, was killed, or is older than format 3; or the seal
   * or the directory was deleted.
   */
  record Missing() implements SealState {}

  /**
   * The seal or the evidence is cut, changed, unreadable, or of a newer format.
   *
   * @param reason sentences that name the file
   */
  record Broken(String reason) implements SealState {}
}
