package org.ordeal.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.cluster.Systems;
import org.ordeal.explore.WalkResult;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.explore.walk.StoreWalk.WalkDemand;
import org.ordeal.explore.walk.WalkOutcome;
import org.ordeal.explore.walk.WalkOutcome.WalkPassed;
import org.ordeal.explore.walk.WalkStep;
import org.ordeal.explore.walk.WalkStep.WalkAction;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.FileTree;

/** Walks on the store of Apache RocketMQ. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "Ordeal needs Linux.")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class StoreWalkIT {
  private static final String APACHE = "rocketmq:5.5.1";
  private static final Map<String, String> TINY =
      Map.of(
          "mappedFileSizeCommitLog", "4096",
          "mappedFileSizeConsumeQueue", "200",
          "maxHashSlotNum", "100",
          "maxIndexNum", "1000");

  @TempDir private Path directory;

  private WalkOutcome walk(Map<String, String> further, WalkStep... steps)
      throws IOException, InterruptedException {
    Map<String, String> properties = new HashMap<>(TINY);
    properties.putAll(further);
    var walk = new StoreWalk(properties, List.of(steps), WalkDemand.EVERYTHING);
    return WalkResult.make(APACHE, Systems.resolve(APACHE, _ -> {}), walk, directory).outcome();
  }

  @ParameterizedTest
  @ValueSource(strings = {"default", "defaultRocksDB"})
  void shouldPassEveryKindOfStepAndLeaveNoStore(String storeType) throws Exception {
    WalkOutcome outcome =
        walk(
            Map.of("storeType", storeType),
            WalkStep.send(12, 0, 1_000),
            WalkStep.of(WalkAction.EXPIRE, 1),
            WalkStep.of(WalkAction.RESTART, 0),
            WalkStep.send(2, 1, 100),
            WalkStep.of(WalkAction.KILL, 0),
            WalkStep.of(WalkAction.TRUNCATE, 1),
            WalkStep.send(2, 1, 100));

    assertThat(outcome).isEqualTo(new WalkPassed(16));
    assertThat(FileTree.files(directory))
        .extracting(file -> file.getFileName().toString())
        .containsExactlyInAnyOrder("walk.json", "walk.log", "seal.json");
  }

  /** The finding {@code concurrent-truncation}. */
  @ParameterizedTest
  @CsvSource({"true, FAIL", "false, PASS"})
  void shouldSeeThatConcurrentQueuesStandStillAfterATruncation(String concurrent, Verdict verdict)
      throws Exception {
    WalkOutcome outcome =
        walk(
            Map.of("enableBuildConsumeQueueConcurrently", concurrent),
            WalkStep.send(3, 0, 100),
            WalkStep.of(WalkAction.TRUNCATE, 1),
            WalkStep.send(1, 0, 100));

    assertThat(outcome.verdict()).as(outcome.describe()).isEqualTo(verdict);
  }

  /** The finding {@code revived-entries}. */
  @Test
  void shouldSeeThatASecondTruncationRevivesAnEntryAndRepeatIt() throws Exception {
    WalkOutcome outcome =
        walk(
            Map.of(),
            WalkStep.send(2, 1, 100),
            WalkStep.of(WalkAction.TRUNCATE, 1),
            WalkStep.send(3, 0, 100),
            WalkStep.of(WalkAction.TRUNCATE, 1));
    CommandRun again = CommandRun.of("explore", "--image=" + directory);

    assertThat(outcome.describe()).startsWith("After step 4 (truncate): Queue 1 serves 2 messages");
    assertThat(again.code()).as(again.output()).isEqualTo(1);
    assertThat(again.output()).contains("Truncate the log by up to 1 message.", "After step 4");
    assertThat(CommandRun.of("explore", "--image=" + directory, "--system=reference").code())
        .isEqualTo(64);
  }
}
