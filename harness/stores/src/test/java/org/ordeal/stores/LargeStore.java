package org.ordeal.stores;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Writes the store of {@code benchmarks/stores.sh}: bodies of 1 KiB in 256 queues. */
public final class LargeStore {
  private static final int QUEUES = 256;
  private static final int FILE_BYTES = 1 << 30;

  private LargeStore() {}

  /** Takes a directory, and the size of the log in GiB, at most 64. */
  public static void main(String[] args) throws IOException {
    WrittenStore store = new WrittenStore(Path.of(args[0]), false);
    byte[] body = new byte[1024];
    new Random(1).nextBytes(body);
    ByteBuffer record = WrittenStore.record(0, 0, 0, 0, body);
    int size = record.limit();
    int rounds = (FILE_BYTES - 8) / size / QUEUES;
    ByteBuffer round = ByteBuffer.allocateDirect(size * QUEUES);
    for (long file = 0; file < Integer.parseInt(args[1]); file++) {
      List<ByteBuffer> queues =
          Stream.generate(() -> ByteBuffer.allocate(20 * rounds)).limit(QUEUES).toList();
      long position = file * FILE_BYTES;
      Path path = store.root.resolve("commitlog/%020d".formatted(position));
      try (FileChannel out =
          FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        for (long offset = file * rounds; offset < (file + 1) * rounds; offset++) {
          round.clear();
          for (int queue = 0; queue < QUEUES; queue++, position += size) {
            round.put(record.rewind().putInt(12, queue).putLong(20, offset).putLong(28, position));
            queues.get(queue).putLong(position).putInt(size).putLong('a');
          }
          out.write(round.flip());
        }
      }
      store.write(
          "commitlog", FILE_BYTES, position, ByteBuffer.allocate(8).putInt(4, 0xCBD43194).array());
      for (int queue = 0; queue < QUEUES; queue++) {
        // Full files, so that reading them is no slower than it has to be.
        store.write(
            "consumequeue/T/" + queue,
            20 * rounds * Integer.parseInt(args[1]),
            file * rounds * 20,
            queues.get(queue).array());
      }
    }
  }
}
