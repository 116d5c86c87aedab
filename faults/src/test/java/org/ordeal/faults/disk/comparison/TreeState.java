package org.ordeal.faults.disk.comparison;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.faults.disk.libc.FileStat;
import org.ordeal.faults.disk.libc.PathBytes;
import org.ordeal.faults.disk.libc.PathCalls;

/**
 * All that a directory holds, a line for each name: kind, mode, links, size, content in runs of
 * equal bytes, extended attributes, and times that were set.
 */
record TreeState(SortedMap<String, String> lines) {
  private static final String OF_THE_FILE_SYSTEM = "lost+found";
  private static final int TYPE = 0170000;
  private static final int DIRECTORY = 0040000;
  private static final int SYMLINK = 0120000;
  private static final Pattern RUN = Pattern.compile("(\\w)\\*([0-9]+)");
  private static final int MAX_RUNS = 12;

  /** Times before this were set by a case, later ones are the clock's. */
  private static final long CLOCK_SECONDS = 1_000_000_000L;

  static TreeState of(Path root) throws IOException {
    SortedMap<String, String> lines = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : (Iterable<Path>) paths::iterator) {
        String name = root.relativize(path).toString();
        if (!name.isEmpty() && !name.equals(OF_THE_FILE_SYSTEM)) {
          lines.put(name, describe(path));
        }
      }
    }
    return new TreeState(lines);
  }

  /** Deletes everything below a directory. */
  static void wipe(Path root) throws IOException {
    List<Path> all;
    try (Stream<Path> paths = Files.walk(root)) {
      all = paths.filter(p -> !p.equals(root) && !p.endsWith(OF_THE_FILE_SYSTEM)).toList();
    }
    for (Path path : all.reversed()) {
      Files.delete(path);
    }
  }

  private static String describe(Path path) throws IOException {
    String bytes = PathBytes.bytesOf(path.toString());
    FileStat stat = PathCalls.lstat(bytes);
    int type = stat.mode() & TYPE;
    if (type == SYMLINK) {
      return "-> " + PathCalls.readlink(bytes);
    }
    StringBuilder line = new StringBuilder(Integer.toOctalString(stat.mode() & 07777));
    if (type == DIRECTORY) {
      line.insert(0, "directory ");
    } else {
      line.append(stat.nlink() > 1 ? ", " + stat.nlink() + " names, " : ", ");
      line.append(runs(Files.readAllBytes(path)));
      long seconds = stat.mtime() / 1_000_000_000L;
      line.append(seconds < CLOCK_SECONDS ? ", time " + seconds : "");
    }
    for (String name : PathCalls.listXattr(bytes)) {
      if (name.startsWith("user.")) {
        line.append(", attribute ")
            .append(new String(PathCalls.getXattr(bytes, name), StandardCharsets.UTF_8));
      }
    }
    return line.toString();
  }

  private static String runs(byte[] content) {
    StringBuilder runs = new StringBuilder(content.length == 0 ? "empty" : "");
    int count = 0;
    for (int from = 0; from < content.length; count++) {
      int to = from;
      while (to < content.length && content[to] == content[from]) {
        to++;
      }
      if (count == MAX_RUNS) {
        return runs.append(" ...").toString();
      }
      runs.append(runs.isEmpty() ? "" : " ");
      runs.append(content[from] == 0 ? "0" : String.valueOf((char) content[from]));
      runs.append('*').append(to - from);
      from = to;
    }
    return runs.toString();
  }

  /**
   * Returns the content that a line describes, a character for each byte; none if it is no file.
   */
  static String content(String line) {
    StringBuilder content = new StringBuilder();
    Matcher run = RUN.matcher(line);
    while (run.find()) {
      content.repeat(run.group(1).charAt(0), Integer.parseInt(run.group(2)));
    }
    return content.toString();
  }

  /** Returns a line without its content. */
  static String attributes(String line) {
    return RUN.matcher(line).replaceAll("").replace("empty", "").replaceAll(" +", " ");
  }

  /** Returns what is at a name, or {@code absent}. */
  String at(String name) {
    return lines.getOrDefault(name, "absent");
  }

  /** Names at which two states differ. */
  List<String> differences(TreeState other) {
    return Stream.of(lines, other.lines)
        .map(Map::keySet)
        .flatMap(java.util.Set::stream)
        .distinct()
        .sorted()
        .filter(name -> !at(name).equals(other.at(name)))
        .toList();
  }
}
