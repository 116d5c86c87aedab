package org.ordeal.verdict;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Obligations.State;
import org.ordeal.history.Operation;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.verdict.evidence.Accounts;
import org.ordeal.verdict.evidence.Causes;
import org.ordeal.verdict.evidence.DiskFacts;
import org.ordeal.verdict.promise.Ruling;
import org.ordeal.verdict.promise.Waivers;

/**
 * The verdict of a run, with its reasons.
 *
 * <p>A failure outweighs a doubt, which outweighs a pass, unless a fault disk did what no local
 * disk does: then there is no verdict. Two things soften that. A check whose findings all have a
 * waiver passes, and says so. Where the drain did not reach the end for a reason of the harness,
 * what was not read is not lost: a check that found nothing but missing messages is in doubt.
 *
 * @param reason why, in a sentence or a few
 * @param checks the checks, with the verdicts that they have in the light of the promise
 * @param failures the violated guarantees, one for each cause
 * @param doubts every reason why the run proves nothing, also where a failure outweighs them
 */
public record Judgement(
    Verdict verdict,
    String reason,
    Map<String, CheckResult> checks,
    List<Failure> failures,
    List<Doubt> doubts) {

  /** Anomalies that an incomplete drain causes although the messages exist. */
  private static final Set<AnomalyKind> CAUSED_BY_INCOMPLETE_DRAIN =
      EnumSet.of(
          AnomalyKind.LOST,
          AnomalyKind.UNREADABLE,
          AnomalyKind.TRUNCATED,
          AnomalyKind.OFFSET_GAP,
          AnomalyKind.CONSUMED_THEN_LOST,
          AnomalyKind.NEVER_DELIVERED,
          AnomalyKind.COMMITTED_MISSING,
          AnomalyKind.NEVER_ASKED);

  private static final Set<Doubt.Kind> NOT_READ =
      EnumSet.of(Doubt.Kind.NOT_DRAINED, Doubt.Kind.INCOMPLETE_HISTORY);

  public Judgement {
    checks = Map.copyOf(checks);
    failures = List.copyOf(failures);
    doubts = List.copyOf(doubts);
    assert verdict != Verdict.FAIL || !failures.isEmpty();
    assert verdict != Verdict.UNKNOWN || !doubts.isEmpty();
    assert verdict != Verdict.PASS || (failures.isEmpty() && doubts.isEmpty());
  }

  /**
   * Weighs what a run has shown.
   *
   * @param waivers findings that violate no guarantee
   * @param results of the checks that must hold, by name
   * @param unrecovered nodes and groups that never came back
   * @param lapses obligations that did not hold
   * @param ofHarness reasons why the run proves nothing, beside those of the checks and faults
   */
  public static Judgement of(
      Waivers waivers,
      Map<String, CheckResult> results,
      List<String> unrecovered,
      List<Accounts.Lapse> lapses,
      List<Doubt> ofHarness) {
    Map<String, CheckResult> checks = new TreeMap<>();
    List<CheckResult> failed = new ArrayList<>();
    List<CheckResult> waived = new ArrayList<>();
    Set<String> reasons = new LinkedHashSet<>();
    Set<String> facts = new LinkedHashSet<>();
    // The harness's own doubts come first: the doubts of checks are often their consequence.
    List<Doubt> doubts = new ArrayList<>(ofHarness);
    boolean read = doubts.stream().map(Doubt::kind).noneMatch(NOT_READ::contains);
    for (var entry : new TreeMap<>(results).entrySet()) {
      String name = entry.getKey();
      CheckResult result = entry.getValue();
      CheckResult judged = result;
      Set<AnomalyKind> found = result.violations();
      if (result.verdict() == Verdict.FAIL && !found.isEmpty()) {
        Ruling ruling = waivers.rule(result, found);
        if (!read
            && CAUSED_BY_INCOMPLETE_DRAIN.containsAll(unwaived(result, waivers).violations())) {
          judged = unread(result);
        } else if (ruling.state() == Ruling.State.UNDECIDED) {
          judged =
              result.with(Verdict.UNKNOWN, "%s (%s)".formatted(ruling.fact(), result.reason()));
        } else if (ruling.state() == Ruling.State.WAIVED) {
          judged = permitted(result, ruling.fact());
          waived.add(result);
          reasons.add(ruling.fact());
        } else {
          facts.add(ruling.fact());
        }
        judged = judged.withWaived(ruling.waived());
      }
      if (judged.verdict() == Verdict.FAIL) {
        failed.add(unwaived(judged, waivers));
      } else if (judged.verdict() == Verdict.UNKNOWN) {
        doubts.add(
            new Doubt(Doubt.Kind.UNDECIDED_CHECK, name + ": " + Causes.sentence(judged.reason())));
      }
      checks.put(name, judged.ending(null));
    }
    List<FaultRecord> faults = waivers.faults();
    faults.stream()
        .filter(fault -> !fault.took())
        .forEach(fault -> doubts.add(withoutEvidence(fault)));
    if (checks.isEmpty() && doubts.isEmpty()) {
      doubts.add(new Doubt(Doubt.Kind.UNDECIDED_CHECK, "No check was run."));
    }
    Causes causes = new Causes(faults, lapses);
    // Findings about messages come first: an unrecovered node may be their consequence.
    List<Failure> failures = new ArrayList<>(causes.of(failed));
    failures.addAll(causes.ofUnrecovered(unrecovered));
    if (failures.isEmpty()) {
      // No cause was described, but it is still a failure.
      failed.forEach(check -> failures.add(new Failure(Causes.sentence(check.reason()), Map.of())));
    }
    List<Doubt> unlikeReality = DiskFacts.doubts(faults);
    doubts.addAll(unlikeReality);
    if (!failures.isEmpty() && unlikeReality.isEmpty()) {
      String reason = (sentences(failures) + " " + String.join(" ", facts).strip()).strip();
      return new Judgement(Verdict.FAIL, reason, checks, failures, doubts);
    }
    if (doubts.isEmpty()
        && lapses.stream().anyMatch(lapse -> lapse.count().state() == State.BROKEN)) {
      doubts.add(
          new Doubt(Doubt.Kind.UNDECIDED_CHECK, "An obligation is broken, and no check failed."));
    }
    if (!doubts.isEmpty()) {
      return new Judgement(
          Verdict.UNKNOWN,
          "The run proves nothing: "
              + String.join(" ", doubts.stream().map(Doubt::sentence).toList()),
          checks,
          List.of(),
          doubts);
    }
    String reason =
        waived.isEmpty()
            ? waivers.promise().sentence()
            : "%s This is waived: %s"
                .formatted(sentences(causes.of(waived)), String.join(" ", reasons));
    return new Judgement(Verdict.PASS, reason, checks, failures, doubts);
  }

  /** Returns the nodes and groups whose absence fails the run. */
  List<String> unrecovered() {
    return failures.stream().flatMap(failure -> failure.unrecovered().stream()).toList();
  }

  /** Returns when each failure showed that broke no obligation; the end of time if not known. */
  List<Long> failedBeside(List<Accounts.Lapse> lapses) {
    return failures.stream()
        .filter(
            failure ->
                lapses.stream()
                    .noneMatch(
                        lapse ->
                            lapse.anomaly() != null
                                && failure.anomalies().containsKey(lapse.anomaly())))
        .map(
            failure ->
                checks.values().stream()
                    .flatMap(check -> check.anomalies().stream())
                    .filter(anomaly -> failure.anomalies().containsKey(anomaly.kind()))
                    .flatMap(anomaly -> anomaly.operations().reversed().stream())
                    .map(Operation::time)
                    .findFirst()
                    .orElse(Long.MAX_VALUE))
        .toList();
  }

  /** Leaves out what is permitted beside a failure. Missing messages are reported together. */
  private static CheckResult unwaived(CheckResult result, Waivers waivers) {
    Set<AnomalyKind> wrong = result.violations();
    wrong.removeIf(kind -> waivers.rule(result, Set.of(kind)).state() == Ruling.State.WAIVED);
    boolean ofOneLoss =
        result.count(AnomalyKind.LOST) + result.count(AnomalyKind.UNREADABLE) > 0
            && wrong.stream().anyMatch(CAUSED_BY_INCOMPLETE_DRAIN::contains);
    return wrong.isEmpty() || ofOneLoss ? result : result.only(wrong);
  }

  private static String sentences(List<Failure> failures) {
    return String.join(" ", failures.stream().map(Failure::sentence).toList());
  }

  private static CheckResult unread(CheckResult result) {
    return result.with(
        Verdict.UNKNOWN,
        "Not every queue was read to its end, so that what is missing may be there. (%s)"
            .formatted(result.reason()));
  }

  /** Marks the findings as permitted; an incomplete check may have missed further findings. */
  private static CheckResult permitted(CheckResult result, String waiver) {
    String found = "%s This is waived: %s".formatted(Causes.sentence(result.reason()), waiver);
    String doubt = result.doubt();
    return doubt == null
        ? result.with(Verdict.PASS, found)
        : result.with(Verdict.UNKNOWN, "%s (%s)".formatted(Causes.sentence(doubt), found));
  }

  private static Doubt withoutEvidence(FaultRecord fault) {
    String seen =
        fault.evidence().isEmpty()
            ? ""
            : " (" + fault.evidence().getLast().observation().replaceAll("\\.$", "") + ")";
    return new Doubt(
        Doubt.Kind.FAULT_WITHOUT_EVIDENCE,
        "There is no evidence that the planned fault %s:%s took effect%s."
            .formatted(fault.fault(), fault.target(), seen));
  }
}
