package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.workloads.client.ClientProgram.LaneStep;
import org.ordeal.workloads.client.ClientProgram.LoadStep;
import org.ordeal.workloads.client.ClientProgram.Traffic;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.recorder.HistoryMerge;
import org.ordeal.workloads.recorder.Recorder;

class LoadGeneratorTest {

  @TempDir Path directory;

  private Recorder recorder() throws Exception {
    return Recorder.open(directory, 0, 100_000, System.nanoTime());
  }

  private static Request.Load load(double rate, long millis) {
    return new Request.Load(
        "test", new Layout(List.of("t"), List.of("b"), 2), 1, rate, 1, 0, millis, 1_000, Map.of());
  }

  private static Traffic traffic(LoadStep even, LoadStep odd) {
    AtomicInteger count = new AtomicInteger();
    return new Traffic() {
      @Override
      public List<Integer> lanes() {
        return List.of(1, 1);
      }

      @Override
      public LaneStep next() {
        int lane = count.getAndIncrement() % 2;
        return new LaneStep(lane, lane == 0 ? even : odd);
      }
    };
  }

  @Test
  void shouldChangeTheRateOfARunningLoad() throws Exception {
    CompletableFuture<Boolean> changed = new CompletableFuture<>();
    AtomicInteger due = new AtomicInteger();
    Traffic counted =
        new Traffic() {
          @Override
          public List<Integer> lanes() {
            return List.of(1);
          }

          @Override
          public LaneStep next() {
            changed.join();
            due.incrementAndGet();
            return new LaneStep(0, _ -> {});
          }
        };
    try (Recorder recorder = recorder()) {
      LoadGenerator generator = LoadGenerator.start(recorder, load(200, 100), counted);
      generator.setRate(100);
      changed.complete(true);
      await().until(() -> !generator.progress().running());
      generator.end();
    }
    assertThat(due).hasValue(10);
  }

  @Test
  void shouldKeepTheRateOfOneLaneWhileAnotherStallsAndCountLatencyFromWhenItWasDue()
      throws Exception {
    CountDownLatch stall = new CountDownLatch(1);
    AtomicInteger stalled = new AtomicInteger();
    AtomicInteger free = new AtomicInteger();
    try (Recorder recorder = recorder()) {
      LoadGenerator generator =
          LoadGenerator.start(
              recorder,
              load(200, 60_000),
              traffic(
                  process -> {
                    process.invoke("send", "stalled", null, "v");
                    stall.await();
                    process.ok("n", "v");
                    stalled.incrementAndGet();
                  },
                  process -> {
                    process.invoke("send", "free", null, "v");
                    process.ok("n", "v");
                    free.incrementAndGet();
                  }));
      await().until(() -> free.get() >= 50);
      LoadProgress during = generator.progress();
      assertThat(during.outstanding()).isPositive();
      assertThat(during.waiting()).isPositive();
      assertThat(stalled).hasValue(0);
      stall.countDown();
      await().until(() -> stalled.get() >= 40);
      LoadProgress stopped = generator.stop(5_000);
      assertThat(stopped.outstanding()).isZero();
      assertThat(stopped.attempted()).isEqualTo(stopped.ok());
    }

    HistoryMerge merge = HistoryMerge.open(List.of(directory), Collections.emptyIterator());
    long longestWait = 0;
    while (merge.hasNext()) {
      Operation operation = merge.next();
      if (operation.type() == OperationType.INVOKE && "stalled".equals(operation.key())) {
        longestWait = Math.max(longestWait, operation.time() - merge.intendedNanos());
      }
    }
    // The second operation of the stalled lane was due 10 ms after the first, some 240 ms before
    // the fiftieth of the free lane.
    assertThat(Duration.ofNanos(longestWait)).isGreaterThan(Duration.ofMillis(100));
  }

  @Test
  void shouldLeaveOpenWhatHasNotEndedAndGiveAFailedStepAnUnknownOutcome() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    AtomicInteger thrown = new AtomicInteger();
    try (Recorder recorder = recorder()) {
      LoadGenerator generator =
          LoadGenerator.start(
              recorder,
              load(100, 60_000),
              traffic(
                  process -> {
                    process.invoke("send", "k", null, "open");
                    never.await();
                  },
                  process -> {
                    if (thrown.get() >= 2) {
                      return;
                    }
                    process.invoke("send", "k", null, "thrown");
                    thrown.incrementAndGet();
                    throw new IllegalStateException("a bug in a step");
                  }));
      // A step that has thrown is recorded a moment later.
      await()
          .atMost(Duration.ofSeconds(60))
          .until(
              () ->
                  thrown.get() >= 2
                      && generator.progress().outstanding() >= 1
                      && unanswered(generator.progress()) >= 2);
      LoadProgress stopped = generator.stop(2_000);
      assertThat(stopped.outstanding()).isEqualTo(1);
      assertThat(unanswered(stopped)).isGreaterThanOrEqualTo(2);

      List<Operation> history = new ArrayList<>();
      HistoryMerge.open(List.of(directory), Collections.emptyIterator())
          .forEachRemaining(history::add);
      assertThat(history)
          .filteredOn(o -> o.type() == OperationType.INFO)
          .allSatisfy(o -> assertThat(o.error()).contains("a bug in a step"));
      generator.end();
    }
  }

  @Test
  void shouldRunExactlyTheOperationsOfABurst() throws Exception {
    try (Recorder recorder = recorder()) {
      LoadStep step =
          process -> {
            process.invoke("send", "k", null, "v");
            process.ok("n", "v");
          };
      LoadProgress counts =
          LoadGenerator.burst(recorder, load(1, 3_600_000), traffic(step, step), 101);
      assertThat(counts.acknowledged() + counts.skipped()).isEqualTo(101);
    }
  }

  @Test
  void shouldEndByItselfWhenItsTimeIsOver() throws Exception {
    try (Recorder recorder = recorder()) {
      LoadStep step =
          process -> {
            process.invoke("send", "k", null, "v");
            process.ok("n", "v");
          };
      LoadGenerator generator = LoadGenerator.start(recorder, load(100, 200), traffic(step, step));

      await().until(() -> !generator.progress().running());
      LoadProgress stopped = generator.stop(5_000);

      assertThat(stopped.attempted() + stopped.skipped()).isEqualTo(20);
    }
  }

  private static long unanswered(LoadProgress now) {
    return now.attempted() - now.ok() - now.outstanding();
  }
}
