package org.ordeal.gate;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ordeal.gate.BuildComparison.Builds;
import org.ordeal.gate.BuildComparison.RuleEvidence;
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

  private final GatePlan plan;
  private final BuildTries candidate;
  private final BuildTries baseline;

  /** Each symptom that counts, with the first try that shows it. */
  private final Map<KindSymptom, TryResult> witnesses = new LinkedHashMap<>();

  /** A symptom in the tries of one kind, as one rule compares it. */
  private record RuleSymptom(String rule, KindSymptom shown) {}

  private final Map<RuleSymptom, SymptomComparison> comparisons = new HashMap<>();

  /** The missing tries by rule, in the order of the plan. */
  private final Map<String, List<TryRequest>> missing = new LinkedHashMap<>();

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

  private boolean counts(KindSymptom shown) {
    return switch (shown.symptom().harm()) {
      case PLAIN_LOSS, VIOLATION, GAP -> true;
      case PERMITTED_LOSS, RISK ->
          plan.demands().stream()
              .filter(demand -> demand.keepsMessages() && demand.kinds().contains(shown.kind()))
              .anyMatch(
                  demand ->
                      owns(demand, shown) || shown.symptom().fault().equals(Symptom.NO_FAULT));
      case BEHAVIOUR -> plan.baseline() != BaselineSource.NONE;
    };
  }

  private static boolean owns(Demand demand, KindSymptom shown) {
    return demand.kinds().contains(shown.kind()) && demand.fault().equals(shown.symptom().fault());
  }

  private GateDecision decide() {
    List<Demand> demands = Stream.concat(plan.demands().stream(), unplannedRows()).toList();
    demands.forEach(demand -> missingOf(demand).addAll(ofPolicy(demand).toList()));
    demands.forEach(this::compare);
    List<DecidedRow> rows = new ArrayList<>();
    Map<String, List<TryRequest>> firstTrials = new HashMap<>();
    for (Demand demand : demands) {
      DecidedRow row = row(demand);
      if (!demand.quotas().isEmpty() || !row.findings().isEmpty()) {
        rows.add(row);
      }
      if (row.standing() == Standing.NOT_RUN) {
        ofPolicy(demand)
            .limit(1)
            .forEach(firstTrials.computeIfAbsent(demand.rule(), _ -> new ArrayList<>())::add);
      }
    }
    List<TryRequest> requests = new ArrayList<>();
    for (List<TryRequest> ofRule : missing.values()) {
      // A simulated try gives its answer in seconds.
      ofRule.sort(Comparator.comparing(wanted -> plan.kind(wanted.kind()).repetition()));
      requests.addAll(ofRule);
    }
    requests.addAll(replays());
    List<TryResult> damaged =
        candidate.all().stream().filter(made -> made.state() == TryState.DAMAGED).toList();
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
    return new GateDecision(
        rows, Map.of(), damaged, divergent(), distinct(requests), distinct(useful));
  }

  /** Leaves out a request for a try that an earlier request makes for another purpose. */
  private static List<TryRequest> distinct(List<TryRequest> requests) {
    record RequestKey(BuildRole build, String kind, int number) {}
    Set<RequestKey> seen = new HashSet<>();
    return requests.stream()
        .filter(wanted -> seen.add(new RequestKey(wanted.build(), wanted.kind(), wanted.number())))
        .toList();
  }

  private List<TryRequest> missingOf(Demand demand) {
    return missing.computeIfAbsent(demand.rule(), _ -> new ArrayList<>());
  }

  private Stream<TryRequest> ofPolicy(Demand demand) {
    return demand.quotas().stream().flatMap(quota -> requests(demand, quota));
  }

  private Stream<KindSymptom> symptomsOf(Demand demand) {
    return witnesses.keySet().stream()
        .filter(shown -> owns(demand, shown))
        .filter(
            shown ->
                demand.keepsMessages()
                    || !Set.of(Harm.PERMITTED_LOSS, Harm.RISK).contains(shown.symptom().harm()));
  }

  /** Compares the symptoms of a row that the policy does not accept, and asks for their tries. */
  private void compare(Demand demand) {
    if (plan.baseline() == BaselineSource.NONE) {
      return;
    }
    Builds builds = new Builds(candidate, baseline, plan.baseline());
    for (KindSymptom shown : symptomsOf(demand).toList()) {
      // Damaged evidence closes the gate, whatever the baseline does.
      boolean trusted = Samples.of(candidate.of(shown.kind()), shown.symptom()).hits() > 0;
      if (trusted && !plan.accepts(demand.rule(), shown.symptom())) {
        SymptomComparison comparison =
            BuildComparison.inGate(
                builds, plan.kind(shown.kind()), shown.symptom(), evidence(demand.rule(), shown));
        comparisons.put(new RuleSymptom(demand.rule(), shown), comparison);
        if (!plan.newLosses().contains(shown)) {
          missingOf(demand).addAll(comparison.next());
        }
      }
    }
  }

  /**
   * Returns what the baseline has shown with the settings of a rule, and under no other faults than
   * the rule's. A result of another command may have had another load, and does not count. Runs
   * whose faults are no rows, such as drawn trials, have settings of their own.
   */
  private RuleEvidence evidence(String rule, KindSymptom shown) {
    if (shown.symptom().fault().equals(Symptom.ANY_FAULT)) {
      return RuleEvidence.NONE;
    }
    List<Demand> rows = plan.demands().stream().filter(row -> row.rule().equals(rule)).toList();
    Set<String> kinds = new HashSet<>();
    for (Quota planned : rows.stream().flatMap(row -> row.quotas().stream()).toList()) {
      kinds.add(planned.kind());
      kinds.addAll(plan.kind(planned.kind()).shorter().values());
    }
    kinds.remove(shown.kind());
    Set<String> faults =
        Stream.concat(rows.stream().map(Demand::fault), Stream.of(Symptom.ANY_FAULT))
            .collect(toSet());
    String cluster = Objects.requireNonNull(witnesses.get(shown)).id().cluster();
    List<TryResult> tries =
        baseline.of(kinds).stream()
            .filter(made -> made.id().number() >= 0 && made.id().cluster().equals(cluster))
            .filter(
                made -> made.faults().stream().map(FaultTrials::fault).allMatch(faults::contains))
            .toList();
    String simulated =
        rows.stream()
            .filter(row -> owns(row, shown))
            .flatMap(row -> row.quotas().stream())
            .map(Quota::kind)
            .filter(kind -> plan.kind(kind).repetition() == Repetition.EXACT)
            .findFirst()
            .orElse(null);
    return new RuleEvidence(tries, simulated);
  }

  /** Returns a row for each symptom outside the planned rows, such as one that needs no fault. */
  private Stream<Demand> unplannedRows() {
    Map<List<String>, Set<String>> kinds = new LinkedHashMap<>();
    for (KindSymptom shown : witnesses.keySet()) {
      if (plan.demands().stream().noneMatch(demand -> owns(demand, shown))) {
        String rule =
            plan.demands().stream()
                .filter(demand -> demand.kinds().contains(shown.kind()))
                .map(Demand::rule)
                .findFirst()
                .orElse(OTHER_RESULTS);
        kinds
            .computeIfAbsent(List.of(rule, shown.symptom().fault()), _ -> new HashSet<>())
            .add(shown.kind());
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
                    true));
  }

  private DecidedRow row(Demand demand) {
    List<Finding> findings =
        new ArrayList<>(symptomsOf(demand).map(shown -> finding(demand, shown)).toList());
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

  private Finding finding(Demand demand, KindSymptom shown) {
    TryResult witness = Objects.requireNonNull(witnesses.get(shown));
    String rule = demand.rule();
    Symptom symptom = shown.symptom();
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
    SymptomComparison comparison = comparisons.get(new RuleSymptom(rule, shown));
    if (comparison == null) {
      Standing closing = symptom.harm().breaks() ? Standing.BROKEN : Standing.UNDECIDED;
      Standing standing = plan.accepts(rule, symptom) ? Standing.ACCEPTED : closing;
      Samples own = Samples.of(candidate.of(shown.kind()), symptom);
      return new Finding(first, witness.id(), own, Samples.NONE, null, acceptance, standing);
    }
    Attribution attribution = comparison.attribution();
    if (plan.newLosses().contains(shown)) {
      attribution = Attribution.NEW_LOSS;
    } else if (attribution == Attribution.NEW_LOSS && !missingOf(demand).isEmpty()) {
      // Any try of the rule may yet show that the baseline loses alike.
      attribution = Attribution.NEEDS_TRIALS;
    }
    Standing standing =
        switch (attribution) {
          case REGRESSION, LARGER, ON_SAME_INPUT, NEW_LOSS -> Standing.BROKEN;
          case NEEDS_TRIALS -> Standing.UNDECIDED;
          case TOO_RARE -> Standing.RARE;
          case INHERITED -> Standing.INHERITED;
        };
    return new Finding(
        first,
        witness.id(),
        comparison.candidate(),
        comparison.baseline(),
        attribution,
        acceptance,
        standing);
  }

  /** Not every injection is a trial, but a rule that no try can meet must come to an end. */
  private Stream<TryRequest> requests(Demand demand, Quota quota) {
    List<TryResult> counting = candidate.of(quota.counting());
    long lacking = quota.missingTries(counting, demand.fault());
    long planned = quota.plannedTries();
    String shorter = plan.kind(quota.kind()).shorter().get(demand.fault());
    // The faults that a damaged cluster did not get, or got in vain, have clusters of their own.
    String kind =
        shorter != null && candidate.complete(quota.kind()) >= planned ? shorter : quota.kind();
    long left =
        2 * planned + 2 + quota.triesForMessages(counting, demand.fault()) - candidate.used(kind);
    Stream<TryRequest> own =
        candidate.request(kind, Math.min(lacking, left), Purpose.POLICY).stream();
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
    return candidate.withReplays(kind).stream().filter(TryResult::isReplayable).toList();
  }

  private List<TryResult> divergent() {
    record Input(String kind, long seed) {}
    Map<Input, String> first = new HashMap<>();
    List<TryResult> divergent = new ArrayList<>();
    for (TryResult made : candidate.all().stream().filter(TryResult::isReplayable).toList()) {
      String earlier =
          first.putIfAbsent(new Input(made.id().kind(), made.id().seed()), made.history());
      if (earlier != null && !earlier.equals(made.history())) {
        divergent.add(made);
      }
    }
    return divergent;
  }
}
