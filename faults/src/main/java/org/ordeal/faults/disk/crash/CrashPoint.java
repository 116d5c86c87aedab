package org.ordeal.faults.disk.crash;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.ordeal.faults.disk.crash.CrashImage.Tear;
import org.ordeal.faults.disk.crash.CrashStore.StoreEntry;
import org.ordeal.faults.disk.crash.UnsyncedWrite.WriteKind;
import org.ordeal.faults.disk.trace.Content;
import org.ordeal.faults.disk.trace.DiskState;
import org.ordeal.faults.disk.trace.DiskState.Durable;
import org.ordeal.faults.disk.trace.DiskState.File;
import org.ordeal.faults.disk.trace.DiskState.JournalCommit;
import org.ordeal.faults.disk.trace.DiskState.Name;
import org.ordeal.faults.disk.trace.DiskState.Naming;
import org.ordeal.faults.disk.trace.DiskState.Node;
import org.ordeal.faults.disk.trace.DiskState.PageVersion;
import org.ordeal.faults.disk.trace.Page;
import org.ordeal.faults.disk.volume.PowerCut;
import org.ordeal.faults.disk.volume.PowerCut.PagePart;
import org.ordeal.faults.disk.volume.Volume;
import org.ordeal.history.anomaly.LostWrite;
import org.ordeal.history.anomaly.LostWrite.WriteDamage;

/**
 * A recorded disk at one point: its unsynced writes, and the store that is left without any of
 * them. Immutable.
 *
 * <p>The replayed disk has decided what can be committed together, what a commit makes of each
 * file, and how far pages can survive. This class only combines these parts. Beyond what a live
 * power loss does, it keeps earlier versions of a page, which a kernel may have written back.
 */
public final class CrashPoint {
  private final int point;
  private final DiskState state;
  private final List<JournalCommit> commits;

  /** The commits first, then the versions of each page, oldest first. */
  private final List<UnsyncedWrite> writes = new ArrayList<>();

  private final List<DirtyPage> pages = new ArrayList<>();

  /** An unsynced page, whose versions are the writes from {@code firstWrite} on. */
  private record DirtyPage(
      long inode, File file, long number, int firstWrite, List<PageVersion> versions) {}

  CrashPoint(int point, DiskState state) {
    this.point = point;
    this.state = state;
    this.commits = state.commits().get();
    commits.forEach(this::addCommit);
    state.nodes().entries().forEach(this::addPages);
  }

  private Node node(long inode) {
    return Objects.requireNonNull(state.nodes().get(inode));
  }

  private void addCommit(JournalCommit commit) {
    List<String> parts = new ArrayList<>();
    SortedMap<Integer, String> paths = new TreeMap<>();
    for (Naming naming : commit.namings()) {
      parts.add(naming.description());
      paths.put(naming.event(), naming.path());
    }
    for (long inode : commit.inodes()) {
      Node node = node(inode);
      File file = node.file();
      boolean sized = file != null && !file.committed().equals(file.uncommitted());
      parts.add((sized ? "the new size of " : "the attributes of ") + node.path());
      paths.put(node.event(), node.path());
    }
    int needs = state.metadata().journaled() ? writes.size() - 1 : -1;
    Map.Entry<Integer, String> last = paths.lastEntry();
    String description = String.join(" with ", parts);
    writes.add(
        new UnsyncedWrite(
            WriteKind.METADATA, last.getKey(), last.getValue(), -1, needs, description));
  }

  private void addPages(long inode, Node node) {
    File file = node.file();
    Map<Long, PageVersion> dirty = file == null ? Map.of() : file.dirty().entries();
    if (file == null || dirty.isEmpty()) {
      return;
    }
    boolean durable = state.names().containsValue(inode);
    int named = -1;
    int sized = -1;
    for (int i = commits.size() - 1; i >= 0; i--) {
      JournalCommit commit = commits.get(i);
      boolean names = commit.namings().stream().anyMatch(n -> n.inodes().containsValue(inode));
      named = names && !durable ? i : named;
      sized = commit.inodes().contains(inode) ? i : sized;
    }
    if (!durable && named < 0) {
      return;
    }
    boolean journaled = state.metadata().journaled();
    for (Map.Entry<Long, PageVersion> page : dirty.entrySet()) {
      long number = page.getKey();
      long start = number * Page.BYTES;
      int needs = named;
      if (start >= reach(file.uncommitted(), !journaled)) {
        boolean fits = start < reach(file.committed(), !journaled);
        needs = Math.max(named, fits ? sized : commits.size() - 1);
      }
      List<PageVersion> versions = new ArrayList<>();
      for (PageVersion v = page.getValue(); v != null; v = v.previous()) {
        versions.add(v);
      }
      if (versions.size() == 1
          && holds(file.uncommitted(), number, page.getValue())
          && holds(file.committed(), number, page.getValue())) {
        continue;
      }
      pages.add(new DirtyPage(inode, file, number, writes.size(), versions.reversed()));
      for (PageVersion version : versions.reversed()) {
        String description = "page " + number + " of " + node.path();
        writes.add(
            new UnsyncedWrite(
                WriteKind.PAGE, version.event(), node.path(), number, needs, description));
        needs = writes.size() - 1;
      }
    }
  }

  private static long reach(Durable durable, boolean growth) {
    return growth ? durable.grownReach() : durable.reach();
  }

  /** Returns whether writing a version would change nothing, not even the size. */
  private static boolean holds(Durable durable, long number, PageVersion version) {
    return durable.content().page(number).hash() == version.page().hash()
        && durable.content().size() >= Math.min(durable.grownReach(), (number + 1) * Page.BYTES);
  }

  /** Returns the writes that may be lost. Pages that are rewritten unchanged are left out. */
  public List<UnsyncedWrite> writes() {
    return Collections.unmodifiableList(writes);
  }

  /** Returns the image without these writes; without none, at a mark, what a kill leaves. */
  public CrashImage losing(Collection<Integer> lost) {
    return new CrashImage(point, List.copyOf(new TreeSet<>(lost)), List.of());
  }

  /** Returns the image of what is durable. */
  public CrashImage losingAll() {
    return losing(IntStream.range(0, writes.size()).boxed().toList());
  }

  /**
   * Generates an image.
   *
   * @param keep probability that all metadata survives, and for each page that a version does
   * @param torn probability that such a version is torn
   */
  public CrashImage generate(RandomGenerator random, double keep, double torn) {
    List<Integer> lost = new ArrayList<>();
    List<Tear> tears = new ArrayList<>();
    if (!commits.isEmpty() && random.nextDouble() >= keep) {
      if (state.metadata().journaled()) {
        lost.add(random.nextInt(commits.size()));
      } else {
        IntStream.range(0, commits.size()).filter(_ -> random.nextBoolean()).forEach(lost::add);
      }
    }
    for (DirtyPage page : pages) {
      PagePart part = PagePart.generate(random, keep, torn);
      int last = page.versions().size() - 1;
      int version = random.nextBoolean() ? last : random.nextInt(last + 1);
      if (part.to() == 0) {
        lost.add(page.firstWrite());
      } else if (part.to() - part.from() < Page.BYTES) {
        tears.add(new Tear(page.firstWrite() + version, part.from(), part.to()));
        if (version > 0 && random.nextBoolean()) {
          lost.add(page.firstWrite());
        }
      } else if (version < last) {
        lost.add(page.firstWrite() + version + 1);
      }
    }
    return new CrashImage(point, lost, tears);
  }

  /**
   * Returns the writes that an image lacks in whole or in part, with those that depend on them. A
   * page that the file system writes before a surviving commit is not lost, whatever the image
   * says.
   */
  public Set<Integer> lost(CrashImage image) {
    return new TreeSet<>(new ImageContents(image).lost.stream().boxed().toList());
  }

  /**
   * Builds the store of an image.
   *
   * @throws IllegalArgumentException if the image is not one of this point
   */
  public CrashStore store(CrashImage image) {
    return new CrashStore(new ImageContents(image).entries());
  }

  /** Describes an image, in one sentence without a full stop for each write that it names. */
  public List<LostWrite> describe(CrashImage image) {
    BitSet lost = new ImageContents(image).lost;
    List<LostWrite> described = new ArrayList<>();
    for (int write : image.lost()) {
      // A tear tells the outcome for its page.
      String what = writes.get(write).description();
      if (lost.get(write)
          && image.torn().stream()
              .noneMatch(tear -> writes.get(tear.write()).description().equals(what))) {
        described.add(
            new LostWrite(
                writes.get(write).path(),
                WriteDamage.LOST,
                subject(write, lost)
                    + " was lost"
                    + neighbour(write, lost).map(", page %d was not"::formatted).orElse("")));
      }
    }
    for (Tear tear : image.torn()) {
      if (lost.get(tear.write())) {
        described.add(
            new LostWrite(
                writes.get(tear.write()).path(),
                tear.from() > 0 ? WriteDamage.TORN_HEAD : WriteDamage.LOST,
                "%s was torn: only its bytes %d to %d were written"
                    .formatted(
                        writes.get(tear.write()).description(), tear.from(), tear.to() - 1)));
      }
    }
    return described;
  }

  private String subject(int index, BitSet lost) {
    UnsyncedWrite write = writes.get(index);
    boolean partly = write.needs() >= commits.size() && !lost.get(write.needs());
    return (partly ? "a later write to " : "") + write.description();
  }

  /** Returns an adjacent page of the same file that was written in full. */
  private Optional<Long> neighbour(int index, BitSet lost) {
    UnsyncedWrite write = writes.get(index);
    return pages.stream()
        .filter(
            page -> write.kind() == WriteKind.PAGE && Math.abs(page.number() - write.page()) == 1)
        .filter(page -> writes.get(page.firstWrite()).path().equals(write.path()))
        .filter(page -> !lost.get(page.firstWrite() + page.versions().size() - 1))
        .map(page -> page.number())
        .findFirst();
  }

  /** The names and contents after one image. */
  private final class ImageContents {
    private final BitSet lost = new BitSet();
    private final Map<Name, Long> names = new HashMap<>(state.names());
    private final Set<Long> committed = new HashSet<>();
    private final Map<Long, Content> contents = new HashMap<>();
    private final Map<Integer, Tear> tears = new HashMap<>();

    ImageContents(CrashImage image) {
      image.lost().forEach(lost::set);
      image.torn().forEach(tear -> tears.put(tear.write(), tear));
      if (image.point() != point
          || lost.length() > writes.size()
          || tears.keySet().stream().anyMatch(i -> i < commits.size() || i >= writes.size())) {
        throw new IllegalArgumentException("The image is not one of point " + point + ".");
      }
      Set<Naming> namings = new TreeSet<>(Comparator.comparingInt(Naming::event));
      for (int i = 0; i < commits.size(); i++) {
        if (lost.get(i) || (writes.get(i).needs() >= 0 && lost.get(writes.get(i).needs()))) {
          lost.set(i);
        } else {
          namings.addAll(commits.get(i).namings());
          committed.addAll(commits.get(i).inodes());
        }
      }
      namings.forEach(naming -> naming.applyTo(names));
      boolean growth = PowerCut.mayGrow(state.metadata(), lost.get(0, commits.size()).isEmpty());
      Set<Long> named = new HashSet<>(names.values());
      for (DirtyPage page : pages) {
        Durable durable = durable(page.inode(), page.file());
        if (durable.flushed().contains(page.number())) {
          lost.clear(page.firstWrite(), page.firstWrite() + page.versions().size());
        } else {
          write(page, durable, named.contains(page.inode()) ? reach(durable, growth) : 0);
        }
      }
    }

    private Durable durable(long inode, File file) {
      return committed.contains(inode) ? file.committed() : file.uncommitted();
    }

    /** Writes the last version that survives whole, and a torn one on top of it. */
    private void write(DirtyPage page, Durable durable, long reach) {
      int first = page.firstWrite();
      int end = first + page.versions().size();
      int torn = IntStream.range(first, end).filter(tears::containsKey).findFirst().orElse(end);
      int whole = IntStream.range(first, torn).filter(lost::get).findFirst().orElse(torn);
      lost.set(page.number() * Page.BYTES < reach ? whole : first, end);
      // A commit that has written the page may have written a later version than these.
      Page before = page.file().uncommitted().content().page(page.number());
      int oldest = durable.content().page(page.number()) == before ? first : end - 1;
      if (whole > oldest) {
        write(page, durable, reach, new Tear(whole - 1, 0, Page.BYTES));
      }
      Tear tear = tears.get(torn);
      if (torn < end && torn >= oldest && tear != null) {
        write(page, durable, reach, tear);
      }
    }

    private void write(DirtyPage page, Durable durable, long reach, Tear part) {
      PageVersion version = page.versions().get(part.write() - page.firstWrite());
      boolean latest = part.write() == page.firstWrite() + page.versions().size() - 1;
      long end = latest ? reach : Math.min(reach, version.fileSize());
      long start = page.number() * Page.BYTES;
      long length = Math.min(part.to(), end - start) - part.from();
      Content content = contents.getOrDefault(page.inode(), durable.content());
      if (length == Page.BYTES) {
        content = content.resized(Math.max(content.size(), start + length));
        contents.put(page.inode(), content.with(page.number(), version.page()));
      } else if (length > 0) {
        contents.put(
            page.inode(),
            content.written(
                start + part.from(), version.page().bytes().asSlice(part.from(), length)));
      }
    }

    SortedMap<String, StoreEntry> entries() {
      SortedMap<String, StoreEntry> entries = new TreeMap<>();
      Map<Long, List<Map.Entry<Name, Long>>> directories =
          names.entrySet().stream().collect(groupingBy(e -> e.getKey().directory()));
      collect(Volume.ROOT, "", directories, entries);
      return entries;
    }

    private void collect(
        long directory,
        String prefix,
        Map<Long, List<Map.Entry<Name, Long>>> directories,
        Map<String, StoreEntry> entries) {
      for (Map.Entry<Name, Long> name : directories.getOrDefault(directory, List.of())) {
        long inode = name.getValue();
        Node node = node(inode);
        File file = node.file();
        String path = prefix + name.getKey().name();
        Content content =
            file == null ? null : contents.getOrDefault(inode, durable(inode, file).content());
        if (file != null || node.isDirectory() || node.target() != null) {
          entries.put(path, new StoreEntry(inode, content, node.target()));
          collect(inode, path + "/", directories, entries);
        }
      }
    }
  }
}
