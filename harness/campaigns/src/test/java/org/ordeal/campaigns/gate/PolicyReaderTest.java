package org.ordeal.campaigns.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.model.failure.UsageException;

class PolicyReaderTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|empty",
        "'promises: []'|asks for no promise",
        "'promises: {'|:1: no YAML",
        "'promises:\n  - topologie: x'|:2: a demand has no 'topologie'. Did you mean topology?",
        "'promises:\n  - runs: many'|:2: a whole number",
        "'promises:\n  - runs: 0'|:2: a number above 0",
        "'promises:\n  - unavailability: 5'|:2: a time such as",
        "'promises:\n  - bound: 5'|:2: a share between 0 and 1",
        "'promises:\n  - p99Factor: -1'|:2: a factor above 0",
        "'promises: 5'|:1: a list is expected",
        "'promises:\n  - runs: 1\n    topology: dleger'|:3: there is no topology 'dleger'. Did you mean dledger?",
        "'promises:\n  - workload: durabilty'|:2: there is no workload 'durabilty'. Did you mean durability?",
        "'promises:\n  - flush: SYNC_FLUSH'|:2: there is no flush mode 'SYNC_FLUSH'",
        "'promises:\n  - runtime: proces'|:2: there is no runtime 'proces'. Did you mean process?",
        "'promises:\n  - system: rocketmg:5.5.0'|:2: there is no system 'rocketmg'. Did you mean rocketmq?",
        "'promises:\n  - faults: [kill, powerloss]'|:2: there is no fault 'powerloss'. Did you mean power-loss?",
        "'promises:\n  - faults: kill:leadr'|:2: there is no target of kill 'leadr'. Did you mean leader?",
        "'known:\n  - anomaly: losst'|:2: there is no anomaly 'losst'. Did you mean lost?",
        "'known:\n  - anomaly: lost'|:2: a known finding needs 'fault'",
        "'known:\n  - {anomaly: lost, system: rocketmq, fault: kill, expires: 2027-01-01}'|:2: a known finding needs 'reason'",
        "'known:\n  - {anomaly: lost, system: rocketmq, fault: kill, reason: x, expires: soon}'|:2: a date such as",
      })
  void shouldTellTheLineOfAMistake(String policy, String message) {
    String whole = policy.startsWith("known") ? policy + "\npromises:\n  - runs: 1" : policy;
    assertThatThrownBy(() -> PolicyReader.parse("policy.yaml", whole))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(message);
  }

  @Test
  void shouldReadAKnownFinding() {
    Policy policy =
        PolicyReader.parse(
            "policy.yaml",
            """
            promises:
              - system: rocketmq:5.5.0
            known:
              - anomaly: [lost, unrecovered]
                system: rocketmq:5.5.0
                fault: power-loss
                reason: no fsync before the acknowledgement
                expires: 2027-06-30
            """);
    assertThat(policy.known())
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.anomalies()).containsExactly(AnomalyKind.LOST);
              assertThat(finding.unrecovered()).isTrue();
              assertThat(finding.expires()).isEqualTo("2027-06-30");
            });
  }

  @Test
  void shouldReadThePoliciesThatComeWithOrdeal() throws IOException {
    try (Stream<Path> policies = Files.list(Path.of("..", "policies"))) {
      assertThat(policies.map(PolicyReader::read)).isNotEmpty();
    }
  }
}
