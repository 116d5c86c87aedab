package org.ordeal.campaigns.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.ordeal.campaigns.compare.Ratio.Change;
import org.ordeal.history.Schedule;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;

class PairedRunsTest {

  @Test
  void shouldPassOnlyWhereEveryRunProvedSomething() {
    assertThat(PairedRuns.exitCode(Change.SAME, false, true)).isEqualTo(ExitCode.PASS);
    assertThat(PairedRuns.exitCode(Change.FASTER, false, false)).isEqualTo(ExitCode.INCONCLUSIVE);
    assertThat(PairedRuns.exitCode(Change.SLOWER, false, true)).isEqualTo(ExitCode.BROKEN);
    assertThat(PairedRuns.exitCode(Change.FASTER, true, true)).isEqualTo(ExitCode.BROKEN);
  }

  @Test
  void shouldGiveBothSystemsThePauseThatTheSlowerOneNeeds() {
    RunSpec spec =
        RunSpec.of("durability")
            .withFaults(FaultRequest.parse(List.of("pause:leader")), Duration.ofSeconds(15));
    PairedRuns runs = new PairedRuns(spec, spec.withSystem("rocketmq:5.5.0"), 4, 1.2);

    Schedule schedule = runs.plan(false, 1, null).schedule();
    assertThat(schedule).isEqualTo(runs.plan(true, 1, null).schedule());
    assertThat(schedule.faults().getFirst().durationMillis()).isEqualTo(10_000);
  }
}
