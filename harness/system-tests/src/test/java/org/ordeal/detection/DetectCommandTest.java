package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.ordeal.cli.CommandRun;
import org.ordeal.cluster.systems.ReferenceProvider;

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
}
