package org.ordeal.explore;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.explore.check.RecordedLoad;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Topology;
import org.ordeal.runner.plan.GivenProperties;

/** One member of a group, set up to run without the others. */
public final class IsolatedMember {

  /**
   * Small files, so that a short load rolls them, and short intervals, so that it meets the flushes
   * of a long one. The commit log stays below ten files, which is as far as a recovery looks back.
   */
  public static final Map<String, String> SMALL_STORE =
      Map.ofEntries(
          Map.entry("mappedFileSizeCommitLog", Integer.toString(RecordedLoad.LOG_FILE_BYTES)),
          Map.entry("mappedFileSizeConsumeQueue", Integer.toString(RecordedLoad.QUEUE_FILE_BYTES)),
          Map.entry("mappedFileSizeTimerLog", "65536"),
          Map.entry("maxHashSlotNum", "100"),
          Map.entry("maxIndexNum", "1500"),
          Map.entry("maxMessageSize", "32768"),
          Map.entry("flushConsumeQueueThoroughInterval", "2500"),
          Map.entry("flushConsumerOffsetInterval", "1000"),
          Map.entry("flushDelayOffsetInterval", "2000"),
          Map.entry("reviveInterval", "100"),
          // A kept image must not expire; DLedger overflows at 596 hours.
          Map.entry("fileReservedTime", "590"),
          // The inspection decides open transactions, without being asked.
          Map.entry("transactionCheckInterval", "86400000"));

  /** Settings that make a master wait for others. */
  private static final List<String> OF_A_GROUP =
      List.of("inSyncReplicas", "minInSyncReplicas", "totalReplicas", "allAckInSyncStateSet");

  private IsolatedMember() {}

  /**
   * Returns the cluster of one broker and one NameServer, with a controller where one is needed.
   */
  static ClusterSpec cluster(Configuration group) {
    Map<String, String> broker = new TreeMap<>(SMALL_STORE);
    broker.put("timerWheelEnable", "true");
    broker.putAll(GivenProperties.ofBrokers(group.properties()));
    OF_A_GROUP.forEach(broker::remove);
    broker.keySet().removeIf(AccessSettings::isSwitch); // They do not touch the message store.
    Map<String, String> servers = new TreeMap<>(GivenProperties.ofNameServers(group.properties()));
    if (group.topology() == Topology.CONTROLLER) {
      // A member that has lost its identity comes back as a new one, and nobody else could lead.
      servers.put(Configuration.UNCLEAN_ELECTION, "true");
    }
    Topology topology = group.topology().hasFixedMaster() ? Topology.SINGLE : group.topology();
    return new ClusterSpec(topology, group.flush(), 1, 1, 1, 0, 0, broker, servers, true);
  }

  /** Returns the broker's program for a JVM that belongs to no cluster. */
  static NodeProgram program(SystemUnderTest system, ClusterSpec cluster, Path home) {
    return system.program(cluster, cluster.members(NodeKind.BROKER).getFirst(), new Alone(home));
  }

  /** Returns the properties of a broker's program. */
  static Map<String, String> properties(NodeProgram program) throws IOException {
    Properties read = new Properties();
    read.load(new StringReader(program.files().getOrDefault("broker.conf", "")));
    return Maps.fromProperties(read);
  }

  private record Alone(Path home) implements Addresses {
    @Override
    public String bindAddress(PlannedNode node) {
      return "127.0.0.1";
    }

    @Override
    public int bound(PlannedNode node, Port port) {
      return port.number();
    }

    @Override
    public int seen(PlannedNode from, PlannedNode to, Port port) {
      return port.number();
    }

    @Override
    public Path directory(PlannedNode node) {
      return home;
    }

    @Override
    public Path store(PlannedNode node) {
      return home.resolve("store");
    }
  }
}
