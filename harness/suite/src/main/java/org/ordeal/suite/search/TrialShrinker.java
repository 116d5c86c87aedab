package org.ordeal.suite.search;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.model.run.RunSpec;
import org.ordeal.suite.draw.DrawnTrial;
import org.ordeal.suite.draw.DrawnTrial.DrawnRun;
import org.ordeal.suite.draw.DrawnTrial.DrawnWalk;

/**
 * Takes parts out of a failing trial for as long as it still fails: first large pieces, then single
 * ones (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002).
 *
 * <p>Each change also changes the interleaving of the threads. So a part that stays may not be
 * needed for a race, but the result always fails with its own seed.
 */
final class TrialShrinker {
  /** Runs a smaller trial. */
  interface ShrinkTest {
    /** Returns whether the trial shows the symptom; false if it cannot be planned. */
    boolean fails(DrawnTrial smaller) throws InterruptedException;
  }

  /** A list of parts of a trial, and the trial with some of them. */
  record Dimension<T, P>(Function<T, List<P>> parts, BiFunction<T, List<P>, T> keeping) {}

  private final DrawnTrial failing;
  private final Map<String, String> fixed;
  private final ShrinkTest test;
  private final BooleanSupplier hasTime;
  private boolean cutShort;

  /**
   * Prepares to shrink a trial that fails. For one use.
   *
   * @param fixed the properties that the user has given, which stay
   * @param hasTime is asked before each test
   */
  TrialShrinker(DrawnTrial failing, Set<String> fixed, ShrinkTest test, BooleanSupplier hasTime) {
    this.failing = failing;
    this.fixed = Map.copyOf(Maps.filterKeys(failing.properties(), fixed::contains));
    this.test = test;
    this.hasTime = hasTime;
  }

  /** Returns whether it got through all parts. The last test that failed had the smallest trial. */
  boolean shrink() throws InterruptedException {
    switch (failing) {
      case DrawnRun(RunSpec spec) ->
          new Reduction<>(spec, this::drawn).through(RunParts.DIMENSIONS, RunParts.SIMPLIFICATIONS);
      case DrawnWalk(StoreWalk walk) ->
          new Reduction<>(walk, this::drawn).through(WalkParts.DIMENSIONS, List.of());
    }
    return !cutShort;
  }

  private DrawnTrial drawn(RunSpec run) {
    return new DrawnRun(
        run.withCluster(run.cluster().withProperties(withFixed(run.cluster().properties()))));
  }

  private DrawnTrial drawn(StoreWalk walk) {
    return new DrawnWalk(walk.with(withFixed(walk.properties())));
  }

  private Map<String, String> withFixed(Map<String, String> properties) {
    Map<String, String> all = new TreeMap<>(fixed);
    all.putAll(properties);
    return all;
  }

  /** The smallest failing trial so far. */
  private final class Reduction<T> {
    private final Function<T, DrawnTrial> whole;
    private T smallest;

    Reduction(T first, Function<T, DrawnTrial> whole) {
      this.smallest = first;
      this.whole = whole;
    }

    void through(List<Dimension<T, ?>> dimensions, List<UnaryOperator<T>> simplifications)
        throws InterruptedException {
      for (Dimension<T, ?> dimension : dimensions) {
        shrink(dimension);
      }
      for (UnaryOperator<T> simpler : simplifications) {
        accept(simpler.apply(smallest));
      }
    }

    private <P> void shrink(Dimension<T, P> dimension) throws InterruptedException {
      int size = dimension.parts.apply(smallest).size();
      while (size > 0) {
        // From the end: nothing that follows a failure has caused it.
        for (int end = dimension.parts.apply(smallest).size(); end > 0; end -= size) {
          List<P> kept = new ArrayList<>(dimension.parts.apply(smallest));
          kept.subList(Math.min(Math.max(0, end - size), kept.size()), Math.min(end, kept.size()))
              .clear();
          accept(dimension.keeping.apply(smallest, kept));
        }
        size =
            size == 1 ? 0 : Math.ceilDiv(Math.min(size, dimension.parts.apply(smallest).size()), 2);
      }
    }

    private void accept(T candidate) throws InterruptedException {
      DrawnTrial smaller = whole.apply(candidate);
      if (smaller.equals(whole.apply(smallest))) {
        return;
      }
      cutShort = cutShort || !hasTime.getAsBoolean();
      if (!cutShort && test.fails(smaller)) {
        smallest = candidate;
      }
    }
  }
}
