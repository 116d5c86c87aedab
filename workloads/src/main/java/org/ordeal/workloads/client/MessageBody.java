package org.ordeal.workloads.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.zip.CRC32C;
import org.apache.rocketmq.common.message.MessageExt;
import org.ordeal.workloads.control.Layout;

/**
 * The body of a message. Every byte follows from the message's value and the length in the head, so
 * a reader notices a body that was changed, cut or extended.
 *
 * <pre>
 *   "ordeal:" value ":" CRC-32C of the value ":" length of the body ":" padding
 * </pre>
 *
 * <p>Both numbers have 8 hexadecimal digits. The padding is letters that are drawn from the
 * checksum, so that blocks that were swapped or belong to another message differ.
 */
public final class MessageBody {

  /** The first characters of every body. */
  public static final String MAGIC = "ordeal:";

  /** Prefix of what {@link #read} returns for a damaged body. */
  public static final String CORRUPT = "corrupt:";

  /** Prefix of what {@link #read} returns for a message of another queue. */
  static final String MISPLACED = "misplaced:";

  private MessageBody() {}

  /**
   * Returns the body that carries a value.
   *
   * @param value without colons
   * @param bytes length of the body; longer where the value needs it
   */
  public static byte[] of(String value, int bytes) {
    int length = Math.max(bytes, head(value, 0).length);
    byte[] head = head(value, length);
    byte[] body = Arrays.copyOf(head, length);
    // The algorithm of Random is part of its specification: any JVM draws the same letters.
    byte[] padding = new byte[length - head.length];
    new Random(crc(value)).nextBytes(padding);
    for (int i = 0; i < padding.length; i++) {
      body[head.length + i] = (byte) ('a' + (padding[i] & 0xf));
    }
    return body;
  }

  private static byte[] head(String value, int length) {
    return (prefix(value) + HexFormat.of().toHexDigits(length) + ":")
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the beginning of the body that carries a value: enough to find it in a file. */
  public static String prefix(String value) {
    return MAGIC + value + ":" + HexFormat.of().toHexDigits(crc(value)) + ":";
  }

  /**
   * Returns the value of a message that was pulled from a queue. A broker whose consume queue
   * points to the wrong place in its commit log hands out messages of other queues: {@link
   * #MISPLACED}, the queue that the message says it belongs to, and its value.
   */
  public static String read(MessageExt message, Layout.Queue queue) {
    String value = read(message.getBody());
    return message.getQueueId() == queue.id() && queue.topic().equals(message.getTopic())
        ? value
        : MISPLACED + message.getTopic() + "/" + message.getQueueId() + ":" + value;
  }

  /** Returns the value in a body, or {@link #CORRUPT} and a digest of what stands there instead. */
  public static String read(byte[] body) {
    String text = new String(body, StandardCharsets.UTF_8);
    int end = text.indexOf(':', MAGIC.length());
    if (text.startsWith(MAGIC) && end > 0) {
      String value = text.substring(MAGIC.length(), end);
      if (Arrays.equals(body, of(value, body.length)) || isOfVersionOne(text, value)) {
        return value;
      }
    }
    CRC32C crc = new CRC32C();
    crc.update(body);
    return CORRUPT
        + body.length
        + " bytes, CRC-32C "
        + HexFormat.of().toHexDigits((int) crc.getValue());
  }

  /** Recognizes the bodies of Ordeal 1.0, which {@code audit resume} may still have to read. */
  private static boolean isOfVersionOne(String text, String value) {
    return text.endsWith("=")
        && text.startsWith(prefix(value))
        && text.chars().skip(prefix(value).length()).allMatch(c -> c == '=');
  }

  private static int crc(String value) {
    CRC32C crc = new CRC32C();
    crc.update(value.getBytes(StandardCharsets.UTF_8));
    return (int) crc.getValue();
  }
}
