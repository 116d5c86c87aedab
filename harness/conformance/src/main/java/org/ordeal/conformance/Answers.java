package org.ordeal.conformance;

import static org.ordeal.reports.ConformanceReport.Difference.ABSENT;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.ordeal.history.text.Labeled;
import org.ordeal.reports.ConformanceReport.Difference;

/**
 * Answers to the steps of a case, as names and values. In expected answers, a value may also be a
 * reference to an earlier answer ({@code <0 position>}) or a {@link Variable}; see {@link
 * AnswerRecorder}.
 *
 * @param steps names and values of each answer, in order
 */
public record Answers(List<Map<String, String>> steps) {

  public Answers {
    steps = List.copyOf(steps);
  }

  /** Returns what differs if these are the expected answers. */
  List<Difference> differences(Answers actual) {
    if (steps.size() != actual.steps.size()) {
      return List.of(
          new Difference(
              1, "answers", Integer.toString(steps.size()), Integer.toString(actual.steps.size())));
    }
    return differences(actual, (wanted, got) -> matches(wanted, got, actual));
  }

  /** Returns the values that one side lacks or that do not match, in the steps that both have. */
  List<Difference> differences(Answers actual, BiPredicate<String, String> match) {
    List<Difference> differences = new ArrayList<>();
    for (int step = 0; step < Math.min(steps.size(), actual.steps.size()); step++) {
      Map<String, String> expected = steps.get(step);
      Map<String, String> answer = actual.steps.get(step);
      Set<String> paths = new TreeSet<>(expected.keySet());
      paths.addAll(answer.keySet());
      for (String path : paths) {
        String wanted = expected.get(path);
        String got = answer.get(path);
        if (wanted == null || got == null || !match.test(wanted, got)) {
          differences.add(
              new Difference(
                  step + 1, path, wanted == null ? ABSENT : wanted, got == null ? ABSENT : got));
        }
      }
    }
    return differences;
  }

  private static boolean matches(String wanted, String got, Answers actual) {
    if (!wanted.startsWith("<") || !wanted.endsWith(">")) {
      return wanted.equals(got);
    }
    int blank = wanted.indexOf(' ');
    if (blank > 0 && wanted.substring(1, blank).matches("\\d+")) {
      int earlier = Integer.parseInt(wanted.substring(1, blank));
      return got.equals(
          actual.steps.get(earlier).get(wanted.substring(blank + 1, wanted.length() - 1)));
    }
    for (Variable type : Variable.values()) {
      if (wanted.equals(type.token)) {
        return type.holds(got);
      }
    }
    return wanted.equals(got);
  }

  /** Type of a value that varies from pass to pass, the narrowest first. */
  enum Variable {
    /** Milliseconds since 1970, within a day of now. */
    TIME("\\d{13}") {
      @Override
      boolean holds(String value) {
        return super.holds(value)
            && Math.abs(Long.parseLong(value) - System.currentTimeMillis())
                < TimeUnit.DAYS.toMillis(1);
      }
    },
    /** A day, as tools print it. */
    DAY("\\d{4}-\\d{2}-\\d{2}"),
    /** An integer. */
    NUMBER("-?\\d{1,19}"),
    /** A number with a fraction. */
    DECIMAL("-?\\d+(\\.\\d+)?([eE]-?\\d+)?"),
    /** The id of a message: 32 or 56 hexadecimal digits. */
    ID("[0-9A-F]{32}|[0-9A-F]{56}"),
    /** A host and a port. */
    ADDRESS("/?[A-Za-z0-9.:\\[\\]-]+:\\d{1,5}"),
    /** Any non-empty text. */
    TEXT("(?s).+"),
    /** Any text, also an empty one. */
    ANY("(?s).*");

    private final String token = "<" + Labeled.spelling(name()) + ">";
    private final Pattern pattern;

    Variable(String pattern) {
      this.pattern = Pattern.compile(pattern);
    }

    /** Returns whether a value is of this type. */
    boolean holds(String value) {
      return pattern.matcher(value).matches();
    }

    /** Returns whether a value is a time, which varies although a few passes may agree on it. */
    static boolean isTime(String value) {
      return TIME.holds(value) || DAY.holds(value);
    }

    /** Returns the narrowest type of all these values; {@code <any>} where one is empty. */
    static String of(Collection<String> values) {
      return Arrays.stream(values())
          .filter(type -> values.stream().allMatch(type::holds))
          .map(type -> type.token)
          .findFirst()
          .orElseThrow();
    }
  }
}
