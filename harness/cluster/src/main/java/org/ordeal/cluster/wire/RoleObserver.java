package org.ordeal.cluster.wire;

import static org.apache.rocketmq.remoting.protocol.RequestCode.CONTROLLER_GET_METADATA_INFO;
import static org.apache.rocketmq.remoting.protocol.RequestCode.CONTROLLER_GET_REPLICA_INFO;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_BROKER_CONFIG;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_CONTROLLER_CONFIG;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;

import com.google.common.primitives.Longs;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.NodeKind;
import org.ordeal.workloads.control.Leadership;
import tools.jackson.databind.JsonNode;

/**
 * Asks brokers for their roles, and NameServers for the leaders.
 *
 * <p>{@link Leadership} defines who leads. A term is told by systems that have the property {@code
 * term}; Apache's has not.
 */
public final class RoleObserver {

  private RoleObserver() {}

  /**
   * Role that a broker claims.
   *
   * @param term its term, where it tells one
   */
  public record Claim(BrokerRole role, OptionalLong term) {}

  /** Asks a broker for its role; {@link BrokerRole#NO_ANSWER} after the timeout. */
  public static Claim ask(WireEndpoint broker, Duration timeout) {
    Properties properties = settings(broker, NodeKind.BROKER, timeout);
    BrokerRole role = Leadership.claimedIn(properties) ? BrokerRole.LEADER : BrokerRole.FOLLOWER;
    return properties.isEmpty()
        ? new Claim(BrokerRole.NO_ANSWER, OptionalLong.empty())
        : new Claim(role, term(properties.getProperty("term", "")));
  }

  /** Returns the settings that a server reports; none where it does not answer in time. */
  public static Properties settings(WireEndpoint server, NodeKind kind, Duration timeout) {
    int other = kind == NodeKind.CONTROLLER ? GET_CONTROLLER_CONFIG : GET_NAMESRV_CONFIG;
    Properties properties = new Properties();
    try {
      WireCommand answer =
          WireConnection.call(server, kind == NodeKind.BROKER ? GET_BROKER_CONFIG : other, timeout);
      properties.load(new StringReader(answer.succeeded() ? answer.text() : ""));
    } catch (IOException silent) {
      // It reports nothing.
    }
    return properties;
  }

  /**
   * Returns the address of a group's leader as a NameServer knows it; empty where it knows none, or
   * does not answer in time.
   */
  public static Optional<String> leaderAddress(
      WireEndpoint nameServer, String group, Duration timeout) {
    return Optional.ofNullable(registered(nameServer, group, timeout).path("0").stringValue(null));
  }

  /** Returns the addresses of a group's brokers by id; none if the NameServer does not answer. */
  public static JsonNode registered(WireEndpoint nameServer, String group, Duration timeout) {
    return WireConnection.query(nameServer, RequestCode.GET_BROKER_CLUSTER_INFO, Map.of(), timeout)
        .path("brokerAddrTable")
        .path(group)
        .path("brokerAddrs");
  }

  /** Returns whether a controller says that it leads; false where it does not answer in time. */
  public static boolean leadsControllers(WireEndpoint controller, Duration timeout) {
    try {
      WireCommand answer = WireConnection.call(controller, CONTROLLER_GET_METADATA_INFO, timeout);
      return answer.succeeded() && Boolean.parseBoolean(answer.fields().get("isLeader"));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns the size of a group's SyncStateSet; 0 unless the controller leads and answers in time.
   */
  public static int syncStateSetSize(WireEndpoint controller, String group, Duration timeout) {
    Map<String, String> fields = Map.of("brokerName", group);
    return WireConnection.query(controller, CONTROLLER_GET_REPLICA_INFO, fields, timeout)
        .path("syncStateSet")
        .size();
  }

  private static OptionalLong term(String text) {
    Long term = Longs.tryParse(text);
    return term == null ? OptionalLong.empty() : OptionalLong.of(term);
  }
}
