package org.ordeal.gate;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.Experiment.Inquiry;
import org.ordeal.gate.GateDecision.DecidedRow;
import org.ordeal.gate.GatePlan.BaselineSource;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryRequest.Purpose;
import org.ordeal.gate.TryResult.TryState;

/**
 * Decides from the tries of two builds whether the candidate may be released, or which tries are
 * missing. A pure function: it reads no file, and knows no defect.
 */
public final class Gate {

  /** The rule of the rows for tries that no rule of the policy is about. */
  public static final String OTHER_RESULTS = "other results";

  /** Simulated kinds of which one seed runs twice. */
  private static final int REPLAYED_KINDS = 2;

  /** A symptom in the tries of one kind. */
  private record KindSymptom(String kind, Symptom symptom) {}

  private final GatePlan plan;
  private final BuildTries candidate;
  private final BuildTries baseline;

  /** Each symptom that counts, with the first try that shows it. */
  private final Map<KindSymptom, TryResult> witnesses = new LinkedHashMap<>();

  private final Experiment experiment;

  /** By rule, in the order of the plan. */
  private final Map<String, List<Inquiry>> comparisons = new LinkedHashMap<>();

  private Gate(GatePlan plan, List<TryResult> candidateTries, List<TryResult> baselineTries) {
    this.plan = plan;
    candidate = new BuildTries(BuildRole.CANDIDATE, candidateTries);
    baseline = new BuildTries(BuildRole.BASELINE, baselineTries);
    for (TryResult one : candidate.all()) {
      one.occurrences().stream()
          .map(occurrence -> new KindSymptom(one.id().kind(), occurrence.symptom()))
          .filter(this::counts)
          .forEach(symptom -> witnesses.putIfAbsent(symptom, one));
    }
    // A table of acknowledgements has dozens of cells, which chance hardly moves.
    long symptoms =
        Stream.concat(witnesses.keySet().stream(), recurringOnBaseline())
            .distinct()
            .filter(one -> one.symptom.harm() != Harm.BEHAVIOUR && !recursAlone(one))
            .count();
    experiment =
        new Experiment(plan, candidate, baseline, Math.toIntExact(symptoms), this::isAccepted);
  }

  /**
   * Decides.
   *
   * @param baseline its damaged tries are left out
   */
  public static GateDecision decide(
      GatePlan plan, List<TryResult> candidate, List<TryResult> baseline) {
    return new Gate(plan, candidate, baseline).decide();
  }

  /**
   * Returns the symptoms that the baseline has shown twice in a kind that the candidate has tried.
   * Chance could have picked any of them for a comparison, so they share the budget too.
   */
  private Stream<KindSymptom> recurringOnBaseline() {
    Set<KindSymptom> seen = new HashSet<>();
    List<KindSymptom> again = new ArrayList<>();
    for (String kind : candidate.kinds()) {
      for (TryResult one : baseline.of(kind)) {
        for (Symptom symptom :
            one.occurrences().stream().map(Occurrence::symptom).collect(toSet())) {
          if (!seen.add(new KindSymptom(kind, symptom))) {
            again.add(new KindSymptom(kind, symptom));
          }
        }
      }
    }
    return again.stream().distinct().filter(this::counts);
  }

  /** Returns whether a shorter kind shows the symptom too: that is no further symptom. */
  private boolean recursAlone(KindSymptom shown) {
    String shorter = plan.kind(shown.kind).shorter().get(shown.symptom.fault());
    return shorter != null && witnesses.containsKey(new KindSymptom(shorter, shown.symptom));
  }

  private boolean isAccepted(String kind, Symptom symptom) {
    return plan.demands().stream()
        .filter(demand -> demand.kinds().contains(kind))
        .anyMatch(
            demand ->
                plan.acceptances().stream()
                    .anyMatch(one -> one.isAbout(demand.rule(), symptom) && accepts(one, symptom)));
  }

  private boolean accepts(Acceptance acceptance, Symptom symptom) {
    return acceptance.covers(symptom) && !plan.today().isAfter(acceptance.until());
  }

  private boolean counts(KindSymptom shown) {
    return switch (shown.symptom.harm()) {
      case PLAIN_LOSS, VIOLATION, GAP -> true;
      case PERMITTED_LOSS, RISK ->
          plan.demands().stream().anyMatch(one -> one.keepsMessages() && owns(one, shown));
      case BEHAVIOUR -> plan.baseline() != BaselineSource.NONE;
    };
  }

  private static boolean owns(Demand demand, KindSymptom shown) {
    return demand.kinds().contains(shown.kind) && demand.fault().equals(shown.symptom.fault());
  }

  private GateDecision decide() {
    List<DecidedRow> rows = new ArrayList<>();
    Map<String, List<TryRequest>> byRule = new LinkedHashMap<>();
    Map<String, List<TryRequest>> firstTrials = new HashMap<>();
    for (Demand demand : Stream.concat(plan.demands().stream(), unplannedRows()).toList()) {
      DecidedRow row = row(demand);
      boolean asked = !demand.quotas().isEmpty();
      if (asked || !row.findings().isEmpty()) {
        rows.add(row);
      }
      List<TryRequest> missing =
          demand.quotas().stream().flatMap(quota -> requests(demand, quota)).toList();
      byRule.computeIfAbsent(demand.rule(), _ -> new ArrayList<>()).addAll(missing);
      if (row.standing() == Standing.NOT_RUN) {
        missing.stream()
            .limit(1)
            .forEach(firstTrials.computeIfAbsent(demand.rule(), _ -> new ArrayList<>())::add);
      }
    }
    List<TryRequest> requests = new ArrayList<>();
    byRule.forEach(
        (rule, missing) -> {
          comparisons.getOrDefault(rule, List.of()).stream()
              .filter(one -> !one.next().isEmpty())
              .sorted(Comparator.comparingDouble(Inquiry::rank))
              .forEach(one -> missing.addAll(one.next()));
          // A simulated try gives its answer in seconds.
          missing.sort(Comparator.comparing(one -> plan.kind(one.kind()).repetition()));
          requests.addAll(missing);
        });
    requests.addAll(replays());
    List<TryResult> damaged =
        candidate.all().stream().filter(one -> one.state() == TryState.DAMAGED).toList();
    List<String> failedRules =
        rows.stream()
            .filter(row -> row.standing() == Standing.BROKEN)
            .map(DecidedRow::rule)
            .toList();
    List<TryRequest> useful =
        failedRules.isEmpty() && damaged.isEmpty()
            ? requests
            : failedRules.stream()
                .flatMap(rule -> firstTrials.getOrDefault(rule, List.of()).stream())
                .toList();
    return new GateDecision(rows, damaged, divergent(), distinct(requests), distinct(useful));
  }

  private static List<TryRequest> distinct(List<TryRequest> requests) {
    Set<List<Object>> seen = new HashSet<>();
    return requests.stream()
        .filter(one -> seen.add(List.of(one.build(), one.kind(), one.number())))
        .toList();
  }

  /** Returns a row for each symptom outside the planned rows, such as one that needs no fault. */
  private Stream<Demand> unplannedRows() {
    Map<List<String>, Set<String>> kinds = new LinkedHashMap<>();
    for (KindSymptom shown : witnesses.keySet()) {
      if (plan.demands().stream().noneMatch(demand -> owns(demand, shown))) {
        String rule =
            plan.demands().stream()
                .filter(demand -> demand.kinds().contains(shown.kind))
                .map(Demand::rule)
                .findFirst()
                .orElse(OTHER_RESULTS);
        kinds
            .computeIfAbsent(List.of(rule, shown.symptom.fault()), _ -> new HashSet<>())
            .add(shown.kind);
      }
    }
    return kinds.entrySet().stream()
        .map(
            row ->
                new Demand(
                    row.getKey().getFirst(),
                    row.getKey().getLast(),
                    row.getValue(),
                    List.of(),
                    false));
  }

  private DecidedRow row(Demand demand) {
    List<Finding> findings = new ArrayList<>();
    witnesses.forEach(
        (shown, witness) -> {
          Harm harm = shown.symptom.harm();
          boolean permitted = harm == Harm.PERMITTED_LOSS || harm == Harm.RISK;
          if (owns(demand, shown) && (demand.keepsMessages() || !permitted)) {
            findings.add(finding(demand, shown, witness));
          }
        });
    // Behaviour that the baseline shares is no news.
    findings.removeIf(
        one ->
            one.symptom().harm() == Harm.BEHAVIOUR
                && one.standing().leavesOpen()
                && one.standing() != Standing.RARE);
    findings.sort(
        Comparator.comparing(Finding::standing).thenComparing(one -> one.symptom().harm()));
    List<TryResult> tries =
        candidate.of(demand.kinds()).stream()
            .filter(
                one ->
                    one.state() != TryState.COMPLETE
                        || demand.fault().equals(Symptom.NO_FAULT)
                        || one.faults().stream()
                            .anyMatch(own -> own.fault().equals(demand.fault())))
            .toList();
    boolean complete = true;
    Set<String> neverPending = new TreeSet<>();
    for (Quota quota : demand.quotas()) {
      List<TryResult> counting = candidate.of(quota.counting());
      complete &= quota.missingTries(counting, demand.fault()) <= 0;
      neverPending.addAll(quota.neverPending(counting, demand.fault()));
    }
    Standing standing = findings.isEmpty() ? Standing.KEPT : findings.getFirst().standing();
    if (!complete && standing.leavesOpen()) {
      boolean tried = tries.stream().anyMatch(one -> one.state() != TryState.ABORTED);
      standing = tried || !findings.isEmpty() ? Standing.UNDECIDED : Standing.NOT_RUN;
    }
    return new DecidedRow(
        demand.rule(), demand.fault(), standing, tries, complete, neverPending, findings);
  }

  /** Returns the simulated kind of a row. A row without quotas has only kinds with its symptoms. */
  private @Nullable String simulatedKind(Demand demand) {
    Stream<String> kinds =
        demand.quotas().isEmpty()
            ? demand.kinds().stream().sorted()
            : demand.quotas().stream().map(Quota::kind);
    return kinds
        .filter(kind -> plan.kind(kind).repetition() == Repetition.EXACT)
        .findFirst()
        .orElse(null);
  }

  private Finding finding(Demand demand, KindSymptom shown, TryResult witness) {
    String rule = demand.rule();
    Symptom symptom = shown.symptom;
    Occurrence first =
        witness.occurrences().stream()
            .filter(one -> one.symptom().equals(symptom))
            .findFirst()
            .orElseThrow();
    Acceptance acceptance =
        plan.acceptances().stream()
            .filter(one -> one.isAbout(rule, symptom))
            .max(
                Comparator.comparing((Acceptance one) -> one.covers(symptom))
                    .thenComparing(Acceptance::until))
            .orElse(null);
    boolean accepted = acceptance != null && accepts(acceptance, symptom);
    Standing closing = symptom.harm().breaks() ? Standing.BROKEN : Standing.UNDECIDED;
    if (accepted || plan.baseline() == BaselineSource.NONE) {
      Samples own = Samples.of(candidate.of(shown.kind), symptom);
      Standing standing = accepted ? Standing.ACCEPTED : closing;
      return new Finding(first, witness.id(), own, Samples.NONE, null, acceptance, standing);
    }
    Inquiry inquiry = experiment.examine(shown.kind, symptom, simulatedKind(demand));
    comparisons.computeIfAbsent(rule, _ -> new ArrayList<>()).add(inquiry);
    Standing standing =
        switch (inquiry.attribution()) {
          case REGRESSION, LARGER, SPREAD, ON_SAME_INPUT -> Standing.BROKEN;
          case NEEDS_TRIALS -> Standing.UNDECIDED;
          case TOO_RARE ->
              experiment.isNewKindOfLoss(shown.kind, symptom) ? Standing.BROKEN : Standing.RARE;
          case INHERITED -> Standing.INHERITED;
        };
    return new Finding(
        first,
        witness.id(),
        inquiry.candidate(),
        inquiry.baseline(),
        inquiry.attribution(),
        acceptance,
        standing);
  }

  /** Not every injection is a trial, but a rule that no try can meet must come to an end. */
  private Stream<TryRequest> requests(Demand demand, Quota quota) {
    long missing = quota.missingTries(candidate.of(quota.counting()), demand.fault());
    long planned = quota.plannedTries();
    String shorter = plan.kind(quota.kind()).shorter().get(demand.fault());
    // The faults that a damaged cluster did not get, or got in vain, have clusters of their own.
    String kind =
        shorter != null && candidate.complete(quota.kind()) >= planned ? shorter : quota.kind();
    long left = 2 * planned + 2 - candidate.used(kind);
    Stream<TryRequest> own =
        candidate.request(kind, Math.min(missing, left), Purpose.POLICY).stream();
    if (!quota.compared() || plan.baseline() != BaselineSource.RUNNABLE) {
      return own;
    }
    long ofBaseline =
        Math.min(
            planned - baseline.complete(quota.kind()),
            2 * planned + 2 - baseline.used(quota.kind()));
    // By turns, so that neither build always has the machine in the state that the other left.
    return Stream.concat(own, baseline.request(quota.kind(), ofBaseline, Purpose.POLICY).stream())
        .sorted(Comparator.comparingInt(TryRequest::number));
  }

  /** Asks for the first seed of a few simulated kinds again. */
  private List<TryRequest> replays() {
    List<String> kinds =
        plan.demands().stream()
            .flatMap(demand -> demand.quotas().stream())
            .map(Quota::kind)
            .filter(kind -> plan.kind(kind).repetition() == Repetition.EXACT)
            .distinct()
            .limit(REPLAYED_KINDS)
            .toList();
    List<TryRequest> requests = new ArrayList<>();
    for (String kind : kinds) {
      List<TryResult> whole = withHistories(kind);
      long seeds = whole.stream().map(one -> one.id().seed()).distinct().count();
      if (!whole.isEmpty() && seeds == whole.size()) {
        int number = candidate.request(kind, 1, Purpose.REPLAY).getFirst().number();
        OptionalLong seed = OptionalLong.of(whole.getFirst().id().seed());
        requests.add(new TryRequest(BuildRole.CANDIDATE, kind, number, seed, Purpose.REPLAY));
      }
    }
    return requests;
  }

  private List<TryResult> withHistories(String kind) {
    return candidate.withReplays(kind).stream().filter(one -> !one.history().isEmpty()).toList();
  }

  private List<TryResult> divergent() {
    Map<List<Object>, String> histories = new HashMap<>();
    return candidate.all().stream()
        .filter(one -> !one.history().isEmpty())
        .filter(
            one ->
                !histories
                    .computeIfAbsent(List.of(one.id().kind(), one.id().seed()), _ -> one.history())
                    .equals(one.history()))
        .toList();
  }
}
