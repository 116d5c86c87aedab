package org.ordeal.checks.availability;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.Gap;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.OperationType;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.typed.History;

/** Tests each floor below which a run proves nothing: one history below it, one above. */
class LivenessCheckTest {

  private static final long SECOND = 1_000_000_000L;
  private static final FaultRecord KILL = fault("kill", 10, 12);

  @TempDir private Path directory;

  @Test
  void shouldAskForSendsAfterTheFaults() throws Exception {
    HistorySketch all = history().sent(5, 0).sent(11, 1).sent(20, 2);
    assertThat(inconclusive(all, false, KILL)).isEmpty();

    HistorySketch polls = history().sent(5, 0).sent(11, 1).read(20, "poll", 0, 2);
    assertThat(inconclusive(polls, false, KILL))
        .singleElement()
        .asString()
        .contains("after the faults");
  }

  @ParameterizedTest
  @CsvSource({"send, true", "poll, true", "pop, true", "send, false", "poll, false"})
  void shouldDateATimeoutByItsInvocation(String f, boolean servedLater) throws Exception {
    List<Integer> processes = List.of(5, 6, 9);
    HistorySketch history = sent(10).add(3, f, 0L, OperationType.OK, answer(f, 10));
    processes.forEach(process -> history.beside(process, 3.5, OperationType.INVOKE, f));
    if (servedLater) {
      history.add(4, f, 1L, OperationType.OK, answer(f, 11));
    }
    processes.forEach(process -> history.beside(process, process, OperationType.INFO, f));

    assertThat(inconclusive(history, false)).hasSize(servedLater ? 0 : 1);
  }

  /** A real run ended before the first long poll after Ordeal's own restart had returned. */
  @ParameterizedTest
  @CsvSource({"20, 0", "5, 1", "40, 1"})
  void shouldNotBlameTheBrokersForRequestsDuringOurOwnRestart(int from, int gaps) throws Exception {
    HistorySketch history = sent(10).add(3, "pop", 0L, OperationType.OK, answer("pop", 10));
    for (int second = 4; second < 50; second++) {
      switch (second) {
        case 19 -> history.event(second, OperationType.INVOKE, "restart-brokers", null);
        case 22 -> history.event(second, OperationType.INFO, "restart-brokers", null);
        case 30 ->
            history.event(second, OperationType.INFO, "recovery", Map.of("unrecovered", List.of()));
        default -> {}
      }
      if (from <= second && second < from + 9) {
        history.add(second + 0.5, "pop", 0L, OperationType.FAIL, 0L);
      }
    }

    assertThat(inconclusive(history, false)).hasSize(gaps);
  }

  @Test
  void shouldDoubtARunThatAcknowledgedNothing() throws Exception {
    HistorySketch refused = history().add(5, "send", "m1", OperationType.FAIL, "m1");
    assertThat(inconclusive(refused, false)).containsExactly("Not one message was acknowledged.");
  }

  @Test
  void shouldAskThatConsumersCameToTheEnd() throws Exception {
    HistorySketch served =
        sent(5).read(6, "poll", 0, 5).committed(6.5, 5).read(7, "poll", 5, 5).read(8, "poll", 5, 5);
    assertThat(inconclusive(served, true)).isEmpty();

    HistorySketch nothing =
        sent(5).committed(5, 0).read(6, "poll", 0, 0).read(7, "poll", 0, 0).read(8, "poll", 0, 0);
    assertThat(inconclusive(nothing, true))
        .singleElement()
        .asString()
        .contains("the last 5 messages");
    assertThat(inconclusive(nothing, false)).hasSize(1);
    HistorySketch some =
        sent(5).read(6, "poll", 0, 2).committed(6.5, 2).read(7, "poll", 2, 2).read(8, "poll", 2, 2);
    assertThat(inconclusive(some, true)).singleElement().asString().contains("the last 3 messages");
    assertThat(inconclusive(sent(5).committed(6, 0), true))
        .singleElement()
        .asString()
        .contains("the last 5 messages");
  }

  /** Also where the guarantee is about something else than consumers. */
  @Test
  void shouldDoubtARunWithOneQueueWhoseConsumersAreServedNothing() throws Exception {
    HistorySketch nothing = sent(5);
    for (int i = 0; i < LivenessCheck.ATTEMPTS; i++) {
      nothing.read(6 + i, "poll", 0, 0);
    }
    nothing.on("q1").sent(26, 0).read(27, "poll", 0, 1).on("q0").read(40, "drain", 0, 5);
    assertThat(inconclusive(nothing, false))
        .singleElement()
        .asString()
        .contains("the last 5 messages of q0");
    assertThat(inconclusive(nothing.read(41, "poll", 0, 1), false)).isEmpty();
  }

  /** Consumers that are ahead of a shortened queue, or at its end, rightly get nothing. */
  @ParameterizedTest
  @CsvSource({"25, 0, 1", "25, 1, 0", "5, 0, 0"})
  void shouldDoubtARunWhoseConsumersAreServedNothingAfterTheFaults(
      int end, int got, int inconclusive) throws Exception {
    HistorySketch history = sent(5).read(6, "poll", 0, 5).sent(13, end - 1);
    for (int i = 0; i < LivenessCheck.ATTEMPTS; i++) {
      history.read(14 + i, "poll", 5, 5);
    }
    history.read(35, "poll", 5, 5 + got).read(40, "drain", 0, end);
    assertThat(inconclusive(history, false, KILL)).hasSize(inconclusive);
  }

  @Test
  void shouldAskThatConsumersGoOnUntilTheLoadEnds() throws Exception {
    HistorySketch left = sent(5).read(6, "poll", 0, 5).committed(7, 5).sent(10.9, 5);
    assertThat(inconclusive(left, true)).as("4.9 s before the last message").isEmpty();

    HistorySketch stopped = sent(5).read(6, "poll", 0, 5).committed(7, 5).sent(11.1, 5);
    assertThat(inconclusive(stopped, true))
        .singleElement()
        .asString()
        .contains("the last 1 messages");
  }

  @Test
  void shouldNotMissWhatAFaultTookFromTheEnd() throws Exception {
    HistorySketch truncated =
        sent(5).read(6, "poll", 0, 3).committed(6.5, 3).read(7, "poll", 3, 3).read(8, "poll", 3, 3);
    assertThat(inconclusive(truncated, true)).hasSize(1);
    assertThat(inconclusive(truncated.read(30, "drain", 0, 3), true)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "5, 1"})
  void shouldMissNothingOfAQueueThatAFaultEmptied(long end, int inconclusive) throws Exception {
    HistorySketch history =
        sent(5).read(6, "poll", 0, 0).read(7, "poll", 0, 0).read(8, "poll", 0, 0);
    history.add(30, "drain-end", null, OperationType.OK, List.of(end, end));
    assertThat(inconclusive(history, false)).hasSize(inconclusive);
  }

  @Test
  void shouldAskThatOffsetsWereCommitted() throws Exception {
    HistorySketch done = sent(1).read(5, "poll", 0, 1).committed(6, 1);
    assertThat(inconclusive(done, true)).isEmpty();
    HistorySketch refused =
        sent(1).read(5, "poll", 0, 1).add(6, "commit", 1L, OperationType.FAIL, 1L);
    assertThat(inconclusive(refused, true))
        .singleElement()
        .asString()
        .contains("Only 0 of 1 commits");
    HistorySketch untried = sent(1).read(5, "poll", 0, 1);
    assertThat(inconclusive(untried, true))
        .singleElement()
        .asString()
        .contains("Only 0 of 0 commits");
  }

  @Test
  void shouldAskThatEachOperationSucceededOnce() throws Exception {
    HistorySketch refused = sent(5);
    for (int i = 0; i < LivenessCheck.ATTEMPTS; i++) {
      refused.add(5 + i, "max-offset", null, OperationType.FAIL, null);
    }
    assertThat(inconclusive(refused, false))
        .singleElement()
        .asString()
        .contains("Not one of 20 operations 'max-offset' succeeded");
    assertThat(inconclusive(refused.add(40, "max-offset", null, OperationType.OK, 5L), false))
        .isEmpty();
  }

  @Test
  void shouldAskThatEachQueueTookAMessage() throws Exception {
    HistorySketch refused = sent(10).on("q1");
    for (int i = 0; i < 3; i++) {
      refused.add(5 + i, "send", "x" + i, OperationType.FAIL, "x" + i);
    }
    assertThat(inconclusive(refused, false)).singleElement().asString().contains("q1 served none");
    assertThat(inconclusive(refused.sent(40, 0), false)).isEmpty();
    for (int i = 0; i < LivenessCheck.ATTEMPTS; i++) {
      refused.add(41 + i, "send", "y" + i, OperationType.FAIL, "y" + i);
    }
    assertThat(inconclusive(refused, false))
        .contains("With no fault active, only 11 of 34 sends were acknowledged.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"send", "poll", "committed", "pop", "reset-offsets", "delete", "hide"})
  void shouldDoubtAQueueThatStopsServingOneKindOfRequest(String f) throws Exception {
    Object asked =
        Map.<String, Object>of("delete", "topic:a", "hide", List.of("m0", 1L)).getOrDefault(f, 0L);
    HistorySketch history = sent(10).add(3, f, asked, OperationType.OK, answer(f, 10));
    for (int second : List.of(4, 5)) {
      history
          .add(second, f, asked, OperationType.FAIL, asked)
          .on("q1")
          .sent(second + 0.1, second)
          .on("q0");
    }
    history.add(5.5, f, asked, OperationType.FAIL, asked);
    assertThat(inconclusive(history, false)).as("for less than 2 s").isEmpty();

    assertThat(inconclusive(history.add(6.5, f, asked, OperationType.FAIL, asked), false))
        .singleElement()
        .asString()
        .contains("q0 served none of its last 4 operations '%s'".formatted(f));
    assertThat(inconclusive(history.add(7, f, asked, OperationType.OK, answer(f, 11)), false))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "commit, OK, 40, FAIL, true",
    "pop, OK, 40, FAIL, true",
    "commit, FAIL, 40, FAIL, false",
    "commit, OK, 30, FAIL, false",
    "commit, OK, 40, OK, false"
  })
  void shouldFailAQueueThatStopsServingOneKindOfRequestForGood(
      String f, OperationType first, int until, OperationType last, boolean fails)
      throws Exception {
    HistorySketch history = sent(10).add(3, f, 0L, first, answer(f, 0));
    for (int second = 4; second < until; second += 2) {
      history.add(second, f, 0L, OperationType.FAIL, 0L);
    }
    LivenessCheck service =
        new LivenessCheck(
            History.of(history.add(until, f, 0L, last, answer(f, 0)).in(directory)), List.of());

    assertThat(service.result(List.of(), false).found()).hasSize(fails ? 1 : 0);
    assertThat(service.result(List.of(), true).found()).isEmpty();
  }

  private static Object answer(String f, long offset) {
    return switch (f) {
      case "send" -> List.of(offset, "m" + offset);
      case "poll", "pop" -> List.of(List.of(offset, "m" + offset));
      default -> offset;
    };
  }

  /** A history in which something was read. */
  private static HistorySketch history() {
    return new HistorySketch().add(0, "read", 0L, OperationType.OK, List.of(0L, "m0"));
  }

  private static HistorySketch sent(int messages) {
    HistorySketch history = history();
    for (int offset = 0; offset < messages; offset++) {
      history.sent(1 + offset / 10.0, offset);
    }
    return history;
  }

  private List<String> inconclusive(HistorySketch history, boolean consumes, FaultRecord... faults)
      throws IOException {
    List<Gap> inconclusive =
        new LivenessCheck(History.of(history.in(directory)), List.of(faults))
            .inconclusiveReasons(1, consumes);
    return inconclusive.stream().map(Gap::message).toList();
  }

  private static FaultRecord fault(String name, long from, long to) {
    return new FaultRecord(
        name,
        SampleFaults.traits(name, Map.of()),
        FaultTarget.ONE,
        List.of("n0"),
        Map.of(),
        from * SECOND,
        to * SECOND,
        true,
        List.of(),
        Map.of());
  }
}
