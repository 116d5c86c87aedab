package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.model.failure.ExitCode;

/**
 * The scenarios of {@code mvn verify -Pchaos}: workload, topology, flush mode and faults. {@code
 * -Dordeal.scenarios=full} runs all of them, {@code short} those that a change should pass.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ScenariosIT {

  private final AtomicInteger carriedOut = new AtomicInteger();

  static Stream<String> scenarios() {
    Stream<String> brief =
        Stream.of(
            "durability dledger sync kill:leader,partition",
            "durability dledger async kill,pause:leader",
            "durability single sync power-loss",
            "log dledger sync partition:leader,pause:leader");
    Stream<String> rest =
        Stream.of(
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
            "durability dledger sync upgrade@to=reference",
            "durability dledger sync transfer,kill:new-leader",
            "replica-reads dledger sync kill:majority",
            // The blind runs of the detection benchmark, on a broker without a bug.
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
    return switch (System.getProperty("ordeal.scenarios", "short")) {
      case "short" -> brief;
      case "full" -> Stream.concat(brief, rest);
      default ->
          throw new IllegalArgumentException(
              "-Dordeal.scenarios is 'short' or 'full', nothing else.");
    };
  }

  /** Returns the command line; system properties put another broker, or more time, to the same. */
  private static String[] command(String scenario) {
    String[] words = scenario.split(" ");
    List<String> command = new ArrayList<>(List.of("run", words[0]));
    command.add("--topology=" + words[1]);
    command.add("--flush=" + words[2]);
    command.add("--faults=" + words[3]);
    command.add("--system=" + System.getProperty("ordeal.system", "reference"));
    command.add("--runtime=" + System.getProperty("ordeal.runtime", "process"));
    command.add("--time=" + System.getProperty("ordeal.time", "30s"));
    command.add("--seed=" + System.getProperty("ordeal.seed", "1"));
    command.add("--store=" + System.getProperty("ordeal.store", "target/store"));
    return command.toArray(String[]::new);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("scenarios")
  void shouldKeepItsPromises(String scenario) {
    assertPasses(command(scenario));
  }

  @Test
  void shouldPassTheSmokeTest() {
    assertPasses(
        "smoke",
        "--system=" + System.getProperty("ordeal.system", "reference"),
        "--store=" + System.getProperty("ordeal.store", "target/store"));
  }

  private void assertPasses(String... command) {
    CommandRun run = CommandRun.of(command);

    System.out.println(run.output());
    Assumptions.assumeTrue(
        run.code() != ExitCode.ENVIRONMENT.number(), "This machine lacks something.");
    carriedOut.incrementAndGet();
    assertThat(run.code()).as(run.output()).isZero();
  }

  @AfterAll
  void shouldHaveCarriedOutAScenario() {
    assertThat(carriedOut).as("scenarios that were carried out").hasPositiveValue();
  }
}
