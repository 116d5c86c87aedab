package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.campaigns.Output;
import org.ordeal.campaigns.Testbed;
import org.ordeal.campaigns.gate.Gate.RuleResult;
import org.ordeal.campaigns.gate.Gate.Status;
import org.ordeal.detection.ForkSet.Fork;
import org.ordeal.detection.Scoreboard.ForkOutcome;
import org.ordeal.detection.Scoreboard.ForkTry;
import org.ordeal.runner.run.Interruption;

class ScoreboardTest {
  @TempDir private Path directory;
  private final List<String> gated = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"FAIL, CAUGHT, FALSE_ALARM", "KNOWN, MISSED, QUIET", "UNMET, UNDECIDED, UNDECIDED"})
  void shouldTakeOnlyAFailureForACatch(Status status, ForkOutcome bug, ForkOutcome control)
      throws InterruptedException {
    Fork unchanged = new Fork("unchanged", "", List.of(), List.of(), null);

    assertThat(score("1", status, fork("early", 1), unchanged)).containsExactly(bug, control);
  }

  @Test
  void shouldContinueAndTakeAnInterruptionForNoTry() throws InterruptedException {
    score("1", Status.FAIL, fork("early", 1));
    assertThatThrownBy(
            () ->
                board("1")
                    .score(
                        "5",
                        List.of(fork("late", 2)),
                        (_, _) -> {
                          throw new InterruptedException();
                        }))
        .isInstanceOf(InterruptedException.class);

    assertThat(score("1", Status.FAIL, fork("early", 1), fork("late", 2))).hasSize(2);
    assertThat(gated).containsExactly("early", "late");
    assertThat(board("1").firstTry("5", fork("late", 2)).outcome()).isEqualTo(ForkOutcome.CAUGHT);
  }

  @Test
  void shouldKeepTheFirstTryWhateverLaterBuildsFindUnderWhateverName() throws InterruptedException {
    score("1", Status.KNOWN, fork("early", 1));

    assertThat(score("2", Status.FAIL, fork("early", 1), fork("renamed", 1)))
        .containsOnly(ForkOutcome.CAUGHT);
    assertThat(board("2").firstTry("5", fork("renamed", 1)).outcome())
        .isEqualTo(ForkOutcome.MISSED);
  }

  private List<ForkOutcome> score(String build, Status status, Fork... forks)
      throws InterruptedException {
    return board(build)
        .score(
            "5",
            List.of(forks),
            (fork, work) -> {
              gated.add(fork.name());
              assertThat(directory.relativize(work).toString()).doesNotContain(fork.name());
              return List.of(new RuleResult(1, status, "A result.", null));
            })
        .stream()
        .map(ForkTry::outcome)
        .toList();
  }

  private Scoreboard board(String build) {
    Output silent =
        new Output() {
          @Override
          public void log(String line) {}

          @Override
          public void result(String line) {}
        };
    return new Scoreboard(directory, build, new Testbed(silent, new Interruption()));
  }

  private static Fork fork(String name, int line) {
    return new Fork(name, "", List.of(new ForkRule("A", "b", "line", line, "")), List.of(), null);
  }
}
