package org.ordeal.broker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.BrokerSettings;
import org.ordeal.nameserver.NameServer;
import org.ordeal.nameserver.NameServerSettings;
import org.ordeal.replication.FreePorts;
import org.ordeal.replication.Replicas;
import org.ordeal.replication.api.ReplicaFactory;
import org.ordeal.settings.PropertyFile;
import org.ordeal.settings.SettingsException;
import org.ordeal.timing.ManualClock;
import org.ordeal.timing.Polling;
import org.ordeal.timing.ServerClock;

/** NameServers and brokers in this JVM, on free ports of loopback, in a directory of the test. */
public final class TestCluster implements AutoCloseable {
  static final String CLUSTER = "TestCluster";
  static final String BROKER = "TestBroker";

  /** Not the name that clients see, and none that JRaft would take for a group. */
  private static final String DLEGER_GROUP = "group.of.TestBroker";

  private final Path directory;
  private final ServerClock clock;
  private final List<NameServer> nameServers = new ArrayList<>();
  private final List<@Nullable Broker> brokers = new ArrayList<>();
  private final List<Path> files = new ArrayList<>();

  private TestCluster(Path directory, ServerClock clock) {
    this.clock = clock;
    this.directory = directory;
  }

  /**
   * Starts a cluster and waits until a leader is registered with each NameServer.
   *
   * @param more further lines of each broker's property file
   */
  static TestCluster start(Path directory, int nameServers, int brokers, String more)
      throws IOException, SettingsException {
    return start(directory, nameServers, brokers, more, Replicas::open);
  }

  static TestCluster start(
      Path directory, int nameServers, int brokers, String more, ReplicaFactory replicas)
      throws IOException, SettingsException {
    return start(
        new TestCluster(directory, ServerClock.SYSTEM), nameServers, brokers, more, replicas);
  }

  /** Starts a cluster whose brokers' timers run only when the test advances {@link #clock()}. */
  public static TestCluster withManualClock(
      Path directory, int nameServers, int brokers, String more)
      throws IOException, SettingsException {
    return withManualClock(directory, nameServers, brokers, more, Replicas::open);
  }

  public static TestCluster withManualClock(
      Path directory, int nameServers, int brokers, String more, ReplicaFactory replicas)
      throws IOException, SettingsException {
    return start(
        new TestCluster(directory, new ManualClock()), nameServers, brokers, more, replicas);
  }

  private static TestCluster start(
      TestCluster cluster, int nameServers, int brokers, String more, ReplicaFactory replicas)
      throws IOException, SettingsException {
    var directory = cluster.directory;
    // Brokers whose clock stands still send no heartbeats, so they must not expire.
    var expiry = cluster.clock instanceof ManualClock ? new ManualClock() : cluster.clock;
    try {
      for (int i = 0; i < nameServers; i++) {
        var file =
            write(
                directory.resolve("ns" + i + ".conf"),
                "listenPort=%d\nkvConfigPath=%s\n"
                    .formatted(
                        FreePorts.take(1).getFirst(), directory.resolve("kv" + i + ".json")));
        cluster.nameServers.add(
            NameServer.start(NameServerSettings.from(PropertyFile.read(file)), expiry));
      }
      var ports = FreePorts.take(2 * brokers);
      for (int i = 0; i < brokers; i++) {
        cluster.files.add(cluster.brokerFile(i, brokers, ports, more));
        cluster.brokers.add(null);
        cluster.startBroker(i, replicas);
      }
      cluster.awaitLeader();
    } catch (IOException | SettingsException | RuntimeException e) {
      cluster.close();
      throw e;
    }
    return cluster;
  }

  private Path brokerFile(int i, int count, List<Integer> ports, String more) throws IOException {
    var text = new StringBuilder();
    text.append("brokerClusterName=").append(CLUSTER).append('\n');
    text.append("brokerName=").append(BROKER).append('\n');
    text.append("brokerIP1=127.0.0.1\n");
    text.append("listenPort=").append(ports.get(i)).append('\n');
    text.append("namesrvAddr=").append(nameServerAddresses()).append('\n');
    text.append("storePathRootDir=").append(directory.resolve("n" + i)).append('\n');
    text.append("mappedFileSizeCommitLog=16777216\n");
    // JRaft takes one broker without peers in a JVM; tests in real time run side by side.
    if (count > 1 || !(clock instanceof ManualClock)) {
      text.append("enableDLegerCommitLog=true\n");
      // A busy machine must not depose a leader whom the test has not asked to go.
      text.append("ordealElectionTimeoutMillis=3000\n");
      text.append("ordealPeerWaitSeconds=1\n");
      text.append("dLegerGroup=").append(DLEGER_GROUP).append('\n');
      text.append("dLegerSelfId=n").append(i).append('\n');
      text.append("dLegerPeers=")
          .append(
              IntStream.range(0, count)
                  .mapToObj(j -> "n" + j + "-127.0.0.1:" + ports.get(count + j))
                  .collect(Collectors.joining(";")))
          .append('\n');
    }
    return write(directory.resolve("broker" + i + ".conf"), text + more);
  }

  private static Path write(Path file, String text) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    return Files.writeString(file, text);
  }

  public void startBroker(int i) throws IOException, SettingsException {
    startBroker(i, Replicas::open);
  }

  public void startBroker(int i, ReplicaFactory replicas) throws IOException, SettingsException {
    brokers.set(
        i,
        Broker.start(BrokerSettings.from(PropertyFile.read(files.get(i)), null), replicas, clock));
  }

  /** Replaces text in a broker's property file, for its next start. */
  void reconfigure(int i, String before, String after) throws IOException {
    write(files.get(i), Files.readString(files.get(i)).replace(before, after));
  }

  public void stopBroker(int i) {
    var broker = brokers.get(i);
    if (broker != null) {
      brokers.set(i, null);
      broker.close();
    }
  }

  /** The index of the broker that leads, -1 while none does. */
  public int leader() {
    for (int i = 0; i < brokers.size(); i++) {
      var broker = brokers.get(i);
      if (broker != null && broker.node().leads()) {
        return i;
      }
    }
    return -1;
  }

  /** Waits until one leads and every NameServer knows it. */
  public int awaitLeader() {
    return Polling.await("a leader, known to the NameServers")
        .until(this::registeredLeader, leader -> leader >= 0);
  }

  private int registeredLeader() {
    int leader = leader();
    if (leader < 0 || broker(leader).registrar.informed() == nameServers.size()) {
      return leader;
    }
    if (clock instanceof ManualClock manual) {
      manual.advance(Duration.ZERO); // Repeats a registration that has failed.
    }
    return -1;
  }

  public ManualClock clock() {
    return (ManualClock) clock;
  }

  public BrokerContext node(int i) {
    return broker(i).node();
  }

  public Broker broker(int i) {
    var broker = brokers.get(i);
    if (broker == null) {
      throw new IllegalStateException("Broker " + i + " is stopped.");
    }
    return broker;
  }

  NameServer nameServer(int i) {
    return nameServers.get(i);
  }

  /** Addresses of all NameServers, as clients take them. */
  String nameServerAddresses() {
    return nameServers.stream()
        .map(each -> "127.0.0.1:" + each.address().getPort())
        .collect(Collectors.joining(";"));
  }

  @Override
  public void close() {
    for (int i = 0; i < brokers.size(); i++) {
      stopBroker(i);
    }
    nameServers.forEach(NameServer::close);
  }
}
