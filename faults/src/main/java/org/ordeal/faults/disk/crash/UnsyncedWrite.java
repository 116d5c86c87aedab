package org.ordeal.faults.disk.crash;

/**
 * A write that a power loss may lose.
 *
 * @param event the index of the last event that belongs to it
 * @param path its file within the disk
 * @param page the number of its page; -1 for metadata
 * @param needs the index of an earlier write of the same point without which it is lost, or -1: the
 *     version or the commit before it, or the commit that gives its file the name or the size. On a
 *     strict disk a page may need more, which {@link CrashPoint#lost} tells
 * @param description a noun phrase, such as "page 2 of commitlog/0"
 */
public record UnsyncedWrite(
    WriteKind kind, int event, String path, long page, int needs, String description) {

  public enum WriteKind {
    /** One version of a page. */
    PAGE,
    /** Changes of names, sizes and attributes that survive only together. */
    METADATA
  }
}
