package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.cli.Main;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.SpecFile;

/**
 * Each mutant guards a check: it is caught on a real cluster, by an anomaly that names its bug.
 * Without this a pass would mean nothing. {@code -Dordeal.mutants=all} runs every mutant that has a
 * specification, and the controls; names separated by commas run those.
 */
class DetectionChaosIT {

  /** On a busy machine a leader may be deposed before the fault is active. */
  private static final int SEEDS = 4;

  @TempDir private Path directory;

  static Stream<String> subjects() {
    String names = System.getProperty("ordeal.mutants", "ack-before-fsync,stale-leader");
    return names.equals("all")
        ? Subjects.all().stream().filter(subject -> subject.run() != null).map(Subject::id)
        : Stream.of(names.split(",", -1));
  }

  static RunSpec request(Subject subject, long seed) {
    RunSpec run = Objects.requireNonNull(subject.run());
    Schedule timed = run.faults().schedule();
    if (timed != null) {
      run = run.withSchedule(new Schedule(seed, timed.durationMillis(), timed.faults()));
    }
    return run.withSystem("mutant:" + subject.id()).withSeed(seed);
  }

  /** Figures fail no run. A mutant must exceed a limit that is far above the sound broker's. */
  private static boolean shows(Results results, Subject mutant) {
    for (var limit :
        Map.of(DeliveryFigures.Figure.REPEATS, 25, DeliveryFigures.Figure.FRESH_WAIT, 8_000)
            .entrySet()) {
      if (mutant.anomalies().contains(limit.getKey().label())) {
        return results.deliveries().worst(limit.getKey()).orElse(0) > limit.getValue();
      }
    }
    return results.verdict() == Verdict.FAIL
        && mutant.anomalies().stream().anyMatch(results.violations()::contains);
  }

  @ParameterizedTest
  @MethodSource("subjects")
  void shouldCatchAMutantAndPassAControl(String name) throws IOException {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
    Subject subject = Subjects.named(name);
    StringBuilder output = new StringBuilder();
    boolean shown = false;

    for (int seed = 1; seed <= SEEDS && !shown; seed++) {
      Path spec = directory.resolve("spec.json");
      SpecFile.write(spec, request(subject, seed));
      CommandRun command =
          CommandRun.of("run", "--verbose", "--spec=" + spec, "--store=" + directory);
      output.append(command.output());
      assertThat(command.code()).as(command.output()).isBetween(0, 2);
      RunDirectory run = new RunDirectory(directory.resolve("latest").toRealPath());
      Results results = run.readResults();

      if (results.verdict() == Verdict.FAIL) {
        try (var counters =
            Files.find(run.path(), 6, (file, _) -> file.endsWith(MutantSystem.COUNTER))) {
          assertThat(counters)
              .as("wrong code ran: %s", output)
              .anySatisfy(file -> assertThat(file).binaryContent().isNotEqualTo(new byte[8]));
        }
      }
      boolean control = subject.anomalies().isEmpty();
      shown = control ? results.verdict() == Verdict.PASS : shows(results, subject);
    }

    assertThat(shown).as("%s", output).isTrue();
  }

  @ParameterizedTest
  @EnabledIfSystemProperty(
      named = "ordeal.scenarios",
      matches = "full",
      disabledReason = "It takes minutes: give -Dordeal.scenarios=full.")
  @CsvSource({
    "followers-keep-deleted-queues, restarts/created-again",
    "expired-queue-forgotten, retention/whole-queue",
    "held-pull-misses-arrival, races/pull-and-send",
    "concurrent-commits-overwrite, races/commits",
    "lease-not-renewed, leases/lock-renewed",
    "reconnected-consumer-listed-twice, clients/connected-twice"
  })
  void shouldCatchAMutantByACaseOfConformance(String mutant, String id) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);

    int code =
        Main.execute(
            out,
            out,
            "conformance",
            "--system=mutant:" + mutant,
            "--case=" + id,
            "--store=" + directory);

    // A race may be lost in a minority of the tries.
    assertThat(code).as(output.toString()).isBetween(1, id.startsWith("races/") ? 2 : 1);
    assertThat(output.toString()).containsPattern("answer \\d+, ");
  }

  @ParameterizedTest
  @EnabledIfSystemProperty(
      named = "ordeal.scenarios",
      matches = "full",
      disabledReason = "It takes minutes: give -Dordeal.scenarios=full.")
  @CsvSource({"fsync-error-ignored", "ack-before-fsync", "disk-full-until-restart"})
  void shouldCatchAMutantByASequenceUnderFaultsOfDisks(String mutant) {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);

    int code =
        Main.execute(
            out,
            out,
            "conformance",
            "--system=mutant:" + mutant,
            "--area=sequences",
            "--store=" + directory);

    assertThat(code).as(output.toString()).isOne();
  }
}
