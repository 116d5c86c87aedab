package org.ordeal.broker.message;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.replication.api.MessageDraft;

/**
 * A message as it lies in the commit log, taken apart.
 *
 * <pre>
 *   total int32 | magic int32 | bodyCRC int32 | queueId int32 | flag int32 | queueOffset int64
 *   | physicalOffset int64 | sysFlag int32 | bornTimestamp int64 | bornHost 8 or 20 | storeTimestamp
 *   int64 | storeHost 8 or 20 | reconsumeTimes int32 | preparedTransactionOffset int64
 *   | body int32+bytes | topic int8 (int16 in version 2)+bytes | properties int16+bytes
 * </pre>
 */
@SuppressWarnings("ArrayRecordComponent") // the body is handed on, never compared
public record StoredMessage(
    String topic,
    int queueId,
    int flag,
    int sysFlag,
    long queueOffset,
    long commitLogOffset,
    long bornTimestamp,
    InetSocketAddress bornHost,
    long storeTimestamp,
    InetSocketAddress storeHost,
    int reconsumeTimes,
    long preparedTransactionOffset,
    byte[] body,
    Map<String, String> properties) {

  private static final int BORN_HOST_V6 = 1 << 4;
  private static final int STORE_HOST_V6 = 1 << 5;
  private static final int MAGIC_V2 = -626843477;

  public static StoredMessage decode(byte[] encoded) throws BadRequestException {
    return decode(ByteBuffer.wrap(encoded));
  }

  /** Decodes messages that lie one after another. */
  public static List<StoredMessage> decodeAll(byte[] messages) throws BadRequestException {
    var decoded = new ArrayList<StoredMessage>();
    for (var in = ByteBuffer.wrap(messages); in.hasRemaining(); ) {
      decoded.add(decode(in));
    }
    return decoded;
  }

  /** Reads one message and leaves the buffer behind it. */
  private static StoredMessage decode(ByteBuffer in) throws BadRequestException {
    try {
      int start = in.position();
      int total = in.getInt();
      int magic = in.getInt();
      in.getInt();
      int queueId = in.getInt();
      int flag = in.getInt();
      long queueOffset = in.getLong();
      long physical = in.getLong();
      int sysFlag = in.getInt();
      long born = in.getLong();
      var bornHost = host(in, (sysFlag & BORN_HOST_V6) != 0);
      long stored = in.getLong();
      var storeHost = host(in, (sysFlag & STORE_HOST_V6) != 0);
      int reconsumed = in.getInt();
      long prepared = in.getLong();
      var body = bytes(in, in.getInt());
      var topic = bytes(in, magic == MAGIC_V2 ? in.getShort() : in.get() & 0xFF);
      var properties = bytes(in, in.getShort());
      in.position(start + total);
      return new StoredMessage(
          new String(topic, StandardCharsets.UTF_8),
          queueId,
          flag,
          sysFlag,
          queueOffset,
          physical,
          born,
          bornHost,
          stored,
          storeHost,
          reconsumed,
          prepared,
          body,
          MessageProperties.decode(new String(properties, StandardCharsets.UTF_8)));
    } catch (RuntimeException | UnknownHostException e) {
      throw new BadRequestException("A stored message cannot be decoded: " + e);
    }
  }

  private static byte[] bytes(ByteBuffer in, int length) {
    var bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static InetSocketAddress host(ByteBuffer in, boolean v6) throws UnknownHostException {
    var address = InetAddress.getByAddress(bytes(in, v6 ? 16 : 4));
    return new InetSocketAddress(address, in.getInt() & 0xFFFF);
  }

  /** Returns the same message for another place, with other properties. */
  public MessageDraft movedTo(String newTopic, int newQueueId, Map<String, String> newProperties) {
    return movedTo(newTopic, newQueueId, newProperties, sysFlag, reconsumeTimes, 0);
  }

  /**
   * Returns a message that was held back for the topic and queue that it was sent to, with all its
   * properties, as Apache's broker delivers it.
   */
  public MessageDraft toTruePlace() throws BadRequestException {
    return movedTo(realTopic(), realQueueId(), properties);
  }

  /** The topic that a message was sent to which is held back in another. */
  public String realTopic() throws BadRequestException {
    return real(MessageProperties.REAL_TOPIC);
  }

  public int realQueueId() throws BadRequestException {
    return Integer.parseInt(real(MessageProperties.REAL_QUEUE_ID));
  }

  private String real(String property) throws BadRequestException {
    var value = properties.get(property);
    if (value == null) {
      throw new BadRequestException(
          "The message " + messageId() + " was held back without " + property + ".");
    }
    return value;
  }

  /** Returns the moved message with the fields that a retry or the end of a transaction changes. */
  public MessageDraft movedTo(
      String newTopic,
      int newQueueId,
      Map<String, String> newProperties,
      int newSysFlag,
      int newReconsumeTimes,
      long preparedOffset) {
    return new MessageDraft(
        newTopic,
        newQueueId,
        flag,
        newSysFlag & ~(BORN_HOST_V6 | STORE_HOST_V6),
        bornTimestamp,
        bornHost,
        newReconsumeTimes,
        preparedOffset,
        body,
        MessageProperties.encode(newProperties));
  }

  /** Returns the queue offset of an encoded message. */
  public static long queueOffset(byte[] encoded) {
    return ByteBuffer.wrap(encoded).getLong(20);
  }

  /** Returns the commit log offset of an encoded message. */
  public static long commitLogOffset(byte[] encoded) {
    return ByteBuffer.wrap(encoded).getLong(28);
  }

  /** Takes encoded messages apart that lie one after another. */
  public static List<byte[]> split(byte[] messages) {
    var parts = new ArrayList<byte[]>();
    var in = ByteBuffer.wrap(messages);
    while (in.hasRemaining()) {
      var part = new byte[in.getInt(in.position())];
      in.get(part);
      parts.add(part);
    }
    return parts;
  }

  /** Puts encoded messages one after another. */
  public static byte[] join(List<byte[]> messages) {
    var out = ByteBuffer.allocate(messages.stream().mapToInt(each -> each.length).sum());
    messages.forEach(out::put);
    return out.array();
  }

  /** Returns the position of the topic's length in an encoded message. */
  private static int topicAt(ByteBuffer in) {
    int sysFlag = in.getInt(36);
    int at = 48 + ((sysFlag & BORN_HOST_V6) == 0 ? 8 : 20);
    at += 8 + ((sysFlag & STORE_HOST_V6) == 0 ? 8 : 20) + 12;
    return at + 4 + in.getInt(at);
  }

  /** Returns whether further properties fit into an encoded message. */
  public static boolean hasRoom(byte[] encoded, Map<String, String> more) {
    var in = ByteBuffer.wrap(encoded);
    int at = topicAt(in);
    at += in.getInt(4) == MAGIC_V2 ? 2 + in.getShort(at) : 1 + (in.get(at) & 0xFF);
    return in.getShort(at) + MessageProperties.encodedBytes(more)
        <= MessageDraft.MAX_PROPERTIES_BYTES;
  }

  /**
   * Returns the same message, encoded, in another topic and queue.
   *
   * @param more further properties; left out unless the message {@linkplain #hasRoom has room}
   */
  public static byte[] withPlace(
      byte[] encoded, String topic, int queueId, Map<String, String> more) {
    var in = ByteBuffer.wrap(encoded);
    int at = topicAt(in);
    boolean wide = in.getInt(4) == MAGIC_V2;
    int width = wide ? 2 : 1;
    int oldLength = wide ? in.getShort(at) : in.get(at) & 0xFF;
    var name = topic.getBytes(StandardCharsets.UTF_8);
    var added =
        MessageProperties.encode(hasRoom(encoded, more) ? more : Map.of())
            .getBytes(StandardCharsets.UTF_8);
    var out = ByteBuffer.allocate(encoded.length - oldLength + name.length + added.length);
    out.put(encoded, 0, at);
    if (wide) {
      out.putShort((short) name.length);
    } else {
      out.put((byte) name.length);
    }
    out.put(name);
    int properties = at + width + oldLength;
    out.putShort((short) (in.getShort(properties) + added.length));
    // First, since the last property need not end with a separator.
    out.put(added);
    out.put(encoded, properties + 2, encoded.length - properties - 2);
    out.putInt(0, out.capacity());
    out.putInt(12, queueId);
    return out.array();
  }

  /** RocketMQ's message id: the store host and the offset in the commit log, as hex. */
  public static String messageId(InetSocketAddress storeHost, long commitLogOffset) {
    var address = storeHost.getAddress().getAddress();
    var buffer = ByteBuffer.allocate(address.length + 12);
    buffer.put(address).putInt(storeHost.getPort()).putLong(commitLogOffset);
    return HexFormat.of().withUpperCase().formatHex(buffer.array());
  }

  /** Returns the offset in the commit log that a message id ends with. */
  public static long offsetOf(String messageId) throws BadRequestException {
    try {
      return Long.parseUnsignedLong(messageId.substring(messageId.length() - 16), 16);
    } catch (IndexOutOfBoundsException | NumberFormatException e) {
      throw new BadRequestException("\"" + messageId + "\" is no message id.");
    }
  }

  public String messageId() {
    return messageId(storeHost, commitLogOffset);
  }
}
