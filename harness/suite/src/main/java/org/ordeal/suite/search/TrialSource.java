package org.ordeal.suite.search;

import java.util.Optional;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.model.run.RunSpec;
import org.ordeal.suite.draw.DrawnTrial;
import org.ordeal.suite.draw.TrialSpace;

/** The trials of one search. Thread-safe. */
interface TrialSource {

  /** Returns the trial that the seed gives for a number. */
  DrawnTrial draw(int number);

  /** Returns a trial like one that has passed a place; empty if none was found. */
  Optional<RunSpec> vary(RunSpec parent, CodePlace place, int number);

  /** Returns whether a place is in a method that differs from the baseline. */
  boolean isChanged(CodePlace place);

  static TrialSource of(TrialSpace space, long seed) {
    return new TrialSource() {
      @Override
      public DrawnTrial draw(int number) {
        return space.draw(seed, number);
      }

      @Override
      public Optional<RunSpec> vary(RunSpec parent, CodePlace place, int number) {
        return space.vary(parent, place, seed, number);
      }

      @Override
      public boolean isChanged(CodePlace place) {
        return space.changes().methodOf(place).isPresent();
      }
    };
  }
}
