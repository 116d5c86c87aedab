package org.ordeal.cluster.container;

import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;

/** A wait strategy that returns at once: the cluster waits for all its nodes together. */
final class NoWait extends AbstractWaitStrategy {

  @Override
  protected void waitUntilReady() {
    // The cluster waits instead.
  }
}
