package org.ordeal.workloads.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.history.settings.HarnessSetting.Need;
import org.ordeal.workloads.control.Leadership;
import org.ordeal.workloads.recorder.Recorder;

/**
 * Resources of a client program. All of it is thread-safe.
 *
 * @param config the client node's own configuration
 * @param recorder where operations are recorded
 * @param sender sends with the Apache client
 * @param wire single requests to a given node
 * @param leaders who leads each group, as the NameServers tell it
 */
public record ClientEnvironment(
    ClientConfig config, Recorder recorder, Sender sender, BrokerWire wire, Masters leaders) {

  /** Looks a group's master up. */
  @FunctionalInterface
  public interface Masters {

    /** Address of the group's master, or null where no NameServer knows one. */
    @org.jspecify.annotations.Nullable
    String of(String group);

    /** Returns the address of the group's master, and throws if no NameServer knows one. */
    default String require(String group) throws RemotingException {
      return Optional.ofNullable(of(group))
          .orElseThrow(() -> new RemotingException("no NameServer knows a master of " + group));
    }

    /** Addresses of all replicas of the group that were ever named, in no particular order. */
    default List<String> replicas(String group) {
      return List.of();
    }

    /**
     * Address of the master before the present one, as a client would still use it whose route is
     * as old as the Apache client lets it become; null where the master has not changed lately.
     */
    default @org.jspecify.annotations.Nullable String former(String group) {
      return null;
    }
  }

  /**
   * Returns whether the node at an address says of itself, now, that it leads. A slave that serves
   * reads may lag, and what the NameServers told may be half a second old: only who claims to lead
   * vouches for what is not there.
   */
  public boolean leads(String address, long timeoutMillis) throws InterruptedException {
    try {
      return Leadership.claimedIn(wire.brokerConfig(address, timeoutMillis));
    } catch (RemotingException | MQBrokerException e) {
      return false;
    }
  }

  /** Name of the node at an address: every node registers under its name. */
  public static String nodeAt(String address) {
    int colon = address.lastIndexOf(':');
    return colon < 0 ? address : address.substring(0, colon);
  }

  /** System property of a client node whose clients are not tuned. */
  public static final String DEFAULTS = "ordeal.defaults";

  /** Returns whether this process has a row of the table of changes. */
  public static boolean has(HarnessSetting row) {
    return row.need() != Need.TUNING || !Boolean.getBoolean(DEFAULTS);
  }

  /**
   * Calls those setters of a producer or consumer that a row names, if this process has the row.
   */
  public static void apply(HarnessSetting row, Object client) {
    Properties settings = new Properties();
    settings.putAll(has(row) ? row.settings() : Map.of());
    // No producer batches by itself, but each has two threads that look for batches this often.
    if (client instanceof DefaultMQProducer producer) {
      producer.batchMaxDelayMs(1_000);
    }
    MixAll.properties2Object(settings, client);
  }
}
