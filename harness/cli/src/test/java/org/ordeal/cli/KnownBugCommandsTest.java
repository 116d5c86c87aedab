package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.findings.KnownDefects;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.suite.Testbed;

class KnownBugCommandsTest {

  static Stream<String> bugs() {
    return KnownDefects.all().stream()
        .filter(one -> one.analysis().run() != null)
        .map(one -> one.id());
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void shouldPlanTheRunOfADefectByItsId(String id) {
    RunSpec spec = KnownDefects.run(id);

    assertThat(CommandRun.of("run", "--spec", "defect:" + id, "--dry-run").output())
        .startsWith(ScheduleFile.text(Testbed.plan(spec).schedule()));
  }
}
