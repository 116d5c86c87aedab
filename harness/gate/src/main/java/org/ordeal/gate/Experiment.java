package org.ordeal.gate;

import static java.util.stream.Collectors.toSet;

import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.GatePlan.BaselineSource;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryRequest.Purpose;

/**
 * Attributes the symptoms of a candidate, and chooses the tries that would tell more. For one
 * decision and one thread.
 */
final class Experiment {

  /** Tries of a shorter kind, after which a symptom is taken to need its whole scenario. */
  private static final int SHORTER_TRIES = 2;

  /** Simulated tries, after which a symptom is taken to need a real cluster. */
  private static final int SIMULATED_TRIES = 8;

  /** Tries of the baseline, before one rare loss of the candidate closes the gate. */
  private static final int TRIES_FOR_A_FIRST_LOSS = 10;

  /** Tries that a baseline must make beside the candidate before real time may be compared. */
  private static final int CONTROL_TRIES = 2;

  /** Tries that may fail to reach a fault, beyond those that reached it. */
  private static final int SPARE_TRIES = 3;

  /**
   * The state of the experiment on one symptom.
   *
   * @param next the tries to make; none if it is decided, or cannot go on
   */
  record Inquiry(
      Attribution attribution, Samples candidate, Samples baseline, List<TryRequest> next) {}

  private final GatePlan plan;
  private final BuildTries candidate;
  private final BuildTries baseline;
  private final int symptoms;

  Experiment(GatePlan plan, BuildTries candidate, BuildTries baseline, int symptoms) {
    this.plan = plan;
    this.candidate = candidate;
    this.baseline = baseline;
    this.symptoms = symptoms;
  }

  private BuildComparison comparison(String kind) {
    return new BuildComparison(symptoms, plan.kind(kind).repetition());
  }

  private String cluster(String kind) {
    return candidate.withReplays(kind).getFirst().id().cluster();
  }

  /**
   * Examines a symptom. If a real cluster has shown it, and the simulation shows it too, then the
   * model is right about it, and the much faster simulated tries decide.
   *
   * @param simulated the kind that simulates the same fault on the same cluster; null for none
   */
  Inquiry examine(String kind, Symptom symptom, @Nullable String simulated) {
    Inquiry real = examine(kind, symptom);
    boolean open =
        real.attribution == Attribution.NEEDS_TRIALS
            && !comparison(kind).attribute(real.candidate, real.baseline, 0).isWorse();
    if (!open
        || simulated == null
        || plan.kind(kind).repetition() == Repetition.EXACT
        || plan.baseline() != BaselineSource.RUNNABLE) {
      return real;
    }
    if (BuildComparison.covers(Samples.of(candidate.of(simulated), symptom), real.candidate)) {
      Inquiry modelled = examine(simulated, symptom);
      // A new symptom that is rare in the model may be frequent on real clusters.
      boolean rare =
          modelled.attribution == Attribution.TOO_RARE
              || (modelled.attribution == Attribution.INHERITED && modelled.baseline.hits() == 0);
      return rare
          ? real
          : new Inquiry(modelled.attribution, real.candidate, real.baseline, modelled.next);
    }
    List<TryRequest> more =
        candidate.used(simulated) < SIMULATED_TRIES
            ? next(BuildRole.CANDIDATE, simulated, symptom)
            : List.of();
    return more.isEmpty()
        ? real
        : new Inquiry(real.attribution, real.candidate, real.baseline, more);
  }

  private Inquiry examine(String kind, Symptom symptom) {
    Samples own = Samples.of(candidate.of(kind), symptom);
    Samples earlier = Samples.of(baseline.of(kind), symptom);
    String shorter = plan.kind(kind).shorter().get(symptom.fault());
    Samples alone = Samples.of(shorter == null ? List.of() : candidate.of(shorter), symptom);
    // A symptom that has recurred in a shorter try needs all its tries.
    BuildComparison comparison =
        alone.hits() > 0
            ? comparison(kind)
            : comparison(kind).knowing(symptom, cluster(kind), baseline.undamaged());
    Attribution attribution =
        comparison.attribute(own, earlier, alone.hits() > 0 ? 0 : alone.size());
    if (attribution == Attribution.TOO_RARE
        && isNewKindOfLoss(kind, symptom)
        && earlier.size() < TRIES_FOR_A_FIRST_LOSS) {
      List<TryRequest> more = next(BuildRole.BASELINE, kind, symptom);
      return new Inquiry(
          more.isEmpty() ? attribution : Attribution.NEEDS_TRIALS, own, earlier, more);
    }
    if (attribution.isWorse()) {
      return controlled(kind, symptom, new Inquiry(attribution, own, earlier, List.of()));
    }
    if (attribution != Attribution.NEEDS_TRIALS) {
      return new Inquiry(attribution, own, earlier, List.of());
    }
    // One try of the whole scenario on the baseline may settle all of its symptoms at once.
    List<TryRequest> first =
        baseline.used(kind) == 0 ? next(BuildRole.BASELINE, kind, symptom) : List.of();
    if (!first.isEmpty()) {
      return new Inquiry(attribution, own, earlier, first);
    }
    if (shorter != null && plan.baseline() == BaselineSource.RUNNABLE) {
      if (alone.hits() > 0) {
        return examine(shorter, symptom);
      }
      if (own.hits() == 1 && candidate.used(shorter) < SHORTER_TRIES) {
        return new Inquiry(attribution, own, earlier, next(BuildRole.CANDIDATE, shorter, symptom));
      }
    }
    return new Inquiry(
        attribution, own, earlier, next(comparison.nextTurn(own, earlier), kind, symptom));
  }

  /** Returns whether a plain message was lost in a cluster in which the baseline never lost one. */
  boolean isNewKindOfLoss(String kind, Symptom symptom) {
    String cluster = cluster(kind);
    return symptom.harm() == Harm.PLAIN_LOSS
        && baseline.all().stream()
            .filter(one -> one.id().cluster().equals(cluster))
            .flatMap(one -> one.occurrences().stream())
            .noneMatch(one -> one.symptom().harm() == Harm.PLAIN_LOSS);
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
    boolean alike =
        controls.hits() == controls.size()
            && comparison(kind).attribute(worse.candidate, controls, 0) == Attribution.INHERITED;
    return alike ? new Inquiry(Attribution.INHERITED, worse.candidate, controls, List.of()) : worse;
  }

  private List<TryRequest> next(BuildRole role, String kind, Symptom symptom) {
    BuildTries tries = role == BuildRole.CANDIDATE ? candidate : baseline;
    int samples = Samples.of(tries.of(kind), symptom).size();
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
