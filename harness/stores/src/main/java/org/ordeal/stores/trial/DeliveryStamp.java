package org.ordeal.stores.trial;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The body of a timer or a delayed message that the broker delivers during a trial. It names the
 * pending message, and keeps a store that is full of such messages from being written again.
 *
 * <pre>
 *   0       8                                     12       20
 *   | magic | queue of the delay level; -1: timer | offset | zeros |
 * </pre>
 */
public record DeliveryStamp(int queue, long offset) {
  /** The topic of delayed messages. */
  public static final String DELAYS = "SCHEDULE_TOPIC_XXXX";

  /** The topic of timers. */
  public static final String TIMERS = "rmq_sys_wheel_timer";

  private static final long MAGIC = 0x9E37_79B9_7F4A_7C15L;
  private static final int BYTES = 20;

  /** The first bodies keep their lengths, so that the broker's limits on size apply to them. */
  private static final AtomicLong SPARE_BYTES = new AtomicLong(128 << 20);

  /** Stands in for {@code MessageExt.getBody} where the broker copies a message that is due. */
  public static byte[] bodyOf(Object message) throws ReflectiveOperationException {
    Reflected pending = new Reflected(message);
    byte[] body = pending.call("getBody") instanceof byte[] bytes ? bytes : new byte[0];
    if (read(ByteBuffer.wrap(body)).isPresent()) {
      return body; // a timer beyond the wheel's reach, which was stored again
    }
    boolean timer = TIMERS.equals(pending.call("getTopic"));
    int length = SPARE_BYTES.addAndGet(-body.length) > 0 ? body.length : 0;
    return ByteBuffer.allocate(Math.max(BYTES, length))
        .putLong(MAGIC)
        .putInt(timer ? -1 : (int) pending.number("getQueueId"))
        .putLong(pending.number("getQueueOffset"))
        .array();
  }

  static Optional<DeliveryStamp> read(ByteBuffer body) {
    return body.limit() >= BYTES && body.getLong(0) == MAGIC
        ? Optional.of(new DeliveryStamp(body.getInt(8), body.getLong(12)))
        : Optional.empty();
  }

  /** Returns the queue of the pending message, as {@code TOPIC/QUEUE}. */
  String queueName() {
    return queue < 0 ? TIMERS + "/0" : DELAYS + "/" + queue;
  }
}
