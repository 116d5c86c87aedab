package org.ordeal.broker.delay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OpenReceiptsTest {
  private static final PopReceipt RECEIPT = new PopReceipt("group", "topic", 0, 0, 1000);

  private final OpenReceipts receipts = new OpenReceipts();

  @Test
  void shouldGiveAnOffsetToOneAcknowledgement() {
    receipts.add(1, RECEIPT, 7);

    assertThat(receipts.claim(1, RECEIPT)).isEqualTo(7);
    assertThat(receipts.claim(1, RECEIPT)).isEqualTo(-1);
  }

  @Test
  void shouldKeepTheTimerFromAClaimedOffsetUntilItIsForgotten() {
    receipts.add(1, RECEIPT, 7);
    receipts.claim(1, RECEIPT);

    assertThat(receipts.withdraw(1, List.of(6L, 7L))).isFalse();
    receipts.forget(7);
    assertThat(receipts.withdraw(1, List.of(6L, 7L))).isTrue();
  }

  @Test
  void shouldNotGiveAnOffsetThatTheTimerHasTaken() {
    receipts.add(1, RECEIPT, 7);
    assertThat(receipts.withdraw(1, List.of(7L, 8L))).isTrue();
    assertThat(receipts.claim(1, RECEIPT)).isEqualTo(-1);

    receipts.add(1, RECEIPT, 8); // The timer saw the message before its pop was answered.
    assertThat(receipts.claim(1, RECEIPT)).isEqualTo(-1);
  }

  @Test
  void shouldKnowNoOffsetOfAnEarlierTerm() {
    receipts.add(1, RECEIPT, 7);
    assertThat(receipts.claim(2, RECEIPT)).isEqualTo(-1);

    receipts.add(1, RECEIPT, 8);
    assertThat(receipts.claim(2, RECEIPT)).isEqualTo(-1);
  }
}
