package org.ordeal.store;

import java.io.IOException;

/** Source from which a derived file is built again: its entries, in the order of the log. */
public interface LogScan {
  /** Receives a message's position, size, checksum, and the hash of its tag or of a key. */
  interface Visitor {
    /** Returns whether to go on. */
    boolean visit(long position, int size, int check, long hash) throws IOException;
  }

  /** Visits the messages from a position on. */
  void scan(long from, Visitor visitor) throws IOException;
}
