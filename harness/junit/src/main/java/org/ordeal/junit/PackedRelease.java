package org.ordeal.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * The archive of a release in a jar of the class path, which {@code org.ordeal:ordeal-distribution}
 * is. It is unpacked once and stays in the user's cache, beside the caches of its launcher.
 */
final class PackedRelease {

  /** Name of the archive in the jar. */
  static final String RESOURCE = "/org/ordeal/distribution/ordeal.tar.gz";

  private PackedRelease() {}

  /** Returns the folder in which Ordeal keeps what it can make again. */
  static Path cache() {
    String told = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    String home = System.getenv().getOrDefault("HOME", "");
    Path caches =
        told.isBlank()
            ? Path.of(home.isBlank() ? System.getProperty("user.home") : home, ".cache")
            : Path.of(told);
    return caches.resolve("ordeal");
  }

  /**
   * Returns the directory of the unpacked release. Other content gets another directory, also under
   * the same version.
   *
   * @param archive address of the archive in its jar
   */
  static synchronized Path unpack(URL archive, Path cache) throws IOException {
    JarURLConnection connection = (JarURLConnection) archive.openConnection();
    connection.setUseCaches(false);
    try (JarFile jar = connection.getJarFile()) {
      JarEntry entry = connection.getJarEntry();
      Path home = cache.resolve("release-%08x".formatted(entry.getCrc()));
      if (!Files.exists(home)) {
        Files.createDirectories(cache);
        unpack(jar, entry, home);
      }
      return home;
    }
  }

  private static void unpack(JarFile jar, JarEntry entry, Path home) throws IOException {
    Path guard = home.resolveSibling("release.lock");
    try (FileChannel file =
            FileChannel.open(guard, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        InputStream content = jar.getInputStream(entry)) {
      file.lock(); // until it is closed
      if (!Files.exists(home)) { // else another JVM was faster
        Path part = Files.createDirectories(home.resolveSibling(home.getFileName() + ".part"));
        extract(content, part);
        Files.move(part, home, StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  /** The program keeps the files' modes, which no class of the JDK reads from an archive. */
  private static void extract(InputStream content, Path directory) throws IOException {
    Process tar =
        new ProcessBuilder("tar", "-xz", "--strip-components=1")
            .directory(directory.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (OutputStream input = tar.getOutputStream()) {
      content.transferTo(input);
    }
    if (tar.onExit().join().exitValue() != 0) {
      throw new IOException("tar could not unpack Ordeal into " + directory);
    }
  }
}
