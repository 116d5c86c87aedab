package org.ordeal.verdict.guarantee;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.checks.explanation.RiskInterval;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LossCause;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.Guarantee;
import org.ordeal.verdict.guarantee.WaiverCondition.Exposed;
import org.ordeal.verdict.guarantee.WaiverCondition.Inherent;
import org.ordeal.verdict.guarantee.WaiverCondition.Rare;
import org.ordeal.verdict.guarantee.WaiverCondition.StaleReads;
import org.ordeal.verdict.guarantee.WaiverCondition.Unguaranteed;

/**
 * Applies the {@link Waiver} table to the anomalies that one check reports, and counts them by row.
 * Not thread-safe.
 */
public final class WaiverTally implements AnomalyJudge {

  /** Apache's "thorough" interval: the longest time for which a write stays unsynced. */
  private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(10);

  private static final Duration FLUSH_SLACK = Duration.ofSeconds(5);

  /** Age at which a kernel writes dirty pages back. */
  private static final Duration WRITE_BACK = Duration.ofSeconds(30);

  /** Signs of an overloaded cluster. They are no faults, and waive nothing. */
  static final Set<Disruption> OVERLOAD =
      Set.of(Disruption.SLOW_SEND, Disruption.SEND_TIMEOUT, Disruption.TIMERS_BEHIND);

  private static final String OVERLOADED =
      "No fault explains them, but the cluster was overloaded or requests timed out, which can do the same.";

  private static final String UNPROVEN =
      "Only an election without a fault, a fault without evidence, damage from before a recovery, or faults in quick succession explain them.";

  /** A condition with its outcome: the row that waives, or else why the anomaly is undecided. */
  private record Clause(Predicate<RiskInterval> condition, @Nullable Waiver row, String doubt) {}

  private final FaultTimeline faults;
  private final @Nullable List<FaultRecord> evidence;
  private final Map<Risk, List<Clause>> clauses = new EnumMap<>(Risk.class);

  private final Map<String, Long> counts = new TreeMap<>();
  private final Map<String, Long> undecided = new TreeMap<>();
  private @Nullable RiskInterval firstUndecided;

  /** Creates a tally for a history without a run: every fault counts, and no limitation. */
  public WaiverTally(FaultTimeline faults) {
    this(faults, null, SystemTraits.reference(""), Requirement.DOCUMENTED);
  }

  /**
   * Creates a tally for a system.
   *
   * @param evidence tells which faults took effect; null if all did
   */
  public WaiverTally(
      FaultTimeline faults,
      @Nullable List<FaultRecord> evidence,
      SystemTraits system,
      Requirement required) {
    this.faults = faults;
    this.evidence = evidence;
    boolean unknown = system.lineage() == Lineage.UNDECLARED && required != Requirement.KEEPS;
    for (Waiver row : Waiver.values()) {
      if (row.holds(system, required) || unknown) {
        enable(row.condition, row.holds(system, required) ? row : null);
      }
    }
  }

  /** Adds the rows for settings and offsets that nobody changes, and returns this tally. */
  public WaiverTally withIdleState(Waivers run) {
    Guarantee guarantee = run.guarantee();
    List<FaultRecord> all = run.faults();
    boolean synced = all.stream().anyMatch(one -> "durable".equals(one.attributes().get("setup")));
    Duration flush =
        run.system().longerFlushInterval(run.run().configuration()).orElse(FLUSH_INTERVAL);
    Exposed unsynced =
        new Exposed(Set.of(), (int) flush.plus(WRITE_BACK).toSeconds(), false, false, Set.of());
    ExposedRow times = new ExposedRow(unsynced, faults, evidence);
    enable(Waiver.NOTHING_REQUIRED, Risk.IDLE_STATE, _ -> guarantee.waived());
    // Queues in RocksDB have no write-ahead log, and a run ages its files faster than they flush.
    String store = run.run().configuration().properties().getOrDefault("storeType", "");
    if (store.equals("defaultRocksDB")
        && Waiver.REBUILT_REPLICA.holds(run.system(), run.required())) {
      enable(
          Waiver.REBUILT_REPLICA,
          Risk.EXPIRED_QUEUE,
          at ->
              faults
                  .during(Set.of(Disruption.BROKER_LOSS), at.subject())
                  .overlaps(0, at.toNanos()));
    }
    for (FaultRecord fault : all) {
      boolean damages = fault.traits().takes(LossCause.DAMAGED);
      if (fault.acted() && !guarantee.keeps() && (damages || fault.traits().dropsUnsynced())) {
        boolean ownAges =
            fault.attributes().keySet().stream().anyMatch(name -> name.endsWith("_age_ms"));
        enable(
            Waiver.UNGUARANTEED_STATE,
            Risk.IDLE_STATE,
            at ->
                reaches(fault, at.subject())
                    && (damages
                        || (!synced
                            && (ownAges
                                || fault.startNanos() <= times.storedBy(at.changedNanos())))));
        enable(
            Waiver.DROPPED_OFFSETS,
            Risk.CONSUMER_OFFSET,
            at ->
                reaches(fault, at.subject())
                    && Waiver.DROPPED_OFFSETS.holds(run.system(), run.required()));
      }
    }
    return this;
  }

  /** Returns whether a fault hit a node, or a master from which that node may have copied since. */
  private boolean reaches(FaultRecord fault, @Nullable String node) {
    return node == null
        || fault.nodes().isEmpty()
        || fault.nodes().stream()
            .anyMatch(
                hit ->
                    hit.equals(node)
                        || faults.roles().led(hit, fault.startNanos(), Long.MAX_VALUE));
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
    if (Waiver.GROUP_OFFSETS.holds(system, required)) {
      tally.enable(Waiver.GROUP_OFFSETS, Risk.CONSUMER_OFFSET, _ -> true);
    } else if (system.lineage() == Lineage.UNDECLARED && required != Requirement.KEEPS) {
      // Like Apache's, such a broker may save offsets for the first time 10 s after its start.
      tally.enable(Waiver.GROUP_OFFSETS, Risk.CONSUMER_OFFSET, at -> at.toNanos() <= window);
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
    add(Set.of(risk), new Clause(condition, row, ""));
  }

  private void enable(WaiverCondition condition, @Nullable Waiver row) {
    switch (condition) {
      case Exposed by -> {
        ExposedRow times = new ExposedRow(by, faults, evidence);
        add(by.risks(), new Clause(times::isProven, row, Waivers.UNDECLARED));
        add(by.risks(), new Clause(times::isOverloaded, null, OVERLOADED));
        add(by.risks(), new Clause(times::isPossible, null, UNPROVEN));
      }
      case Rare(Risk risk, int max) -> {
        // A check only reports this risk, and never asks about it, so each test is one more
        // anomaly.
        Map<String, Integer> seen = new HashMap<>();
        Predicate<RiskInterval> early =
            at -> seen.merge(String.valueOf(at.subject()), 1, Integer::sum) <= max;
        add(Set.of(risk), new Clause(early, row, ""));
      }
      case Inherent(Risk risk) -> add(Set.of(risk), new Clause(_ -> true, row, Waivers.UNDECLARED));
      case StaleReads _, Unguaranteed _ -> {}
    }
  }

  private void add(Set<Risk> risks, Clause clause) {
    risks.forEach(risk -> clauses.computeIfAbsent(risk, _ -> new ArrayList<>()).add(clause));
  }

  /**
   * Finds the first clause that applies; only among those that waive, if asked. Of joint risks, it
   * returns an undecided one.
   */
  private Optional<Clause> find(boolean waiving, RiskInterval... risks) {
    for (RiskInterval at : risks) {
      Optional<Clause> found = own(waiving, at);
      for (RiskInterval other : at.alsoNeeded()) {
        if (found.isPresent() && find(true, other).isEmpty()) {
          found = waiving ? Optional.empty() : find(false, other);
        }
      }
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<Clause> own(boolean waiving, RiskInterval at) {
    for (Clause clause : clauses.getOrDefault(at.risk(), List.of())) {
      if ((!waiving || clause.row != null) && clause.condition.test(at)) {
        return Optional.of(clause);
      }
    }
    return Optional.empty();
  }

  @Override
  public boolean wouldWaive(RiskInterval... risks) {
    return find(false, risks).isPresent();
  }

  @Override
  public ObligationState rule(RiskInterval... risks) {
    Optional<Waiver> row = find(true, risks).map(Clause::row);
    if (row.isPresent()) {
      counts.merge(row.get().id(), 1L, Long::sum);
      return ObligationState.WAIVED;
    }
    Optional<Clause> open = find(false, risks);
    if (open.isPresent() && undecided.isEmpty()) {
      firstUndecided = Stream.of(risks).filter(this::wouldWaive).findFirst().orElse(risks[0]);
    }
    open.ifPresent(one -> undecided.merge(one.doubt, 1L, Long::sum));
    return open.isPresent() ? ObligationState.UNTESTED : ObligationState.VIOLATED;
  }

  /** Adds the counts to the result of the check. An undecided anomaly makes it inconclusive. */
  public CheckResult applyTo(CheckResult result) {
    CheckResult counted = result.withWaived(counts);
    if (firstUndecided == null) {
      return counted;
    }
    String why =
        "Anomalies whose verdict is unknown: %d. %s The first: %s of %s, at %d s."
            .formatted(
                undecided.values().stream().mapToLong(Long::longValue).sum(),
                String.join(" ", undecided.keySet()),
                firstUndecided.risk().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                Objects.requireNonNullElse(firstUndecided.subject(), "the cluster"),
                firstUndecided.toNanos() / 1_000_000_000);
    return (result.verdict() == Verdict.PASS ? counted.with(Verdict.UNKNOWN, why) : counted)
        .withInconclusive(why)
        .withOverload(
            result.verdict() != Verdict.UNKNOWN
                && result.inconclusive() == null
                && undecided.keySet().equals(Set.of(OVERLOADED)));
  }

  /** Returns the numbers of waived anomalies, by {@link Waiver#id}. */
  public Map<String, Long> counts() {
    return Map.copyOf(counts);
  }
}
