package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.broker.node.BrokerSettings;
import org.ordeal.replication.FreePorts;
import org.ordeal.replication.Replicas;
import org.ordeal.settings.PropertyFile;
import org.ordeal.store.OldStores;
import org.ordeal.timing.ManualClock;
import org.ordeal.timing.Polling;

/** Brokers on the stores that earlier releases wrote. */
class OldStoresTest {
  /** The addresses are in the members' logs. */
  private static final String PEERS = "n0-127.0.0.1:9920;n1-127.0.0.1:9921;n2-127.0.0.1:9922";

  @TempDir Path root;
  private final ManualClock clock = new ManualClock();
  private final Requests requests = new Requests();
  private final List<Broker> brokers = new ArrayList<>();

  @AfterEach
  void stop() {
    requests.close();
    brokers.forEach(Broker::close);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldServeAllThatASingleBrokerHadStored(int format) throws Exception {
    OldStores.unpack(format, root);
    start("single", "");

    verifyLeader();
    assertThat(brokers.getFirst().node().replica().minOffset("Expiring", 0)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldKeepEachMemberOfAGroupWithItsVote(int format) throws Exception {
    OldStores.unpack(format, root);
    var before = identities();
    for (var member : List.of("n0", "n1", "n2")) {
      start(
          member,
          "enableDLegerCommitLog=true\nordealElectionTimeoutMillis=3000\ndLegerSelfId=%s\ndLegerPeers=%s"
              .formatted(member, PEERS));
    }

    verifyLeader();
    Polling.await()
        .until(() -> brokers.stream().allMatch(b -> b.node().replica().maxOffset("Later", 0) == 3));
    assertThat(identities()).as("no member joined anew").isEqualTo(before);
  }

  private List<String> identities() throws Exception {
    var all = new ArrayList<String>();
    for (int i = 0; i < 3; i++) {
      all.add(Files.readString(root.resolve("n" + i).resolve("identity")));
    }
    return all;
  }

  private void start(String store, String more) throws Exception {
    var text =
        "brokerName=Samples\nfileReservedTime=1000000\nlistenPort=%d\nstorePathRootDir=%s\n%s"
            .formatted(FreePorts.take(1).getFirst(), root.resolve(store), more);
    var file = PropertyFile.read(Files.writeString(root.resolve(store + ".conf"), text));
    brokers.add(Broker.start(BrokerSettings.from(file, null), Replicas::open, clock));
  }

  private void verifyLeader() throws Exception {
    var leader =
        Polling.await()
            .until(
                () -> brokers.stream().filter(broker -> broker.node().leads()).findAny(),
                found -> found.isPresent())
            .orElseThrow();
    new SampleStore(requests, leader.address().getPort()).verify(leader, clock);
  }
}
