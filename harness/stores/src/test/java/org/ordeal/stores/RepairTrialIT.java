package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.stores.RepairPlan.PlanStatus;
import org.ordeal.stores.StoreMetadata.StoredProgress;

/**
 * Tries repairs with real releases, applies them as a user does, and consumes from a real broker.
 */
class RepairTrialIT {
  @TempDir Path directory;
  @TempDir Path work;

  private RepairPlan tryOut(List<StoreSource> stores) throws IOException {
    Map<Path, String> before = RealStores.fingerprint(directory);
    StoreTrial trial = RealStores.trial(stores.getFirst().version(), RealStores.WRITTEN);
    try (StoreRepair repair = new StoreRepair(RealStores.check(stores), trial, _ -> {})) {
      RepairPlan plan = repair.plan();
      repair.export(work);
      assertThat(RealStores.fingerprint(directory)).isEqualTo(before);
      return plan;
    }
  }

  /**
   * The groups of the second row are idle at the end of a queue whose messages have all expired.
   */
  @ParameterizedTest
  @CsvSource({
    "checkpoint-is-folder, 5.5.1, store, 0, orders/0, 120, 120",
    "rebuild-advice-skips-messages, 5.5.1, n0, 0, ordeal0/0, 0, 186",
    "store-advice-drops-metadata, 5.5.1, n0 n1, 0, ordeal0/1, 0, 284",
    "store-filter-config, 5.5.1, store, 0, orders/0, 20, 20",
    "store-offsets-gone, 5.5.1, n0, 0, ordeal0/0, 0, 186",
    "store-unconsumed-deleted, 5.5.1, n0, 0, ordeal0/0, 0, 186",
    "rebuild-revives-topic, 4.9.7, store, 0, orders/0, 10, 10",
    "recreated-topic, 4.9.7, master slave, 1, orders/0, 10, 10"
  })
  void shouldLeaveAStoreThatTheReleaseServesAsPromised(
      String incident,
      String version,
      String names,
      int repaired,
      String queue,
      int messages,
      long end)
      throws Exception {
    List<StoreSource> stores = RealStores.incident(incident, version, directory, names.split(" "));
    repairAndConsume(stores, repaired, queue, messages, end);
  }

  @Test
  void shouldKeepAllMessagesOfALogWithATwinFile() throws Exception {
    StoreSource store =
        RealStores.incident("twin-log-file", "5.1.4", directory, "store")
            .getFirst()
            .withLogFolder(directory.resolve("disk1/commitlog"))
            .withLogFolder(directory.resolve("disk2/commitlog"));
    repairAndConsume(List.of(store), 0, "orders/0", 120, 120);
  }

  /**
   * Applies the repair, starts a broker on one of the stores, and reads one queue as a new group.
   */
  private void repairAndConsume(
      List<StoreSource> stores, int repaired, String queue, int messages, long end)
      throws Exception {
    RepairPlan plan = tryOut(stores);
    assertThat(plan.status()).as(plan.evidence()).isEqualTo(PlanStatus.TRIED);
    assertThat(new ProcessBuilder("sh", work.resolve("repair.sh").toString()).start().waitFor())
        .isZero();

    StoreScan store = RealStores.check(stores).stores.get(repaired);
    Map<String, String> settings = new HashMap<>();
    store.inventory.sizes.forEach((part, size) -> settings.put(part.key, size.toString()));
    try (RealBroker broker = new RealBroker(store.source, settings, work.resolve("home"))) {
      broker.awaitStart();
      // Delayed messages of these old stores are due, and follow the promised ones.
      assertThat(broker.consume("newcomer", queue, 0))
          .filteredOn(offset -> offset < end)
          .hasSize(messages);
      long delayed =
          store.backlogs.stream()
              .filter(one -> one.queue().startsWith(StoreMetadata.DELAYS))
              .mapToLong(Backlog::waiting)
              .sum();
      assertThat(broker.send(queue, Map.of())).isBetween(end, end + delayed);
      for (Backlog one : store.backlogs) {
        assertThat(one.skipped() + one.blocked()).as("%s", one).isZero();
        if (!StoreCheck.isOfSystem(one.queue())) {
          assertServed(broker, one, Objects.requireNonNull(store.queues.get(one.queue())));
        }
      }
    }
  }

  /** A group gets the messages that were said to wait for it, and then a new message. */
  private static void assertServed(RealBroker broker, Backlog backlog, QueueScan queue)
      throws IOException {
    String group = backlog.consumer().substring(StoredProgress.GROUP.length());
    long from = broker.storedOffset(group, queue.name);
    long sent = broker.send(queue.name, Map.of());
    await()
        .atMost(Duration.ofMinutes(1))
        .pollDelay(Duration.ZERO)
        .until(() -> broker.consume(group, queue.name, from).contains(sent));
    assertThat(broker.consume(group, queue.name, from))
        .filteredOn(offset -> offset < queue.nextOffset)
        .as("%s", backlog)
        .hasSize((int) backlog.waiting());
  }

  /** The check reads the progress of delays more leniently than a broker does. */
  @Test
  void shouldPrintNoStepOfAPlanThatTheReleaseRefuses() throws Exception {
    StoreSource store = RealStores.sound("4.9.7", directory);
    Files.writeString(directory.resolve("commitlog/notes"), "x");
    Files.writeString(
        directory.resolve("config/delayOffset.json"), "{\"offsetTable\":{\"one\":[]}}");
    Files.writeString(
        directory.resolve("config/delayOffset.json.bak"), "{\"offsetTable\":{\"one\":[]}}");

    RepairPlan plan = tryOut(List.of(store));
    assertThat(plan.evidence()).contains("failed", "does not load");
    assertThat(plan.steps()).isEmpty();
  }
}
