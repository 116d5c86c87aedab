package org.ordeal.reports.timeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.NodeKind;
import org.ordeal.reports.timeline.LogSelection.LogLine;

/**
 * The logs and thread dumps of one server, in the run's time. Memory and result are bounded
 * whatever the logs hold.
 *
 * <p>A report is passed on to other people. So this class follows no link, and reads no file from
 * which the run has not erased the secrets: compressed logs, and the output of a user's program.
 */
public final class NodeLogs {
  /** For the lines of all servers together. */
  private static final int MAX_CHARACTERS = 4_000_000;

  private static final int MAX_LINE_BYTES = 700;
  private static final int MAX_TRACE_CHARACTERS = 2_000;
  private static final int MAX_DUMP_CHARACTERS = 600_000;
  private static final long MAX_FILE_BYTES = 256L << 20;
  private static final int SECONDS_END = "2026-12-31 23:59:59".length();

  private static final long ZONE_STEP_MILLIS = 30 * 60_000;

  private static final Pattern STAMP =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d:\\d\\d)([.,]\\d{3})?(Z|[+-]\\d\\d:\\d\\d)? ");
  private static final Pattern STATISTICS = Pattern.compile("(watermark|stats|.*_traffic)\\..*");

  /**
   * Apache prints its settings at each start, a proxy as JSON, and later each that changes. A
   * fork's may hold secrets under any name.
   */
  private static final Pattern SETTING =
      Pattern.compile(
          "INFO (main - [^\\s=\\[]+ ?=|\\S+ - (Current configuration|Replace, key|updateBrokerConfig, new))");

  private final Path directory;
  private final long startMillis;
  private final LogSelection selection;
  private final List<String> unread = new ArrayList<>();
  private final StringBuilder dumps = new StringBuilder();
  private final StringBuilder untimed = new StringBuilder();
  private final StringBuilder trace = new StringBuilder();
  private @Nullable LogLine entry;
  private boolean inDump;
  private boolean wholeSeconds;
  private String second = "";
  private long secondMillis;
  private @Nullable Long zoneMillis;

  private NodeLogs(Path directory, Instant start, LogSelection selection) {
    this.directory = directory;
    this.startMillis = start.toEpochMilli();
    this.selection = selection;
  }

  /**
   * Returns the logs of each server of a run as plain data, which names what could not be read.
   *
   * @param focusSeconds seconds of the run whose lines are preferred
   */
  public static List<Map<String, Object>> read(Path run, Instant start, Set<Long> focusSeconds)
      throws IOException {
    List<Path> nodes =
        children(run.resolve("nodes")).stream()
            .filter(node -> Files.isDirectory(node) && !NodeKind.CLIENT.names(name(node)))
            .toList();
    int share = MAX_CHARACTERS / Math.max(1, nodes.size());
    return nodes.parallelStream()
        .map(node -> new NodeLogs(node, start, new LogSelection(focusSeconds, share)).data())
        .toList();
  }

  private Map<String, Object> data() {
    visit(directory);
    var files = selection.lines();
    var console = Map.of("dumps", dumps.toString(), "untimed", untimed.toString());
    var gaps = Map.of("total", selection.offered(), "unread", unread, "wholeSeconds", wholeSeconds);
    return Map.of("node", name(directory), "files", files, "console", console, "gaps", gaps);
  }

  private static List<Path> children(Path path) throws IOException {
    try (Stream<Path> all =
        Files.isDirectory(path, NOFOLLOW_LINKS) ? Files.list(path) : Stream.empty()) {
      return all.filter(child -> !STATISTICS.matcher(name(child)).matches()).sorted().toList();
    }
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private void visit(Path path) {
    String file = directory.relativize(path).toString();
    try {
      if (file.endsWith(".log") && Files.isRegularFile(path, NOFOLLOW_LINKS)) {
        scan(path, file);
      } else if (file.endsWith(".log.gz")) {
        unread.add(file);
      } else if (file.isEmpty() || file.startsWith("logs")) {
        children(path).forEach(this::visit);
      }
    } catch (IOException | UncheckedIOException e) {
      unread.add(file);
    }
    endEntry();
  }

  /** Cuts each line while it is read: a line can have any length. */
  private void scan(Path path, String file) throws IOException {
    byte[] buffer = new byte[1 << 16];
    byte[] line = new byte[MAX_LINE_BYTES];
    int length = 0;
    long number = 1;
    long total = 0;
    second = "";
    inDump = false;
    try (InputStream in = Files.newInputStream(path)) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        for (int i = 0; i < count; i++) {
          if (buffer[i] == '\n') {
            String text = new String(line, 0, length, UTF_8);
            take(file, number++, length == line.length ? text + "\u2026" : text);
            length = 0;
          } else if (length < line.length) {
            line[length++] = buffer[i];
          }
        }
        total += count;
        if (total > MAX_FILE_BYTES) {
          unread.add(file + " from line " + number);
          break;
        }
      }
    }
    take(file, number, new String(line, 0, length, UTF_8));
  }

  private void take(String file, long number, String line) {
    if (isStamped(line)) {
      endEntry();
      int end = line.indexOf(' ', SECONDS_END);
      long millis = 0;
      for (int i = SECONDS_END + 1; i < end && Character.isDigit(line.charAt(i)); i++) {
        millis = 10 * millis + line.charAt(i) - '0';
      }
      entry = new LogLine(secondMillis + millis, file, number, line.substring(end + 1));
    } else if (inDump || line.startsWith("Full thread dump")) {
      endEntry();
      inDump = !line.startsWith("JNI global ref");
      append(dumps, line, MAX_DUMP_CHARACTERS);
    } else {
      append(
          entry == null ? untimed : trace, line, (entry == null ? 10 : 1) * MAX_TRACE_CHARACTERS);
    }
  }

  /** Parses a time stamp only when its second is new, since parsing is slow. */
  private boolean isStamped(String line) {
    if (line.regionMatches(0, second, 0, SECONDS_END)) {
      return line.indexOf(' ', SECONDS_END) > 0;
    }
    Matcher stamp = line.startsWith("2") ? STAMP.matcher(line) : null;
    if (stamp == null || !stamp.lookingAt()) {
      return false;
    }
    try {
      String zone = Objects.requireNonNullElse(stamp.group(4), NodeKind.LOG_ZONE);
      Instant time = Instant.parse(stamp.group(1) + "T" + stamp.group(2) + zone);
      secondMillis = time.toEpochMilli() - startMillis;
      if (stamp.group(4) == null) {
        // A first line long before the run is of a zone further west, as in older runs of 4.x.
        zoneMillis =
            Objects.requireNonNullElse(
                zoneMillis,
                Math.min(0, Math.round((double) secondMillis / ZONE_STEP_MILLIS))
                    * ZONE_STEP_MILLIS);
        secondMillis -= zoneMillis;
      }
      second = line;
      wholeSeconds |= stamp.group(3) == null;
      return true;
    } catch (DateTimeParseException notATime) {
      return false;
    }
  }

  /** Appends a line while there is room. The cause at the end of a stack trace gets more room. */
  private static void append(StringBuilder text, String line, int max) {
    if (!line.isBlank() && text.length() < (line.startsWith("Caused by") ? 2 * max : max)) {
      text.append('\n').append(line).append(text.length() < max ? "" : "\n\u2026 (cut)");
    }
  }

  private void endEntry() {
    if (entry != null && !SETTING.matcher(entry.text()).lookingAt()) {
      selection.offer(
          trace.isEmpty()
              ? entry
              : new LogLine(entry.millis(), entry.file(), entry.number(), entry.text() + trace));
    }
    entry = null;
    trace.setLength(0);
  }
}
