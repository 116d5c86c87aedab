package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.stores.StoreReport.StoreDamage;

/** Repeats the findings {@code expired-delays} and {@code twin-log-file} on real releases. */
class StoreFindingsIT {
  /** A broker deletes no file in its first minute. */
  private static final int DELAY_SECONDS = 90;

  private static final String DELAYS = "orders/0";
  private static final String TIMERS = "orders/1";
  private static final String FIRST_FILE = "commitlog/00000000000000000000";
  private static final String TWIN = "00000000000000065536";

  @TempDir Path directory;

  /** The first log file of both brokers is 49 hours old. */
  @Test
  void shouldLoseDelaysAndTimersWithTheirFileUnlessItIsKeptLonger() throws Exception {
    StoreSource brief = StoreSource.of(directory.resolve("brief"), "5.5.1");
    StoreSource lasting = StoreSource.of(directory.resolve("lasting"), "5.5.1");
    try (RealBroker losing = keeping(brief, 48);
        RealBroker keeping = keeping(lasting, 72)) {
      sendAcrossTwoFiles(losing, brief);
      sendAcrossTwoFiles(keeping, lasting);
      await()
          .atMost(Duration.ofMinutes(3))
          .until(() -> !Files.exists(brief.root().resolve(FIRST_FILE)));
      assertThat(losing.consume("shop", DELAYS, 0)).as("nothing is due yet").isEmpty();
      StoreReport report = RealStores.check(List.of(brief)).reports().getFirst();
      assertThat(report.damages())
          .extracting(StoreDamage::kind)
          .containsOnly(DamageKind.EXPIRED_MESSAGE);
      assertThat(report.lines())
          .contains(
              "  delay level 1: 3 messages waiting, 10 gone.",
              "  timers: 3 messages waiting, 10 gone.");
      assertThat(RealStores.check(List.of(lasting)).reports().getFirst().damages()).isEmpty();

      // The broker that keeps its file got its messages later, so all others are due by then.
      for (String queue : List.of(DELAYS, TIMERS)) {
        await()
            .atMost(Duration.ofMinutes(3))
            .pollInterval(Duration.ofSeconds(1))
            .until(
                () ->
                    keeping.consume("shop", queue, 0).size() == 13
                        && losing.consume("shop", queue, 0).size() >= 3);
        assertThat(losing.consume("shop", queue, 0)).as(queue).hasSize(3);
      }
    }
  }

  private RealBroker keeping(StoreSource store, int hours) throws IOException {
    String everyHour = "00;01;02;03;04;05;06;07;08;09;10;11;12;13;14;15;16;17;18;19;20;21;22;23";
    return new RealBroker(
        store,
        Map.of(
            "fileReservedTime",
            "" + hours,
            "deleteWhen",
            everyHour,
            "messageDelayLevel",
            DELAY_SECONDS + "s",
            "flushDiskType",
            "SYNC_FLUSH",
            "mappedFileSizeCommitLog",
            "65536"),
        directory.resolve("home" + hours));
  }

  /** Sends 10 delayed messages and 10 timers, fills their file, and sends 3 more of each. */
  private static void sendAcrossTwoFiles(RealBroker broker, StoreSource store) throws IOException {
    broker.awaitStart();
    broker.createTopic("orders", 3);
    for (int i = 0; i < 13; i++) {
      for (int filler = 0; i == 10 && filler < 50; filler++) {
        broker.send("orders/2", Map.of());
      }
      broker.send(DELAYS, Map.of("DELAY", "1"));
      broker.send(TIMERS, Map.of("TIMER_DELAY_SEC", "" + DELAY_SECONDS));
    }
    Files.setLastModifiedTime(
        store.root().resolve(FIRST_FILE), FileTime.from(Instant.now().minus(Duration.ofHours(49))));
  }

  /** The store has 120 messages, 11 of them in the file that exists twice. */
  @ParameterizedTest
  @CsvSource({
    "4.9.7, 0, false, 109",
    "4.9.7, 1, true, 120",
    "5.1.4, 0, true, 109",
    "5.1.4, 1, false, 120",
    "5.5.1, 0, false, 109",
    "5.5.1, 1, true, 120"
  })
  void shouldDropTheMessagesOfAFileWhoseEmptyTwinIsLoadedFirst(
      String version, int placeOfEmpty, boolean crashed, int served) throws Exception {
    StoreSource store = withEmptyTwinAt(placeOfEmpty, version, directory.resolve("n0"));
    if (crashed) {
      Files.writeString(store.root().resolve("abort"), "1");
    }
    Map<String, String> settings = new HashMap<>();
    StoreScan scan = RealStores.check(List.of(store)).stores.getFirst();
    scan.inventory.sizes.forEach((part, size) -> settings.put(part.key, size.toString()));
    try (RealBroker broker = new RealBroker(store, settings, directory.resolve("home"))) {
      broker.awaitStart();
      assertThat(broker.consume("newcomer", "orders/0", 0)).hasSize(served);
    }
  }

  /** A broker lists its folders in the order of a hash set of their paths. */
  private static StoreSource withEmptyTwinAt(int place, String version, Path folder)
      throws IOException {
    StoreSource store = RealStores.incident("twin-log-file", version, folder, "store").getFirst();
    Path full = folder.resolve("disk1/commitlog");
    Path empty = folder.resolve("disk2/commitlog");
    List<String> order = new ArrayList<>(new HashSet<>(List.of(full.toString(), empty.toString())));
    if (order.indexOf(empty.toString()) != place) {
      Path aside = Files.move(full.resolve(TWIN), folder.resolve(TWIN));
      Files.move(empty.resolve(TWIN), full.resolve(TWIN));
      Files.move(aside, empty.resolve(TWIN));
    }
    return store.withLogFolder(full).withLogFolder(empty);
  }
}
