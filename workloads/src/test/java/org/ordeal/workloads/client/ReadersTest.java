package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.workloads.client.ClientProgram.Background;
import org.ordeal.workloads.recorder.Recorder;

class ReadersTest {

  @TempDir Path directory;

  private final CompletableFuture<Thread> waiting = new CompletableFuture<>();
  private final AtomicInteger rounds = new AtomicInteger();

  private void waitForAnInterrupt() throws InterruptedException {
    waiting.complete(Thread.currentThread());
    new CountDownLatch(1).await();
  }

  /** Behaves like a request of Apache's client. */
  private void swallowAnInterrupt() {
    try {
      waitForAnInterrupt();
    } catch (InterruptedException swallowed) {
      // The caller sees a failed request, and no interrupt.
    }
  }

  private void runAndClose(Background reader) throws IOException {
    try (Recorder recorder = Recorder.open(directory, 0, 10, System.nanoTime());
        Readers _ = new Readers(recorder, Map.of("reader", reader))) {
      waiting.join();
    }
    assertThat(waiting.join().isAlive()).isFalse();
  }

  @Test
  void shouldBeginNoRoundAfterAnInterruptWasSwallowed() throws IOException {
    runAndClose(
        _ -> {
          rounds.incrementAndGet();
          swallowAnInterrupt();
        });

    assertThat(rounds).hasValue(1);
  }

  @Test
  void shouldEndALongRoundThatSwallowedAnInterrupt() throws IOException {
    runAndClose(
        _ -> {
          swallowAnInterrupt();
          waitForAnInterrupt();
        });
  }

  @Test
  void shouldRepeatRoundsAlsoAfterOneFailed() throws IOException {
    runAndClose(
        _ -> {
          switch (rounds.incrementAndGet()) {
            case 1 -> throw new IllegalStateException("a round that fails");
            case 2 -> {}
            default -> waitForAnInterrupt();
          }
        });

    assertThat(rounds).hasValue(3);
  }
}
