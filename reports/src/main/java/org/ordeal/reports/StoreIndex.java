package org.ordeal.reports;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.reports.html.AtomicFile;
import org.ordeal.reports.html.Badges;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.FileLinks;
import org.ordeal.reports.html.Html;
import org.ordeal.reports.html.Page;
import org.ordeal.reports.html.ScrollingTables;

/** The index of a store: every run, newest first, failed ones easy to find. Stateless. */
public final class StoreIndex {
  private static final int MOST_RUNS = 2_000;
  private static final String EXPLORATION = "exploration.json";
  private static final String MATRIX = "matrix.html";

  /** Start times of processes move with adjustments of the clock. */
  private static final Duration CLOCK_STEP = Duration.ofSeconds(5);

  private StoreIndex() {}

  private record Entry(Path directory, String path, Optional<RunFiles> run) {}

  /** Writes {@code index.html} into a store, and returns the file. */
  public static Path write(Path store) throws IOException {
    return AtomicFile.write(store.resolve("index.html"), out -> write(store, out));
  }

  /** Writes the index of a store elsewhere; its links are relative to the store. */
  public static void write(Path store, Writer out) throws IOException {
    List<Entry> entries = entries(store);
    List<String> matrices =
        directories(store).stream()
            .filter(directory -> Files.isRegularFile(directory.resolve(MATRIX)))
            .map(directory -> String.valueOf(directory.getFileName()))
            .sorted()
            .toList();
    Page.write(out, "Runs", Map.of(), html -> body(html, entries, matrices, store));
  }

  private static void matrices(Html html, List<String> names) throws IOException {
    if (names.isEmpty()) {
      return;
    }
    html.open("p", "class", "lead").text("Matrices: ");
    String separator = "";
    for (String name : names) {
      html.text(separator).element("a", name, "href", FileLinks.relative(name + "/" + MATRIX));
      separator = ", ";
    }
    html.close("p");
  }

  private static List<Entry> entries(Path store) throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (Path workload : directories(store)) {
      for (Path run : directories(workload)) {
        if (Files.isRegularFile(run.resolve("run.json"))) {
          String path = workload.getFileName() + "/" + run.getFileName();
          entries.add(new Entry(run, path, RunFiles.tryRead(run)));
        }
      }
    }
    entries.sort(
        Comparator.comparing((Entry entry) -> String.valueOf(entry.directory().getFileName()))
            .reversed());
    return entries.subList(0, Math.min(MOST_RUNS, entries.size()));
  }

  private static List<Path> directories(Path parent) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> children =
        Files.newDirectoryStream(
            parent, child -> Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS))) {
      children.forEach(found::add);
    }
    return found;
  }

  private static void body(Html html, List<Entry> entries, List<String> matrices, Path store)
      throws IOException {
    long failed = count(entries, Verdict.FAIL);
    long unknown = count(entries, Verdict.UNKNOWN);
    html.open("header", "class", "verdict plain").open("div", "class", "inner");
    html.element("p", "Ordeal", "class", "eyebrow");
    html.element("h1", "Runs", "class", "neutral");
    html.element(
        "p",
        entries.size()
            + (entries.size() == 1 ? " run: " : " runs: ")
            + failed
            + " failed, "
            + unknown
            + " inconclusive, "
            + count(entries, Verdict.PASS)
            + " passed.",
        "class",
        "reason");
    html.close("div").close("header").open("main", "id", "main").open("section");
    matrices(html, matrices);
    html.open("div", "class", "panel");
    ScrollingTables.open(
        html,
        "Runs",
        "Verdict",
        "Workload",
        "System",
        "Topology",
        "Faults",
        "#Acknowledged",
        "#Lost",
        "#Undecided",
        "#Seed",
        "Started",
        "Why");
    for (Entry entry : entries) {
      row(html, entry);
    }
    ScrollingTables.close(html);
    html.close("div").close("section");
    explorations(html, store);
    html.close("main");
  }

  /** Lists explorations apart from runs: an image is no run. */
  private static void explorations(Html html, Path store) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path kind : directories(store)) {
      directories(kind).stream()
          .filter(each -> Files.exists(each.resolve(EXPLORATION)))
          .forEach(found::add);
    }
    if (found.isEmpty()) {
      return;
    }
    found.sort(Comparator.comparing(Path::getFileName).reversed());
    html.section("explorations", "Explorations");
    ScrollingTables.open(
        html, "Explorations", "Verdict", "System", "Member of", "#Images", "Started", "Why");
    for (Path directory : found) {
      JsonNode results;
      Verdict verdict;
      try {
        results = RunFiles.read(directory.resolve(EXPLORATION), JsonNode.class);
        verdict = Verdict.valueOf(results.path("verdict").asText().toUpperCase(Locale.ROOT));
      } catch (IOException | IllegalArgumentException corrupt) {
        results = MissingNode.getInstance();
        verdict = Verdict.UNKNOWN;
      }
      JsonNode spec = results.at("/subject/spec");
      String page = FileLinks.relative(store.relativize(directory) + "/report.html");
      html.open("tr").open("td");
      Badges.verdict(html, verdict);
      html.close("td").open("th", "scope", "row");
      html.element("a", spec.path("system").asText("unreadable"), "href", page).close("th");
      html.element(
          "td",
          spec.at("/configuration/topology").asText()
              + ", "
              + spec.at("/configuration/flush").asText());
      html.numberCell(Figures.count(results.at("/effort/images").asLong()));
      html.element("td", results.at("/subject/startedAt").asText(), "class", "when");
      html.element("td", Figures.brief(results.path("reason").asText(), 160)).close("tr");
    }
    ScrollingTables.close(html);
    html.close("section");
  }

  private static long count(List<Entry> entries, Verdict verdict) {
    return entries.stream()
        .filter(entry -> entry.run().map(run -> run.results().verdict() == verdict).orElse(false))
        .count();
  }

  /** A run in progress, or one that was cut short. */
  private static void withoutResults(Html html, Entry entry) throws IOException {
    Optional<RunHeading> known = info(entry.directory());
    String state = known.filter(StoreIndex::goesOn).isPresent() ? "running" : "no results";
    html.open("td").element("span", state, "class", "badge plain").close("td");
    html.open("th", "scope", "row")
        .element(
            "a",
            known.map(RunHeading::workload).orElse(entry.path()),
            "href",
            FileLinks.relative(entry.path() + "/"))
        .close("th");
    if (known.isPresent()) {
      RunHeading info = known.get();
      html.element("td", info.system()).element("td", info.topology() + ", " + info.flush());
      html.element("td", "", "colspan", "4");
      html.numberCell(String.valueOf(info.seed()));
      html.element("td", info.startedAt(), "class", "when").element("td", "");
    } else {
      html.element("td", "", "colspan", "9");
    }
    html.close("tr");
  }

  private static Optional<RunHeading> info(Path directory) {
    try {
      return Optional.of(RunFiles.read(directory.resolve("run.json"), RunHeading.class));
    } catch (IOException cut) {
      return Optional.empty();
    }
  }

  /** Returns whether the process that carries a run out is still there. */
  private static boolean goesOn(RunHeading info) {
    try {
      return ProcessHandle.of(Long.parseLong(info.machine().getOrDefault("process", "0")))
          .flatMap(process -> process.info().startInstant())
          .filter(start -> start.isBefore(Instant.parse(info.startedAt()).plus(CLOCK_STEP)))
          .isPresent();
    } catch (NumberFormatException | DateTimeParseException unknown) {
      return false;
    }
  }

  private static void row(Html html, Entry entry) throws IOException {
    html.open("tr");
    if (entry.run().isEmpty()) {
      withoutResults(html, entry);
      return;
    }
    RunHeading info = entry.run().get().info();
    Results results = entry.run().get().results();
    html.open("td");
    Badges.verdict(html, results.verdict());
    html.close("td").open("th", "scope", "row");
    boolean report = Files.isRegularFile(entry.directory().resolve("report.html"));
    html.element(
        "a",
        info.workload(),
        "href",
        FileLinks.relative(entry.path() + (report ? "/report.html" : "/")));
    html.close("th").element("td", info.system());
    html.element("td", info.topology() + ", " + info.flush());
    List<String> faults =
        results.faults().stream().map(FaultRecord::fault).distinct().limit(6).toList();
    html.element("td", faults.isEmpty() ? "none" : String.join(", ", faults));
    html.numberCell(Figures.count(results.messages().acknowledged()));
    html.numberCell(Figures.count(results.messages().lost()));
    html.numberCell(Figures.count(results.messages().undecided()));
    html.numberCell(String.valueOf(info.seed()));
    html.element("td", info.startedAt(), "class", "when");
    html.element("td", Figures.brief(results.reason(), 160)).close("tr");
  }
}
