package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.stores.StoreReport.StoreDamage;

class ConsumerCheckTest {
  @TempDir Path root;
  private StoreSource store;

  @BeforeEach
  void unpack() throws IOException {
    store = RealStores.sound("5.5.1", root);
  }

  private StoreReport report() throws IOException {
    return RealStores.check(List.of(store)).reports().getFirst();
  }

  private List<DamageKind> kinds() throws IOException {
    return report().damages().stream().map(StoreDamage::kind).distinct().toList();
  }

  private void delete(String... files) throws IOException {
    for (String file : files) {
      Files.delete(root.resolve(file));
    }
  }

  @Test
  void shouldSayWhatWaitsForEachConsumer() throws IOException {
    assertThat(report()).matches(RealStores::isClean);
    assertThat(report().lines())
        .contains(
            "  group audit: 171 messages waiting.",
            "  group shop: 50 messages waiting.",
            "  delay level 18: 5 messages waiting.",
            "  timers: 5 messages waiting.");
  }

  @Test
  void shouldBlameAnExpiredFileOnlyForThoseWhoNeededIt() throws IOException {
    delete("commitlog/00000000000000000000");
    assertThat(kinds()).containsExactly(DamageKind.EXPIRED_MESSAGE);
    assertThat(report().lines())
        .contains(
            "  group shop: 50 messages waiting.",
            "  delay level 18: 4 messages waiting, 1 gone.",
            "  timers: 4 messages waiting, 1 gone.");
    List<Backlog> audit = report().byConsumer().getOrDefault("group audit", List.of());
    assertThat(Backlog.sum(audit, Backlog::gone))
        .isPositive()
        .isEqualTo(171 - Backlog.sum(audit, Backlog::waiting));
    assertThat(StoreVerdict.of(List.of(List.of(root))).verdict())
        .as("the history judges a run")
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldPromiseNoTimerWhoseMessageIsInAnAbsentFile() throws IOException {
    delete("commitlog/00000000000000016384");
    assertThat(report().lines())
        .contains(
            "  delay level 18: 4 messages waiting, 1 blocked by damage.",
            "  timers: 4 messages waiting, 1 blocked by damage.");
  }

  @Test
  void shouldCountOnlyTheDamageThatIsAheadOfAGroup() throws IOException {
    Path file = root.resolve("consumequeue/orders/0/00000000000000000000");
    byte[] entries = Files.readAllBytes(file);
    entries[19]++;
    Files.write(file, entries);
    assertThat(report().lines())
        .contains(
            "  group audit: 170 messages waiting, 1 blocked by damage.",
            "  group shop: 50 messages waiting.");
  }

  @Test
  void shouldTakeTheBackupOfOffsetsAndMissBoth() throws IOException {
    delete("config/consumerOffset.json");
    assertThat(kinds()).isEmpty();
    delete("config/consumerOffset.json.bak");
    assertThat(report().damages())
        .singleElement()
        .asString()
        .contains("LOST_PROGRESS", "audit, shop", "171 messages");
  }

  @Test
  void shouldNotPassAStoreWhoseNextStartDropsMessagesUnlessAReplicaHasThem(@TempDir Path other)
      throws IOException {
    Files.write(root.resolve("commitlog/00000000000000040960"), new byte[8192]);
    Files.write(root.resolve("checkpoint"), new byte[4096]);
    Files.writeString(root.resolve("abort"), "1");
    assertThat(report().verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(report().doubts()).singleElement().asString().contains("orders/0 from offset 81");

    List<StoreSource> group = List.of(RealStores.sound("5.5.1", other), store);
    assertThat(RealStores.check(group).reports().getLast()).matches(RealStores::isClean);
  }

  @Test
  void shouldMissNothingInABrokenFileOfDelaysThatAreNotDue() throws IOException {
    delete("config/delayOffset.json.bak");
    Files.writeString(root.resolve("config/delayOffset.json"), "{\"offs");
    assertThat(kinds()).isEmpty();
  }

  @Test
  void shouldMissNoProgressOfDelaysThatAreNotDue() throws IOException {
    delete("config/delayOffset.json", "config/delayOffset.json.bak");
    assertThat(kinds()).isEmpty();
  }

  @Test
  void shouldMissGroupsThatTheBrokerDoesNotCreateAgain() throws IOException {
    delete("config/subscriptionGroup.json", "config/subscriptionGroup.json.bak");
    assertThat(kinds()).isEmpty();
    store =
        StoreSource.configured(Map.of("autoCreateSubscriptionGroup", "false"), root, root, "5.5.1");
    assertThat(kinds()).containsExactly(DamageKind.MISSING_GROUP);
  }
}
