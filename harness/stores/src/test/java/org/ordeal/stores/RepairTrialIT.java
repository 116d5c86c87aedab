package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.systems.RocketmqProvider;
import org.ordeal.stores.ApacheLoader.LoadedStore;
import org.ordeal.stores.ApacheLoader.ServedQueue;
import org.ordeal.stores.RepairPlan.PlanStatus;

/** Tries repairs with real releases, and then applies them as a user does. */
class RepairTrialIT {
  @TempDir Path directory;
  @TempDir Path work;

  private static List<Path> jars(String version) {
    return new RocketmqProvider().serverJars(version, _ -> {});
  }

  private RepairPlan tryOut(List<StoreSource> stores) throws IOException, InterruptedException {
    Map<Path, String> before = RealStores.fingerprint(directory);
    try (StoreRepair repair = new StoreRepair(RealStores.check(stores), _ -> {})) {
      RepairPlan plan = repair.plan(() -> jars(stores.getFirst().version()));
      repair.export(work);
      assertThat(RealStores.fingerprint(directory)).isEqualTo(before);
      return plan;
    }
  }

  /** The group of the second row is idle at the end of a queue whose messages have all expired. */
  @ParameterizedTest
  @CsvSource({
    "checkpoint-is-folder, 5.5.1, store, 0, orders/0, 120, 120",
    "rebuild-advice-skips-messages, 5.5.1, n0, 0, ordeal0/0, 0, 186",
    "store-advice-drops-metadata, 5.5.1, n0 n1, 0, ordeal0/1, 0, 284",
    "store-filter-config, 5.5.1, store, 0, orders/0, 20, 20",
    "rebuild-revives-topic, 4.9.7, store, 0, orders/0, 10, 10",
    "recreated-topic, 4.9.7, master slave, 1, orders/0, 10, 10"
  })
  void shouldLeaveAStoreThatTheReleaseServesAsPromised(
      String incident,
      String version,
      String names,
      int repaired,
      String queue,
      long messages,
      long end)
      throws Exception {
    List<StoreSource> stores = RealStores.incident(incident, version, directory, names.split(" "));
    RepairPlan plan = tryOut(stores);
    assertThat(plan.status()).as(plan.evidence()).isEqualTo(PlanStatus.TRIED);

    assertThat(new ProcessBuilder("sh", work.resolve("repair.sh").toString()).start().waitFor())
        .isZero();
    StoreScan store = RealStores.check(stores).stores.get(repaired);
    ApacheLoader loader = new ApacheLoader(jars(version), work.resolve("loader"));
    loader.add(store.source, store.inventory.sizes);
    LoadedStore loaded = loader.run().getFirst();
    assertThat(loaded.queues()).containsEntry(queue, new ServedQueue(messages, end));
    for (Backlog one : store.backlogs) {
      assertThat(one.skipped() + one.blocked()).as("%s", one).isZero();
    }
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
