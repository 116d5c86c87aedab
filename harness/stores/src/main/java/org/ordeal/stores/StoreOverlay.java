package org.ordeal.stores;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.ordeal.model.store.FileTree;
import org.ordeal.stores.trial.OverlayChannel;

/**
 * A changeable view of a store that costs almost no space, whatever the size of the store. It is
 * filled in one of two ways: {@link #fillForRepair} for the check, {@link #fillForBroker} for a
 * broker. For one thread.
 */
final class StoreOverlay {
  /** The files that a broker maps: those of the logs, queues and indexes, and the wheel. */
  private static final String MAPPED = "\\d{17,20}|timerwheel(\\.\\d+)?";

  /** A larger file outside of config and RocksDB is none that a start reads, such as a backup. */
  private static final long MAX_COPIED_BYTES = 16 << 20;

  final StoreSource original;
  final StoreSource view;

  /** The paths of the view whose originals are moved away. */
  final Set<Path> removed = new TreeSet<>();

  /** The files of the view that the original lacks, or has with other content. */
  final Set<Path> written = new TreeSet<>();

  private final Path directory;

  /** The tops of the view, with those of the original. */
  private final Map<Path, Path> tops = new LinkedHashMap<>();

  StoreOverlay(StoreSource original, Path directory) throws IOException {
    this.original = original;
    this.directory = directory;
    Path root = directory.resolve("store");
    tops.put(root, original.root());
    List<Path> log = new ArrayList<>();
    for (Path folder : original.logFolders()) {
      log.add(place(folder, "log" + log.size()));
    }
    Path epochs = place(original.epochFile(), "epochFileCheckpoint");
    view =
        new StoreSource(
            original.name(), root, log, epochs, original.properties(), original.version());
    Files.createDirectories(directory);
  }

  /**
   * Links each file to its original. A changed file replaces its link, and nothing is ever written
   * through a link.
   */
  StoreOverlay fillForRepair() throws IOException {
    fill((from, to) -> Files.createSymbolicLink(to, from.toAbsolutePath()));
    return this;
  }

  /** Copies the small files, and makes placeholders of the others; see {@link OverlayChannel}. */
  void fillForBroker() throws IOException {
    Path config = view.root().resolve("config");
    fill(
        (from, to) -> {
          long size = Files.size(from);
          String name = NumberedFiles.name(from);
          boolean ofRocksDb = Files.exists(from.resolveSibling("CURRENT"));
          boolean unread = size > MAX_COPIED_BYTES && !ofRocksDb && !to.startsWith(config);
          if (ofRocksDb && name.endsWith(".sst")) {
            // RocksDB never changes a table, and deletes only the link.
            Files.createSymbolicLink(to, from.toAbsolutePath());
          } else if (unread || (name.matches(MAPPED) && size >= OverlayChannel.MIN_BYTES)) {
            OverlayChannel.writePlaceholder(from, to);
          } else {
            copy(from, to, size);
          }
        });
  }

  private void fill(FileMirror files) throws IOException {
    for (var top : tops.entrySet()) {
      mirror(top.getValue(), top.getKey(), files);
    }
  }

  private Path place(Path part, String name) {
    if (part.startsWith(original.root())) {
      return directory.resolve("store").resolve(original.root().relativize(part));
    }
    tops.put(directory.resolve(name), part);
    return directory.resolve(name);
  }

  /** Returns the path of the original for one of the view. */
  Path originalOf(Path path) {
    var top =
        tops.entrySet().stream()
            .filter(one -> path.startsWith(one.getKey()))
            .findFirst()
            .orElseThrow();
    return top.getValue().resolve(top.getKey().relativize(path));
  }

  /** Returns a path of the view, relative to all that belongs to this store. */
  Path relative(Path path) {
    return directory.relativize(path);
  }

  boolean isChanged() {
    return !removed.isEmpty() || !written.isEmpty();
  }

  void remove(Path path) throws IOException {
    written.removeIf(file -> file.startsWith(path));
    if (Files.exists(originalOf(path), LinkOption.NOFOLLOW_LINKS)
        && removed.stream().noneMatch(path::startsWith)) {
      removed.removeIf(part -> part.startsWith(path));
      removed.add(path);
    }
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      FileTree.delete(path);
    } else {
      Files.deleteIfExists(path);
    }
  }

  /** Makes room for a new file, and returns its path. */
  Path replace(Path file) throws IOException {
    remove(file);
    Files.createDirectories(file.resolveSibling(""));
    written.add(file);
    return file;
  }

  void link(Path file, Path content) throws IOException {
    Path real = content.toRealPath();
    Files.createSymbolicLink(replace(file), real);
  }

  /** Cuts a file, or extends it with zeros. */
  void resize(Path file, long size) throws IOException {
    Path resized = directory.resolve("resized");
    copy(file, resized, size);
    Files.move(resized, replace(file));
  }

  /** Returns the highest folder above a written file that is new or replaced, or else the file. */
  Path newPartWith(Path file) {
    Path part = file;
    for (Path above = file.resolveSibling("");
        !above.equals(directory);
        above = above.resolveSibling("")) {
      if (removed.contains(above) || !Files.exists(originalOf(above))) {
        part = above;
      }
    }
    return part;
  }

  /** Copies the first bytes of a file into a new sparse file. */
  static void copy(Path from, Path to, long size) throws IOException {
    ByteBuffer zeros = ByteBuffer.allocate(Math.clamp(size, 1, NumberedFiles.LARGE));
    ByteBuffer bytes = ByteBuffer.allocate(zeros.capacity());
    try (FileChannel out =
        FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      for (long at = 0; at < size; at += bytes.capacity()) {
        NumberedFiles.fill(
            bytes.clear().limit(Math.clamp(size - at, 0, bytes.capacity())), from, at);
        boolean needed = at + bytes.limit() == size || !bytes.equals(zeros);
        while (needed && bytes.hasRemaining()) {
          out.write(bytes, at + bytes.position());
        }
      }
    }
  }

  private interface FileMirror {
    void make(Path from, Path to) throws IOException;
  }

  private static void mirror(Path from, Path to, FileMirror files) throws IOException {
    if (!Files.exists(from)) {
      return;
    }
    Files.walkFileTree(
        from,
        Set.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
              throws IOException {
            Files.createDirectories(to.resolve(from.relativize(folder)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (!attributes.isOther()) {
              files.make(file, to.resolve(from.relativize(file)));
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (!NumberedFiles.name(file).equals("lost+found")) {
              throw failure;
            }
            Files.createDirectories(to.resolve(from.relativize(file)));
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
