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

  TryResult result(String kind, int number, long seed, TryState state, List<Occurrence> shown) {
    String start = Instant.ofEpochSecond(++clock).toString();
    boolean exact = Objects.requireNonNull(kinds.get(kind)).repetition() == Repetition.EXACT;
    return new TryResult(
        new TryId(kind, "dledger sync", number, seed, start, "try-" + clock),
        state,
        "",
        exact ? "history of " + seed : "",
        Stream.of("kill", Symptom.ANY_FAULT)
            .map(fault -> FaultTrials.of(fault, 100, Optional.empty()))
            .toList(),
        shown);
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

  /** The same seed gives the same simulated try, but only on the same build. */
  private TryResult make(FakeBuild build, TryRequest request) {
    long seed = request.seed().orElseGet(random::nextLong);
    Random own = request.build() == BuildRole.CANDIDATE ? new Random(seed) : random;
    return result(
        request.kind(), request.number(), seed, TryState.COMPLETE, build.run(request.kind(), own));
  }

  GateDecision decide() {
    return Gate.decide(
        new GatePlan(kinds, demands, acceptances, TODAY, source), candidate, baseline);
  }

  GateDecision play(FakeBuild newer, FakeBuild older) {
    GateDecision decision = decide();
    while (!decision.useful().isEmpty()) {
      for (TryRequest request : decision.useful()) {
        boolean own = request.build() == BuildRole.CANDIDATE;
        (own ? candidate : baseline).add(make(own ? newer : older, request));
      }
      decision = decide();
    }
    return decision;
  }
}
