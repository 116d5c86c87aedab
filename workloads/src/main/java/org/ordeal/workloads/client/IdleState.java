package org.ordeal.workloads.client;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.anomaly.AnomalyDetails.MetadataKind;
import org.ordeal.history.messaging.MetadataOperations;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Leadership;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * Records {@link LogOperations#IDLE_STATE} of each broker. The load writes its own state again and
 * again, and so repairs what a checkpoint or a snapshot leaves out; nothing repairs this.
 */
record IdleState(BrokerWire wire, RecordedProcess process, FinalRead cluster) {

  private static final long REQUEST_MILLIS = 3_000;
  private static final int TRIES = 3;

  /** No parser reads every release's table of offsets: its keys may lack their quotes. */
  private static final Pattern OFFSETS =
      Pattern.compile("\"([^\"@]+)@([^\"]+)\"\\s*:\\s*\\{([^}]*)}");

  private static final Pattern OFFSET = Pattern.compile("(\\d+)\"?\\s*:\\s*(\\d+)");

  /** Also the time for a follower to finish a copy, of which the offsets are one step. */
  private static final long PAUSE_MILLIS = 1_000;

  private interface StateQuery {
    void ask(ServingNode node, Map<String, Object> state)
        throws RemotingException, MQBrokerException, InterruptedException;
  }

  /** Carries out its part of an inspection. */
  void record(Request.Inspect.Part part) throws InterruptedException {
    switch (part) {
      case IDLE_STATE -> record(null, cluster.nodes(), this::ask);
      case LAST_COMMIT -> commit();
      case PROGRESS -> record(LogOperations.PROGRESS, cluster.nodes(), this::askProgress);
      case COPIED_PROGRESS -> {
        awaitCopies();
        record(Request.Inspect.Part.PROGRESS);
      }
      case ROUTES, MESSAGES -> {}
    }
  }

  private void record(@Nullable String key, List<ServingNode> nodes, StateQuery query)
      throws InterruptedException {
    for (ServingNode node : nodes) {
      process.invoke(LogOperations.IDLE_STATE, key, node.node(), null);
      for (int tries = 1; process.isOpen(); tries++) {
        Map<String, Object> state = new TreeMap<>();
        try {
          query.ask(node, state);
          process.ok(node.node(), state);
        } catch (RemotingException | MQBrokerException failure) {
          if (BrokerWire.isRefusal(failure, ResponseCode.REQUEST_CODE_NOT_SUPPORTED)) {
            process.ok(node.node(), state);
          } else if (tries == TRIES) {
            process.fail(node.node(), null, LogOperations.UNANSWERED + Outcomes.text(failure));
          }
        }
      }
    }
  }

  /** Asks for what most brokers tell first. */
  private void ask(ServingNode node, Map<String, Object> state)
      throws RemotingException, MQBrokerException, InterruptedException {
    Map<String, TopicConfig> topics = wire.topics(node.address(), REQUEST_MILLIS);
    topics.forEach(
        (name, topic) -> {
          if (name.equals(LogOperations.PAST) || cluster.layout().topics().contains(name)) {
            state.put(MetadataKind.TOPIC.key(name), topic.toString());
          }
        });
    if (!topics.containsKey(LogOperations.PAST)) {
      return;
    }
    for (int id = 0; id < topics.get(LogOperations.PAST).getWriteQueueNums(); id++) {
      Layout.Queue queue = new Layout.Queue(LogOperations.PAST, node.group(), id);
      state.put(
          MetadataKind.QUEUE_END.key(queue.key()),
          wire.maxOffset(node.address(), queue, REQUEST_MILLIS));
    }
    SubscriptionGroupConfig group =
        wire.groups(node.address(), REQUEST_MILLIS).get(LogOperations.PAST);
    if (group != null) {
      state.put(MetadataKind.GROUP.key(LogOperations.PAST), group.toString());
    }
    Long offset =
        offsets(node, LogOperations.PAST::equals).get("%1$s@%1$s/0".formatted(LogOperations.PAST));
    if (offset != null) {
      state.put(MetadataKind.GROUP_OFFSET.key(LogOperations.PAST), offset.toString());
    }
  }

  /** Returns the committed offsets in some topics, by {@code TOPIC@GROUP/QUEUE}. */
  private Map<String, Long> offsets(ServingNode node, Predicate<String> topics)
      throws RemotingException, MQBrokerException, InterruptedException {
    RemotingCommand all =
        RemotingCommand.createRequestCommand(RequestCode.GET_ALL_CONSUMER_OFFSET, null);
    return wire.ask(node.address(), all, REQUEST_MILLIS, answer -> offsets(answer, topics));
  }

  private static Map<String, Long> offsets(RemotingCommand answer, Predicate<String> topics) {
    byte[] body = answer.getBody();
    String tables = body == null ? "" : new String(body, StandardCharsets.UTF_8);
    // Some releases also list the offsets of pulls and resets, which they neither copy nor store.
    String committed = tables.replaceFirst("(?s).*?\"offsetTable\"", "").split("Table\"", 2)[0];
    Map<String, Long> offsets = new TreeMap<>();
    for (Matcher row = OFFSETS.matcher(committed); row.find(); ) {
      for (Matcher queue = OFFSET.matcher(row.group(3));
          topics.test(row.group(1)) && queue.find(); ) {
        offsets.put(
            "%s@%s/%s".formatted(row.group(1), row.group(2), queue.group(1)),
            Long.valueOf(queue.group(2)));
      }
    }
    return offsets;
  }

  private boolean isOwn(String topic) {
    return cluster.layout().topics().contains(topic) || topic.equals(wire.access().probeTopic());
  }

  private void askProgress(ServingNode node, Map<String, Object> state)
      throws RemotingException, MQBrokerException, InterruptedException {
    offsets(node, this::isOwn).forEach((what, offset) -> state.put(what, offset.toString()));
    state.putAll(names(node));
  }

  /** Returns the settings of the topics and groups that the load has created. */
  private Map<String, String> names(ServingNode node)
      throws RemotingException, MQBrokerException, InterruptedException {
    Map<String, String> all = new TreeMap<>();
    wire.topics(node.address(), REQUEST_MILLIS)
        .forEach((name, topic) -> all.put(MetadataKind.TOPIC.key(name), topic.toString()));
    wire.groups(node.address(), REQUEST_MILLIS)
        .forEach((name, group) -> all.put(MetadataKind.GROUP.key(name), group.toString()));
    all.keySet().removeIf(key -> !key.contains(" " + MetadataOperations.PREFIX));
    return all;
  }

  /** Includes the brokers that do not tell, so that their silence is recorded. */
  private List<ServingNode> masters() throws InterruptedException {
    List<ServingNode> masters = new ArrayList<>();
    for (ServingNode node : cluster.nodes()) {
      try {
        if (Leadership.claimedIn(wire.brokerConfig(node.address(), REQUEST_MILLIS))) {
          masters.add(node);
        }
      } catch (RemotingException | MQBrokerException silent) {
        masters.add(node);
      }
    }
    return masters;
  }

  private void commit() throws InterruptedException {
    for (ServingNode master : masters()) {
      var probes = new Layout.Queue(wire.access().probeTopic(), master.group(), 0);
      try {
        wire.updateConsumerOffset(
            master.address(), wire.access().readerGroup(), probes, 1, REQUEST_MILLIS);
      } catch (RemotingException | MQBrokerException refused) {
        // The offsets of the workload's groups are compared all the same.
      }
    }
  }

  private void awaitCopies() throws InterruptedException {
    long deadline = System.nanoTime() + cluster.timeoutMillis() * 1_000_000;
    for (boolean copied = false;
        !copied && System.nanoTime() < deadline;
        Thread.sleep(PAUSE_MILLIS)) {
      try {
        copied = areCopied();
      } catch (RemotingException | MQBrokerException failure) {
        copied = BrokerWire.isRefusal(failure, ResponseCode.REQUEST_CODE_NOT_SUPPORTED);
      }
    }
  }

  private boolean areCopied() throws RemotingException, MQBrokerException, InterruptedException {
    for (ServingNode master : masters()) {
      var wanted = offsets(master, this::isOwn).entrySet();
      for (ServingNode node : cluster.nodes()) {
        if (node.group().equals(master.group())
            && !(offsets(node, this::isOwn).entrySet().containsAll(wanted)
                && names(node).equals(names(master)))) {
          return false;
        }
      }
    }
    return true;
  }
}
