package org.ordeal.workloads.recorder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistorySource;

class RecorderTest {

  private static final long ORIGIN = System.nanoTime();

  @TempDir Path directory;

  private Recorder open() throws IOException {
    return Recorder.open(directory, 10, 1_000_000, ORIGIN);
  }

  private List<Operation> merged() throws IOException {
    List<Operation> operations = new ArrayList<>();
    HistoryMerge.open(List.of(directory), Collections.emptyIterator())
        .forEachRemaining(operations::add);
    return operations;
  }

  @Test
  void shouldReadBackWhatWasRecorded() throws IOException {
    try (Recorder recorder = open()) {
      RecordedProcess process = recorder.newProcess();
      process.invoke("send", "t0-b-0", null, "v1");
      process.ok("n0", List.of(3L, "v1"));
      process.invoke("drain", "t0-b-0", "n1", null);
      process.info(null, null, "time-out");
      process.invoke("send", "t0-b-1", null, "ü");
      process.fail("n1", null, "busy");
    }

    List<Operation> history = merged();

    assertThat(history).extracting(Operation::index).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
    assertThat(history)
        .extracting(Operation::type)
        .containsExactly(
            OperationType.INVOKE,
            OperationType.OK,
            OperationType.INVOKE,
            OperationType.INFO,
            OperationType.INVOKE,
            OperationType.FAIL);
    assertThat(history.get(1).value()).isEqualTo(List.of(3L, "v1"));
    assertThat(history.get(1).node()).isEqualTo("n0");
    assertThat(history.get(3).error()).isEqualTo("time-out");
    assertThat(history.get(4).value()).isEqualTo("ü");
  }

  @Test
  void shouldRetireAProcessWhoseOutcomeNobodyKnows() throws IOException {
    try (Recorder recorder = open()) {
      RecordedProcess process = recorder.newProcess();
      process.invoke("send", "k", null, "v");
      process.info(null, null, "lost");
      process.invoke("send", "k", null, "next");
    }

    assertThat(merged().getLast().process()).isGreaterThan(merged().getFirst().process());
  }

  @Test
  void shouldKeepEveryEventOfManyWritersInOrderOfTime() throws Exception {
    int writers = 8;
    int each = 2_000;
    try (Recorder recorder = open()) {
      List<Thread> threads = new ArrayList<>();
      for (int w = 0; w < writers; w++) {
        int writer = w;
        threads.add(
            Thread.ofVirtual()
                .start(
                    () -> {
                      RecordedProcess process = recorder.newProcess();
                      for (int i = 0; i < each; i++) {
                        process.invoke("send", "k", null, writer + ":" + i);
                        process.ok("n0", List.of((long) i, writer + ":" + i));
                      }
                    }));
      }
      for (Thread thread : threads) {
        thread.join();
      }
    }

    List<Operation> history = merged();

    assertThat(history).hasSize(writers * each * 2);
    assertThat(history).extracting(Operation::time).isSorted();
    // The rules of a history (no process with two open operations, and so on) hold.
    try (OperationStream stream = HistorySource.of("merged", history).open()) {
      while (stream.hasNext()) {
        stream.next();
      }
    }
    Set<Object> values = new HashSet<>();
    history.stream()
        .filter(operation -> operation.type() == OperationType.INVOKE)
        .forEach(operation -> values.add(String.valueOf(operation.value())));
    assertThat(values).hasSize(writers * each);
  }

  @Test
  void shouldContinueProcessNumbersInItsNextLife() throws IOException {
    try (Recorder recorder = open()) {
      recorder.newProcess().invoke("send", "k", null, "left open by a kill");
    }
    try (Recorder recorder = open()) {
      RecordedProcess second = recorder.newProcess();
      second.invoke("send", "k", null, "after");
      second.ok("n0", List.of(0L, "after"));
    }

    assertThat(merged().getLast().process()).isGreaterThan(merged().getFirst().process());
    assertThat(merged())
        .extracting(Operation::value)
        .containsExactly("left open by a kill", "after", List.of(0L, "after"));
  }

  @Test
  void shouldLeaveOutALineThatAKillCutOff() throws IOException {
    try (Recorder recorder = open()) {
      RecordedProcess process = recorder.newProcess();
      process.invoke("send", "k", null, "whole");
      process.ok("n0", List.of(0L, "cut off"));
    }
    Path log = ClientLog.file(directory, 0);
    Files.writeString(log, Files.readString(log).replaceFirst("off.*\\n", ""));
    try (Recorder recorder = open()) {
      recorder.newProcess().invoke("send", "k", null, "next life");
    }

    assertThat(merged()).extracting(Operation::value).containsExactly("whole", "next life");
  }

  @Test
  void shouldRefuseALogWithADamagedLine() throws IOException {
    try (Recorder recorder = open()) {
      recorder.newProcess().invoke("send", "k", null, "spoilt");
      recorder.newProcess().invoke("send", "k", null, "sound");
    }
    Path log = ClientLog.file(directory, 0);
    Files.writeString(log, Files.readString(log).replace("spoilt", "\0"));

    assertThatThrownBy(this::merged).isInstanceOf(HistoryFormatException.class);
  }

  @Test
  void shouldGoOnAfterAnInterruptedWriterAndAValueThatIsNoData() throws IOException {
    try (Recorder recorder = open()) {
      assertThatThrownBy(() -> recorder.newProcess().invoke("send", "k", null, new Object()))
          .isInstanceOf(IllegalArgumentException.class);
      Thread.currentThread().interrupt();
      recorder.newProcess().invoke("send", "k", null, "interrupted");
      assertThat(Thread.interrupted()).isTrue();
      recorder.newProcess().invoke("send", "k", null, "later");
    }

    assertThat(merged()).extracting(Operation::value).containsExactly("interrupted", "later");
  }

  @Test
  void shouldMergeClientsAndOthersByTimeWithInvocationsFirst(@TempDir Path otherClient)
      throws IOException {
    AtomicLong clock = new AtomicLong(10);
    try (Recorder a = Recorder.open(directory, 10, 20, clock::get);
        Recorder b = Recorder.open(otherClient, 100, 200, clock::get)) {
      RecordedProcess process = a.newProcess();
      process.due(7);
      process.invoke("send", null, null, "a");
      clock.set(20);
      process.ok(null, "a");
      b.newProcess().invoke("send", null, null, "b");
    }
    Operation fault =
        new Operation(
            99, 15, Operation.NEMESIS, OperationType.INFO, "kill", null, null, null, null);

    HistoryMerge merge =
        HistoryMerge.open(List.of(directory, otherClient), List.of(fault).iterator());
    List<String> order = new ArrayList<>();
    Map<String, Long> due = new HashMap<>();
    while (merge.hasNext()) {
      Operation operation = merge.next();
      String name = operation.f() + operation.value() + operation.type();
      order.add(name);
      due.put(name, merge.intendedNanos());
    }

    assertThat(order).containsExactly("sendaINVOKE", "killnullINFO", "sendbINVOKE", "sendaOK");
    assertThat(due).containsEntry("sendaINVOKE", 7L).containsEntry("killnullINFO", -1L);
  }

  @Test
  void shouldLeaveOpenWhatCompletesAfterTheEndAndBeginNothing() throws IOException {
    RecordedProcess late;
    try (Recorder recorder = open()) {
      late = recorder.newProcess();
      late.invoke("send", "k", null, "v");
    }

    late.ok("n0", "v");

    assertThatThrownBy(() -> late.invoke("send", "k", null, "w"))
        .isInstanceOf(UncheckedIOException.class);
    assertThat(merged()).hasSize(1);
  }

  @Test
  void shouldRefuseASecondInvocationOfABusyProcess() throws IOException {
    try (Recorder recorder = open()) {
      RecordedProcess process = recorder.newProcess();
      process.invoke("send", "k", null, "v");

      assertThatThrownBy(() -> process.invoke("send", "k", null, "w"))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("still open");
    }
  }

  @Test
  void shouldReadOnlyWhatCameAfterAMark() throws IOException {
    HistoryMerge.Tail tail;
    try (Recorder recorder = open()) {
      RecordedProcess process = recorder.newProcess();
      process.invoke("send", "k", null, "before");
      tail = HistoryMerge.fromNow(List.of(directory));
      assertThat(tail.read()).isExhausted();
      process.ok("n0", "after");
    }
    try (Recorder recorder = open()) {
      recorder.newProcess().invoke("send", "k", null, "next life");
    }

    assertThat(tail.read())
        .toIterable()
        .extracting(Operation::value)
        .containsExactly("after", "next life");
  }
}
