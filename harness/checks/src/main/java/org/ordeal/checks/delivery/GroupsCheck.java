package org.ordeal.checks.delivery;

import static java.util.stream.Collectors.toMap;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.history.CheckResult;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.typed.History;

/**
 * {@code deliveries}: each consumer group gets the messages of its {@link Subscription}. {@code
 * pops} and {@code ordered-delivery} are the same check for groups of other kinds.
 *
 * <ul>
 *   <li>{@code never-delivered}: the groups have settled, and a message in a queue was neither
 *       finished by a group that wants it, nor is its dead letter; or a reset did not bring it;
 *   <li>{@code skipped}: the group passed over such a message, or was ahead of its reused offset;
 *   <li>{@code unexpected}: a message came that nobody sent or that the group does not want, or is
 *       a dead letter before its last retry;
 *   <li>{@code order-violation}: an orderly group got a message before it had finished the one that
 *       stands before it in its queue, or that its sender had sent there before;
 *   <li>{@code double-ownership}: two of its consumers had messages of one queue in hand, or a lock
 *       had two owners (see {@link Leases}).
 * </ul>
 *
 * <p>Repeats and waits are for the {@link DeliveryMeter}. Memory: some hundred bytes for each
 * delivery.
 */
public class GroupsCheck extends DescribedCheck {

  /** The check of groups that pop. */
  public static final class Pops extends GroupsCheck {
    public Pops() {
      super(
          Feature.POP.check(),
          "A popped message comes again until it is acknowledged.",
          EnumSet.of(ConsumerKind.POP));
    }
  }

  /** The check of groups that consume in order. */
  public static final class Ordered extends GroupsCheck {
    public Ordered() {
      super(
          Feature.FIFO.check(),
          "Each queue has one consumer at a time, and all acknowledged messages of a sharding key are delivered in order.",
          EnumSet.of(ConsumerKind.ORDERLY, ConsumerKind.ORDERLY_POP));
    }
  }

  private final Set<ConsumerKind> kinds;

  public GroupsCheck() {
    this(
        Feature.PUSH.check(),
        "Each group gets what it has subscribed to at least once, and nothing else.",
        EnumSet.of(ConsumerKind.PUSH, ConsumerKind.PUSH_POP, ConsumerKind.LITE_PULL));
  }

  private GroupsCheck(String name, String description, Set<ConsumerKind> kinds) {
    super(name, description);
    this.kinds = kinds;
  }

  /**
   * The messages of one consumer group in a part of a run, whether or not the judge waives them.
   *
   * @param deliveries repeats included
   * @param missed acknowledged and stored messages that the group had not got when it had settled
   * @param repeated messages that it got again
   */
  public record GroupCounts(long deliveries, long missed, long repeated) {}

  /** Returns the value of each unfinished message, once for each group that may get it yet. */
  public static List<String> awaited(History history) {
    return rules(history).flatMap(DeliveryRules::awaited).toList();
  }

  /** Counts by group what showed at some times, in nanoseconds since the start of the run. */
  public static Map<String, GroupCounts> count(History history, LongPredicate when) {
    return rules(history).collect(toMap(one -> one.name, one -> one.during(history, when)));
  }

  private static Stream<DeliveryRules> rules(History history) {
    AnomalyCollector ignored = new AnomalyCollector(history);
    GroupModel model = GroupModel.ofAll(history);

    return model.groups.values().stream().map(group -> new DeliveryRules(model, group, ignored));
  }

  @Override
  public final CheckResult judge(History source, CheckBudget budget) {
    AnomalyCollector anomalies = new AnomalyCollector(source);
    GroupModel model = new GroupModel(source, anomalies, kinds::contains);
    DeliveryHistory history = new DeliveryHistory(source, anomalies);

    model.close();
    Map<String, Long> counts = new HashMap<>();
    String reason = model.groups.isEmpty() ? "Nothing was consumed, so nothing was tested." : null;
    for (GroupModel.Group group : model.groups.values()) {
      String own = new DeliveryRules(model, group, anomalies).check(history, counts);
      reason = reason == null ? own : reason;
    }
    if (model.stranger != null) {
      reason = "The history does not say what %s has subscribed to.".formatted(model.stranger);
    } else if (reason == null && kinds.contains(ConsumerKind.ORDERLY) && model.leases.untested()) {
      reason =
          "No second owner asked for a lock that was held, or none since the first fault, so locks were not tested.";
    } else if (reason == null && !kinds.contains(ConsumerKind.ORDERLY)) {
      reason = history.notReadToEnd().orElse(null);
    }
    counts.values().removeIf(count -> count == 0);
    long deliveries = counts.getOrDefault("deliveries", 0L);
    return history.result(
        name(),
        reason,
        "%d deliveries to %d groups: each got all of its messages."
            .formatted(deliveries, model.groups.size()),
        deliveries,
        counts);
  }
}
