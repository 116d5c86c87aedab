package org.ordeal.faults.disk;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Finds messages in the bytes of a store. Logs differ in what stands between their records; the
 * records have RocketMQ's encoding, in which consumers get them too. Stateless.
 *
 * <pre>
 *   0     4      8         12        36     40                 84 with two IPv4 hosts
 *   | size | magic | body CRC | queue ... | flags | times and hosts ... | body | topic | properties |
 * </pre>
 *
 * <p>Body, topic and properties each begin with their length.
 */
public final class MessageRecords {
  /** Bytes by which the start of a record is recognised. */
  public static final int HEADER_BYTES = 16;

  /** Maximum size of a record; a larger one is not found. */
  public static final int MAX_BYTES = 8 << 20;

  private static final int MIN_BYTES = 91;
  private static final byte[] ZEROS = new byte[2 << 20];
  private static final int MAGIC = 0xDAA320A7;
  private static final int MAGIC_OF_LONG_TOPIC = 0xDAA320AB;

  /** The flags that make the producer's and the broker's address 12 bytes longer. */
  private static final int IPV6_HOSTS = 0x30;

  private static final int IPV6_PRODUCER = 0x10;
  private static final int UNCOMMITTED = 0x4;

  /** The key of each message of the load. Clients may compress a body, but never a key. */
  private static final Pattern KEY = Pattern.compile("ordeal:([^:\\s]{1,256}):[0-9a-f]{8}:");

  private MessageRecords() {}

  /** Returns the positions at which records begin, complete or not, in ascending order. */
  public static List<Integer> starts(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    List<Integer> starts = new ArrayList<>();
    // Finds leading zeros quickly. Each snapshot of Apache's timer wheel has 37 MB of them.
    int zeros = Arrays.mismatch(bytes, ZEROS);
    for (int at = Math.max(0, zeros - Integer.BYTES); at + HEADER_BYTES <= bytes.length; at++) {
      if (bytes[at + 4] == (byte) (MAGIC >> 24)
          && isMagic(in.getInt(at + 4))
          && size(bytes, at) >= MIN_BYTES
          && size(bytes, at) <= MAX_BYTES
          && in.getShort(at + 12) == 0) { // A random body has the magic number once in 2 GiB.
        starts.add(at);
      }
    }
    return starts;
  }

  /** Returns the size in bytes of the record that begins at one of the {@link #starts}. */
  public static int size(byte[] bytes, int start) {
    return ByteBuffer.wrap(bytes).getInt(start);
  }

  /**
   * Returns the value of the load's message in a record. Empty for any other record, and if a part
   * is missing: the body must match its checksum, and the rest must have no zeros.
   */
  public static Optional<String> value(byte[] bytes, int start) {
    return parse(ByteBuffer.wrap(bytes).slice(start, bytes.length - start))
        .flatMap(ParsedRecord::value);
  }

  /** Returns whether a number is the second field of a record. */
  public static boolean isMagic(int number) {
    return number == MAGIC || number == MAGIC_OF_LONG_TOPIC;
  }

  /**
   * A record without its body.
   *
   * @param size in bytes
   * @param offset in its queue; -1 for the transaction records of old releases, which are in no
   *     queue
   * @param storedMillis by the clock of the broker that wrote it
   */
  public record ParsedRecord(
      int size, String topic, int queue, long offset, long storedMillis, String properties) {
    /** Returns a property; empty if there is none. */
    public String property(String name) {
      for (int at = properties.indexOf(name); at >= 0; at = properties.indexOf(name, at + 1)) {
        if ((at == 0 || properties.charAt(at - 1) == 2)
            && properties.startsWith("\1", at + name.length())) {
          int end = properties.indexOf(2, at);
          return properties.substring(at + name.length() + 1, end < 0 ? properties.length() : end);
        }
      }
      return "";
    }

    /**
     * Returns whether it is the retry or the dead letter of a message, also while it is delayed.
     */
    public boolean isGivenBack() {
      return Stream.of(topic, property("REAL_TOPIC"))
          .anyMatch(name -> name.startsWith("%RETRY%") || name.startsWith("%DLQ%"));
    }

    /** Returns the value of the load's message; empty for another one, or if it is torn. */
    public Optional<String> value() {
      Matcher key = KEY.matcher(properties);
      return properties.indexOf(0) < 0 && key.find() ? Optional.of(key.group(1)) : Optional.empty();
    }
  }

  /**
   * Parses the record at index 0. Empty unless its lengths add up and its body has its checksum.
   */
  public static Optional<ParsedRecord> parse(ByteBuffer in) {
    try {
      int flags = in.getInt(36);
      int body = 88 + 12 * Integer.bitCount(flags & IPV6_HOSTS);
      int bodyEnd = body + in.getInt(body - 4);
      CRC32 crc = new CRC32();
      crc.update(in.slice(body, bodyEnd - body));
      boolean brief = in.getInt(4) == MAGIC;
      int topic = bodyEnd + (brief ? 1 : 2);
      int topicEnd = topic + (brief ? in.get(bodyEnd) & 0xff : in.getChar(bodyEnd));
      int size = topicEnd + 2 + in.getChar(topicEnd);
      if (size != in.getInt(0) || (crc.getValue() & Integer.MAX_VALUE) != in.getInt(8)) {
        return Optional.empty();
      }
      long offset = (flags & UNCOMMITTED) == 0 ? in.getLong(20) : -1;
      long stored = in.getLong((flags & IPV6_PRODUCER) == 0 ? 56 : 68);
      String properties = text(in, topicEnd + 2, size);
      return Optional.of(
          new ParsedRecord(
              size, text(in, topic, topicEnd), in.getInt(12), offset, stored, properties));
    } catch (IndexOutOfBoundsException torn) {
      return Optional.empty();
    }
  }

  private static String text(ByteBuffer in, int from, int to) {
    byte[] bytes = new byte[to - from];
    in.get(from, bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
