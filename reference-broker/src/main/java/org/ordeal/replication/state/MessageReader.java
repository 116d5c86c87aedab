package org.ordeal.replication.state;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.Replica;
import org.ordeal.store.BinarySearch;
import org.ordeal.store.CommitLog;
import org.ordeal.store.ConsumeQueue;
import org.ordeal.store.ConsumeQueue.Unit;
import org.ordeal.store.KeyIndex;
import org.ordeal.store.UnrepairedException;

/**
 * Reads applied messages from the commit log and checks each one before it is served.
 *
 * <p>Thread-safe. A damaged message is repaired first; where that fails, see {@link
 * UnrepairedException}.
 */
public record MessageReader(CommitLog log, AppliedStore store) {
  /**
   * Units looked at by one fetch, so that a filter that matches nothing does not read a whole
   * queue.
   */
  private static final int MAX_UNITS = 16_000;

  /** Neighbours in a queue that lie so near to each other in the log are read with one call. */
  private static final int MAX_GAP_BYTES = 8 << 10;

  private static final int MAX_READ_BYTES = 1 << 20;

  /** Messages with one key, from the newest on, that a search looks at. */
  private static final int MAX_CANDIDATES = 100_000;

  /** Bytes of messages after which a search by key stops. */
  private static final int MAX_FOUND_BYTES = 4 << 20;

  /** No frame carries a larger message. */
  private static final int MAX_MESSAGE_BYTES = 17 << 20;

  /** See {@link Replica#fetch}. */
  public Fetch fetch(
      String topic,
      int queueId,
      long offset,
      int maxMessages,
      int maxBytes,
      Replica.TagFilter filter)
      throws IOException {
    var queue = store.queue(topic, queueId);
    if (queue == null) {
      return empty(Fetch.Status.NO_SUCH_QUEUE, 0, 0, 0);
    }
    var max = queue.maxOffset();
    var min = queue.minOffset();
    if (offset < min) {
      return empty(Fetch.Status.OFFSET_TOO_SMALL, min, min, max);
    }
    if (offset >= max) {
      return offset == max
          ? empty(Fetch.Status.OFFSET_AT_END, offset, min, max)
          : empty(Fetch.Status.OFFSET_BEYOND_END, max, min, max);
    }
    try {
      return fetchFrom(queue, offset, maxMessages, maxBytes, filter);
    } catch (UnrepairedException e) {
      return maxMessages > 1 // The first message may be intact.
          ? fetch(topic, queueId, offset, 1, maxBytes, filter)
          : empty(Fetch.Status.DAMAGED, isGone(queue, offset, e) ? offset + 1 : offset, min, max);
    } catch (IOException e) {
      if (!queue.equals(store.queue(topic, queueId))) {
        return empty(Fetch.Status.NO_SUCH_QUEUE, 0, 0, 0);
      }
      if (offset < queue.minOffset()) { // Deleted while we read.
        return empty(Fetch.Status.OFFSET_TOO_SMALL, queue.minOffset(), queue.minOffset(), max);
      }
      throw e;
    }
  }

  private static boolean isGone(ConsumeQueue queue, long offset, UnrepairedException damage)
      throws IOException {
    return damage.isGone() && queue.positionAt(offset) >= damage.gap().from();
  }

  private static Fetch empty(Fetch.Status status, long next, long min, long max) {
    return new Fetch(status, new byte[0], 0, next, min, max);
  }

  private Fetch fetchFrom(
      ConsumeQueue queue, long offset, int maxMessages, int maxBytes, Replica.TagFilter filter)
      throws IOException {
    var wanted = new ArrayList<Wanted>();
    var bytes = 0L;
    var next = offset;
    var end = Math.min(queue.maxOffset(), offset + MAX_UNITS);
    var full = false;
    while (next < end && !full) {
      var units = queue.read(next, (int) Math.min(end - next, Math.clamp(maxMessages, 32, 1024)));
      for (var unit : units) {
        if (filter.matches(unit.tag())) {
          full =
              wanted.size() >= maxMessages || (!wanted.isEmpty() && bytes + unit.size() > maxBytes);
          if (full) {
            break;
          }
          wanted.add(new Wanted(next, unit));
          bytes += unit.size();
        }
        next++;
      }
      // With a filter, reading on moves the next offset past what does not match.
      full |= wanted.size() >= maxMessages && filter.equals(Replica.TagFilter.ALL);
    }
    var status = wanted.isEmpty() ? Fetch.Status.NO_MATCHED_MESSAGE : Fetch.Status.FOUND;
    return new Fetch(
        status,
        readAll(wanted, Math.toIntExact(bytes)),
        wanted.size(),
        next,
        queue.minOffset(),
        queue.maxOffset());
  }

  /** A message and its offset in the queue. */
  private record Wanted(long offset, Unit unit) {
    long end() {
      return unit.position() + unit.size();
    }
  }

  private byte[] readAll(List<Wanted> wanted, int bytes) throws IOException {
    var result = ByteBuffer.allocate(bytes);
    for (var from = 0; from < wanted.size(); ) {
      var start = wanted.get(from).unit.position() - MessageCodec.CRC_BYTES;
      var contiguous = log.contiguousBytes(start);
      var to = from + 1;
      while (to < wanted.size()
          && wanted.get(to).unit.position() - wanted.get(to - 1).end() <= MAX_GAP_BYTES
          && wanted.get(to).end() - start <= Math.min(MAX_READ_BYTES, contiguous)) {
        to++;
      }
      var run = read(log, start, Math.toIntExact(wanted.get(to - 1).end() - start));
      for (var one : wanted.subList(from, to)) {
        var at = (int) (one.unit.position() - start);
        if (!holds(run, at, one.unit)) {
          run.put(at, checked(one.unit), MessageCodec.CRC_BYTES, one.unit.size());
        }
        MessageCodec.fillOffsets(run, at, one.offset, one.unit.position());
        result.put(run.array(), run.arrayOffset() + at, one.unit.size());
      }
      from = to;
    }
    return result.array();
  }

  /** Reads bytes of the log; zeros where its file has become too short. */
  static ByteBuffer read(CommitLog log, long position, int size) throws IOException {
    var bytes = ByteBuffer.allocate(size);
    try {
      log.readBytes(position, bytes);
      return bytes;
    } catch (EOFException e) {
      return ByteBuffer.allocate(size);
    }
  }

  /** Returns whether the message of a unit begins at an index, intact and with its checksum. */
  private static boolean holds(ByteBuffer bytes, int at, Unit unit) {
    return bytes.getInt(at - MessageCodec.CRC_BYTES) == unit.check()
        && MessageCodec.intact(bytes, at, unit.size());
  }

  private ByteBuffer withChecksum(long position, int size) throws IOException {
    return read(log, position - MessageCodec.CRC_BYTES, MessageCodec.CRC_BYTES + size);
  }

  private ByteBuffer checked(Unit unit) throws IOException {
    var bytes = withChecksum(unit.position(), unit.size());
    if (!holds(bytes, MessageCodec.CRC_BYTES, unit)) {
      log.repairs().repair(unit.position(), unit.position() + 1);
      bytes = withChecksum(unit.position(), unit.size());
      if (!holds(bytes, MessageCodec.CRC_BYTES, unit)) {
        throw new IOException("The message of " + unit + " does not match its checksum.");
      }
    }
    return bytes;
  }

  /** See {@link Replica#messageAt}. */
  public byte @Nullable [] messageAt(long position) throws IOException {
    var found = find(position);
    return found == null ? null : found.bytes;
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Found(byte[] bytes, MessageCodec.IndexFields fields) {}

  /**
   * The message that begins at a position, if a queue says so too; anybody can ask for any
   * position.
   */
  private @Nullable Found find(long position) throws IOException {
    var start = position - MessageCodec.CRC_BYTES;
    if (start < log.minPosition() || position >= store.appliedEnd()) {
      return null;
    }
    var found = queuedAt(position);
    if (found == null) {
      // Callers take a missing message for an expired one, so damage must be ruled out.
      try {
        log.repairs().repair(position, position + 1);
      } catch (UnrepairedException e) {
        if (!e.isGone()) {
          throw e;
        }
      }
      found = queuedAt(position);
    }
    return found;
  }

  private @Nullable Found queuedAt(long position) throws IOException {
    var whole = intactAt(position);
    if (whole == null) {
      return null;
    }
    var fields = MessageCodec.fields(whole, MessageCodec.CRC_BYTES);
    var queue = store.queue(fields.topic(), fields.queueId());
    var offset = queue == null ? -1 : offsetOf(queue, position, fields.check());
    if (offset < 0) {
      return null;
    }
    MessageCodec.fillOffsets(whole, MessageCodec.CRC_BYTES, offset, position);
    var bytes = new byte[whole.capacity() - MessageCodec.CRC_BYTES];
    whole.get(MessageCodec.CRC_BYTES, bytes);
    return new Found(bytes, fields);
  }

  private @Nullable ByteBuffer intactAt(long position) throws IOException {
    var there = log.contiguousBytes(position - MessageCodec.CRC_BYTES) - MessageCodec.CRC_BYTES;
    var head =
        there < Long.BYTES ? ByteBuffer.allocate(Long.BYTES) : read(log, position, Long.BYTES);
    var size = head.getInt(0);
    var magic = head.getInt(Integer.BYTES);
    var plausible = size >= 0 && size <= Math.min(there, MAX_MESSAGE_BYTES);
    var known = magic == MessageCodec.MAGIC_V1 || magic == MessageCodec.MAGIC_V2;
    var bytes = plausible && known ? withChecksum(position, size) : null;
    return bytes != null && MessageCodec.intact(bytes, MessageCodec.CRC_BYTES, size) ? bytes : null;
  }

  private static long offsetOf(ConsumeQueue queue, long position, int check) throws IOException {
    var offset = queue.offsetFrom(position);
    var unit = offset < queue.maxOffset() ? queue.read(offset, 1).getFirst() : null;
    return unit != null && unit.position() == position && unit.check() == check ? offset : -1;
  }

  /** See {@link Replica#messagesByKey}. */
  public List<byte[]> byKey(
      String topic, String key, int maxMessages, long beginMillis, long endMillis)
      throws IOException {
    var messages = new ArrayList<byte[]>();
    var bytes = 0;
    // Any number of candidates may lie outside the time, or share only the hash.
    for (var position : store.keys().find(KeyIndex.hash(topic, key), MAX_CANDIDATES)) {
      if (messages.size() >= maxMessages || bytes > MAX_FOUND_BYTES) {
        break;
      }
      var found = find(position);
      if (found != null
          && found.fields.topic().equals(topic)
          && found.fields.keys().contains(key)
          && found.fields.storeMillis() >= beginMillis
          && found.fields.storeMillis() <= endMillis) {
        messages.add(found.bytes);
        bytes += found.bytes.length;
      }
    }
    return messages;
  }

  /** The store timestamp of the message at an offset; -1 where there is none. */
  public long storeTimeAt(ConsumeQueue queue, long offset) throws IOException {
    if (offset < queue.minOffset() || offset >= queue.maxOffset()) {
      return -1;
    }
    var bytes = checked(queue.read(offset, 1).getFirst());
    return MessageCodec.fields(bytes, MessageCodec.CRC_BYTES).storeMillis();
  }

  /** See {@link Replica#offsetByTime}. */
  public long offsetByTime(ConsumeQueue queue, long millis) throws IOException {
    return BinarySearch.first(
        queue.minOffset(), queue.maxOffset(), at -> storeTimeAt(queue, at) >= millis);
  }
}
