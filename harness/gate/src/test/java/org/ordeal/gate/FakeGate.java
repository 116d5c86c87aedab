package org.ordeal.gate;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.gate.GatePlan.BaselineSource;
import org.ordeal.gate.Quota.Minimums;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryRequest.Purpose;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;

/** Plays a gate to its end on made-up builds. */
final class FakeGate {

  static final LocalDate TODAY = LocalDate.parse("2027-01-05");

  /** A made-up build: gives the symptoms of one try. */
  interface FakeBuild {
    List<Occurrence> run(String kind, Random random);
  }

  final Map<String, TrialKind> kinds = new HashMap<>();
  final List<Demand> demands = new ArrayList<>();
  final List<Acceptance> acceptances = new ArrayList<>();
  final List<TryResult> candidate = new ArrayList<>();
  final List<TryResult> baseline = new ArrayList<>();
  BaselineSource source = BaselineSource.RUNNABLE;

  /** The share of pairs whose halves are independent, as if the builds had other seeds. */
  double apart = 0.2;

  /** The fault of each kind that has another than {@code kill}. */
  private final Map<String, String> faults = new HashMap<>();

  private final Random random;
  private long clock;

  FakeGate(long seed) {
    random = new Random(seed);
  }

  static Occurrence shown(String anomaly, Harm harm, long amount) {
    return new Occurrence(new Symptom("kill", anomaly, "", LossPlace.NONE, harm), amount, "");
  }

  /** Adds a rule with one kind of that name, whose tries have the fault {@code kill}. */
  FakeGate rule(String kind, Repetition repetition, int tries) {
    kinds.put(kind, new TrialKind(kind, repetition, Map.of()));
    Quota quota =
        new Quota(kind, 1, Set.of(kind), new Minimums(tries, tries, 0, 0, Set.of()), false);
    demands.add(new Demand(kind, "kill", Set.of(kind), List.of(quota), true));
    return this;
  }

  /** Adds a rule whose one row has a try of the kind {@code real}, and two of {@code simulated}. */
  FakeGate ruleOfBothRuntimes() {
    rule("simulated", Repetition.EXACT, 2).rule("real", Repetition.TIMED, 1);
    List<Quota> quotas =
        List.of(demands.removeLast(), demands.removeLast()).stream()
            .flatMap(one -> one.quotas().stream())
            .toList();
    demands.add(new Demand("both", "kill", Set.of("real", "simulated"), quotas, true));
    return this;
  }

  /**
   * Adds a rule like one with a class of faults. Each fault has two simulated tries, and the first
   * few have a real one. A kind is named as in {@code rule 3 real}.
   */
  FakeGate ruleWithFaults(String rule, int count, int real) {
    for (int fault = 0; fault < count; fault++) {
      List<Quota> quotas = new ArrayList<>();
      for (String runtime : fault < real ? List.of("simulated", "real") : List.of("simulated")) {
        String kind = "%s %d %s".formatted(rule, fault, runtime);
        boolean exact = runtime.equals("simulated");
        rule(kind, exact ? Repetition.EXACT : Repetition.TIMED, exact ? 2 : 1);
        quotas.addAll(demands.removeLast().quotas());
        faults.put(kind, "fault " + fault);
      }
      Set<String> own = quotas.stream().map(Quota::kind).collect(Collectors.toSet());
      demands.add(new Demand(rule, "fault " + fault, own, quotas, true));
    }
    return this;
  }

  /** Returns the number of the fault in a kind of {@link #ruleWithFaults}. */
  static int fault(String kind) {
    return Integer.parseInt(kind.split(" ", -1)[1]);
  }

  private Occurrence underFaultOf(String kind, Occurrence shown) {
    Symptom symptom = shown.symptom();
    return new Occurrence(
        new Symptom(
            faults.getOrDefault(kind, symptom.fault()),
            symptom.anomaly(),
            symptom.detail(),
            symptom.place(),
            symptom.harm()),
        shown.amount(),
        shown.example(),
        shown.sameInput());
  }

  TryResult result(String kind, int number, long seed, TryState state, List<Occurrence> shown) {
    String start = Instant.ofEpochSecond(++clock).toString();
    boolean exact = Objects.requireNonNull(kinds.get(kind)).repetition() == Repetition.EXACT;
    return new TryResult(
        new TryId(kind, "dledger sync", number, seed, start, "try-" + clock),
        state,
        "",
        exact ? "history of " + seed : "",
        Stream.of(faults.getOrDefault(kind, "kill"), Symptom.ANY_FAULT)
            .map(fault -> FaultTrials.of(fault, 100, Optional.empty()))
            .toList(),
        shown.stream().map(occurrence -> underFaultOf(kind, occurrence)).toList());
  }

  /** Stores tries of the baseline, as earlier gates would have. */
  FakeGate stored(FakeBuild build, int tries) {
    for (String kind : new TreeSet<>(kinds.keySet())) {
      for (int i = 0; i < tries; i++) {
        baseline.add(
            make(
                build,
                new TryRequest(BuildRole.BASELINE, kind, i, OptionalLong.empty(), Purpose.POLICY)));
      }
    }
    return this;
  }

  /** A seed gives the same simulated try on one build, and mostly on both. */
  private TryResult make(FakeBuild build, TryRequest request) {
    long seed = request.seed().orElseGet(random::nextLong);
    boolean repeats =
        Objects.requireNonNull(kinds.get(request.kind())).repetition() == Repetition.EXACT
            && (request.build() == BuildRole.CANDIDATE || random.nextDouble() >= apart);
    Random own = repeats ? new Random(seed) : random;
    return result(
        request.kind(), request.number(), seed, TryState.COMPLETE, build.run(request.kind(), own));
  }

  GateDecision decide() {
    return Gate.decide(
        new GatePlan(kinds, demands, acceptances, TODAY, source), candidate, baseline);
  }

  GateDecision play(FakeBuild newer, FakeBuild older) {
    return play(newer, older, GateDecision::useful);
  }

  /** Makes the tries that a function takes from each decision, until it takes none. */
  GateDecision play(
      FakeBuild newer, FakeBuild older, Function<GateDecision, List<TryRequest>> wanted) {
    GateDecision decision = decide();
    while (!wanted.apply(decision).isEmpty()) {
      for (TryRequest request : wanted.apply(decision)) {
        boolean own = request.build() == BuildRole.CANDIDATE;
        (own ? candidate : baseline).add(make(own ? newer : older, request));
      }
      decision = decide();
    }
    return decision;
  }

  /** Plays each shard of {@link #ruleWithFaults} in an empty store, and then merges the stores. */
  GateDecision playInShards(FakeBuild newer, FakeBuild older, int shards) {
    List<TryResult> ofCandidate = new ArrayList<>();
    List<TryResult> ofBaseline = new ArrayList<>();
    for (int number = 0; number < shards; number++) {
      int shard = number;
      play(
          newer,
          older,
          decision ->
              decision.useful().stream()
                  .filter(request -> fault(request.kind()) % shards == shard)
                  .toList());
      ofCandidate.addAll(candidate);
      ofBaseline.addAll(baseline);
      candidate.clear();
      baseline.clear();
    }
    candidate.addAll(ofCandidate);
    baseline.addAll(ofBaseline);
    return decide();
  }
}
