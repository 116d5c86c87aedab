package org.ordeal.lint.deployment;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.model.failure.UsageException;

/**
 * The files below a folder that may be a configuration. Immutable.
 *
 * @param files sorted by path
 * @param others the files that cannot be a configuration, and links to folders or to nothing
 * @param closed the folders that the user may not read, such as the data of containers
 */
public record FolderListing(List<Path> files, List<Path> others, List<Path> closed) {

  /** Suffixes that templates append to the name of their file. */
  static final String TEMPLATE = "\\.(j2|erb|tpl|tmpl|template)";

  static final String PLAIN = ".*\\.(conf|properties)";

  static final String KNOWN = ".*\\.(conf|properties|json|(?i:ya?ml)|sh)(" + TEMPLATE + ")?";
  private static final Pattern BROKER_KEY =
      Pattern.compile(
          "(?m)^[^!-~\\n]*+(broker(Name|Id|Role|ClusterName|IP1)|flushDiskType|(dLeger|storePath)\\w+) *[=:]");

  public FolderListing {
    files = files.stream().sorted().toList();
    others = List.copyOf(others);
    closed = closed.stream().sorted().toList();
  }

  /**
   * Lists a folder and those below it, without following links to folders.
   *
   * @throws UsageException if the folder itself cannot be read
   */
  public static FolderListing of(Path folder, Predicate<Path> readable) {
    List<Path> entries;
    try (Stream<Path> listed = Files.list(folder)) {
      entries = listed.toList();
    } catch (IOException | UncheckedIOException e) {
      throw new UsageException("Cannot read %s: %s.".formatted(folder, e.getMessage()), e);
    }
    List<Path> files = new ArrayList<>();
    List<Path> others = new ArrayList<>();
    List<Path> closed = new ArrayList<>();
    for (Path entry : entries) {
      if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
        if (Files.isRegularFile(entry)
            && (entry.toString().matches(KNOWN) || hasBrokerKeys(entry))) {
          files.add(entry);
        } else {
          others.add(entry);
        }
      } else if (readable.test(entry)) {
        FolderListing below = of(entry, readable);
        files.addAll(below.files);
        others.addAll(below.others);
        closed.addAll(below.closed);
      } else {
        closed.add(entry);
      }
    }
    return new FolderListing(files, others, closed);
  }

  static boolean hasBrokerKeys(Path file) {
    try (var in = Files.newInputStream(file)) {
      String start = new String(in.readNBytes(1 << 16), StandardCharsets.ISO_8859_1);
      return !file.toString().endsWith(".md")
          && !start.contains("\0")
          && BROKER_KEY.matcher(start).find();
    } catch (IOException unreadable) {
      return false; // such as the data of a container
    }
  }

  /** Returns whether this user may list a folder and open its files. */
  public static boolean isOpen(Path folder) {
    return Files.isReadable(folder) && Files.isExecutable(folder);
  }

  /** Returns a sentence on the closed folders; none where all can be read. */
  public List<String> unread() {
    String names = closed.stream().map(Path::toString).collect(joining(", "));
    return closed.isEmpty()
        ? List.of()
        : List.of("You may not read %s; no broker's file is assumed to be there.".formatted(names));
  }
}
