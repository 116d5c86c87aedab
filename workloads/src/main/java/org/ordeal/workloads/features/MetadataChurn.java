package org.ordeal.workloads.features;

import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messaging.MetadataOperations;
import org.ordeal.workloads.client.BrokerWire;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.MasterRoute;
import org.ordeal.workloads.client.MasterRoute.MasterCall;
import org.ordeal.workloads.client.MasterRoute.OnFailure;
import org.ordeal.workloads.client.MasterRoute.UnusableAnswer;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * Creates, deletes and lists topics and consumer groups at the leader of a broker group, and
 * records it in the words of {@link MetadataOperations}. Thread-safe; waits are bounded by the
 * timeout, in milliseconds.
 *
 * <p>Each name is created with the defaults and then changed to settings that follow from the name,
 * so that a listing shows a change that was lost.
 *
 * @param prefix how all its names begin; listings leave out the others
 */
public record MetadataChurn(ClientEnvironment environment, String prefix, long timeoutMillis) {

  /** Kinds of things that have a name. */
  public enum NameKind {
    TOPIC("topic/"),
    GROUP("group/");

    private final String prefix;

    NameKind(String prefix) {
      this.prefix = prefix;
    }
  }

  /** Brokers copy topics with attributes in another way than those without. */
  private static final String TOPIC_ATTRIBUTES = "+message.type=NORMAL";

  /**
   * {@code create} of a fresh name.
   *
   * @param brokers the broker group
   * @return the name, where the creation was acknowledged
   */
  public @Nullable String create(RecordedProcess process, String brokers, NameKind kind)
      throws InterruptedException {
    String name = kind.prefix + prefix + process.uniqueValue().replace('#', '-');
    return change(process, MetadataOperations.CREATE, brokers, name) ? name : null;
  }

  /** {@code delete} of a name that {@link #create} returned. */
  public void delete(RecordedProcess process, String brokers, String name)
      throws InterruptedException {
    change(process, MetadataOperations.DELETE, brokers, name);
  }

  private boolean change(RecordedProcess process, String f, String brokers, String name)
      throws InterruptedException {
    boolean topic = name.startsWith(NameKind.TOPIC.prefix);
    String bare =
        name.substring(topic ? NameKind.TOPIC.prefix.length() : NameKind.GROUP.prefix.length());
    BrokerWire wire = environment.wire();
    MasterCall change =
        leader -> {
          if (f.equals(MetadataOperations.DELETE)) {
            if (topic) {
              wire.deleteTopic(leader, bare, timeoutMillis);
            } else {
              wire.deleteGroup(leader, bare, timeoutMillis);
            }
          } else if (topic) {
            wire.createTopic(leader, bare, 1, TOPIC_ATTRIBUTES, timeoutMillis);
            wire.createTopic(leader, bare, number(bare), TOPIC_ATTRIBUTES, timeoutMillis);
          } else {
            wire.createGroup(leader, bare, timeoutMillis);
            SubscriptionGroupConfig changed = new SubscriptionGroupConfig();
            changed.setGroupName(bare);
            changed.setRetryMaxTimes(number(bare));
            changed.setConsumeBroadcastEnable(false);
            wire.createGroup(leader, changed, timeoutMillis);
          }
          return name;
        };
    return MasterRoute.of(environment, brokers, false, timeoutMillis)
        .record(process, f, brokers, name, OnFailure.UNKNOWN_EFFECT, change);
  }

  /**
   * {@code list} of all names that the leader knows.
   *
   * @return whether a leader answered
   */
  public boolean list(RecordedProcess process, String brokers) throws InterruptedException {
    MasterCall list =
        leader -> {
          var topics = environment.wire().topicSettings(leader, timeoutMillis);
          var groups = environment.wire().groupSettings(leader, timeoutMillis);
          // Asked last: who was deposed before it answered does not know what the new leader
          // created.
          if (!environment.leads(leader, timeoutMillis)) {
            throw new UnusableAnswer("a node that no longer claims to lead");
          }
          return Stream.concat(
                  named(NameKind.TOPIC, topics, MetadataChurn::topicIsIntact),
                  named(NameKind.GROUP, groups, MetadataChurn::groupIsIntact))
              .toList();
        };
    return MasterRoute.of(environment, brokers, false, timeoutMillis)
        .record(process, MetadataOperations.LIST, brokers, null, OnFailure.NO_EFFECT, list);
  }

  private <T> Stream<String> named(NameKind kind, Map<String, T> all, Predicate<T> intact) {
    return all.entrySet().stream()
        .filter(one -> one.getKey().startsWith(prefix))
        .map(
            one ->
                kind.prefix
                    + one.getKey()
                    + (intact.test(one.getValue()) ? "" : MetadataOperations.ALTERED));
  }

  /** Returns a topic's queues, or a group's retries. */
  private static int number(String name) {
    return 2 + Math.floorMod(name.hashCode(), 3);
  }

  private static boolean topicIsIntact(TopicConfig topic) {
    int queues = number(topic.getTopicName());
    return topic.getReadQueueNums() == queues
        && topic.getWriteQueueNums() == queues
        && topic.getPerm() == (PermName.PERM_READ | PermName.PERM_WRITE);
  }

  private static boolean groupIsIntact(SubscriptionGroupConfig group) {
    return group.getRetryMaxTimes() == number(group.getGroupName())
        && group.isConsumeEnable()
        && !group.isConsumeBroadcastEnable();
  }
}
