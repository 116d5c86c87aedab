package org.ordeal.faults.disk.trace;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.MetadataMode;

/**
 * A replayed disk between two events: what is durable, and what the disk's rules let a power loss
 * add to that. Immutable; successive states share what has not changed.
 *
 * @param names the durable names, with the numbers of their inodes
 * @param commits the parts of the pending metadata that can survive; with a journal, each only
 *     together with all before it
 * @param nodes by the numbers of their inodes
 */
public record DiskState(
    MetadataMode metadata,
    Map<Name, Long> names,
    Supplier<List<JournalCommit>> commits,
    PageMap<Node> nodes) {

  /** A name in a directory, as text. */
  public record Name(long directory, String name) {}

  /**
   * A change of names.
   *
   * @param event the event that made it
   * @param inodes for each name that it changes, the new inode or {@link #REMOVED}
   */
  public record Naming(int event, String path, String description, Map<Name, Long> inodes) {
    public static final long REMOVED = 0;

    /** Makes the change. */
    public void applyTo(Map<Name, Long> names) {
      inodes.forEach(
          (name, inode) -> names.compute(name, (_, _) -> inode == REMOVED ? null : inode));
    }
  }

  /** Changes of names, and the inodes whose sizes and attributes are committed with them. */
  public record JournalCommit(List<Naming> namings, List<Long> inodes) {}

  /**
   * A file, directory or symbolic link.
   *
   * @param event the last event that changed it
   * @param target of a symbolic link
   * @param file null unless it is a regular file
   */
  public record Node(
      String path, int event, boolean isDirectory, @Nullable String target, @Nullable File file) {}

  /**
   * A regular file.
   *
   * @param uncommitted what it is if its pending metadata is lost
   * @param committed what it is otherwise
   * @param dirty the latest version of each unsynced page
   */
  public record File(Durable uncommitted, Durable committed, PageMap<PageVersion> dirty) {}

  /**
   * The durable content of a file.
   *
   * @param reach the offset up to which unsynced pages can survive if the file cannot grow
   * @param grownReach the same if it can
   * @param flushed dirty pages that a commit has written in full
   */
  public record Durable(Content content, long reach, long grownReach, Set<Long> flushed) {}

  /**
   * An unsynced version of a page.
   *
   * @param event the event that wrote it
   * @param fileSize the size of the file then
   * @param previous the unsynced version that it replaced
   */
  public record PageVersion(Page page, int event, long fileSize, @Nullable PageVersion previous) {}
}
