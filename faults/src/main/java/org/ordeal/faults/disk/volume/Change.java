package org.ordeal.faults.disk.volume;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.volume.Inode.DurableName;

/** A change of names that is not in the backing directory yet. */
sealed interface Change {

  /** Directories whose sync commits it. */
  default Set<Inode> directories() {
    return Set.copyOf(names().stream().map(DurableName::directory).toList());
  }

  /** Directories whose earlier changes must be committed before it. */
  default Set<Inode> dependsOn() {
    return switch (this) {
      case Unlink u when u.inode.isDirectory() -> Set.of(u.directory, u.inode);
      case Move r when r.replaced != null && r.replaced.isDirectory() ->
          Set.copyOf(List.of(r.from, r.to, r.replaced));
      default -> directories();
    };
  }

  /** The objects that it concerns: gives a name or takes one away. */
  default List<Inode> objects() {
    return switch (this) {
      case Create c -> List.of(c.inode);
      case HardLink l -> List.of(l.inode);
      case Unlink u -> List.of(u.inode);
      case Move r when r.replaced != null -> List.of(r.inode, r.replaced);
      case Move r -> List.of(r.inode);
      case Exchange e -> List.of(e.inode, e.other);
    };
  }

  /** The names that it gives or takes away. */
  default List<DurableName> names() {
    return switch (this) {
      case Create c -> List.of(new DurableName(c.directory, c.name));
      case HardLink l -> List.of(new DurableName(l.directory, l.name));
      case Unlink u -> List.of(new DurableName(u.directory, u.name));
      case Move r -> List.of(new DurableName(r.from, r.fromName), new DurableName(r.to, r.toName));
      case Exchange e ->
          List.of(new DurableName(e.from, e.fromName), new DurableName(e.to, e.toName));
    };
  }

  /**
   * Returns whether it moves a directory: such changes are committed in their order, lest one be
   * moved into itself.
   */
  default boolean movesDirectory() {
    return (this instanceof Move r && r.inode.isDirectory())
        || (this instanceof Exchange e && (e.inode.isDirectory() || e.other.isDirectory()));
  }

  /** A name for a new object. */
  record Create(Inode directory, String name, Inode inode) implements Change {}

  /** A further name for an object. */
  record HardLink(Inode directory, String name, Inode inode) implements Change {}

  /** A name is gone, and with the last one the object. */
  record Unlink(Inode directory, String name, Inode inode) implements Change {}

  /** A name moves, over another one if that exists. */
  record Move(
      Inode from, String fromName, Inode to, String toName, Inode inode, @Nullable Inode replaced)
      implements Change {}

  /** Two names trade places. */
  record Exchange(Inode from, String fromName, Inode to, String toName, Inode inode, Inode other)
      implements Change {}
}
