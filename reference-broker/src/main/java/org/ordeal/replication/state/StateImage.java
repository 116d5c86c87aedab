package org.ordeal.replication.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.store.Checksums;
import org.ordeal.store.KeyIndex;

/**
 * The applied state at one index, as a file: where each queue ends, and the tables.
 *
 * <pre>
 *   | magic | crc32c | index (8) | term (8) | log position after it (8) | peers | queues: count, each topic, queueId,
 *   | directory, min, max | tables | runs of the key index: count, each first position, entries |
 * </pre>
 *
 * @param index the last entry applied, 0 for the empty state
 * @param endPosition position in the commit log after that entry
 * @param configuration the group's members as of the index, as JRaft writes them; empty where not
 *     known
 * @param tables written by {@link ReplicatedTables#write}
 * @param keys the runs of the key index
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StateImage(
    long index,
    long term,
    long endPosition,
    String configuration,
    List<QueueImage> queues,
    byte[] tables,
    List<KeyIndex.Extent> keys) {
  static final StateImage EMPTY = new StateImage(0, 0, 0, "", List.of(), new byte[0], List.of());

  private static final int MAGIC = 0x4F524453;

  /** One queue: its unit files' directory, and the bounds of what they hold. */
  record QueueImage(String topic, int queueId, String directory, long min, long max) {}

  StateImage withConfiguration(String known) {
    return new StateImage(index, term, endPosition, known, queues, tables, keys);
  }

  public byte[] encode() {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeInt(MAGIC);
      out.writeInt(0);
      out.writeLong(index);
      out.writeLong(term);
      out.writeLong(endPosition);
      TableChange.writeText(out, configuration);
      out.writeInt(queues.size());
      for (var queue : queues) {
        TableChange.writeText(out, queue.topic());
        out.writeInt(queue.queueId());
        TableChange.writeText(out, queue.directory());
        out.writeLong(queue.min());
        out.writeLong(queue.max());
      }
      out.writeInt(tables.length);
      out.write(tables);
      out.writeInt(keys.size());
      for (var run : keys) {
        out.writeLong(run.firstPosition());
        out.writeInt(run.entries());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e); // Memory does not fail so.
    }
    var whole = ByteBuffer.wrap(bytes.toByteArray());
    return whole.putInt(4, crc(whole.array())).array();
  }

  private static int crc(byte[] whole) {
    return Checksums.crc32c(whole, 8, whole.length - 8);
  }

  /** Decodes an image; null if the bytes are not a whole one. */
  static @Nullable StateImage decode(byte[] content) throws IOException {
    if (content.length < 32
        || ByteBuffer.wrap(content).getInt(0) != MAGIC
        || ByteBuffer.wrap(content).getInt(4) != crc(content)) {
      return null;
    }
    var in = new DataInputStream(new ByteArrayInputStream(content, 8, content.length - 8));
    var index = in.readLong();
    var term = in.readLong();
    var end = in.readLong();
    var configuration = TableChange.readText(in);
    var queues = new ArrayList<QueueImage>();
    for (var left = in.readInt(); left > 0; left--) {
      var topic = TableChange.readText(in);
      var queueId = in.readInt();
      var directory = TableChange.readText(in);
      var min = in.readLong();
      queues.add(new QueueImage(topic, queueId, directory, min, in.readLong()));
    }
    var tables = new byte[in.readInt()];
    in.readFully(tables);
    var keys = new ArrayList<KeyIndex.Extent>();
    for (var left = in.readInt(); left > 0; left--) {
      keys.add(new KeyIndex.Extent(in.readLong(), in.readInt()));
    }
    return new StateImage(index, term, end, configuration, queues, tables, keys);
  }
}
