package org.ordeal.reports;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.CheckResult;
import org.ordeal.history.format.HistorySource;
import org.ordeal.reports.html.Templates;
import org.ordeal.reports.timeline.HistorySummary;
import org.ordeal.reports.timeline.LatencySummary;
import org.ordeal.reports.timeline.RunTimeline;

/** Writes the reports of a run into its directory. Stateless. */
public final class ReportWriter {

  private ReportWriter() {}

  /**
   * Writes {@code report.html}: what a run found and the evidence for it, as one page that needs
   * nothing else.
   *
   * @param decoded the history, or null to read it from its file
   * @return the file
   * @throws IOException if the run's documents cannot be read or the page cannot be written
   */
  public static Path write(Path runDirectory, @Nullable HistorySource decoded) throws IOException {
    RunFiles run = RunFiles.read(runDirectory);
    RunPage page = new RunPage(run);
    HistorySummary history = HistorySummary.none("This run left no history.");
    Path file = run.history().orElse(null);
    if (file != null) {
      HistorySource source = decoded == null ? HistorySource.of(file) : decoded;
      history = HistorySummary.read(file, source, page.places(), page.focusSeconds());
    }
    LatencySummary latencies =
        run.latencies().map(LatencySummary::read).orElseGet(LatencySummary::none);
    RunTimeline timeline = new RunTimeline(run.results(), history, latencies);
    Map<String, Object> model = model(run);
    model.putAll(Map.of("history", history, "latencies", latencies, "timeline", timeline));
    Map<String, Object> data = timeline.data();
    data.putAll(Map.of("logs", page.logs(), "names", run.info().names()));
    model.putAll(Map.of("page", page, "data", data, "excerpt", file == null));
    return Templates.writeRun(runDirectory.resolve("report.html"), model);
  }

  /**
   * Writes {@code junit.xml}: what a run found, as build servers read it.
   *
   * @return the file
   * @throws IOException if the run's documents cannot be read or the file cannot be written
   */
  public static Path writeXml(Path runDirectory) throws IOException {
    RunFiles run = RunFiles.read(runDirectory);
    RunHeading info = run.info();
    Map<String, Object> model = model(run);
    // Dots divide packages in a build server's tree.
    model.put(
        "suite",
        Stream.of("ordeal", info.workload(), info.system(), info.topology() + "-" + info.flush())
            .map(part -> part.replace('.', '_'))
            .collect(joining(".")));
    model.put(
        "seconds",
        run.results().checks().values().stream().mapToDouble(CheckResult::seconds).sum());
    return Templates.write(runDirectory.resolve("junit.xml"), "reports/run.xml", model);
  }

  private static Map<String, Object> model(RunFiles run) {
    List<CheckResult> checks = List.copyOf(new TreeMap<>(run.results().checks()).values());
    return new HashMap<>(Map.of("info", run.info(), "results", run.results(), "checks", checks));
  }
}
