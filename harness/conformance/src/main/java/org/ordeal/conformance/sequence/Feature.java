package org.ordeal.conformance.sequence;

import java.util.List;

/** A part of the model. */
abstract class Feature {
  final Session session;
  final Dice dice;

  Feature(Session session, Dice dice) {
    this.session = session;
    this.dice = dice;
  }

  /** Returns the operations to choose from. */
  abstract List<Operation> operations();

  /**
   * Ends what is open, and compares all its state with the broker's. Unless a feature knows better,
   * each of its operations runs once more.
   */
  void finish() throws InterruptedException {
    for (Operation each : operations()) {
      each.run();
    }
  }
}
