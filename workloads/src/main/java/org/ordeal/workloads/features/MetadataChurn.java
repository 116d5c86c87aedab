package org.ordeal.workloads.features;

import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.subscription.GroupRetryPolicyType;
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
 * Creates, changes, deletes and lists topics and consumer groups at the leader of one broker group,
 * and records it in the words of {@link MetadataOperations}. Thread-safe.
 *
 * <p>A name begins as a draft with default settings. Its recorded {@code create} comes some steps
 * later, when slaves may have copied the draft, and gives it settings that follow from the name. So
 * a listing shows a change that was lost. Some names are never deleted: a fault may take a recent
 * change, but no old one.
 */
public final class MetadataChurn {
  /** Kinds of things that have a name. */
  public enum NameKind {
    TOPIC("topic/", 127),
    GROUP("group/", 120);

    private final String prefix;
    private final int maxLength;

    NameKind(String prefix, int maxLength) {
      this.prefix = prefix;
      this.maxLength = maxLength;
    }

    /** Extends a name to the greatest length that RocketMQ 5.5 allows. */
    public String longest(String name) {
      return (name + "_%|" + "x".repeat(maxLength)).substring(0, maxLength);
    }
  }

  private static final long REQUEST_MILLIS = 3_000;
  private static final int DRAFTS = 6;
  private static final int PASSING_NAMES = 8;

  private final ClientEnvironment environment;
  private final String brokers;
  private final boolean limits;
  private final Queue<String> drafts = new ConcurrentLinkedQueue<>();

  /** Names that exist, and are to be deleted. */
  private final Queue<String> passing = new ConcurrentLinkedQueue<>();

  private final AtomicInteger named = new AtomicInteger();
  private final AtomicInteger created = new AtomicInteger();

  /** With {@code limits}, some names have the greatest length, and attributes are compared. */
  public MetadataChurn(ClientEnvironment environment, String brokers, boolean limits) {
    this.environment = environment;
    this.brokers = brokers;
    this.limits = limits;
  }

  /** Lists the names in every fourth turn; else deletes the oldest name, or creates one. */
  public void step(RecordedProcess process, int turn) throws InterruptedException {
    String oldest = turn % 4 == 0 || passing.size() < PASSING_NAMES ? null : passing.poll();
    if (turn % 4 == 0) {
      list(process);
    } else if (oldest != null) {
      record(process, MetadataOperations.DELETE, oldest, leader -> delete(leader, oldest));
    } else {
      String name =
          Objects.requireNonNullElseGet(
              drafts.size() < DRAFTS ? null : drafts.poll(), () -> fresh(process));
      MasterCall create =
          leader -> {
            drafts.add(put(leader, fresh(process), true));
            return put(leader, name, false);
          };
      // The first six names stay, and ever fewer of the later names.
      if (record(process, MetadataOperations.CREATE, name, create)
          && Integer.bitCount(created.incrementAndGet()) > 2) {
        passing.add(name);
      }
    }
  }

  private String fresh(RecordedProcess process) {
    int number = named.getAndIncrement();
    NameKind kind = NameKind.values()[number / 2 % 2];
    String name = MetadataOperations.PREFIX + process.uniqueValue().replace('#', '-');
    return kind.prefix + (limits && number % 6 == 0 ? kind.longest(name) : name);
  }

  private boolean record(RecordedProcess process, String f, @Nullable String name, MasterCall call)
      throws InterruptedException {
    OnFailure effect = name == null ? OnFailure.NO_EFFECT : OnFailure.UNKNOWN_EFFECT;
    return MasterRoute.of(environment, brokers, false, REQUEST_MILLIS)
        .record(process, f, brokers, name, effect, call);
  }

  private String delete(String leader, String name)
      throws RemotingException, MQBrokerException, InterruptedException {
    if (name.startsWith(NameKind.TOPIC.prefix)) {
      environment.wire().deleteTopic(leader, name.split("/", 2)[1], REQUEST_MILLIS);
    } else {
      environment.wire().deleteGroup(leader, name.split("/", 2)[1], REQUEST_MILLIS);
    }
    return name;
  }

  private String put(String leader, String name, boolean draft)
      throws RemotingException, MQBrokerException, InterruptedException {
    String bare = name.split("/", 2)[1];
    BrokerWire wire = environment.wire();
    if (name.startsWith(NameKind.TOPIC.prefix)) {
      String type = "+message.type=" + (draft ? "NORMAL" : "FIFO");
      wire.createTopic(leader, bare, draft ? 1 : number(bare), type, REQUEST_MILLIS);
    } else if (draft) {
      wire.createGroup(leader, bare, REQUEST_MILLIS);
    } else {
      SubscriptionGroupConfig changed = new SubscriptionGroupConfig();
      changed.setGroupName(bare);
      changed.setRetryMaxTimes(number(bare));
      changed.setConsumeBroadcastEnable(false);
      changed.getGroupRetryPolicy().setType(GroupRetryPolicyType.EXPONENTIAL);
      changed.setAttributes(limits ? Map.of("+priority.factor", "50") : Map.of());
      wire.createGroup(leader, changed, REQUEST_MILLIS);
    }
    return name;
  }

  /**
   * {@code list} of all names that the leader knows.
   *
   * @return whether a leader answered
   */
  public boolean list(RecordedProcess process) throws InterruptedException {
    MasterCall list =
        leader -> {
          var topics = environment.wire().topics(leader, REQUEST_MILLIS);
          var groups = environment.wire().groups(leader, REQUEST_MILLIS);
          // Asked last: who was deposed before it answered does not know what the new leader
          // created.
          if (!environment.leads(leader, REQUEST_MILLIS)) {
            throw new UnusableAnswer("a node that no longer claims to lead");
          }
          return Stream.concat(
                  named(NameKind.TOPIC, topics, this::topicIsIntact),
                  named(NameKind.GROUP, groups, this::groupIsIntact))
              .toList();
        };
    return record(process, MetadataOperations.LIST, null, list);
  }

  private <T> Stream<String> named(NameKind kind, Map<String, T> all, Predicate<T> intact) {
    return all.entrySet().stream()
        .filter(one -> one.getKey().startsWith(MetadataOperations.PREFIX))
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

  private boolean topicIsIntact(TopicConfig topic) {
    int queues = number(topic.getTopicName());
    return topic.getReadQueueNums() == queues
        && topic.getWriteQueueNums() == queues
        && (!limits || topic.getAttributes().equals(Map.of("message.type", "FIFO")))
        && topic.getPerm() == (PermName.PERM_READ | PermName.PERM_WRITE);
  }

  private boolean groupIsIntact(SubscriptionGroupConfig group) {
    return group.getRetryMaxTimes() == number(group.getGroupName())
        && (!limits || group.getAttributes().containsValue("50"))
        && (!limits || group.getGroupRetryPolicy().getType() == GroupRetryPolicyType.EXPONENTIAL)
        && group.isConsumeEnable()
        && !group.isConsumeBroadcastEnable();
  }
}
