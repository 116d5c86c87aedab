package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.lint.Lint.LintReport;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;

/** Habits of operators' files: a folder for each host, templates, other encodings and releases. */
class LintForeignFilesTest {

  private static final String ELECTED =
      "brokerName=a\nenableControllerMode=true\ncontrollerAddr=c:9878\n";
  private static final String HARDENED =
      ELECTED + "flushDiskType=SYNC_FLUSH\nallAckInSyncStateSet=true\nminInSyncReplicas=2\n";
  private static final String SLAVE = "brokerName=a\nbrokerRole=SLAVE\nbrokerId=1\n";

  @TempDir private Path directory;

  @Test
  void shouldGuaranteeWhatTheWeakestElectableBrokerKeeps() throws IOException {
    write("0.conf", HARDENED);
    write("1.conf", HARDENED);
    assertThat(message(""))
        .contains(
            "Keeps acknowledged messages when one broker is killed, one machine loses power or one"
                + " disk is lost. By known defects, the newest release can lose or hide"
                + " acknowledged messages when all machines lose power at once or the master is cut"
                + " off from the others (separated-master, truncated-synced).");
    assertThat(problems("")).isEmpty();

    write("2.conf", ELECTED);
    assertThat(message("")).contains("3 brokers, ASYNC_FLUSH. May lose");
    assertThat(problems("")).extracting(LintIssue::key).contains("allAckInSyncStateSet");
  }

  @Test
  void shouldTakeAFolderForEachHostAsOneCluster() throws IOException {
    write("0/broker.conf", HARDENED);
    write("1/broker.conf", HARDENED);
    write("ns/first.conf", "enableControllerInNamesrv=true\n");
    write("ns/ns.conf", "enableControllerInNamesrv=true\nenableElectUncleanMaster=true\n");

    assertThat(message("")).contains("2 brokers", "May lose");
  }

  @Test
  void shouldFindTwoMastersInTwoFoldersOnlyIfTheyMeet() throws IOException {
    write("0/broker.conf", "brokerName=a\nbrokerIP1=10.0.0.1\nnamesrvAddr=ns:9876\n");
    write("1/broker.conf", "brokerName=a\nbrokerIP1=10.0.0.2\nnamesrvAddr=ns:9876\n");
    assertThat(problems("")).singleElement().asString().contains("two masters");

    write("1/broker.conf", "brokerName=a\nbrokerIP1=10.0.0.2\nnamesrvAddr=other:9876\n");
    assertThat(new Lint("").check(List.of(directory))).hasSize(2);
    assertThatThrownBy(() -> deployment(""))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("describe 2 clusters");
  }

  @ParameterizedTest
  @CsvSource({"5.2.0, SYNC_MASTER, SYNC", "5.1.4, ASYNC_MASTER, ASYNC", "'', ASYNC_MASTER, ASYNC"})
  void shouldTrimTextAsTheReleaseDoes(String version, Topology topology, Flush flush)
      throws IOException {
    write("a.conf", "brokerName=a\nbrokerRole=SYNC_MASTER \nflushDiskType=SYNC_FLUSH \n");
    write("a-s.conf", SLAVE);

    assertThat(deployment(version).topology()).isEqualTo(topology);
    assertThat(deployment(version).flush()).isEqualTo(flush);
  }

  @ParameterizedTest
  @CsvSource({
    "4.9.8, 'one broker is killed, one machine loses power or one disk is lost;'",
    "5.5.0, one broker is killed;"
  })
  void shouldKnowThatASyncMasterOfReleaseFourWaits(String version, String kept) throws IOException {
    write("a.conf", "brokerName=a\nbrokerRole=SYNC_MASTER\n");
    write("a-s.conf", SLAVE);

    assertThat(message(version))
        .contains("Keeps acknowledged messages when " + kept, "miss what only a slave has");
  }

  @Test
  void shouldNotDescribeAModeThatTheReleaseLacks() throws IOException {
    write("a.conf", HARDENED);

    assertThat(deployment("4.9.8").topology()).isEqualTo(Topology.SINGLE);
  }

  @ParameterizedTest
  @CsvSource({"5.2.0, 1", "5.2.9, 0", "5.5.0, 0"})
  void shouldClaimNothingOfAReleaseBetweenTheKnownOnes(String version, int problems)
      throws IOException {
    write("a.conf", "brokerName=a\nauthenticationEnabled=true\n");

    assertThat(problems(version)).hasSize(problems);
  }

  @Test
  void shouldKnowTheProxysKeysForAccessControl() throws IOException {
    write("proxy.json", "{\"rocketMQClusterName\": \"c\", \"authenticationEnabled\": true}");

    assertThat(problems("")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "namesrvAddr=ns:9876\n",
        "namesrvAddr=ns:9876\nlistenPort=10811\nbrokerConfigPaths=/a.conf\n"
      })
  void shouldInventNoGroupFromAFileThatIsNoMasters(String other) throws IOException {
    write("a.conf", "brokerName=a\nflushDiskType=SYNC_FLUSH\n");
    write("other.conf", other);

    assertThat(message("")).contains("1 broker, SYNC_FLUSH.");
    assertThat(problems("")).isEmpty();
  }

  @Test
  void shouldKeepABrokerThatHasNothingButDefaults() throws IOException {
    write("a.conf", "brokerName=a\nflushDiskType=SYNC_FLUSH\n");
    write("broker.conf", "namesrvAddr=ns:9876\n");

    assertThat(message("")).contains("2 brokers, ASYNC_FLUSH");
  }

  @Test
  void shouldCountTheBrokersOfGroupsOfDifferentSizes() throws IOException {
    write("a.conf", "brokerName=a\nbrokerId=0\n");
    write("a-s.conf", SLAVE);
    write("b.conf", "brokerName=b\nbrokerId=0\n");

    assertThat(message("")).contains("3 brokers");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dLegerPeers=\ndLegerSelfId=\n",
        "flushDiskType=${FLUSH}\nbrokerRole=${ROLE}\n",
        "brokerRole=SLAVE\nbrokerId=${ID}\nslaveReadEnable=${READ}\n",
        "enableDLegerCommitLog=true\ndLegerGroup=a\ndLegerPeers=${PEERS}\ndLegerSelfId=${ID}\n",
        "storePathRootDir=D:\\\\store\n",
        "storePathRootDir=D:/store\n"
      })
  void shouldAccept(String lines) throws IOException {
    write("a.conf", "brokerName=a\ndeleteWhen=04\n" + lines);

    assertThat(problems("")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"hunter2 # ours", "it's hunter2 # ours"})
  void shouldNotShowASecret(String value) throws IOException {
    write("a.conf", "innerClientAuthenticationCredentials=" + value + "\nbrokerName=a\n");

    assertThat(problems("")).isNotEmpty().asString().doesNotContain("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "storePathRootDir=D:\\develop\\store, single backslashes",
    "storePathCommitLog=${deleteWhen}/log, does not expand",
    "fastListenPort=10909, listenPort - 2",
    "brokerClusterName=c //ours, comment behind",
    "\uFEFFflushDiskType=SYNC_FLUSH, byte-order mark"
  })
  void shouldFind(String line, String what) throws IOException {
    write("a.conf", line + "\nbrokerName=a\ndeleteWhen=04\n");

    assertThat(problems("")).singleElement().asString().contains(what);
  }

  @Test
  void shouldReadCommentsInGbk() throws IOException {
    Files.writeString(
        directory.resolve("a.conf"),
        "# 所属集群名字\nbrokerName=a\nflushDiskType=SYNC_FLUSH\n",
        Charset.forName("GBK"));

    assertThat(deployment("").flush()).isEqualTo(Flush.SYNC);
  }

  @Test
  void shouldPromiseNothingForASlaveWithoutItsMaster() throws IOException {
    write("a.conf", "brokerName=a\nbrokerRole=SYNC_MASTER\n");
    write("b-s.conf", SLAVE.replace("=a", "=b"));
    assertThat(message("")).contains("b-s.conf").doesNotContain("Keeps");

    write("b-s.conf", SLAVE);
    assertThat(message("")).doesNotContain("assumed");
  }

  @Test
  void shouldSayThatATemplateLeavesTheGuaranteeOpen() throws IOException {
    write("a.conf", "brokerName=a\nflushDiskType=SYNC_FLUSH\nenableDLegerCommitLog={{ .raft }}\n");
    assertThat(message("")).contains("leave enableDLegerCommitLog open");

    write("a.conf", "brokerName=a\n{{- if .sync }}\nflushDiskType=SYNC_FLUSH\n{{- end }}\n");
    assertThatThrownBy(() -> message(""))
        .hasMessageEndingWith(":2: it is a template; render it first.");
  }

  @Test
  void shouldNameTheGroupThatItDescribesIfOthersAreOfAnotherKind() throws IOException {
    write("a.conf", "brokerName=a\nbrokerId=0\n");
    write(
        "b.conf",
        "brokerName=b\nenableDLegerCommitLog=true\ndLegerSelfId=a\ndLegerPeers=a-a:1;b-b:1;c-c:1\n");

    assertThat(message("5.1.0"))
        .contains("4 brokers, ASYNC_FLUSH in the group with the weakest guarantee, a.");
  }

  @ParameterizedTest
  @CsvSource({
    "transientStorePoolEnable=true, flushDiskType=SYNC_FLUSH, a killed broker forgets",
    "dLegerPeers=a-a:1;b-b:1, dLegerPeers=a-a:1;b-b:1;c-c:1, two members",
    "'', enableControllerMode=true, these elect nobody"
  })
  void shouldExplainAWeakerGuarantee(String line, String remedy, String note) throws IOException {
    write("controller.conf", "controllerType=jRaft\njRaftServerId=c:9880  \n");
    write("a.conf", "brokerName=a\nbrokerId=0\n" + line);
    assertThat(report("").issues()).anyMatch(issue -> issue.what().contains(note));

    write("a.conf", "brokerName=a\nbrokerId=0\n" + line + "\n" + remedy);
    assertThat(report("").issues())
        .noneMatch(issue -> issue.what().contains(note) || issue.what().contains("blanks"));
  }

  @ParameterizedTest
  @CsvSource({"ns.mq.svc.cluster.local, 0", "ns.example.org, 1"})
  void shouldTakeANameServerInKubernetesAsASignOfContainers(String host, int problems)
      throws IOException {
    String common = "brokerIP1=10.0.0.1\nnamesrvAddr=%s:9876\n".formatted(host);
    write("a.conf", common + "brokerName=a\nlistenPort=30911\n");
    write("b.conf", common + "brokerName=b\nlistenPort=30921\n");

    assertThat(problems("")).hasSize(problems);
  }

  private void write(String name, String content) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    Files.writeString(file, content);
  }

  private Deployment deployment(String version) {
    return Deployment.read(List.of(directory), version, 0);
  }

  private LintReport report(String version) {
    List<LintReport> reports = new Lint(version).check(List.of(directory));
    assertThat(reports).hasSize(1);
    return reports.getFirst();
  }

  private String message(String version) {
    return report(version).cluster().orElseThrow();
  }

  private List<LintIssue> problems(String version) {
    return report(version).issues().stream().filter(f -> f.severity() != Severity.NOTE).toList();
  }

  @Test
  void shouldFindAProxyThatBrokersWithAccessControlRefuse() throws IOException {
    String key = "enableAclRpcHookForClusterMode";
    write("broker.conf", "brokerName=a\nauthenticationEnabled=true\n");
    String proxy =
        "{\"rocketMQClusterName\": \"DefaultCluster\", \"proxyMode\": \"%s\", \"%s\": %s}";
    write("rmq-proxy.json", proxy.formatted("cluster", key, false));
    assertThat(problems(""))
        .anyMatch(one -> one.key().equals(key) && one.severity() == Severity.ERROR);
    write("rmq-proxy.json", proxy.formatted("cluster", key, true));
    assertThat(problems("")).isEmpty();
    write("rmq-proxy.json", proxy.formatted("local", key, false));
    assertThat(problems("")).isEmpty();
  }
}
