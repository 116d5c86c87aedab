package org.ordeal.reports.summary;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.history.Verdict;
import org.ordeal.reports.html.Templates;
import org.ordeal.reports.summary.SummarySection.SectionStyle;

/**
 * Renders a {@link Summary}. The page has no script and no inline style, since Jenkins forbids both
 * in archived files. For one thread.
 */
public final class SummaryWriter {
  /** Name of the page. Beside it are summary.css, summary.md and junit.xml. */
  public static final String PAGE = "index.html";

  /** Name of the page's style sheet. */
  public static final String STYLE = "summary.css";

  /** Most tables of latencies in a terminal; a large gate has one for each cluster. */
  private static final int MAX_GROUPS = 3;

  /** Characters that a terminal shows of a long list. */
  private static final int PREVIEW = 100;

  /**
   * Most tables of acknowledgements in a terminal: one for each flush mode, or before and after a
   * fix.
   */
  private static final int MAX_TABLES = 2;

  private final Summary summary;
  private final List<FlushMode> modes;
  private final SummaryOverview overview;
  private final List<SummaryRun> tables;

  /** Reads the latency logs of the runs; a run without one adds no latencies. */
  public SummaryWriter(Summary given) {
    this.summary = given.withUntestedGuarantees();
    this.modes = FlushMode.of(summary.runs());
    this.overview = SummaryOverview.of(summary, LikeRuns.of(summary.runs()));
    this.tables =
        summary.runs().stream()
            .filter(run -> !run.results().acknowledgements().cells().isEmpty())
            .toList();
  }

  /** The links of a document in a directory, which is a real path. */
  record RunLinks(Path from) {
    /** Returns the path of the page of a result, or of its directory if it has no page. */
    public String to(Path result) {
      Path page = result.resolve("report.html");
      try {
        return from.relativize((Files.exists(page) ? page : result).toRealPath()).toString();
      } catch (IOException deleted) {
        return from.relativize(result.toAbsolutePath()).toString();
      }
    }
  }

  /** Replaces the files in a directory, each atomically, and returns the page. */
  public Path write(Path directory) throws IOException {
    Map<String, Object> model = model(Files.createDirectories(directory));
    for (String name : List.of("junit.xml", PAGE, "summary.md", STYLE)) {
      Templates.write(directory.resolve(name), "reports/summary/" + name, model);
    }
    return directory.resolve(PAGE);
  }

  /** Appends the Markdown to a file, with links that are relative to that file. */
  public void appendMarkdown(Path file) throws IOException {
    String text =
        Templates.fill(
            "reports/summary/summary.md", model(file.toAbsolutePath().resolveSibling(".")));
    Files.writeString(file, text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private Map<String, Object> model(Path directory) throws IOException {
    return Map.ofEntries(
        Map.entry("summary", summary),
        Map.entry("modes", modes),
        Map.entry("tables", tables),
        Map.entry("headings", FlushMode.HEADINGS),
        Map.entry("overview", overview),
        Map.entry("notes", new RowNotes(summary.runs())),
        Map.entry("links", new RunLinks(directory.toRealPath())));
  }

  /** Returns the lines for a terminal, up to the verdict, which the caller prints. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(List.of(summary.subject(), ""));
    lines.addAll(rows());
    // A comparison has these figures already.
    if (summary.lines(SectionStyle.COMPARISON).isEmpty()) {
      lines.addAll(figures());
    }
    lines.addAll(sections());
    overview.observations().stream()
        .limit(MAX_GROUPS)
        .forEach(
            one -> lines.add("Also seen (%s): %s".formatted(one.run().flush(), one.sentence())));
    lines.addAll(summary.howTested());
    summary.answers().forEach(answer -> lines.add(answer.question() + " " + answer.text()));
    return lines;
  }

  private List<String> figures() {
    List<String> lines = new ArrayList<>();
    for (var cluster :
        modes.stream().collect(groupingBy(FlushMode::cluster, TreeMap::new, toList())).entrySet()) {
      List<List<String>> table =
          new ArrayList<>(List.of(headed(cluster.getKey(), FlushMode.HEADINGS)));
      cluster.getValue().forEach(mode -> table.add(headed(mode.flush(), mode.cells())));
      lines.add("");
      lines.addAll(aligned(table));
    }
    List<LikeRuns> timed = overview.groups().stream().filter(LikeRuns::hasLatencies).toList();
    for (LikeRuns group : timed.size() <= MAX_GROUPS ? timed : List.<LikeRuns>of()) {
      lines.addAll(List.of("", "Latency (%s; %s):".formatted(group.cluster(), group.conditions())));
      lines.addAll(aligned(group.table()));
    }
    if (tables.size() <= MAX_TABLES) {
      for (SummaryRun run : tables) {
        lines.addAll(List.of("", "Acknowledgements (%s, %s):".formatted(run.title(), run.flush())));
        lines.addAll(run.results().acknowledgements().lines());
      }
    }
    return lines;
  }

  private List<String> sections() {
    List<String> lines = new ArrayList<>(List.of(""));
    for (SummarySection section : summary.sections()) {
      if (section.style() == SectionStyle.LONG_LIST || section.style() == SectionStyle.NOT_TESTED) {
        String all = String.join("; ", section.lines());
        lines.add(
            section.title()
                + ": "
                + all.replaceFirst(
                    "(?s)^(.{%d}\\S*) .*".formatted(PREVIEW), "$1 ... (see the page)"));
      } else {
        lines.add(section.title() + ":");
        section.plain().forEach(line -> lines.add("  " + line));
      }
    }
    return lines;
  }

  private List<String> rows() {
    RunLinks links = new RunLinks(Path.of("").toAbsolutePath());
    Map<String, List<SummaryRow>> byName =
        summary.rows().stream().collect(groupingBy(SummaryRow::name));
    List<List<String>> table = new ArrayList<>();
    for (SummaryRow row : summary.worstFirst()) {
      String name =
          byName.size() == summary.rows().size() ? row.name() : row.scope() + ": " + row.name();
      boolean linked = row.verdict() != Verdict.PASS && !row.evidence().isEmpty();
      String link = linked ? " [%s]".formatted(links.to(row.evidence().getFirst())) : "";
      table.add(List.of(row.status().word, name, row.text().replaceAll("\\R", " ") + link));
      row.advice().forEach(line -> table.add(List.of("", "", line)));
    }
    return aligned(table);
  }

  static List<String> headed(String first, List<String> rest) {
    return Stream.concat(Stream.of(first), rest.stream()).toList();
  }

  static List<String> aligned(List<List<String>> table) {
    Map<Integer, Integer> widths = new TreeMap<>();
    table.forEach(
        row ->
            IntStream.range(0, row.size())
                .forEach(i -> widths.merge(i, row.get(i).length() + 2, Math::max)));
    String format = widths.values().stream().map(width -> "%-" + width + "s").collect(joining());
    return table.stream().map(row -> format.formatted(row.toArray()).stripTrailing()).toList();
  }
}
