package org.ordeal.history.typed;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.typed.Op.DecisionOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.TransactionDecision;

/**
 * One entry of the message index: a value that was sent, read or named. A history has one instance
 * for each value, so instances compare by identity. {@link History#sends} and {@link
 * History#sightings} say what happened to it. Does not change once its history is decoded.
 */
public final class IndexedMessage {
  private final int number;
  private final Object recorded;
  final List<SendOp> sends = new ArrayList<>(1);
  final List<Sighting> sightings = new ArrayList<>(0);
  final List<DecisionOp> decisions = new ArrayList<>(0);
  boolean inFiles;

  IndexedMessage(int number, Object recorded) {
    this.number = number;
    this.recorded = recorded;
  }

  /** Returns its position in {@link History#messages}. */
  public int number() {
    return number;
  }

  /** Returns its value as the file has it; another tool may have used a number. */
  public Object recorded() {
    return recorded;
  }

  /** Returns its value as text, such as {@code 297#19}. */
  public String value() {
    return recorded.toString();
  }

  /** Returns whether a search found it in the log files of a broker. */
  public boolean inFiles() {
    return inFiles;
  }

  /** Returns the operations that told a broker this decision on its transaction, in order. */
  public Stream<DecisionOp> decided(TransactionDecision decision) {
    return decisions.stream().filter(told -> told.decision() == decision);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other;
  }

  /** In a simulation all identity hashes are equal. */
  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public String toString() {
    return value();
  }
}
