package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.Systems;
import org.ordeal.model.configuration.SystemTraits.Lineage;

/** The commands plan by what a system declares, and download nothing for that. */
class DeclaredSystemsTest {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @ParameterizedTest
  @CsvSource({
    "image:apache/rocketmq:5.5.0, controller, partition:leader, 24000",
    "dist:BUILD,                  controller, partition:leader, 24000",
    "image:example/fork:1,        dledger,    pause:leader,     10000",
  })
  void shouldPlanTheSameFaultsForEveryBuildOfApache(
      String system, String topology, String fault, String millis, @TempDir Path build)
      throws IOException {
    Files.createFile(Files.createDirectory(build.resolve("lib")).resolve("namesrv-broker.jar"));
    String plan = plan(system.replace("BUILD", build.toString()), topology, fault);

    assertThat(plan).isEqualTo(plan("rocketmq:5.5.0", topology, fault)).contains(millis);
    assertThat(plan("exec:true", topology, fault)).isNotEqualTo(plan);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run durability --topology dleger | There is no topology called 'dleger'. Did you mean dledger?",
        "run durability --flush asnyc | There is no flush mode called 'asnyc'. Did you mean async?",
        "run durability --require keep | There is no requirement called 'keep'. Did you mean keeps?",
        "matrix --topology single,sync-mastr | There is no topology called 'sync-mastr'. Did you mean sync-master",
        "cluster up --flush synk | There is no flush mode called 'synk'.",
      })
  void shouldRefuseAnUnknownNameWithASuggestion(String command, String message) {
    assertThat(execute(command)).isEqualTo(64);
    assertThat(err.toString()).startsWith("ordeal: " + message);
  }

  @ParameterizedTest
  @CsvSource({
    "reference, REFERENCE, 'reference broker, not Apache RocketMQ'",
    "rocketmq:9.9.9, APACHE, Apache RocketMQ 9.9.9",
    "image:no/such:1, APACHE, no/such:1",
    "exec:./no-such-broker, UNDECLARED, ./no-such-broker"
  })
  void shouldDeclareTraitsFromTheNameAlone(String system, Lineage lineage, String title) {
    assertThat(Systems.traits(system).lineage()).isEqualTo(lineage);
    assertThat(Systems.traits(system).title()).contains(title);
  }

  /** Returns the schedule that a dry run prints. */
  private String plan(String system, String topology, String fault) {
    out.getBuffer().setLength(0);
    String command =
        "run durability --system %s --topology %s --hardened --faults %s --seed 1 --dry-run"
            .formatted(system, topology, fault);
    assertThat(execute(command)).as(err::toString).isZero();
    return out.toString().substring(out.toString().indexOf('{'));
  }

  private int execute(String command) {
    return Main.execute(new PrintWriter(out, true), new PrintWriter(err, true), command.split(" "));
  }
}
