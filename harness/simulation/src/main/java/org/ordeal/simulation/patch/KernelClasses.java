package org.ordeal.simulation.patch;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The classes of this module as they were compiled. */
public final class KernelClasses {

  /** The packages that become a part of {@code java.base}. */
  static final List<String> PACKAGES =
      Stream.of("kernel", "net", "files", "hooks").map("org/ordeal/simulation/"::concat).toList();

  private static final int ADDED_STACK_SLOTS = 6;

  private KernelClasses() {}

  /** Returns the files of all classes of this module, by their names. */
  static SortedMap<String, byte[]> files() {
    Path source =
        Path.of(
            URI.create(Hook.class.getProtectionDomain().getCodeSource().getLocation().toString()));
    try {
      return Files.isDirectory(source) ? inDirectory(source) : inJar(source);
    } catch (IOException unreadable) {
      throw new UncheckedIOException("The simulation cannot read its own classes.", unreadable);
    }
  }

  private static boolean isOwnClass(String name) {
    return name.startsWith("org/ordeal/simulation/") && name.endsWith(".class");
  }

  private static SortedMap<String, byte[]> inDirectory(Path directory) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.toList()) {
        String name = directory.relativize(file).toString();
        if (isOwnClass(name)) {
          files.put(name, Files.readAllBytes(file));
        }
      }
    }
    return files;
  }

  private static SortedMap<String, byte[]> inJar(Path jar) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (isOwnClass(entry.getName())) {
          try (InputStream in = zip.getInputStream(entry)) {
            files.put(entry.getName(), in.readAllBytes());
          }
        }
      }
    }
    return files;
  }

  /** Returns the classes that become a part of {@code java.base}. */
  public static List<ClassNode> read() {
    return files().entrySet().stream()
        .filter(file -> PACKAGES.stream().anyMatch(file.getKey()::startsWith))
        .map(file -> parse(file.getValue()))
        .toList();
  }

  /** Parses a class without its stack maps: a simulating JVM does not verify classes. */
  public static ClassNode parse(byte[] file) {
    ClassNode type = new ClassNode();
    new ClassReader(file).accept(type, ClassReader.SKIP_FRAMES);
    return type;
  }

  /**
   * Writes a class that was parsed by {@link #parse}. ASM cannot compute the size of a stack
   * without the maps, so each method gets more than any rewriting adds.
   */
  public static byte[] write(ClassNode type) {
    for (MethodNode method : type.methods) {
      int parameters = Type.getArgumentsAndReturnSizes(method.desc) >> 2;
      method.maxStack = Math.max(method.maxStack, parameters) + ADDED_STACK_SLOTS;
      method.maxLocals = Math.max(method.maxLocals, parameters);
    }
    ClassWriter writer = new ClassWriter(0);
    type.accept(writer);
    return writer.toByteArray();
  }
}
