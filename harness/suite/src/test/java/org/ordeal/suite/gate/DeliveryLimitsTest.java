package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.model.failure.UsageException;
import org.ordeal.suite.gate.Gate.GateResult;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Gate.Status;

/**
 * Limits on repeats and waits. Each simulated run has one bug, and is sound in the other figures.
 */
class DeliveryLimitsTest {
  private static final Path CASES = Path.of("src/test/resources/org/ordeal/suite/gate");

  @TempDir private Path scratch;

  @ParameterizedTest
  @CsvSource({
    "deliveries-per-message: 1.5, offsets-never-stored, slow-listener",
    "repeats: 50%, offsets-never-stored, slow-listener",
    "fresh-repeats: 0%, repeats-until-caught-up, slow-listener",
    "wait: 30s, slow-listener, repeats-until-caught-up",
    "fresh-wait: 10s, slow-listener, repeats-until-caught-up"
  })
  void shouldFailOnlyTheRunThatExceedsALimit(String limit, String bad, String good)
      throws IOException {
    assertThat(decide(limit, bad).ruleResults())
        .extracting(RuleResult::status)
        .containsExactly(Status.OK, Status.FAIL);
    assertThat(decide(limit, good).ruleResults()).allMatch(RuleResult::held);
  }

  @ParameterizedTest
  @CsvSource({
    "deliveries-per-message: 1.5x, offsets-never-stored, slow-listener",
    "fresh-repeats: 2x, repeats-until-caught-up, slow-listener",
    "fresh-wait: 2x, slow-listener, repeats-until-caught-up"
  })
  void shouldCompareWithTheBaseline(String limit, String bad, String good) throws IOException {
    Path baseline = Files.createDirectory(scratch.resolve("baseline"));
    for (String name : List.of("evidence.json", "history.jsonl.gz")) {
      Files.copy(CASES.resolve(good, name), baseline.resolve(name));
    }
    Files.writeString(
        baseline.resolve("run.json"),
        Files.readString(CASES.resolve(good, "run.json")).replace("b1882530", "00000000"));

    assertThat(decide(limit, bad, baseline).open()).isFalse();
    assertThat(decide(limit, good, baseline).ruleResults()).allMatch(RuleResult::held);
    assertThat(decide(limit, good).open()).as("without a baseline").isFalse();
  }

  @Test
  void shouldNotMeetALimitWithoutDeliveries() throws IOException {
    List<Path> run = List.of(new FakeRun().writeTo(scratch.resolve("runs")));

    assertThat(FakeRun.gate().decide(policy("repeats: 5%"), run, List.of()).ruleResults())
        .extracting(RuleResult::status)
        .containsExactly(Status.OK, Status.UNMET);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "repeats: 0.05",
        "repeats: 101%",
        "wait: 5",
        "wait: 0x",
        "wait: x",
        "deliveries-per-message: 5%"
      })
  void shouldRefuseALimitInAnotherUnit(String limit) {
    assertThatThrownBy(() -> Policy.read(policy(limit))).isInstanceOf(UsageException.class);
  }

  private Path policy(String limit) throws IOException {
    return Files.writeString(scratch.resolve("policy.yaml"), "guarantees: [{%s}]".formatted(limit));
  }

  private GateResult decide(String limit, String run, Path... baseline) throws IOException {
    return new Gate(new Gate.Named(null, null, _ -> ""))
        .decide(policy(limit), List.of(CASES.resolve(run)), List.of(baseline));
  }
}
