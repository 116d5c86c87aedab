package org.ordeal.reports.summary;

import java.nio.file.Path;
import java.util.List;
import org.ordeal.history.Verdict;

/**
 * One rule or event of a {@link Summary}. Immutable.
 *
 * @param scope the cluster and the faults that it is about; may be empty
 * @param text the finding that decided, in a line
 * @param advice further lines that every format shows
 * @param details further findings, which a terminal leaves out
 * @param evidence directories of its runs and other results; the one that decided comes first
 */
public record SummaryRow(
    String name,
    String scope,
    RowStatus status,
    String text,
    List<String> advice,
    List<String> details,
    List<Path> evidence) {

  /** The outcome of a row, the worst first. */
  public enum RowStatus {
    FAIL(Verdict.FAIL, "fail", "bad"),
    /** A failure that was seen too seldom to tell whether the baseline has it too. */
    RARE(Verdict.PASS, "rare", "loss"),
    UNKNOWN(Verdict.UNKNOWN, "unknown", "unsure"),
    NOT_RUN(Verdict.UNKNOWN, "not run", "plain"),
    /** An optional check that this machine could not make. It fails nothing, and is never green. */
    SKIPPED(Verdict.PASS, "not run", "plain"),
    /** A failure that the baseline has too. */
    INHERITED(Verdict.PASS, "inherited", "loss"),
    /** A failure that the user has examined and accepted. */
    ACCEPTED(Verdict.PASS, "accepted", "loss"),
    /** A pass with a permitted loss, or a risk of one. It is never green. */
    PASS_WITH_HARM(Verdict.PASS, "pass", "loss"),
    PASS(Verdict.PASS, "pass", "good");

    public final Verdict verdict;
    public final String word;

    /** The class of its colour on a page. */
    public final String tone;

    RowStatus(Verdict verdict, String word, String tone) {
      this.verdict = verdict;
      this.word = word;
      this.tone = tone;
    }

    /** Returns whether a guarantee was violated, and that does not fail the command. */
    public boolean isExcused() {
      return this == RARE || this == INHERITED || this == ACCEPTED;
    }
  }

  public SummaryRow {
    advice = List.copyOf(advice);
    details = List.copyOf(details);
    evidence = evidence.stream().distinct().toList();
  }

  /** Returns whether JUnit XML has it as skipped: it is neither a success nor a reason to fail. */
  public boolean skipped() {
    return status == RowStatus.NOT_RUN || status == RowStatus.SKIPPED || status.isExcused();
  }

  public Verdict verdict() {
    return status.verdict;
  }
}
