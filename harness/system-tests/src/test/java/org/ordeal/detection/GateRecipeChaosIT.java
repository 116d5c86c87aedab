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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cli.Main;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.faults.disk.FuseSupport;

/** The commands of the tutorial, with one line of the first policy. */
class GateRecipeChaosIT {
  @TempDir private Path scratch;

  @Test
  void shouldOpenForTheReferenceAndCloseForAMutant() throws IOException {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
    List<String> recipe =
        Pattern.compile("(?s)```sh\nordeal (.*?)\n```")
            .matcher(Files.readString(ReferenceProvider.home().resolve("docs/tutorials/gate.md")))
            .results()
            .map(block -> block.group(1))
            .toList();
    String run = recipe.get(2);
    Path policy = scratch.resolve("policy.yaml");

    ordeal(0, recipe.get(0));
    String promise =
        Files.readAllLines(policy).stream()
            .filter(l -> l.contains("power-loss"))
            .findFirst()
            .orElseThrow();
    Files.writeString(
        policy, "notes: [load-short]\npromises:\n" + promise.replace("trials: 3", "trials: 1"));

    assertThat(ordeal(1, recipe.get(1))).contains("  run of durability");
    assertThat(ordeal(0, run)).contains("1 to go", "The gate is open");
    assertThat(ordeal(0, run)).doesNotContain("to go");
    // The mutant is compiled first, and the whole policy takes too long for every build.
    if ("full".equals(System.getProperty("ordeal.scenarios"))) {
      assertThat(ordeal(1, run.replace("reference", "mutant:ack-before-fsync")))
          .contains("A guarantee was violated", "Left out: reference", "The gate is closed");
      for (String system : List.of("reference", "rocketmq")) {
        Files.delete(policy);
        ordeal(0, recipe.get(0).replace("reference", system));
        assertThat(ordeal(0, run.replace("reference", system))).contains("The gate is open");
      }
    }
  }

  private String ordeal(int exitCode, String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.add("--policy=" + scratch.resolve("policy.yaml"));
    words.add("--store=" + scratch.resolve("store"));
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    int code = Main.execute(out, out, words.toArray(String[]::new));
    assertThat(code).as(output.toString()).isEqualTo(exitCode);
    return output.toString();
  }
}
