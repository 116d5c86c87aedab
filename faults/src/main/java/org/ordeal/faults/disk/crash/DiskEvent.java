package org.ordeal.faults.disk.crash;

import org.ordeal.faults.disk.trace.Page;

/**
 * One event of a recorded disk.
 *
 * @param nanos when it was complete, by {@link System#nanoTime()}
 * @param path its file within the disk, after the event; empty for the root or the whole disk
 * @param detail the old path of a rename, the label of a mark, else empty
 * @param offset the first byte of a write or an allocation; the new size of a file
 * @param length the bytes of a write or an allocation
 */
public record DiskEvent(
    long nanos, EventType kind, String path, String detail, long offset, long length) {

  public enum EventType {
    CREATE,
    LINK,
    REMOVE,
    RENAME,
    /** By {@code write(2)}, or by the kernel for a memory map. */
    WRITE,
    RESIZE,
    ALLOCATE,
    ATTRIBUTES,
    /** The first close of a file that was truncated to nothing, which starts a flush. */
    CLOSE,
    SYNC,
    FAILED_SYNC,
    /** Data or metadata became durable by age or under pressure. */
    WRITE_BACK,
    MARK
  }

  /** Returns the page of the first byte. */
  public long firstPage() {
    return offset / Page.BYTES;
  }

  /** Returns the page of the last byte. */
  public long lastPage() {
    return (offset + Math.max(0, length - 1)) / Page.BYTES;
  }
}
