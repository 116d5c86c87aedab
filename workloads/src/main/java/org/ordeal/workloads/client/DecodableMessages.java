package org.ordeal.workloads.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.InflaterInputStream;
import org.apache.rocketmq.common.compression.CompressionType;
import org.apache.rocketmq.common.compression.CompressorFactory;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageVersion;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.jspecify.annotations.Nullable;

/**
 * The messages in the body of an answer, as far as Apache's client can decode them.
 *
 * <p>Apache's {@link MessageDecoder} allocates whatever the length of a body asks for, and drops
 * the rest of an answer in silence at any other damage. This class follows the same fields first.
 *
 * <pre>
 *   size int32, magic int32, CRC int32, queue int32, flag int32, queue offset int64,
 *   log offset int64, system flags int32, birth time int64, producer (4 or 16 bytes, port int32),
 *   store time int64, broker (4 or 16 bytes, port int32), retries int32, half offset int64,
 *   body (int32 length), topic (int8 or int16 length, by the magic), properties (int16 length)
 *
 *   within a batch: size int32, magic int32, CRC int32, flag int32, body, properties
 * </pre>
 *
 * @param bytes length of the whole messages with which the body begins
 * @param count number of the whole messages
 * @param nextOffset one past the queue offset of the last whole message; -1 if there is none
 * @param problem a clause that says why the rest cannot be decoded; null if there is no rest
 */
public record DecodableMessages(int bytes, int count, long nextOffset, @Nullable String problem) {

  /** The size of the largest frame. Apache's producer refuses a body of a quarter of that. */
  private static final int MAX_INFLATED_BYTES = 16 << 20;

  private static final int MAX_PORT = 0xFFFF;
  private static final int BATCH =
      MessageSysFlag.INNER_BATCH_FLAG | MessageSysFlag.NEED_UNWRAP_FLAG;

  /** Finds the whole messages between the position and the limit of a buffer, and moves neither. */
  public static DecodableMessages of(ByteBuffer body) {
    ByteBuffer in = body.slice();
    int whole = 0;
    int count = 0;
    long nextOffset = -1;
    try {
      while (in.hasRemaining()) {
        nextOffset = skipMessage(in) + 1;
        whole = in.position();
        count++;
      }
      return new DecodableMessages(whole, count, nextOffset, null);
    } catch (BufferUnderflowException cut) {
      return new DecodableMessages(whole, count, nextOffset, "it ends within a message");
    } catch (IOException damaged) {
      return new DecodableMessages(whole, count, nextOffset, damaged.getMessage());
    }
  }

  /** Decodes the whole messages with which a body begins, and leaves out the rest. */
  public static List<MessageExt> decode(ByteBuffer body) {
    return MessageDecoder.decodes(body.slice().limit(of(body).bytes));
  }

  /** Moves past one message, and returns its queue offset. */
  private static long skipMessage(ByteBuffer in) throws IOException {
    in.getInt();
    MessageVersion version = version(in.getInt());
    skip(in, 3 * Integer.BYTES);
    long offset = in.getLong();
    in.getLong();
    int flags = in.getInt();
    in.getLong();
    skipHost(in, MessageSysFlag.check(flags, MessageSysFlag.BORNHOST_V6_FLAG) ? 16 : 4);
    in.getLong();
    skipHost(in, MessageSysFlag.check(flags, MessageSysFlag.STOREHOSTADDRESS_V6_FLAG) ? 16 : 4);
    skip(in, Integer.BYTES + Long.BYTES);
    ByteBuffer body = part(in, "body", in.getInt());
    part(in, "topic", version.getTopicLength(in));
    part(in, "list of properties", in.getShort());
    if (MessageSysFlag.check(flags, MessageSysFlag.COMPRESSED_FLAG) && body.hasRemaining()) {
      body = decompress(body, flags);
    }
    while ((flags & BATCH) == BATCH && body.hasRemaining()) {
      skip(body, 4 * Integer.BYTES);
      part(body, "body", body.getInt());
      part(body, "list of properties", body.getShort());
    }
    return offset;
  }

  private static MessageVersion version(int magic) throws IOException {
    try {
      return MessageVersion.valueOfMagicCode(magic);
    } catch (IllegalArgumentException unknown) {
      throw new IOException("a message has the magic number 0x%08x".formatted(magic), unknown);
    }
  }

  private static void skip(ByteBuffer in, int bytes) {
    if (bytes > in.remaining()) {
      throw new BufferUnderflowException();
    }
    in.position(in.position() + bytes);
  }

  private static void skipHost(ByteBuffer in, int addressBytes) throws IOException {
    skip(in, addressBytes);
    int port = in.getInt();
    if (port < 0 || port > MAX_PORT) {
      throw new IOException("a message names the port " + port);
    }
  }

  private static ByteBuffer part(ByteBuffer in, String name, int length) throws IOException {
    if (length < 0 || length > in.remaining()) {
      throw new IOException(
          "a message claims a %s of %d bytes, and %d bytes are left"
              .formatted(name, length, in.remaining()));
    }
    ByteBuffer part = in.slice().limit(length);
    skip(in, length);
    return part;
  }

  private static ByteBuffer decompress(ByteBuffer body, int flags) throws IOException {
    byte[] packed = new byte[body.remaining()];
    body.get(packed);
    try {
      CompressionType type = MessageSysFlag.getCompressionType(flags);
      return ByteBuffer.wrap(
          type == CompressionType.ZLIB
              ? inflate(packed)
              : CompressorFactory.getCompressor(type).decompress(packed));
    } catch (IOException | RuntimeException | LinkageError damaged) {
      // The flags may name a compression whose native library this machine lacks.
      throw new IOException("the body of a message cannot be decompressed", damaged);
    }
  }

  private static byte[] inflate(byte[] packed) throws IOException {
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
      byte[] inflated = in.readNBytes(MAX_INFLATED_BYTES);
      if (in.read() >= 0) {
        throw new IOException("It has more than %d bytes.".formatted(MAX_INFLATED_BYTES));
      }
      return inflated;
    }
  }
}
