package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.failure.UsageException;

/** Tests which services of a Compose file count as brokers, and which files as theirs. */
class LintComposeServicesTest extends ComposeFolder {

  @ParameterizedTest
  @CsvSource({
    "init, sh mqadmin updateTopic -b rmqbroker:10911",
    "broker-files, chown 3000 /store",
    "proxy, wait-for mqbroker:10911"
  })
  void shouldNotTakeAHelperForABroker(String name, String command) throws IOException {
    write("compose.yaml", COMPOSE + "  %s: {<<: *common, command: '%s'}".formatted(name, command));
    assertThat(deployment().sizes()).containsExactly(1);
  }

  @Test
  void shouldNotTakeAnotherProductForRocketmq() throws IOException {
    Files.delete(directory.resolve("conf/broker.conf"));
    write(
        "compose.yaml",
        "kind: Pod\nspec: {containers: [{name: broker, image: kafka, env: [{name: BROKER_ID, value: 1}]}]}");
    assertThatThrownBy(this::report).isInstanceOf(UsageException.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"cat >> f | brokerName=$HOST\\nbrokerId=0", "cat > p.json | {\"port\": $PORT}"})
  void shouldNotTakeEveryHereDocumentForABroker(String writer, String text) throws IOException {
    String script =
        "%s <<EOF\n%s\nEOF\nsh mqbroker -c f".formatted(writer, text.replace("\\n", "\n"));
    write(
        "compose.yaml",
        COMPOSE
            .replace("  b:", "  broker:")
            .replace(
                "sh mqbroker -c /etc/broker.conf",
                "\n    - sh\n    - -c\n    - |\n" + script.indent(6)));
    assertThat(deployment().flush()).isEqualTo(Flush.SYNC);
  }

  @Test
  void shouldFollowTheFileOfAController() throws IOException {
    write("conf/c.conf", "controllerStorePath=/c\nenableElectUncleanMaster=true");
    write(
        "compose.yaml",
        COMPOSE
            + "  c: {<<: *common, command: sh mqcontroller -c /c/c.conf, volumes: ['./conf:/c']}");
    assertThat(
            Deployment.read(List.of(directory.resolve("compose.yaml")), "", 0)
                .master()
                .controllers())
        .containsEntry("enableElectUncleanMaster", "true");
  }

  @Test
  void shouldKeepASlaveWithEachVariantOfItsMaster() throws IOException {
    write("conf/slave.conf", "brokerName=a\nbrokerId=1\nbrokerRole=SLAVE");
    write("conf/fast.conf", FILE.replace("SYNC_", "ASYNC_"));
    String slave =
        "  s: {<<: *common, command: sh mqbroker -c /s, volumes: ['./conf/slave.conf:/s']}";
    for (String more : List.of("", slave)) {
      write("compose.yaml", COMPOSE + more);
      write("fast.yaml", COMPOSE.replace("conf/broker", "conf/fast") + more);
      assertThat(new Lint("").check(List.of(directory)))
          .hasSize(2)
          .allSatisfy(report -> assertThat(report.sources()).hasSize(3));
    }
  }

  @Test
  void shouldKeepTheFileThatAScriptOfAnotherServiceMayRead() throws IOException {
    write("conf/c.conf", "brokerName=c\nflushDiskType=ASYNC_FLUSH\n");
    write(
        "compose.yaml",
        COMPOSE.replace("./conf/broker.conf:/etc/broker.conf", "./conf:/etc")
            + "  c: {<<: *common, command: sh start.sh, volumes: ['./conf:/etc']}");
    assertThat(deployment().flush()).isEqualTo(Flush.ASYNC);
  }

  @Test
  void shouldNotGiveABrokerTheFileOfAnother() throws IOException {
    write(
        "compose.yaml",
        COMPOSE
            + "  c: {<<: *common, command: sh mqbroker -c /c, volumes: ['/srv/c/broker.conf:/c']}");
    assertProblem("the file that it reads is not at hand");

    Files.delete(directory.resolve("compose.yaml"));
    Files.createDirectory(directory.resolve("dev"));
    write("dev/compose.yaml", COMPOSE.replace("- ./conf/broker.conf:/etc/broker.conf:ro", ""));
    assertProblem("it reads none of these files");
  }

  @Test
  void shouldLetAnOverrideOrAnEntryPointAddTheFile() throws IOException {
    String bare = COMPOSE.replace(" -c /etc/broker.conf", "");
    write("compose.yaml", bare.replace("sh mqbroker", "mqbroker").replace("apache/", "corp/"));
    assertProblem("");

    write("compose.yaml", bare);
    assertProblem("has no -c");
    write("compose.override.yaml", "services: {b: {command: sh mqbroker -c /etc/broker.conf}}");
    assertProblem("");
  }
}
