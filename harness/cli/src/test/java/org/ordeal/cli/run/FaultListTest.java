package org.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.suite.events.TestEvent;

/** All commands take their names of faults from one list. */
class FaultListTest {
  static List<String> names() {
    return FaultCatalogue.ofClassPath().names();
  }

  @ParameterizedTest
  @MethodSource("names")
  void shouldKnowEveryNameEverywhere(String name) {
    assertThat(CommandRun.of("help", "faults", name).code()).isZero();
    assertThat(TestEvent.parse(name)).hasToString(name);
    CommandRun run = CommandRun.of("run", "--faults", name, "--seed=1", "--dry-run");
    assertThat(run.output()).doesNotContain("There is no fault", "cannot be one step");
    assertThat(run.code()).isNotEqualTo(70);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    run durability --faults kill-ahead                  | 0  | leader-ahead
    run durability --faults stale-replica,pause         | 0  | "pause"
    run durability --faults cut-off --topology single   | 0  | blackhole
    test --events kill-ahead,pause:follower,kill:master | 0  | master killed
    run --faults kill-ahead --topology single           | 64 | needs 2 brokers
    run --faults kill-ahead:all                         | 64 | only its name
    run --faults kill-ahead,mixed                       | 64 | round of its own
    run --faults kill-ahead,pause --rounds 1            | 64 | would leave out
    run --faults program-kill                           | 64 | needs your program
    run --faults kill-ahed                              | 64 | Did you mean kill-ahead
    test --events kill-ahed                             | 64 | Did you mean kill-ahead
    """)
  void shouldPlanACompoundFaultOrSayWhyNot(String command, int code, String text) {
    CommandRun run = CommandRun.of((command + " --dry-run").split(" "));

    assertThat(run.code()).as(run.output()).isEqualTo(code);
    assertThat(run.output()).contains(text);
  }
}
