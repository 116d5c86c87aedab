package org.ordeal.cluster.image;

import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.UUID;
import org.ordeal.model.store.FileTree;

/**
 * Collects the files of one layer for Jib. Paths in the image are absolute. Jib writes neither
 * symbolic links nor the sticky bit: a link becomes a copy of its target. Not thread-safe.
 */
final class Layer {
  private final FileEntriesLayer.Builder entries = FileEntriesLayer.builder();
  private final Path cache;

  /** Creates an empty layer that keeps its texts in the given directory. */
  Layer(Path cache) {
    this.cache = cache;
  }

  /** Adds a file with the given text. */
  Layer text(String path, String text) throws IOException {
    return file(path, stored(text.getBytes(StandardCharsets.UTF_8), cache));
  }

  /** Adds a file with the given text that everybody can run. */
  Layer script(String path, String text) throws IOException {
    return add(path, stored(text.getBytes(StandardCharsets.UTF_8), cache), "755", "");
  }

  /** Adds a copy of a file, which everybody can read and, if the source allows it, run. */
  Layer file(String path, Path source) {
    return add(path, source, Files.isExecutable(source) ? "755" : "644", "");
  }

  /** Adds copies of all files below a directory; if the source is a file, of that file. */
  Layer tree(String path, Path source) throws IOException {
    FileTree.files(source, FileVisitOption.FOLLOW_LINKS)
        .forEach(file -> file(path + "/" + source.relativize(file), file));
    return this;
  }

  /** Adds shared libraries of this machine, where the loader of an image finds them. */
  Layer libraries(Collection<Path> libraries) throws IOException {
    SharedLibraries.placed(libraries).forEach((path, library) -> file(path.toString(), library));
    return this;
  }

  /** Adds an empty directory; the mode is octal. */
  Layer directory(String path, String mode, String owner) {
    // Jib asks the source only whether it is a directory.
    return add(path, Path.of("/"), mode, owner);
  }

  private Layer add(String path, Path source, String mode, String owner) {
    entries.addEntry(
        source,
        AbsoluteUnixPath.get(path),
        FilePermissions.fromOctalString(mode),
        FileEntriesLayer.DEFAULT_MODIFICATION_TIME,
        owner);
    return this;
  }

  /** Returns the layer as Jib takes it. */
  FileEntriesLayer entries() {
    return entries.build();
  }

  /** Returns a file in the cache with these bytes, which never changes: Jib reads only files. */
  static Path stored(byte[] bytes, Path cache) throws IOException {
    Path file = cache.resolve("files", UUID.nameUUIDFromBytes(bytes).toString());
    return Files.exists(file) ? file : FileTree.replace(file, bytes);
  }
}
