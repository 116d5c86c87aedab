package org.ordeal.store;

import java.io.IOException;

/** Bytes of the commit log that had been on the disk for sure are not what they were. */
public final class DamagedLogException extends IOException {
  public DamagedLogException(String message) {
    super(message);
  }
}
