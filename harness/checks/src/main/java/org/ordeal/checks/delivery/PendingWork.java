package org.ordeal.checks.delivery;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.checks.delivery.GroupModel.ConsumerStep;
import org.ordeal.checks.delivery.GroupModel.Group;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.CommitOp;
import org.ordeal.history.typed.Op.HideOp;
import org.ordeal.history.typed.Op.JoinOp;
import org.ordeal.history.typed.Op.LeaveOp;
import org.ordeal.history.typed.Op.NameChangeOp;
import org.ordeal.history.typed.Op.ResetOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.history.typed.Sighting;

/**
 * Finds the features that had work pending at a moment, so that a fault could harm them.
 *
 * <p>A delay, a recall, a transaction, a retry or an invisible time is pending until it ends. A
 * group has work from the send of a message until it gets it. Other writes, and the progress of a
 * group, are pending for 10 s, the interval in which Apache's brokers store and copy them. So are a
 * reset and a change of a group's members; the deliveries of those two groups do not count. For one
 * thread.
 */
public final class PendingWork {
  private static final long UNSTORED_NANOS = 10 * GroupModel.SECOND;

  private final History history;
  private final long nanos;
  private final Set<Feature> pending = EnumSet.noneOf(Feature.class);

  private PendingWork(History history, long nanos) {
    this.history = history;
    this.nanos = nanos;
  }

  /** Returns those features for a time in nanoseconds since the start of the run. */
  public static Set<Feature> at(History history, long nanos) {
    PendingWork work = new PendingWork(history, nanos);
    history.ok(SendOp.class).forEach(work::sent);
    history.ok(CommitOp.class).forEach(op -> work.written(Feature.OFFSETS, op));
    history.ok(NameChangeOp.class).forEach(op -> work.written(Feature.CHURN, op));
    history.ok(ResetOp.class).forEach(op -> work.written(Feature.RESETS, op));
    Stream.concat(history.ok(JoinOp.class), history.ok(LeaveOp.class))
        .filter(op -> op.key().equals(Feature.REBALANCING.group()))
        .forEach(op -> work.written(Feature.REBALANCING, op));
    for (Feature feature : EnumSet.complementOf(EnumSet.of(Feature.RESETS, Feature.REBALANCING))) {
      Stream.ofNullable(GroupModel.ofAll(history).groups.get(feature.group()))
          .forEach(group -> work.consumed(feature, group));
    }
    return work.pending;
  }

  private void add(Feature feature, long fromNanos, long toNanos) {
    if (fromNanos <= nanos && nanos < toNanos) {
      pending.add(feature);
    }
  }

  private void written(Feature feature, Op op) {
    add(feature, op.endNanos(), op.endNanos() + UNSTORED_NANOS);
  }

  private void sent(SendOp send) {
    Feature feature = Feature.ofSend(send.key(), send.message().value());
    var rollback = send.message().decided(TransactionDecision.ROLLBACK);
    if (feature == Feature.TRANSACTIONS) {
      var ends = Stream.concat(rollback, send.message().decided(TransactionDecision.COMMIT));
      add(feature, send.endNanos(), ends.mapToLong(Op::startNanos).min().orElse(Long.MAX_VALUE));
    } else if (send.held()) {
      // Under a wrong clock, a message may come before it is due.
      long due = send.dueNanos();
      long end =
          history.sightings(send.message()).mapToLong(Sighting::endNanos).reduce(due, Math::min);
      Op recall = rollback.filter(Op::ok).findAny().orElse(null);
      add(recall == null ? feature : Feature.RECALLS, send.endNanos(), end);
    } else if (feature != Feature.FIFO) {
      written(feature, send);
    }
  }

  private void consumed(Feature feature, Group group) {
    long joined = group.joins.stream().mapToLong(ConsumerStep::nanos).min().orElse(0);
    for (var delivery : group.deliveries.entrySet()) {
      List<ConsumerStep> steps = delivery.getValue().steps;
      long owed = Math.max(joined, delivery.getKey().send.endNanos());
      add(feature, owed, delivery.getValue().last().nanos() + UNSTORED_NANOS);
      if (!steps.get(0).ok() && !group.subscription.kind().isOrderly()) {
        long retried = steps.size() > 1 ? steps.get(1).nanos() : steps.get(0).nanos();
        add(Feature.RETRIES, steps.get(0).endNanos(), retried);
      }
      steps.stream()
          .filter(step -> step.is(HideOp.class))
          .forEach(step -> add(Feature.INVISIBLE_TIME, step.nanos(), step.hiddenUntil()));
    }
  }
}
