package org.ordeal.kubernetes.job;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** The ZIP files in which files travel to and from a pod. */
final class Archives {

  private Archives() {}

  /**
   * Returns the files of a store by their relative names, without links and the nodes' own stores.
   * Names are visited in order.
   *
   * @param finishedOnly whether to leave out runs that have no results yet
   */
  static Map<String, Path> list(Path store, boolean finishedOnly) throws IOException {
    Map<String, Path> files = new LinkedHashMap<>();
    list(store, "", finishedOnly, files);
    return files;
  }

  private static void list(Path folder, String prefix, boolean finishedOnly, Map<String, Path> into)
      throws IOException {
    boolean unfinished =
        Files.isDirectory(folder.resolve("nodes")) && !Files.exists(folder.resolve("results.json"));
    if ((finishedOnly && unfinished)
        || prefix.matches("(.*/)?nodes/[^/]+/[^/]*(store|disk)[^/]*/")) {
      return;
    }
    List<Path> children;
    try (Stream<Path> listed = Files.list(folder)) {
      children = listed.sorted().toList();
    } catch (NoSuchFileException gone) {
      return;
    }
    for (Path child : children) {
      String name = String.valueOf(child.getFileName());
      if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
        list(child, prefix + name + "/", finishedOnly, into);
      } else if (Files.isRegularFile(child, LinkOption.NOFOLLOW_LINKS) && !name.startsWith(".")) {
        into.put(prefix + name, child);
      }
    }
  }

  /** Writes files under the given names, but those that are gone. */
  static void pack(Map<String, Path> files, Path archive) throws IOException {
    try (OutputStream out = Files.newOutputStream(archive);
        ZipOutputStream zip = new ZipOutputStream(out)) {
      for (Map.Entry<String, Path> file : files.entrySet()) {
        try (InputStream in = Files.newInputStream(file.getValue())) {
          zip.setLevel(
              file.getKey().endsWith(".jar") ? Deflater.NO_COMPRESSION : Deflater.BEST_SPEED);
          zip.putNextEntry(new ZipEntry(file.getKey()));
          in.transferTo(zip);
        } catch (NoSuchFileException gone) {
          // A temporary file that has been renamed since.
        }
      }
    }
  }

  /**
   * Unpacks an archive, last file first.
   *
   * @throws IOException also where it is incomplete, or names a file outside the folder
   */
  static void unpack(Path archive, Path folder) throws IOException {
    Path root = folder.toAbsolutePath().normalize();
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries()).reversed()) {
        Path file = root.resolve(entry.getName()).normalize();
        if (!file.startsWith(root) || file.equals(root)) {
          throw new IOException("%s lies outside %s".formatted(entry.getName(), root));
        }
        Files.createDirectories(file.getParent());
        Path beside = file.resolveSibling(".unpacking");
        try (InputStream in = zip.getInputStream(entry)) {
          Files.copy(in, beside, StandardCopyOption.REPLACE_EXISTING);
        }
        Files.move(beside, file, StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }
}
