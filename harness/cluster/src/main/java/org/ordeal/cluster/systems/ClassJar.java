package org.ordeal.cluster.systems;

import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the jars that the harness adds to a server's class path. Safe for concurrent commands. */
final class ClassJar {
  private ClassJar() {}

  /** Returns the file name and the bytes of one class of the harness. */
  static Map<String, byte[]> own(String className) throws IOException {
    String name = className.replace('.', '/') + ".class";
    return Map.of(name, Resources.toByteArray(Resources.getResource(ClassJar.class, "/" + name)));
  }

  /**
   * Returns a jar in a directory, named by its classes. An existing jar is not touched, so that its
   * {@link AotCache} stays valid.
   */
  static Path cached(Path directory, Map<String, byte[]> files) throws IOException {
    var digest = Hashing.sha256().newHasher();
    files.values().forEach(digest::putBytes);
    Path jar = Files.createDirectories(directory).resolve(digest.hash() + ".jar");
    return Files.exists(jar) ? jar : write(jar, files);
  }

  /** Replaces a jar atomically, and returns it. */
  static Path write(Path jar, Map<String, byte[]> files) throws IOException {
    Path draft = Files.createTempFile(jar.getParent(), "draft", null);
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(draft))) {
      for (var file : files.entrySet()) {
        out.putNextEntry(new ZipEntry(file.getKey()));
        out.write(file.getValue());
      }
    }
    return Files.move(draft, jar, StandardCopyOption.ATOMIC_MOVE);
  }
}
