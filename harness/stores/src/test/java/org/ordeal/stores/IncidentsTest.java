package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.stores.RepairPlan.PlanStatus;
import org.ordeal.stores.StoreReport.StoreDamage;

/** Stores of Apache RocketMQ in the states of incidents that users have reported. */
class IncidentsTest {
  @TempDir Path directory;

  private StoreCheck check(String incident, String... stores) throws IOException {
    return RealStores.check(RealStores.incident(incident, "", directory, stores));
  }

  private static List<String> subjects(StoreCheck check, DamageKind kind) {
    return damages(check).stream()
        .filter(one -> one.kind() == kind)
        .map(StoreDamage::subject)
        .toList();
  }

  private static List<StoreDamage> damages(StoreCheck check) {
    return check.reports().stream().flatMap(report -> report.damages().stream()).toList();
  }

  private static RepairPlan plan(StoreCheck check) throws Exception {
    try (StoreRepair repair = new StoreRepair(check, StoreTrial.none(), _ -> {})) {
      return repair.plan();
    }
  }

  @Test
  void shouldNameAFolderInPlaceOfTheCheckpoint() throws Exception {
    StoreCheck check = check("checkpoint-is-folder", "store");
    assertThat(subjects(check, DamageKind.WRONG_FILE_TYPE))
        .containsExactly("checkpoint is a folder");
    assertThat(plan(check).steps()).containsExactly("store: Move checkpoint out of the store.");
    assertThat(plan(check).status()).isEqualTo(PlanStatus.UNTRIED);
  }

  @Test
  void shouldCountDelayedMessagesThatExpiredBeforeTheyWereDue() throws Exception {
    StoreCheck check = check("expired-delays", "store");
    assertThat(subjects(check, DamageKind.EXPIRED_MESSAGE))
        .containsExactly("delay level 4: 10 messages of SCHEDULE_TOPIC_XXXX/3 (offsets 0 to 9)");
    assertThat(check.reports().getFirst().lines())
        .contains("  delay level 4: 3 messages waiting, 10 gone.");
    assertThat(plan(check).status()).isEqualTo(PlanStatus.NONE);
  }

  @Test
  void shouldCountTheMessagesThatAGroupNeverGot() throws IOException {
    assertThat(
            subjects(check("store-unconsumed-deleted", "n0"), DamageKind.EXPIRED_MESSAGE)
                .getFirst())
        .startsWith(
            "group ordeal-push: 462 messages of ordeal0/1 (offsets 5 to 283), ordeal0/0 (offsets 5 to 185)");
  }

  @Test
  void shouldMissOffsetsAndTheProgressOfDelays() throws IOException {
    assertThat(subjects(check("store-offsets-gone", "n0"), DamageKind.LOST_PROGRESS))
        .satisfiesExactly(
            offsets ->
                assertThat(offsets).contains("consumerOffset.json is empty", "skip or repeat"),
            delays -> assertThat(delays).contains("delayOffset.json is absent", "again"));
  }

  @Test
  void shouldRepairOneQueueAndLeaveEmptiedQueuesAtTheirEnds() throws Exception {
    RepairPlan plan = plan(check("rebuild-advice-skips-messages", "n0"));
    assertThat(plan.steps().getLast())
        .contains("Correct the entries of rmq_sys_wheel_timer/0 from");
    assertThat(plan.effects().toString())
        .contains("timers: 14 messages waiting")
        .doesNotContain("skips");
  }

  @Test
  void shouldReviveNoDeletedTopic() throws Exception {
    StoreCheck check = check("rebuild-revives-topic", "store");
    assertThat(damages(check)).extracting(StoreDamage::kind).containsExactly(DamageKind.TORN_ENTRY);
    assertThat(plan(check).effects())
        .singleElement()
        .asString()
        .contains("serve 10 messages (before: 9)");
  }

  @Test
  void shouldGiveASlaveTheQueueOfATopicThatWasCreatedAgain() throws Exception {
    StoreCheck check = check("recreated-topic", "master", "slave");
    assertThat(check.reports().getLast().notes()).anyMatch(note -> note.contains("created again"));
    assertThat(plan(check).steps())
        .containsExactly("slave: Replace consumequeue/orders/0 by a copy from master.");
    assertThat(plan(check).remaining()).isEmpty();
    assertThat(plan(RealStores.check(List.of(check.stores.getLast().source))).steps()).isEmpty();
  }

  @Test
  void shouldTakeOnlyTheLogFromAReplicaWithoutMetadata() throws Exception {
    StoreCheck check = check("store-advice-drops-metadata", "n0", "n1");
    assertThat(plan(check).steps())
        .contains("n0: Take commitlog/00000000000011534336 from n1.")
        .noneMatch(step -> step.contains("config"));
    assertThat(check.reports().getLast().notes())
        .anyMatch(note -> note.contains("consumerOffset.json is absent"));
    assertThat(plan(RealStores.check(List.of(check.stores.getFirst().source))).evidence())
        .contains("would still have broken-log");
  }

  @Test
  void shouldNameAnyFileOfSettingsThatStopsTheStart() throws IOException {
    assertThat(subjects(check("store-filter-config", "store"), DamageKind.BROKEN_CONFIG))
        .containsExactly("config/consumerFilter.json");
  }

  @Test
  void shouldPassOverTheBackupOfAQueue() throws IOException {
    StoreReport report = check("store-queue-backup", "store").reports().getFirst();
    assertThat(report).matches(RealStores::isClean);
    assertThat(report.unread())
        .containsExactly("consumequeue/orders/0.bak, which the broker ignores");
  }

  @Test
  void shouldCompareASingleFileWithTheSettingsOrElseTheDefault() throws IOException {
    assertThat(check("store-short-timer-log", "store").reports().getFirst().notes())
        .anyMatch(note -> note.contains("mappedFileSizeTimerLog=2048"));
    StoreSource told =
        StoreSource.configured(
            Map.of("mappedFileSizeTimerLog", "4096"), directory, directory.resolve("store"), "");
    assertThat(subjects(RealStores.check(List.of(told)), DamageKind.WRONG_FILE_SIZE))
        .containsExactly("timerlog/00000000000000000000 has 2048 bytes, not 4096");
  }

  @Test
  void shouldKeepTheTwinThatHasTheMessagesInEitherOrder() throws Exception {
    StoreSource store = RealStores.incident("twin-log-file", "", directory, "store").getFirst();
    Path full = directory.resolve("disk1/commitlog");
    Path empty = directory.resolve("disk2/commitlog");
    for (StoreSource both :
        List.of(
            store.withLogFolder(full).withLogFolder(empty),
            store.withLogFolder(empty).withLogFolder(full))) {
      StoreCheck check = RealStores.check(List.of(both));
      assertThat(damages(check))
          .extracting(StoreDamage::kind)
          .containsExactly(DamageKind.DOUBLE_FILE);
      assertThat(plan(check).steps())
          .singleElement()
          .asString()
          .contains("disk2/commitlog/00000000000000065536");
    }
    Files.write(empty.resolve("00000000000000065536"), new byte[] {7});
    assertThat(
            plan(RealStores.check(List.of(store.withLogFolder(full).withLogFolder(empty)))).steps())
        .as("a twin with content of its own")
        .isEmpty();
  }

  @Test
  void shouldAskForTheOtherDiskOfALog() throws IOException {
    StoreCheck alone = check("two-disks", "store");
    assertThat(alone.reports().getFirst().verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(alone.reports().getFirst().unread()).contains("commitlog (absent files)");
    assertThat(alone.reports().getFirst().notes().toString())
        .contains("00000000000000032768", "storePathCommitLog");

    StoreSource both =
        alone.stores.getFirst().source.withLogFolder(directory.resolve("disk2/commitlog"));
    StoreReport report = RealStores.check(List.of(both)).reports().getFirst();
    assertThat(report).matches(RealStores::isClean);
    assertThat(report.messages()).isEqualTo(120);
  }
}
