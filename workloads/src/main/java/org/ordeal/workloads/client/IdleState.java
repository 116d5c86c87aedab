package org.ordeal.workloads.client;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.ordeal.history.LogOperations;
import org.ordeal.history.anomaly.AnomalyDetails.MetadataKind;
import org.ordeal.workloads.control.Layout;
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
  private static final Pattern OFFSET =
      Pattern.compile("\"%1$s@%1$s\"\\s*:\\s*\\{[^:}]*:\\s*(\\d+)".formatted(LogOperations.PAST));

  void record() throws InterruptedException {
    for (ServingNode node : cluster.nodes()) {
      process.invoke(LogOperations.IDLE_STATE, null, node.node(), null);
      for (int tries = 1; process.isOpen(); tries++) {
        Map<String, Object> state = new TreeMap<>();
        try {
          ask(node, state);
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
    Map<String, TopicConfig> topics = wire.topicSettings(node.address(), REQUEST_MILLIS);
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
        wire.groupSettings(node.address(), REQUEST_MILLIS).get(LogOperations.PAST);
    if (group != null) {
      state.put(MetadataKind.GROUP.key(LogOperations.PAST), group.toString());
    }
    RemotingCommand all =
        RemotingCommand.createRequestCommand(RequestCode.GET_ALL_CONSUMER_OFFSET, null);
    byte[] offsets = wire.invoke(node.address(), all, REQUEST_MILLIS).getBody();
    Matcher offset =
        OFFSET.matcher(offsets == null ? "" : new String(offsets, StandardCharsets.UTF_8));
    if (offset.find()) {
      state.put(MetadataKind.GROUP_OFFSET.key(LogOperations.PAST), offset.group(1));
    }
  }
}
