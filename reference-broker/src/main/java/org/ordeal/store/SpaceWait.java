package org.ordeal.store;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the writes that a full disk has refused, until there is room. Thread-safe. */
public final class SpaceWait {
  private static final Logger LOG = LoggerFactory.getLogger(SpaceWait.class);
  private static final long RETRY_MILLIS = 100;

  /** A write to the disk. */
  public interface Write {
    void run() throws IOException;
  }

  private volatile boolean waiting;
  private volatile boolean stopped;

  /** Returns whether a write waits for room. */
  public boolean isWaiting() {
    return waiting;
  }

  /** Ends this wait and all later waits; their writes fail. */
  public void stop() {
    stopped = true;
  }

  /**
   * Runs a write, and repeats it after each {@link NoSpaceException}.
   *
   * @throws IOException for any other error, and for a full disk after {@link #stop} or an
   *     interruption
   */
  public void untilWritten(Write write) throws IOException {
    for (boolean refused = false; ; refused = true) {
      try {
        write.run();
        if (refused) {
          LOG.warn("There is room on the disk again: appending goes on.");
          waiting = false;
        }
        return;
      } catch (NoSpaceException full) {
        pause(full);
      }
    }
  }

  private void pause(NoSpaceException full) throws NoSpaceException {
    if (!waiting) {
      waiting = true;
      LOG.error("{} Appends are refused until there is room; reads go on.", full.getMessage());
    }
    if (stopped) {
      throw full;
    }
    try {
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw full;
    }
  }
}
