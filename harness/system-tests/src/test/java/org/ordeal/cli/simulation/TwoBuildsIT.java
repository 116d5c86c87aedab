package org.ordeal.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Results;

/** Two builds of Apache RocketMQ in one simulating JVM, as a comparison has them. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "The simulation needs Linux.")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class TwoBuildsIT {
  @TempDir private Path store;

  @Test
  void shouldGiveTwoReleasesTheSameLossWithOneSeed() throws IOException {
    String trial =
        "durability --topology=single --flush=async --rate=20 --faults=power-loss --rounds=1";
    Results before = SimulatedTrial.of(store, trial + " --seed=1 --system=5.5.0").results();
    Results after = SimulatedTrial.of(store, trial + " --seed=1 --system=5.5.1").results();

    assertThat(before.messages().lost()).isPositive();
    assertThat(after.messages()).isEqualTo(before.messages());
  }

  /** With this switch, the store of each build loads the native library of JNA. */
  @Test
  void shouldLetEachBuildLoadItsNativeLibraries() throws IOException {
    for (String release : List.of("5.5.0", "5.5.1")) {
      SimulatedTrial trial =
          SimulatedTrial.of(
              store,
              "durability --topology=single --rate=20 --faults=none --time=5s --seed=1"
                  + " --property=coldDataFlowControlEnable=true --system="
                  + release);

      assertThat(trial.command().code()).as(trial.command().output()).isZero();
    }
  }
}
