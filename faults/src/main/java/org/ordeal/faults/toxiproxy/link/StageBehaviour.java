package org.ordeal.faults.toxiproxy.link;

import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Processes the chunks of a stage until it is interrupted. This one passes everything on; the
 * toxics override what they change.
 *
 * <p>A behaviour may hold one chunk back and wait for one timer. While it waits it is busy, and the
 * stage's inbox fills.
 */
class StageBehaviour {
  final ToxicStage stage;
  private @Nullable Future<?> timer;
  private @Nullable Chunk held;
  private boolean busy;

  StageBehaviour(ToxicStage stage) {
    this.stage = stage;
  }

  /** Called once, when the stage begins to work with this behaviour. */
  void start() {}

  /** Returns how many chunks may wait in the inbox before reading pauses. */
  int capacity() {
    return 1;
  }

  /** Works on a chunk; called only while this is not busy. */
  void onChunk(Chunk chunk) {
    stage.emit(chunk);
  }

  /** The source has ended and the inbox is empty; called only while this is not busy. */
  void onEnd() {
    stage.close();
  }

  /**
   * Stops: hands on what it holds, at once.
   *
   * @return false if it cannot be stopped any more
   */
  boolean interrupt() {
    cancel();
    Chunk last = takeHeld();
    if (last != null) {
      stage.emit(last);
      stage.link.flushAndReadOn();
    }
    return true;
  }

  /** Stops, and drops what it holds. */
  final void abandon() {
    cancel();
    Chunk last = takeHeld();
    if (last != null) {
      stage.link.drop(last);
    }
  }

  final boolean busy() {
    return busy;
  }

  final void cancel() {
    if (timer != null) {
      timer.cancel(false);
    }
    timer = null;
    busy = false;
  }

  /** Is busy until it is interrupted. */
  final void stall() {
    busy = true;
  }

  /** Is busy until the delay is over, then does {@code task}, sends its output and works on. */
  final void waitFor(long delay, TimeUnit unit, Runnable task) {
    busy = true;
    timer =
        stage.link.schedule(
            delay,
            unit,
            () -> {
              busy = false;
              timer = null;
              task.run();
              stage.work();
              stage.link.flushAndReadOn();
            });
  }

  /** Sets a timer without being busy; replaces the one before. */
  final void alarm(long delay, TimeUnit unit, Runnable task) {
    cancel();
    timer = stage.link.schedule(delay, unit, task);
  }

  final void hold(Chunk chunk) {
    held = chunk;
  }

  final @Nullable Chunk held() {
    return held;
  }

  final @Nullable Chunk takeHeld() {
    Chunk chunk = held;
    held = null;
    return chunk;
  }

  /** Passes on the held chunk, if there is one. */
  final void emitHeld() {
    Optional.ofNullable(takeHeld()).ifPresent(stage::emit);
  }
}
