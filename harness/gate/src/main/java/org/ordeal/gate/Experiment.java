package org.ordeal.gate;

import static java.util.stream.Collectors.toSet;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.GatePlan.BaselineSource;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryRequest.Purpose;
import org.ordeal.gate.TryResult.TryState;

/**
 * Attributes the symptoms of a candidate, and chooses the tries that would tell more. For one
 * decision and one thread.
 */
final class Experiment {

  /** Tries of a shorter kind, after which a symptom is taken to need its whole scenario. */
  private static final int SHORTER_TRIES = 2;

  /** Simulated tries of the baseline, after which a symptom is taken to need a real cluster. */
  private static final int SIMULATED_TRIES = 8;

  /** Tries of the baseline, before one rare loss of the candidate closes the gate. */
  private static final int TRIES_FOR_A_FIRST_LOSS = 10;

  /**
   * Simulated tries are cheap: so many for each of the candidate's in that cluster, up to a limit.
   */
  private static final int FIRST_LOSS_FACTOR = 3;

  private static final int MAX_TRIES_FOR_A_FIRST_LOSS = 100;

  /** Tries that a baseline must make beside the candidate before real time may be compared. */
  private static final int CONTROL_TRIES = 3;

  /** Tries that may fail to reach a fault, beyond those that reached it. */
  private static final int SPARE_TRIES = 3;

  /**
   * The state of the experiment on one symptom.
   *
   * @param next the tries to make; none if it is decided, or cannot go on
   */
  record Inquiry(
      Attribution attribution, Samples candidate, Samples baseline, List<TryRequest> next) {

    /** Is least for what may close the gate soonest. The baseline's first try may settle much. */
    double rank() {
      return baseline.size() == 0
          ? 0
          : SamplePair.chance(List.of(new SamplePair(candidate, baseline)));
    }
  }

  /** The simulated kinds of a cluster, and how often each build shows one symptom in them. */
  private record PooledTries(List<String> kinds, List<SamplePair> pairs) {}

  /** By cluster and symptom; the symptoms of all faults share an entry. */
  private final Map<List<Object>, PooledTries> pools = new HashMap<>();

  private final GatePlan plan;
  private final BuildTries candidate;
  private final BuildTries baseline;
  private final int symptoms;

  /** Whether the policy accepts a symptom in a kind. */
  private final BiPredicate<String, Symptom> accepted;

  Experiment(
      GatePlan plan,
      BuildTries candidate,
      BuildTries baseline,
      int symptoms,
      BiPredicate<String, Symptom> accepted) {
    this.accepted = accepted;
    this.plan = plan;
    this.candidate = candidate;
    this.baseline = baseline;
    this.symptoms = symptoms;
  }

  private BuildComparison comparison(String kind) {
    return new BuildComparison(symptoms, plan.kind(kind).repetition());
  }

  private BuildComparison comparison(String kind, Symptom symptom, Samples twins) {
    return comparison(kind).knowing(symptom, cluster(kind), baseline.undamaged()).knowing(twins);
  }

  private boolean isSimulated(String kind) {
    return plan.kind(kind).repetition() == Repetition.EXACT;
  }

  private String cluster(String kind) {
    return candidate.withReplays(kind).getFirst().id().cluster();
  }

  /**
   * Examines a symptom. Simulated tries take seconds, so they come first: they can show that the
   * symptom of a real cluster is a regression, or that it has a precedent. They never settle it,
   * for the model may be wrong.
   *
   * @param simulated the kind that simulates the same fault on the same cluster; null for none
   */
  Inquiry examine(String kind, Symptom symptom, @Nullable String simulated) {
    Optional<Inquiry> shown = onSameInput(kind, symptom);
    if (shown.isPresent()) {
      return shown.get();
    }
    if (isSimulated(kind)) {
      return acrossFaults(kind, symptom, examine(kind, symptom, Samples.NONE));
    }
    if (simulated == null) {
      return examine(kind, symptom, Samples.NONE);
    }
    Samples twins = Samples.of(baseline.of(simulated), symptom);
    Inquiry real = examine(kind, symptom, twins);
    if (real.attribution != Attribution.NEEDS_TRIALS) {
      return real;
    }
    if (Samples.of(candidate.of(simulated), symptom).hits() > 0) {
      Inquiry modelled = examine(simulated, symptom, Samples.NONE);
      if (modelled.attribution.isWorse() || !modelled.next.isEmpty()) {
        return new Inquiry(modelled.attribution, real.candidate, real.baseline, modelled.next);
      }
    }
    boolean wantsPrecedent =
        real.candidate.hits() == 1
            && real.baseline.size() > 0
            && real.baseline.hits() == 0
            && baseline.used(simulated) < SIMULATED_TRIES
            && !comparison(kind, symptom, twins).isFamiliar(real.candidate);
    List<TryRequest> more =
        wantsPrecedent ? next(BuildRole.BASELINE, simulated, symptom) : List.of();
    return more.isEmpty()
        ? real
        : new Inquiry(real.attribution, real.candidate, real.baseline, more);
  }

  /**
   * Returns the regression that the repetitions of one input have shown. They ended at their first
   * deviation, so chance hardly gives a long series, and only the inputs of one try share a budget.
   */
  private Optional<Inquiry> onSameInput(String kind, Symptom symptom) {
    for (TryResult one : candidate.of(kind)) {
      int inputs = (int) one.occurrences().stream().filter(own -> own.sameInput() != null).count();
      BuildComparison comparison = new BuildComparison(inputs, plan.kind(kind).repetition());
      for (Occurrence shown : one.occurrences()) {
        SameInput turns = shown.symptom().equals(symptom) ? shown.sameInput() : null;
        if (turns != null
            && turns.isUnanimous()
            && comparison.isClearlyMoreFrequent(
                List.of(new SamplePair(turns.candidate(), turns.baseline())))) {
          return Optional.of(
              new Inquiry(
                  Attribution.ON_SAME_INPUT, turns.candidate(), turns.baseline(), List.of()));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * One new defect may show seldom under each fault, and under many. So a symptom is also counted
   * in all simulated kinds of that cluster.
   */
  private Inquiry acrossFaults(String kind, Symptom symptom, Inquiry alone) {
    if (alone.attribution.isWorse()) {
      return alone;
    }
    PooledTries pooled =
        pools.computeIfAbsent(
            List.of(cluster(kind), symptom.under(Symptom.ANY_FAULT)),
            _ -> pool(cluster(kind), symptom));
    List<SamplePair> pairs = pooled.pairs;
    if (pairs.stream().filter(SamplePair::leansToCandidate).count() <= 1
        || !comparison(kind).isClearlyMoreFrequent(pairs)) {
      return alone;
    }
    // The baseline was tried where the candidate failed, so those kinds alone favour the baseline.
    List<TryRequest> untried =
        pooled.kinds.stream()
            .filter(other -> baseline.complete(other) == 0)
            .flatMap(other -> next(BuildRole.BASELINE, other, symptom).stream())
            .toList();
    Attribution answer = untried.isEmpty() ? Attribution.SPREAD : Attribution.NEEDS_TRIALS;
    return new Inquiry(answer, alone.candidate, alone.baseline, untried);
  }

  private PooledTries pool(String cluster, Symptom symptom) {
    List<String> kinds =
        simulatedKinds(cluster).stream().filter(other -> !isAccepted(other, symptom)).toList();
    List<SamplePair> pairs =
        kinds.stream()
            .map(
                other ->
                    new SamplePair(
                        underAnyFault(candidate.of(other), symptom),
                        underAnyFault(comparableTries(other, symptom), symptom)))
            .filter(pair -> pair.baseline().size() > 0)
            .toList();
    return new PooledTries(kinds, pairs);
  }

  private List<TryResult> comparableTries(String kind, Symptom symptom) {
    return Samples.comparable(
        baseline.of(kind), candidate.of(kind), symptom.under(Symptom.ANY_FAULT));
  }

  /** Returns whether a kind has shown a symptom under a fault for which the policy accepts it. */
  private boolean isAccepted(String kind, Symptom symptom) {
    return candidate.of(kind).stream()
        .flatMap(one -> one.occurrences().stream())
        .map(Occurrence::symptom)
        .anyMatch(own -> own.under(symptom.fault()).equals(symptom) && accepted.test(kind, own));
  }

  private List<String> simulatedKinds(String cluster) {
    return candidate.all().stream()
        .filter(one -> one.state() == TryState.COMPLETE && one.id().cluster().equals(cluster))
        .map(one -> one.id().kind())
        .distinct()
        .filter(this::isSimulated)
        .toList();
  }

  private static Samples underAnyFault(List<TryResult> tries, Symptom symptom) {
    return new Samples(
        tries.stream()
            .filter(one -> one.state() == TryState.COMPLETE)
            .map(
                one ->
                    one.occurrences().stream()
                        .filter(shown -> shown.symptom().under(symptom.fault()).equals(symptom))
                        .count())
            .toList());
  }

  /**
   * Examines a symptom in one kind; {@code twins} are the baseline's simulated tries of a real
   * kind.
   */
  private Inquiry examine(String kind, Symptom symptom, Samples twins) {
    Samples own = samples(BuildRole.CANDIDATE, kind, symptom);
    Samples earlier = samples(BuildRole.BASELINE, kind, symptom);
    String shorter = plan.kind(kind).shorter().get(symptom.fault());
    Samples alone = Samples.of(shorter == null ? List.of() : candidate.of(shorter), symptom);
    Samples earlierAlone = Samples.of(shorter == null ? List.of() : baseline.of(shorter), symptom);
    // A shorter try may show a regression. It never settles one: an earlier fault may worsen it.
    boolean recurs = alone.hits() > 0;
    BuildComparison comparison =
        recurs ? comparison(kind).knowing(earlierAlone) : comparison(kind, symptom, twins);
    Attribution attribution = comparison.attribute(own, earlier);
    if (attribution == Attribution.TOO_RARE
        && isNewKindOfLoss(kind, symptom)
        && earlier.size() < triesForAFirstLoss(kind)) {
      List<TryRequest> more = next(BuildRole.BASELINE, kind, symptom);
      return new Inquiry(
          more.isEmpty() ? attribution : Attribution.NEEDS_TRIALS, own, earlier, more);
    }
    if (attribution.isWorse()) {
      return controlled(kind, symptom, new Inquiry(attribution, own, earlier, List.of()));
    }
    if (attribution != Attribution.NEEDS_TRIALS || BuildComparison.isSpent(own, earlier)) {
      return new Inquiry(attribution, own, earlier, List.of());
    }
    // One try of the whole scenario on the baseline may settle all of its symptoms at once.
    List<TryRequest> first =
        baseline.used(kind) == 0 ? next(BuildRole.BASELINE, kind, symptom) : List.of();
    if (!first.isEmpty()) {
      return new Inquiry(attribution, own, earlier, first);
    }
    if (shorter != null && plan.baseline() == BaselineSource.RUNNABLE) {
      if (recurs) {
        Inquiry apart = examine(shorter, symptom, twins);
        if (apart.attribution.isWorse() || !apart.next.isEmpty()) {
          return new Inquiry(apart.attribution, own, earlier, apart.next);
        }
      } else if (own.hits() == 1
          && !comparison.isFamiliar(own)
          && candidate.used(shorter) < SHORTER_TRIES) {
        return new Inquiry(attribution, own, earlier, next(BuildRole.CANDIDATE, shorter, symptom));
      }
    }
    return new Inquiry(
        attribution, own, earlier, next(comparison.nextTurn(own, earlier), kind, symptom));
  }

  private Samples samples(BuildRole role, String kind, Symptom symptom) {
    return role == BuildRole.CANDIDATE
        ? Samples.of(candidate.of(kind), symptom)
        : Samples.ofBaseline(baseline.of(kind), candidate.of(kind), symptom);
  }

  private long triesForAFirstLoss(String kind) {
    long own = simulatedKinds(cluster(kind)).stream().mapToLong(candidate::complete).sum();
    return isSimulated(kind)
        ? Math.clamp(FIRST_LOSS_FACTOR * own, TRIES_FOR_A_FIRST_LOSS, MAX_TRIES_FOR_A_FIRST_LOSS)
        : TRIES_FOR_A_FIRST_LOSS;
  }

  /** Returns whether a plain message was lost in a cluster in which the baseline never lost one. */
  boolean isNewKindOfLoss(String kind, Symptom symptom) {
    String cluster = cluster(kind);
    return symptom.harm() == Harm.PLAIN_LOSS
        && baseline.undamaged().stream()
            .filter(one -> one.id().cluster().equals(cluster))
            .flatMap(one -> one.occurrences().stream())
            .map(Occurrence::symptom)
            .noneMatch(one -> one.harm() == Harm.PLAIN_LOSS && one.standsFor(symptom));
  }

  /**
   * Stored tries of the baseline may be of a quiet machine, and the candidate's of a busy one. So a
   * regression in real time stands only if the baseline behaves better on the same machine.
   */
  private Inquiry controlled(String kind, Symptom symptom, Inquiry worse) {
    if (plan.baseline() != BaselineSource.RUNNABLE
        || plan.kind(kind).repetition() != Repetition.TIMED) {
      return worse;
    }
    Instant since = candidate.of(kind).getFirst().id().start();
    Samples controls =
        Samples.of(
            baseline.of(kind).stream().filter(one -> one.id().start().isAfter(since)).toList(),
            symptom);
    if (controls.size() < CONTROL_TRIES) {
      List<TryRequest> next = next(BuildRole.BASELINE, kind, symptom);
      return next.isEmpty()
          ? worse
          : new Inquiry(Attribution.NEEDS_TRIALS, worse.candidate, worse.baseline, next);
    }
    if (controls.hits() == 0) {
      return worse;
    }
    // The baseline has it too on this machine, so its older tries no longer count.
    BuildComparison comparison = comparison(kind);
    Attribution today = comparison.attribute(worse.candidate, controls);
    List<TryRequest> next =
        today == Attribution.NEEDS_TRIALS && !BuildComparison.isSpent(worse.candidate, controls)
            ? next(comparison.nextTurn(worse.candidate, controls), kind, symptom)
            : List.of();
    return new Inquiry(today, worse.candidate, controls, next);
  }

  private List<TryRequest> next(BuildRole role, String kind, Symptom symptom) {
    BuildTries tries = role == BuildRole.CANDIDATE ? candidate : baseline;
    int samples = samples(role, kind, symptom).size();
    if (plan.kind(kind).repetition() == Repetition.IMPOSSIBLE
        || (role == BuildRole.BASELINE && plan.baseline() != BaselineSource.RUNNABLE)
        || tries.used(kind) >= 2L * samples + SPARE_TRIES) {
      return List.of();
    }
    TryRequest request = tries.request(kind, 1, Purpose.COMPARISON).getFirst();
    OptionalLong seed = role == BuildRole.BASELINE ? failingSeed(kind) : OptionalLong.empty();
    return List.of(new TryRequest(role, kind, request.number(), seed, Purpose.COMPARISON));
  }

  /**
   * Returns a seed with which the candidate failed, and which the baseline has not had. Its
   * interleavings do not carry over to another build, but its faults and load do.
   */
  private OptionalLong failingSeed(String kind) {
    Set<Long> tried =
        baseline.withReplays(kind).stream().map(one -> one.id().seed()).collect(toSet());
    return candidate.of(kind).stream()
        .filter(one -> !one.occurrences().isEmpty())
        .mapToLong(one -> one.id().seed())
        .filter(seed -> !tried.contains(seed))
        .findFirst();
  }
}
