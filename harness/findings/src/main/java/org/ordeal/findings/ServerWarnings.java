package org.ordeal.findings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Results.LoggedWarning;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.LogFiles;

/**
 * The warnings and errors in the logs of a run's servers, by kind. Lines are of one kind if they
 * differ only in their numbers. Times are whole seconds since the start of the run, since many logs
 * have no finer ones. Does not change once it is read.
 */
final class ServerWarnings {

  /** The most kinds that a failure shows. */
  static final int MAX_SHOWN = 8;

  private static final int MAX_KINDS = 5_000;
  private static final int MAX_CHARACTERS = 160;

  /** The start of a line whose letters decide its kind; an id or a key may follow. */
  private static final int KIND_CHARACTERS = 50;

  private static final Pattern ENTRY =
      Pattern.compile(
          "(?<day>\\d{4}-\\d\\d-\\d\\d)[T ](?<time>\\d\\d:\\d\\d:\\d\\d)(?:[.,]\\d{3})?"
              + "(?<zone>Z|[+-]\\d\\d:\\d\\d)? (?<level>WARN|ERROR) +(?:.{0,150}? - )?");
  private static final Pattern EXCEPTION =
      Pattern.compile("(?:[a-z]\\w*\\.)+(?=\\w*(?:Exception|Error)\\b)");
  private static final Pattern NUMBER = Pattern.compile("-?\\p{XDigit}*\\d\\p{XDigit}*");
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

  /** Lines that any fault causes, because a peer does not answer. */
  private static final Pattern OF_CONNECTIONS =
      Pattern.compile(
          "(?i)connect|channel|netty|time ?out|timed out|Remoting\\w*Exception|invokeSync");

  /** One kind of line. Its example is the earliest line. */
  private static final class WarningKind {
    String example = "";
    long firstSecond = Long.MAX_VALUE;

    /** By node and second: the number of lines. */
    final Map<String, NavigableMap<Long, Long>> counts = new TreeMap<>();

    LoggedWarning until(long second) {
      List<String> nodes = new ArrayList<>();
      long total = 0;
      for (var node : counts.entrySet()) {
        long own = node.getValue().headMap(second, true).values().stream().reduce(0L, Long::sum);
        if (own > 0) {
          nodes.add(node.getKey());
          total += own;
        }
      }
      return new LoggedWarning(example, total, nodes);
    }
  }

  private record WarningLine(long second, String text) {}

  private final Instant origin;
  private final Map<String, WarningKind> kinds = new TreeMap<>();

  private ServerWarnings(Instant origin) {
    this.origin = origin;
  }

  /**
   * Reads the logs of all servers. Logs that cannot be read have no warnings.
   *
   * @param nodes has a directory for each node
   * @param origin the start of the run in these logs
   */
  static ServerWarnings read(Path nodes, Instant origin) {
    ServerWarnings warnings = new ServerWarnings(origin);
    List<Path> directories;
    try {
      directories = FileTree.directories(nodes);
    } catch (IOException notKept) {
      return warnings;
    }
    for (Path directory : directories.stream().sorted().toList()) {
      String node = String.valueOf(directory.getFileName());
      if (!NodeKind.CLIENT.names(node)) {
        new LogFiles(directory).forEachFile(lines -> warnings.readFile(node, lines));
      }
    }
    return warnings;
  }

  private void readFile(String node, Stream<String> lines) {
    Map<WarningKind, Map<Long, Long>> counts = new HashMap<>();
    WarningLine pending = null;
    for (var rest = Stream.concat(lines, Stream.of("")).iterator(); rest.hasNext(); ) {
      String line = rest.next();
      WarningKind kind = pending == null ? null : kindOf(pending, line);
      if (pending != null && kind != null) {
        counts.computeIfAbsent(kind, _ -> new HashMap<>()).merge(pending.second, 1L, Long::sum);
      }
      pending = parse(line);
    }
    // Apache writes an error to store.log and to storeerror.log.
    counts.forEach(
        (kind, bySecond) -> {
          var ofNode = kind.counts.computeIfAbsent(node, _ -> new TreeMap<>());
          bySecond.forEach((second, count) -> ofNode.merge(second, count, Math::max));
        });
  }

  private @Nullable WarningLine parse(String line) {
    Matcher entry =
        line.contains(" WARN ") || line.contains(" ERROR ") ? ENTRY.matcher(line) : null;
    if (entry == null || !entry.lookingAt()) {
      return null;
    }
    String zone = Objects.requireNonNullElse(entry.group("zone"), NodeKind.LOG_ZONE);
    try {
      Instant time = Instant.parse(entry.group("day") + "T" + entry.group("time") + zone);
      return new WarningLine(
          time.getEpochSecond() - origin.getEpochSecond(),
          entry.group("level") + " " + cut(line.substring(entry.end()), MAX_CHARACTERS));
    } catch (DateTimeParseException notATime) {
      return null;
    }
  }

  /**
   * Returns the kind of a line; null if there are too many kinds.
   *
   * @param next the following line, which may begin a stack trace
   */
  private @Nullable WarningKind kindOf(WarningLine line, String next) {
    String start = cut(next, MAX_CHARACTERS);
    Matcher exception = EXCEPTION.matcher(start);
    String cause = exception.lookingAt() ? start.substring(exception.end()) : "";
    String key = withoutNumbers(line.text) + withoutNumbers(cause);
    if (kinds.size() >= MAX_KINDS && !kinds.containsKey(key)) {
      return null;
    }
    WarningKind kind = kinds.computeIfAbsent(key, _ -> new WarningKind());
    if (line.second < kind.firstSecond) {
      String bytes = line.text + (cause.isEmpty() ? "" : ": " + cause);
      kind.firstSecond = line.second;
      kind.example = CONTROL.matcher(new String(bytes.getBytes(ISO_8859_1), UTF_8)).replaceAll(" ");
    }
    return kind;
  }

  private static String withoutNumbers(String text) {
    return cut(NUMBER.matcher(text).replaceAll(""), KIND_CHARACTERS);
  }

  private static String cut(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length) + "...";
  }

  /**
   * Returns the kinds that no server had logged before the load, in the order of their first lines.
   * If there are too many, it prefers kinds that are not about connections, then those that began
   * with the fault or later, then the nearest to it. All times are nanoseconds since the start of
   * the run.
   *
   * @param faultNanos the start of the fault that is blamed
   * @param failureNanos later lines are not counted
   */
  List<LoggedWarning> before(long loadNanos, long faultNanos, long failureNanos) {
    long last = second(failureNanos);
    return kinds.values().stream()
        .filter(kind -> second(loadNanos) <= kind.firstSecond && kind.firstSecond <= last)
        .sorted(
            Comparator.comparing((WarningKind kind) -> OF_CONNECTIONS.matcher(kind.example).find())
                .thenComparing(kind -> kind.firstSecond < second(faultNanos))
                .thenComparingLong(kind -> Math.abs(kind.firstSecond - second(faultNanos))))
        .limit(MAX_SHOWN)
        .sorted(Comparator.comparingLong(kind -> kind.firstSecond))
        .map(kind -> kind.until(last))
        .toList();
  }

  private long second(long nanos) {
    return origin.plusNanos(nanos).getEpochSecond() - origin.getEpochSecond();
  }
}
