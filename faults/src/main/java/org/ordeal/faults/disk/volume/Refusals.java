package org.ordeal.faults.disk.volume;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.volume.Inode.DurableName;

/**
 * Changes that the host refused in one commit, and those that cannot be made without them. All
 * others are committed, so that one refused change blocks no sync of another file. Not thread-safe.
 */
final class Refusals {
  private final Map<Inode, IOException> reasons = new HashMap<>();
  private final Map<DurableName, IOException> names = new HashMap<>();
  private final Set<Inode> directories = new HashSet<>();
  private @Nullable IOException first;

  /** Notes a change of names that was not made. */
  void add(Change change, IOException reason) {
    change.objects().forEach(object -> reasons.putIfAbsent(object, reason));
    change.names().forEach(name -> names.putIfAbsent(name, reason));
    directories.addAll(change.directories());
    first = first == null ? reason : first;
  }

  /** Notes an inode whose size, content or attributes were not committed. */
  void add(Inode inode, IOException reason) {
    reasons.putIfAbsent(inode, reason);
    first = first == null ? reason : first;
  }

  /** Returns why a later change must wait: it needs one that was not made; else null. */
  @Nullable IOException obstacle(Change later) {
    if (first == null) {
      return null;
    }
    Stream<Inode> inodes = Stream.concat(later.objects().stream(), later.dependsOn().stream());
    return Stream.concat(inodes.map(reasons::get), later.names().stream().map(names::get))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** Returns the first reason, or null where nothing was refused. */
  @Nullable IOException first() {
    return first;
  }

  /** Fails the sync of an inode if anything of it, or a name in it, was refused. */
  void throwFor(Inode inode) throws IOException {
    IOException reason = reasons.get(inode);
    if (reason == null && directories.contains(inode)) {
      reason = first;
    }
    if (reason != null) {
      throw reason;
    }
  }

  /** Fails if anything was refused. */
  void throwAny() throws IOException {
    if (first != null) {
      throw first;
    }
  }
}
