package org.ordeal.suite.policy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ordeal.gate.Confidence;
import org.ordeal.gate.Quota.Minimums;
import org.ordeal.model.store.SpecFile;

/**
 * A cluster that must keep every acknowledged message under some faults.
 *
 * @param least the amounts for each fault
 * @param bound share of trials that fail, to be undercut with 95 % confidence
 * @param transitions whether it is an entry of {@code transitions}, in whose trials every feature
 *     must have work pending
 */
public record GuaranteeRule(
    Scope scope,
    Minimums least,
    Optional<Double> bound,
    Limits limits,
    KnossosUse knossos,
    boolean transitions)
    implements PolicyRule {

  static final List<String> KEYS =
      Scope.keys(
          "keeps knossos trials runs seeds acknowledged bound unavailability exposure quorum-exposure repeats fresh-repeats deliveries-per-message wait fresh-wait p99 slowdown warm-up"
              .split(" "));
  static final List<String> TRANSITION_KEYS =
      Scope.keys().stream()
          .filter(key -> !key.equals("workload") && !key.equals("faults"))
          .toList();

  /** At 10 s a trial, these take twelve days of one processor. */
  private static final long MAX_TRIALS = 100_000;

  /** A trial has up to some thousand messages. */
  private static final long MAX_MESSAGES = 1_000_000_000;

  /** Runs of each build for a comparison of times; 4 give the first interval. */
  private static final int COMPARED_RUNS = 5;

  /** The part of Knossos in a rule. */
  public enum KnossosUse {
    NONE,
    /** It must agree, if it can be fetched. */
    WANTED,
    REQUIRED
  }

  static GuaranteeRule of(PolicyEntry entry) {
    Scope scope = Scope.of(entry);
    boolean hasFaults = !scope.faults(SpecFile.defaults().cluster()).isEmpty();
    Optional<Double> bound = entry.share("bound");
    Limits limits = Limits.of(entry);
    if (entry.millis("warm-up").isPresent() && (hasFaults || !limits.isEmpty())) {
      throw entry.error(
          "A rule with 'warm-up' only samples latency, and can have neither faults nor limits. 'p99' and 'slowdown' warm up by themselves.");
    }
    long trials =
        Math.max(entry.count("trials").orElse(1L), bound.map(Confidence::trialsFor).orElse(1L));
    long tries = Math.max(entry.count("runs").orElse(1L), entry.count("seeds").orElse(1L));
    long messages = entry.count("acknowledged").orElse(1L);
    requirePossible(
        entry, Math.max(Math.max(trials, tries), messages / (MAX_MESSAGES / MAX_TRIALS)));
    Minimums least =
        new Minimums(
            trials,
            Math.max(tries, limits.needBaseline() ? COMPARED_RUNS : 1),
            messages,
            0,
            Set.of());
    boolean required = entry.value("knossos", "required"::equals).orElse(false);
    KnossosUse knossos =
        required
            ? KnossosUse.REQUIRED
            : entry.flag("knossos").orElse(false) ? KnossosUse.WANTED : KnossosUse.NONE;
    return new GuaranteeRule(scope, least, bound, limits, knossos, false);
  }

  /** Returns the warm-up of a rule that only samples latency for the summary. */
  Optional<Duration> warmUp() {
    return scope.entry().millis("warm-up").map(millis -> Duration.ofMillis(Math.round(millis)));
  }

  static GuaranteeRule ofTransitions(PolicyEntry entry) {
    return new GuaranteeRule(
        Scope.of(entry), Minimums.ONE, Optional.empty(), Limits.of(entry), KnossosUse.NONE, true);
  }

  /** Refuses a number of trials that no machine can make. */
  static void requirePossible(PolicyEntry entry, long trials) {
    if (trials > MAX_TRIALS) {
      throw entry.error(
          "This rule needs %,d trials of each fault. At 10 s a trial, that takes %,d days. Ask for at most %,d."
              .formatted(trials, trials / 8_640, MAX_TRIALS));
    }
  }

  @Override
  public PlannedRule plan(PlanContext context) {
    return new GuaranteePlanner(this, context).plan();
  }
}
