package org.ordeal.gate;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Trials that a {@link Demand} needs, and the way to make them. Immutable.
 *
 * @param kind of the tries to make
 * @param trialsPerTry that one try gives if all goes well
 * @param counting the kinds whose trials count
 * @param compared whether the baseline needs as many tries even if none fails
 */
public record Quota(
    String kind, long trialsPerTry, Set<String> counting, Minimums least, boolean compared) {

  /**
   * Amounts that the tries with a trial must reach together.
   *
   * @param lost messages that a control must lose, as its settings permit
   * @param pending features that must have had work pending in some trial
   */
  public record Minimums(
      long trials, long tries, long acknowledged, long lost, Set<String> pending) {

    public static final Minimums ONE = new Minimums(1, 1, 0, 0, Set.of());
  }

  public Quota {
    counting = Set.copyOf(counting);
  }

  /** Returns the number of tries that meet the quota if all goes well. */
  public long plannedTries() {
    return Math.max(least.tries, Math.ceilDiv(least.trials, trialsPerTry));
  }

  /** Returns the least number of tries that must be added to some tries. */
  long missingTries(List<TryResult> tries, String fault) {
    List<TryResult> useful =
        tries.stream().filter(one -> one.trialsOf(fault).findAny().isPresent()).toList();
    List<FaultTrials> trials = useful.stream().flatMap(one -> one.trialsOf(fault)).toList();
    long count = trials.stream().mapToLong(FaultTrials::count).sum();
    long seeds = useful.stream().map(one -> one.id().seed()).distinct().count();
    boolean enoughAtStake =
        trials.stream().mapToLong(FaultTrials::acknowledged).sum() >= least.acknowledged
            && useful.stream().mapToLong(TryResult::permittedLosses).sum() >= least.lost
            && neverPending(tries, fault).isEmpty();
    return Math.max(
        Math.max(Math.ceilDiv(least.trials - count, trialsPerTry), least.tries - seeds),
        enoughAtStake ? 0 : 1);
  }

  /** Returns the number of tries that have added messages, for as long as messages are lacking. */
  long triesForMessages(List<TryResult> tries, String fault) {
    long[] messages =
        tries.stream()
            .mapToLong(made -> made.trialsOf(fault).mapToLong(FaultTrials::acknowledged).sum())
            .filter(count -> count > 0)
            .toArray();
    return LongStream.of(messages).sum() < least.acknowledged ? messages.length : 0;
  }

  /** Returns the required features that had no work pending in any trial. */
  Set<String> neverPending(List<TryResult> tries, String fault) {
    Set<String> features = new TreeSet<>(least.pending);
    tries.stream()
        .flatMap(one -> one.trialsOf(fault))
        .forEach(one -> one.pending().forEach(features::remove));
    return features;
  }
}
