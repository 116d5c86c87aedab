package org.ordeal.faults.disk.volume;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The changes of names that are not durable yet, oldest first. Guarded by the volume's name-space
 * lock, except for {@link #isEmpty()}, {@link #added()} and {@link #oldestNanos()}.
 */
final class Journal {
  private final List<Change> changes = new ArrayList<>();
  private final Consumer<Inode> unconcerned;
  private volatile long oldestNanos;
  private volatile int size;
  private volatile long added;

  /**
   * An empty journal.
   *
   * @param unconcerned told of each object when the last change that concerns it was committed
   */
  Journal(Consumer<Inode> unconcerned) {
    this.unconcerned = unconcerned;
  }

  boolean isEmpty() {
    return size == 0;
  }

  int size() {
    return size;
  }

  /**
   * Returns when its oldest change was made, by {@link System#nanoTime()}; meaningless if it is
   * empty.
   */
  long oldestNanos() {
    return oldestNanos;
  }

  void add(Change change) {
    if (changes.isEmpty()) {
      oldestNanos = System.nanoTime();
    }
    changes.add(change);
    change.objects().forEach(object -> object.journaled++);
    size = changes.size();
    long made = added + 1; // alone, under the name-space lock
    added = made;
  }

  /** Returns how many changes were ever made; may be asked without the lock. */
  long added() {
    return added;
  }

  /** Commits everything, in order; see {@link #commitFirst}. */
  Refusals commitAll(DurableTree tree) {
    return commitFirst(changes.size(), tree);
  }

  /**
   * Commits the oldest changes, in order. What the host refuses stays, and so does what needs it;
   * all else is committed.
   */
  Refusals commitFirst(int count, DurableTree tree) {
    Refusals refusals = new Refusals();
    List<Change> kept = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Change change = changes.get(i);
      IOException reason = refusals.obstacle(change);
      if (reason == null) {
        try {
          tree.apply(change);
          committed(change);
          continue;
        } catch (IOException e) {
          reason = e;
        }
      }
      refusals.add(change, reason);
      kept.add(change);
    }
    changes.subList(0, count).clear();
    changes.addAll(0, kept);
    if (!kept.isEmpty()) {
      dropUndone();
    }
    size = changes.size();
    oldestNanos = System.nanoTime();
    return refusals;
  }

  /**
   * Drops changes that were undone before the host took them: all of an object that was never made
   * and has no name any more. What it had replaced stays removed.
   */
  private void dropUndone() {
    for (int i = changes.size() - 1; i >= 0; i--) {
      Change change = changes.get(i);
      Inode inode = change.objects().getFirst();
      if (change instanceof Change.Exchange || inode.materialized || inode.links > 0) {
        continue;
      }
      changes.remove(i);
      if (change instanceof Change.Move rename && rename.replaced() != null) {
        Change removal = new Change.Unlink(rename.to(), rename.toName(), rename.replaced());
        removal.objects().forEach(object -> object.journaled++);
        changes.add(i, removal);
      }
      committed(change);
    }
  }

  /** Returns a copy of the changes. */
  List<Change> changes() {
    return List.copyOf(changes);
  }

  /** Returns the changes that touch a directory, and those that must have happened before. */
  static List<Change> committedWith(Inode directory, List<Change> changes) {
    Set<Inode> needed = new HashSet<>();
    needed.add(directory);
    List<Change> selected = new ArrayList<>();
    boolean moves = false;
    for (int i = changes.size() - 1; i >= 0; i--) {
      Change change = changes.get(i);
      if ((moves && change.movesDirectory()) || !Collections.disjoint(needed, change.dependsOn())) {
        selected.add(change);
        needed.addAll(change.dependsOn());
        moves |= change.movesDirectory();
      }
    }
    return selected.reversed();
  }

  /** Commits what is {@linkplain #committedWith committed with} a directory. */
  void commitDirectory(Inode directory, DurableTree tree) throws IOException {
    Set<Change> done = Collections.newSetFromMap(new IdentityHashMap<>());
    try {
      for (Change change : committedWith(directory, changes)) {
        tree.apply(change);
        done.add(change);
        committed(change);
      }
    } finally {
      changes.removeIf(done::contains);
      size = changes.size();
    }
  }

  private void committed(Change change) {
    for (Inode object : change.objects()) {
      object.journaled--;
      if (object.journaled == 0) {
        unconcerned.accept(object);
      }
    }
  }

  /** Directories that a change touches, in the order of their first change. */
  List<Inode> directories() {
    return directories(changes);
  }

  static List<Inode> directories(List<Change> changes) {
    return changes.stream().flatMap(change -> change.directories().stream()).distinct().toList();
  }

  void clear() {
    changes.clear();
    size = 0;
  }
}
