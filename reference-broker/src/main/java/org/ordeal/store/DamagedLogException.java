package org.ordeal.store;

import java.io.IOException;

/** Bytes of the store that had been on the disk for sure are not what they were. */
public final class DamagedLogException extends IOException {
  /** Position of the damaged record in the log; -1 for other damage. */
  final long position;

  public DamagedLogException(String message) {
    this(message, -1);
  }

  DamagedLogException(String message, long position) {
    super(message);
    this.position = position;
  }
}
