package org.ordeal.explore.recovery;

import java.io.IOException;
import java.nio.file.Path;
import org.ordeal.explore.check.Moment;
import org.ordeal.explore.check.Outcome;

/** A way to recover a store with the broker's own code, and to inspect it. */
public interface Recoverer {

  /** The files of a store. */
  interface Store {
    /** Writes the files into an empty directory. */
    void writeTo(Path directory) throws IOException;
  }

  /**
   * Returns the outcome of a store within a bounded time, whatever the broker does.
   *
   * @throws IOException if this machine fails, and not the broker
   */
  Outcome recover(Store store, Moment crash) throws IOException, InterruptedException;
}
