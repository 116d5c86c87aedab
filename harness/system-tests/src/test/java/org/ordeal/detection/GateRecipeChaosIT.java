package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cli.Main;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.suite.ledger.TryLedger;

/**
 * Gates a build with the commands of the tutorial and a part of the first policy. {@code
 * -Dordeal.system} names the build, and {@code -Dordeal.only} another part. The results of a closed
 * gate are kept.
 */
class GateRecipeChaosIT {
  private static final String SHORT = "crash-images,single";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path scratch;

  @BeforeEach
  void needFaultDisks() {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
  }

  @Test
  void shouldOpenForTheBuild() throws IOException {
    String system = System.getProperty("ordeal.system", "reference");
    String only = "--only=" + System.getProperty("ordeal.only", SHORT);
    step(1, system, 0);
    Path policy = scratch.resolve("policy.yaml");
    String runtime = System.getProperty("ordeal.runtime", "process");
    Files.writeString(
        policy,
        Files.readString(policy).replace("defaults: {", "defaults: {runtime: " + runtime + ", "));

    assertThat(step(2, system, 0, only)).contains("Expect about");
    assertThat(step(3, system, 0, only)).contains(" to go", "Not tested: ", "The gate is open");
    assertThat(step(3, system, 0, only)).doesNotContain(" to go");
    assertThat(scratch.resolve("store").resolve(TryLedger.FILE)).content().contains(system);
  }

  @ParameterizedTest
  @CsvSource({
    "reference, 0, The gate is open",
    "rocketmq, 1, this build has a failure",
    "mutant:ack-before-fsync, 1, this build has a failure"
  })
  @EnabledIfSystemProperty(
      named = "ordeal.scenarios",
      matches = "full",
      disabledReason = "It takes half an hour: give -Dordeal.scenarios=full.")
  void shouldDecideByTheWholePolicy(String system, int exitCode, String text) throws IOException {
    step(1, system, 0);

    assertThat(step(3, system, exitCode)).contains(text);
  }

  /** Runs a step of the tutorial, counted from 1, and returns its output. */
  private String step(int number, String system, int exitCode, String... more) throws IOException {
    String command =
        Pattern.compile("(?s)```sh\nordeal (.*?)\n```")
            .matcher(Files.readString(ReferenceProvider.home().resolve("docs/tutorials/gate.md")))
            .results()
            .toList()
            .get(number - 1)
            .group(1);
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.set(words.indexOf("dist:build/rocketmq"), system);
    words.addAll(List.of(more));
    words.add("--policy=" + scratch.resolve("policy.yaml"));
    words.add("--store=" + scratch.resolve("store"));
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    int code = Main.execute(out, out, words.toArray(String[]::new));
    System.out.println(output);
    assertThat(code).as("%s", output).isEqualTo(exitCode);
    return output.toString();
  }
}
