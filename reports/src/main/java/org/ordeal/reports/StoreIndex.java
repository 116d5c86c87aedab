package org.ordeal.reports;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Labeled;
import org.ordeal.reports.html.Templates;
import org.ordeal.reports.summary.SummaryWriter;

/** The pages of a store: every run, newest first, and the files of a directory. Stateless. */
public final class StoreIndex {

  private static final int MAX_RUNS = 2_000;
  private static final String EXPLORATION = "exploration.json";

  /** Start times of processes move with adjustments of the clock. */
  private static final Duration CLOCK_STEP = Duration.ofSeconds(5);

  private StoreIndex() {}

  /**
   * A run.
   *
   * @param path relative to the store
   * @param page the file that its link opens; empty for the directory
   * @param info null where it cannot be read
   * @param results null for a run in progress, or one that was cut short
   */
  record RunRow(String path, String page, @Nullable RunHeading info, @Nullable Results results) {

    static RunRow of(Path store, Path directory) {
      RunHeading info =
          RunFiles.tryRead(directory.resolve("run.json"), RunHeading.class).orElse(null);
      Results results =
          info == null
              ? null
              : RunFiles.tryRead(directory.resolve("results.json"), Results.class).orElse(null);
      boolean report = results != null && Files.isRegularFile(directory.resolve("report.html"));
      return new RunRow(
          store.relativize(directory).toString(), report ? "report.html" : "", info, results);
    }

    public @Nullable Verdict verdict() {
      return results == null ? null : results.verdict();
    }

    public String headline() {
      if (results == null) {
        return "";
      }
      Headline headline = Headline.of(results);
      return results.verdict() == Verdict.PASS ? headline.line() : headline.what();
    }

    /** Returns whether the process that carries it out is still there. */
    public boolean goesOn() {
      try {
        return info != null
            && ProcessHandle.of(Long.parseLong(info.machine().getOrDefault("process", "0")))
                .flatMap(process -> process.info().startInstant())
                .filter(start -> start.isBefore(Instant.parse(info.startedAt()).plus(CLOCK_STEP)))
                .isPresent();
      } catch (NumberFormatException | DateTimeParseException unknown) {
        return false;
      }
    }
  }

  /** An exploration, with its results as a tree; these are empty where they are corrupt. */
  record ExplorationRow(String path, JsonNode results) {

    static ExplorationRow of(Path store, Path directory) {
      return new ExplorationRow(
          store.relativize(directory).toString(),
          RunFiles.tryRead(directory.resolve(EXPLORATION), JsonNode.class)
              .orElse(MissingNode.getInstance()));
    }

    /** Returns the text at a JSON pointer. */
    public String text(String pointer) {
      return results.at(pointer).asText();
    }

    public Verdict verdict() {
      return Labeled.find(Verdict.values(), text("/verdict")).orElse(Verdict.UNKNOWN);
    }
  }

  /** Returns the index of a store; its links are relative to the store. */
  public static String page(Path store) throws IOException {
    return Templates.fill("reports/store.html", model(store));
  }

  /** Returns a page with links to the files of a directory, relative to the directory. */
  public static String files(Path directory, String title) throws IOException {
    List<String> names =
        list(directory, _ -> true).stream()
            .map(file -> file.getFileName() + (Files.isDirectory(file) ? "/" : ""))
            .toList();
    return Templates.fill("reports/files.html", Map.of("title", title, "names", names));
  }

  private static Map<String, Object> model(Path store) throws IOException {
    Predicate<Path> directory = file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS);
    List<Path> kinds = list(store, directory);
    List<Path> all = new ArrayList<>();
    for (Path kind : kinds) {
      all.addAll(list(kind, directory));
    }
    all.sort(Comparator.comparing(Path::getFileName).reversed());
    return Map.of(
        "runs", having(all, "run.json").limit(MAX_RUNS).map(run -> RunRow.of(store, run)).toList(),
        "explorations", having(all, EXPLORATION).map(one -> ExplorationRow.of(store, one)).toList(),
        "summaries",
            having(Stream.concat(Stream.of(store), kinds.stream()).toList(), SummaryWriter.PAGE)
                .map(one -> store.relativize(one.resolve(SummaryWriter.PAGE)).toString())
                .toList());
  }

  private static Stream<Path> having(List<Path> directories, String file) {
    return directories.stream().filter(directory -> Files.isRegularFile(directory.resolve(file)));
  }

  private static List<Path> list(Path directory, Predicate<Path> wanted) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(wanted).sorted().toList();
    }
  }
}
