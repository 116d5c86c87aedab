package org.ordeal.explore.walk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.explore.check.Ledger.SendReceipt;
import org.ordeal.explore.walk.StoreWalk.WalkDemand;
import org.ordeal.explore.walk.WalkOutcome.WalkFailed;
import org.ordeal.explore.walk.WalkOutcome.WalkPassed;
import org.ordeal.explore.walk.WalkStep.WalkAction;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Verdict;

class WalkerTest {
  private static final List<WalkStep> STEPS =
      List.of(
          WalkStep.send(2, 0, 10),
          WalkStep.send(4, 1, 10),
          WalkStep.of(WalkAction.EXPIRE, 1),
          WalkStep.of(WalkAction.RESTART, 0),
          WalkStep.send(1, 0, 10),
          WalkStep.of(WalkAction.TRUNCATE, 2),
          WalkStep.send(1, 1, 10),
          WalkStep.send(1, 0, 10),
          WalkStep.of(WalkAction.KILL, 0),
          WalkStep.of(WalkAction.TRUNCATE, 20));

  enum Flaw {
    NONE,
    ANSWERS_LATE,
    FORGETS_KEYS_IN_KILL,
    BEGINS_TRUNCATED_QUEUE_AGAIN,
    NEVER_STARTS,
    LACKS_TRUNCATION,
    DOES_NOT_START_AGAIN,
    EXPIRES_TOO_MUCH,
    FORGETS_KEYS_IN_RESTART,
    FORGETS_END_OF_EXPIRED_QUEUE,
    REFUSES_AFTER_RESTART,
    SERVES_TRUNCATED,
    KEEPS_END_AFTER_TRUNCATION,
    LOSES_LAST_IN_KILL
  }

  /** A log whose files have two messages each. */
  private static final class MemoryStore implements WalkedStore {
    private record Entry(long position, int queue, String key, ServedMessage message) {}

    private final Flaw flaw;
    private final List<Entry> log = new ArrayList<>();
    private final Map<Integer, Long> ends = new HashMap<>();
    private long end;
    private long firstKey;
    private int starts;
    private int reads;

    MemoryStore(Flaw flaw) {
      this.flaw = flaw;
    }

    @Override
    public void start() throws IOException {
      if (flaw == Flaw.NEVER_STARTS || (flaw == Flaw.DOES_NOT_START_AGAIN && starts > 0)) {
        throw new IOException("load returns false");
      }
      starts++;
    }

    @Override
    public void stop() {
      firstKey = flaw == Flaw.FORGETS_KEYS_IN_RESTART ? end : firstKey;
      if (flaw == Flaw.FORGETS_END_OF_EXPIRED_QUEUE) {
        forgetEmptyQueues();
      }
    }

    private void forgetEmptyQueues() {
      ends.keySet().retainAll(log.stream().map(Entry::queue).toList());
    }

    @Override
    public void kill() {
      firstKey = flaw == Flaw.FORGETS_KEYS_IN_KILL ? end : firstKey;
      if (flaw == Flaw.LOSES_LAST_IN_KILL) {
        log.removeLast();
      }
    }

    @Override
    public SendReceipt send(int queue, String key, String body) throws IOException {
      if (flaw == Flaw.REFUSES_AFTER_RESTART && starts > 1) {
        throw new IOException("SERVICE_NOT_AVAILABLE");
      }
      long offset = ends.merge(queue, 1L, Long::sum) - 1;
      log.add(new Entry(end, queue, key, new ServedMessage(offset, body)));
      return new SendReceipt(offset, end++);
    }

    @Override
    public List<ServedMessage> read(int queue, long offset) {
      boolean answers = flaw != Flaw.ANSWERS_LATE || ++reads % 5 > 1;
      return log.stream()
          .filter(one -> answers && one.queue == queue && one.message.offset() >= offset)
          .map(Entry::message)
          .toList();
    }

    @Override
    public List<String> find(String key) {
      return log.stream()
          .filter(one -> one.key.equals(key) && one.position >= firstKey)
          .map(one -> one.message.body())
          .toList();
    }

    @Override
    public long expire(int files) {
      long first = log.getFirst().position + 2L * files;
      log.removeIf(one -> one.position < first + (flaw == Flaw.EXPIRES_TOO_MUCH ? 1 : 0));
      return first;
    }

    @Override
    public void truncate(long position) {
      if (flaw == Flaw.LACKS_TRUNCATION) {
        throw new UnsupportedOperationException("The build lacks the method truncateFiles");
      }
      while (flaw != Flaw.SERVES_TRUNCATED && log.getLast().position >= position) {
        Entry last = log.removeLast();
        if (flaw != Flaw.KEEPS_END_AFTER_TRUNCATION) {
          ends.put(last.queue, last.message.offset());
        }
      }
      if (flaw == Flaw.BEGINS_TRUNCATED_QUEUE_AGAIN) {
        forgetEmptyQueues();
      }
    }
  }

  private static WalkOutcome walk(Flaw flaw) throws InterruptedException {
    return new Walker(new MemoryStore(flaw), WalkDemand.EVERYTHING, 4).walk(STEPS);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"NONE", "ANSWERS_LATE", "FORGETS_KEYS_IN_KILL", "BEGINS_TRUNCATED_QUEUE_AGAIN"})
  void shouldPassAStoreThatServesItsMessages(Flaw flaw) throws InterruptedException {
    assertThat(walk(flaw)).isEqualTo(new WalkPassed(9));
  }

  @ParameterizedTest
  @CsvSource({
    "EXPIRES_TOO_MUCH, 3, UNREADABLE",
    "DOES_NOT_START_AGAIN, 4, DOES_NOT_START",
    "FORGETS_KEYS_IN_RESTART, 4, NOT_FOUND_BY_KEY",
    "FORGETS_END_OF_EXPIRED_QUEUE, 5, NONMONOTONIC_OFFSET",
    "REFUSES_AFTER_RESTART, 5, NOT_SERVING",
    "SERVES_TRUNCATED, 6, UNEXPECTED",
    "KEEPS_END_AFTER_TRUNCATION, 7, OFFSET_GAP",
    "LOSES_LAST_IN_KILL, 9, UNREADABLE"
  })
  void shouldNameTheFirstStepAfterWhichTheStoreIsWrong(Flaw flaw, int step, AnomalyKind anomaly)
      throws InterruptedException {
    assertThat(walk(flaw))
        .isInstanceOfSatisfying(
            WalkFailed.class,
            failed ->
                assertThat(failed)
                    .returns(step, WalkFailed::step)
                    .returns(anomaly, WalkFailed::anomaly));
  }

  @ParameterizedTest
  @EnumSource(names = {"NEVER_STARTS", "LACKS_TRUNCATION"})
  void shouldNeitherPassNorFailAStoreThatItCannotDrive(Flaw flaw) throws InterruptedException {
    assertThat(walk(flaw).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({
    "FORGETS_KEYS_IN_RESTART, PASS",
    "SERVES_TRUNCATED, PASS",
    "LOSES_LAST_IN_KILL, FAIL"
  })
  void shouldWalkOnPastSmallDefectsIfOnlyTheMessagesCount(Flaw flaw, Verdict verdict)
      throws InterruptedException {
    var walker = new Walker(new MemoryStore(flaw), WalkDemand.MESSAGES, 4);

    assertThat(walker.walk(STEPS).verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldRefuseAStepBeyondTheLimits() {
    assertThatThrownBy(() -> WalkStep.send(1, 0, Integer.MAX_VALUE))
        .hasMessageContaining("1048576 bytes");
  }
}
