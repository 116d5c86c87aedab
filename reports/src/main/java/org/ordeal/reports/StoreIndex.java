package org.ordeal.reports;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.Origin;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.html.Templates;
import org.ordeal.reports.summary.SummaryWriter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The pages of a store: every run, newest first, and the files of a directory. Stateless. */
public final class StoreIndex {

  /** Runs that passed and are listed. All others are listed however many they are. */
  private static final int MAX_PASSED = 2_000;

  private static final String EXPLORATION = "exploration.json";

  /** Start times of processes move with adjustments of the clock. */
  private static final Duration CLOCK_STEP = Duration.ofSeconds(5);

  private StoreIndex() {}

  /**
   * A run, without its large documents.
   *
   * @param path relative to the store
   * @param verdict null for a run in progress, or one whose documents cannot be read
   * @param startedAt ISO 8601; empty where it is not known
   * @param subject workload, system, cluster, faults and seed
   */
  record RunRow(
      String path, @Nullable Verdict verdict, String startedAt, String subject, String result) {

    static RunRow of(Path store, Path directory) {
      String path = store.equals(directory) ? "." : store.relativize(directory).toString();
      RunDirectory run = new RunDirectory(directory);
      RunInfo info = RunFiles.tryRead(run::info).orElse(null);
      if (info == null) {
        return new RunRow(path, null, "", "", "Its run.json cannot be read.");
      }
      String startedAt = info.origin().startedAt();
      Results results = RunFiles.tryRead(run::readResults).orElse(null);
      if (results == null) {
        String why =
            Files.exists(run.results())
                ? "Its results.json cannot be read."
                : goesOn(info.origin()) ? "It is still running." : "It has no results.json.";
        return new RunRow(path, null, startedAt, subject(info, List.of()), why);
      }
      return new RunRow(
          path,
          results.verdict(),
          startedAt,
          subject(info, results.faults()),
          new RunHeading(info).named(Headline.of(results).what()));
    }

    private static String subject(RunInfo info, List<FaultRecord> faults) {
      List<String> names = faults.stream().map(FaultRecord::fault).distinct().toList();
      return "%s on %s, %s, %s%s%s, seed %d"
          .formatted(
              info.workload(),
              info.system(),
              info.topology().label(),
              info.flush().property(),
              info.spec().cluster().simulated() ? ", simulated" : "",
              names.isEmpty() ? "" : ", under " + String.join(", ", names),
              info.seed());
    }

    /** Returns whether the process that carries out a run is still there. */
    private static boolean goesOn(Origin origin) {
      try {
        return ProcessHandle.of(Long.parseLong(origin.machine().getOrDefault("process", "0")))
            .flatMap(process -> process.info().startInstant())
            .filter(start -> start.isBefore(Instant.parse(origin.startedAt()).plus(CLOCK_STEP)))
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
          RunFiles.tryRead(() -> Documents.read(directory.resolve(EXPLORATION), JsonNode.class))
              .orElse(MissingNode.getInstance()));
    }

    /** Returns the text at a JSON pointer. */
    public String text(String pointer) {
      return results.at(pointer).asString("");
    }

    public Verdict verdict() {
      return Labeled.find(Verdict.values(), text("/verdict")).orElse(Verdict.UNKNOWN);
    }
  }

  /** Finds results at any depth. It follows no link, so that {@code latest} is no second run. */
  private static final class ResultFinder extends SimpleFileVisitor<Path> {
    final Path store;
    final List<RunRow> runs = new ArrayList<>();
    final List<ExplorationRow> explorations = new ArrayList<>();
    final List<String> summaries = new ArrayList<>();
    final List<String> unreadable = new ArrayList<>();

    ResultFinder(Path store) {
      this.store = store;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      Path parent = directory.getParent();
      if (directory.endsWith("nodes") && parent != null && isRun(parent)) {
        return FileVisitResult.SKIP_SUBTREE; // A running broker's disk may stall whoever reads it.
      }
      if (hasSummary(directory)) {
        summaries.add(store.relativize(directory.resolve(SummaryWriter.PAGE)).toString());
      }
      if (Files.isRegularFile(directory.resolve(EXPLORATION))) {
        explorations.add(ExplorationRow.of(store, directory));
      }
      if (isRun(directory)) {
        runs.add(RunRow.of(store, directory));
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
      if (Files.isDirectory(file)) {
        unreadable.add(store.relativize(file).toString());
      }
      return FileVisitResult.CONTINUE;
    }
  }

  /** Returns whether a directory holds a run, finished or not. */
  public static boolean isRun(Path directory) {
    return Files.isRegularFile(directory.resolve("run.json"));
  }

  static boolean hasSummary(Path directory) {
    return Files.isRegularFile(directory.resolve(SummaryWriter.PAGE))
        && Files.isRegularFile(directory.resolve(SummaryWriter.STYLE));
  }

  /** Returns the index of a store; its links are relative to the store. */
  public static String page(Path store) throws IOException {
    ResultFinder found = new ResultFinder(store);
    Files.walkFileTree(store, found);
    found.runs.sort(Comparator.comparing(RunRow::startedAt).thenComparing(RunRow::path).reversed());
    found.explorations.sort(Comparator.comparing(ExplorationRow::path).reversed());
    List<RunRow> listed = new ArrayList<>();
    int passed = 0;
    for (RunRow run : found.runs) {
      if (run.verdict != Verdict.PASS || ++passed <= MAX_PASSED) {
        listed.add(run);
      }
    }
    return Templates.fill(
        "reports/store.html",
        Map.of(
            "all", found.runs,
            "runs", listed,
            "explorations", found.explorations,
            "summaries", found.summaries.stream().sorted().toList(),
            "unreadable", found.unreadable));
  }

  /**
   * Returns a report or a summary with a link to the index in its header. A stored page cannot have
   * that link, since any folder above it may be served.
   *
   * @param path of the page, relative to the index
   */
  public static String withLinkBack(String page, String path) {
    int folders = Path.of(path).normalize().getNameCount() - 1;
    String link = "<a href=\"./%s\">All runs</a> &middot; ".formatted("../".repeat(folders));
    return page.replaceFirst("<p class=\"eyebrow\">", "$0" + link);
  }

  /** Returns a page with links to the files of a directory, relative to the directory. */
  public static String files(Path directory, String title) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      List<String> names =
          files
              .sorted()
              .map(one -> one.getFileName() + (Files.isDirectory(one) ? "/" : ""))
              .toList();
      return Templates.fill("reports/files.html", Map.of("title", title, "names", names));
    }
  }
}
