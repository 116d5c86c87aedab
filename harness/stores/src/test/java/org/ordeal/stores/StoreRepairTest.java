package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.FileTree;
import org.ordeal.stores.RepairPlan.PlanStatus;

class StoreRepairTest {
  @TempDir Path directory;
  @TempDir Path export;

  private WrittenStore sound(String name, boolean dledger) throws IOException {
    return new WrittenStore(directory.resolve(name), dledger)
        .send(60, true)
        .checkpoint()
        .text("config/consumerOffset.json", "{\"offsetTable\":{\"T@G\":{0:10,1:30}}}");
  }

  private static StoreCheck check(WrittenStore... stores) throws IOException {
    return RealStores.check(
        Arrays.stream(stores)
            .map(one -> StoreSource.whole(NumberedFiles.name(one.root), one.root))
            .toList());
  }

  /** Plans and exports a repair, which must leave the stores as they are. */
  private RepairPlan plan(WrittenStore... stores) throws Exception {
    Map<Path, String> before = RealStores.fingerprint(directory);
    RepairPlan plan;
    try (StoreRepair repair = new StoreRepair(check(stores), StoreTrial.none(), _ -> {})) {
      plan = repair.plan();
      repair.export(export);
    }
    assertThat(RealStores.fingerprint(directory)).isEqualTo(before);
    return plan;
  }

  private int runScript() throws Exception {
    return new ProcessBuilder("sh", export.resolve("repair.sh").toString()).start().waitFor();
  }

  private void assertRepaired(WrittenStore... stores) throws Exception {
    assertThat(runScript()).isZero();
    assertThat(check(stores).reports())
        .allSatisfy(report -> assertThat(report.damages()).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldWriteALostQueueAgainAsItWas(boolean dledger) throws Exception {
    WrittenStore store = sound("it's a $(store)", dledger);
    Path last = store.root.resolve("consumequeue/T/0/00000000000000000400");
    byte[] entries = Files.readAllBytes(last);
    FileTree.delete(last.resolveSibling(""));

    assertThat(plan(store).effects().getFirst())
        .contains(
            "group G: 20 messages waiting (before: 0 messages waiting, 20 blocked by damage)",
            "beyond 10 restored");
    assertRepaired(store);
    assertThat(last).hasBinaryContent(entries);
    assertThat(runScript()).as("a second time").isOne();
  }

  @Test
  void shouldKeepTheOffsetsOfAQueueWhoseFirstMessagesHaveExpired() throws Exception {
    WrittenStore store = sound("n0", false);
    Files.delete(store.logFile(0));
    FileTree.delete(store.root.resolve("consumequeue/T/1"));
    plan(store);
    assertRepaired(store);
    assertThat(check(store).reports().getFirst().backlogs())
        .contains(new Backlog("group G", "T/1", 30, 0, 0, 0, 0));
  }

  @Test
  void shouldRestoreOnlyTheLaterTopicOfAName() throws Exception {
    WrittenStore store =
        sound("n0", false).text("config/consumerOffset.json", WrittenStore.NO_OFFSETS);
    Arrays.fill(store.offsets, 0);
    FileTree.delete(store.root.resolve("consumequeue"));
    store.send(4, true).checkpoint();
    FileTree.delete(store.root.resolve("consumequeue/T/0"));
    assertThat(plan(store).effects().getLast()).contains("serve 4 messages");
    assertRepaired(store);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldLetReplicasRepairEachOther(boolean dledger) throws Exception {
    WrittenStore first = sound("n0", dledger);
    WrittenStore second = sound("n1", dledger);
    Files.delete(first.logFile(1));
    second.overwrite(second.positions.get(3) + 90, new byte[1]);
    assertThat(plan(first, second).steps()).hasSize(2);
    assertRepaired(first, second);
  }

  @Test
  void shouldGiveAnEmptiedMasterTheMessagesAndOffsetsOfItsSlave() throws Exception {
    WrittenStore master = new WrittenStore(directory.resolve("n0"), false);
    FileTree.delete(master.root.resolve("config"));
    WrittenStore slave = sound("n1", false);
    assertThat(plan(master, slave).effects().getFirst())
        .contains("group G: 20 messages waiting (before: no progress)");
    assertRepaired(master, slave);
  }

  @Test
  void shouldSetBackAGroupThatWouldSkipMessages() throws Exception {
    WrittenStore store =
        sound("n0", false)
            .text(
                "config/consumerOffset.json",
                "{\"offsetTable\":{\"T@F\":{1:5},\"T@G\":{0:3,1:35}}}");
    assertThat(plan(store).effects().getFirst()).contains("group G", "may skip the next 5");
    assertRepaired(store);
    assertThat(store.root.resolve("config/consumerOffset.json"))
        .hasContent("{\"offsetTable\":{\"T@F\":{1:5},\"T@G\":{0:3,1:30}}}");
  }

  @Test
  void shouldHelpNoBrokerToStartOnABrokenLog() throws Exception {
    WrittenStore store = sound("n0", false);
    Files.write(store.logFile(4), new byte[7]);
    RepairPlan plan = plan(store);
    assertThat(plan.status()).isEqualTo(PlanStatus.NONE);
    assertThat(plan.steps()).isEmpty();
  }

  @Test
  void shouldTakeNothingFromAReplicaThatHasDiverged() throws Exception {
    WrittenStore master = sound("n0", false).send(1, true).checkpoint();
    WrittenStore slave = sound("n1", false);
    slave.body = "other body!";
    slave.send(1, true).checkpoint();
    master.overwrite(master.positions.get(58) + 90, new byte[1]);
    assertThat(plan(master, slave).steps()).isEmpty();
  }

  @Test
  void shouldRefuseAStoreWhoseBrokerRunsOrHasRun() throws Exception {
    WrittenStore store = sound("n0", false).text("commitlog/notes", "x").text("lock", "");
    try (FileChannel lock = FileChannel.open(store.root.resolve("lock"), StandardOpenOption.WRITE);
        var _ = lock.lock()) {
      assertThat(plan(store).evidence()).contains("is running");
    }
    plan(store);
    store.send(1, true).checkpoint();
    assertThat(runScript()).isOne();
    assertThat(store.root.resolve("commitlog/notes")).exists();
  }

  @Test
  void shouldLeaveAPlanUntriedWithoutTheRelease() throws Exception {
    WrittenStore store = sound("n0", false).text("commitlog/notes", "x");
    StoreTrial absent =
        new StoreTrial(
            () -> {
              throw new EnvironmentException("No jars.");
            },
            RealStores.WRITTEN,
            _ -> {});
    try (StoreRepair repair = new StoreRepair(check(store), absent, _ -> {})) {
      RepairPlan plan = repair.plan();
      assertThat(plan.lines().getFirst()).startsWith("Repair, untried").endsWith("No jars.");
      assertThat(plan.steps()).isEqualTo(List.of("n0: Move commitlog/notes out of the store."));
    }
  }
}
