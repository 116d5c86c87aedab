package org.ordeal.suite.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;

class PolicyTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|empty",
        "'guarantees: []'|asks for no guarantee",
        "'guarantees: {'|:1: No YAML",
        "'guarantees:\n  - topologie: x'|:2: A rule has no 'topologie'. Did you mean topology?",
        "'guarantees:\n  - runs: many'|:2: A whole number",
        "'guarantees:\n  - runs: 0'|:2: A whole number above 0",
        "'guarantees:\n  - unavailability: 5'|:2: A time such as",
        "'guarantees:\n  - bound: 5'|:2: A share between 0 and 1",
        "'guarantees:\n  - slowdown: -1'|:2: A factor above 0",
        "'guarantees: 5'|:1: A list is expected",
        "'guarantees:\n  - runs: 1\n    topology: dleger'|:3: There is no topology called 'dleger'. Did you mean dledger?",
        "'guarantees:\n  - workload: durabilty'|:2: There is no workload called 'durabilty'. Did you mean durability?",
        "'guarantees:\n  - runtime: proces'|:2: There is no runtime called 'proces'. Did you mean process?",
        "'guarantees:\n  - system: rocketmg:5.5.0'|:2: There is no system called 'rocketmg'. Did you mean rocketmq?",
        "'guarantees:\n  - faults: [kill, powerloss]'|:2: There is no fault called 'powerloss'. Did you mean power-loss?",
        "'guarantees:\n  - faults: kill:leadr'|:2: There is no target of kill called 'leadr'. Did you mean leader?",
        "'guarantees:\n  - runs: 1\nnotes: [node-endet]'|:3: There is no note called 'node-endet'. Did you mean node-ended?",
        "'guarantees:\n  - {runs: 1, runs: 2}'|:2: 'runs' is there twice",
        "'accept:\n  - {fault: kil}'|:2: There is no fault called 'kil'",
        "'accept:\n  - {fault: any-partition}'|:2: An accepted failure has one fault",
        "'accept:\n  - {fault: kill, anomaly: lots}'|:2: There is no anomaly called 'lots'",
        "'accept:\n  - {fault: kill, anomaly: lost, reason: seen}'|:2: An accepted failure needs",
        "'accept:\n  - {fault: kill, anomaly: lost, reason: seen, until: soon}'|:2: A date such as",
        "'guarantees:\n  - faults: [any-single-failur]'|:2: There is no class of faults called 'any-single-failur'",
        "'guarantees:\n  - trials: 999999999999'|:2: This rule needs 999,999,999,999 trials",
        "'guarantees:\n  - bound: 0.000000001'|:2: This rule needs",
      })
  void shouldTellTheLineOfAMistake(String policy, String message) {
    String whole = policy.startsWith("accept") ? policy + "\nguarantees:\n  - runs: 1" : policy;
    assertThatThrownBy(() -> Policy.parse("policy.yaml", whole))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(message);
  }

  @Test
  void shouldReadThePoliciesThatComeWithOrdeal() throws IOException {
    try (Stream<Path> policies = Files.list(Path.of("..", "policies"))) {
      assertThat(policies.map(Policy::read)).isNotEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"SYNC_FLUSH, true", "ASYNC_FLUSH, false"})
  void shouldCountAStoredRunOfFilesOnlyIfItsSlaveIsAsDurable(String flush, boolean fits) {
    Scope scope = Policy.parse("p", "guarantees: [{like: conf}]").rules().getFirst().scope();
    RunSpec stored = RunSpec.of("durability").withCluster(withSlave(flush));

    assertThat(scope.fits(stored, withSlave("SYNC_FLUSH"))).isEqualTo(fits);
  }

  private static Servers withSlave(String flush) {
    Function<String, NodeFile> file =
        mode -> new NodeFile("a", "", Map.of("flushDiskType", mode), Map.of(), List.of());
    return Servers.of(Topology.SYNC_MASTER, Flush.SYNC)
        .withFiles(Map.of("n0", file.apply("SYNC_FLUSH"), "n1", file.apply(flush)), false);
  }
}
