package org.ordeal.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;

/** Writes a small store in the format of Apache RocketMQ 5.x, with the topic T and two queues. */
final class WrittenStore {
  static final int FILE_BYTES = 2048;
  static final int QUEUE_BYTES = 200;
  static final String TOPICS =
      "{\"dataVersion\":{\"stateVersion\":0},\"topicConfigTable\":{\"T\":{}}}";

  static final String NO_OFFSETS = "{\"offsetTable\":{}}";

  final Path root;
  final String log;
  final List<Long> positions = new ArrayList<>();
  final long[] offsets = new long[2];
  long end;
  long term = 1;
  String body = "secret body";
  private final int header;

  WrittenStore(Path root, boolean dledger) throws IOException {
    this.root = root;
    log = dledger ? "dledger-n0/data" : "commitlog";
    header = dledger ? 48 : 0;
    Files.createDirectories(root.resolve(log));
    text("config/topics.json", TOPICS).text("config/consumerOffset.json", NO_OFFSETS);
  }

  static ByteBuffer record(int queue, long offset, long position, long number, byte[] body) {
    byte[] properties =
        "KEYS\1ordeal:m%d:00000000:\2UNIQ_KEY\1%032X\2TAGS\1a\2"
            .formatted(number, number + Arrays.hashCode(body))
            .getBytes(UTF_8);
    CRC32 crc = new CRC32();
    crc.update(body);
    ByteBuffer out = ByteBuffer.allocate(92 + body.length + properties.length);
    out.putInt(out.capacity()).putInt(0xDAA320A7).putInt((int) crc.getValue() & Integer.MAX_VALUE);
    out.putInt(queue).putInt(0).putLong(offset).putLong(position).putLong(56, millis(number));
    out.position(84).putInt(body.length).put(body).put((byte) 1).put((byte) 'T');
    return out.putShort((short) properties.length).put(properties).flip();
  }

  private static long millis(long number) {
    return 1_000_000 + 10_000 * number;
  }

  /** Appends messages to the queues in turn. */
  WrittenStore send(int count, boolean dispatched) throws IOException {
    for (int i = 0; i < count; i++) {
      int left = (int) (FILE_BYTES - end % FILE_BYTES);
      if (left < 300) {
        overwrite(
            end, ByteBuffer.allocate(8).putInt(header > 0 ? -1 : left).putInt(0xCBD43194).array());
        end += left;
      }
      int number = positions.size();
      long offset = offsets[number % 2]++;
      byte[] record =
          record(number % 2, offset, end + header, number, body.getBytes(UTF_8)).array();
      if (header > 0) {
        overwrite(
            end,
            ByteBuffer.allocate(48)
                .putInt(1)
                .putInt(48 + record.length)
                .putLong(number)
                .putLong(term)
                .putLong(end)
                .putInt(44, record.length)
                .array());
      }
      overwrite(end + header, record);
      if (dispatched) {
        entry(
            number % 2,
            offset,
            0,
            ByteBuffer.allocate(20)
                .putLong(end + header)
                .putInt(record.length)
                .putLong('a')
                .array());
      }
      positions.add(end + header);
      end += header + record.length;
    }
    return this;
  }

  /** Declares all messages so far synced and committed. */
  WrittenStore checkpoint() throws IOException {
    long millis = millis(positions.size() - 1);
    Files.write(
        root.resolve("checkpoint"),
        ByteBuffer.allocate(48).putLong(millis).putLong(millis).array());
    return header == 0
        ? this
        : text("dledger-n0/checkpoint", "committedIndex=" + (positions.size() - 1));
  }

  WrittenStore text(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).resolveSibling(""));
    Files.writeString(root.resolve(file), text);
    return this;
  }

  void overwrite(long position, byte[] bytes) throws IOException {
    write(log, FILE_BYTES, position, bytes);
  }

  void entry(int queue, long offset, int from, byte[] bytes) throws IOException {
    write("consumequeue/T/" + queue, QUEUE_BYTES, offset * 20 + from, bytes);
  }

  Path logFile(int number) {
    return root.resolve(log).resolve("%020d".formatted(number * FILE_BYTES));
  }

  void write(String folder, int fileBytes, long position, byte[] bytes) throws IOException {
    Path file =
        Files.createDirectories(root.resolve(folder))
            .resolve("%020d".formatted(position - position % fileBytes));
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      out.setLength(fileBytes);
      out.seek(position % fileBytes);
      out.write(bytes);
    }
  }
}
