package org.ordeal.cluster.systems;

import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.ordeal.model.store.FileTree;

/** Writes the jars that the harness adds to a server's class path. Safe for concurrent commands. */
public final class ClassJar {
  /** Position of the low byte of the major version in a class file. */
  private static final int MAJOR_VERSION_OFFSET = 7;

  private ClassJar() {}

  /** Returns the file name and the bytes of one class of the harness. */
  public static Map<String, byte[]> own(String className) throws IOException {
    String name = className.replace('.', '/') + ".class";
    return Map.of(name, Resources.toByteArray(Resources.getResource(ClassJar.class, "/" + name)));
  }

  /** Returns {@link #own}, marked as a class of Java 8. The class must need nothing newer. */
  static Map<String, byte[]> forJava8(String className) throws IOException {
    Map<String, byte[]> files = own(className);
    files.values().forEach(file -> file[MAJOR_VERSION_OFFSET] = (byte) ClassFile.JAVA_8_VERSION);
    return files;
  }

  /**
   * Returns a jar in a directory, named by its classes. An existing jar is not touched, so that its
   * {@link AotCache} stays valid.
   */
  public static Path cached(Path directory, Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(bytes)) {
      for (var file : files.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTime(0);
        out.putNextEntry(entry);
        out.write(file.getValue());
      }
    }
    Path jar = directory.resolve(Hashing.sha256().hashBytes(bytes.toByteArray()) + ".jar");
    return Files.exists(jar) ? jar : FileTree.replace(jar, bytes.toByteArray());
  }
}
