package org.ordeal.faults.toxiproxy.link;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Cuts chunks into smaller ones of about the same size, each sent by itself.
 *
 * <p>The Go server overflows its stack where the average size is 0 and panics where the variation
 * is too large; here the first means single bytes, and cuts stay inside the chunk.
 */
final class SlicerBehaviour extends StageBehaviour {
  /** So many pieces are sent in a row before others on this event loop get their turn. */
  private static final int BURST = 64;

  private final int averageBytes;
  private final int variationBytes;
  private final long delayMicros;

  /** Sizes of the parts of the held chunk, in order. A part may still be too large. */
  private final Deque<Integer> parts = new ArrayDeque<>();

  SlicerBehaviour(ToxicStage stage, long averageBytes, long variationBytes, long delayMicros) {
    super(stage);
    this.averageBytes = Math.clamp(averageBytes, 1, Integer.MAX_VALUE);
    this.variationBytes = Math.clamp(variationBytes, 0, Integer.MAX_VALUE / 2);
    this.delayMicros = Math.max(0, delayMicros);
  }

  @Override
  void onChunk(Chunk chunk) {
    parts.push(chunk.size());
    hold(chunk);
    sendSome();
  }

  private void sendSome() {
    Chunk chunk = held();
    if (chunk == null) {
      return;
    }
    boolean waits = delayMicros > 0 && !parts.isEmpty();
    for (int sent = 0; sent < BURST && !parts.isEmpty(); sent++) {
      stage.emit(chunk.split(nextPiece()));
      stage.link.flushAndReadOn();
      if (held() == null) {
        return; // the flush found the connection broken, and the link was abandoned
      }
      if (delayMicros > 0) {
        break;
      }
    }
    if (waits || !parts.isEmpty()) {
      waitFor(delayMicros, TimeUnit.MICROSECONDS, this::sendSome);
    } else {
      takeHeld();
      chunk.data().release();
    }
  }

  /** Halves the first part until it is small enough, and returns its size. */
  private int nextPiece() {
    int size = parts.pop();
    while (size - averageBytes > variationBytes) {
      int shift =
          variationBytes == 0
              ? 0
              : ThreadLocalRandom.current().nextInt(-variationBytes, variationBytes);
      int first = Math.clamp(size / 2 + shift, 1, size - 1);
      parts.push(size - first);
      size = first;
    }
    return size;
  }
}
