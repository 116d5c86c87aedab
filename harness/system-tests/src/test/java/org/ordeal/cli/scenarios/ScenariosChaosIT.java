package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cli.CommandRun;

/**
 * The nightly scenarios: workload, topology, flush mode and faults. A scenario that is unknown, or
 * that this machine cannot run, fails.
 */
@EnabledIfSystemProperty(
    named = "ordeal.scenarios",
    matches = "full",
    disabledReason = "It takes most of an hour: give -Dordeal.scenarios=full.")
class ScenariosChaosIT {

  static Stream<String> scenarios() {
    return Stream.of(
        "durability dledger sync kill:leader,partition",
        "durability dledger async kill,pause:leader",
        "durability single sync power-loss",
        "log dledger sync partition:leader,pause:leader",
        "durability dledger sync partition:one-way,latency",
        "durability dledger sync partition:bridge,restart",
        "durability dledger sync partition:majorities-ring,reset",
        "durability dledger sync rolling-restart,bandwidth",
        "durability dledger sync blackhole:leader,kill:majority",
        "durability single async kill",
        "durability dledger sync power-loss:all,slow-fsync",
        "durability dledger sync disk-stall:leader,power-loss:majority",
        "durability dledger sync disk-error:one,disk-full:one",
        "durability dledger sync membership,transfer",
        "durability dledger sync partition:sites",
        "durability dledger sync disk-loss:leader",
        "durability dledger sync new-address:leader",
        "durability dledger sync upgrade@to=reference",
        "durability dledger sync transfer,kill:new-leader",
        "replica-reads dledger sync kill:majority",
        // Mixed faults, on a broker without a bug.
        "durability dledger sync mixed",
        "log dledger async mixed",
        "churn dledger sync mixed",
        "batch dledger sync mixed",
        "orderly dledger sync mixed",
        "transactions dledger sync mixed",
        "delay dledger sync mixed",
        "register dledger sync mixed",
        "pop dledger sync mixed",
        "queue dledger sync kill:leader,partition",
        "queue dledger async pause:leader,partition:halves",
        "log dledger async kill:leader,partition:one-way");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("scenarios")
  void shouldKeepItsGuarantees(String scenario, @TempDir Path directory) {
    String[] args = scenario.split(" ");
    // System properties put another broker, or more time, to the same scenarios.
    assertPasses(
        WaitingSchedule.run(
            directory,
            args[3],
            args[0],
            "--topology=" + args[1],
            "--flush=" + args[2],
            "--system=" + System.getProperty("ordeal.system", "reference"),
            "--runtime=" + System.getProperty("ordeal.runtime", "process"),
            "--time=" + System.getProperty("ordeal.time", "30s"),
            "--seed=" + System.getProperty("ordeal.seed", "1"),
            "--store=" + System.getProperty("ordeal.store", "target/store")));
  }

  private static void assertPasses(CommandRun run) {
    System.out.println(run.output());
    assertThat(run.code()).as(run.output()).isZero();
  }
}
