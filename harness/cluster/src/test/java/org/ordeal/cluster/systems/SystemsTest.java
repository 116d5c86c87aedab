package org.ordeal.cluster.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.ProxyLinks;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;

/** Property files of each topology, and what a user is told who asks for what there is not. */
class SystemsTest {

  @TempDir private Path directory;

  private Properties broker(Topology topology, int number, Map<String, String> more)
      throws IOException {
    ClusterSpec spec =
        new ClusterSpec(
            topology, Flush.SYNC, 1, topology.defaultNodes(), 2, 0, 0, more, Map.of(), false);
    PlannedNode node = spec.members(NodeKind.BROKER).get(number);
    NodeProgram program =
        new ApacheSystem("rocketmq:test", "0", List.of()).program(spec, node, new Here(directory));
    Properties properties = new Properties();
    properties.load(new StringReader(program.files().getOrDefault("broker.conf", "")));
    return properties;
  }

  @ParameterizedTest
  @CsvSource({"enablePopBufferMerge, false", "renamedSwitch, true"})
  void shouldRefuseASwitchThatAForkLacks(String field, boolean refused) throws IOException {
    Path jar = directory.resolve("rocketmq-broker-5.5.1.jar");
    try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("org/apache/rocketmq/common/BrokerConfig.class"));
      out.write(field.getBytes(StandardCharsets.UTF_8));
    }
    var on = Map.of("enablePopBufferMerge", "true");
    var spec = new ClusterSpec(Topology.SINGLE, Flush.SYNC, 1, 1, 1, 0, 0, on, Map.of(), false);

    assertThat(new ApacheSystem("dist:fork", "0", List.of(jar)).refusal(spec).isPresent())
        .isEqualTo(refused);
  }

  @Test
  void shouldSpareANodeTheKeysThatNobodyUses() {
    ClusterSpec spec =
        new ClusterSpec(Topology.DLEDGER, Flush.SYNC, 1, 3, 1, 0, 0, Map.of(), Map.of(), false);
    for (NodeKind kind : new NodeKind[] {NodeKind.BROKER, NodeKind.NAMESERVER}) {
      NodeProgram program =
          new ApacheSystem("rocketmq:test", "0", List.of())
              .program(spec, spec.members(kind).getFirst(), new Here(directory));
      assertThat(program.jvmFlags()).contains("-Dtls.server.mode=disabled");
    }
  }

  @Test
  void shouldNamePeersByNameAndProxy() throws IOException {
    assertThat(broker(Topology.DLEDGER, 1, Map.of()))
        .containsEntry("dLegerPeers", "n0-n0:40911;n1-n1:20001;n2-n2:40911")
        .containsEntry("dLegerSelfId", "n1")
        .containsEntry("brokerIP1", "n1")
        .containsEntry("flushDiskType", "SYNC_FLUSH")
        .containsEntry("namesrvAddr", "ns0:9876;ns1:9876");
  }

  @Test
  void shouldLeaveReplicationToTheDefaultsOfTheSystem() throws IOException {
    assertThat(broker(Topology.SYNC_MASTER, 0, Map.of()))
        .containsEntry("brokerRole", "SYNC_MASTER")
        .doesNotContainKey("inSyncReplicas");
    assertThat(broker(Topology.CONTROLLER, 0, Map.of()))
        .doesNotContainKeys("allAckInSyncStateSet", "inSyncReplicas", "minInSyncReplicas");
    assertThat(broker(Topology.SYNC_MASTER, 1, Map.of()))
        .containsEntry("brokerRole", "SLAVE")
        .containsEntry("brokerId", "1");
  }

  @Test
  void shouldLetTheUserHaveTheLastWord() throws IOException {
    assertThat(broker(Topology.SYNC_MASTER, 0, Map.of("inSyncReplicas", "1")))
        .containsEntry("inSyncReplicas", "1");
  }

  @Test
  void shouldWriteValuesThatAreReadBackAsTheyWereChecked() throws IOException {
    Map<String, String> given =
        Map.of("a", "桌面", "b", "C:\\store", "c", " x", "d e=f", "#!:=", "g", "tab\tand\nline");
    assertThat(broker(Topology.SINGLE, 0, given)).containsAllEntriesOf(given);
    assertThat(BrokerProperties.text(given)).matches("[ -~\n]+");
  }

  @Test
  void shouldNameEverySettingThatIsNoNameAddressOrPath() throws IOException {
    for (Topology topology : Topology.values()) {
      ClusterSpec spec =
          new ClusterSpec(
              topology,
              Flush.ASYNC,
              1,
              topology.defaultNodes(),
              1,
              0,
              0,
              Map.of("x", "1"),
              Map.of(),
              false);
      Map<String, String> settings =
          new ApacheSystem("rocketmq:test", "0", List.of()).settings(spec);
      assertThat(settings)
          .containsEntry("x", "1")
          .containsEntry("flushDiskType", "ASYNC_FLUSH")
          .containsEntry("diskMaxUsedSpaceRatio", "84");
    }
  }

  @Test
  void shouldLetEverySlaveBeRead() throws IOException {
    for (Topology topology : Topology.values()) {
      assertThat(broker(topology, 0, Map.of()))
          .as(topology.label())
          .containsEntry("slaveReadEnable", "true");
    }
  }

  @Test
  void shouldListControllersForBrokers() throws IOException {
    assertThat(broker(Topology.CONTROLLER, 2, Map.of()))
        .containsEntry("controllerAddr", "ns0:9986;ns1:9986")
        .containsEntry("brokerId", "-1");
  }

  @Test
  void shouldWaitForNoPortThatAGroupOfOneDoesNotOpen() {
    SystemUnderTest reference = new ReferenceSystem("reference", "0", List.of(), directory);
    for (int nodes : new int[] {1, 3}) {
      ClusterSpec spec =
          new ClusterSpec(
              Topology.DLEDGER, Flush.SYNC, 1, nodes, 1, 0, 0, Map.of(), Map.of(), false);
      assertThat(reference.ports(spec, spec.members(NodeKind.BROKER).getFirst()))
          .extracting(Port::name)
          .containsExactly(
              nodes == 1 ? new String[] {"listen", "vip"} : new String[] {"listen", "vip", "raft"});
    }
  }

  @Test
  void shouldSayWhichTopologiesTheReferenceHas() {
    ClusterSpec controller =
        new ClusterSpec(Topology.CONTROLLER, Flush.SYNC, 1, 3, 3, 0, 0, Map.of(), Map.of(), false);
    assertThat(
            new ReferenceSystem("reference", "0", List.of(), Path.of("none")).refusal(controller))
        .hasValueSatisfying(message -> assertThat(message).contains("no topology controller"));
  }

  @Test
  void shouldSuggestASystemForOneThatThereIsNot() {
    assertThatThrownBy(() -> Systems.resolve("kafka", line -> {}))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("There is no system called 'kafka'");
    assertThatThrownBy(() -> Systems.resolve("rocketmq:../etc", line -> {}))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("rocketmq:5.1.0");
    assertThatThrownBy(() -> Systems.resolve("dist:" + directory, line -> {}))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("lib/");
  }

  @Test
  void shouldRecogniseAnUnpackedReleaseByItsJars() throws IOException {
    Files.createDirectories(directory.resolve("lib"));
    for (String part : List.of("rocketmq-broker-5.jar", "rocketmq-namesrv-5.jar")) {
      Files.writeString(directory.resolve("lib").resolve(part), part);
    }
    String digest = Systems.resolve("dist:" + directory, line -> {}).digest();
    assertThat(digest).hasSize(64);
    Files.writeString(directory.resolve("lib/rocketmq-broker-5.jar"), "another build");
    assertThat(Systems.resolve("dist:" + directory, line -> {}).digest()).isNotEqualTo(digest);

    String second = Systems.resolve("dist:" + directory, line -> {}).digest();
    Files.writeString(Files.createDirectory(directory.resolve("conf")).resolve("tools.yml"), "a");
    assertThat(Systems.resolve("dist:" + directory, line -> {}).digest()).isNotEqualTo(second);
  }

  @Test
  void shouldGiveEachNodeTheConfigurationFolderOfARelease() throws IOException {
    Files.createDirectories(directory.resolve("conf/acl"));
    Files.writeString(directory.resolve("conf/acl/plain_acl.yml"), "accounts:");
    Files.writeString(directory.resolve("conf/logback_broker.xml"), "<own/>");
    Files.write(directory.resolve("conf/keys.jks"), new byte[] {-1, -2});
    SystemUnderTest system = release("4.9.8");
    ClusterSpec spec = spec(Topology.SINGLE, Map.of());
    assertThat(system.program(spec, spec.members().getFirst(), new Here(directory)).files())
        .containsEntry("conf/acl/plain_acl.yml", "accounts:")
        .containsEntry("conf/logback_broker.xml", "<own/>");
    assertThat(system.program(spec, spec.members().getLast(), new Here(directory)).files())
        .containsKey("conf/logback_namesrv.xml");
  }

  @ParameterizedTest
  @CsvSource({"4.4.0, true", "5.0.0, true", "5.1.0, false"})
  void shouldWriteLogbackFilesForTheReleasesThatReadThem(String version, boolean written)
      throws IOException {
    ClusterSpec spec = spec(Topology.SINGLE, Map.of());
    Map<String, String> files =
        release(version).program(spec, spec.members().getLast(), new Here(directory)).files();

    assertThat(files.containsKey("conf/logback_namesrv.xml")).isEqualTo(written);
  }

  @ParameterizedTest
  @CsvSource({
    "4.4.0, DLEDGER, true",
    "4.5.0, DLEDGER, false",
    "4.9.7, CONTROLLER, true",
    "4.9.7, SYNC_MASTER, false"
  })
  void shouldRefuseOnlyATopologyThatAReleaseLacks(
      String release, Topology topology, boolean refused) {
    ClusterSpec spec =
        new ClusterSpec(topology, Flush.SYNC, 1, 3, 1, 0, 0, Map.of(), Map.of(), false);
    assertThat(new ApacheSystem("rocketmq:" + release, "0", List.of()).refusal(spec).isPresent())
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource({"4.4.0, maped", "4.5.1, maped", "4.5.2, mapped", "5.5.1, mapped"})
  void shouldSpellKeysAsTheReleaseOfTheJarsDoes(String release, String word) {
    ClusterSpec spec =
        new ClusterSpec(Topology.SINGLE, Flush.SYNC, 1, 1, 1, 0, 0, Map.of(), Map.of(), false);
    List<Path> jars = List.of(directory.resolve("rocketmq-broker-" + release + ".jar"));
    NodeProgram program =
        new ApacheSystem("dist:fork", "0", jars)
            .program(spec, spec.members().getFirst(), new Here(directory));
    assertThat(program.files().get("broker.conf"))
        .contains(word + "FileSizeCommitLog=")
        .containsOnlyOnce("FileSizeCommitLog");
  }

  @Test
  void shouldRefuseJraftControllersOfAReleaseThatWouldIgnoreTheWish() throws IOException {
    ClusterSpec spec = spec(Topology.CONTROLLER, Map.of("controllerType", "jRaft"));
    assertThat(release("5.1.0").refusal(spec).orElseThrow()).contains("5.2.0");
    Files.createFile(directory.resolve("lib/jraft-core-1.3.14.jar"));
    assertThat(release("5.1.0").refusal(spec)).isEmpty();
  }

  @Test
  void shouldRunStandaloneControllersApartFromTheNameServers() throws IOException {
    ClusterSpec spec =
        spec(
            Topology.CONTROLLER,
            Map.of("controllerType", "jRaft", "enableControllerInNamesrv", "false"));
    SystemUnderTest system = release("5.5.0");
    Here here = new Here(directory);
    NodeProgram controller = system.program(spec, spec.controllers().getLast(), here);
    assertThat(controller.mainClass()).endsWith(".controller.ControllerStartup");
    assertThat(controller.files().get("controller.conf"))
        .contains("jRaftServerId=ctl1:9987", "jRaftControllerRPCAddr=ctl0:9986,ctl1:9986");
    assertThat(system.program(spec, spec.members().getFirst(), here).files().get("broker.conf"))
        .contains("controllerAddr=ctl0:9986;ctl1:9986");
    assertThat(system.ports(spec, spec.members(NodeKind.NAMESERVER).getFirst()))
        .extracting(Port::name)
        .containsExactly("listen");
  }

  @Test
  void shouldPutAProxyBetweenClientsAndServers() {
    ClusterSpec spec =
        new ClusterSpec(Topology.DLEDGER, Flush.SYNC, 1, 3, 2, 1, 1, Map.of(), Map.of(), false);
    var system = new ProxiedSystem(new ApacheSystem("rocketmq:test", "0", List.of()), List.of());
    PlannedNode proxy = spec.members(NodeKind.PROXY).getFirst();
    PlannedNode broker = spec.members().getFirst();

    assertThat(ProxyLinks.dialled(system, spec, spec.members().getLast(), proxy))
        .extracting(Port::name)
        .containsExactly("grpc");
    assertThat(ProxyLinks.dialled(system, spec, proxy, broker))
        .extracting(Port::name)
        .containsExactly("listen", "vip");
    assertThat(ProxyLinks.dialled(system, spec, broker, proxy)).isEmpty();
    assertThat(system.program(spec, proxy, new Here(directory)).files().get("proxy.json"))
        .contains("ns0:9876;ns1:9876", "OrdealCluster");
    assertThat(new ApacheSystem("rocketmq:4.9.7", "0", List.of()).refusal(spec))
        .contains("rocketmq:4.9.7 has no proxy: it came with 5.0.0.");
  }

  @Test
  void shouldHideNothingOfASystemBehindAProxy() throws NoSuchMethodException {
    for (var method : org.ordeal.cluster.SystemUnderTest.class.getMethods()) {
      assertThat(
              ProxiedSystem.class
                  .getMethod(method.getName(), method.getParameterTypes())
                  .getDeclaringClass())
          .as(method.getName())
          .isNotEqualTo(SystemUnderTest.class);
    }
  }

  @Test
  void shouldLetControllersTellABrokerItsRole() throws IOException {
    for (Topology topology : List.of(Topology.CONTROLLER, Topology.DLEDGER)) {
      ClusterSpec spec = spec(topology, Map.of());
      assertThat(
              ProxyLinks.dialled(
                  release("5.5.0"), spec, spec.members().getLast(), spec.members().getFirst()))
          .hasSize(topology == Topology.CONTROLLER ? 1 : 0);
    }
  }

  private static ClusterSpec spec(Topology topology, Map<String, String> ofNameServers) {
    return new ClusterSpec(
        topology, Flush.SYNC, 1, topology.defaultNodes(), 2, 0, 0, Map.of(), ofNameServers, false);
  }

  private SystemUnderTest release(String version) throws IOException {
    Files.createDirectories(directory.resolve("lib"));
    for (String part : List.of("broker", "namesrv")) {
      Files.writeString(directory.resolve("lib/rocketmq-%s-%s.jar".formatted(part, version)), part);
    }
    return Systems.resolve("dist:" + directory, line -> {});
  }

  /** Everything at canonical numbers, and wildcards elsewhere. */
  private record Here(Path directory) implements Addresses {

    @Override
    public String bindAddress(PlannedNode node) {
      return "0.0.0.0";
    }

    @Override
    public int bound(PlannedNode node, Port port) {
      return port.wildcard()
          ? 20000 + Integer.parseInt(node.name().replaceAll("\\D", ""))
          : port.number();
    }

    @Override
    public int seen(PlannedNode from, PlannedNode to, Port port) {
      return port.number();
    }

    @Override
    public Path directory(PlannedNode node) {
      return directory.resolve(node.name());
    }

    @Override
    public Path store(PlannedNode node) {
      return directory.resolve("store");
    }
  }

  @Test
  void shouldTellTheReleaseOfABuildByItsJar(@TempDir Path fork) throws Exception {
    assertThat(Systems.traits("dist:" + fork).release()).isEmpty();
    Files.createFile(
        Files.createDirectory(fork.resolve("lib")).resolve("rocketmq-broker-5.1.0-acme.jar"));
    assertThat(Systems.traits("dist:" + fork).release()).isEqualTo("5.1.0");
  }
}
