package org.ordeal.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.plan.GivenProperties;

/** Clusters like those of an operator's files. */
class AdoptedPropertiesTest {

  @TempDir Path directory;

  @Test
  void shouldTakeOverWhatIsHarmlessAndSayWhatIsNot() throws IOException {
    Deployment files =
        read(
            """
            brokerName=a
            brokerRole=SYNC_MASTER
            flushDiskType=SYNC_FLUSH
            listenPort=10911
            storePathRootDir=/data
            inSyncReplicas=2
            sendMessageThreadPoolNums=32
            aclEnable=true
            fileReservedTime=1
            someForkKey=7
            """,
            "brokerName=a\nbrokerRole=SLAVE\nbrokerId=1\nflushDiskType=ASYNC_FLUSH\n");
    assertThat(files.topology()).isEqualTo(Topology.SYNC_MASTER);
    assertThat(files.flush()).isEqualTo(Flush.SYNC);
    assertThat(files.nodes()).isEqualTo(2);

    AdoptedProperties adopted = adopt(files);
    assertThat(adopted.properties())
        .containsOnlyKeys("inSyncReplicas", "sendMessageThreadPoolNums", "someForkKey");
    assertThat(adopted.changes())
        .satisfiesExactly(
            laidOut ->
                assertThat(laidOut)
                    .endsWith(
                        "brokerName, brokerRole, flushDiskType, listenPort, storePathRootDir."));
    assertThat(adopted.caveats())
        .satisfiesExactly(
            access -> assertThat(access).startsWith("aclEnable=true is left out"),
            expiry -> assertThat(expiry).startsWith("fileReservedTime=1 is left out"));
    GivenProperties.check(
        adopted.properties(), files.topology(), files.flush(), Map.of(), Duration.ofMinutes(1));
  }

  @Test
  void shouldMakeThePoolOfEachBrokerSmall() throws IOException {
    assertThat(adopt(read("brokerName=a\ntransientStorePoolEnable=true\n")).properties())
        .containsEntry("transientStorePoolSize", "3")
        .containsEntry("mappedFileSizeCommitLog", "16777216");
  }

  @Test
  void shouldTakeTheSettingsOfTheControllers() throws IOException {
    Deployment files =
        read(
            "brokerName=a\nenableControllerMode=true\ncontrollerAddr=h:9878\n",
            "enableControllerInNamesrv=true\nlistenPort=9876\nenableElectUncleanMaster=true\n");
    assertThat(files.topology()).isEqualTo(Topology.CONTROLLER);
    assertThat(files.nameServers()).isEqualTo(1);
    assertThat(adopt(files).properties()).isEqualTo(Map.of("enableElectUncleanMaster", "true"));
  }

  @Test
  void shouldNameTheKeysInWhichOtherBrokersDiffer() throws IOException {
    String master = "brokerName=a\nbrokerRole=SYNC_MASTER\nflushDiskType=SYNC_FLUSH\n";
    String slave = "brokerName=a\nbrokerRole=SLAVE\nbrokerId=1\n";
    assertThat(AdoptedProperties.assumptions(read(master, slave + "flushDiskType=SYNC_FLUSH\n")))
        .isEmpty();
    assertThat(AdoptedProperties.assumptions(read(master, slave + "asyncLearner=true\n")))
        .singleElement()
        .asString()
        .contains("f0.conf")
        .endsWith("differ in asyncLearner, flushDiskType.");
  }

  @ParameterizedTest
  @CsvSource({"flushDiskType", "brokerRole", "enableControllerMode"})
  void shouldRefuseATemplateThatLeavesTheKindOfClusterOpen(String key) {
    assertThatThrownBy(() -> read("brokerName=a\n%s=${MODE}\n".formatted(key)))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("leaves %s open", key);
  }

  @ParameterizedTest
  @CsvSource({"messageStorePlugIn", "tieredStoreFilePath", "metricsExporterType"})
  void shouldKeepARunAwayFromTheOperatorsServices(String key) throws IOException {
    assertThat(adopt(read("brokerName=a\nbrokerId=0\n%s=x\n".formatted(key))).properties())
        .isEmpty();
  }

  @Test
  void shouldRefuseFilesWithoutABroker() {
    assertThatThrownBy(() -> read("listenPort=9876\n"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("is a broker's");
  }

  @Test
  void shouldTakeStandaloneControllersAndTheSettingsOfNameServers() throws IOException {
    Deployment files =
        read(
            "brokerName=a\nenableControllerMode=true\ncontrollerAddr=h:9878\n",
            "controllerType=jRaft\njRaftServerId=h:9880\njRaftElectionTimeoutMs=500\n",
            "listenPort=9876\norderMessageEnable=true\nkvConfigPath=/data/kv.json\n");
    assertThat(adopt(files).properties())
        .isEqualTo(
            Map.of(
                "controllerType",
                "jRaft",
                "jRaftElectionTimeoutMs",
                "500",
                "enableControllerInNamesrv",
                "false",
                "orderMessageEnable",
                "true"));
  }

  @Test
  void shouldLeaveOutAKeyThatStandsInTheFileOfAnotherProcess() throws IOException {
    AdoptedProperties adopted =
        adopt(
            read(
                "brokerName=a\nbrokerId=-1\nenableControllerMode=true\nenableElectUncleanMaster=false\n",
                "enableControllerInNamesrv=true\nlistenPort=9876\nenableElectUncleanMaster=true\n"));
    assertThat(adopted.properties()).isEqualTo(Map.of("enableElectUncleanMaster", "true"));
    assertThat(adopted.changes().getLast()).contains("enableElectUncleanMaster");
  }

  @ParameterizedTest
  @CsvSource({"SYNC_MASTER, ASYNC_MASTER, b", "ASYNC_MASTER, SYNC_MASTER, a"})
  void shouldRunTheGroupThatGuaranteesLessWhenADiskIsLost(
      String first, String second, String weaker) throws IOException {
    String master = "brokerName=%s\nbrokerRole=%s\nflushDiskType=SYNC_FLUSH\ninSyncReplicas=2\n";
    String slave = "brokerName=%s\nbrokerRole=SLAVE\nbrokerId=1\n";
    Deployment files =
        read(
            master.formatted("a", first),
            slave.formatted("a"),
            master.formatted("b", second),
            slave.formatted("b"));
    assertThat(files.topology()).isEqualTo(Topology.ASYNC_MASTER);
    assertThat(AdoptedProperties.assumptions(files))
        .anyMatch(message -> message.contains("all are like " + weaker));
  }

  @ParameterizedTest
  @CsvSource({
    "transientStorePoolEnable, brokerName=a",
    "enableSlaveActingMaster, brokerName=a",
    "enableElectUncleanMaster, enableControllerInNamesrv=true"
  })
  void shouldSayThatAPlaceholderMayWeakenTheGuarantee(String key, String file) throws IOException {
    String broker = "brokerName=a\nbrokerId=0\n";
    assertThat(read(broker, file + "\n" + key + "=${X}\n").assumptions())
        .contains("The files leave %s open; its default is assumed.".formatted(key));
    assertThat(read(broker, file + "\n" + key + "=false\n").assumptions()).isEmpty();
  }

  @Test
  void shouldCountAModeThatItCannotTestAmongTheCaveats() throws IOException {
    Deployment files = read("brokerName=a\nenableSlaveActingMaster=true\n");
    assertThat(adopt(files).properties()).isEmpty();
    assertThat(adopt(files).caveats()).anyMatch(output -> output.contains("may lose"));
  }

  @ParameterizedTest
  @CsvSource({
    "${ALL}, controllerDLegerPeers=n0-c:9878, 1",
    "a:1;b:1;c:1, controllerDLegerPeers=n0-a:1, 1",
    "a:1, controllerDLegerPeers=n0-a:1;n1-b:1;n2-c:1, 1",
    "${ALL}, 'controllerType=jRaft\njRaftInitConf=a:1,b:1,c:1', 3",
    "${ALL}, controllerDLegerPeers=${PEERS}, 0"
  })
  void shouldRunNoMoreControllersThanThereAre(String dialled, String peers, int count)
      throws IOException {
    String broker = "brokerName=a\nenableControllerMode=true\ncontrollerAddr=" + dialled;
    assertThat(read(broker, peers).controllerCount()).isEqualTo(count);
  }

  @Test
  void shouldRunOnlyTheNameServersThatTheBrokersDial() throws IOException {
    String server = "listenPort=9876\nkvConfigPath=/data/kv.json\n";
    assertThat(read("brokerName=a\nnamesrvAddr=a:9876\n", server, server).nameServers()).isOne();
    assertThat(read("brokerName=a\nbrokerId=0\n", server, server).nameServers()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"brokerIP1=10.0.0.1", "storePathRootDir=/data", "namesrvAddr=a:9876"})
  void shouldNotTakeAControllerForABrokerByAStrayKey(String stray) throws IOException {
    Deployment files =
        read(
            "brokerName=a\nenableControllerMode=true\nallAckInSyncStateSet=true\n",
            "enableControllerInNamesrv=true\nenableElectUncleanMaster=true\n" + stray);
    assertThat(files.groups()).isOne();
    assertThat(adopt(files).properties()).containsEntry("enableElectUncleanMaster", "true");
  }

  private static AdoptedProperties adopt(Deployment files) {
    return AdoptedProperties.of(files, Map.of(), Duration.ofMinutes(1));
  }

  private Deployment read(String... contents) throws IOException {
    for (int i = 0; i < contents.length; i++) {
      Files.writeString(directory.resolve("f%d.conf".formatted(i)), contents[i]);
    }
    return Deployment.read(List.of(directory), "");
  }

  @ParameterizedTest
  @CsvSource({
    "initAuthenticationUser",
    "innerClientAuthenticationCredentials",
    "s3SecretKey",
    "metricsGrpcExporterHeader",
    "tlsServerKeyPassword"
  })
  void shouldNeitherKeepNorTellASecret(String key) throws IOException {
    AdoptedProperties adopted =
        adopt(read("brokerName=a\nbrokerId=0\n%s=hunter2\n".formatted(key)));
    assertThat(adopted.toString()).contains(key + " is left out").doesNotContain("hunter2");
  }
}
