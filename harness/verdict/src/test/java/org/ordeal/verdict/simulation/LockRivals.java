package org.ordeal.verdict.simulation;

import java.util.List;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MessageType;

/** Two owners that want the lock of one queue. A new master of Apache RocketMQ knows no locks. */
final class LockRivals implements Reader {
  private final World world;
  private final Cluster cluster;
  private final Truth truth;
  private final int process;

  /** The term in which the holder last got the lock; 0 before. */
  private int lockedInTerm;

  LockRivals(World world, Cluster cluster, Truth truth) {
    this.world = world;
    this.cluster = cluster;
    this.truth = truth;
    this.process = world.newProcess();
  }

  @Override
  public boolean isIdle() {
    return true;
  }

  @Override
  public void tick() {
    if (!cluster.isLed() || !world.every(2_000)) {
      return;
    }
    boolean free =
        lockedInTerm == 0 || (lockedInTerm != cluster.term() && world.scenario.setup().apache());
    boolean granted =
        free || (lockedInTerm == cluster.term() && world.triggers(Bug.GRANTS_LOCK_TWICE));
    ask(DeliveryOperations.LOCK, "rival").ok(granted);
    truth.breachIf(granted && !free, Breach.TWO_OWNERS, "a lock");
    if (granted) {
      ask(DeliveryOperations.UNLOCK, "rival").ok(false);
    }
    ask(DeliveryOperations.LOCK, "holder").ok(true);
    lockedInTerm = cluster.term();
  }

  private World.Call ask(String f, String owner) {
    return world.invoke(
        process,
        f,
        Queues.of(MessageType.FIFO),
        cluster.leader().name,
        List.of("ordeal-locks-c0", owner));
  }
}
