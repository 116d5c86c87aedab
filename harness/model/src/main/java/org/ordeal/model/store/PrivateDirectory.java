package org.ordeal.model.store;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.Secrets;

/**
 * The place where servers that know a secret keep their files while they run. Servers write their
 * settings into their logs, and pipelines publish the store even after {@code kill -9}. So these
 * files reach the store only after their secrets were erased. Without secrets, the place is the
 * directory in the store itself. For one thread.
 */
public final class PrivateDirectory implements Closeable {
  private static final String LOCK = ".lock";

  private final Path path;
  private final Path published;
  private final Secrets secrets;
  private final @Nullable FileChannel lock;
  private final Set<String> borrowed = new HashSet<>();

  private PrivateDirectory(Path path, Path published, Secrets secrets, @Nullable FileChannel lock) {
    this.path = path;
    this.published = published;
    this.secrets = secrets;
    this.lock = lock;
  }

  /**
   * Makes a directory that only its owner can read, and deletes those of killed commands.
   *
   * @param published the directory in the store, which exists
   * @param root a folder outside the store for all private directories
   */
  public static PrivateDirectory open(Path published, Secrets secrets, Path root)
      throws IOException {
    if (secrets.isEmpty()) {
      return new PrivateDirectory(published, published, secrets, null);
    }
    String own = ProcessHandle.current().pid() + "-";
    for (Path other : FileTree.directories(Files.createDirectories(root))) {
      // Closing any channel of a file would release this process's own lock on it.
      if (!String.valueOf(other.getFileName()).startsWith(own)) {
        discardIfAbandoned(other);
      }
    }
    Path path = Files.createTempDirectory(root, own).toAbsolutePath();
    FileChannel lock = FileChannel.open(path.resolve(LOCK + ".new"), CREATE, WRITE);
    lock.lock();
    Files.move(path.resolve(LOCK + ".new"), path.resolve(LOCK));
    return new PrivateDirectory(path, published, secrets, lock);
  }

  private static void discardIfAbandoned(Path directory) {
    try (FileChannel lock = FileChannel.open(directory.resolve(LOCK), WRITE)) {
      if (lock.tryLock() != null) {
        FileTree.discard(directory);
      }
    } catch (IOException beingMadeOrDeleted) {
      // Its owner is at work.
    }
  }

  /** Returns the directory that servers may write into. */
  public Path path() {
    return path;
  }

  /** Lets a folder that gets no secret lie in the store from the start, behind a link. */
  public void share(String folder) throws IOException {
    if (lock != null) {
      Path link = path.resolve(folder);
      Files.createDirectories(link.getParent());
      Files.createSymbolicLink(
          link, Files.createDirectories(published.resolve(folder)).toAbsolutePath());
    }
  }

  /**
   * Copies a folder of the store, if it exists, so that servers continue with its data. The store
   * keeps that folder until {@link #publish} replaces it.
   */
  public void borrow(String folder) throws IOException {
    if (lock != null && Files.isDirectory(published.resolve(folder))) {
      FileTree.copy(
          published.resolve(folder).toRealPath(),
          Files.createDirectory(path.resolve(folder)),
          NOFOLLOW_LINKS);
      borrowed.add(folder);
    }
  }

  /**
   * Erases the secrets in a file or folder, and moves it into the store. Nobody may write it now.
   *
   * @throws IOException if a secret may be left; then nothing is moved
   */
  public void publish(String name) throws IOException {
    if (lock == null || !Files.exists(path.resolve(name))) {
      return;
    }
    secrets.erase(path.resolve(name));
    if (borrowed.remove(name)) {
      FileTree.empty(published.resolve(name).toRealPath()); // else deleted files would come back
    }
    List<Path> all;
    try (Stream<Path> files = Files.walk(path.resolve(name))) {
      all = files.toList();
    }
    for (Path file : all) {
      Path target = published.resolve(path.relativize(file));
      if (Files.isDirectory(file, NOFOLLOW_LINKS)) {
        Files.createDirectories(target);
      } else if (Files.isRegularFile(file, NOFOLLOW_LINKS)) {
        Files.move(file, target, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  /** Publishes every file and folder, as {@link #publish} does. */
  public void publishAll() throws IOException {
    if (lock == null) {
      return;
    }
    Files.createDirectories(published);
    List<String> names;
    try (Stream<Path> entries = Files.list(path)) {
      names = entries.map(entry -> String.valueOf(entry.getFileName())).toList();
    }
    for (String name : names) {
      if (!name.equals(LOCK)) {
        publish(name);
      }
    }
  }

  /** Deletes all that was not published. */
  @Override
  public void close() throws IOException {
    if (lock != null) {
      FileTree.discard(path);
      lock.close();
    }
  }
}
