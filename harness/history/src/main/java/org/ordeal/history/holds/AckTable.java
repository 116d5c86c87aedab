package org.ordeal.history.holds;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.history.text.Labeled;

/**
 * The table of what a cluster waits for before it acknowledges each kind of request. Immutable.
 *
 * @param cells by request, then by column; a row has a cell in every column
 */
public record AckTable(@JsonValue List<AckCell> cells) {

  /** The table of a run whose faults held nothing. */
  public static final AckTable NONE = new AckTable(List.of());

  /** The result of one cell. */
  public enum Waits implements Labeled {
    /** The request succeeds without a hold, and was never acknowledged during one. */
    YES,
    /** A request was invoked and acknowledged during one hold. */
    NO,
    NOT_TESTED
  }

  /**
   * One cell.
   *
   * @param required whether the configuration guarantees it, so that {@code NO} is a failure
   * @param held requests that a hold kept from being acknowledged
   * @param early requests that were invoked and acknowledged during one hold
   * @param reason why it was not tested, or why a "yes" is weak, as a clause for people; otherwise
   *     empty
   */
  public record AckCell(
      RequestKind request,
      Awaited awaited,
      Waits waits,
      boolean required,
      long held,
      long early,
      String reason) {

    /**
     * Returns whether later builds must wait too. A broker that never answered may say OK after its
     * timeout in the next run, so its silence binds only where a guarantee forbids that.
     */
    public boolean binds() {
      return waits == Waits.YES && (required || reason.isEmpty());
    }

    /** Returns whether a guarantee did not hold. */
    public boolean violated() {
      return required && waits == Waits.NO;
    }

    /** Returns the text of the cell, such as {@code yes} or {@code NO (required)}. */
    public String describe() {
      return violated() ? "NO (required)" : waits.label().replace('-', ' ');
    }

    private String footnote() {
      return waits == Waits.YES
          ? "The yes of %s under %s is weak: %s."
              .formatted(request.describe(), awaited.describe(), reason)
          : "Not tested: %s.".formatted(reason);
    }
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public AckTable {
    cells = List.copyOf(cells);
  }

  /** Returns the cells row by row. */
  public List<List<AckCell>> rows() {
    return cells.stream()
        .map(AckCell::request)
        .distinct()
        .map(kind -> cells.stream().filter(one -> one.request == kind).toList())
        .toList();
  }

  /** Returns a sentence for each reason for which cells were not tested, and for each weak yes. */
  public List<String> footnotes() {
    return cells.stream()
        .filter(cell -> !cell.reason.isEmpty())
        .map(AckCell::footnote)
        .distinct()
        .toList();
  }

  /** Returns the table and its footnotes as text; no lines for {@link #NONE}. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(line("OK is sent after ...", Stream.of(Awaited.values()).map(Awaited::describe)));
    for (List<AckCell> row : rows()) {
      lines.add(line(row.get(0).request.describe(), row.stream().map(AckCell::describe)));
    }
    lines.addAll(footnotes());
    return cells.isEmpty() ? List.of() : lines;
  }

  private static String line(String heading, Stream<String> cells) {
    return cells.map("%-20s"::formatted).reduce("%-23s".formatted(heading), String::concat).strip();
  }
}
