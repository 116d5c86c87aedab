package org.ordeal.explore.walk;

import static org.ordeal.history.text.Plurals.counted;

import org.ordeal.history.text.Labeled;

/**
 * One step of a walk. It names no offset and no position, so it keeps its meaning when an earlier
 * step is left out. Immutable.
 *
 * @param count of the messages to send or to truncate, or of the files to delete
 * @param queue of a send
 * @param bytes of each body of a send
 */
public record WalkStep(WalkAction action, int count, int queue, int bytes) {
  private static final int MAX_COUNT = 1_000;
  private static final int MAX_QUEUE = 63;
  private static final int MAX_BYTES = 1 << 20;

  /** The kinds of step. */
  public enum WalkAction implements Labeled {
    SEND,
    /** Deletes the oldest files of the log, and lets the queues follow. */
    EXPIRE,
    /** Cuts the newest messages off the log, as a replica does when it gets a new master. */
    TRUNCATE,
    /** Stops the store cleanly, and loads it again. */
    RESTART,
    /** Loads the files as the end of the process would leave them: nothing written is lost. */
    KILL
  }

  public WalkStep {
    if (count < 0 || count > MAX_COUNT || queue < 0 || queue > MAX_QUEUE) {
      throw new IllegalArgumentException(
          "a step has a count up to %d, and a queue up to %d".formatted(MAX_COUNT, MAX_QUEUE));
    }
    if (bytes < 0 || bytes > MAX_BYTES) {
      throw new IllegalArgumentException("a body has up to %d bytes".formatted(MAX_BYTES));
    }
  }

  public static WalkStep send(int count, int queue, int bytes) {
    return new WalkStep(WalkAction.SEND, count, queue, bytes);
  }

  /** Returns a step that is no send. A restart and a kill ignore the count. */
  public static WalkStep of(WalkAction action, int count) {
    return new WalkStep(action, count, 0, 0);
  }

  /** Returns the step as a sentence. */
  public String describe() {
    return switch (action) {
      case SEND ->
          "Send %s of %s to queue %d."
              .formatted(counted(count, "message"), counted(bytes, "byte"), queue);
      case EXPIRE -> "Let up to %s of the log expire.".formatted(counted(count, "file"));
      case TRUNCATE -> "Truncate the log by up to %s.".formatted(counted(count, "message"));
      case RESTART -> "Stop the store, and start it.";
      case KILL -> "Kill the store, and start it.";
    };
  }
}
