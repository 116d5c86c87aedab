package org.ordeal.suite.release;

import static java.util.stream.Collectors.joining;
import static org.ordeal.history.text.Plurals.counted;

import java.util.ArrayList;
import java.util.List;
import org.ordeal.gate.Confidence;
import org.ordeal.gate.GateDecision.DecidedRow;
import org.ordeal.gate.Harm;
import org.ordeal.gate.Standing;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.reports.summary.SummaryAnswer;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.suite.policy.PlannedRule;
import org.ordeal.suite.release.ReleaseGate.BuildAnswer;

/** The questions with which a reader comes to a gate. An open gate does not answer the first. */
final class GateAnswers {

  /** Rows that an answer names. */
  private static final int NAMED = 4;

  private GateAnswers() {}

  static List<SummaryAnswer> of(List<BuildAnswer> answers) {
    List<DecidedRow> rows =
        answers.stream().flatMap(one -> one.decision().rows().stream()).toList();
    List<DecidedRow> ofGuarantees = new ArrayList<>();
    for (BuildAnswer answer : answers) {
      answer.decision().rows().stream()
          .filter(row -> !row.findings().isEmpty() || isOfGuarantee(answer, row))
          .forEach(ofGuarantees::add);
    }
    boolean trusted =
        answers.stream()
            .allMatch(
                one -> one.decision().damaged().isEmpty() && one.decision().divergent().isEmpty());
    List<SummaryAnswer> all = new ArrayList<>(List.of(guarantees(ofGuarantees, trusted)));
    if (answers.stream().anyMatch(one -> one.gate().baseline != null)) {
      all.add(comparison(rows, trusted));
    }
    return all;
  }

  private static boolean isOfGuarantee(BuildAnswer answer, DecidedRow row) {
    PlannedRule rule = answer.gate().plan.rules().get(row.rule());
    return rule != null && rule.rule().isGuarantee();
  }

  private static SummaryAnswer guarantees(List<DecidedRow> rows, boolean trusted) {
    List<DecidedRow> broken =
        rows.stream()
            .filter(
                row ->
                    row.findings().stream()
                        .anyMatch(
                            one ->
                                one.symptom().harm().breaks()
                                    && one.symptom().harm() != Harm.BEHAVIOUR))
            .toList();
    List<DecidedRow> kept = rows.stream().filter(row -> row.standing() == Standing.KEPT).toList();
    int open = rows.size() - broken.size() - kept.size();
    String text = "Kept in %d of %s.".formatted(kept.size(), counted(rows.size(), "row"));
    text += broken.isEmpty() ? "" : " Broken: %s.".formatted(names(broken));
    text += open == 0 ? "" : " Not shown in %d.".formatted(open);
    text += trusted ? "" : " Some evidence cannot be trusted.";
    RowStatus status =
        !broken.isEmpty()
            ? RowStatus.FAIL
            : open > 0 || !trusted || rows.isEmpty() ? RowStatus.UNKNOWN : RowStatus.PASS;
    return new SummaryAnswer("Which guarantees hold?", status, text + sensitivity(kept));
  }

  /** Says how rare a failure could be, and still have been found with a probability of 95 %. */
  private static String sensitivity(List<DecidedRow> kept) {
    List<DecidedRow> ofFaults =
        kept.stream().filter(row -> !row.fault().equals(HoldTrial.NAME)).toList();
    if (ofFaults.isEmpty()) {
      return "";
    }
    long fewest = ofFaults.stream().mapToLong(DecidedRow::trials).min().orElseThrow();
    return fewest == 0
        ? ""
        : " A failure in fewer than %s of the trials of a fault can be missed (95 %% confidence)."
            .formatted(RowText.percent(Confidence.upperBound(0, fewest)));
  }

  private static SummaryAnswer comparison(List<DecidedRow> rows, boolean trusted) {
    String question = "Is the build worse than its baseline?";
    List<DecidedRow> worse = with(rows, Standing.BROKEN);
    if (!worse.isEmpty()) {
      return new SummaryAnswer(question, RowStatus.FAIL, "Yes: %s.".formatted(names(worse)));
    }
    if (!trusted || rows.stream().anyMatch(row -> !row.standing().leavesOpen())) {
      return new SummaryAnswer(
          question, RowStatus.UNKNOWN, "That is not known: the trials do not suffice.");
    }
    List<DecidedRow> rare = with(rows, Standing.RARE);
    int inherited = with(rows, Standing.INHERITED).size();
    String text =
        "No."
            + (inherited == 0
                ? ""
                : " The baseline fails alike in %s.".formatted(counted(inherited, "row")));
    return rare.isEmpty()
        ? new SummaryAnswer(question, RowStatus.PASS, text)
        : new SummaryAnswer(
            question,
            RowStatus.RARE,
            "Not measurably. Too rare to attribute: %s.".formatted(names(rare)));
  }

  private static List<DecidedRow> with(List<DecidedRow> rows, Standing standing) {
    return rows.stream().filter(row -> row.standing() == standing).toList();
  }

  private static String names(List<DecidedRow> rows) {
    String named =
        rows.stream()
            .limit(NAMED)
            .map(row -> GateReport.rowName(row.rule(), row.fault()))
            .collect(joining("; "));
    return named + (rows.size() > NAMED ? "; and %d more".formatted(rows.size() - NAMED) : "");
  }
}
