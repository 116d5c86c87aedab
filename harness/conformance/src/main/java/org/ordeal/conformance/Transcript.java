package org.ordeal.conformance;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.conformance.Observation.Reaction;
import org.ordeal.conformance.RequestTemplates.BodyKind;

/**
 * Everything that came back in one pass of a case. The raw answers are kept, so that a test can
 * change one byte and judge again.
 *
 * @param names names of the pass
 * @param entries one per step, fewer where a problem ended the case
 * @param problem why the case could not be run, or empty
 * @param seconds how long it took
 * @param restart how the step {@code restart} was taken, if the case has one
 */
record Transcript(
    ConformanceCase conformanceCase,
    PassNames names,
    List<StepResult> entries,
    String problem,
    double seconds,
    Restart restart) {

  Transcript {
    entries = List.copyOf(entries);
  }

  Transcript after(Restart other) {
    return new Transcript(conformanceCase, names, entries, problem, seconds, other);
  }

  /** Time of an answer, compared with what its step expects. */
  enum Timing {
    IN_TIME("in time"),
    TOO_EARLY("too early"),
    TOO_LATE("too late"),
    NEVER("in vain");

    private final String text;

    Timing(String text) {
      this.text = text;
    }
  }

  /**
   * Result of one step.
   *
   * @param observation what came
   * @param kind kind of the answer's body
   * @param about text that compared entries contain; empty for all
   * @param timing when the awaited answer came
   */
  record StepResult(
      Step step, Observation observation, BodyKind kind, String about, Timing timing) {

    /** Returns the same result with another timing. */
    StepResult came(Timing other) {
      return new StepResult(step, observation, kind, about, other);
    }

    boolean succeeded() {
      return !mistimed() && observation.command().filter(WireCommand::succeeded).isPresent();
    }

    boolean mistimed() {
      return timing != Timing.IN_TIME || observation.outcome() == Reaction.SILENT;
    }

    /** Returns the names and values that are compared. */
    Map<String, String> values(UnaryOperator<String> hide) {
      Map<String, String> values = new TreeMap<>(AnswerView.of(observation, kind, about, hide));
      if (timing != Timing.IN_TIME) {
        values.put("awaited", timing.text);
      }
      for (String ignored : step.options().ignore()) {
        values.keySet().removeIf(path -> path.matches(ignored));
      }
      return values;
    }
  }

  /** Returns what is compared. */
  Answers answers() {
    return new Answers(entries.stream().map(entry -> entry.values(names::hide)).toList());
  }
}
