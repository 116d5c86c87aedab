package org.ordeal.workloads.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.zip.CRC32C;
import org.ordeal.history.messaging.MessageVariant;

/**
 * The body of a {@link WholeMessage}. Every byte follows from the message's value and length.
 *
 * <pre>
 *   head = "ordeal:" value ":" CRC-32C of the value ":" length of the body ":"
 *   body = head padding
 * </pre>
 *
 * <p>Both numbers have 8 hexadecimal digits. The padding is generated from the head, so that blocks
 * that were swapped or belong to another message differ. Half of the bodies can be compressed.
 */
public final class MessageBody {

  /** The first characters of every head. */
  public static final String MAGIC = "ordeal:";

  /** Equal letters in a row, in padding that can be compressed. */
  private static final int RUN = 16;

  private MessageBody() {}

  /**
   * Returns the body that carries a value.
   *
   * @param value without colons
   * @param bytes length of the body; longer where the head needs it
   */
  public static byte[] of(String value, int bytes) {
    int length = Math.max(bytes, utf8(head(value, 0)).length);
    byte[] head = utf8(head(value, length));
    byte[] body = Arrays.copyOf(head, length);
    // The algorithm of Random is part of its specification: any JVM generates the same bytes.
    Random random = new Random(crc(head));
    boolean compressible = random.nextBoolean() && !MessageVariant.LARGEST.marks(value);
    byte[] filler = new byte[length - head.length];
    random.nextBytes(filler);
    for (int i = 0; i < filler.length; i++) {
      body[head.length + i] = compressible ? (byte) ('a' + (filler[i / RUN] & 0xf)) : filler[i];
    }
    return body;
  }

  static String head(String value, int length) {
    return prefix(value) + HexFormat.of().toHexDigits(length) + ":";
  }

  /** Returns the beginning of the head that carries a value: enough to find it in a file. */
  public static String prefix(String value) {
    return MAGIC + value + ":" + HexFormat.of().toHexDigits(crc(utf8(value))) + ":";
  }

  static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static int crc(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
