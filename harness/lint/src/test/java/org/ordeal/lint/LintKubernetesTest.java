package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.lint.Lint.LintReport;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

/** Charts keep one file for all brokers, and the rest in pods and start scripts. */
class LintKubernetesTest {

  private static final String BASE = "deleteWhen=04\nflushDiskType=SYNC_FLUSH\n";
  private static final String ELECTED = BASE + "enableControllerMode=true\ncontrollerAddr=c:9878\n";
  private static final String CLAIM = "persistentVolumeClaim: {claimName: c}";
  private static final String SLAVE = "{name: ROCKETMQ_CONF_brokerRole, value: SLAVE}";

  @TempDir private Path directory;

  @Test
  void shouldFindMastersAndSlavesInThePods() throws IOException {
    write("map.yaml", map("broker.conf", BASE));
    write("masters.yaml", pods("m", 2, "{name: BROKER_ROLE, value: SYNC_MASTER}"));
    write("slaves.yaml", pods("s", 2, SLAVE) + pods("off", 0, SLAVE));

    assertThat(deployment().topology()).isEqualTo(Topology.SYNC_MASTER);
    assertThat(deployment().sizes()).containsExactly(2, 2);
    assertThat(deployment().assumptions())
        .containsExactly(
            "The pods are assumed to form groups of 2.",
            "A start script is assumed to set brokerRole as the pods' manifests say.",
            "A script or an entry point may change the file of m, s, off: to be sure, give the file from a running container.");
    assertThat(problems()).isEmpty();
    List<Path> named = List.of(directory.resolve("slaves.yaml"), directory.resolve("map.yaml"));
    assertThat(new Lint("").check(named)).hasSize(1);
  }

  @Test
  void shouldGuaranteeNoMoreThanTheEnvironmentOfAnyPod() throws IOException {
    write(
        "all.yaml",
        map("broker.conf", BASE)
            + pods("a", 1, "{name: BROKER_NAME, value: a}")
            + pods("b", 1, "{name: FLUSH_DISK_TYPE, value: ASYNC_FLUSH}"));

    assertThat(deployment().flush()).isEqualTo(Flush.ASYNC);
    assertThat(report().issues()).anyMatch(note -> note.what().contains("'ASYNC_FLUSH' in some"));
  }

  @Test
  void shouldNotRunWhatAVariableFromElsewhereDecides() throws IOException {
    write(
        "all.yaml",
        map("broker.conf", BASE) + pods("a", 1, "{name: FLUSH_DISK_TYPE, valueFrom: {}}"));

    assertThat(message()).contains("ASYNC_FLUSH", "leave flushDiskType open");
    assertThatThrownBy(this::deployment).hasMessageContaining("leaves flushDiskType open");
  }

  @Test
  void shouldGroupThePodsOfControllerMode() throws IOException {
    write("all.yaml", map("broker.conf", ELECTED) + pods("a", 3, ""));
    assertThat(deployment().sizes()).containsExactly(3);

    write("all.yaml", map("broker.conf", ELECTED) + pods("a", 3, "") + pods("b", 3, ""));
    assertThat(deployment().sizes()).containsExactly(2, 2, 2);
  }

  @Test
  void shouldCountEachFileOnceIfThePodsChooseAmongSeveral() throws IOException {
    String files =
        map("a.conf", BASE + "brokerName=a\n") + entry("b.conf", BASE + "brokerName=b\n");
    write("all.yaml", files + pods("all", 2, ""));
    assertThat(deployment().sizes()).containsExactly(1, 1);

    write("all.yaml", files + pods("a", 2, "{name: FILE, value: /conf/a.conf}"));
    assertThat(deployment().sizes()).containsExactly(1, 1, 1);
  }

  @Test
  void shouldKeepTwoRenderingsOfAChartApart() throws IOException {
    write("small.yaml", map("broker.conf", BASE) + pods("a", 1, ""));
    write("large.yaml", map("broker.conf", BASE) + pods("a", 3, ""));

    assertThat(new Lint("").check(List.of(directory)))
        .map(report -> report.cluster().orElseThrow().split(", ")[1])
        .containsExactly("3 brokers", "1 broker");
  }

  @ParameterizedTest
  @CsvSource({"HostPath, 0", "EmptyDir, 1"})
  void shouldReadTheOperatorsResource(String storage, int problems) throws IOException {
    write(
        "all.yaml",
        map("broker.conf", BASE)
            + """
            ---
            kind: Broker
            spec:
              size: 2
              replicaPerGroup: 2
              storageMode: %s
              volumes: [{name: conf, configMap: {name: conf}}]
            """
                .formatted(storage));

    assertThat(deployment().sizes()).containsExactly(3, 3);
    assertThat(problems()).hasSize(problems);
  }

  @ParameterizedTest
  @CsvSource({
    "'', /srv/store, 'emptyDir: {}', true",
    "'', /srv/store, '', true",
    "'', /srv/store, 'hostPath: {path: /x}', false",
    "'', /srv/logs, 'hostPath: {path: /x}', true",
    "'', /usr/share/zoneinfo/UTC, 'hostPath: {path: /x}', true",
    "'', /opt, 'hostPath: {path: /x}', false",
    "storePathRootDir=/data/mq, /data, 'hostPath: {path: /x}', false",
    "storePathRootDir=/data/mq, /data/m, 'hostPath: {path: /x}', true",
    "storePathCommitLog=/fast/log, /srv/store, 'hostPath: {path: /x}', true"
  })
  void shouldTellAStoreThatIsDeletedWithItsPod(
      String line, String mount, String volume, boolean lost) throws IOException {
    write(
        "all.yaml",
        map("broker.conf", BASE + line)
            + pods("a", 1, "").replace("/srv/store", mount).replace(CLAIM, volume));

    assertThat(problems()).hasSize(lost ? 1 : 0);
    assertThat(message().contains("when its container is replaced")).isEqualTo(lost);
  }

  @ParameterizedTest
  @CsvSource({
    "echo controllerDLegerSelfId=n$N >> conf, 0",
    "'# controllerDLegerSelfId', 1",
    "exec java, 1"
  })
  void shouldLeaveAKeyToAScriptThatNamesIt(String script, int problems) throws IOException {
    write(
        "all.yaml",
        map("controller.conf", "controllerDLegerGroup=g\ncontrollerDLegerPeers=n0-c:9878\n")
            + entry("start.sh", script));

    assertThat(problems()).hasSize(problems);
  }

  @Test
  void shouldTakeTheNameServersFromTheEnvironment() throws IOException {
    write("all.yaml", map("broker.conf", BASE) + pods("a", 1, ""));
    assertThat(report().issues()).extracting(LintIssue::key).containsExactly("namesrvAddr");

    write(
        "all.yaml",
        map("broker.conf", BASE) + pods("a", 1, "{name: NAMESRV_ADDR, value: 'a:1;b:1'}"));
    assertThat(report().issues()).isEmpty();
    assertThat(deployment().nameServers()).isEqualTo(2);
  }

  @Test
  void shouldWarnOfADeployedSlaveWithoutAMaster() throws IOException {
    write(
        "all.yaml",
        map("m.conf", "brokerName=m\nbrokerRole=ASYNC_MASTER\n")
            + entry("s.conf", "brokerName=s\nbrokerRole=SLAVE\nbrokerId=1\nslaveReadEnable=true\n")
            + pods("all", 2, ""));

    assertThat(problems()).singleElement().asString().contains("a slave copies from no other");
  }

  @Test
  void shouldApplyVariablesToEachFileThatThePodsMayRead() throws IOException {
    String files =
        map("a.conf", BASE + "brokerName=a\n") + entry("b.conf", BASE + "brokerName=b\n");
    write("all.yaml", files + pods("all", 2, "{name: FLUSH_DISK_TYPE, value: ASYNC_FLUSH}"));

    assertThat(deployment().flush()).isEqualTo(Flush.ASYNC);
  }

  @Test
  void shouldTakeVariablesFromAWholeConfigMap() throws IOException {
    write("env.yaml", "metadata: {name: env}\ndata: {FLUSH_DISK_TYPE: ASYNC_FLUSH}\n");
    write(
        "all.yaml",
        map("broker.conf", BASE)
            + pods("a", 1, "").replace("env: []", "envFrom: [{configMapRef: {name: env}}]"));

    assertThat(deployment().flush()).isEqualTo(Flush.ASYNC);
  }

  @ParameterizedTest
  @CsvSource({
    "'sh, start.sh', 2, SYNC, ''",
    "'sh, -c, edit && mqbroker', 2, SYNC, ''",
    "'sh, mqbroker, -c, /conf/broker.conf', 1, ASYNC, their mqbroker does not read",
    "'sh, mqbroker, -c, /conf/broker.conf', 2, ASYNC, the same in all pods",
    "'sh, -c, ./mqbroker -n ns', 1, ASYNC, has no -c"
  })
  void shouldKnowWhatNoScriptCanChange(String command, int replicas, Flush flush, String problem)
      throws IOException {
    write(
        "all.yaml",
        map("broker.conf", "brokerName=a\nbrokerId=0\n")
            + pods("a", replicas, "{name: FLUSH_DISK_TYPE, value: SYNC_FLUSH}")
                .replace(
                    "name: broker\n", "command: [%s]\n        name: broker\n".formatted(command)));

    assertThat(deployment().flush()).isEqualTo(flush);
    assertThat(problems().isEmpty()).isEqualTo(problem.isEmpty());
    assertThat(problems().toString()).contains(problem);
  }

  @Test
  void shouldGuaranteeNothingByAFileThatIsNotRead() throws IOException {
    write(
        "all.yaml",
        map("broker.conf", BASE) + pods("a", 1, "").replace("env: []", "command: [mqbroker]"));

    assertThat(deployment().flush()).isEqualTo(Flush.ASYNC);
  }

  @Test
  void shouldNotCountASlaveThatIsScaledDown() throws IOException {
    write(
        "all.yaml",
        map("m.conf", "brokerName=a\nbrokerRole=SYNC_MASTER\n")
            + entry("s.conf", "brokerName=a\nbrokerRole=SLAVE\nbrokerId=1\n")
            + pods("m", 1, "{name: FILE, value: m.conf}")
            + pods("s", 0, "{name: FILE, value: s.conf}"));

    assertThat(deployment().sizes()).containsExactly(1);
  }

  @Test
  void shouldNotDropAManifestForAnEntryThatItCannotRead() throws IOException {
    write("a.yaml", map("a.conf", BASE + "brokerName=a\n"));
    write("b.yaml", map("b.conf", "brokerName=b\nbrokerId=0\n") + entry("alert", "{{ .Labels }}"));
    assertThat(deployment().flush()).isEqualTo(Flush.ASYNC);

    write("b.yaml", map("broker.conf", "brokerName=b\\u12\n"));
    assertThatThrownBy(this::report).hasMessageContaining("b.yaml#broker.conf");
  }

  @Test
  void shouldNameThePodsManifestAmongTheSourcesAndNoSecret() throws IOException {
    write("map.yaml", map("broker.conf", BASE));
    write("pods.yaml", pods("a", 1, "{name: innerClientAuthenticationCredentials, value: s3cret}"));

    assertThat(report().sources())
        .map(Path::of)
        .map(Path::getFileName)
        .map(Path::toString)
        .containsExactly("map.yaml", "pods.yaml");
    assertThat(report().toString()).doesNotContain("s3cret");
  }

  private static String map(String key, String text) {
    return "---\nkind: ConfigMap\nmetadata: {name: conf}\ndata:\n" + entry(key, text);
  }

  private static String entry(String key, String text) {
    return "  " + key + ": |\n" + text.indent(4);
  }

  private static String pods(String name, int replicas, String variables) {
    return """
        ---
        kind: StatefulSet
        metadata: {name: %s}
        spec:
          replicas: %d
          template:
            spec:
              containers:
              - name: broker
                env: [%s]
                volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /srv/store}]
              volumes:
              - {name: conf, configMap: {name: conf}}
              - name: data
                %s
        """
        .formatted(name, replicas, variables, CLAIM);
  }

  private void write(String name, String content) throws IOException {
    Files.writeString(directory.resolve(name), content);
  }

  private Deployment deployment() {
    return Deployment.read(List.of(directory), "", 0);
  }

  private LintReport report() {
    List<LintReport> reports = new Lint("").check(List.of(directory));
    assertThat(reports).hasSize(1);
    return reports.getFirst();
  }

  private String message() {
    return report().cluster().orElseThrow();
  }

  private List<LintIssue> problems() {
    return report().issues().stream().filter(f -> f.severity() != Severity.NOTE).toList();
  }
}
