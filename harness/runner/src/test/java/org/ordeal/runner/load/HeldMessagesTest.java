package org.ordeal.runner.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.LogFacts;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.store.LogFiles;

class HeldMessagesTest {

  private final List<Operation> history = new ArrayList<>();
  private long nanos;

  private List<String> after(OperationType type, String f, Object value) {
    if (type == OperationType.OK) {
      after(OperationType.INVOKE, f, f.equals("poll") ? 1L : value);
    }
    history.add(new Operation(history.size(), nanos, 1, type, f, value, "q", "n0", null));
    return HeldMessages.awaited(History.of(history.iterator()));
  }

  @Test
  void shouldWaitForATimerWhoseRecallFailed() {
    List<String> recall = List.of("1500ms-a", "rollback");
    after(OperationType.OK, "send", "1500ms-a");
    after(OperationType.INVOKE, "recall", recall);
    assertThat(after(OperationType.FAIL, "recall", recall)).containsOnly("1500ms-a");
    assertThat(after(OperationType.OK, "recall", recall)).isEmpty();
  }

  @Test
  void shouldGiveUpEarlyOnlyOnAMessageThatALogCallsDropped(@TempDir Path node) throws Exception {
    Files.writeString(
        Files.createDirectory(node.resolve("logs")).resolve("pop.log"),
        """
        2027-01-04 10:51:07 ERROR PopReviveService_1 - revive error, msg is %RETRY%g_t ordeal:1#1:x
        2027-01-04 10:51:08 INFO PopReviveService_1 - revived %RETRY%g_t ordeal:1#2:x
        """);
    LogFacts apache = SystemTraits.apache("Apache", "").logFacts();
    Set<String> dropped = apache.droppedMessages(new LogFiles(node).find(apache.dropsMessage()));
    List<String> awaited = List.of("1#1", "1#2");

    assertThat(HeldMessages.mayCome(awaited, dropped, Duration.ofSeconds(19))).isEqualTo(2);
    assertThat(HeldMessages.mayCome(awaited, dropped, Duration.ofSeconds(20))).isOne();
  }

  @Test
  void shouldWaitUntilEachOpenTransactionIsRolledBackOrReceived() {
    after(OperationType.OK, "send", "a");
    after(OperationType.OK, "send", "b");
    assertThat(after(OperationType.OK, "end", List.of("a", "unknown"))).containsOnly("a", "b");
    assertThat(after(OperationType.OK, "answer", List.of("a", "rollback"))).containsOnly("b");
    assertThat(after(OperationType.OK, "answer", List.of("b", "commit"))).containsOnly("b");
    assertThat(after(OperationType.OK, "poll", List.of(List.of(0L, "b")))).isEmpty();
  }

  @Test
  void shouldWaitAgainForWhatOnlyAnEarlierReaderReceived() {
    after(OperationType.OK, "send", "a");
    after(OperationType.OK, "poll", List.of(List.of(0L, "a")));
    assertThat(after(OperationType.INVOKE, "poll", 0L)).containsOnly("a");
  }

  @Test
  void shouldNotWaitForAPlainMessageThatIsLost() {
    history.add(new Operation(0, 0, 1, OperationType.INVOKE, "send", "a", "q", "n0", null));
    history.add(
        new Operation(1, 0, 1, OperationType.OK, "send", List.of(0L, "a"), "q", "n0", null));
    assertThat(HeldMessages.awaited(History.of(history.iterator()))).isEmpty();
  }
}
