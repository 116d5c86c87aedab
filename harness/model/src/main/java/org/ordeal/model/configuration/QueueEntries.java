package org.ordeal.model.configuration;

/** The layout of the entries in the file of a consume queue. */
public final class QueueEntries {

  private static final int SECTOR_BYTES = 512;

  /** An entry has a position (8 bytes), a size (4) and the hash of a tag (8). */
  private static final int ENTRY_BYTES = 20;

  private static final int TAG_POSITION = 12;

  private QueueEntries() {}

  /**
   * Returns whether a boundary of sectors lies before or in the tag of the entry at an offset. A
   * crash can take the tag of no other entry.
   *
   * @param defaultBytes the size of a file of the queue, unless the settings give one
   */
  public static boolean canTear(long offset, Configuration settings, int defaultBytes) {
    int fileBytes = settings.number("mappedFileSizeConsumeQueue", defaultBytes);
    long entries = Math.max(1, Math.ceilDiv(fileBytes, ENTRY_BYTES));
    long toBoundary = SECTOR_BYTES - offset % entries * ENTRY_BYTES % SECTOR_BYTES;
    return TAG_POSITION <= toBoundary && toBoundary < ENTRY_BYTES;
  }
}
