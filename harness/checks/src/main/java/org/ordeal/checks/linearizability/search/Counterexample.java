package org.ordeal.checks.linearizability.search;

import java.util.BitSet;
import java.util.List;
import org.ordeal.checks.linearizability.search.Decision.SearchState;

/**
 * Explanation why a partition is not linearizable, in as few operations as possible.
 *
 * <p>Deleting an operation from a history can make it fail for no good reason: a read of a value
 * whose write was deleted. So operations are <em>loosened</em> instead: an observer is left out,
 * any other one may take effect at any time, or never. A history that fails although all but a few
 * operations were loosened fails because of these few. The loosened ones that bear on the few are
 * kept to be shown, since they say where a value comes from.
 *
 * @param failing row of the completion at which no linearization is left
 * @param kept rows that cannot be put in order, the failing one included
 * @param loosened rows that explain the kept ones, at whatever time they took effect
 * @param reason one clause
 * @param algorithm the algorithm that found it
 * @param configurations what the object could be like just before
 * @param minimal whether every kept row was tried and found necessary
 */
public record Counterexample(
    int failing,
    BitSet kept,
    BitSet loosened,
    String reason,
    String algorithm,
    List<SearchState> configurations,
    boolean minimal) {

  private static final long MAX_NANOS = 3_000_000_000L;
  private static final int MAX_LOOSENED_SHOWN = 24;
  private static final int MAX_ROWS_FOR_CONFIGURATIONS = 400;

  /** Finds the counterexample of a partition that was decided to fail. */
  public static Counterexample find(
      Partition partition, Decision decision, RemainingBudget limits) {
    RemainingBudget own = limits.part(Math.max(limits.leftNanos() / 2, MAX_NANOS / 30));
    return new Minimizer(partition, own, System.nanoTime()).run(decision);
  }

  /** The search for one counterexample. */
  private record Minimizer(Partition partition, RemainingBudget limits, long startNanos) {

    private boolean inTime() {
      return System.nanoTime() - startNanos < MAX_NANOS && limits.leftNanos() > 0;
    }

    private Decision decide(Partition candidate) {
      long left = MAX_NANOS - (System.nanoTime() - startNanos);
      return FrontierEngine.decideBest(candidate, limits.part(Math.max(left / 4, 1_000_000)));
    }

    Counterexample run(Decision decision) {
      int failedAt = firstFailure(decision);
      Partition prefix = partition.prefix(failedAt);
      int failing = 0;
      while (failing < prefix.size && prefix.ret[failing] != failedAt) {
        failing++;
      }
      BitSet dropped = new BitSet(prefix.size);
      Decision found = decide(prefix);
      boolean minimal = false;
      if (found.failed() && failing < prefix.size) {
        found = narrow(prefix, failing, dropped, decision, found);
        minimal = inTime();
      }
      BitSet kept = new BitSet(prefix.size);
      kept.set(0, prefix.size);
      kept.andNot(dropped);
      BitSet shown = explaining(prefix, kept, dropped);
      List<SearchState> configurations = configurations(prefix, kept, dropped, shown);
      return new Counterexample(
          failing < prefix.size ? prefix.originOf(failing) : -1,
          origins(prefix, kept),
          origins(prefix, shown),
          found.failed() ? found.reason() : decision.reason(),
          decision.algorithm(),
          configurations,
          minimal);
    }

    /**
     * The earliest position by which no linearization is left: failing is for good. An engine that
     * walks through the history knows what open operations will return, so it can fail earlier, but
     * never later.
     */
    private int firstFailure(Decision decision) {
      int early = decision.failedAt();
      if (early >= 0 && decide(partition.prefix(early)).failed()) {
        return early;
      }
      int high = partition.length - 1;
      var completed = decision.rows().stream().filter(partition::completed);
      int latest = completed.mapToInt(row -> partition.ret[row]).max().orElse(-1);
      if (latest > early && latest < high && decide(partition.prefix(latest)).failed()) {
        high = latest;
      }
      int low = early + 1;
      while (low < high && inTime()) {
        int middle = (low + high) >>> 1;
        if (decide(partition.prefix(middle)).failed()) {
          high = middle;
        } else {
          low = middle + 1;
        }
      }
      return high;
    }

    /** Loosens as much as possible; returns the decision on what is left. */
    private Decision narrow(
        Partition prefix, int failing, BitSet dropped, Decision decision, Decision whole) {
      Decision found = whole;
      BitSet suspects = rowsOf(prefix, decision.rows());
      whole.rows().forEach(suspects::set);
      suspects.set(failing);
      BitSet others = new BitSet(prefix.size);
      others.set(0, prefix.size);
      others.andNot(suspects);
      Decision fewer = decide(prefix.loosened(others));
      if (fewer.failed()) {
        dropped.or(others);
        found = fewer;
      }
      int chunk = Integer.highestOneBit(Math.max(1, prefix.size - dropped.cardinality()));
      while (chunk >= 1 && inTime()) {
        boolean progress = false;
        int row = dropped.nextClearBit(0);
        while (row < prefix.size && inTime()) {
          BitSet candidate = (BitSet) dropped.clone();
          int count = 0;
          while (row < prefix.size && count < chunk) {
            if (row != failing) {
              candidate.set(row);
              count++;
            }
            row = dropped.nextClearBit(row + 1);
          }
          if (count == 0) {
            break;
          }
          fewer = decide(prefix.loosened(candidate));
          if (fewer.failed()) {
            dropped.or(candidate);
            found = fewer;
            progress = true;
          }
        }
        if (chunk > 1 || !progress) {
          chunk /= 2;
        }
      }
      return found;
    }

    /** The rows of the prefix that are the given rows of the whole partition. */
    private static BitSet rowsOf(Partition prefix, List<Integer> origins) {
      BitSet wanted = new BitSet();
      origins.forEach(wanted::set);
      BitSet rows = new BitSet(prefix.size);
      for (int row = 0; row < prefix.size; row++) {
        rows.set(row, wanted.get(prefix.originOf(row)));
      }
      return rows;
    }

    private static BitSet explaining(Partition prefix, BitSet kept, BitSet dropped) {
      BitSet shown = new BitSet(prefix.size);

      dropped.stream()
          .filter(row -> !prefix.model.observer(prefix.cells(row)))
          .filter(row -> kept.stream().anyMatch(other -> prefix.model.related(prefix, row, other)))
          .limit(MAX_LOOSENED_SHOWN)
          .forEach(shown::set);
      return shown;
    }

    private List<SearchState> configurations(
        Partition prefix, BitSet kept, BitSet dropped, BitSet shown) {
      Partition few = prefix.loosened(dropped);
      if (few.size > MAX_ROWS_FOR_CONFIGURATIONS) {
        BitSet rows = (BitSet) kept.clone();
        rows.or(shown);

        few = few.only(rowsOf(few, origins(prefix, rows).stream().boxed().toList()));
      }
      Decision decision = FrontierEngine.decide(few, limits.part(500_000_000L));
      return decision.failed() ? decision.configurations() : List.of();
    }

    private static BitSet origins(Partition prefix, BitSet rows) {
      BitSet origins = new BitSet();
      rows.stream().map(prefix::originOf).forEach(origins::set);
      return origins;
    }
  }

  /** All rows that are shown. */
  public BitSet rows() {
    BitSet rows = (BitSet) kept.clone();
    rows.or(loosened);
    return rows;
  }
}
