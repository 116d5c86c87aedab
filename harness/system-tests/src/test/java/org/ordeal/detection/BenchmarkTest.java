package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.campaigns.Job;
import org.ordeal.campaigns.Output;
import org.ordeal.campaigns.Testbed;
import org.ordeal.history.Verdict;
import org.ordeal.runner.run.Interruption;

class BenchmarkTest {

  @TempDir private Path directory;
  private final List<String> ran = new ArrayList<>();

  private static Subject subject(String id, String... anomalies) {

    return new Subject(
        id,
        "It loses messages.",
        "",
        List.of(anomalies),
        List.of(),
        new Subject.Code(List.of(), ""),
        null);
  }

  private Benchmark benchmark(String build, DetectionOutcome... outcomes) {
    return benchmark(() -> build, outcomes);
  }

  private Benchmark benchmark(Supplier<String> build, DetectionOutcome... outcomes) {
    return new Benchmark(
        directory,
        build,
        (subject, seed, digest, ended) ->
            Job.of(
                "",
                seed,
                () -> {
                  ran.add(subject.id() + seed);
                  DetectionOutcome outcome = outcomes[(int) seed - 1];
                  return ended.apply(
                      new Trial(
                          subject.id(),
                          Mode.DIRECTED,
                          seed,
                          digest,
                          outcome,
                          List.of(),
                          1,
                          2,
                          "run"));
                }),
        new Testbed(
            new Output() {
              @Override
              public void log(String line) {}

              @Override
              public void result(String text) {}
            },
            new Interruption()));
  }

  @Test
  void shouldNotKeepARunDuringWhichTheBuildChanged() {
    Benchmark benchmark =
        benchmark(() -> "after %d runs".formatted(ran.size()), DetectionOutcome.CAUGHT);
    assertThatThrownBy(() -> benchmark.of(subject("m", "lost"), 1))
        .hasMessageContaining("built anew");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void shouldStopAtTheFirstCatchAndGoOnWhereItWasInterrupted() throws Exception {
    Subject mutant = subject("m", "lost");
    DetectionOutcome[] outcomes = {
      DetectionOutcome.SURVIVED, DetectionOutcome.CAUGHT, DetectionOutcome.VOID
    };

    assertThat(benchmark("a", outcomes).of(mutant, 1)).hasSize(1);
    List<Trial> trials = benchmark("a", outcomes).of(mutant, 3);

    assertThat(ran).containsExactly("m1", "m2");
    assertThat(new Score(mutant, trials).outcome()).isEqualTo(DetectionOutcome.CAUGHT);
    assertThat(Score.table(List.of(new Score(mutant, trials)))).contains("| caught |", "| 2 | 4 |");

    // What another build has shown is no evidence of this one.
    benchmark("b", outcomes).of(mutant, 3);
    assertThat(ran).containsExactly("m1", "m2", "m1", "m2");
  }

  @Test
  void shouldRepeatWhatProvedNothing() throws Exception {
    assertThat(benchmark("a", DetectionOutcome.VOID).of(subject("m", "lost"), 1)).hasSize(1);
    assertThat(ran).containsExactly("m1", "m1", "m1");
    benchmark("a", DetectionOutcome.CAUGHT).of(subject("m", "lost"), 1);
    assertThat(ran).hasSize(4);
  }

  @Test
  void shouldCountTheWorstRunOfAControl() throws Exception {
    Subject control = subject("c");
    List<Trial> trials =
        benchmark("a", DetectionOutcome.QUIET, DetectionOutcome.FALSE_ALARM, DetectionOutcome.QUIET)
            .of(control, 3);
    assertThat(trials).hasSize(3);
    assertThat(new Score(control, trials).outcome()).isEqualTo(DetectionOutcome.FALSE_ALARM);
    assertThat(new Score(control, trials).good()).isFalse();
  }

  /** Runs that proved nothing are no quiet ones. */
  @ParameterizedTest
  @CsvSource({"QUIET, true", "VOID, false"})
  void shouldCallAControlQuietOnlyIfAllItsRunsAre(DetectionOutcome last, boolean good)
      throws Exception {
    Subject control = subject("c");
    List<Trial> trials = benchmark("a", DetectionOutcome.QUIET, last, last, last).of(control, 2);
    assertThat(new Score(control, trials).good()).isEqualTo(good);
  }

  @ParameterizedTest
  @CsvSource({
    "FAIL, lost, 5, caught",
    "FAIL, duplicate, 5, caught by another",
    "PASS, '', 5, survived",
    "PASS, '', 0, not reached",
    "UNKNOWN, '', 5, void",
    "FAIL, lost, 0, false alarm"
  })
  void shouldTellABlindCheckFromAWeakWorkload(
      Verdict verdict, String found, long reached, String outcome) {
    assertThat(
            DetectionOutcome.of(subject("m", "lost"), verdict, found.equals("lost"), reached)
                .describe())
        .isEqualTo(outcome);
  }

  /** Searches with steps of a minute each. */
  private List<Trial> blind(String build, int minutes, DetectionOutcome... outcomes)
      throws InterruptedException {
    return benchmark(build)
        .blind(
            subject("m", "lost"),
            Duration.ofMinutes(minutes),
            (subject, step, digest, _) -> {
              ran.add(build + step);
              DetectionOutcome outcome = outcomes[(int) step - 1];
              return new Trial(
                  subject.id(), Mode.BLIND, step, digest, outcome, List.of(), 1, 60, "run");
            });
  }

  @Test
  void shouldSearchBlindWithinItsTimeAndGoOnWhereItStopped() throws Exception {
    DetectionOutcome[] outcomes = {
      DetectionOutcome.VOID, DetectionOutcome.SURVIVED, DetectionOutcome.CAUGHT
    };

    assertThat(blind("a", 2, outcomes)).hasSize(2);
    assertThat(blind("a", 9, outcomes)).hasSize(3);
    assertThat(blind("a", 1, outcomes)).hasSize(1);
    assertThat(ran).containsExactly("a1", "a2", "a3");
  }

  @Test
  void shouldKeepTheFirstTryWhateverLaterBuildsFind() throws Exception {
    List<Trial> first = blind("a", 1, DetectionOutcome.NOT_REACHED);
    blind("b", 5, DetectionOutcome.NOT_REACHED, DetectionOutcome.CAUGHT);

    assertThat(benchmark("b").firstTry(subject("m", "lost"))).isEqualTo(first);
  }

  @Test
  void shouldGiveBlindCommandsNothingOfAMutant() {
    assertThat(LongStream.rangeClosed(1, 9).mapToObj(BlindRuns::command).toList())
        .doesNotHaveDuplicates()
        .allMatch(
            words ->
                words.stream()
                    .filter(w -> w.startsWith("-"))
                    .allMatch(Set.of("--seed", "--fail-fast")::contains));
  }

  @Test
  void shouldHaveAnOutcomeForEachCase() {
    assertThat(Arrays.stream(DetectionOutcome.values()).map(DetectionOutcome::describe))
        .doesNotHaveDuplicates();
  }

  @Test
  void shouldNotCountAStoredCatchThatNeededMoreTime() throws Exception {
    blind("a", 1, DetectionOutcome.CAUGHT);

    assertThat(
            benchmark("a")
                .blind(
                    subject("m", "lost"),
                    Duration.ofSeconds(30),
                    (_, _, _, _) -> {
                      throw new AssertionError();
                    }))
        .isEmpty();
  }
}
