package org.ordeal.faults.disk;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/**
 * Which changes of names, sizes and attributes survive a power loss besides those that were synced
 * themselves.
 */
public enum MetadataMode {
  /**
   * POSIX and no more: {@code fsync} of a file makes its content and attributes durable, {@code
   * fsync} of a directory the names in it. A file that was synced under a name that was not is
   * lost.
   */
  STRICT,
  /**
   * As ext4 ({@code data=ordered}, delayed allocation) does: metadata changes are journaled in
   * order, and the {@code fsync} of a file with such a change commits all that came before it.
   * Truncation, preallocation and the new size of an append within the last block are metadata;
   * other sizes that writes give to a file are committed with the data. A file that is renamed over
   * another is flushed.
   */
  EXT4,
  /**
   * As XFS does: like ext4, but no size that a write gives to a file is committed before the data,
   * and a file that was renamed over another without a sync is empty.
   */
  XFS;

  /** Returns whether changes of names, sizes and attributes are committed in order by any sync. */
  public boolean journaled() {
    return this != STRICT;
  }

  /** The name in JSON and on command lines, such as {@code ext4}. */
  @JsonValue
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
