package org.ordeal.cluster.container;

import java.time.Duration;
import org.testcontainers.containers.wait.strategy.WaitStrategy;
import org.testcontainers.containers.wait.strategy.WaitStrategyTarget;

/** A wait strategy that returns at once: the cluster waits for all its nodes together. */
enum NoWait implements WaitStrategy {
  NOT_AT_ALL;

  @Override
  public void waitUntilReady(WaitStrategyTarget target) {
    // The cluster waits instead.
  }

  @Override
  public WaitStrategy withStartupTimeout(Duration timeout) {
    return this;
  }
}
