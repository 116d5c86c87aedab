package org.ordeal.explore.recovery;

import java.io.IOException;
import java.nio.file.Path;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.check.Moment;

/** A way to recover a store with the broker's own code, and to inspect it. */
public interface Recoverer {

  /** The files of a store. */
  interface StoreFiles {
    /** Writes the files into an empty directory. */
    void writeTo(Path directory) throws IOException;
  }

  /**
   * Returns the outcome of a store within a bounded time, whatever the broker does.
   *
   * @throws IOException if this machine fails, and not the broker
   */
  ImageResult recover(StoreFiles store, Moment crash) throws IOException, InterruptedException;
}
