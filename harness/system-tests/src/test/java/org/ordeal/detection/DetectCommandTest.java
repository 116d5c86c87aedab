package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.ordeal.cli.CommandRun;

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
}
