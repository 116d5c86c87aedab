package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.failure.UsageException;

/** Files of one cluster beside one another; samples stand in the resources of this package. */
class LintClusterTest {

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hosts/host1.conf hosts/host2.conf hosts/host3.conf",
        "hosts/ms-master.conf hosts/ms-slave.conf",
        "ports/a.conf ports/b-ok.conf",
        "controller.conf",
      })
  void shouldFindNothingButNotesInSoundClusters(String files) {
    assertThat(check(files)).allMatch(issue -> issue.severity() == Severity.NOTE);
  }

  @ParameterizedTest
  @CsvSource({"4.4.0, 0", "5.1.0, 1"})
  void shouldWarnOfASyncMasterOnlyWhereItWaitsForNobody(String release, int warnings) {
    List<Path> files = paths("hosts/broker-a.properties hosts/broker-a-s.properties");

    assertThat(new Lint(release).check(files).getFirst().issues())
        .filteredOn(issue -> issue.key().equals("brokerRole"))
        .hasSize(warnings)
        .allMatch(issue -> issue.severity() == Severity.WARNING);
  }

  @ParameterizedTest
  @CsvSource({
    "node0 node1 node2, dLegerSelfId, ERROR",
    "a b c, dLegerSelfId, ERROR",
    "n0 n1 nx, dLegerPeers, ERROR",
    "a0 b0 c0, dLegerPeers, WARNING",
    "b0 b1 b10, '', NOTE"
  })
  void shouldDemandOneCharacterAndANumberOfADledgerId(String names, String key, Severity severity)
      throws IOException {
    String[] ids = names.split(" ", -1);
    Path file =
        write(
            "broker.conf",
            "brokerName=a\nenableDLegerCommitLog=true\ndLegerGroup=a\ndLegerSelfId=%1$s\ndLegerPeers=%1$s-x:1;%2$s-y:1;%3$s-z:1"
                .formatted(ids[0], ids[1], ids[2]));

    assertThat(check(file).stream().filter(issue -> issue.key().startsWith("dLeger")))
        .matches(issues -> issues.isEmpty() == key.isEmpty())
        .allMatch(issue -> issue.key().equals(key) && issue.severity() == severity);
  }

  @ParameterizedTest
  @CsvSource({
    "ports/a.conf ports/b-ha.conf,           listenPort,         clash on port 10912",
    "ports/a.conf ports/b-vip.conf,          listenPort,         clash on port 10911",
    "ports/a-default.conf ports/b-same.conf, listenPort,         clash on port 10911",
    "ports/dl.conf,                          dLegerPeers,        also its listenPort",
    "stores/two-a.conf stores/two-b.conf,    storePathCommitLog, each other's messages",
    "stores/none-a.conf stores/none-b.conf,  storePathRootDir,   ~/store by default",
  })
  void shouldFindWhatTwoProcessesOfOneMachineBothWant(String files, String key, String what) {
    assertThat(check(files))
        .singleElement()
        .satisfies(
            issue -> {
              assertThat(issue.severity()).isEqualTo(Severity.ERROR);
              assertThat(issue.key()).isEqualTo(key);
              assertThat(issue.what()).contains(what);
            });
  }

  @Test
  void shouldTellMachinesByTheirAddresses() throws IOException {
    String broker = "brokerName=%s\nbrokerIP1=%s\nnamesrvAddr=10.0.0.9:9876\n";
    Path a = write("a.conf", broker.formatted("a", "10.0.0.1"));
    assertThat(check(a, write("b.conf", broker.formatted("b", "10.0.0.2")))).isEmpty();
    assertThat(check(a, write("b.conf", broker.formatted("b", "10.0.0.1"))))
        .extracting(LintIssue::key)
        .containsExactlyInAnyOrder("listenPort", "storePathRootDir");
  }

  /** Containers share the address of their machine, and neither directories nor inner ports. */
  @ParameterizedTest
  @CsvSource({"127.0.0.1, ERROR", "10.0.0.9, WARNING", "namesrv, NOTE"})
  void shouldCallAClashCertainOnlyWhereThereCanBeNoContainers(String nameServer, Severity severity)
      throws IOException {
    String broker = "brokerName=%s\nbrokerIP1=10.0.0.1\nlistenPort=%s\nnamesrvAddr=%s:9876\n";
    assertThat(
            check(
                write("a.conf", broker.formatted("a", "10911", nameServer)),
                write("b.conf", broker.formatted("b", "10912", nameServer)),
                write("c.conf", broker.formatted("c", "10913", nameServer))))
        .hasSize(4)
        .allMatch(issue -> issue.severity() == severity);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "controllerDLegerSelfId=n%d\ncontrollerDLegerPeers=",
        "enableDLegerCommitLog=true\nlistenPort=2%1$d911\ndLegerSelfId=n%1$d\ndLegerPeers="
      })
  void shouldFindTwoPeersOnOnePortOfTheLoopbackInterface(String peer) throws IOException {
    String file = peer + "n0-127.0.0.1:9878;n1-127.0.0.1:9878\n";
    assertThat(check(write("0.conf", file.formatted(0)), write("1.conf", file.formatted(1))))
        .filteredOn(issue -> issue.what().contains("clash on port 9878"))
        .extracting(LintIssue::severity)
        .containsExactly(Severity.ERROR);
  }

  @Test
  void shouldFindTwoContainersThatAnnounceOneAddressAndPort() throws IOException {
    String broker = "brokerName=%s\nbrokerIP1=10.0.0.1\nnamesrvAddr=namesrv:9876\n";
    assertThat(
            check(write("a.conf", broker.formatted("a")), write("b.conf", broker.formatted("b"))))
        .extracting(LintIssue::key, LintIssue::severity)
        .contains(tuple("listenPort", Severity.ERROR));
  }

  @ParameterizedTest
  @CsvSource({"'', true", "brokerIP2=10.0.0.1, false"})
  void shouldSayWhereSlavesCopyFrom(String line, boolean said) throws IOException {
    Path master = write("a.conf", "brokerName=a\nbrokerIP1=10.0.0.1\n" + line);
    Path slave = write("s.conf", "brokerName=a\nbrokerId=1\nbrokerRole=SLAVE\n");
    assertThat(check(master, slave).stream().anyMatch(f -> f.what().contains("brokerIP2")))
        .isEqualTo(said);
  }

  @ParameterizedTest
  @CsvSource({"namesrv.conf, true", "controller.conf, false"})
  void shouldFindANameServerThatStartsNoController(String name, boolean found) throws IOException {
    Path file =
        write(
            name,
            "controllerDLegerGroup=g\ncontrollerDLegerPeers=n0-h:9878\ncontrollerDLegerSelfId=n0\n");
    assertThat(check(file).stream().anyMatch(f -> f.key().equals("enableControllerInNamesrv")))
        .isEqualTo(found);
  }

  @ParameterizedTest
  @CsvSource({"10, true", "10000, false"})
  void shouldFindSecondsWhereMillisecondsAreMeant(int value, boolean found) throws IOException {
    Path file = write("a.conf", "brokerName=a\ntransactionCheckInterval=" + value);
    assertThat(check(file).stream().anyMatch(f -> f.what().contains("milliseconds")))
        .isEqualTo(found);
  }

  @Test
  void shouldFindAnInventedSectionInTheProxysFileOfAFolder() throws IOException {
    write("rmq-proxy.json", "{\"grpc\": {\"port\": 8080}, \"metrics\": [1]}");
    assertThat(check(directory)).extracting(LintIssue::key).contains("grpc", "metrics");
  }

  @Test
  void shouldAskToRenderAChart() throws IOException {
    write("Chart.yaml", "name: rocketmq\n");
    assertThatThrownBy(() -> check(directory)).hasMessageContaining("helm template");
  }

  @Test
  void shouldPromiseNothingForPeersWithDifferentNames() throws IOException {
    String member =
        """
        brokerName=b%1$d
        enableDLegerCommitLog=true
        dLegerGroup=g
        dLegerSelfId=n%1$d
        dLegerPeers=n0-a:40911;n1-b:40911;n2-c:40911
        """;
    List<Path> files =
        List.of(write("0.conf", member.formatted(0)), write("1.conf", member.formatted(1)));
    assertThat(new Lint("").check(files).getFirst().cluster().orElseThrow())
        .contains("brokerName")
        .doesNotContain("Keeps");
  }

  @Test
  void shouldFindTwoMastersOfOneName() throws IOException {
    String broker = "brokerName=a\nbrokerId=%d\nbrokerIP1=10.0.0.%d\nnamesrvAddr=10.0.0.9:9876\n%s";
    Path master = write("a.conf", broker.formatted(0, 1, "brokerIP2=10.0.0.1"));
    assertThat(
            check(
                master,
                write("b.conf", broker.formatted(1, 2, "brokerRole=SLAVE\nslaveReadEnable=true"))))
        .isEmpty();
    // Without the role the second is a master too, whatever its id.
    assertThat(check(master, write("b.conf", broker.formatted(1, 2, ""))))
        .singleElement()
        .satisfies(issue -> assertThat(issue.what()).contains("two masters of one name"));
  }

  @Test
  void shouldReadTheConfigurationInAConfigMap() throws IOException {
    Path map =
        write(
            "map.yaml",
            """
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: broker
            data:
              other.txt: hello
              broker.conf: |
                brokerName=a
                listenPort=10911 # the port
              rmq-proxy.json: |
                {
                  "rocketMQClusterName": "shop",
                  "grpcServerPort": "many"
                }
            """);
    assertThat(check(map))
        .extracting(LintIssue::key, LintIssue::line)
        .contains(tuple("listenPort", 9), tuple("grpcServerPort", 13));
    Path template = write("chart.yaml", "data:\n  {{- if .Values.x }}\n  a: b\n");
    assertThatThrownBy(() -> check(template))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("helm template");
  }

  @Test
  void shouldReadAFolderAndKeepItsVariantsApart() throws IOException {
    write("logback.properties", "colour=red\n");
    write("sync/a.properties", "brokerName=a\nbrokerId=0\nflushDiskType=SYNC_FLUSH\n");
    assertThat(new Lint("").check(List.of(directory))).hasSize(1);
    write("async/a.properties", "brokerName=a\nbrokerId=0\nflushDiskType=ASYNC_FLUSH\n");
    assertThat(new Lint("").check(List.of(directory)))
        .hasSize(2)
        .allSatisfy(
            report -> assertThat(report.issues()).allMatch(f -> f.severity() == Severity.NOTE));
  }

  @Test
  void shouldEndWithASentenceOnTheCluster() {
    assertThat(new Lint("").check(paths("hosts/broker-a.properties")).getFirst().cluster())
        .contains(
            "This cluster: masters without slaves, 1 broker, SYNC_FLUSH. Keeps acknowledged"
                + " messages when one broker is killed, one machine loses power or all machines"
                + " lose power at once; loses all messages of a broker whose disk is lost."
                + " No setting prevents these losses; a master with a slave does, with"
                + " brokerRole=SYNC_MASTER (masters only), flushDiskType=SYNC_FLUSH and"
                + " inSyncReplicas=2, but has no automatic fail-over.");
    assertThat(new Lint("5.1.0").check(paths("ports/dl.conf")).getFirst().cluster().orElseThrow())
        .startsWith(
            "This cluster: DLedger mode, 3 brokers, ASYNC_FLUSH. Keeps acknowledged messages when"
                + " one broker is killed; may lose the last seconds when one machine loses power,"
                + " all machines lose power at once or one disk is lost. flushDiskType has no"
                + " effect in DLedger mode. No setting prevents these losses;")
        .endsWith("The files show 1 of the 3 brokers; the others are assumed.");
  }

  /** A cluster keeps what each of its groups keeps, in whichever order the files are named. */
  @Test
  void shouldGuaranteeNoMoreThanTheWeakestGroup() throws IOException {
    Path sync =
        write("a.conf", "brokerName=a\nbrokerRole=ASYNC_MASTER\nflushDiskType=SYNC_FLUSH\n");
    Path async = write("b.conf", "brokerName=b\nbrokerRole=ASYNC_MASTER\n");
    for (List<Path> files : List.of(List.of(sync, async), List.of(async, sync))) {
      assertThat(new Lint("").check(files).getFirst().cluster().orElseThrow())
          .contains("ASYNC_FLUSH in the group with the weakest guarantee, b.")
          .contains("may lose the last seconds when one machine loses power");
    }
    Path slave = write("a-s.conf", "brokerName=a\nbrokerRole=SLAVE\nbrokerId=1\n");
    assertThat(new Lint("").check(List.of(sync, slave)).getFirst().cluster().orElseThrow())
        .contains("2 brokers, SYNC_FLUSH. Keeps acknowledged messages when one broker is killed,");
  }

  /** RocketMQ passes such values over, and so must the guarantee. */
  @ParameterizedTest
  @CsvSource({
    "SYNC_MASTER, 2, 'one broker is killed, one machine loses power or one disk is lost;'",
    "'SYNC_MASTER ', 2, one broker is killed;",
    "SYNC_MASTER, '2 ', one broker is killed;"
  })
  void shouldGuaranteeNothingByAValueWithABlankBehindIt(String role, String replicas, String kept)
      throws IOException {
    Path master =
        write(
            "a.conf", "brokerName=a\nbrokerRole=%s\ninSyncReplicas=%s\n".formatted(role, replicas));
    Path slave = write("a-s.conf", "brokerName=a\nbrokerRole=SLAVE\nbrokerId=1\n");
    assertThat(new Lint("").check(List.of(master, slave)).getFirst().cluster().orElseThrow())
        .contains("Keeps acknowledged messages when " + kept);
  }

  private Path write(String name, String content) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    return Files.writeString(file, content);
  }

  private static List<LintIssue> check(Path... files) {
    return new Lint("").check(List.of(files)).getFirst().issues();
  }

  private static List<LintIssue> check(String files) {
    return new Lint("").check(paths(files)).getFirst().issues();
  }

  private static List<Path> paths(String files) {
    return Arrays.stream(files.split(" ")).map(LintClusterTest::sample).toList();
  }

  private static Path sample(String name) {
    try {
      return Path.of(Objects.requireNonNull(LintClusterTest.class.getResource(name), name).toURI());
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(name, e);
    }
  }
}
