package org.ordeal.findings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.ordeal.findings.Signatures.RunFailure;
import org.ordeal.history.AnomalyKind;

/** The words that known defects leave in the log files of a node. Thread-safe. */
public final class Traces {

  /**
   * A line that Apache's broker marks as a bug, without the numbers in which its repeats differ. A
   * consumer that a restarted broker does not know yet is marked so too, and is harmless.
   */
  static final Pattern BUG =
      Pattern.compile("\\[BUG](?! ConsumerGroup)(?<words>[a-zA-Z ,.!=']{0,150}[a-zA-Z])");

  private static final int WINDOW_LINES = 1000;

  private Traces() {}

  /**
   * Returns the first match of each signature's trace, or up to {@value TraceSearch#MAX_MATCHES} of
   * one with named groups. A log that cannot be read has none.
   *
   * @param node its directory
   */
  public static List<String> in(Path node) {
    return in(node, Stream.concat(traces(_ -> true), Stream.of(BUG)));
  }

  /** Returns whether the logs of a broker show a defect by which it ends. */
  public static boolean explainEnd(Path node) {
    return !in(node, traces(RunFailure::endsBroker)).isEmpty();
  }

  /** Returns the values of the messages that a broker's log names as dropped by a known defect. */
  public static Stream<String> dropped(Path node) {
    List<Pattern> naming =
        traces(one -> one.anomalies().contains(AnomalyKind.NEVER_DELIVERED))
            .filter(trace -> trace.namedGroups().containsKey("message"))
            .toList();
    return in(node, naming.stream()).stream()
        .flatMap(line -> naming.stream().flatMap(trace -> trace.matcher(line).results()))
        .map(match -> match.group("message"));
  }

  private static Stream<Pattern> traces(Predicate<RunFailure> wanted) {
    return KnownDefects.all().stream()
        .flatMap(defect -> defect.signatures().runs().stream())
        .filter(wanted)
        .map(RunFailure::trace)
        .filter(Objects::nonNull);
  }

  private static List<String> in(Path node, Stream<Pattern> traces) {
    Map<String, TraceSearch> searches = new LinkedHashMap<>();
    traces.forEach(trace -> searches.computeIfAbsent(trace.pattern(), _ -> new TraceSearch(trace)));
    try (Stream<Path> files = Files.walk(node.resolve("logs"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".log")).toList()) {
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
          // A thread that spins writes the same line many thousand times a second.
          lines
              .gather(Gatherers.windowFixed(WINDOW_LINES))
              .map(window -> window.stream().distinct().toList())
              .forEach(
                  window -> {
                    String text = String.join("\n", window);
                    searches.values().forEach(search -> search.read(window, text));
                  });
        }
      }
    } catch (IOException | UncheckedIOException unreadable) {
      // Its failures then count as new.
    }
    return searches.values().stream().flatMap(TraceSearch::matches).distinct().sorted().toList();
  }
}
