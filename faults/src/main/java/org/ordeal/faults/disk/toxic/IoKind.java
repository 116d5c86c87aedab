package org.ordeal.faults.disk.toxic;

import java.util.Locale;

/** Kind of an operation, for the selection by faults. */
public enum IoKind {
  READ,
  WRITE,
  /**
   * The kernel hands pages of a memory map over. No caller waits who could be told that he is
   * killed, and whoever waits for such a page in {@code msync}, in a store to it or at its exit can
   * not be: it is never held back, its sync is.
   */
  WRITE_MAPPED,
  FSYNC,
  /** Of a directory, or of the whole file system. */
  FSYNC_DIRECTORY,
  OPEN,
  /** Of a file. */
  CREATE,
  RENAME,
  /** Changes names, sizes or attributes otherwise. */
  METADATA,
  /** Looks names or attributes up. */
  LOOKUP;

  /** Returns whether it goes to the disk (upstream) rather than comes from it. */
  public boolean upstream() {
    return this != READ && this != OPEN && this != LOOKUP;
  }

  /** Its name in a toxic's {@code operations}; looking up counts as metadata. */
  public String label() {
    return switch (this) {
      case LOOKUP, CREATE, RENAME -> "metadata";
      case WRITE_MAPPED -> "write";
      case FSYNC_DIRECTORY -> "fsync";
      case READ, WRITE, FSYNC, OPEN, METADATA -> name().toLowerCase(Locale.ROOT);
    };
  }
}
