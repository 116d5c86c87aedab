package org.ordeal.cli.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.cli.Main;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.cluster.wire.LenientJson;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.conformance.CaseFiles;
import org.ordeal.conformance.ConformanceCase;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.conformance.RecordedAnswers;
import org.ordeal.conformance.Target;
import org.ordeal.conformance.Targets;
import org.ordeal.model.failure.ExitCode;

/**
 * The command against the reference broker and the versions that were recorded. The areas that take
 * minutes need {@code -Dordeal.scenarios=full}.
 */
public class ConformanceChaosIT {

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"reference", "rocketmq:5.1.0", "rocketmq:5.5.0"})
  void shouldFindNoDifference(String system) {
    assumeThat(ReferenceProvider.home().resolve("reference-broker/target/lib"))
        .as("the reference broker must be packaged: mvn package -pl reference-broker")
        .isDirectory();
    boolean full = "full".equals(System.getProperty("ordeal.scenarios"));
    assumeThat(full || system.equals("reference"))
        .as("Each release of Apache takes minutes more: give -Dordeal.scenarios=full.")
        .isTrue();
    // ConformanceSuiteChaosIT has compared the other areas of the reference broker.
    CommandRun run = full ? conformance(system) : conformance(system, "--area=mqadmin");

    if (run.code() == ExitCode.INCONCLUSIVE.number()) {
      // On a busy machine, a case may have been too slow beside the others. Alone it must pass.
      assertThat(failures(run.output())).doesNotContain("unrecorded");
      run =
          conformance(
              system,
              run.output()
                  .lines()
                  .filter(line -> line.startsWith("flaky "))
                  .map(
                      line ->
                          line.replaceFirst("flaky +", "--case=").replaceFirst(" \\(like .*", ""))
                  .toArray(String[]::new));
    }
    assertThat(run.code()).as(failures(run.output())).isZero();
  }

  @Test
  void shouldRecordTheCommittedAnswersAgainUnderAnotherClusterName() throws IOException {
    Path answers = Files.createDirectory(directory.resolve("answers"));
    CommandRun run =
        CommandRun.of(
            "dev",
            "record",
            // Other tests have made the start-up cache of this release.
            "--system=rocketmq:5.5.1",
            "--store=" + directory,
            "--area=topics,reply",
            "--property=brokerClusterName=Other",
            answers.toString());

    assertThat(run.code()).as(run.output()).isZero();
    for (String area : List.of("topics", "reply")) {
      RecordedAnswers again = RecordedAnswers.read(answers, area);
      RecordedAnswers committed = RecordedAnswers.of(area);
      for (ConformanceCase each : CaseFiles.area(area).cases()) {
        assertThat(again.of(each).get("5.5.1"))
            .as(each.id())
            .isNotNull()
            .isEqualTo(committed.of(each).get("5.5.1"));
      }
    }
  }

  private CommandRun conformance(String system, String... options) {
    List<String> args =
        new ArrayList<>(
            List.of("conformance", "--system", system, "--store", directory.toString()));
    args.addAll(List.of(options));
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    int code = Main.execute(out, out, args.toArray(String[]::new));
    return new CommandRun(code, output.toString());
  }

  @Test
  void shouldLeaveNoBrokerBehindInTheNameServer() throws Exception {
    try (RunningCluster cluster =
        Targets.launch(
            Systems.resolve("rocketmq:5.1.0", line -> {}), Map.of(), directory, line -> {})) {
      Target target = Targets.of(cluster);

      ConformanceSuite.of(List.of("nameserver")).run(target, result -> {});

      // The NameServer forgets the brokers of a closed connection a little later.
      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(() -> assertThat(clusters(target)).containsOnlyKeys(target.clusterName()));
    }
  }

  private static Map<String, Object> clusters(Target target) throws IOException {
    WireCommand answer =
        WireConnection.call(
            WireEndpoint.plain(target.nameServer()),
            RequestCode.GET_BROKER_CLUSTER_INFO,
            Map.of(),
            new byte[0],
            Duration.ofSeconds(10));
    return CaseFiles.map(CaseFiles.map(LenientJson.parse(answer.text())).get("clusterAddrTable"));
  }

  /** Leaves out the hundreds of cases that passed: reports of a build cut long messages. */
  private static String failures(String output) {
    return output
        .lines()
        .filter(line -> !line.matches("(same|chosen) .*"))
        .collect(Collectors.joining("\n"));
  }
}
