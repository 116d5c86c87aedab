package org.ordeal.faults.disk.volume;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The uncommitted metadata of a volume at one instant, and the parts of it that a power loss can
 * keep. Immutable.
 *
 * @param before the number of changes of names that were committed earlier
 * @param changes the changes of names, oldest first
 * @param spans the inodes whose size or attributes have changed
 */
record PendingMetadata(long before, List<Change> changes, Map<Inode, ChangeRange> spans) {

  /** Numbers of the first and last change of names before which an inode was changed. */
  record ChangeRange(long first, long last) {}

  /** Changes of names, and inodes by their numbers, that are committed together. */
  record Commit(List<Change> changes, List<Inode> inodes) {}

  /**
   * Returns the shortest commit of a journal that holds so many changes of names. A size, and
   * content that goes with a name, was journaled in its turn among the names. What is pending of an
   * inode is committed as a whole, so a commit with its first change reaches to its last.
   */
  Commit upTo(int count) {
    long end = before + count;
    long reached;
    do {
      reached = end;
      for (ChangeRange span : spans.values()) {
        end = span.first() <= end ? Math.max(end, span.last()) : end;
      }
    } while (end > reached);
    return new Commit(changes.subList(0, (int) (end - before)), inodesUpTo(end));
  }

  /** Returns the inodes that were first changed after no more than so many changes of names. */
  List<Inode> inodesUpTo(long end) {
    return spans.entrySet().stream()
        .filter(entry -> entry.getValue().first() <= end)
        .map(Map.Entry::getKey)
        .sorted(Comparator.comparingLong(Inode::id))
        .toList();
  }

  /**
   * Returns the parts that survive or are lost as a whole: with a journal, what each {@linkplain
   * #upTo commit} adds to the one before; without, each directory and each inode.
   */
  List<Commit> parts(boolean journaled) {
    List<Commit> parts = new ArrayList<>();
    if (!journaled) {
      for (Inode directory : Journal.directories(changes)) {
        parts.add(new Commit(Journal.committedWith(directory, changes), List.of()));
      }
      inodesUpTo(Long.MAX_VALUE).forEach(inode -> parts.add(new Commit(List.of(), List.of(inode))));
      return parts;
    }
    Commit last = new Commit(List.of(), List.of());
    for (int count = 0; count <= changes.size(); count = last.changes().size() + 1) {
      Commit next = upTo(count);
      List<Inode> inodes = new ArrayList<>(next.inodes());
      inodes.removeAll(last.inodes());
      if (count > 0 || !inodes.isEmpty()) {
        parts.add(
            new Commit(changes.subList(last.changes().size(), next.changes().size()), inodes));
      }
      last = next;
    }
    return parts;
  }
}
