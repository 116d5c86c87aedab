package org.ordeal.suite.release;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.ordeal.history.text.Plurals.counted;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.explore.WalkResult;
import org.ordeal.gate.Acceptance;
import org.ordeal.gate.FaultTrials;
import org.ordeal.gate.Finding;
import org.ordeal.gate.GateDecision.DecidedRow;
import org.ordeal.gate.Harm;
import org.ordeal.gate.LossPlace;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Samples;
import org.ordeal.gate.Standing;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ShellWords;
import org.ordeal.model.store.SpecFile;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.suite.policy.ControlRule;
import org.ordeal.suite.policy.PlannedRule;
import org.ordeal.suite.trial.ImageScenario;
import org.ordeal.suite.trial.RequiredFault;
import org.ordeal.verdict.evidence.Causes;

/** Puts a decided row into words. For one use. */
final class RowText {

  /** Symptoms in the line of a row; the details have all. */
  private static final int SHOWN = 2;

  private final DecidedRow row;
  private final @Nullable PlannedRule rule;

  /** The findings of each symptom in all kinds of try, the worst first. */
  private final List<List<Finding>> symptoms;

  RowText(DecidedRow row, @Nullable PlannedRule rule) {
    this.row = row;
    this.rule = rule;
    boolean lost =
        row.findings().stream().anyMatch(one -> one.symptom().harm() == Harm.PERMITTED_LOSS);
    boolean violated =
        row.findings().stream()
            .anyMatch(
                one -> one.standing() == row.standing() && one.symptom().harm() == Harm.VIOLATION);
    symptoms =
        List.copyOf(
            row.findings().stream()
                .filter(
                    one ->
                        !(lost && one.symptom().harm() == Harm.RISK)
                            && !(violated && one.symptom().harm() == Harm.BEHAVIOUR))
                .collect(
                    groupingBy(
                        one -> List.of(one.symptom(), one.standing()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
  }

  static String tries(long count) {
    return count + (count == 1 ? " try" : " tries");
  }

  /** Rounds up, so that a sentence never claims too much. */
  static String percent(double share) {
    return "%.1f %%".formatted(Math.ceil(share * 1000 - 1e-9) / 10);
  }

  static RowStatus status(Standing standing) {
    return switch (standing) {
      case BROKEN -> RowStatus.FAIL;
      case UNDECIDED -> RowStatus.UNKNOWN;
      case NOT_RUN -> RowStatus.NOT_RUN;
      case RARE -> RowStatus.RARE;
      case INHERITED -> RowStatus.INHERITED;
      case ACCEPTED -> RowStatus.ACCEPTED;
      case SKIPPED -> RowStatus.SKIPPED;
      case KEPT -> RowStatus.PASS;
    };
  }

  SummaryRow summarize(String name, String scope) {
    List<String> sentences = symptoms.stream().map(RowText::describe).toList();
    List<String> line = new ArrayList<>(sentences.stream().limit(SHOWN).toList());
    if (sentences.size() > SHOWN) {
      line.add("And %s.".formatted(counted(sentences.size() - SHOWN, "further symptom")));
    }
    if (row.standing() == Standing.NOT_RUN) {
      line.add("This build has no result for it.");
    } else if (!row.complete() && row.standing() != Standing.BROKEN) {
      line.addFirst(shortfall());
    } else if (line.isEmpty()) {
      line.add(kept());
    }
    if (!row.standing().leavesOpen()) {
      // Its example says which setting permits the loss.
      permitted().map(one -> one.first().example()).limit(1).forEach(line::add);
    }
    if (cutsOffBeforeKill() && !row.findings().isEmpty()) {
      line.add("In this row, the master is cut off before it is killed.");
    }
    List<String> details = new ArrayList<>(sentences.stream().skip(SHOWN).toList());
    symptoms.stream()
        .map(same -> same.getFirst().first().example())
        .distinct()
        .filter(example -> !line.contains(example))
        .forEach(details::add);
    reasons().forEach(why -> details.add("Not counted: " + why));
    Stream<TryId> tries =
        Stream.concat(
            row.findings().stream().map(Finding::witness), row.tries().stream().map(TryResult::id));
    boolean harmed = row.standing() == Standing.KEPT && permittedLosses() > 0;
    return new SummaryRow(
        name,
        scope,
        harmed ? RowStatus.PASS_WITH_HARM : status(row.standing()),
        String.join(" ", line),
        advice(),
        details,
        tries.map(id -> Path.of(id.directory())).toList());
  }

  private boolean cutsOffBeforeKill() {
    Servers cluster = rule == null ? null : rule.cluster();
    return cluster != null && RequiredFault.cutsOffBeforeKill(row.fault(), cluster);
  }

  private Stream<Finding> permitted() {
    return row.findings().stream()
        .filter(one -> Set.of(Harm.PERMITTED_LOSS, Harm.RISK).contains(one.symptom().harm()));
  }

  private long permittedLosses() {
    return row.tries().stream()
        .filter(one -> one.state() == TryState.COMPLETE)
        .flatMap(one -> one.occurrences().stream())
        .filter(
            one ->
                one.symptom().harm() == Harm.PERMITTED_LOSS
                    && one.symptom().fault().equals(row.fault()))
        .mapToLong(Occurrence::amount)
        .sum();
  }

  private String kept() {
    if (row.fault().equals(ImageScenario.FAULT)) {
      return "Kept in every crash image.";
    }
    if (row.fault().equals(HoldTrial.NAME)) {
      return "No OK came earlier than the settings allow.";
    }
    String all = Figures.count(row.acknowledged());
    return permittedLosses() > 0
        ? "Lost %s of %s messages in %s, as the settings permit."
            .formatted(Figures.count(permittedLosses()), all, trials())
        : "Kept: none of %s acknowledged messages was lost in %s.".formatted(all, trials());
  }

  private String trials() {
    long simulated =
        row.tries().stream()
            .filter(one -> !one.history().isEmpty())
            .mapToLong(one -> one.trialsOf(row.fault()).count())
            .sum();
    return counted(row.trials(), "trial")
        + (simulated == 0 ? "" : " (%d simulated)".formatted(simulated));
  }

  private String shortfall() {
    String text = "Too few trials so far: %d.".formatted(row.trials());
    if (rule != null && rule.rule() instanceof ControlRule control && row.trials() > 0) {
      text =
          "The control lost %d messages, and must lose %d in %s."
              .formatted(permittedLosses(), control.lost(), counted(control.runs(), "run"));
    } else if (row.trials() > 0 && !row.neverPending().isEmpty()) {
      text = "No trial had work pending for: %s.".formatted(String.join(", ", row.neverPending()));
    }
    return text + reasons().findFirst().map(why -> " Not counted: " + why).orElse("");
  }

  private Stream<String> reasons() {
    return row.tries().stream()
        .flatMap(
            one ->
                Stream.concat(
                    one.faults().stream()
                        .filter(own -> own.fault().equals(row.fault()))
                        .map(FaultTrials::whyNoTrial),
                    Stream.of(one.problem())))
        .filter(why -> !why.isEmpty())
        .map(Causes::asSentence)
        .distinct();
  }

  /** Says what a symptom did and how often, and what the baseline does. */
  private static String describe(List<Finding> same) {
    Finding first = same.getFirst();
    Symptom symptom = first.symptom();
    Samples own = pooled(same, Finding::candidate);
    long amount = own.amounts().stream().mapToLong(Long::longValue).sum();
    String facts =
        Stream.of(symptom.detail(), place(symptom.place()))
            .filter(one -> !one.isEmpty())
            .collect(joining("; "));
    String often = "in %d of %s".formatted(own.hits(), tries(own.size()));
    boolean ofImages = symptom.ofImages();
    boolean lost = symptom.anomaly().equals(AnomalyKind.LOST.id()) && !ofImages;
    String what =
        switch (symptom.harm()) {
          case RISK -> "No message was lost, but the settings permit a loss";
          case PERMITTED_LOSS ->
              "%s %s, which the settings permit and the policy does not"
                  .formatted(lost ? "Lost " + messages(amount) : symptom.anomaly(), often);
          case PLAIN_LOSS, VIOLATION, GAP, BEHAVIOUR ->
              "%s%s %s"
                  .formatted(
                      lost
                          ? "Lost " + messages(amount)
                          : symptom.anomaly()
                              + (amount > own.hits() && !ofImages
                                  ? ", " + Figures.count(amount) + " times"
                                  : ""),
                      facts.isEmpty() ? "" : " (%s)".formatted(facts),
                      often);
        };
    return what + comparison(first, own, pooled(same, Finding::baseline)) + ".";
  }

  private static String messages(long count) {
    return Figures.count(count) + (count == 1 ? " message" : " messages");
  }

  private static Samples pooled(List<Finding> same, Function<Finding, Samples> build) {
    return new Samples(same.stream().flatMap(one -> build.apply(one).amounts().stream()).toList());
  }

  private static String place(LossPlace place) {
    return switch (place) {
      case ON_NO_DISK -> "on no disk";
      case ON_MINORITY -> "on a minority of the disks";
      case ON_MAJORITY -> "durable before";
      case STILL_IN_LOG -> "still in a log";
      case NONE -> "";
    };
  }

  private static String whyNotAccepted(Acceptance acceptance, Symptom symptom) {
    return acceptance.covers(symptom)
        ? "; it was accepted only until " + acceptance.until()
        : "; no accepted failure has the detail '%s'".formatted(Acceptance.detailOf(symptom));
  }

  private static String comparison(Finding finding, Samples own, Samples earlier) {
    Acceptance acceptance = finding.acceptance();
    if (acceptance != null && finding.standing() == Standing.ACCEPTED) {
      String until = acceptance.until().equals(LocalDate.MAX) ? "" : " until " + acceptance.until();
      return "; accepted%s: %s".formatted(until, acceptance.reason());
    }
    String expired = acceptance == null ? "" : whyNotAccepted(acceptance, finding.symptom());
    String baseline = "the baseline in %d of %d".formatted(earlier.hits(), earlier.size());
    return expired
        + switch (finding.attribution()) {
          case null -> "";
          case REGRESSION -> "; %s: a regression".formatted(baseline);
          case ON_SAME_INPUT -> "; %s on the same input: a regression".formatted(baseline);
          case NEW_LOSS ->
              "; %s, and when the gate decided, it had never lost so much in that place"
                  .formatted(baseline);
          case LARGER ->
              (finding.symptom().ofImages()
                      ? "; a regression: %.0f images with it for 100 without, and %.0f on the baseline (medians)"
                      : "; a regression: %.0f in a try, and %.0f on the baseline (medians)")
                  .formatted(own.median(), earlier.median());
          case NEEDS_TRIALS ->
              "; %s: more trials must decide (--run, with a system as the baseline)"
                  .formatted(baseline);
          case TOO_RARE -> "; %s: too rare to attribute".formatted(baseline);
          case INHERITED ->
              finding.symptom().harm() == Harm.RISK
                  ? ""
                  : "; " + (earlier.hits() > 0 ? baseline : "the baseline in other trials");
        };
  }

  /** Returns the remedies and the command of a failure that somebody must look at. */
  private List<String> advice() {
    List<String> advice = new ArrayList<>();
    Servers cluster = rule == null ? null : rule.cluster();
    if (permitted().findAny().isPresent()
        && cluster != null
        && !ClusterText.safer(cluster).isEmpty()
        && !row.standing().leavesOpen()) {
      advice.add(
          "An OK waits for a second copy only with %s.".formatted(ClusterText.safer(cluster)));
    }
    for (Finding finding : symptoms.stream().limit(SHOWN).map(List::getFirst).toList()) {
      if (finding.standing() == Standing.BROKEN || finding.standing() == Standing.RARE) {
        Path directory = Path.of(finding.witness().directory());
        advice.addAll(DefectLabels.of(directory, finding.first()));
        if (finding.standing() == Standing.RARE && Files.exists(directory.resolve(SpecFile.NAME))) {
          advice.add("Repeat it: ordeal run --spec " + ShellWords.quoted(directory.toString()));
        } else if (Files.exists(directory.resolve(WalkResult.FILE))) {
          advice.add(
              "Repeat it: ordeal explore --image " + ShellWords.quoted(directory.toString()));
        }
      }
    }
    return advice.stream().distinct().toList();
  }
}
