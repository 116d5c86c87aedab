package org.ordeal.faults.toxiproxy.link;

import io.netty.buffer.ByteBuf;

/**
 * Some bytes on their way through a link, and when they came in.
 *
 * <p>Owned by whoever holds it: the one who drops it releases {@link #data()}.
 */
record Chunk(ByteBuf data, long timestampNanos) {

  int size() {
    return data.readableBytes();
  }

  /** The first {@code bytes} bytes, split off. */
  Chunk split(int bytes) {
    return new Chunk(data.readRetainedSlice(bytes), timestampNanos);
  }

  /** Returns the same data, as if it had arrived so much later. */
  Chunk delayed(long nanos) {
    return new Chunk(data, timestampNanos + nanos);
  }
}
