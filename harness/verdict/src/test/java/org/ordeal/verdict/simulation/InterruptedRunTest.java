package org.ordeal.verdict.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Operation;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistoryReader;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.Judge;

/**
 * Cuts the histories of passing runs, as an interruption does, and judges them without their
 * evidence. {@code ordeal.seed} chooses other cuts and other runs of the model.
 */
@Tag("generated")
class InterruptedRunTest {
  private static final boolean EXHAUSTIVE = Boolean.getBoolean("ordeal.exhaustive");
  private static final long SEED = Long.getLong("ordeal.seed", 1);
  private static final int CUTS = Integer.getInteger("ordeal.cuts", EXHAUSTIVE ? 100 : 10);
  private static final int MODEL_RUNS = Integer.getInteger("ordeal.runs", EXHAUSTIVE ? 30 : 2);

  /** Apache's 5.1.1 in the simulation. Its controller mode may lose messages, and loses 126. */
  private static final String FAIL_OVER = "resources/org/ordeal/verdict/runs/simulated-fail-over";

  @TempDir private Path scratch;

  @ParameterizedTest
  @ValueSource(strings = {FAIL_OVER, "runs/waived-fail-over", "runs/waived-power-loss"})
  void shouldNeverFailAStoredRunThatPassed(String name) throws IOException {
    assertUnknownAtAnyMoment(stored(name));
  }

  @Test
  void shouldNeverFailASoundRunOfTheModel() throws IOException {
    for (long seed = SEED; seed < SEED + MODEL_RUNS; seed++) {
      RunDirectory run = new RunDirectory(scratch.resolve("seed-" + seed));
      assertThat(Simulation.run(Scenario.of(seed, Bug.NONE), run)).isEmpty();
      assertUnknownAtAnyMoment(run);
    }
  }

  @Test
  void shouldListTheFaultsThatHadBegun() throws IOException {
    RunDirectory run = stored(FAIL_OVER);
    List<Operation> lines = lines(run);
    FaultRecord injected = run.evidence().orElseThrow().faults().getFirst();

    Results results = interrupted(run, lines.subList(0, lines.size() - 10));

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.faults())
        .hasSameSizeAs(run.evidence().orElseThrow().faults())
        .first()
        .returns(injected.fault(), FaultRecord::fault)
        .returns(injected.nodes(), FaultRecord::nodes)
        .matches(injected::overlaps);
  }

  @Test
  void shouldStillFailForAProvenViolation() throws IOException {
    RunDirectory run = stored("findings/separated-master");
    List<Operation> lines = lines(run);

    Results results = interrupted(run, lines.subList(0, lines.size() - 10));

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.FAIL);
  }

  private static RunDirectory stored(String name) {
    return RunDirectory.existing(Path.of("src/test", name));
  }

  /** Half of the cuts lie just behind a change of a fault, a role or a log. */
  private void assertUnknownAtAnyMoment(RunDirectory run) throws IOException {
    List<Operation> lines = lines(run);
    List<Operation> turns = lines.stream().filter(InterruptedRunTest::isTurn).toList();
    Random random = new Random(SEED);
    TreeSet<Integer> cuts = new TreeSet<>();
    for (int i = 0; i < CUTS; i++) {
      int cut =
          i % 2 == 0 || turns.isEmpty()
              ? random.nextInt(lines.size())
              : (int) turns.get(random.nextInt(turns.size())).index() + random.nextInt(20);
      cuts.add(Math.min(cut, lines.size()));
    }
    for (int cut : cuts) {
      Results results = interrupted(run, lines.subList(0, cut));
      assertThat(results.verdict())
          .as("%s, cut at line %d of %d: %s", run.path(), cut, lines.size(), results.reason())
          .isEqualTo(Verdict.UNKNOWN);
    }
  }

  private static boolean isTurn(Operation line) {
    return line.byNemesis()
        && switch (ClusterEvent.of(line)) {
          case FaultChanged _, RoleChanged _ -> true;
          case LogRead read -> read.afterLoss();
          default -> false;
        };
  }

  private static List<Operation> lines(RunDirectory run) throws IOException {
    List<Operation> lines = new ArrayList<>();
    HistoryReader.readAll(HistorySource.of(run.history()), (line, _) -> lines.add(line));
    return lines;
  }

  private Results interrupted(RunDirectory run, List<Operation> recorded) throws IOException {
    RunDirectory left = new RunDirectory(Files.createTempDirectory(scratch, "interrupted"));
    Files.copy(run.file("run.json"), left.file("run.json"));
    return Judge.of(left, HistoryChecks.byName(), History.of(recorded.iterator()))
        .judge(CheckBudget.standard());
  }
}
