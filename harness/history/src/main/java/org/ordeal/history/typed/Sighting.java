package org.ordeal.history.typed;

import java.util.List;
import org.ordeal.history.Operation;
import org.ordeal.history.messaging.Subscription;

/**
 * One message that one operation returned. Immutable.
 *
 * @param offset negative if the client was not told; a message that is popped again has an offset
 *     of its retry queue
 */
public record Sighting(OpSpan span, ReadPath path, long offset, IndexedMessage message)
    implements Recorded {

  /** Returns whether a poll or the final read returned it, so that no consumer group had a part. */
  public boolean isDirect() {
    return path == ReadPath.POLL || isFinal();
  }

  public boolean isFinal() {
    return path == ReadPath.FINAL_READ;
  }

  /** Returns the queue, without the consumer group, and the offset. */
  public QueueOffset place() {
    return new QueueOffset(Subscription.placeOf(key()), offset);
  }

  /** Returns {@code [offset, value]}, its form in a file. */
  public List<Object> pair() {
    return List.of(offset, message.recorded());
  }

  /** Returns the completion of the read, cut down to this message. */
  public Operation witness() {
    return completion().withValue(List.of(pair()));
  }
}
