package org.ordeal.cluster.systems;

import com.google.common.collect.Multimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.apache.commons.lang3.function.Failable;
import org.ordeal.model.store.FileTree;

/** Identity of a build: a digest over names and bytes of its files. */
public final class Digests {

  private static final String UNKNOWN = "unknown-";

  private Digests() {}

  /**
   * Returns the digest of a build whose files are not known. It equals no other, so that no result
   * is taken for one of the same build.
   */
  static String unknown() {
    return UNKNOWN + UUID.randomUUID();
  }

  /** Returns whether a digest stands for the files of a build. */
  public static boolean identifies(String digest) {
    return !digest.isEmpty() && !digest.startsWith(UNKNOWN);
  }

  /**
   * Returns the SHA-256 over the SHA-256 and the name of each file, in order of name; files of one
   * name in order of the class path. A directory on a class path counts with all files below it,
   * also behind links. Files are read again only after one of them has changed.
   */
  public static String of(List<Path> classPath) {
    return of(classPath, "");
  }

  /** Returns the digest of files and of a text, such as the command that starts them. */
  static String of(List<Path> classPath, String text) {
    Multimap<String, Path> files = MultimapBuilder.treeKeys().arrayListValues().build();
    try {
      for (Path entry : classPath) {
        if (Files.isDirectory(entry)) {
          FileTree.files(entry, FileVisitOption.FOLLOW_LINKS)
              .forEach(file -> files.put(entry.relativize(file).toString(), file));
        } else {
          files.put(String.valueOf(entry.getFileName()), entry);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("The files of a class path could not be read.", e);
    }
    List<Path> all = List.copyOf(files.values());
    String question = "digest " + text + classPath.stream().map(Path::toAbsolutePath).toList();
    return FileCache.ofUser().answer(question, _ -> all, () -> ofFiles(files, text));
  }

  private static String ofFiles(Multimap<String, Path> files, String text) {
    StringBuilder lines = new StringBuilder(text);
    files.forEach((name, file) -> lines.append(digest(file) + "  " + name + "\n"));
    return ofText(lines.toString());
  }

  /** Returns the SHA-256 of a text in UTF-8, in hexadecimal. */
  public static String ofText(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
  }

  /**
   * Returns the digest of a whole class path, such as the harness's own. Missing entries are
   * skipped. The result does not depend on where the build is installed.
   */
  public static String ofClassPath(String classPath) {
    return of(
        Arrays.stream(classPath.split(File.pathSeparator))
            .filter(entry -> !entry.isEmpty())
            .map(Path::of)
            .filter(Files::exists)
            .toList());
  }

  private static String digest(Path file) {
    return Failable.get(() -> MoreFiles.asByteSource(file).hash(Hashing.sha256())).toString();
  }
}
