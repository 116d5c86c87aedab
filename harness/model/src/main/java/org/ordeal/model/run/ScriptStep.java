package org.ordeal.model.run;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.text.Labeled;

/**
 * One fault of a round of a {@link FaultScript}. Immutable.
 *
 * <p>A time is a number of milliseconds, one of the random times {@code long}, {@code short} and
 * {@code jitter}, or a sum of these, in which a term may be divided: {@code 1000+long/2}.
 *
 * @param fault as on the command line; of {@code {a|b}} in it, the seed picks one alternative
 * @param nodes those that it hits, by name or as {@code $0}, {@code $1}, ...: the brokers of a
 *     group, counted from a random one. Empty if the target decides
 * @param after the event of the previous step from which the delay counts; by default its start
 * @param delayMillis time from that event; for a round's first step, from the start of the round
 * @param durationMillis time for which it is active
 * @param until the effect for which it is held longer; null for none
 * @param preconditions the states for which it waits; the steps within which it begins are held
 *     meanwhile
 */
@JsonInclude(NON_EMPTY)
public record ScriptStep(
    String fault,
    List<String> nodes,
    Schedule.Event after,
    String delayMillis,
    String durationMillis,
    @Nullable HoldCondition until,
    List<Precondition> preconditions) {

  /** Throws {@link IllegalArgumentException} without a fault, or for an event of no step. */
  public ScriptStep {
    preconditions = List.copyOf(Objects.requireNonNullElse(preconditions, List.of()));
    nodes = List.copyOf(Objects.requireNonNullElse(nodes, List.of()));
    after = Objects.requireNonNullElse(after, Schedule.Event.ACTIVE);
    delayMillis = Objects.requireNonNullElse(delayMillis, "0");
    durationMillis = Objects.requireNonNullElse(durationMillis, "0");
    if (fault == null || !after.ofEntry()) {
      throw new IllegalArgumentException(
          "A step needs a fault, and its 'after' can only be in-force or healed.");
    }
  }

  /** Returns the fault of a step that has no alternatives. */
  public FaultRequest request() {
    return FaultRequest.parse(fault, List.of()).request();
  }

  /** Returns the step on other nodes, with another delay and a longer duration, in milliseconds. */
  public ScriptStep on(List<String> others, long delay, long longer) {
    return new ScriptStep(
        fault,
        others,
        after,
        String.valueOf(delay),
        durationMillis + "+" + longer,
        until,
        preconditions);
  }

  /** Effects for which a step can be held. */
  public enum HoldCondition implements Labeled {
    /** Another broker has had the time to replace the leader, in a cluster in which one can. */
    FAIL_OVER
  }
}
