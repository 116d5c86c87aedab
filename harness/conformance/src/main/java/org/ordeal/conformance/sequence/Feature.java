package org.ordeal.conformance.sequence;

import java.util.List;

/** A part of the model. */
interface Feature {
  /** Returns the operations to choose from. */
  List<Operation> operations();

  /** Ends what is open, and compares all its state with the broker's. */
  void finish() throws InterruptedException;
}
