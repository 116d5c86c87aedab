package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.model.store.FileTree;
import org.ordeal.stores.RepairPlan.PlanStatus;
import org.ordeal.stores.StoreReport.StoreDamage;

/** Stores whose verdict only the start of a real release tells. */
class StoreTrialIT {
  @TempDir Path root;

  /** Checks a store, whose bytes must stay as they are. */
  private StoreCheck check(StoreSource store, InstantSource clock) throws IOException {
    Map<Path, HashCode> before = contents();
    StoreCheck check =
        StoreCheck.of(List.of(store), RealStores.trial(store.version(), clock), _ -> {});
    assertThat(contents()).isEqualTo(before);
    return check;
  }

  private StoreReport report(StoreSource store) throws IOException {
    return check(store, RealStores.WRITTEN).reports().getFirst();
  }

  private Map<Path, HashCode> contents() throws IOException {
    Map<Path, HashCode> contents = new TreeMap<>();
    for (Path file : FileTree.files(root)) {
      contents.put(file, MoreFiles.asByteSource(file).hash(Hashing.crc32c()));
    }
    return contents;
  }

  private StoreSource onRelease(String version) throws IOException {
    return StoreSource.configured(
        RealStores.sound("5.5.1", root).properties(), root, root, version);
  }

  @Test
  void shouldPassAStoreWhoseStartDeliversAllAndRebuildsItsNewestEntries() throws IOException {
    StoreSource store = RealStores.sound("5.5.1", root);
    Files.write(root.resolve("consumequeue/orders/1/00000000000000001600"), new byte[400]);
    Files.writeString(root.resolve("abort"), "1");
    StoreReport report = report(store);
    assertThat(report.verdict()).as("%s", report.lines()).isEqualTo(Verdict.PASS);
    assertThat(report.trial().evidence()).contains("served 181 messages", "delivered 10");
    assertThat(report.notes()).contains("The start added 5 messages of the log to orders/1.");
  }

  @Test
  void shouldFindTheSettingWithWhichAReleaseRebuildsItsQueues() throws IOException {
    new WrittenStore(root, true).send(40, false).checkpoint().text("abort", "");
    StoreCheck check = check(StoreSource.of(root, "5.2.0"), RealStores.WRITTEN);
    assertThat(check.reports().getFirst().damages())
        .extracting(StoreDamage::kind, StoreDamage::count)
        .containsOnly(tuple(DamageKind.HIDDEN_MESSAGE, 20L));

    StoreTrial trial = RealStores.trial("5.2.0", RealStores.WRITTEN);
    try (StoreRepair repair = new StoreRepair(check, trial, _ -> {})) {
      RepairPlan plan = repair.plan();
      assertThat(plan.status()).as(plan.evidence()).isEqualTo(PlanStatus.TRIED);
      assertThat(plan.steps()).singleElement().asString().contains("recheckReputOffsetFromCq=true");
    }
  }

  @Test
  void shouldMissTheMessageWhosePlaceARecoveryGivesToTheFirstOfItsQueue() throws IOException {
    StoreSource store = RealStores.sound("4.9.7", root);
    Files.write(root.resolve("consumequeue/orders/1/00000000000000000800"), new byte[400]);
    Files.writeString(root.resolve("abort"), "1");
    assertThat(report(store).damages()).singleElement().asString().contains("HIDDEN", "offset 40 ");
  }

  @Test
  void shouldNameTheFirstTimerThatIsTooLargeForTheWheel() throws IOException {
    StoreSource store = onRelease("5.1.4").with("maxMessageSize", "130");
    for (String ofWheel : List.of("timerlog", "timerwheel", "config/timercheck")) {
      FileTree.delete(root.resolve(ofWheel));
    }
    StoreReport report = report(store);
    assertThat(report.damages())
        .extracting(StoreDamage::kind, StoreDamage::subject, StoreDamage::count)
        .containsExactly(tuple(DamageKind.UNDELIVERED_MESSAGE, "rmq_sys_wheel_timer/0", 5L));
    assertThat(report.notes().toString()).contains("timer is at offset 0", "newLimit > capacity");
    assertThat(report.lines()).contains("  timers: 0 messages waiting, 5 blocked by damage.");
  }

  @Test
  void shouldMissTimersAndDelaysThatAStartPassesOver() throws IOException {
    StoreSource store = onRelease("5.3.3").with("messageDelayLevel", "1s 5s");
    StoreCheck late = check(store, InstantSource.offset(RealStores.WRITTEN, Duration.ofDays(8)));
    assertThat(late.reports().getFirst().damages())
        .extracting(StoreDamage::kind, StoreDamage::subject, StoreDamage::count)
        .containsExactly(
            tuple(DamageKind.UNDELIVERED_MESSAGE, "SCHEDULE_TOPIC_XXXX/17", 5L),
            tuple(DamageKind.UNDELIVERED_MESSAGE, "rmq_sys_wheel_timer/0", 5L));
  }

  @ParameterizedTest
  @CsvSource({"5.1.0, true", "5.1.4, false"})
  void shouldBlameAnEmptyFileOnlyIfTheReleaseRefusesIt(String version, boolean refused)
      throws IOException {
    StoreSource store = onRelease(version);
    Files.createFile(root.resolve("commitlog/00000000000000049152"));
    assertThat(report(store).damages())
        .extracting(StoreDamage::kind)
        .isEqualTo(refused ? List.of(DamageKind.FAILED_START, DamageKind.EMPTY_FILE) : List.of());
  }
}
