package org.ordeal.faults.disk.volume;

import static org.ordeal.faults.disk.volume.PagePool.PAGE;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.PowerLoss;
import org.ordeal.faults.disk.libc.PathBytes;
import org.ordeal.faults.disk.trace.DiskOp;
import org.ordeal.faults.disk.trace.DiskState;
import org.ordeal.faults.disk.trace.DiskState.JournalCommit;
import org.ordeal.faults.disk.trace.DiskState.Name;
import org.ordeal.faults.disk.trace.DiskState.Naming;
import org.ordeal.faults.disk.trace.DiskState.Node;
import org.ordeal.faults.disk.trace.DiskState.PageVersion;
import org.ordeal.faults.disk.trace.Page;
import org.ordeal.faults.disk.trace.PageMap;
import org.ordeal.faults.disk.trace.TraceWriter;
import org.ordeal.faults.disk.volume.Inode.DurableName;
import org.ordeal.faults.disk.volume.NameSpace.DirEntry;
import org.ordeal.faults.disk.volume.PowerCut.NamedVolume;
import org.ordeal.faults.disk.volume.Volume.VolumeSettings;

/**
 * Repeats recorded operations on a {@link Volume} of its own, and tells its state after each. The
 * durable content of this volume is in memory; a temporary directory holds empty files under its
 * durable names. Not thread-safe.
 */
public final class Replay implements AutoCloseable {
  /** Address space only: so large that nothing is written back unless the record says so. */
  private static final long DIRTY_BYTES = 16L << 30;

  private final Path scratch;
  private final Volume volume;

  /** By their numbers in the record. */
  private final Map<Long, Inode> inodes = new HashMap<>();

  private final IdentityHashMap<Change, Naming> namings = new IdentityHashMap<>();
  private PendingMetadata pending = new PendingMetadata(0, List.of(), Map.of());
  private Supplier<List<JournalCommit>> commits = List::of;
  private Map<Name, Long> names = Map.of();
  private PageMap<Node> nodes = new PageMap<>();

  /** Makes an empty volume with the rules of the recorded one. */
  public Replay(DiskOp.Mount mount) throws IOException {
    scratch = Files.createTempDirectory("ordeal-replay");
    VolumeSettings settings =
        new VolumeSettings(mount.metadata(), -1, -1, DIRTY_BYTES, mount.flushOnReplace(), false);
    String root = PathBytes.bytesOf(Files.createDirectory(scratch.resolve("root")).toString());
    volume = new Volume(root, root + ".orphans", settings, true);
    inodes.put(Volume.ROOT, volume.inode(Volume.ROOT));
  }

  /** Records the operations that rebuild the store of a volume on which nothing is pending. */
  static void recordStore(Volume volume, TraceWriter recorder) throws IOException {
    recordTree(volume, volume.inode(Volume.ROOT), new HashSet<>(), recorder);
    for (Inode inode : volume.inodes.values()) {
      if (inode.links == 0) {
        // A program may go on to use a file that it has removed.
        String name = "removed-" + UUID.randomUUID();
        recorder.add(new DiskOp.Make(Volume.ROOT, name, inode.id(), inode.mode, inode.target));
        recorder.add(new DiskOp.Remove(Volume.ROOT, name, inode.isDirectory()));
      }
    }
    recorder.add(new DiskOp.SyncAll());
    recorder.add(new DiskOp.Begin());
  }

  private static void recordTree(
      Volume volume, Inode directory, Set<Inode> seen, TraceWriter recorder) throws IOException {
    for (DirEntry entry : volume.names().list(directory)) {
      Inode inode = entry.inode();
      if (!seen.add(inode)) {
        recorder.add(new DiskOp.Link(directory.id(), entry.name(), inode.id()));
        continue;
      }
      recorder.add(
          new DiskOp.Make(directory.id(), entry.name(), inode.id(), inode.mode, inode.target));
      if (inode.isDirectory()) {
        recordTree(volume, inode, seen, recorder);
      } else if (inode.isRegular()) {
        recorder.add(new DiskOp.SetAttributes(inode.id(), inode.file().durableSize()));
        volume.contents().openedForWriteBack(inode);
        try (Arena arena = Arena.ofConfined()) {
          inode
              .file()
              .readDurable(
                  arena.allocate(PAGE), (at, page) -> recorder.write(inode.id(), at, page));
        } finally {
          volume.contents().closed(inode);
        }
      }
    }
  }

  private Inode inode(long recorded) throws IOException {
    Inode inode = inodes.get(recorded);
    if (inode == null) {
      throw new IOException("The record uses inode " + recorded + " before it makes it.");
    }
    return inode;
  }

  /** Returns the present path of an inode of the record. */
  public String path(long inode) throws IOException {
    return volume.path(inode(inode));
  }

  /** Returns the path of a name in a directory of the record. */
  public String path(long directory, String name) throws IOException {
    return path(inode(directory), name);
  }

  private String path(Inode directory, String name) {
    return (directory.id() == Volume.ROOT ? "" : volume.path(directory) + "/")
        + PathBytes.display(name);
  }

  /** Returns the state after the last operation. */
  public DiskState state() {
    return new DiskState(volume.settings.metadata(), names, commits, nodes);
  }

  /**
   * Repeats an operation.
   *
   * @param event the number by which states refer to it
   */
  public void apply(DiskOp operation, int event) throws IOException {
    Set<Inode> affected = new HashSet<>();
    Inode subject = perform(operation);
    if (operation instanceof DiskOp.Rename || operation instanceof DiskOp.SyncAll) {
      affected.addAll(volume.inodes.values());
    } else if (!(operation instanceof DiskOp.Write || operation instanceof DiskOp.Mark)) {
      affected.addAll(pending.spans().keySet());
    }
    affected.remove(subject);
    for (Inode inode : affected) {
      update(inode, null, event);
    }
    if (subject != null) {
      update(subject, operation, event);
    }
    updateMetadata(event);
    if (volume.counters.hostRefusal() != null) {
      throw new IOException(
          "The replay in " + scratch + " failed: " + volume.counters.hostRefusal());
    }
  }

  /** Returns the inode that the operation was about, if there is one. */
  private @Nullable Inode perform(DiskOp operation) throws IOException {
    NameSpace space = volume.names();
    Inode inode = null;
    switch (operation) {
      case DiskOp.Mount _, DiskOp.Begin _, DiskOp.End _, DiskOp.Mark _ -> {}
      case DiskOp.Make o -> {
        // Whoever replays must be able to remove what it makes, and may make no devices.
        int type = o.mode() & Inode.S_IFMT;
        boolean plain = type == Inode.S_IFDIR || type == Inode.S_IFREG || type == Inode.S_IFLNK;
        Inode in = inode(o.directory());
        int mode = (plain ? type : Inode.S_IFIFO) | 0700;
        inode = space.make(in, checked(o.name()), mode, 0, in.uid, in.gid, o.target());
        inodes.put(o.inode(), inode);
      }
      case DiskOp.Link o -> {
        inode = inode(o.inode());
        space.link(inode, inode(o.directory()), checked(o.name()));
      }
      case DiskOp.Remove o -> space.remove(inode(o.directory()), o.name(), o.isDirectory());
      case DiskOp.Rename o ->
          space.rename(
              inode(o.from()), o.fromName(), inode(o.to()), checked(o.toName()), o.flags());
      case DiskOp.Write o -> {
        byte[] bytes = o.bytes().length == 0 ? new byte[o.length()] : o.bytes();
        inode = inode(o.inode());
        volume.contents().write(inode, o.offset(), o.length(), MemorySegment.ofArray(bytes), false);
      }
      case DiskOp.SetAttributes o -> {
        inode = inode(o.inode());
        volume
            .contents()
            .change(inode, new AttributeChange(null, null, null, o.size(), null, null, false));
      }
      case DiskOp.Allocate o -> {
        inode = inode(o.inode());
        volume.contents().fallocate(inode, o.mode(), o.offset(), o.length());
      }
      case DiskOp.Close o -> {
        inode = inode(o.inode());
        volume.contents().opened(inode);
        volume.contents().released(inode);
      }
      case DiskOp.Forget o -> space.forget(inode(o.inode()), inode(o.inode()).lookups.get());
      case DiskOp.Sync o -> {
        inode = inode(o.inode());
        volume.durability().sync(inode, o.dataOnly());
      }
      case DiskOp.FailedSync o -> {
        inode = inode(o.inode());
        volume.durability().abandon(inode);
      }
      case DiskOp.SyncAll _ -> volume.durability().syncAll();
      case DiskOp.AgedCommit _ -> volume.durability().commitMetadata();
      case DiskOp.WriteBack o -> {
        inode = inode(o.inode());
        volume.writeBack().write(inode, o.chunk());
      }
    }
    return inode;
  }

  /** The kernel passes no such name, but a record is a file that anybody may have written. */
  private static String checked(String name) throws IOException {
    if (!name.matches("(?!\\.\\.?\\z)[\\x01-\\xff&&[^/]]+")) {
      throw new IOException("The record holds a name that no file can have.");
    }
    return name;
  }

  /** Takes down an inode anew; {@code operation} is null if it was about another one. */
  private void update(Inode inode, @Nullable DiskOp operation, int event) throws IOException {
    Node old = nodes.get(inode.id());
    DiskState.File file = null;
    if (inode.isRegular()) {
      DiskState.Durable now = inode.file().durable(false);
      boolean commits = volume.durability().pendingInodes().contains(inode);
      PageMap<PageVersion> dirty =
          old == null || old.file() == null
              ? new PageMap<>()
              : versions(inode.file(), old.file(), now, operation, event);
      file = new DiskState.File(now, commits ? inode.file().durable(true) : now, dirty);
    }
    int changed = old == null || operation != null ? event : old.event();
    String target = inode.target == null ? null : PathBytes.display(inode.target);
    nodes =
        nodes.with(
            inode.id(), new Node(volume.path(inode), changed, inode.isDirectory(), target, file));
  }

  /**
   * Returns the versions of the dirty pages. Only a write adds to those of a page; they begin anew
   * when the size is set or the page reaches the disk, since no earlier one can arrive after that.
   */
  private static PageMap<PageVersion> versions(
      FileData data,
      DiskState.File old,
      DiskState.Durable now,
      @Nullable DiskOp operation,
      int event)
      throws IOException {
    PageMap<PageVersion> versions = old.dirty();
    if (operation instanceof DiskOp.Write write) {
      for (long n = write.offset() / PAGE; n * PAGE < write.offset() + write.length(); n++) {
        PageVersion last = versions.get(n);
        Page page = data.page(n, last == null ? Page.ZEROS : last.page());
        if (last == null || page != last.page()) {
          versions = versions.with(n, new PageVersion(page, event, data.size(), last));
        }
      }
      return versions;
    }
    boolean resized =
        operation instanceof DiskOp.Allocate
            || (operation instanceof DiskOp.SetAttributes set && set.size() != null);
    Set<Long> dirty = data.dirtyNumbers();
    for (long n : versions.entries().keySet()) {
      versions = dirty.contains(n) ? versions : versions.with(n, null);
    }
    for (long n : dirty) {
      PageVersion last = versions.get(n);
      if (last == null || resized || now.content().page(n) != old.uncommitted().content().page(n)) {
        Page page = data.page(n, last == null ? Page.ZEROS : last.page());
        int written = last != null && page == last.page() ? last.event() : event;
        versions = versions.with(n, new PageVersion(page, written, data.size(), null));
      }
    }
    return dirty.isEmpty() ? new PageMap<>() : versions;
  }

  private void updateMetadata(int event) {
    PendingMetadata now = volume.durability().pending();
    if (now.equals(pending)) {
      return;
    }
    Set<Change> left = Collections.newSetFromMap(new IdentityHashMap<>());
    left.addAll(now.changes());
    List<Change> committed = pending.changes().stream().filter(c -> !left.contains(c)).toList();
    if (!committed.isEmpty()) {
      Map<Name, Long> durable = new HashMap<>(names);
      committed.forEach(change -> Objects.requireNonNull(namings.get(change)).applyTo(durable));
      names = Map.copyOf(durable);
    }
    now.changes().forEach(change -> namings.computeIfAbsent(change, _ -> naming(change, event)));
    pending = now;
    // Computed on request, when the replay is over and this map no longer changes.
    IdentityHashMap<Change, Naming> all = namings;
    boolean journaled = volume.settings.metadata().journaled();
    commits =
        () ->
            now.parts(journaled).stream()
                .map(
                    part ->
                        new JournalCommit(
                            part.changes().stream()
                                .map(c -> Objects.requireNonNull(all.get(c)))
                                .toList(),
                            part.inodes().stream().map(Inode::id).toList()))
                .toList();
  }

  private Naming naming(Change change, int event) {
    long inode = change.objects().getFirst().id();
    List<Long> results =
        switch (change) {
          case Change.Create _, Change.HardLink _ -> List.of(inode);
          case Change.Unlink _ -> List.of(Naming.REMOVED);
          case Change.Move _ -> List.of(Naming.REMOVED, inode);
          case Change.Exchange e -> List.of(e.other().id(), inode);
        };
    Map<Name, Long> changed = new HashMap<>();
    List<String> paths = new ArrayList<>();
    for (DurableName name : change.names()) {
      Name key = new Name(name.directory().id(), PathBytes.display(name.name()));
      changed.put(key, results.get(paths.size()));
      paths.add(path(name.directory(), name.name()));
    }
    String description =
        switch (change) {
          case Change.Create _ -> "the creation of " + paths.getFirst();
          case Change.HardLink _ -> "the link " + paths.getFirst();
          case Change.Unlink _ -> "the removal of " + paths.getFirst();
          case Change.Move _ -> "the renaming of " + String.join(" to ", paths);
          case Change.Exchange _ -> "the exchange of " + String.join(" and ", paths);
        };
    return new Naming(event, paths.getLast(), description, Map.copyOf(changed));
  }

  @Override
  public void close() throws IOException {
    try {
      PowerCut.cut(List.of(new NamedVolume("", volume, 0)), PowerLoss.of(List.of()));
      volume.close();
    } finally {
      MoreFiles.deleteRecursively(scratch, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
