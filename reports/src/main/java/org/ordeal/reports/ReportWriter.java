package org.ordeal.reports;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.CheckResult;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.format.TextFiles;
import org.ordeal.reports.html.Templates;
import org.ordeal.reports.timeline.HistorySummary;
import org.ordeal.reports.timeline.LatencySummary;
import org.ordeal.reports.timeline.RunTimeline;

/** Writes the reports of a run into its directory. Stateless. */
public final class ReportWriter {

  /** Name of the page of a run. */
  public static final String PAGE = "report.html";

  private static final String OBSERVATIONS = "observations.txt";

  private ReportWriter() {}

  /**
   * Writes {@code report.html}: what a run found and the evidence for it, as one page that needs
   * nothing else. Also writes the run's {@link #observations}, if it has any.
   *
   * @param decoded the history, or null to read it from its file
   * @return the page
   * @throws IOException if the run's documents cannot be read or the page cannot be written
   */
  public static Path write(Path runDirectory, @Nullable HistorySource decoded) throws IOException {
    RunPage page = RunPage.read(runDirectory);
    HistorySummary history = history(page, decoded);
    if (!history.observations().isEmpty()) {
      TextFiles.write(
          runDirectory.resolve(OBSERVATIONS), String.join("\n", history.observations()) + "\n");
    }
    return TextFiles.write(runDirectory.resolve(PAGE), render(page, history));
  }

  /** Returns the page that {@link #write} would write, and changes no file. */
  public static String page(Path runDirectory) throws IOException {
    RunPage page = RunPage.read(runDirectory);
    return render(page, history(page, null));
  }

  /**
   * Returns a sentence for each symptom of a run that violates no guarantee, such as a broker that
   * spins. Returns none for a run without a page.
   */
  public static List<String> observations(Path runDirectory) {
    try {
      return Files.readAllLines(runDirectory.resolve(OBSERVATIONS));
    } catch (IOException none) {
      return List.of();
    }
  }

  private static HistorySummary history(RunPage page, @Nullable HistorySource decoded) {
    return page.run()
        .history()
        .map(
            file ->
                HistorySummary.read(
                    file,
                    decoded == null ? HistorySource.of(file) : decoded,
                    page.run().results().faults(),
                    page.rounds(),
                    page.places(),
                    page.focusSeconds()))
        .orElseGet(() -> HistorySummary.none("This run left no history."));
  }

  private static String render(RunPage page, HistorySummary history) throws IOException {
    RunFiles run = page.run();
    LatencySummary latencies =
        run.latencies().map(LatencySummary::read).orElseGet(LatencySummary::none);
    RunTimeline timeline = new RunTimeline(run.results(), history, latencies);
    Map<String, Object> model = model(run);
    model.putAll(Map.of("history", history, "latencies", latencies, "timeline", timeline));
    Map<String, Object> data = timeline.data();
    data.putAll(Map.of("logs", page.logs(), "names", run.info().names()));
    data.put("simulated", run.info().simulated());
    model.putAll(Map.of("page", page, "data", data, "excerpt", run.history().isEmpty()));
    model.put("overview", new RunOverview(run, history.observations()));
    return Templates.runPage(model);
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
