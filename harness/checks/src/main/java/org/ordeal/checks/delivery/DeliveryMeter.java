package org.ordeal.checks.delivery;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.ordeal.checks.delivery.GroupModel.ConsumerStep;
import org.ordeal.checks.delivery.GroupModel.Delivery;
import org.ordeal.checks.delivery.GroupModel.Group;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messages.DeliveryFigures.DeliverySample;
import org.ordeal.history.messages.DeliveryFigures.GroupFigures;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.ConsumeOp;
import org.ordeal.history.typed.Op.HideOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.TransactionDecision;

/** Measures the repeats and waits of a history, and judges nothing. For one use, by one thread. */
public final class DeliveryMeter {
  private record RowKey(int fault, String group) {}

  private static final class DeliveryTally {
    final Histogram waits = new Histogram(2);
    long repeats;

    DeliverySample sample() {
      return DeliverySample.of(waits, repeats);
    }
  }

  private final History history;
  private final List<FaultRecord> faults;

  /** Positions of the faults by the start of their injection. */
  private final TreeMap<Long, Integer> starts = new TreeMap<>(Map.of(Long.MIN_VALUE, -1));

  private final Map<RowKey, DeliveryTally> all =
      new TreeMap<>(Comparator.comparingInt(RowKey::fault).thenComparing(RowKey::group));
  private final Map<RowKey, DeliveryTally> fresh = new HashMap<>();

  private DeliveryMeter(History history, List<FaultRecord> faults) {
    this.history = history;
    this.faults = faults;
    IntStream.range(0, faults.size())
        .filter(i -> faults.get(i).acted())
        .forEach(i -> starts.put(FaultTimeline.of(history).injectedNanos(faults.get(i)), i));
  }

  /** Returns the figures of a run with these faults. */
  public static DeliveryFigures measure(History history, List<FaultRecord> faults) {
    DeliveryMeter meter = new DeliveryMeter(history, faults);

    for (Group group : GroupModel.ofAll(history).groups.values()) {
      group.deliveries.forEach(
          (message, delivery) -> meter.consumed(group, message.send, delivery));
    }
    history.ok(SendOp.class).filter(SendOp::held).forEach(meter::released);
    return new DeliveryFigures(meter.all.entrySet().stream().map(meter::row).toList());
  }

  private GroupFigures row(Map.Entry<RowKey, DeliveryTally> row) {
    RowKey key = row.getKey();
    DeliveryTally ofFresh = fresh.getOrDefault(key, new DeliveryTally());
    return new GroupFigures(key.fault, key.group, row.getValue().sample(), ofFresh.sample());
  }

  private void consumed(Group group, SendOp send, Delivery delivery) {
    long due = Math.max(dueNanos(send), group.joins.isEmpty() ? 0 : group.joins.get(0).nanos());
    waited(group.name(), group.leaves == 0, send, due, delivery.steps.get(0).nanos());
    if (delivery.deadLetter != null) {
      waited(
          "%DLQ%" + group.name(), true, send, delivery.last().nanos(), delivery.deadLetter.time());
    }
    for (int i = 1; i < delivery.steps.size(); i++) {
      ConsumerStep again = delivery.steps.get(i);
      if (!again.is(HideOp.class)
          && !wasAskedFor(group, delivery, delivery.steps.get(i - 1), again)) {
        tallies(group.name(), group.leaves == 0, send, again.nanos())
            .forEach(tally -> tally.repeats++);
      }
    }
  }

  /** Returns whether a reset, or a retry that was due, accounts for a further delivery. */
  private static boolean wasAskedFor(
      Group group, Delivery delivery, ConsumerStep before, ConsumerStep again) {
    var reset = group.resets.higherEntry(before.nanos());
    if (reset != null && reset.getValue().startNanos() < again.nanos()) {
      return true;
    }
    long now = again.nanos() + DeliveryRules.TOLERANCE;
    if (before.is(ConsumeOp.class)) {
      return !before.ok() && before.nanos() + group.subscription.retryMillis() * 1_000_000 <= now;
    }
    ConsumerStep done = delivery.acknowledgement;
    return before.hiddenUntil() <= now && (done == null || done.nanos() > again.nanos());
  }

  /** Measures the way of a held message to its queue. Each further copy there is a repeat. */
  private void released(SendOp send) {
    history
        .sightings(send.message())
        .limit(1)
        .forEach(first -> waited("", true, send, dueNanos(send), first.endNanos()));
    history.copies(send.message()).stream()
        .skip(1)
        .forEach(
            copy -> tallies("", true, send, copy.endNanos()).forEach(tally -> tally.repeats++));
  }

  private void waited(String group, boolean stable, SendOp send, long due, long came) {
    tallies(group, stable, send, came)
        .forEach(one -> one.waits.recordValue(Math.max(0, came - due)));
  }

  private static long dueNanos(SendOp send) {
    return send.message()
        .decided(TransactionDecision.COMMIT)
        .mapToLong(Op::endNanos)
        .findFirst()
        .orElse(send.endNanos() + Math.max(0, send.delayMillis()) * 1_000_000);
  }

  /** Returns the tallies in which a delivery at a time counts. */
  private Stream<DeliveryTally> tallies(String group, boolean stable, SendOp send, long nanos) {
    RowKey key = new RowKey(starts.floorEntry(nanos).getValue(), group);
    boolean isFresh =
        stable
            && starts.subMap(Long.MIN_VALUE + 1, nanos).values().stream()
                .allMatch(fault -> faults.get(fault).lastNanos() < send.startNanos());
    return (isFresh ? Stream.of(all, fresh) : Stream.of(all))
        .map(rows -> rows.computeIfAbsent(key, any -> new DeliveryTally()));
  }
}
