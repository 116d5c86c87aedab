package org.ordeal.suite.search;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.Symptom;
import org.ordeal.history.Verdict;
import org.ordeal.suite.draw.DrawnTrial;

/**
 * Equal symptoms of a search. Immutable.
 *
 * @param trials the number of drawn trials that have shown it
 * @param shrunk whether the witness is as small as the search can make it
 */
public record SymptomRow(SymptomKey key, int trials, SymptomWitness witness, boolean shrunk) {
  /**
   * The gravest first, and of these first what neither the baseline nor a known defect explains.
   */
  static final Comparator<SymptomRow> BY_URGENCY =
      Comparator.<SymptomRow, Boolean>comparing(row -> row.key.attribution == Attribution.INHERITED)
          .thenComparing(row -> !row.key.known.isEmpty())
          .thenComparing(row -> row.key.symptom.harm())
          .thenComparingInt(row -> -row.trials);

  /**
   * The facts by which symptoms are equal.
   *
   * @param subject the topology, or the store of a walk with the way in which it failed
   * @param attribution null without a baseline
   * @param known a sentence for each known defect that it looks like. They keep a new cause from
   *     hiding in the row of a known one, and decide nothing
   */
  public record SymptomKey(
      String subject, Symptom symptom, @Nullable Attribution attribution, List<String> known) {}

  /**
   * The smallest run that shows a symptom.
   *
   * @param trial the number of the trial from which it comes
   * @param directory of the run, relative to that of the search
   * @param example the sentence of its verdict
   */
  public record SymptomWitness(int trial, DrawnTrial drawn, String directory, String example) {
    SymptomWitness in(Path search) {
      return new SymptomWitness(trial, drawn, search.resolve(directory).toString(), example);
    }
  }

  /** Returns the verdict of a search that has only this row. */
  public Verdict verdict() {
    if (key.attribution == null) {
      return key.symptom.harm().breaks() ? Verdict.FAIL : Verdict.UNKNOWN;
    }
    return switch (key.attribution) {
      case REGRESSION, LARGER, ON_SAME_INPUT -> Verdict.FAIL;
      // Among thousands of trials, some have a rare loss of both builds on one build only.
      case NEW_LOSS, NEEDS_TRIALS, TOO_RARE -> Verdict.UNKNOWN;
      case INHERITED -> Verdict.PASS;
    };
  }
}
