package org.ordeal.store;

/** Another member of the group, as a source of copies. Calls block for seconds at most. */
public interface LogPeer {
  /**
   * Damaged records between two positions.
   *
   * @param index with {@code term}, identifies an entry of the damaged log at or after the last of
   *     them
   */
  record Gap(long from, long to, long index, long term) {}

  /** Relation of a peer's log to the wanted entries. */
  enum Holding {
    /** The peer did not answer, or cannot tell yet. */
    UNKNOWN,
    /** Its log has the same entries, intact or not. */
    SAME,
    /** Its log has records there, but not the named entry. They may match once it has caught up. */
    DIFFERENT,
    /** Its log has no records there. */
    ABSENT,
    /** It leads, and lacks the entries: they have expired or were never committed. */
    ABSENT_ON_LEADER
  }

  /** A peer's answer; the bytes are empty where it has no intact copy. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Copy(Holding holding, byte[] bytes) {}

  /** Returns the first intact records in a gap, about 1 MiB of them. */
  Copy records(Gap gap);

  /** Returns the encoded state with which the segment at a position begins. */
  Copy baseImage(long position);
}
