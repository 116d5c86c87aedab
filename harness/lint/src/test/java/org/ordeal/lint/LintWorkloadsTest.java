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
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.lint.Lint.LintReport;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.failure.UsageException;

/** Each workload with an image of RocketMQ is understood, or named; none is replaced. */
class LintWorkloadsTest {

  private static final String MAP =
      """
      kind: ConfigMap
      metadata: {name: files}
      data:
        broker-common.conf: |
          fileReservedTime=48
          flushDiskType=SYNC_FLUSH
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "StatefulSet, mq, shop/rocketmq-broker:4.9.3",
    "StatefulSet, mq, shop/rocketmq:broker-4.9.3",
    "StatefulSet, mq-broker, shop/rocketmq:4.9.3",
    "StatefulSet, mq, shop/rocketmq:4.9.3",
    "CloneSet, mq, shop/rocketmq-broker:4.9.3"
  })
  void shouldReadPodsWhoseImageStartsTheBroker(String kind, String name, String image)
      throws IOException {
    write("mq.yaml", MAP + pods(kind, name, image, "files"));

    assertThat(Deployment.release(List.of(directory))).contains("4.9.3");
    assertThat(deployment().sizes()).containsExactly(1, 1);
    assertThat(problems()).singleElement().asString().contains("on no persistent volume");
  }

  @Test
  void shouldReadAServiceWhoseImageStartsTheBroker() throws IOException {
    write("a.conf", "brokerName=a\nflushDiskType=SYNC_FLUSH\n");
    write(
        "compose.yaml",
        "services:\n  mq: {image: 'shop/rocketmq:4.9.3', volumes: ['./a.conf:/etc/a.conf']}\n");

    assertThat(Deployment.release(List.of(directory.resolve("compose.yaml")))).contains("4.9.3");
  }

  @Test
  void shouldCountEachBrokerOfAPod() throws IOException {
    write(
        "mq.yaml",
        """
        kind: ConfigMap
        metadata: {name: files}
        data:
          m.conf: "brokerName=a\\nbrokerId=0"
          s.conf: "brokerName=a\\nbrokerId=1\\nbrokerRole=SLAVE"
        ---
        kind: Pod
        metadata: {name: mq}
        spec:
          volumes: [{name: f, configMap: {name: files}}]
          containers:
          - {name: m, image: 'apache/rocketmq:5.3.1', command: [sh, mqbroker, -c, /f/m.conf], volumeMounts: &f [{name: f, mountPath: /f}]}
          - {name: s, image: 'apache/rocketmq:5.1.0', command: [sh, mqbroker, -c, /f/s.conf], volumeMounts: *f}
        """);

    assertThatThrownBy(() -> Deployment.release(List.of(directory)))
        .hasMessageContaining("5.3.1 and 5.1.0");
  }

  @Test
  void shouldNameTheConfigMapThatAResourceLacks() throws IOException {
    write("mq.yaml", MAP + resource("shop", "broker-config"));
    assertMissing("Broker shop", "the ConfigMap broker-config");

    write("mq.yaml", MAP + resource("a", "files") + resource("b", "file"));
    assertMissing("Broker b", "the ConfigMap file,");

    write("mq.yaml", MAP + pods("StatefulSet", "mq", "shop/rocketmq-broker:4.9.3", "other"));
    assertMissing("StatefulSet mq", "the ConfigMap other");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "MessageQueue mq | 'kind: MessageQueue\nmetadata: {name: mq}\nspec: {nodes: {image: apache/rocketmq:5.3.1}}'",
        "HelmRelease mq  | 'kind: HelmRelease\nmetadata: {name: mq}\nspec: {chart: {spec: {chart: rocketmq}}}'",
        "service mq      | 'services:\n  mq: {image: shop/rocketmq:4.9.3}'",
        "the workload    | 'kind: StatefulSet\n{{- if .Values.broker }}\nspec: {}'"
      })
  void shouldNotTakeLooseFilesForAWorkloadThatIsNotUnderstood(String name, String text)
      throws IOException {
    write("broker.conf", "brokerName=a\nflushDiskType=SYNC_FLUSH\n");
    write("mq.yaml", text);

    assertMissing(name, "is not understood");
    assertThat(Deployment.read(List.of(directory.resolve("broker.conf")), "4.9.3", 0).sizes())
        .containsExactly(1);
  }

  @Test
  void shouldNotLeaveOutPodsThatMountTheFileOfOtherBrokers() throws IOException {
    String image = "shop/rocketmq:4.9.3";
    String masters = pods("StatefulSet", "broker", image, "files");
    write("mq.yaml", MAP + masters + pods("StatefulSet", "standby", image, "files"));

    assertMissing("StatefulSet standby", "nothing shows which brokers");
  }

  @Test
  void shouldOnlyNameAWorkloadWithoutAnySignOfABroker() throws IOException {
    write(
        "mq.yaml",
        MAP + resource("a", "files") + pods("Deployment", "orders", "shop/rocketmq-shop:1", "x"));

    assertThat(problems()).isEmpty();
    assertThat(deployment().assumptions()).anyMatch(text -> text.contains("Deployment orders"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Deployment ui apacherocketmq/rocketmq-dashboard:1.0.0",
        "Deployment manager apache/rocketmq-operator:0.3.0",
        "Deployment mq-proxy apache/rocketmq:5.3.1",
        "StatefulSet mq-nameserver apache/rocketmq:5.3.1",
        "Job prepare apache/rocketmq:5.3.1",
        "StatefulSet kafka-broker apache/kafka:4.0.0"
      })
  void shouldSayNothingOfWorkloadsThatAreNoBrokers(String workload) throws IOException {
    String[] words = workload.split(" ", -1);
    String knative = "---\napiVersion: eventing.knative.dev/v1\nkind: Broker\nspec: {}\n";
    write(
        "mq.yaml",
        MAP + resource("a", "files") + pods(words[0], words[1], words[2], "x") + knative);

    assertThat(report().toString()).doesNotContain("not understood");
    assertThat(deployment().features().contains(Deployment.Component.PROXY))
        .isEqualTo(workload.contains("proxy"));
    assertThat(deployment().sizes()).containsExactly(2, 2);
  }

  @Test
  void shouldCountTheOperatorsNameServersAndControllers() throws IOException {
    write(
        "mq.yaml",
        MAP
            + resource("a", "files")
            + """
              clusterMode: CONTROLLER
            ---
            kind: NameService
            spec: {size: 2, nameServiceImage: 'apacherocketmq/rocketmq-nameserver:5.3.1'}
            ---
            kind: Controller
            spec: {size: 1, controllerImage: 'apacherocketmq/rocketmq-controller:5.3.1'}
            """);

    assertThat(deployment().nameServers()).isEqualTo(2);
    assertThat(deployment().controllerCount()).isEqualTo(1);
  }

  private void assertMissing(String name, String reason) {
    assertThat(problems())
        .anyMatch(issue -> issue.key().equals(name) && issue.what().contains(reason));
    assertThat(report().cluster().orElseThrow()).doesNotContain("This cluster");
    assertThat(report().options()).isEmpty();
    assertThatThrownBy(this::deployment)
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll(name, reason);
  }

  private static String pods(String kind, String name, String image, String map) {
    return """
        ---
        kind: %s
        metadata: {name: %s}
        spec:
          replicas: 2
          template:
            spec:
              containers:
              - {name: main, image: '%s', volumeMounts: [{name: conf, mountPath: /conf}]}
              volumes: [{name: conf, configMap: {name: %s}}]
        """
        .formatted(kind, name, image, map);
  }

  private static String resource(String name, String map) {
    return """
        ---
        apiVersion: rocketmq.apache.org/v1alpha1
        kind: Broker
        metadata: {name: %s}
        spec:
          size: 2
          replicaPerGroup: 1
          brokerImage: shop/rocketmq-broker:5.3.1
          volumes: [{name: conf, configMap: {name: %s}}]
        """
        .formatted(name, map);
  }

  private void write(String name, String content) throws IOException {
    Files.writeString(directory.resolve(name), content);
  }

  private Deployment deployment() {
    return Deployment.read(List.of(directory), "", 0);
  }

  private LintReport report() {
    return new Lint("").check(List.of(directory)).getFirst();
  }

  private List<LintIssue> problems() {
    return report().issues().stream().filter(issue -> issue.severity() != Severity.NOTE).toList();
  }
}
