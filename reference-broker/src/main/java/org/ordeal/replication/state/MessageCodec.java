package org.ordeal.replication.state;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.Replica;
import org.ordeal.store.Checksums;
import org.ordeal.store.LogRecord;

/**
 * A message as RocketMQ encodes it, and a log entry full of them.
 *
 * <pre>
 *   entry:    | kind = 1 | version | count (2) | zeros (4) | crc32c | message | crc32c | message | ...
 *
 *   message:  0           4       8          12        16     20             28               36
 *             | total size| magic | body CRC | queueId | flag | queue offset | commit log off.| sysFlag
 *             | born time (8) | born host (8, IPv6 20) | store time (8) | store host (8, IPv6 20)
 *             | reconsume times (4) | prepared transaction offset (8) | body length (4) | body
 *             | topic length (1, magic v2: 2) | topic | properties length (2) | properties
 * </pre>
 *
 * In the log the two offsets are zero; who reads a message puts them in. The checksum in front of a
 * message covers all of it with these zeros, so that a message is checked without reading the batch
 * that it came in. The format of the message is that of {@code
 * org.apache.rocketmq.common.message.MessageDecoder}.
 */
public final class MessageCodec {
  static final int MAGIC_V1 = 0xDAA320A7;
  static final int MAGIC_V2 = 0xDAA320AB;
  static final int QUEUE_OFFSET_AT = 20;
  static final int COMMIT_LOG_OFFSET_AT = 28;
  static final int SYS_FLAG_BORN_HOST_V6 = 1 << 4;
  static final int SYS_FLAG_STORE_HOST_V6 = 1 << 5;

  /** Bytes before the first message of an entry. */
  static final int ENTRY_HEADER_BYTES = 8;

  /** Bytes of checksum before each message. */
  static final int CRC_BYTES = 4;

  static final int MAX_MESSAGES = 0xFFFF;

  private static final Pattern MILLIS = Pattern.compile("[0-9]{1,18}");
  private static final int SYS_FLAG_AT = 36;
  private static final int BORN_HOST_AT = 48;

  /**
   * Bytes up to the born host, then store time, reconsume times, prepared offset, and two lengths.
   */
  private static final int FIXED_BYTES = BORN_HOST_AT + 8 + 4 + 8 + 4 + 2;

  /** Thrown for drafts that the format cannot hold; the message says why. */
  public static final class IllegalDraftException extends Exception {
    IllegalDraftException(String message) {
      super(message);
    }
  }

  private MessageCodec() {}

  /** Encodes an entry of these messages; the buffer begins with its kind. */
  public static ByteBuffer encode(
      List<MessageDraft> drafts, InetSocketAddress storeHost, long storeMillis)
      throws IllegalDraftException {
    if (drafts.isEmpty() || drafts.size() > MAX_MESSAGES) {
      throw new IllegalDraftException(
          "An append takes 1 to %d messages, not %d.".formatted(MAX_MESSAGES, drafts.size()));
    }
    long size = ENTRY_HEADER_BYTES;
    var topics = new byte[drafts.size()][];
    var properties = new byte[drafts.size()][];
    for (var i = 0; i < drafts.size(); i++) {
      var draft = drafts.get(i);
      topics[i] = draft.topic().getBytes(StandardCharsets.UTF_8);
      properties[i] = draft.properties().getBytes(StandardCharsets.UTF_8);
      check(draft, topics[i], properties[i]);
      size += CRC_BYTES + encodedSize(draft, topics[i], properties[i], storeHost);
    }
    if (size > LogRecord.MAX_PAYLOAD_BYTES) {
      throw new IllegalDraftException(
          "The messages take %d bytes together; at most %d are allowed."
              .formatted(size, LogRecord.MAX_PAYLOAD_BYTES));
    }
    var target = ByteBuffer.allocate((int) size);
    target
        .put((byte) TableChange.KIND_MESSAGES)
        .put((byte) 1)
        .putShort((short) drafts.size())
        .putInt(0);
    for (var i = 0; i < drafts.size(); i++) {
      put(target, drafts.get(i), topics[i], properties[i], storeHost, storeMillis);
    }
    return target.flip();
  }

  private static void check(MessageDraft draft, byte[] topic, byte[] properties)
      throws IllegalDraftException {
    if (topic.length == 0 || topic.length > MessageDraft.MAX_TOPIC_BYTES) {
      throw new IllegalDraftException(
          "The topic's name has %d bytes; 1 to %d are allowed."
              .formatted(topic.length, MessageDraft.MAX_TOPIC_BYTES));
    }
    if (properties.length > MessageDraft.MAX_PROPERTIES_BYTES) {
      throw new IllegalDraftException(
          "The properties have %d bytes; at most %d are allowed."
              .formatted(properties.length, MessageDraft.MAX_PROPERTIES_BYTES));
    }
    if (draft.queueId() < 0) {
      throw new IllegalDraftException("There is no queue " + draft.queueId() + ".");
    }
  }

  private static int encodedSize(
      MessageDraft draft, byte[] topic, byte[] properties, InetSocketAddress storeHost) {
    return FIXED_BYTES
        + hostSize(draft.bornHost())
        + hostSize(storeHost)
        + draft.body().length
        + (isLong(topic) ? 2 : 1)
        + topic.length
        + properties.length;
  }

  private static boolean isLong(byte[] topic) {
    return topic.length > Byte.MAX_VALUE;
  }

  private static int hostSize(InetSocketAddress host) {
    return host.getAddress().getAddress().length + 4;
  }

  private static void put(
      ByteBuffer target,
      MessageDraft draft,
      byte[] topic,
      byte[] properties,
      InetSocketAddress storeHost,
      long storeMillis) {
    var size = encodedSize(draft, topic, properties, storeHost);
    var crcAt = target.position();
    var start = crcAt + CRC_BYTES;
    target.putInt(0);
    target.putInt(size).putInt(isLong(topic) ? MAGIC_V2 : MAGIC_V1);
    target.putInt(Checksums.bodyCrc(draft.body()));
    target.putInt(draft.queueId()).putInt(draft.flag()).putLong(0).putLong(0);
    target.putInt(sysFlag(draft, storeHost)).putLong(draft.bornTimestampMillis());
    putHost(target, draft.bornHost());
    target.putLong(storeMillis);
    putHost(target, storeHost);
    target.putInt(draft.reconsumeTimes()).putLong(draft.preparedTransactionOffset());
    target.putInt(draft.body().length).put(draft.body());
    if (isLong(topic)) {
      target.putShort((short) topic.length);
    } else {
      target.put((byte) topic.length);
    }
    target.put(topic).putShort((short) properties.length).put(properties);
    target.putInt(crcAt, crc(target, start, size));
  }

  private static int sysFlag(MessageDraft draft, InetSocketAddress storeHost) {
    var flag = draft.sysFlag() & ~(SYS_FLAG_BORN_HOST_V6 | SYS_FLAG_STORE_HOST_V6);
    if (hostSize(draft.bornHost()) > 8) {
      flag |= SYS_FLAG_BORN_HOST_V6;
    }
    return hostSize(storeHost) > 8 ? flag | SYS_FLAG_STORE_HOST_V6 : flag;
  }

  private static void putHost(ByteBuffer target, InetSocketAddress host) {
    target.put(host.getAddress().getAddress()).putInt(host.getPort());
  }

  private static int crc(ByteBuffer buffer, int start, int size) {
    var crc = new CRC32C();
    if (buffer.hasArray()) {
      Objects.checkFromIndexSize(start, size, buffer.limit());
      crc.update(buffer.array(), buffer.arrayOffset() + start, size);
    } else {
      crc.update(buffer.slice(start, size));
    }
    return (int) crc.getValue();
  }

  /**
   * Returns whether the message at {@code start}, with its checksum before it, is what was written.
   */
  static boolean intact(ByteBuffer buffer, int start, int size) {
    return size >= BORN_HOST_AT
        && buffer.getInt(start) == size
        && buffer.getInt(start - CRC_BYTES) == crc(buffer, start, size);
  }

  /**
   * Returns whether bytes are one entry of messages whose damage, if any, lies in their bodies: all
   * lengths add up, and a message fails its checksum only together with the CRC of its body. A
   * second damage in the topic or queue id of that same message is not detected.
   */
  static boolean hasIntactHeaders(ByteBuffer entry) {
    try {
      var at = ENTRY_HEADER_BYTES;
      for (int left = entry.getChar(2); left > 0; left--) {
        at += CRC_BYTES;
        var fields = fields(entry, at);
        var body = new byte[fields.body.remaining()];
        fields.body.get(body);
        var bodyIntact = Checksums.bodyCrc(body) == entry.getInt(at + 8);
        if (fields.size != entry.getInt(at) || bodyIntact != intact(entry, at, fields.size)) {
          return false;
        }
        at += fields.size;
      }
      return entry.get(0) == TableChange.KIND_MESSAGES && at == entry.limit();
    } catch (IndexOutOfBoundsException | NegativeArraySizeException damagedLength) {
      return false;
    }
  }

  /** Puts the offsets into the message at {@code start}. */
  static void fillOffsets(ByteBuffer buffer, int start, long queueOffset, long commitLogOffset) {
    buffer.putLong(start + QUEUE_OFFSET_AT, queueOffset);
    buffer.putLong(start + COMMIT_LOG_OFFSET_AT, commitLogOffset);
  }

  /**
   * Fields of an encoded message that the store needs.
   *
   * @param properties the encoded properties
   * @param size bytes of the message, as the sum of its parts
   * @param check the checksum before the message
   */
  record IndexFields(
      String topic,
      int queueId,
      long storeMillis,
      String properties,
      ByteBuffer body,
      int size,
      int check) {

    /** The value of a property, or null. */
    @Nullable String property(String name) {
      for (var at = 0; at < properties.length(); ) {
        var end = properties.indexOf('\u0002', at);
        end = end < 0 ? properties.length() : end;
        if (properties.startsWith(name, at)
            && at + name.length() < end
            && properties.charAt(at + name.length()) == '\u0001') {
          return properties.substring(at + name.length() + 1, end);
        }
        at = end + 1;
      }
      return null;
    }

    /**
     * Returns the hash by which consumers filter: of the tag, 0 without one. For a message that
     * waits for a time, the time.
     */
    long tagHash() {
      if (topic.equals(Replica.TIMER_TOPIC)) {
        var time = property("TIMER_OUT_MS");
        return time == null || !MILLIS.matcher(time).matches() ? 0 : Long.parseLong(time);
      }
      var tag = property("TAGS");
      return tag == null || tag.isEmpty() ? 0 : tag.hashCode();
    }

    /** Returns the keys, including the unique one. */
    Set<String> keys() {
      var unique = Objects.requireNonNullElse(property("UNIQ_KEY"), "");
      var given = property("KEYS");
      if (given == null) {
        return unique.isEmpty() ? Set.of() : Set.of(unique);
      }
      var keys = new HashSet<>(List.of(given.split(" ")));
      keys.add(unique);
      keys.remove("");
      return keys;
    }
  }

  /** Reads the fields of the message at {@code start}. */
  static IndexFields fields(ByteBuffer buffer, int start) {
    var sysFlag = buffer.getInt(start + SYS_FLAG_AT);
    var at = BORN_HOST_AT + ((sysFlag & SYS_FLAG_BORN_HOST_V6) != 0 ? 20 : 8);
    var storeMillis = buffer.getLong(start + at);
    at += 8 + ((sysFlag & SYS_FLAG_STORE_HOST_V6) != 0 ? 20 : 8) + 4 + 8;
    var body = buffer.slice(start + at + 4, buffer.getInt(start + at));
    at += 4 + body.remaining();
    int topicLength;
    if (buffer.getInt(start + 4) == MAGIC_V2) {
      topicLength = buffer.getShort(start + at);
      at += 2;
    } else {
      topicLength = buffer.get(start + at);
      at += 1;
    }
    var topic = text(buffer, start + at, topicLength);
    at += topicLength;
    var properties = text(buffer, start + at + 2, buffer.getShort(start + at));
    at += 2 + buffer.getShort(start + at);
    return new IndexFields(
        topic,
        buffer.getInt(start + 12),
        storeMillis,
        properties,
        body,
        at,
        buffer.getInt(start - CRC_BYTES));
  }

  private static String text(ByteBuffer buffer, int start, int length) {
    var bytes = new byte[length];
    buffer.get(start, bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
