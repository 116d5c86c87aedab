package org.ordeal.conformance.sequence;

/** Some requests, and the checks of their answers. */
interface ModelStep {
  /**
   * Sends the requests; none if the model's state does not allow them.
   *
   * @throws Contradiction if an answer is wrong
   */
  void run() throws InterruptedException;
}
