package org.ordeal.workloads.client;

import java.util.SplittableRandom;
import org.ordeal.history.messaging.MessageVariant;
import org.ordeal.history.settings.HarnessSetting;

/**
 * Lengths of the messages of a load; each follows from the seed and the message's value. Immutable.
 *
 * <p>Most bodies have up to 512 bytes. Whatever the rate, at most 20 a second have up to 16 KiB,
 * which is beyond a page and the length from which Apache's client compresses. One in five seconds
 * is longer, up to the limit. Within each class, every order of magnitude is equally likely. With a
 * limit of 4 MB the two longer classes add about 300 kB a second.
 *
 * @param min shortest body, in bytes
 * @param max longest body, in bytes
 * @param perSecond messages a second of the whole load
 */
public record MessageSizes(int min, int max, double perSecond, long seed) {

  /** The brokers' limit on a body, in bytes, where the load has the feature {@code limits}. */
  public static final int LIMIT = Integer.parseInt(HarnessSetting.MESSAGE_SIZE.value());

  /** Compression makes random bytes longer, by less than this. */
  private static final int COMPRESSION_BYTES = 128;

  private static final int SHORT_BYTES = 512;
  private static final int MEDIUM_BYTES = 16 << 10;
  private static final double MEDIUM_PER_SECOND = 20;
  private static final double LONG_PER_SECOND = 0.2;

  public MessageSizes {
    if (min < 1 || max < min || !(perSecond > 0)) {
      throw new IllegalArgumentException(
          "Messages cannot have %d to %d bytes at %s a second.".formatted(min, max, perSecond));
    }
  }

  /** Returns one length for all messages. */
  public static MessageSizes exactly(int bytes) {
    return new MessageSizes(bytes, bytes, 1, 0);
  }

  /** Returns the lengths of messages of which so many are sent in one request. */
  public MessageSizes inBatchOf(int messages) {
    // Half is left for the properties.
    return new MessageSizes(min, Math.max(min, max / messages / 2), perSecond * messages, seed);
  }

  /** Returns the message that carries a value. */
  public WholeMessage message(String value) {
    // A much lower maximum means a batch, or files that are too small for the limit.
    if (MessageVariant.LARGEST.marks(value) && max > LIMIT / 2) {
      return new WholeMessage(value, LIMIT - COMPRESSION_BYTES);
    }
    SplittableRandom random =
        new SplittableRandom(seed * 31 + MessageBody.crc(MessageBody.utf8(value)));
    double kind = random.nextDouble();
    double bytes;
    if (kind < Math.min(0.02, LONG_PER_SECOND / perSecond)) {
      // Beyond the limit now and then, so that the limit itself is sent.
      bytes = between(random, MEDIUM_BYTES, max * 1.5);
    } else if (kind < Math.min(0.15, MEDIUM_PER_SECOND / perSecond)) {
      bytes = between(random, SHORT_BYTES, MEDIUM_BYTES);
    } else {
      bytes = between(random, 2, SHORT_BYTES);
    }
    return new WholeMessage(value, Math.clamp(Math.round(bytes), min, max));
  }

  private static double between(SplittableRandom random, double from, double to) {
    return from * Math.pow(to / from, random.nextDouble());
  }
}
