package org.ordeal.model.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The log files of one node. A file that cannot be read has no lines. Thread-safe.
 *
 * @param node its directory
 */
public record LogFiles(Path node) {

  private static final int WINDOW_LINES = 1000;

  /**
   * Returns the first match of each pattern, or up to {@value TraceSearch#MAX_MATCHES} of one with
   * named groups; sorted.
   */
  public List<String> find(Collection<Pattern> traces) {
    if (traces.isEmpty()) {
      return List.of();
    }
    Map<String, TraceSearch> searches = new LinkedHashMap<>();
    traces.forEach(trace -> searches.computeIfAbsent(trace.pattern(), _ -> new TraceSearch(trace)));
    forEachFile(
        lines ->
            // A thread that spins writes the same line many thousand times a second.
            lines
                .gather(Gatherers.windowFixed(WINDOW_LINES))
                .map(window -> window.stream().distinct().toList())
                .forEach(
                    window -> {
                      String text = String.join("\n", window);
                      searches.values().forEach(search -> search.read(window, text));
                    }));
    return searches.values().stream().flatMap(TraceSearch::matches).distinct().sorted().toList();
  }

  /** Passes the lines of each file to a reader, with one character for each byte. */
  public void forEachFile(Consumer<Stream<String>> reader) {
    try (Stream<Path> files = Files.walk(node.resolve("logs"))) {
      for (Path file : files.filter(LogFiles::isLog).sorted().toList()) {
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
          reader.accept(lines);
        }
      }
    } catch (IOException | UncheckedIOException unreadable) {
      // The callers treat a line that is not found as one that was not logged.
    }
  }

  private static boolean isLog(Path path) {
    return path.toString().endsWith(".log") && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
  }
}
