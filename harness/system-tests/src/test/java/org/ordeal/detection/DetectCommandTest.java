package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.suite.policy.FirstPolicy;

class DetectCommandTest {

  @Test
  void shouldBeACommandWhereThePluginIsOnTheClassPath() {
    assertThat(CommandRun.of("dev", "--help").output()).contains("detect ");
    assertThat(CommandRun.of("dev", "detect", "--help").output())
        .contains("Example", "  ordeal dev detect");
  }

  @Test
  void shouldSuggestAMutantForAnUnknownOne() {
    CommandRun run = CommandRun.of("run", "durability", "--system", "mutant:stale-laeder");

    assertThat(run.code()).as(run.output()).isEqualTo(64);
    assertThat(run.output()).contains("Did you mean stale-leader?");
  }

  @Test
  void shouldRefuseSetsThatCannotShareABuild() {
    Path set = ReferenceProvider.home().resolve("benchmarks/forks/six.yaml");
    CommandRun run = CommandRun.of("dev", "detect", set + "," + set, "batch-skips-slave");

    assertThat(run.code()).as(run.output()).isEqualTo(64);
    assertThat(run.output()).contains("no name twice");
  }

  @ParameterizedTest
  @ValueSource(strings = {"real.yaml", "six.yaml", "twelve.yaml", "last-twelve.yaml"})
  void shouldNameOnlyRulesOfTheFirstPolicy(String set) {
    String policy = FirstPolicy.of("rocketmq:5.5.1", null);

    assertThat(ForkSet.read(ReferenceProvider.home().resolve("benchmarks/forks/" + set)).forks())
        .filteredOn(fork -> fork.caughtBy() != null)
        .allSatisfy(fork -> assertThat(policy).contains("name: " + fork.caughtBy() + ","));
  }
}
