package org.ordeal.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ordeal.conformance.Answers.Variable;

/**
 * Makes expected answers from several passes of a case.
 *
 * <p>A value that is equal in all passes is expected as it is. One that varies becomes a reference
 * where it repeats a value of an earlier answer in every pass ({@code <0 fields.msgId>}), else a
 * {@link Variable}. Times and the values of {@link #VARYING} vary even if a few passes have them in
 * common by chance.
 */
final class AnswerRecorder {

  /**
   * A value that depends on other cases.
   *
   * @param path its name, as a regular expression
   * @param constant contents that do not, such as 0 for "there is none"; a regular expression
   * @param refers whether it may repeat a value of an earlier answer
   */
  private record Varying(String path, String constant, boolean refers) {}

  private static final List<Varying> VARYING =
      List.of(
          new Varying(".*\\.(commitLogOffset|preparedTransactionOffset)|position.*", "-1|0", true),
          new Varying("fields\\.indexLastUpdatePhyoffset", "0", false),
          new Varying("fields\\.reviveQid", "0", false),
          new Varying(".*[tT]ps", "", false));

  private AnswerRecorder() {}

  /**
   * Returns the expected answers.
   *
   * @param passes the answers of each pass, at least one
   * @throws IllegalStateException where passes have different names or codes, which no variable can
   *     express
   */
  static Answers merge(List<Answers> passes) {
    List<Map<String, String>> expected = new ArrayList<>();
    int steps = passes.getFirst().steps().size();
    for (int step = 0; step < steps; step++) {
      int index = step;
      List<Map<String, String>> answers =
          passes.stream().map(pass -> pass.steps().get(index)).toList();
      List<String> codes = answers.stream().map(each -> each.getOrDefault("code", "none")).toList();
      if (codes.stream().distinct().count() > 1) {
        throw new IllegalStateException("answer %d has the codes %s".formatted(step + 1, codes));
      }
      Set<String> paths = new TreeSet<>();
      answers.forEach(answer -> paths.addAll(answer.keySet()));
      Map<String, String> merged = new TreeMap<>();
      for (String path : paths) {
        if (!answers.stream().allMatch(answer -> answer.containsKey(path))) {
          throw new IllegalStateException(
              "answer %d has %s in some passes only".formatted(step + 1, path));
        }
        List<String> values = answers.stream().map(answer -> answer.get(path)).toList();
        merged.put(path, expected(passes, step, path, values));
      }
      expected.add(merged);
    }
    return new Answers(expected);
  }

  private static String expected(List<Answers> passes, int step, String path, List<String> values) {
    Optional<Varying> varying =
        VARYING.stream().filter(each -> path.matches(each.path())).findFirst();
    if (varying.map(Varying::refers).orElse(true)) {
      String reference = reference(passes, step, values);
      if (!reference.isEmpty()) {
        return reference;
      }
    }
    boolean varies =
        values.stream().distinct().count() > 1
            || values.stream().allMatch(Variable::isTime)
            || rotates(path, passes.getFirst().steps().get(step))
            || (varying.isPresent()
                && !values.stream().allMatch(value -> value.matches(varying.get().constant())));
    return varies ? Variable.of(values) : values.getFirst();
  }

  /** Returns whether a value rotates: a pop that is served gets the next of 8 revive queues. */
  private static boolean rotates(String path, Map<String, String> answer) {
    return path.equals("fields.reviveQid")
        && Variable.isTime(answer.getOrDefault("fields.popTime", "0"));
  }

  private static String reference(List<Answers> passes, int step, List<String> values) {
    if (values.stream().distinct().count() < 2) {
      return "";
    }
    for (int earlier = 0; earlier < step; earlier++) {
      for (String path : passes.getFirst().steps().get(earlier).keySet()) {
        boolean same = true;
        for (int pass = 0; pass < passes.size(); pass++) {
          same &= values.get(pass).equals(passes.get(pass).steps().get(earlier).get(path));
        }
        if (same) {
          return "<%d %s>".formatted(earlier, path);
        }
      }
    }
    return "";
  }
}
