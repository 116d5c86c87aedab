package org.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.ordeal.campaigns.compare.Ratio.Change;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.history.Schedule;
import org.ordeal.model.failure.ExitCode;
import picocli.CommandLine;

class CompareCommandTest {

  @Test
  void shouldPassOnlyWhereEveryRunProvedSomething() {
    assertThat(CompareCommand.exitCode(Change.SAME, false, true)).isEqualTo(ExitCode.PASS);
    assertThat(CompareCommand.exitCode(Change.FASTER, false, false))
        .isEqualTo(ExitCode.INCONCLUSIVE);
    assertThat(CompareCommand.exitCode(Change.SLOWER, false, true)).isEqualTo(ExitCode.BROKEN);
    assertThat(CompareCommand.exitCode(Change.FASTER, true, true)).isEqualTo(ExitCode.BROKEN);
  }

  @Test
  void shouldGiveBothSystemsThePauseThatTheSlowerOneNeeds() {
    CompareCommand command = new CompareCommand();
    new CommandLine(command)
        .parseArgs("reference", "rocketmq:5.5.0", "--faults", "pause:leader", "--time", "15s");
    ClusterRuntime runtime = Runtimes.named("process");

    Schedule schedule = command.paired("reference", 1, null, runtime).schedule();
    assertThat(schedule).isEqualTo(command.paired("rocketmq:5.5.0", 1, null, runtime).schedule());
    assertThat(schedule.faults().getFirst().durationMillis()).isEqualTo(10_000);
  }
}
