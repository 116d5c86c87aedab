package org.ordeal.runner.plan;

import static org.ordeal.history.FaultTraits.Trait.DAMAGES_FILES;
import static org.ordeal.history.FaultTraits.Trait.ROLLS_BACK_FILES;
import static org.ordeal.history.FaultTraits.Trait.UNKNOWN;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.history.Schedule.Trigger;

/**
 * Faults that belong together: they overlap, or one hits the recovery from another. Immutable.
 *
 * @param steps their times are planned ones, since the start of the load. Their triggers number the
 *     steps of this round from 0, so a negative number means a step of an earlier round
 */
public record FaultRound(List<Entry> steps) {

  public FaultRound {
    steps = List.copyOf(steps);
  }

  /** Returns the planned start of the earliest step. */
  public long startMillis() {
    return steps.stream().mapToLong(Entry::atMillis).min().orElse(0);
  }

  /** Returns the planned end of the step that ends last. */
  public long endMillis() {
    return steps.stream().mapToLong(Entry::endMillis).max().orElse(0);
  }

  /** Returns whether it may leave damage that no read shows, and a later fault brings out. */
  public boolean hidesDamage() {
    return steps.stream().anyMatch(s -> s.traits().has(DAMAGES_FILES, ROLLS_BACK_FILES, UNKNOWN));
  }

  /** Returns the steps before those that aim at the former leader. */
  public List<Entry> untilFailBack() {
    return steps.stream().takeWhile(step -> step.target() != FaultTarget.FORMER_LEADER).toList();
  }

  FaultRound map(UnaryOperator<Entry> change) {
    return new FaultRound(steps.stream().map(change).toList());
  }

  FaultRound later(long millis) {
    return map(step -> step.at(step.atMillis() + millis));
  }

  /** Adds an offset to the numbers by which triggers name steps. */
  FaultRound renumbered(int offset) {
    return map(
        step ->
            step.when() != null && step.when().event().ofEntry()
                ? step.when(step.when().ofEntry(step.when().number() + offset))
                : step);
  }

  /** Lets the clock start the steps with some triggers. */
  FaultRound without(Predicate<Trigger> dropped) {
    return map(s -> s.when() != null && dropped.test(s.when()) ? s.when(null) : s);
  }
}
