package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.campaigns.Trials;
import org.ordeal.campaigns.reproduce.KnownBug;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.ScheduleFile;

class KnownBugCommandsTest {

  static Stream<KnownBug> bugs() {
    return KnownBug.all().stream().filter(bug -> bug.symptom() instanceof KnownBug.FailedRun);
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void shouldPrintACommandThatDrawsTheScheduleOfTheBug(KnownBug bug) {
    RunSpec spec = ((KnownBug.FailedRun) bug.symptom()).spec().withSystem(bug.broken());
    String words = bug.command().replace("'", "").replaceFirst("ordeal ", "");

    assertThat(CommandRun.of((words + " --dry-run").split(" ")).output())
        .startsWith(ScheduleFile.text(Trials.plan(spec).schedule()));
  }
}
