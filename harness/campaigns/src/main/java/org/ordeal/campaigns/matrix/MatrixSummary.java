package org.ordeal.campaigns.matrix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.campaigns.Binomial;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.store.Documents;
import org.ordeal.reports.MatrixReport;
import org.ordeal.reports.MatrixReport.Cell;
import org.ordeal.reports.MatrixReport.Outcome;

/** Builds the report of a matrix from its entries: JSON, JUnit XML, HTML, and the exit code. */
public final class MatrixSummary {

  /** Files that {@link #write} writes. */
  static final List<String> FILES = List.of("matrix.json", "junit.xml", "matrix.html");

  private static final double CONFIDENCE = 0.95;

  private MatrixSummary() {}

  /**
   * Sums up what a matrix directory holds of its plan.
   *
   * @param startedAt wall-clock time of the start, ISO 8601
   * @param seconds how long it took
   */
  public static MatrixReport of(MatrixDirectory directory, String startedAt, double seconds) {
    MatrixPlan plan = directory.requirePlan();
    List<MatrixRun> planned = plan.share();
    List<MatrixEntry> found = directory.entries(plan);
    Map<MatrixCell, List<MatrixEntry>> entries =
        found.stream().collect(Collectors.groupingBy(MatrixEntry::cell));
    List<String> faults = ordered(planned.stream().map(run -> run.cell().fault()));
    String settings = found.isEmpty() ? "" : found.getFirst().settings();
    List<Configuration> configurations =
        planned.stream()
            .map(run -> new Configuration(run.cell().topology(), run.cell().flush(), Map.of()))
            .distinct()
            .toList();
    List<MatrixReport.Row> rows = new ArrayList<>();
    for (Configuration row : configurations) {
      List<Cell> cells = new ArrayList<>();
      for (String fault : faults) {
        MatrixCell cell = new MatrixCell(row.topology(), row.flush(), fault);
        long runs = planned.stream().filter(run -> run.cell().equals(cell)).count();
        cells.add(cell(runs, entries.getOrDefault(cell, List.of())));
      }
      rows.add(
          new MatrixReport.Row(
              plan.system(), row.topology().label(), row.flush().label(), settings, cells));
    }
    String command = "ordeal matrix --system " + plan.system();
    return new MatrixReport(plan.system(), command, startedAt, seconds, faults, rows);
  }

  private static List<String> ordered(Stream<String> faults) {
    List<String> all = faults.toList();
    return Stream.concat(MatrixCell.FAULTS.stream().filter(all::contains), all.stream())
        .distinct()
        .toList();
  }

  /**
   * Returns a page with one grid over all entries of a directory, of whichever system, settings and
   * build.
   */
  public static String grid(MatrixDirectory directory) throws IOException {
    Map<String, List<MatrixEntry>> systems = ConfigurationGuide.bySystem(directory);
    List<String> faults =
        FaultColumn.of(
                new TreeSet<>(
                    directory.allEntries().stream()
                        .filter(e -> e.verdict() != null)
                        .map(e -> e.cell().fault())
                        .toList()))
            .stream()
            .flatMap(column -> column.faults().stream().sorted())
            .toList();
    List<MatrixReport.Row> rows = new ArrayList<>();
    systems.forEach(
        (system, entries) ->
            ConfigurationGuide.byChoice(entries)
                .forEach(
                    (row, runs) -> {
                      List<Cell> cells =
                          faults.stream()
                              .map(
                                  fault ->
                                      runs.stream()
                                          .filter(run -> run.cell().fault().equals(fault))
                                          .toList())
                              .map(own -> cell(own.size(), own))
                              .toList();
                      rows.add(
                          new MatrixReport.Row(
                              system, row.topology(), row.flush(), row.settings(), cells));
                    }));
    rows.sort(Comparator.comparing(row -> row.settings().contains("=")));
    return new MatrixReport(String.join(", ", systems.keySet()), "", "", 0, faults, rows)
        .page(events(faults));
  }

  private static Map<String, String> events(List<String> faults) {
    Map<String, String> events = new HashMap<>();
    for (FaultColumn column : FaultColumn.of(Set.copyOf(faults))) {
      if (!column.title().startsWith("`")) {
        column.faults().forEach(fault -> events.put(fault, column.title()));
      }
    }
    return events;
  }

  private static Cell cell(long planned, List<MatrixEntry> entries) {
    long missing = planned - entries.size();
    List<MatrixEntry> ran = entries.stream().filter(e -> e.verdict() != null).toList();
    List<MatrixEntry> conclusive =
        ran.stream().filter(e -> e.verdict() != Verdict.UNKNOWN).toList();
    int inconclusive = ran.size() - conclusive.size();
    boolean keeps = !ran.isEmpty() && ran.stream().allMatch(MatrixEntry::keeps);
    // A system that does not come back has lost what it acknowledged, even if the loss cannot be
    // counted.
    int losing = (int) conclusive.stream().filter(e -> e.lost() > 0 || e.unrecovered() > 0).count();
    Outcome outcome;
    String note = "";
    List<MatrixEntry> failed = ran.stream().filter(e -> e.verdict() == Verdict.FAIL).toList();
    if (!failed.isEmpty()) {
      outcome = Outcome.BROKEN;
      note = "Seed %d: %s".formatted(failed.getFirst().seed(), failed.getFirst().reason());
    } else if (missing > 0) {
      outcome = Outcome.INCONCLUSIVE;
      note = "%d of %d planned runs have not been carried out.".formatted(missing, planned);
    } else if (ran.isEmpty()) {
      outcome = Outcome.SKIPPED;
      note = entries.isEmpty() ? "Not measured here." : entries.getFirst().reason();
    } else if (inconclusive > 0) {
      outcome = Outcome.INCONCLUSIVE;
      MatrixEntry first =
          ran.stream().filter(e -> e.verdict() == Verdict.UNKNOWN).findFirst().orElseThrow();
      note = "Seed %d: %s".formatted(first.seed(), first.reason());
    } else if (keeps) {
      outcome = Outcome.HELD;
    } else if (losing > 0) {
      outcome = Outcome.LOSS_SHOWN;
    } else {
      outcome = Outcome.NOT_SHOWN;
      note = "A loss is permitted and none was seen: the harness was too weak here.";
    }
    long followerOnly = conclusive.stream().mapToLong(MatrixEntry::knownFollowerOnly).sum();
    List<String> remarks =
        new ArrayList<>(failed.stream().flatMap(e -> e.findings().stream()).distinct().toList());
    if (followerOnly > 0) {
      remarks.addFirst(String.format(Locale.ROOT, "%,d on a slave only", followerOnly));
      note = "%d acknowledged messages are on a slave only. %s".formatted(followerOnly, note);
    }
    return new Cell(
        ran.isEmpty()
            ? MatrixReport.Promise.NONE
            : keeps ? MatrixReport.Promise.KEEPS : MatrixReport.Promise.MAY_LOSE,
        outcome,
        conclusive.size(),
        inconclusive,
        conclusive.stream().mapToLong(MatrixEntry::acknowledged).sum(),
        conclusive.stream().mapToLong(MatrixEntry::lost).sum(),
        losing,
        (int) conclusive.stream().filter(e -> e.unrecovered() > 0).count(),
        Binomial.upperBound(losing, conclusive.size(), CONFIDENCE),
        note,
        ran.stream()
            .filter(e -> e.run() != null)
            .map(e -> e.run() + "/report.html")
            .distinct()
            .toList(),
        Costs.of(conclusive),
        remarks);
  }

  /** Writes {@code matrix.json}, {@code junit.xml} and {@code matrix.html}. */
  public static void write(MatrixReport report, Path directory) throws IOException {
    Files.createDirectories(directory);
    Documents.write(directory.resolve("matrix.json"), report);
    report.write(directory, events(report.faults()));
  }
}
