package org.ordeal.conformance.sequence;

import java.util.List;

/** A part of the model. */
abstract class ModelPart {
  final Session session;
  final RandomSource random;

  ModelPart(Session session, RandomSource random) {
    this.session = session;
    this.random = random;
  }

  /** Returns the operations to choose from. */
  abstract List<ModelStep> operations();

  /**
   * Ends what is open, and compares all its state with the broker's. Unless a feature knows better,
   * each of its operations runs once more.
   */
  void finish() throws InterruptedException {
    for (ModelStep each : operations()) {
      each.run();
    }
  }
}
