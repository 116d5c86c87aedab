package org.ordeal.cluster.wire;

import static java.util.stream.Collectors.joining;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_ALL_TOPIC_CONFIG;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_BROKER_HA_STATUS;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_CONSUME_STATS;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_AND_CREATE_TOPIC;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.ordeal.history.text.StableJson;
import org.ordeal.workloads.client.ClusterAccess;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Asks brokers which topics they know, and copies topics from a master to its slaves.
 *
 * <p>Apache's replicas do not learn of a topic through the log. A follower fetches the leader's
 * list every ten seconds. If it leads before that, it knows no topic, and the others, the former
 * leader too, take over its list. The slave of a fixed master fetches topics and consumer groups
 * once a minute, the first time a minute after its start, and cannot be read until then.
 */
public final class BrokerTopics {

  private static final List<String> SETTINGS =
      List.of(
          "readQueueNums", "writeQueueNums", "perm", "topicFilterType", "topicSysFlag", "order");

  private static final ObjectMapper JSON = StableJson.mapper().build();

  private BrokerTopics() {}

  /** Returns whether a broker knows all of these topics; false if it does not answer in time. */
  public static boolean knows(WireEndpoint broker, Collection<String> topics, Duration timeout) {
    JsonNode table =
        WireConnection.query(broker, GET_ALL_TOPIC_CONFIG, Map.of(), timeout)
            .path("topicConfigTable");
    return table.isObject() && topics.stream().allMatch(table::has);
  }

  /**
   * Creates topics on the slaves as the master has them, but only once all slaves replicate: a
   * slave that knows the topics is taken to be ready for a load. A broker that refuses or does not
   * answer is left to learn them by itself.
   *
   * @param timeout limit on each request
   */
  public static void copy(
      WireEndpoint master, List<WireEndpoint> slaves, Collection<String> topics, Duration timeout) {
    try {
      if (ask(master, GET_BROKER_HA_STATUS, timeout).path("haConnectionInfo").size()
          < slaves.size()) {
        return;
      }
      JsonNode table = ask(master, GET_ALL_TOPIC_CONFIG, timeout).path("topicConfigTable");
      for (WireEndpoint slave : slaves) {
        // First: a slave that knows the topics is taken to know the groups too.
        copyGroups(master, slave, timeout);
        for (String topic : topics) {
          if (table.has(topic)) {
            WireConnection.call(
                slave, UPDATE_AND_CREATE_TOPIC, fields(topic, table.get(topic)), timeout);
          }
        }
      }
    } catch (IOException silent) {
      // The caller asks the slaves what they know, and tries again.
    }
  }

  /**
   * Returns how many messages a consumer group has not committed, as {@code mqadmin
   * consumerProgress} does; empty if the broker tells of no queue of the load.
   */
  public static OptionalLong backlog(WireEndpoint broker, String consumers, Duration timeout) {
    try {
      WireCommand answer =
          WireConnection.call(
              broker, GET_CONSUME_STATS, Map.of("consumerGroup", consumers), timeout);
      JsonNode stats = JSON.valueToTree(LenientJson.parse(answer.text()));
      return stats.path("offsetTable").properties().stream()
          .filter(
              queue ->
                  Stream.of("%RETRY%", ClusterAccess.OWN.probeTopic())
                      .noneMatch(queue.getKey()::contains))
          .map(Map.Entry::getValue)
          .mapToLong(at -> at.path("brokerOffset").asLong(0) - at.path("consumerOffset").asLong(0))
          .reduce(Long::sum);
    } catch (IOException | JacksonException | IllegalArgumentException unanswered) {
      return OptionalLong.empty();
    }
  }

  private static void copyGroups(WireEndpoint master, WireEndpoint slave, Duration timeout)
      throws IOException {
    JsonNode known =
        ask(slave, GET_ALL_SUBSCRIPTIONGROUP_CONFIG, timeout).path("subscriptionGroupTable");
    for (Map.Entry<String, JsonNode> group :
        ask(master, GET_ALL_SUBSCRIPTIONGROUP_CONFIG, timeout)
            .path("subscriptionGroupTable")
            .properties()) {
      if (!known.has(group.getKey())) {
        byte[] settings = JSON.writeValueAsBytes(group.getValue());
        WireConnection.call(
            slave, UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, Map.of(), settings, timeout);
      }
    }
  }

  private static JsonNode ask(WireEndpoint broker, int code, Duration timeout) throws IOException {
    WireCommand answer = WireConnection.call(broker, code, timeout);
    return answer.succeeded() ? answer.json() : JSON.missingNode();
  }

  private static Map<String, String> fields(String topic, JsonNode settings) {
    Map<String, String> fields = new HashMap<>(Map.of("topic", topic, "defaultTopic", "TBW102"));
    SETTINGS.stream()
        .filter(settings::has)
        .forEach(name -> fields.put(name, settings.get(name).asString("")));
    fields.put(
        "attributes",
        settings.path("attributes").properties().stream()
            .map(attribute -> "+" + attribute.getKey() + "=" + attribute.getValue().asString(""))
            .collect(joining(",")));
    return fields;
  }
}
