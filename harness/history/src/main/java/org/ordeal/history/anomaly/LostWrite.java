package org.ordeal.history.anomaly;

import org.ordeal.history.text.Labeled;

/**
 * A write that a crash image lacks. Immutable.
 *
 * @param path its file, relative to the store
 * @param description for people, such as "page 2 of queue/0 was lost, page 1 was not"
 */
public record LostWrite(String path, WriteDamage damage, String description) {

  /** The part of a write that is missing. */
  public enum WriteDamage implements Labeled {
    /** All of it, or the last sectors of a page. */
    LOST,
    /** The first sectors of a page. */
    TORN_HEAD,
    /** Any part of a file whose first page is then all zeros. */
    BLANK_START,
    /** Any part of a page that was already written when the file before its own was synced. */
    SKIPPED_BY_FLUSH
  }
}
