package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.history.Results;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.store.Documents;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;

/**
 * Two of three DLedger nodes lose power while the third is paused; they elect each other and
 * truncate the only good copy.
 */
class TruncatedGoodCopyChaosIT {

  private static final String SCHEDULE =
      "src/test/resources/org/ordeal/cli/scenarios/two-cut-third-paused.json";

  @Test
  void shouldPlanTheOverlappingFaultsAsTheyAreGiven() {
    CommandRun plan = run("reference", "--dry-run");
    assertThat(plan.code()).as(plan.output()).isZero();
    assertThat(plan.output()).containsSubsequence("slow-fsync", "power-loss", "18050", "pause");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocketmq:5.1.0", "rocketmq:5.5.0"})
  @EnabledIfSystemProperty(
      named = "ordeal.scenarios",
      matches = "full",
      disabledReason = "It takes minutes: give -Dordeal.scenarios=full.")
  void shouldCountAsLostWhatNoNodeServes(String system, @TempDir Path store) throws IOException {
    CommandRun run = run(system, "--store=" + store);
    long unserved = unserved(store.resolve("latest/history.jsonl"));
    Results results = Documents.read(store.resolve("latest/results.json"), Results.class);
    assertThat(results.messages().lost()).isCloseTo(unserved, withinPercentage(1));
    Assumptions.assumeTrue(
        unserved > 0,
        "The machine is too slow: the paused node woke before the others had elected.");
    assertThat(run.code()).as(run.output()).isEqualTo(1);
  }

  private static CommandRun run(String system, String option) {
    CommandRun run =
        CommandRun.of(
            "run",
            "durability",
            "--topology=dledger",
            "--flush=sync",
            "--spec=" + SCHEDULE,
            "--system=" + system,
            option);
    Assumptions.assumeTrue(run.code() != ExitCode.ENVIRONMENT.number(), run.output());
    return run;
  }

  /** Counts with none of the code of the checks. */
  private static long unserved(Path history) throws IOException {
    Set<String> values = new HashSet<>();
    try (MappingIterator<JsonNode> events =
        StableJson.mapper().build().readerFor(JsonNode.class).readValues(history.toFile())) {
      events.forEachRemaining(
          event -> {
            JsonNode value = event.path("value");
            switch (event.path("type").asString() + " " + event.path("f").asString()) {
              case "ok send" -> values.add(value.path(1).asString());
              case "ok drain" -> value.forEach(pair -> values.remove(pair.path(1).asString()));
              default -> {}
            }
          });
    }
    return values.size();
  }
}
