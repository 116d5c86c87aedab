package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The memory, the volumes and the retention of a broker. */
class LintResourcesTest extends ComposeFolder {
  private static final String POD =
      """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: jvm}
      data: {heap: "-Xms1g -Xmx1g"}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: b}
      spec:
        securityContext: {CONTEXT}
        containers:
          - name: broker
            image: apache/rocketmq:5.3.2
            command: [sh, mqbroker, -n, "192.0.2.5:9876"]
            resources: {limits: {memory: MEMORY}}
            env: [{name: JAVA_OPT_EXT, valueFrom: {configMapKeyRef: {name: jvm, key: heap}}}]
            volumeMounts: [{name: store, mountPath: /home/rocketmq/store}]
        volumes: [{name: store, persistentVolumeClaim: {claimName: store}}]
      """;

  @ParameterizedTest
  @CsvSource({
    "mem_limit: 1g, JAVA_OPT_EXT=-Xmx2g, limited to 1024 MiB",
    "'deploy: {resources: {limits: {memory: 512M}}}', HEAP_OPTS=-Xmx512m, heap alone takes 512 MiB",
    "mem_limit: 1g, JAVA_OPT_EXT=-Xmx2g -Xmx512m, ''",
    "mem_limit: 1g, JAVA_OPT=-Xmx2g, ''",
    "init: true, JAVA_OPT_EXT=-Xmx8g, ''"
  })
  void shouldCompareTheHeapWithTheLimit(String limit, String variable, String problem)
      throws IOException {
    write(
        "compose.yaml",
        COMPOSE.replace("#b", "%s\n    environment: [%s]".formatted(limit, variable)));
    assertProblem(problem);
  }

  @ParameterizedTest
  @CsvSource({
    "fsGroup: 3000, 1G, the kernel kills",
    "fsGroup: 3000, 2Gi, ''",
    "'', 2Gi, Set fsGroup: 3000",
    "runAsUser: 0, 2Gi, ''"
  })
  void shouldReadTheLimitAndTheUserOfAPod(String context, String memory, String said)
      throws IOException {
    write("pod.yaml", POD.replace("CONTEXT", context).replace("MEMORY", memory));
    String issues =
        new Lint("").check(List.of(directory.resolve("pod.yaml"))).getFirst().issues().toString();
    for (String text : List.of("the kernel kills", "Set fsGroup: 3000")) {
      assertThat(issues.contains(text)).as(issues).isEqualTo(text.equals(said));
    }
  }

  @Test
  void shouldNameAVolumeThatTheUserCannotWrite() throws IOException {
    Path data = Files.createDirectory(directory.resolve("data"));
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("r-xr-xr-x"));
    String bound = COMPOSE.replace("- store:", "- ./data:");
    write("compose.yaml", bound);
    assertProblem("which the user 3000 of b cannot write");

    write(
        "compose.yaml",
        bound
            + "  init:\n    image: busybox\n    command: chown 3000 /d\n    volumes: [./data:/d]\n");
    assertProblem("");
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxrwxrwx"));
    write("compose.yaml", bound);
    assertProblem("");
    write("compose.yaml", bound.replace("rocketmq/store", "rocketmq/store:ro"));
    assertProblem("read-only");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fileReservedTime=48,messageDelayLevel=1s 2d 4d 14d | wait for 4d, 14d,",
        "messageDelayLevel=1s 73h                           | for 72 hours",
        "fileReservedTime=1,timerWheelEnable=false          | wait for 2h,",
        "fileReservedTime=1,messageDelayLevel=1s,timerWheelEnable=false | POP consumer",
        "fileReservedTime=24,timerMaxDelaySec=259200        | a timer may wait for 48 hours",
        "fileReservedTime=24,timerRollWindowSlot=3600       | ''",
        "fileReservedTime=48,messageDelayLevel=1s 2d        | ''"
      })
  void shouldCompareEachWaitWithTheRetention(String lines, String problem) throws IOException {
    write("conf/broker.conf", FILE + lines.replace(',', '\n'));
    assertProblem(problem);
  }

  @ParameterizedTest
  @CsvSource({
    "messageDelayLevel=1s 4d, true, false",
    "'storePathCommitLog=/a,/b', false, true",
    "storePathCommitLog=/a, false, false"
  })
  void shouldNameAFindingOfTheStoreOnlyWhereTheFileAllowsIt(
      String line, boolean expiry, boolean twin) throws IOException {
    write("conf/broker.conf", FILE + line);
    var report = new Lint("5.1.4").check(List.of(directory.resolve("conf"))).getFirst();

    assertThat(report.defects().toString().contains("expired-delays")).isEqualTo(expiry);
    assertThat(report.cluster().orElseThrow().contains("longest delays expire")).isEqualTo(expiry);
    assertThat(report.defects().toString().contains("twin-log-file")).isEqualTo(twin);
  }

  @Test
  void shouldSayWhatAFullDiskDeletesUnlessTheFileDecidesIt() throws IOException {
    write("conf/broker.conf", FILE + "fileReservedTime=48\n");
    assertThat(report().issues()).anyMatch(issue -> issue.what().contains("85 % full"));
    write("conf/broker.conf", FILE + "fileReservedTime=48\ncleanFileForciblyEnable=true\n");
    assertThat(report().issues()).noneMatch(issue -> issue.what().contains("full,"));
  }

  @ParameterizedTest
  @CsvSource({
    "storePathCommitLog=/big, true",
    "storePathCommitLog=/s/commitlog, false",
    "storePathDLedgerCommitLog=/big, false"
  })
  void shouldNameADiskThatDledgerDoesNotUse(String line, boolean unused) throws IOException {
    write(
        "conf/broker.conf",
        FILE + "enableDLegerCommitLog=true\ndLegerSelfId=n1\nstorePathRootDir=/s\n" + line);
    assertThat(report().issues().toString().contains("the log goes to /s/dledger-n1/data"))
        .isEqualTo(unused);
  }

  @ParameterizedTest
  @CsvSource({"conf/broker.conf", "../conf/broker.conf", "broker.conf"})
  void shouldTakeTheOnlyMountedFileThatFitsARelativePath(String path) throws IOException {
    write(
        "compose.yaml",
        COMPOSE
            .replace("apache/", "shop/")
            .replace("-c /etc/broker.conf", "-c " + path)
            .replace("./conf/broker.conf:/etc/broker.conf", "./conf:/opt/mq/conf"));
    assertThat(
            new Lint("")
                .check(List.of(directory.resolve("compose.yaml")))
                .getFirst()
                .cluster()
                .orElseThrow())
        .contains(", SYNC_FLUSH", "is assumed to be the file that is read");
  }
}
