package org.ordeal.verdict.judged;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.delivery.GroupsCheck;
import org.ordeal.history.CheckResult;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messaging.DeliveryOperations;

/** Brokers that do nothing, or leave so many pops unanswered that nothing can be judged. */
class PopCheckTest {

  private static final String QUEUE = "t0-g0-0";
  private static final List<Object> MESSAGE = List.of(0L, "0.0");

  private final List<Operation> operations = new ArrayList<>();

  private void event(int process, OperationType type, String f, @Nullable Object value) {
    int index = operations.size();
    operations.add(
        new Operation(
            index,
            index * 1_000_000L,
            process,
            type,
            f,
            SampleFaults.withTraits(f, value),
            QUEUE,
            "n0",
            null));
  }

  private void done(int process, String f, @Nullable Object asked, @Nullable Object answer) {
    event(process, OperationType.INVOKE, f, asked);
    event(process, OperationType.OK, f, answer);
  }

  private void popAndAcknowledge() {
    done(1, DeliveryOperations.POP, 3_000L, List.of(MESSAGE));
    done(1, DeliveryOperations.ACKNOWLEDGE, "0.0", "0.0");
  }

  private CheckResult settled() throws IOException {
    return settled(MESSAGE);
  }

  private CheckResult settled(Object... messages) throws IOException {
    return ended(OperationType.OK, messages);
  }

  private CheckResult ended(OperationType settled, Object... messages) throws IOException {
    event(2, OperationType.INVOKE, DeliveryOperations.SETTLE, "group");
    event(2, settled, DeliveryOperations.SETTLE, "group");
    done(3, LogOperations.FINAL_READ, 0L, List.of(messages));
    long end = messages.length;
    done(3, LogOperations.FINAL_READ_END, List.of(0L, end), List.of(0L, end));
    return new WithWaivers(new GroupsCheck.Pops())
        .check(HistorySource.of("test", operations), CheckBudget.standard());
  }

  @Test
  void shouldPassWhatWasPoppedOnce() throws IOException {
    done(0, LogOperations.SEND, "0.0", MESSAGE);
    popAndAcknowledge();

    assertThat(settled().verdict()).isEqualTo(Verdict.PASS);
  }

  /** The first consumer acknowledges too late, when the second has the message in hand. */
  @ParameterizedTest
  @CsvSource({"1, FAIL", "5, PASS"})
  void shouldMissWhatTheLastToPopDidNotAcknowledge(int acknowledging, Verdict verdict)
      throws IOException {
    done(0, LogOperations.SEND, "0.0", MESSAGE);
    done(0, LogOperations.SEND, "0.1", List.of(1L, "0.1"));
    done(1, DeliveryOperations.POP, 3_000L, List.of(List.of(1L, "0.1")));
    done(1, DeliveryOperations.ACKNOWLEDGE, "0.1", "0.1");
    done(1, DeliveryOperations.POP, 0L, List.of(MESSAGE));
    done(5, DeliveryOperations.POP, 3_000L, List.of(MESSAGE));
    done(acknowledging, DeliveryOperations.ACKNOWLEDGE, "0.0", "0.0");

    assertThat(settled(MESSAGE, List.of(1L, "0.1")).verdict()).isEqualTo(verdict);
  }

  /** A broker counts by its clock for how long a message is hidden. */
  @ParameterizedTest
  @CsvSource({
    "clock, true, PASS",
    "clock, false, UNKNOWN",
    "latency, true, PASS",
    "latency, false, FAIL"
  })
  void shouldConcludeNothingFromAWrongClock(String fault, boolean again, Verdict verdict)
      throws IOException {
    done(0, LogOperations.SEND, "0.1", List.of(1L, "0.1"));
    done(1, DeliveryOperations.POP, 3_000L, List.of(List.of(1L, "0.1")));
    done(1, DeliveryOperations.ACKNOWLEDGE, "0.1", "0.1");
    done(0, LogOperations.SEND, "0.0", MESSAGE);
    done(1, DeliveryOperations.POP, 3_000L, List.of(MESSAGE));
    event(Operation.NEMESIS, OperationType.INVOKE, fault, Map.of("stage", "inject"));
    event(Operation.NEMESIS, OperationType.INFO, fault, Map.of("stage", "healed"));
    if (again) {
      done(5, DeliveryOperations.POP, 3_000L, List.of(MESSAGE));
      done(5, DeliveryOperations.ACKNOWLEDGE, "0.0", "0.0");
    }
    assertThat(settled(MESSAGE, List.of(1L, "0.1")).verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldFailABrokerWhosePopsReturnNothing() throws IOException {
    done(0, LogOperations.SEND, "0.0", MESSAGE);
    done(1, DeliveryOperations.POP, 3_000L, List.of());

    assertThat(settled().verdict()).isEqualTo(Verdict.FAIL);
  }

  @ParameterizedTest
  @CsvSource({"OK, false", "FAIL, true"})
  void shouldTellThatAFailureIsNotAllThereMayBe(OperationType settled, boolean doubted)
      throws IOException {
    done(0, LogOperations.SEND, "0.0", MESSAGE);
    popAndAcknowledge();
    done(1, DeliveryOperations.POP, 3_000L, List.of(List.of(1L, "unsent")));

    CheckResult result = ended(settled, MESSAGE);
    assertThat(result.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(result.inconclusive() != null).as(result.inconclusive()).isEqualTo(doubted);
  }

  @Test
  void shouldFindWhatNobodySent() throws IOException {
    done(0, LogOperations.SEND, "0.0", MESSAGE);
    popAndAcknowledge();
    done(1, DeliveryOperations.POP, 3_000L, List.of(List.of(0L, "corrupt:1f")));

    assertThat(settled().counts()).containsKey("unexpected");
  }
}
