package org.ordeal.suite.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.suite.Testbed;
import org.ordeal.verdict.Judge;
import tools.jackson.databind.JsonNode;

/** The published schemas agree with the parsers, and with files that Ordeal writes. */
class SchemasTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

  @TempDir Path scratch;

  private static String schema(String name) throws IOException {
    return Files.readString(HOME.resolve("docs/schemas/" + name + ".schema.json"));
  }

  private static List<?> errors(String name, String text) throws IOException {
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
        .getSchema(schema(name))
        .validate(text, name.equals("policy") ? InputFormat.YAML : InputFormat.JSON);
  }

  @Test
  void shouldAcceptSchedulesThatHaveRounds() throws IOException {
    for (String name :
        List.of("compound/kill-ahead", "patterns/rebuilt-leader", "patterns/brokers-first")) {
      String text = Documents.text(ScheduleFile.builtIn(name));
      assertThat(errors("rounds", text)).isEmpty();
      assertThat(errors("rounds", text.replace("durationMillis", "duration"))).isNotEmpty();
    }
  }

  @Test
  void shouldHaveTheKeysOfThePolicyParser() throws IOException {
    JsonNode policy = StableJson.mapper().build().readTree(schema("policy")).get("properties");
    Map.of(
            "guarantees",
            GuaranteeRule.KEYS,
            "transitions",
            GuaranteeRule.TRANSITION_KEYS,
            "scenarios",
            ScenarioRule.KEYS,
            "controls",
            ControlRule.KEYS,
            "explorations",
            ExplorationRule.KEYS,
            "searches",
            SearchRule.KEYS,
            "conformance",
            ConformanceRule.KEYS,
            "accept",
            Policy.ACCEPTANCE_KEYS)
        .forEach(
            (list, keys) ->
                assertThat(policy.at("/" + list + "/items/properties").properties())
                    .extracting(Map.Entry::getKey)
                    .containsExactlyInAnyOrderElementsOf(keys));
  }

  static Stream<String> policies() throws IOException {
    String first = FirstPolicy.of("rocketmq:5.5.1", null);
    return Stream.of(
        first,
        FirstPolicy.of("reference", null),
        first.replace("# baseline: rocketmq:VERSION", "baseline: rocketmq:5.5.0"),
        Files.readString(HOME.resolve("harness/policies/release.yaml")));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void shouldAcceptThePoliciesThatComeWithOrdeal(String text) throws IOException {
    assertThat(Policy.parse("p", text).rules()).isNotEmpty();
    assertThat(errors("policy", text)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "{trial: 1}", "{runs: 0}", "{bound: 1}", "{p99: 5}", "{properties: a}"})
  void shouldRefuseThePoliciesThatTheParserRefuses(String rule) throws IOException {
    String text = "guarantees: [" + rule + "]";
    assertThatThrownBy(() -> Policy.parse("p", text)).isInstanceOf(UsageException.class);
    assertThat(errors("policy", text)).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "seed, seed",
    "seed, sed",
    "atMillis, at",
    "nodes, roles",
    "target, fault",
    "healed, heald",
    "delayMillis, delay"
  })
  void shouldAgreeWithTheParserOfSchedules(String word, String other) throws IOException {
    RunSpec spec =
        RunSpec.of("durability").withFaults(List.of(FaultRequest.MIXED), Duration.ofMinutes(5));
    String text =
        ScheduleFile.text(Testbed.plan(spec).schedule())
            .replace('"' + word + '"', '"' + other + '"');
    Path file = Files.writeString(scratch.resolve("schedule.json"), text);

    assertThat(errors("schedule", text).isEmpty())
        .isEqualTo(catchThrowable(() -> ScheduleFile.read(file)) == null)
        .isEqualTo(word.equals(other));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "harness/verdict/src/test/runs/queue",
        "harness/verdict/src/test/holds/sync-master",
        "harness/suite/src/test/resources/org/ordeal/suite/gate/all-lost"
      })
  void shouldDescribeTheResultsOfRealRuns(String run) throws IOException {
    String text =
        Documents.text(Judge.of(new RunDirectory(HOME.resolve(run))).judge(CheckBudget.standard()));

    assertThat(errors("results", text)).isEmpty();
    assertThat(errors("results", text.replace("\"verdict\"", "\"result\""))).isNotEmpty();
  }
}
