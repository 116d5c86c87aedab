package org.ordeal.verdict.guarantee;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.checks.explanation.RiskInterval;
import org.ordeal.checks.explanation.TimeSpans;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.Guarantee;
import org.ordeal.verdict.guarantee.WaiverCondition.Declared;
import org.ordeal.verdict.guarantee.WaiverCondition.Disrupted;
import org.ordeal.verdict.guarantee.WaiverCondition.Inherent;
import org.ordeal.verdict.guarantee.WaiverCondition.NotYetStored;
import org.ordeal.verdict.guarantee.WaiverCondition.Unguaranteed;

/**
 * Applies the {@link Waiver} table to the anomalies that one check reports, and counts them by row.
 * Not thread-safe.
 */
public final class WaiverTally implements AnomalyJudge {
  private static final long SECOND = 1_000_000_000L;

  /** A disruption counts once more each time that consumers rebalance during it. */
  private static final long REBALANCE_INTERVAL = 3 * SECOND;

  /** Apache's "thorough" interval: the longest time for which a write stays unsynced. */
  private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(10);

  private static final Duration FLUSH_SLACK = Duration.ofSeconds(5);

  private final FaultTimeline faults;
  private final Map<Risk, Map<Waiver, Predicate<RiskInterval>>> rows = new EnumMap<>(Risk.class);
  private final Map<String, Long> counts = new TreeMap<>();

  /** Creates a tally with the rows that hold for every system and configuration. */
  public WaiverTally(FaultTimeline faults) {
    this.faults = faults;
    for (Waiver row : Waiver.values()) {
      switch (row.condition) {
        case Disrupted by -> by.risks().forEach(risk -> enable(row, risk, at -> hit(at, by)));
        case NotYetStored(int seconds, Risk risk) ->
            enable(row, risk, at -> at.toNanos() - at.fromNanos() < seconds * SECOND);
        case Inherent(Risk risk) -> enable(row, risk, _ -> true);
        case Declared _, Unguaranteed _ -> {}
      }
    }
  }

  /** Returns a tally for the final state of a cluster with a guarantee. */
  public static WaiverTally ofFinalState(FaultTimeline faults, Guarantee guarantee) {
    WaiverTally tally = new WaiverTally(faults);
    tally.enable(Waiver.UNGUARANTEED_STATE, Risk.IDLE_STATE, _ -> !guarantee.keeps());
    return tally;
  }

  /**
   * Returns a tally for the crash images of one broker, which has the guarantees of a single broker
   * with its settings. Each risk lasts from the acknowledgement until the crash.
   */
  public static WaiverTally ofCrash(
      Configuration member, SystemTraits system, Requirement required) {
    Configuration alone = new Configuration(Topology.SINGLE, member.flush(), member.properties());
    boolean lossy =
        required == Requirement.DOCUMENTED && !Guarantees.of(alone, FaultImpact.POWER_ONE).keeps();
    long window =
        system.longerFlushInterval(member).orElse(FLUSH_INTERVAL).plus(FLUSH_SLACK).toNanos();
    WaiverTally tally = new WaiverTally(new FaultTimeline());
    if (Waiver.GROUP_OFFSETS.isDeclared(system, required)) {
      tally.enable(Waiver.GROUP_OFFSETS, Risk.CONSUMER_OFFSET, _ -> true);
    }
    for (Risk risk : List.of(Risk.UNSYNCED_WRITE, Risk.BUFFERED_WRITE)) {
      tally.enable(Waiver.NOTHING_REQUIRED, risk, _ -> required == Requirement.NONE);
      if (lossy && (risk == Risk.UNSYNCED_WRITE || member.forgetsWhenKilled())) {
        tally.enable(
            Waiver.UNFLUSHED_AT_CRASH, risk, at -> at.toNanos() - at.fromNanos() <= window);
      }
    }
    return tally;
  }

  private void enable(Waiver row, Risk risk, Predicate<RiskInterval> condition) {
    rows.computeIfAbsent(risk, _ -> new EnumMap<>(Waiver.class)).put(row, condition);
  }

  private boolean hit(RiskInterval at, Disrupted by) {
    long from = at.fromNanos() - by.graceSeconds() * SECOND;
    if (at.disruptions() == 1) {
      return faults.during(by.causes(), at.subject()).overlaps(from, at.toNanos());
    }
    // A rebalance during a fault is a disruption of its own.
    TimeSpans ofGroup = faults.during(Set.of(Disruption.REBALANCE), at.subject());
    return faults.during(by.causes(), null).count(from, at.toNanos(), REBALANCE_INTERVAL)
            + ofGroup.count(from, at.toNanos(), REBALANCE_INTERVAL)
        >= at.disruptions();
  }

  private Optional<Waiver> find(RiskInterval... risks) {
    for (RiskInterval at : risks) {
      for (var row : rows.getOrDefault(at.risk(), Map.of()).entrySet()) {
        if (row.getValue().test(at) && at.alsoNeeded().stream().allMatch(this::wouldWaive)) {
          return Optional.of(row.getKey());
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public boolean wouldWaive(RiskInterval... risks) {
    return find(risks).isPresent();
  }

  @Override
  public boolean waives(RiskInterval... risks) {
    Optional<Waiver> row = find(risks);
    row.ifPresent(found -> counts.merge(found.id(), 1L, Long::sum));
    return row.isPresent();
  }

  /** Returns the numbers of waived anomalies, by {@link Waiver#id}. */
  public Map<String, Long> counts() {
    return Map.copyOf(counts);
  }
}
