package org.ordeal.conformance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One step of a case: a request and what is compared of its answer.
 *
 * @param call name of a request template, or one of {@link CaseRun}'s own calls
 * @param arguments of the call, as the case has them
 * @param options all else
 */
record Step(String call, Map<String, Object> arguments, Options options) {

  private static final List<String> OPTIONS =
      List.of(
          "as",
          "client",
          "until",
          "begin",
          "about",
          "ignore",
          "only",
          "repeatFor",
          "times",
          "unread",
          "notBefore",
          "within",
          "raceCode");

  Step {
    arguments = Map.copyOf(new LinkedHashMap<>(arguments));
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
  record Options(
      String label,
      String client,
      Map<String, String> until,
      boolean begin,
      String about,
      List<String> ignore,
      Window window,
      String raceCode) {

    Options {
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
  record Window(int notBeforeMillis, int withinMillis, int repeatMillis, int times, int unread) {}

  /** Reads a step: a name, or a map of a name to arguments beside options. */
  static Step read(Object source) {
    if (source instanceof String name) {
      return new Step(name, Map.of(), options(Map.of()));
    }
    Map<String, Object> given = CaseFiles.map(source);
    List<String> calls = given.keySet().stream().filter(key -> !OPTIONS.contains(key)).toList();
    if (calls.size() != 1) {
      throw new IllegalArgumentException("A step has one call, this one has " + calls + ".");
    }
    Object arguments = given.get(calls.getFirst());
    return new Step(
        calls.getFirst(),
        arguments instanceof String text ? Map.of("text", text) : CaseFiles.map(arguments),
        options(given));
  }

  private static Options options(Map<String, Object> given) {
    Map<String, String> until = new LinkedHashMap<>();
    CaseFiles.map(given.get("until"))
        .forEach((name, value) -> until.put(name, String.valueOf(value)));
    return new Options(
        String.valueOf(given.getOrDefault("as", "")),
        String.valueOf(given.getOrDefault("client", "main")),
        until,
        Boolean.TRUE.equals(given.get("begin")),
        String.valueOf(given.getOrDefault("about", "")),
        ignored(given),
        new Window(
            (Integer) given.getOrDefault("notBefore", 0),
            (Integer) given.getOrDefault("within", Integer.MAX_VALUE),
            (Integer) given.getOrDefault("repeatFor", 0),
            (Integer) given.getOrDefault("times", 1),
            (Integer) given.getOrDefault("unread", 0)),
        String.valueOf(given.getOrDefault("raceCode", "")));
  }

  /**
   * Returns the patterns of {@code ignore}, and a pattern for all that {@code only} leaves out.
   * {@code only} lists the last parts of names; code, timing and the number of messages always
   * count.
   */
  private static List<String> ignored(Map<String, Object> given) {
    List<String> patterns = new ArrayList<>();
    if (given.get("ignore") instanceof List<?> names) {
      names.forEach(name -> patterns.add(String.valueOf(name)));
    }
    if (given.get("only") instanceof List<?> names) {
      String kept = names.stream().map(String::valueOf).collect(Collectors.joining("|"));
      patterns.add("(?!(code|outcome|awaited|messages|.*\\.(%s))$).*".formatted(kept));
    }
    return patterns;
  }
}
