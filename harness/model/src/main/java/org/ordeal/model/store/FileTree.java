package org.ordeal.model.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** Lists, copies, syncs and deletes directory trees. */
public final class FileTree {

  private FileTree() {}

  /** Deletes a directory with all that is in it, links not followed; nothing where it is not. */
  public static void delete(Path root) throws IOException {
    if (Files.exists(root)) {
      long ignored = empty(root);
      Files.deleteIfExists(root);
    }
  }

  /**
   * Deletes all that is in a directory, links not followed, and leaves the directory.
   *
   * @return how many files were deleted, directories not counted
   */
  public static long empty(Path root) throws IOException {
    long files = 0;
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.skip(1).toList().reversed()) {
        files += Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) ? 0 : 1;
        Files.deleteIfExists(path);
      }
    }
    return files;
  }

  /** Deletes as much of a tree as can be deleted; for files that nobody needs. */
  public static void discard(Path root) {
    try (Stream<Path> all = Files.walk(root)) {
      all.toList().reversed().forEach(file -> file.toFile().delete());
    } catch (IOException | UncheckedIOException absentOrInUse) {
      // The rest stays.
    }
  }

  /** Copies all that is in a directory into another, which exists and is empty. */
  public static void copy(Path from, Path to, LinkOption... options) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), options);
      }
    }
  }

  /**
   * Replaces a file atomically, makes the directories above it, and returns it. Safe for concurrent
   * commands. Only its owner can read the file.
   */
  public static Path replace(Path file, byte[] bytes) throws IOException {
    Path draft = Files.createTempFile(Files.createDirectories(file.getParent()), "draft", null);
    try {
      return Files.move(Files.write(draft, bytes), file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** Fills a directory that is to be cached. */
  public interface Maker {
    /** Works in an empty directory, and returns that directory or one below it. */
    Path make(Path scratch) throws IOException;
  }

  /**
   * Returns a directory, which is made unless it exists. It appears whole or not at all. Safe for
   * concurrent commands: the first to finish wins.
   */
  public static Path cached(Path directory, Maker maker) throws IOException {
    if (!Files.exists(directory)) {
      Path scratch = Files.createTempDirectory(Files.createDirectories(directory.getParent()), "");
      try {
        Files.move(maker.make(scratch), directory, StandardCopyOption.ATOMIC_MOVE);
      } catch (FileSystemException perhapsTooLate) {
        if (!Files.exists(directory)) {
          throw perhapsTooLate;
        }
      } finally {
        delete(scratch);
      }
    }
    return directory;
  }

  /** Returns the regular files below a directory, in any order; for a file, that file. */
  public static List<Path> files(Path root, FileVisitOption... options) throws IOException {
    try (Stream<Path> all = Files.walk(root, options)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  /** Makes a file durable, or a directory with all that is in it; nothing where it is not. */
  public static void sync(Path root) throws IOException {
    try (Stream<Path> all = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
      for (Path path : all.toList()) {
        try (FileChannel channel = FileChannel.open(path)) {
          channel.force(true);
        }
      }
    }
  }

  /** Returns the directories in a directory, in any order, links not followed. */
  public static List<Path> directories(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS)).toList();
    }
  }
}
