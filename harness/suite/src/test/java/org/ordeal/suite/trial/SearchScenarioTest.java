package org.ordeal.suite.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.ForwardingSystem;
import org.ordeal.faults.PlannedNode;
import org.ordeal.gate.Harm;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.model.run.RunSpec;

class SearchScenarioTest {
  /** Its settings permit the loss that it has. */
  private static final Path LOSSY =
      Path.of(System.getProperty("ordeal.home"), "harness/verdict/src/test/runs/waived-power-loss");

  @TempDir private Path scratch;

  private static TryResult read(Path run) {
    var runs = new JudgedRuns(JudgedRun::of);
    return SearchScenario.of(runs.of(run).info().spec())
        .read(new TryId("", "", 0, 1, "", run.toString()), runs);
  }

  private static List<String> gaps(TryResult result) {
    return result.occurrences().stream()
        .map(Occurrence::symptom)
        .filter(symptom -> symptom.harm() == Harm.GAP)
        .map(Symptom::anomaly)
        .toList();
  }

  @Test
  void shouldCountARunWithAPermittedLossAsJudged() {
    TryResult result = read(LOSSY);

    assertThat(result.permittedLosses()).isPositive();
    assertThat(gaps(result)).isEmpty();
    assertThat(SearchScenario.isJudged(result)).isTrue();
  }

  @Test
  void shouldLeaveOutOnlyTheSwitchesThatABaselineLacks() {
    record OlderRelease(SystemUnderTest system) implements ForwardingSystem {
      @Override
      public List<Port> ports(ClusterSpec spec, PlannedNode node) {
        return system.ports(spec, node);
      }

      @Override
      public NodeProgram program(ClusterSpec spec, PlannedNode node, Addresses addresses) {
        return system.program(spec, node, addresses);
      }

      @Override
      public boolean lacksSwitch(Map.Entry<String, String> property) {
        return property.getKey().equals("newSwitch");
      }
    }
    RunSpec run = RunSpec.of("durability");
    run = run.withCluster(run.cluster().withProperties(Map.of("newSwitch", "true", "old", "1")));

    RunSpec known =
        SearchScenario.asFarAsKnownTo(new OlderRelease(Systems.resolve("reference", _ -> {})), run);

    assertThat(known.cluster().properties()).containsOnlyKeys("old");
  }

  @ParameterizedTest
  @ValueSource(strings = {"not-drained", "starved", "harness"})
  void shouldNotLetAPermittedLossHideThatARunWasNotJudged(String gap) throws IOException {
    for (String name : List.of("run.json", "history.jsonl.gz")) {
      Files.copy(LOSSY.resolve(name), scratch.resolve(name));
    }
    Files.writeString(
        scratch.resolve("evidence.json"),
        Files.readString(LOSSY.resolve("evidence.json"))
            .replaceFirst(
                "\"doubts\" ?: ?\\[",
                "$0{\"kind\": \"%s\", \"sentence\": \"It is not known.\"}".formatted(gap)));

    TryResult result = read(scratch);

    assertThat(gaps(result)).hasSize(1);
    assertThat(SearchScenario.isJudged(result)).isFalse();
  }
}
