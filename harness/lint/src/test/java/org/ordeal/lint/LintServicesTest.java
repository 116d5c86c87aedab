package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.lint.Lint.LintReport;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;

/** Tests whether a broker's pod finds its file, its volume and its NameServers in Kubernetes. */
class LintServicesTest {

  private static final String OBJECTS =
      """
      kind: Service
      metadata: {name: ns, namespace: mq}
      spec: {ports: [{port: 9876}]}
      ---
      kind: StatefulSet
      metadata: {name: server, namespace: mq}
      spec: {serviceName: ns, replicas: 2}
      ---
      kind: ConfigMap
      metadata: {name: conf, namespace: mq}
      data:
        broker.conf: |
          brokerName=a
          flushDiskType=SYNC_FLUSH
          namesrvAddr=ns:9876
      ---
      kind: Deployment
      metadata: {name: b, namespace: mq}
      spec:
        template:
          spec:
            securityContext: {fsGroup: 3000}
            containers:
            - name: b
              image: apache/rocketmq:5.3.2
              args: [sh, mqbroker, -c, /conf/broker.conf]
              volumeMounts:
              - {name: conf, mountPath: /conf}
              - {name: data, mountPath: /home/rocketmq/store}
            volumes:
            - {name: conf, configMap: {name: conf}}
            - {name: data, persistentVolumeClaim: {claimName: c}}
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ns:9876                              | ''
          ns.mq:9876                           | ''
          ns.mq.svc.cluster.local:9876         | ''
          server-1.ns:9876                     | ''
          server-0.ns.mq.svc:9876              | ''
          ns.example.com:9876                  | ''
          mq.ns.com:9876                       | ''
          10.0.0.1:9876                        | ''
          nss:9876                             | no Service nss
          nss.mq.svc.cluster.local:9876        | no Service nss
          ns.default.svc.cluster.local:9876    | in the namespace mq, not in default
          server-0.ns.prod:9876                | in the namespace mq, not in prod
          server-2.ns:9876                     | server has replicas: 2
          ns-0.ns.mq.svc:9876                  | the pods of ns are server-0 and so on
          ns:9877                              | has only the port 9876
          127.0.0.1:9876                       | own pod
          """)
  void shouldTellNamesThatNoServiceHas(String address, String problem) throws IOException {
    assertProblem(OBJECTS.replace("=ns:9876", "=" + address), problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          'mountPath: /conf}'      | 'mountPath: /etc/rocketmq}'                               | names /conf/broker.conf, where
          'mountPath: /conf}'      | 'mountPath: /conf/broker.conf, subPath: broker.conf}'     | ''
          'mountPath: /conf}'      | 'mountPath: /conf/broker.conf}'                           | names /conf/broker.conf, where
          'mountPath: /conf}'      | 'mountPath: /conf/broker.conf, subPath: broker-a.conf}'   | names /conf/broker.conf, where
          'configMap: {name: conf' | 'configMap: {name: conf, items: [{key: broker.conf, path: broker.conf}]' | ''
          'configMap: {name: conf' | 'configMap: {name: conf, items: [{key: broker.conf, path: a.conf}]'      | names /conf/broker.conf, where
          /conf/broker.conf        | /home/rocketmq/store/broker.conf                          | where this file is not mounted
          'configMap: {name: conf}' | 'projected: {sources: [{configMap: {name: conf}}]}'      | ''
          /home/rocketmq/store     | /home/other/store                                               | but the volume at /home/other/store
          'image:'                 | 'securityContext: {runAsUser: 0}\\n        image:'         | but the volume at /home/rocketmq/store
          'name: b, namespace: mq' | 'name: b, namespace: app'                                 | in the namespace mq, not in app
          'serviceName: ns'        | 'serviceName: other'                                      | ''
          'port: 9876'             | 'port: 80'                                                | has only the port 80
          """)
  void shouldFollowMountsAndNamespaces(String old, String now, String problem) throws IOException {
    assertProblem(OBJECTS.replace(old, now.replace("\\n", "\n")), problem);
  }

  @Test
  void shouldNotJudgeNamesThatAreDeclaredOrChangedElsewhere() throws IOException {
    String misspelt = OBJECTS.replace("=ns:", "=other:");
    assertProblem(misspelt.replace("kind: Service", "kind: Unknown"), "");
    assertProblem(misspelt + "---\nresources: [all.yaml]\nnamePrefix: x\n", "");
    assertProblem(misspelt.replace("[sh, mqbroker,", "[sh, start.sh, mqbroker,"), "");
    assertThat(report().issues()).extracting(LintIssue::key).containsExactly("namesrvAddr");
  }

  @Test
  void shouldTellPeersThatHaveNoName() throws IOException {
    String peers =
        "enableDLegerCommitLog=true\ndLegerGroup=a\ndLegerSelfId=n0\n"
            + "dLegerPeers=n0-server-0.ns:40911;n1-server-1.ns:40911;n2-server-2.ns:40911";
    assertProblem(
        OBJECTS.replace("    flushDiskType=SYNC_FLUSH\n", peers.indent(4)),
        "has server-2.ns:40911 for b, but server has replicas: 2");
  }

  @Test
  void shouldDescribePodsThatNeedNoConfigMap() throws IOException {
    String pods =
        OBJECTS.replace("data:\n", "other:\n").replace("-c, /conf/broker.conf", "-n, 'ns:9876'");
    assertProblem(pods, "");
    assertThat(report().cluster().orElseThrow()).contains("1 broker, ASYNC_FLUSH");
    assertProblem(
        pods.replace("/home/rocketmq/store", "/home/other/store"), "volume at /home/other/store");
  }

  @Test
  void shouldFindTheFileOfAConfigMapThatIsMadeByHand() throws IOException {
    Files.writeString(
        directory.resolve("broker.conf"), "brokerName=a\nstorePathRootDir=/opt/store");
    assertProblem(OBJECTS.replace("data:\n", "other:\n"), "The commit log is in /opt/store");
  }

  @Test
  void shouldNoteAVolumeThatHoldsTheStoreOnlyIfItIsAHome() throws IOException {
    String foreign = OBJECTS.replace("apache/", "somebody/");
    assertProblem(foreign, "");
    assertThat(report().issues()).isEmpty();

    assertProblem(foreign.replace("/home/rocketmq/store", "/data"), "");
    assertThat(report().issues()).singleElement().asString().contains("/data holds it only if");
  }

  @Test
  void shouldReadAFileThatTheCommandWrites() throws IOException {
    String script = "cat > f <<EOF\nbrokerName=a\nflushDiskType=SYNC\nEOF\nsh mqbroker -c f";
    String objects =
        OBJECTS
            .replace("data:\n", "other:\n")
            .replace(
                "[sh, mqbroker, -c, /conf/broker.conf]",
                "\n        - sh\n        - -c\n        - |\n" + script.indent(10));
    assertProblem(objects, "flushDiskType");
    int line = objects.lines().map(String::strip).toList().indexOf("flushDiskType=SYNC") + 1;
    assertThat(report().issues()).extracting(LintIssue::line).contains(line);
  }

  @ParameterizedTest
  @CsvSource({"somebody, ''", "apache, where this file is not mounted"})
  void shouldLetAnUnknownImageCallAMountedScript(String owner, String problem) throws IOException {
    assertProblem(
        OBJECTS.replace("apache", owner).replace("mountPath: /conf}", "mountPath: /bin/edit.sh}"),
        problem);
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, c, has a loopback address", "127.0.0.1, localhost, ''", "c, c, ''"})
  void shouldTellAControllerThatNamesALoopbackAddressToOthers(
      String peer, String dialled, String problem) throws IOException {
    Files.writeString(
        directory.resolve("controller.conf"),
        "controllerDLegerGroup=g\ncontrollerDLegerSelfId=n0\ncontrollerDLegerPeers=n0-%s:9878"
            .formatted(peer));
    Files.writeString(
        directory.resolve("broker.conf"),
        "brokerName=a\nenableControllerMode=true\ncontrollerAddr=%s:9878".formatted(dialled));
    assertProblem("", problem);
  }

  private void assertProblem(String objects, String problem) throws IOException {
    Files.writeString(directory.resolve("all.yaml"), objects);
    List<LintIssue> problems =
        report().issues().stream().filter(f -> f.severity() != Severity.NOTE).toList();
    assertThat(problems).hasSize(problem.isEmpty() ? 0 : 1);
    assertThat(problems.toString()).contains(problem);
  }

  private LintReport report() {
    return new Lint("").check(List.of(directory)).getFirst();
  }
}
