package org.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.campaigns.Testbed;
import org.ordeal.campaigns.reproduce.Candidate;
import org.ordeal.campaigns.reproduce.Frequency;
import org.ordeal.campaigns.reproduce.Reproduction;
import org.ordeal.campaigns.reproduce.ReproductionReport;
import org.ordeal.campaigns.reproduce.Signature;
import org.ordeal.cli.CommandRun;
import org.ordeal.cli.Main;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Role;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.plan.ScheduleFile;

class ReproduceCommandTest {

  private final Schedule schedule =
      new Schedule(
          7,
          20_000,
          List.of(
              new Schedule.Entry(
                  8_000,
                  4_000,
                  "kill",
                  FaultTarget.LEADER,
                  List.of("n1"),
                  Map.of(),
                  new Trigger(Event.LEADER_ELECTED, 1, "g0", 1, 120),
                  List.of(Role.LEADER),
                  SampleFaults.traits("kill", Map.of()),
                  List.of())));

  private final ReproductionReport report =
      new ReproductionReport(
          RunSpec.of("durability")
              .withCluster(
                  Servers.of(Topology.DLEDGER, Flush.SYNC)
                      .withNameServers(1)
                      .withNodes(3)
                      .withProperties(Map.of("maxMessageSize", "65536")))
              .withLoad(
                  new LoadSpec(
                      "durability",
                      Duration.ofSeconds(20),
                      300,
                      1,
                      new LoadShape(null, 2, 4096, null),
                      false))
              .withRequirement(Requirement.KEEPS)
              .withSeed(7)
              .withSchedule(schedule),
          new Signature("lost"),
          new Reproduction(
              new Candidate(schedule, 3, 1, 300),
              new Frequency(3, 5),
              new Frequency(17, 20),
              21.4,
              41,
              2,
              true));

  @Test
  void shouldRefuseOptionsThatWouldHaveNoEffect() {

    CommandRun recorded = CommandRun.of("dev", "record", "answers", "--json");
    assertThat(recorded.code()).isEqualTo(64);
    assertThat(recorded.output()).contains("--json cannot be recorded");
  }

  @Test
  void shouldSayHowOftenWhatFails() {
    assertThat(report.line())
        .isEqualTo(
            "`kill:leader` 120 ms after the first acknowledgement since the first election:"
                + " fails in 17 of 20 fresh runs (95 %: 0.62 to 0.97), 21 s a run");
  }

  @Test
  void shouldWriteACommandThatRunsTheSchedule(@TempDir Path directory) throws Exception {
    String page = Files.readString(report.write(directory));
    String command =
        page.lines().filter(line -> line.startsWith("ordeal run ")).findFirst().orElseThrow();

    String[] args = (command + " --dry-run").split(" ");
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();

    int code =
        Main.execute(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            Arrays.copyOfRange(args, 1, args.length));

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString()).isEqualTo(ScheduleFile.text(schedule));
  }

  /** The schedule of a second round has the seed 2, with which a run leaves features out. */
  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "pop,timers")
  void shouldRunTheFeaturesAndTheSeedThatFailed(
      @Nullable String features, @TempDir Path directory) {
    RunSpec failed =
        SpecFile.defaults()
            .withLoad(
                new LoadSpec(
                    "application",
                    Duration.ofSeconds(20),
                    null,
                    null,
                    new LoadShape(null, 2, 4096, features),
                    false));
    Candidate second = new Candidate(new Schedule(2, 20_000, schedule.faults()), 3, 1, 50);
    Frequency always = new Frequency(3, 3);
    Path page =
        new ReproductionReport(
                failed,
                new Signature("lost"),
                new Reproduction(second, always, always, 1, 6, 0, true))
            .write(directory);
    Path file = directory.resolve("repro.json");

    assertThat(page).content().contains("\nordeal run --spec " + file + "\n");
    assertThat(SpecFile.read(file)).isEqualTo(second.of(failed));
    assertThat(Testbed.plan(SpecFile.read(file)).workload().features())
        .isEqualTo(Testbed.plan(failed).workload().features())
        .contains("timers");
    assertThat(CommandRun.of("run", "--spec=" + file, "--dry-run").output()).contains("seed 1,");
  }
}
