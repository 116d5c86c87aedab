package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

/** Tests what a Compose file makes of a broker's file. */
class LintComposeTest extends ComposeFolder {

  @Test
  void shouldFollowTheMountsOfAComposeFileThatIsNamedAlone() {
    List<Path> alone = List.of(directory.resolve("compose.yaml"));
    assertThat(new Lint("").check(alone).getFirst().issues()).isEmpty();
    assertThat(Deployment.read(alone, "", 0).flush()).isEqualTo(Flush.SYNC);
    assertThat(new Lint("").check(List.of(directory.resolve("compose.yaml"), directory)))
        .singleElement()
        .satisfies(report -> assertThat(report.files()).hasSize(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -c /etc/broker.conf | -c ../conf/broker.conf            | rocketmq-5.3.2/conf/broker.conf, where
          -c /etc/broker.conf | -n ns:9876                        | has no -c
          :/etc/broker.conf   | :/etc/rocketmq/broker.conf        | names /etc/broker.conf, where
          ./conf/broker.conf  | ./broker.conf                     | names /etc/broker.conf, where
          ./conf/broker.conf  | /srv/on/a/server/broker.conf      | ''
          ./conf/broker.conf:/etc/broker.conf | ./conf:/etc       | ''
          sh mqbroker -c /etc | sh mqbroker -c /opt/../etc/       | ''
          ./conf/broker.conf  | ./config/broker.conf              | names /etc/broker.conf, where
          sh mqbroker -c /etc/broker.conf | sh -c "sh mqbroker -n ns:9876;b:1 -c /etc/broker.conf" | has no -c
          sh mqbroker -c /etc/broker.conf | sh -c "exec sh mqbroker -c '/etc/broker.conf' && x"    | ''
          sh mqbroker -c /etc/broker.conf | [sh, -c, ./mqbroker, -c, /etc/broker.conf]             | has no -c
          sh mqbroker -c /etc | broker -c /opt                    | names /opt/broker.conf, where
          sh mqbroker -c /etc | cp /etc/* . && mqbroker -c /opt   | ''
          """)
  void shouldGuaranteeNothingByAFileThatTheBrokerDoesNotRead(String old, String now, String problem)
      throws IOException {
    write("compose.yaml", COMPOSE.replace(old, now));
    assertProblem(problem);
    assertThat(deployment().flush()).isEqualTo(problem.isEmpty() ? Flush.SYNC : Flush.ASYNC);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /home/other/store          | ''                                             | in /home/rocketmq/store/commitlog, but the volume at /home/other/store
          /home/rocketmq/store | 'user: root'                                   | but the volume at /home/rocketmq/store
          /root                | 'user: "0:0"'                                  | ''
          /opt/store           | 'environment: [JAVA_OPT_EXT=-Duser.home=/opt]' | ''
          /opt/store           | 'environment: {JAVA_OPTS: -Duser.home=/opt}'   | but the volume at /opt/store
          /opt/store           | 'env_file: more.env'                           | ''
          /opt/store           | 'image: somebody/rocketmq'                     | ''
          """)
  void shouldKnowTheHomeOfApachesImage(String volume, String more, String problem)
      throws IOException {
    write("compose.yaml", COMPOSE.replace("/home/rocketmq/store", volume).replace("#b", more));
    assertProblem(problem);
  }

  @Test
  void shouldOnlyNoteThatThereIsNoVolumeAtAll() throws IOException {
    write("compose.yaml", COMPOSE.replace("- store:/home/rocketmq/store", ""));
    assertThat(report().issues()).extracting(LintIssue::severity).containsExactly(Severity.NOTE);
    assertThat(report().cluster().orElseThrow()).contains("when its container is replaced");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          namesrv:9876      | ''                                   | ''                        | has namesrv:9876 for b, but the Compose file has no
          namesrv:9876      | 'container_name: NameSrv'            | ''                        | ''
          namesrv:9876      | 'networks: {default: {aliases: [namesrv]}}' | ''                 | ''
          namesrv:9876      | ''                                   | 'links: ["ns:namesrv"]'   | ''
          namesrv:9876      | ''                                   | 'extra_hosts: [a]'        | ''
          demo-ns-1:9876    | ''                                   | ''                        | ''
          mq.example.com:1  | ''                                   | ''                        | ''
          localhost:9876    | ''                                   | ''                        | own container
          localhost:9876    | ''                                   | 'network_mode: host'      | ''
          ns:19876          | ''                                   | ''                        | between containers ns has the port 9876
          ns:9876           | 'networks: [mq]'                     | ''                        | b and ns share no network
          ns:9876           | ''                                   | 'environment: [NAMESRV_ADDR=x:9876]' | ''
          """)
  void shouldTellNameServersThatTheContainerCannotReach(
      String address, String ofServer, String ofBroker, String problem) throws IOException {
    write("conf/broker.conf", FILE.replace("ns:9876", address));
    write("compose.yaml", COMPOSE.replace("#ns", ofServer).replace("#b", ofBroker));
    assertProblem(problem);
  }

  @Test
  void shouldLetTheCommandOverrideTheNameServersOfTheFile() throws IOException {
    write("compose.yaml", COMPOSE.replace("mqbroker", "mqbroker -n 'ns:9876;ns2:9876'"));
    assertProblem("has ns2:9876 for b");

    write("conf/broker.conf", FILE.replace("ns:", "localhost:"));
    write("compose.yaml", COMPOSE.replace("mqbroker", "mqbroker -n ns:9876"));
    assertProblem("");
  }

  @Test
  void shouldReadAFileThatStandsInTheComposeFile() throws IOException {
    Files.delete(directory.resolve("conf/broker.conf"));
    write(
        "compose.yaml",
        COMPOSE
                .replace("- ./conf/broker.conf:/etc/broker.conf:ro", "")
                .replace("#b", "configs: [{source: mq, target: /etc/broker.conf}]")
            + "configs:\n  mq:\n    content: |\n"
            + FILE.indent(6));
    assertProblem("");
    assertThat(deployment().flush()).isEqualTo(Flush.SYNC);
  }

  @Test
  void shouldDescribeABrokerWithoutAFileOnlyIfItNeedsNone() throws IOException {
    Files.delete(directory.resolve("conf/broker.conf"));
    write("compose.yaml", COMPOSE.replace("- ./conf/broker.conf:/etc/broker.conf:ro", ""));
    assertProblem("where nothing is mounted");

    write("compose.yaml", COMPOSE);
    assertThatThrownBy(this::report).hasMessageContaining("the file that it reads is not at hand");

    write("compose.yaml", COMPOSE.replace("-c /etc/broker.conf", "-n ns:9876"));
    assertProblem("");
    assertThat(report().cluster().orElseThrow()).contains("1 broker, ASYNC_FLUSH");
  }

  @Test
  void shouldTellAPeerThatIsNoServiceBesideOnesThatAre() throws IOException {
    String peers =
        FILE.replace("SYNC_", "ASYNC_")
            + "enableDLegerCommitLog=true\ndLegerGroup=a\ndLegerSelfId=n0\ndLegerPeers=";
    write("conf/broker.conf", peers + "n0-b:40911;n1-ns:40911;n2-c:40911");
    assertProblem("has c:40911 for b");

    write("conf/broker.conf", peers + "n0-x:40911;n1-y:40911;n2-z:40911");
    assertProblem("");
  }

  @ParameterizedTest
  @CsvSource({
    "mqbroker, apache, on the PATH",
    "sh -c \"mqbroker -c /etc/broker.conf\", apache, on the PATH",
    "./mqbroker, apache, ''",
    "mqbroker, somebody, ''"
  })
  void shouldTellACommandThatIsNotFound(String command, String owner, String problem)
      throws IOException {
    write("compose.yaml", COMPOSE.replace("sh mqbroker", command).replace("apache/", owner + "/"));
    assertProblem(problem);
  }

  @ParameterizedTest
  @CsvSource({"store, on the same volume in b and c", "other, ''"})
  void shouldTellTwoContainersByTheirVolumes(String volume, String problem) throws IOException {
    String machine = FILE.replace("ns:", "10.0.0.1:") + "brokerIP1=10.0.0.1\n";
    write("conf/broker.conf", machine);
    write("conf/c.conf", machine.replace("=a", "=c") + "listenPort=10912");
    write(
        "compose.yaml",
        COMPOSE
            + COMPOSE
                .substring(COMPOSE.indexOf("  b:"))
                .replace("  b:", "  c:")
                .replace("conf/broker", "conf/c")
                .replace("- store", "- " + volume));
    assertProblem(problem);
  }

  @Test
  void shouldLeaveOutTheOtherFilesOfAMountedFolder() throws IOException {
    write("conf/sample.conf", "brokerName=sample\nflushDiskType=ASYNC_FLUSH\n");
    assertThat(deployment().flush()).isEqualTo(Flush.ASYNC);

    write("compose.yaml", COMPOSE.replace("./conf/broker.conf:/etc/broker.conf", "./conf:/etc"));
    assertThat(deployment().flush()).isEqualTo(Flush.SYNC);
  }

  @ParameterizedTest
  @CsvSource({"4.9.3, '', 2", "4.9.4, '', 0", "4.9.3, storePathCommitLog=/data/log, 0"})
  void shouldKnowThatOldReleasesKeepTheCommitLogAtHome(String version, String line, int problems)
      throws IOException {
    write("conf/broker.conf", FILE + "storePathRootDir=/data\n" + line);
    write(
        "compose.yaml", COMPOSE.replace("5.3.2", version).replace("/home/rocketmq/store", "/data"));
    assertThat(report().issues().stream().filter(f -> f.key().equals("storePathRootDir")))
        .hasSize(problems);
    assertThat(new Lint(version).check(List.of(directory.resolve("conf"))).getFirst().issues())
        .hasSize(problems / 2);
  }

  @Test
  void shouldTakeEachComposeFileForAVariant() throws IOException {
    write("conf/fast.conf", FILE.replace("SYNC_", "ASYNC_"));
    write("conf/namesrv.conf", "listenPort=9876\nserverWorkerThreads=4\n");
    write("fast.yaml", COMPOSE.replace("conf/broker", "conf/fast"));
    assertThat(new Lint("").check(List.of(directory)))
        .hasSize(2)
        .allSatisfy(report -> assertThat(report.files()).hasSize(2))
        .allSatisfy(report -> assertThat(report.issues()).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "'command: sh mqbroker -n ns:9876', '2 brokers, ASYNC_FLUSH'",
    "'command: sh mqbroker -c /c, volumes: [~/c.conf:/c]', Not all brokers are understood"
  })
  void shouldNotOverlookABrokerBesideOneWithAFile(String service, String message)
      throws IOException {
    write("compose.yaml", COMPOSE + "  c: {<<: *common, %s}".formatted(service));
    assertThat(report().cluster().orElseThrow()).contains(message);
  }

  @Test
  void shouldRunNothingInPlaceOfAServiceThatExtendsAnother() throws IOException {
    write("conf/c.conf", "brokerName=c\nflushDiskType=ASYNC_FLUSH\n");
    write(
        "compose.yaml",
        COMPOSE.replace("./conf/broker.conf:/etc/broker.conf", "./conf:/etc")
            + "  c: {extends: b, command: sh mqbroker -c /etc/c.conf}");
    assertThatThrownBy(this::deployment).hasMessageContainingAll("service c", "compose config");
  }

  @Test
  void shouldTakeTheRoleFromTheVariableOfAScript() throws IOException {
    write("conf/broker.conf", FILE + "brokerRole=SYNC_MASTER");
    write(
        "compose.yaml",
        COMPOSE
            .replace("sh mqbroker", "start.sh mqbroker")
            .replace("#b", "environment: {BROKER_ROLE: ASYNC_MASTER}"));
    assertThat(deployment().topology()).isEqualTo(Topology.SINGLE);
  }

  @Test
  void shouldPreferTheMountedFileOutsideOfAFolderAndSayWhenItGuesses() throws IOException {
    Path deploy = Files.createDirectory(directory.resolve("deploy"));
    write("deploy/compose.yaml", COMPOSE.replace("./conf", "../conf"));
    write("deploy/broker.conf", FILE.replace("=a", "=sample"));
    write("conf/broker.conf", FILE.replace("SYNC_", "ASYNC_"));
    assertThat(Deployment.read(List.of(deploy), "", 0).flush()).isEqualTo(Flush.ASYNC);

    write("deploy/compose.yaml", COMPOSE.replace("./conf", "${DIRECTORY:-.}"));
    assertThat(Deployment.read(List.of(deploy), "", 0).assumptions())
        .satisfiesExactly(
            guess -> assertThat(guess).startsWith("By its name"),
            advice -> assertThat(advice).contains("docker compose config"));
  }

  @Test
  void shouldNotTakeAVolumeWithAVariableForOneThatHoldsEverything() throws IOException {
    write("compose.yaml", COMPOSE.replace("store:/home/rocketmq/store", "a:/opt/${V:-1}/logs"));
    assertThat(report().cluster().orElseThrow()).contains("when its container is replaced");
  }

  @ParameterizedTest
  @CsvSource({"/home/rocketmq/store/b, ''", "/b, The commit log is in /b"})
  void shouldJudgeEachDirectoryOfACommitLog(String second, String problem) throws IOException {
    write("conf/broker.conf", FILE + "storePathCommitLog=/home/rocketmq/store/a," + second);
    assertProblem(problem);
  }

  @Test
  @Timeout(60)
  void shouldReadAMappingThatMergesItself() throws IOException {
    write("compose.yaml", COMPOSE + "  c: &c {<<: [*c, *common]}");
    assertProblem("");
  }

  @Test
  void shouldTellABrokerWithoutACommand() throws IOException {
    String idle = COMPOSE.replace("  b:", "  broker:").replace("command: sh mqbroker", "#");
    write("compose.yaml", idle);
    assertProblem("starts no broker by itself");

    write("compose.yaml", idle.replace("#b", "environment: {NODE_ROLE: broker}"));
    assertProblem("");
  }

  @Test
  void shouldReadAFileThatTheCommandWritesFromAVariable() throws IOException {
    Files.delete(directory.resolve("conf/broker.conf"));
    write(
        "compose.yaml",
        COMPOSE
            .replace("sh mqbroker -c /etc/broker.conf", "sh -c 'echo $$TEXT > f; sh mqbroker -c f'")
            .replace("#b", "environment:\n      TEXT: |\n" + FILE.indent(8)));
    assertThat(deployment().flush()).isEqualTo(Flush.SYNC);
  }
}
