package org.ordeal.cli.options;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Joiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Note;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.suite.Testbed;
import picocli.CommandLine;

/** A run of {@code --like} keeps each setting of the files, or notes that it does not. */
class ConfigDiffTest {

  @TempDir Path directory;

  private Command command = new Command();

  @CommandLine.Command
  private static final class Command {
    @CommandLine.Mixin RunOptions options = new RunOptions();
  }

  @ParameterizedTest
  @CsvSource({
    "'',                   '',                    false",
    "'',                   slaveReadEnable=true,  true",
    "slaveReadEnable=true, '',                    false",
    "slaveReadEnable=true, slaveReadEnable=true,  true",
    "slaveReadEnable=true, slaveReadEnable=false, false",
  })
  void shouldLetSlavesServeOnlyIfTheirOwnFilesSaySo(String master, String slave, String served)
      throws IOException {
    twoMastersTwoSlaves(master, slave);
    RunPlan plan = plan("replica-reads");
    assertThat(told(plan, "n1").getOrDefault("slaveReadEnable", "false")).isEqualTo(served);
    assertThat(notes(plan)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'',                   '',                    every broker",
    "slaveReadEnable=true, '',                    'n1, n3'",
    "slaveReadEnable=true, slaveReadEnable=false, 'n1, n3'",
    "slaveReadEnable=true, slaveReadEnable=true,  ",
  })
  void shouldListSlaveReadsAsChangedOnlyWhereTheyWereOff(
      String master, String slave, @Nullable String changed) throws IOException {
    twoMastersTwoSlaves(master, slave);
    String changes = changes(plan("durability"));
    if (changed == null) {
      assertThat(changes).doesNotContain("slave reads");
    } else {
      assertThat(changes).contains("in " + changed + ", since replicas are compared: slave reads");
    }
  }

  @Test
  void shouldDrawNoStoreAndNoteNoFeatureThatIsOff() throws IOException {
    twoMastersTwoSlaves(
        "enableLmq=false\nmessageStorePlugIn=", "enableLmq=false\nmessageStorePlugIn=");
    RunPlan plan = plan("durability");
    assertThat(plan.store().properties()).isEmpty();
    assertThat(notes(plan)).noneMatch(output -> output.contains("does not test"));
  }

  @Test
  void shouldGiveEachBrokerItsOwnFileAndNothingElse() throws IOException {
    twoMastersTwoSlaves(
        "flushDiskType=SYNC_FLUSH\nforkKey=7", "diskMaxUsedSpaceRatio=60\nlistenPort=9");
    RunPlan plan = plan("durability");
    String size = "mappedFileSizeCommitLog";
    assertThat(told(plan, "n2"))
        .isEqualTo(Map.of("flushDiskType", "SYNC_FLUSH", "forkKey", "7", size, "67108864"));
    assertThat(told(plan, "n3"))
        .isEqualTo(
            Map.of(
                "flushDiskType", "ASYNC_FLUSH", "diskMaxUsedSpaceRatio", "60", size, "67108864"));
    assertThat(changes(plan))
        .contains("every broker, since fault disks are small: " + size)
        .doesNotContain("flushDiskType", "forkKey", "listenPort");
  }

  @Test
  void shouldUseTheNamesOfTheFiles() throws IOException {
    twoMastersTwoSlaves("", "");
    RunPlan plan = plan("durability");
    assertThat(plan.spec().members(NodeKind.BROKER))
        .extracting(PlannedNode::group)
        .containsExactly("a", "a", "b", "b");
    assertThat(
            plan.request()
                .cluster()
                .names()
                .in("kill:n0 hit n0 (not n3). See nodes/n0, n0:10911, n1.conf and n1."))
        .isEqualTo("kill:n0 hit a0 (not b1). See nodes/n0, n0:10911, n1.conf and a1.");
  }

  @ParameterizedTest
  @CsvSource({
    "transientStorePoolSize, 1, 1",
    "transientStorePoolSize, 40, 5",
    "mappedFileSizeCommitLog, 1048576, 1048576",
    "mappedFileSizeCommitLog, 1073741824, 16777216",
    "brokerPermission, 4, 4",
    "flushConsumerOffsetInterval, 60000, 60000",
    "fileReservedTime, 1, 1"
  })
  void shouldNeverChooseAKinderValue(String key, String written, String told) throws IOException {
    twoMastersTwoSlaves("transientStorePoolEnable=true\n" + key + "=" + written, "");
    RunPlan plan = plan("durability");
    assertThat(told(plan, "n0")).containsEntry(key, told);
    assertThat(changes(plan).contains(key + "=" + told)).isEqualTo(!written.equals(told));
  }

  @ParameterizedTest
  @CsvSource({
    "transactions, transactionCheckMax, 5, 1000",
    "durability, duplicationEnable, true, false"
  })
  void shouldLeaveItToTheUserToReplaceWhatCannotBeTested(
      String workload, String key, String written, String other) throws IOException {
    twoMastersTwoSlaves("", key + "=" + written);
    assertThatThrownBy(() -> plan(workload))
        .hasMessageContainingAll("a1 has " + key, "--property " + key);
    assertThat(changes(plan(workload, "--property=" + key + "=" + other)))
        .contains("you asked for it: %s=%s (was %s)".formatted(key, other, written));
  }

  @ParameterizedTest
  @CsvSource({
    "diskSpaceCleanForciblyRatio=50, diskSpaceCleanForciblyRatio left out",
    "metricsExporterType=PROM, metricsExporterType left out",
    "s3SecretKey=hunter2, s3SecretKey left out",
    "enableLmq=true, have lite topics",
    "messageStorePlugIn=a.TieredStore, have tiered storage"
  })
  void shouldTellWhatIsLeftOutEvenOfASlave(String line, String message) throws IOException {
    twoMastersTwoSlaves("", line);
    RunPlan plan = plan("durability");
    assertThat(changes(plan) + notes(plan)).contains(message);
    assertThat(changes(plan) + plan.request() + plan.spec()).doesNotContain("hunter2");
  }

  @Test
  void shouldRepeatTheSameClusterFromItsSpecification() throws IOException {
    twoMastersTwoSlaves("forkKey=1", "forkKey=2");
    RunPlan plan = plan("durability", "--defaults");
    RunInfo info =
        plan.describe(
            RunInfo.Origin.here(List.of(), Instant.EPOCH),
            Systems.outline(plan.request().system()).orElseThrow(),
            null);
    Documents.save(directory.resolve("run"), info);
    assertThat(Documents.read(directory.resolve("run"), RunInfo.class)).isEqualTo(info);
    SpecFile.write(directory.resolve("spec"), plan.request());
    assertThat(Testbed.plan(SpecFile.read(directory.resolve("spec"))).spec())
        .isEqualTo(plan.spec());
  }

  @Test
  void shouldListTheTuningOfProxiesAndClientsUnlessTheDefaultsAreKept() {
    RunSpec run = RunSpec.of("pop").withSystem("rocketmq:5.5.0");
    Servers proxied = run.cluster().withProxies(1);
    String[] tuning = {
      "renewMaxTimeMillis=30000", "gRPC back-off", "slaveReadEnable", "maxIndexNum"
    };
    assertThat(changes(Testbed.plan(run.withCluster(proxied)))).contains(tuning);
    assertThat(changes(Testbed.plan(run.withCluster(proxied.withFiles(Map.of(), true)))))
        .doesNotContain(tuning);
  }

  @Test
  void shouldGiveControllersAndNameServersTheirOwnFiles() throws IOException {
    read(
        "brokerName=a\nenableControllerMode=true\ncontrollerAddr=h:9878\nenableElectUncleanMaster=false",
        "controllerType=jRaft\njRaftServerId=h:9880\nenableElectUncleanMaster=true\nbrokerIP1=10.0.0.1",
        "listenPort=9876\norderMessageEnable=true\nkvConfigPath=/data/kv.json\n");
    RunPlan plan = plan("durability");
    assertThat(told(plan, "ctl0"))
        .containsEntry("controllerType", "jRaft")
        .doesNotContainKeys("orderMessageEnable", "jRaftServerId");
    assertThat(told(plan, "ns0"))
        .containsKey("orderMessageEnable")
        .doesNotContainKey("kvConfigPath");
    assertThat(plan.configuration().on("enableElectUncleanMaster")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"SYNC_MASTER, ASYNC_MASTER, b", "ASYNC_MASTER, SYNC_MASTER, a"})
  void shouldRunOnlyTheWeakestOfUnlikeGroupsIfAsked(String first, String second, String weaker)
      throws IOException {
    String master = "brokerName=%s\nbrokerRole=%s\nflushDiskType=SYNC_FLUSH\ninSyncReplicas=2\n";
    String slave = "brokerName=%s\nbrokerRole=SLAVE\nbrokerId=1\n";
    read(
        master.formatted("a", first),
        slave.formatted("a"),
        master.formatted("b", second),
        slave.formatted("b"));
    assertThatThrownBy(() -> plan("durability")).isInstanceOf(UsageException.class);
    RunPlan plan = plan("durability", "--groups=1");
    assertThat(plan.spec().members(NodeKind.BROKER))
        .extracting(PlannedNode::group)
        .containsExactly(weaker, weaker);
    assertThat(notes(plan)).anyMatch(note -> note.contains("1 of your 2 groups"));
  }

  @ParameterizedTest
  @CsvSource({"flushDiskType", "brokerRole", "enableControllerMode"})
  void shouldRefuseATemplateThatLeavesTheKindOfClusterOpen(String key) {
    assertThatThrownBy(() -> read("brokerName=a\n%s=${MODE}\n".formatted(key)))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("leaves %s open", key);
  }

  @Test
  void shouldRefuseFilesWithoutABroker() {
    assertThatThrownBy(() -> read("listenPort=9876\n"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("is a broker's");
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

  private Deployment read(String... contents) throws IOException {
    for (int i = 0; i < contents.length; i++) {
      Files.writeString(directory.resolve("f%d.conf".formatted(i)), contents[i]);
    }
    return Deployment.read(List.of(directory), "", 0);
  }

  @ParameterizedTest
  @CsvSource({
    "sh mqbroker,                sh mqproxy, true",
    "sh mqbroker --enable-proxy, sh mqadmin, true",
    "sh mqbroker,                sh mqadmin -n mqproxy:9876, false",
  })
  void shouldRunAProxyOrNoteThatItIsLeftOut(String broker, String other, boolean noted)
      throws IOException {
    Files.writeString(
        directory.resolve("compose.yaml"),
        """
        services:
          shop:
            image: apache/rocketmq:5.5.0
            command: %s
            environment: [NAMESRV_ADDR=names:9876]
          gateway:
            image: apache/rocketmq:5.5.0
            command: %s
        """
            .formatted(broker, other));
    assertThat(notes(plan("batch")))
        .filteredOn(note -> note.startsWith("Your proxy is left out"))
        .hasSize(noted ? 1 : 0);
    assertThat(notes(plan("pop")))
        .filteredOn(note -> note.contains("here 1 runs in cluster mode"))
        .hasSize(noted ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"accessKey\":\"a\",\"secretKey\":\"s3cret\"} | true",
        "${CREDENTIALS} | true",
        "{\"username\":\"a\",\"password\":\"s3cret\"} | false",
        "'' | false"
      })
  void shouldGiveInnerCredentialsOnlyToABrokerThatHasSome(String value, boolean signs)
      throws IOException {
    String key = AccessSettings.INNER_CREDENTIALS;
    twoMastersTwoSlaves(
        "authenticationEnabled=true", "authenticationEnabled=true\n" + key + "=" + value);

    RunPlan plan = plan("durability");

    var accounts = new ClusterSecurity(plan.spec()).accounts(plan.spec().members().get(1));
    assertThat(accounts).containsKey(AccessSettings.FIRST_USER);
    assertThat(accounts.containsKey(key)).isEqualTo(signs);
    assertThat(linted().contains(key)).isEqualTo(!signs);
    assertThat(changes(plan) + plan.request() + plan.spec() + accounts)
        .contains("ACL accounts")
        .doesNotContain("s3cret");
  }

  @ParameterizedTest
  @CsvSource({
    "'|  - 10.0.0.*', true",
    "' [10.0.0.2]', true",
    "'|# - 10.0.0.*', false",
    "' []', false"
  })
  void shouldAdmitSlavesOnlyIfTheWhitelistHasAddresses(String list, boolean admitted)
      throws IOException {
    twoMastersTwoSlaves("aclEnable=true", "aclEnable=true");
    Files.writeString(
        directory.resolve("plain_acl.yml"),
        AccessSettings.WHITELIST
            + ":"
            + list.replace('|', '\n')
            + "\naccounts:\n- accessKey: shop\n");

    var master = new AccessSettings(told(plan("durability"), "n0"));

    assertThat(master.admits(master)).isEqualTo(admitted);
    assertThat(linted().contains(AccessSettings.WHITELIST)).isEqualTo(!admitted);
  }

  @Test
  void shouldTakeTlsOnlyFromWhereRocketmqReadsIt() throws IOException {
    twoMastersTwoSlaves("tls.server.mode=enforcing", "");
    Files.writeString(directory.resolve("runbroker.sh"), "# JAVA_OPT=-Dtls.enable=true");
    assertThat(new ClusterSecurity(plan("durability").spec()).tls()).isEmpty();

    Files.writeString(
        directory.resolve("runbroker.sh"), "JAVA_OPT=\"-Dtls.server.mode=enforcing\"");
    Files.writeString(
        directory.resolve("tls.properties"),
        "tls.server.authClient=true\ntls.enable=false\ntls.server.keyPassword=s3cret");
    assertThat(new ClusterSecurity(plan("durability").spec()).tls())
        .isEqualTo(Map.of("tls.server.mode", "enforcing", "tls.server.authClient", "true"));
    assertThat(linted()).noneMatch(AccessSettings::isExternal);
  }

  @ParameterizedTest
  @CsvSource({"4.9.7, 0", "5.3.2, 0", "5.3.3, 4"})
  void shouldFindAccessControlThatTheReleaseIgnores(String release, int issues) throws IOException {
    twoMastersTwoSlaves("aclEnable=true", "aclEnable=true");

    assertThat(LikeOption.lint(List.of(directory), release))
        .filteredOn(issue -> issue.key().equals("aclEnable"))
        .hasSize(issues);
  }

  @ParameterizedTest
  @CsvSource({"enforcing, disabled", "permissive, enforcing", "enforcing, ${MODE}"})
  void shouldTakeTheStrictestTlsModeAndSaySo(String one, String other) throws IOException {
    twoMastersTwoSlaves("", "");
    Files.writeString(directory.resolve("a.sh"), "-Dtls.server.mode=" + one);
    Files.writeString(directory.resolve("b.sh"), "-Dtls.server.mode=" + other);

    RunPlan plan = plan("durability");

    assertThat(new ClusterSecurity(plan.spec()).tls()).containsValue("enforcing");
    assertThat(notes(plan)).anyMatch(note -> note.contains("several values"));
  }

  @Test
  void shouldPutAProxyBeforeSeveralGroups() throws IOException {
    twoMastersTwoSlaves("", "");

    assertThat(changes(plan("pop", "--proxies=1"))).contains("the producer's choice");
  }

  private List<String> linted() {
    return LikeOption.lint(List.of(directory), "").map(issue -> issue.key()).toList();
  }

  private void twoMastersTwoSlaves(String master, String slave) throws IOException {
    for (String group : List.of("a", "b")) {
      String both = "brokerName=%s\nnamesrvAddr=10.0.0.1:9876\n".formatted(group);
      Files.writeString(directory.resolve(group + "0.conf"), both + "brokerId=0\n" + master);
      Files.writeString(
          directory.resolve(group + "1.conf"), both + "brokerId=1\nbrokerRole=SLAVE\n" + slave);
    }
  }

  private RunPlan plan(String workload, String... more) {
    command = new Command();
    new CommandLine(command)
        .registerConverter(Duration.class, _ -> Duration.ofMinutes(1))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs(
            Stream.concat(
                    Stream.of("--system=rocketmq:5.5.0", "--like=" + directory), Stream.of(more))
                .toArray(String[]::new));
    return Testbed.plan(command.options.request(workload).withSeed(1));
  }

  private List<String> notes(RunPlan plan) {
    return Stream.concat(
            command.options.like.notes().stream().map(Note::message),
            Testbed.untestedFeatures(plan.request().cluster()).stream())
        .toList();
  }

  private static String changes(RunPlan plan) {
    return plan.changes(Systems.outline(plan.request().system()).orElseThrow()).stream()
        .collect(joining("\n"));
  }

  private static Map<String, String> told(RunPlan plan, String name) {
    return plan.spec()
        .properties(
            plan.spec().members().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow());
  }

  @Test
  void shouldRunEveryGroupOfOneShape() throws IOException {
    read("brokerName=a\n", "brokerName=b\n", "brokerName=c\n");
    assertThat(plan("durability").spec().members(NodeKind.BROKER))
        .extracting(PlannedNode::group)
        .containsExactly("a", "b", "c");
  }

  /** The property of one file, one node, on random sets of files with frequent mistakes. */
  @Test
  void shouldPlanTheNamesIdsAndRolesOfTheFilesOrRefuseThem() throws IOException {
    Path root = directory;
    int planned = 0;
    int sets = 200;
    for (int seed = 0; seed < sets; seed++) {
      directory = Files.createDirectory(root.resolve("set" + seed));
      List<Map<String, String>> files = randomFiles(new SplittableRandom(seed));
      read(
          files.stream()
              .map(Joiner.on("\n").withKeyValueSeparator("=")::join)
              .toArray(String[]::new));
      try {
        assertThat(plan("durability").spec().brokers())
            .as("seed %d", seed)
            .map(one -> identity(one.group(), one.identity()))
            .containsExactlyInAnyOrderElementsOf(
                files.stream()
                    .map(file -> identity(file.getOrDefault("brokerName", ""), file))
                    .toList());
        planned++;
      } catch (UsageException refused) {
        assertThat(refused).hasMessageContaining(directory + "/f");
      }
    }
    assertThat(planned).isBetween(sets / 5, sets * 4 / 5);
  }

  private static String identity(String group, Map<String, String> lines) {
    return group + Stream.of("brokerId", "brokerRole", "dLegerSelfId").map(lines::get).toList();
  }

  private static List<Map<String, String>> randomFiles(SplittableRandom random) {
    List<Map<String, String>> files = new ArrayList<>();
    List<String> roles = List.of("SYNC_MASTER", "ASYNC_MASTER", "SLAVE");
    int size = random.nextInt(1, 4);
    int mode = random.nextInt(4);
    IntUnaryOperator mostly = right -> random.nextInt(8) == 0 ? random.nextInt(3) : right;
    for (int i = size * random.nextInt(1, 3) - 1; i >= 0; i--) {
      Map<String, String> file = new TreeMap<>();
      file.put("brokerName", "shop" + mostly.applyAsInt(i / size));
      file.put("brokerId", String.valueOf(7 * mostly.applyAsInt(i % size)));
      file.put("brokerRole", roles.get(mostly.applyAsInt(i % size == 0 ? mode % 2 : 2)));
      file.put("enableControllerMode", String.valueOf(mode == 2));
      if (mode == 3) {
        String peer = "n%d-h" + i / size + ":4091%<d";
        file.put("enableDLegerCommitLog", "true");
        file.put("dLegerSelfId", "n" + mostly.applyAsInt(i % size));
        file.put(
            "dLegerPeers",
            IntStream.range(0, size).mapToObj(peer::formatted).collect(joining(";")));
      }
      files.add(random.nextInt(files.size() + 1), file);
    }
    return files;
  }

  @ParameterizedTest
  @CsvSource({
    "mappedFileSizeCommitLog=536870912, '', -1",
    "mappedFileSizeCommitLog=67108864, '', -1",
    "'', mappedFileSizeCommitLog=1048576, 1",
    "mappedFileSizeCommitLog=1073741824, '', 0",
    "transientStorePoolEnable=true, '', 0"
  })
  void shouldNeitherRemoveNorAddADifferenceInFileSizes(String master, String slave, int order)
      throws IOException {
    twoMastersTwoSlaves(master, slave);
    RunPlan plan = plan("durability");
    String key = "mappedFileSizeCommitLog";
    List<Integer> sizes =
        Stream.of("n0", "n1").map(node -> Integer.valueOf(told(plan, node).get(key))).toList();
    assertThat(sizes).allMatch(size -> size <= 64 << 20);
    assertThat(sizes.getFirst().compareTo(sizes.getLast())).isEqualTo(order);
    assertThat(linted().contains(key)).isEqualTo(order != 0);
  }

  @ParameterizedTest
  @CsvSource({"shop, 1", "shpo, 2"})
  void shouldKeepADifferenceInTheNameOfTheCluster(String slave, int names) throws IOException {
    twoMastersTwoSlaves("brokerClusterName=shop", "brokerClusterName=" + slave);
    assertThat(
            plan("durability").spec().brokers().stream()
                .map(one -> one.identity().get("brokerClusterName"))
                .distinct())
        .hasSize(names);
  }
}
