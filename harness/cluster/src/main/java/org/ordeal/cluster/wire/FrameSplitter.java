package org.ordeal.cluster.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * Finds the commands in one direction of a connection, however its bytes are sliced. Holds one
 * frame at most, of up to 16 MiB, which is Apache's limit too. For one thread.
 */
public final class FrameSplitter {
  private static final int MAX_BYTES = 16 << 20;

  /** The first two bytes of a TLS handshake. */
  private static final int TLS = 0x1603;

  /** Takes a command, and throws if it cannot read it. */
  public interface CommandSink {
    void take(WireCommand command) throws IOException;
  }

  private final CommandSink commands;
  private final Consumer<String> unreadable;
  private final ByteBuffer length = ByteBuffer.allocate(4);
  private ByteBuffer filling = length;
  private boolean lost;

  /** Creates it; {@code unreadable} is told once, in a phrase, why the rest is not read. */
  public FrameSplitter(CommandSink commands, Consumer<String> unreadable) {
    this.commands = commands;
    this.unreadable = unreadable;
  }

  /** Consumes the next bytes. */
  @SuppressWarnings({"ReferenceEquality", "ByteBufferBackingArray"}) // both buffers are our own
  public void take(ByteBuffer bytes) {
    try {
      while (bytes.hasRemaining() && !lost) {
        int count = Math.min(bytes.remaining(), filling.remaining());
        bytes.get(filling.array(), filling.position(), count);
        if (filling.position(filling.position() + count).hasRemaining()) {
          return;
        } else if (filling != length) {
          commands.take(WireFormat.parse(filling.array()));
          filling = length.clear();
        } else if (length.getInt(0) >= 4 && length.getInt(0) <= MAX_BYTES) {
          filling = ByteBuffer.allocate(length.getInt(0));
        } else {
          giveUp(
              length.getShort(0) == TLS ? "it uses TLS" : "it is not RocketMQ's remoting protocol");
        }
      }
    } catch (IOException | RuntimeException malformed) {
      // Not its message, which may quote a credential.
      giveUp("a command is malformed (%s)".formatted(malformed.getClass().getSimpleName()));
    }
  }

  /** Returns a copy of the frame, with its length, while the sink takes its command. */
  public byte[] frame() {
    return ByteBuffer.allocate(4 + filling.capacity())
        .putInt(filling.capacity())
        .put(filling.duplicate().clear())
        .array();
  }

  private void giveUp(String why) {
    lost = true;
    filling = length;
    unreadable.accept(why);
  }
}
