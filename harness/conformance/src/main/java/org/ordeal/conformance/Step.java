package org.ordeal.conformance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One step of a case: a request and what is compared of its answer.
 *
 * @param call name of a request template, or one of {@link CaseRun}'s own calls
 * @param arguments of the call, as the case has them
 * @param options all else
 */
record Step(String call, Map<String, Object> arguments, StepOptions options) {

  Step {
    arguments = Map.copyOf(arguments);
  }

  /**
   * Options of a step.
   *
   * @param label name by which later steps use its answer; empty for none
   * @param client name of the client connection that it uses
   * @param until values that the answer must have; the request is repeated until it does
   * @param begin whether a later step awaits the answer
   * @param about a text; of lists and tables, only entries that contain it are compared
   * @param ignore names of values that are not compared, as regular expressions
   * @param window when the answer must come
   * @param raceCode code that Apache RocketMQ itself answers now and then; empty for none
   */
  record StepOptions(
      String label,
      String client,
      Map<String, String> until,
      boolean begin,
      String about,
      List<String> ignore,
      AnswerTiming window,
      String raceCode) {

    StepOptions {
      until = Map.copyOf(until);
      ignore = List.copyOf(ignore);
    }
  }

  /**
   * Bounds on the time of an answer, and repetitions of its request.
   *
   * @param notBeforeMillis least time from the first step of the case
   * @param withinMillis most time from the start of the step itself
   * @param repeatMillis time for which the request is repeated; the last answer counts
   * @param times how often it is sent, each time after the answer; the last answer counts
   * @param unread how often it is sent by a client that then reads nothing for seconds; no answer
   *     counts
   */
  record AnswerTiming(
      int notBeforeMillis, int withinMillis, int repeatMillis, int times, int unread) {}

  /** Reads a step: a name, or a map of a name to arguments beside options. */
  static Step read(Object source) {
    if (source instanceof String name) {
      return new Step(name, Map.of(), takeOptions(new HashMap<>()));
    }
    Map<String, Object> given = CaseFiles.map(source);
    StepOptions options = takeOptions(given);
    List<String> calls = List.copyOf(given.keySet());
    if (calls.size() != 1) {
      throw new IllegalArgumentException("A step has one call, this one has " + calls + ".");
    }
    Object arguments = given.get(calls.getFirst());
    return new Step(
        calls.getFirst(),
        arguments instanceof String text ? Map.of("text", text) : CaseFiles.map(arguments),
        options);
  }

  /** Removes the options from a step, which leaves its call. */
  private static StepOptions takeOptions(Map<String, Object> given) {
    return new StepOptions(
        take(given, "as", "").toString(),
        take(given, "client", "main").toString(),
        CaseFiles.textMap(given.remove("until")),
        Boolean.TRUE.equals(given.remove("begin")),
        take(given, "about", "").toString(),
        takeIgnored(given),
        new AnswerTiming(
            (Integer) take(given, "notBefore", 0),
            (Integer) take(given, "within", Integer.MAX_VALUE),
            (Integer) take(given, "repeatFor", 0),
            (Integer) take(given, "times", 1),
            (Integer) take(given, "unread", 0)),
        take(given, "raceCode", "").toString());
  }

  private static Object take(Map<String, Object> given, String name, Object otherwise) {
    return Objects.requireNonNullElse(given.remove(name), otherwise);
  }

  /**
   * Returns the patterns of {@code ignore}, and a pattern for all that {@code only} leaves out.
   * {@code only} lists the last parts of names; code, timing and the number of messages always
   * count.
   */
  private static List<String> takeIgnored(Map<String, Object> given) {
    List<String> patterns =
        new ArrayList<>(CaseFiles.list(given.remove("ignore"), String::valueOf));
    if (given.remove("only") instanceof List<?> names) {
      String kept = String.join("|", CaseFiles.list(names, String::valueOf));
      patterns.add("(?!(code|outcome|awaited|messages|.*\\.(%s))$).*".formatted(kept));
    }
    return patterns;
  }
}
