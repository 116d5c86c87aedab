package org.ordeal.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A release in the jars of {@code org.ordeal:ordeal-distribution}: one with the archive, and one
 * with a Java runtime for each platform. It is unpacked once, and stays until it is not used any
 * more. Safe for concurrent threads and processes.
 */
public final class PackedRelease {

  /** Classifier of the jar with the Java runtime for this machine. */
  public static final String PLATFORM = "linux-" + System.getProperty("os.arch");

  /** Name of the archive in its jar. */
  public static final String ARCHIVE = "/org/ordeal/distribution/ordeal.tar.gz";

  /** Name of the Java runtime in its jar. */
  public static final String RUNTIME = "/org/ordeal/distribution/runtime-" + PLATFORM + ".tar.gz";

  private static final Duration KEPT = Duration.ofDays(7);
  private static final long LOCK_POLL_MILLIS = 100;
  private static final int BUFFER_BYTES = 1 << 16;

  private PackedRelease() {}

  /** Returns the folder in which Ordeal keeps what it can make again. */
  public static Path cache() {
    String caches = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    String home = System.getenv().getOrDefault("HOME", "");
    return caches.isEmpty()
        ? Paths.get(home.isEmpty() ? System.getProperty("user.home") : home, ".cache", "ordeal")
        : Paths.get(caches, "ordeal");
  }

  /**
   * Returns the directory of the unpacked release. Other content gets another directory, also under
   * the same version.
   *
   * @param archive address of {@link #ARCHIVE} in its jar
   * @param runtime address of {@link #RUNTIME} in its jar; null to use a JDK 25 of the machine
   */
  public static synchronized Path unpack(URL archive, @Nullable URL runtime, Path cache)
      throws IOException {
    Path home =
        cache.resolve("release-" + checksum(archive) + (runtime == null ? "" : checksum(runtime)));
    Path guard = Files.createDirectories(cache).resolve("release.lock");
    try (FileChannel file =
        FileChannel.open(guard, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      awaitLock(file); // until it is closed
      if (!Files.exists(home)) {
        Path part = home.resolveSibling("release.part");
        prune(cache, part);
        extract(archive, part);
        if (runtime != null) {
          extract(runtime, part.resolve("runtime"));
        }
        Files.move(part, home, StandardCopyOption.ATOMIC_MOVE);
      }
      Files.setLastModifiedTime(home, FileTime.from(Instant.now()));
    }
    return home;
  }

  private static void awaitLock(FileChannel file) throws IOException {
    FileLock lock = null;
    while (lock == null) {
      try {
        lock = file.lock();
      } catch (OverlappingFileLockException heldByAnotherClassLoader) {
        try {
          Thread.sleep(LOCK_POLL_MILLIS);
        } catch (InterruptedException e) {
          throw interrupted();
        }
      }
    }
  }

  private static JarURLConnection open(URL entry) throws IOException {
    JarURLConnection connection = (JarURLConnection) entry.openConnection();
    connection.setUseCaches(false);
    return connection;
  }

  private static String checksum(URL entry) throws IOException {
    JarURLConnection connection = open(entry);
    try (JarFile jar = connection.getJarFile()) {
      return String.format("%08x", jar.getEntry(connection.getEntryName()).getCrc());
    }
  }

  /** Deletes unused releases. Each is renamed first, so that no half of one keeps its name. */
  private static void prune(Path cache, Path part) throws IOException {
    delete(part);
    FileTime oldest = FileTime.from(Instant.now().minus(KEPT));
    try (DirectoryStream<Path> releases = Files.newDirectoryStream(cache, "release-*")) {
      for (Path release : releases) {
        if (Files.getLastModifiedTime(release).compareTo(oldest) < 0) {
          delete(Files.move(release, part));
        }
      }
    }
  }

  /** Deletes a folder with all that is in it, if it exists. Follows no link. */
  public static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toArray(Path[]::new)) {
          Files.delete(file);
        }
      }
    }
  }

  /** The program keeps the files' modes, which no class of the JDK reads from an archive. */
  private static void extract(URL entry, Path directory) throws IOException {
    Process tar =
        new ProcessBuilder("tar", "-xzo", "--strip-components=1")
            .directory(Files.createDirectories(directory).toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (OutputStream input = tar.getOutputStream();
        InputStream content = open(entry).getInputStream()) {
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int length = content.read(buffer); length >= 0; length = content.read(buffer)) {
        input.write(buffer, 0, length);
      }
    }
    try {
      if (tar.waitFor() != 0) {
        throw new IOException("tar could not unpack Ordeal into " + directory);
      }
    } catch (InterruptedException e) {
      tar.destroy();
      throw interrupted();
    }
  }

  private static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("Interrupted while Ordeal was unpacked.");
  }
}
