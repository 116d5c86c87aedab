package org.ordeal.reports;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Verdict;
import org.ordeal.reports.html.Templates;

/**
 * Result of a matrix of runs: topology and flush mode against fault. Written as {@code
 * matrix.json}.
 *
 * @param system the system under test
 * @param startedAt wall-clock time of its start, ISO 8601; empty for the entries of several calls
 * @param seconds how long it took
 * @param faults the columns, in order
 * @param rows one per topology and flush mode, in order
 */
public record MatrixReport(
    String system, String startedAt, double seconds, List<String> faults, List<Row> rows) {

  public MatrixReport {
    faults = List.copyOf(faults);
    rows = List.copyOf(rows);
  }

  /** Writes {@code junit.xml} and {@code matrix.html} into a directory, and returns the page. */
  public Path write(Path directory, Map<String, String> events) throws IOException {
    Map<String, Object> model = Map.of("matrix", this, "events", events);
    Templates.write(directory.resolve("junit.xml"), "reports/matrix.xml", model);
    return Templates.write(directory.resolve("matrix.html"), "reports/matrix.html", model);
  }

  /** Returns the page; events are plain words for some faults, such as "master killed". */
  public String page(Map<String, String> events) throws IOException {
    return Templates.fill("reports/matrix.html", Map.of("matrix", this, "events", events));
  }

  /** Returns the cells of all rows. */
  public List<Cell> cells() {
    return rows.stream().flatMap(row -> row.cells().stream()).toList();
  }

  /**
   * Fails where a guarantee was violated; is unknown where a cell is inconclusive or not shown, or
   * nothing ran at all.
   */
  public Verdict verdict() {
    List<CellStatus> outcomes = cells().stream().map(Cell::outcome).toList();
    if (outcomes.contains(CellStatus.BROKEN)) {
      return Verdict.FAIL;
    }
    boolean weak =
        outcomes.contains(CellStatus.INCONCLUSIVE)
            || outcomes.contains(CellStatus.NOT_SHOWN)
            || outcomes.stream().allMatch(outcome -> outcome == CellStatus.SKIPPED);
    return weak ? Verdict.UNKNOWN : Verdict.PASS;
  }

  /**
   * One configuration.
   *
   * @param topology such as {@code dledger}
   * @param flush {@code sync} or {@code async}
   * @param settings such as {@code hardened}
   * @param cells in the order of the faults
   */
  public record Row(
      String system, String topology, String flush, String settings, List<Cell> cells) {
    public Row {
      cells = List.copyOf(cells);
    }
  }

  /** Guarantee of a cell. */
  public enum CellGuarantee {
    /** An acknowledged message is never lost. */
    KEEPS("keeps every acknowledged message"),
    /** Acknowledged messages may be lost: the matrix must be able to show it. */
    MAY_LOSE("may lose messages"),
    /** Nothing is guaranteed, or the fault does not apply. */
    NONE("no guarantee");

    private final String text;

    CellGuarantee(String text) {
      this.text = text;
    }

    /** Returns the guarantee in words. */
    public String describe() {
      return text;
    }
  }

  /** Outcome of a cell. */
  public enum CellStatus {
    /** The guarantee held in every run. */
    HELD("nothing lost"),
    /** A guarantee was violated. */
    BROKEN("guarantee violated"),
    /** A loss that is waived was seen: the harness can see losses here. */
    LOSS_SHOWN("messages lost, as documented"),
    /** A loss is waived, but none was ever seen: the harness was too weak here. */
    NOT_SHOWN("no loss seen, none ruled out"),
    /** Runs were inconclusive, or planned and not carried out. */
    INCONCLUSIVE("inconclusive"),
    /** Not run. */
    SKIPPED("not run");

    private final String text;

    CellStatus(String text) {
      this.text = text;
    }

    /** Returns the sign of the outcome; null where it has none. */
    public @Nullable Verdict verdict() {
      return switch (this) {
        case HELD -> Verdict.PASS;
        case BROKEN -> Verdict.FAIL;
        case NOT_SHOWN, INCONCLUSIVE -> Verdict.UNKNOWN;
        case LOSS_SHOWN, SKIPPED -> null;
      };
    }

    /** Returns the outcome in words. */
    public String describe() {
      return text;
    }
  }

  /**
   * One cell.
   *
   * @param guarantee what is guaranteed
   * @param outcome what it came to
   * @param runs runs that were conclusive
   * @param inconclusive runs that proved nothing
   * @param acknowledged acknowledged messages over all runs
   * @param lost of those, lost
   * @param runsWithLoss runs in which anything was lost, or after which the system did not come
   *     back
   * @param unrecovered runs after which the system did not come back
   * @param lossRateUpperBound upper 95 % confidence bound on the share of runs that lose, 0 to 1
   * @param note one sentence, or empty
   * @param reports paths of the runs' reports, relative to the matrix page
   * @param cost what the configuration costs under this fault; null where nothing was measured
   * @param remarks a few words each, for the grid: further harm, and the ids of defects
   */
  public record Cell(
      @JsonProperty("promise") CellGuarantee guarantee,
      CellStatus outcome,
      int runs,
      int inconclusive,
      long acknowledged,
      long lost,
      int runsWithLoss,
      int unrecovered,
      double lossRateUpperBound,
      String note,
      List<String> reports,
      @Nullable Cost cost,
      List<String> remarks) {
    public Cell {
      reports = List.copyOf(reports);
      remarks = remarks == null ? List.of() : List.copyOf(remarks);
    }

    /**
     * Returns its colour. A cell in which messages were lost is never green: whoever chooses a
     * configuration must see that they are gone, also where that is waived.
     */
    public String tone() {
      return switch (outcome) {
        case HELD -> lost > 0 || runsWithLoss > 0 ? "loss" : "good";
        case BROKEN -> "bad";
        case LOSS_SHOWN -> "loss";
        case NOT_SHOWN, INCONCLUSIVE -> "unsure";
        case SKIPPED -> "plain";
      };
    }
  }

  /**
   * Cost of a configuration: medians of the runs of a cell.
   *
   * @param carriedPerSecond operations a second that the cluster carried without faults; 0 if no
   *     run measured it
   * @param sendP99Millis 99th percentile of the latency of sends before the faults, in
   *     milliseconds; 0 if no run measured it
   * @param outageMillis longest time in which no queue could be written, in milliseconds
   */
  public record Cost(double carriedPerSecond, double sendP99Millis, double outageMillis) {}
}
