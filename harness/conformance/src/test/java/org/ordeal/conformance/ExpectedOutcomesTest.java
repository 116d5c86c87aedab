package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.conformance.CaseFiles.CaseEntry;

/** Compares the outcome that each case states with the recorded answers of Apache RocketMQ. */
class ExpectedOutcomesTest {

  private static final Map<String, String> PULLED =
      Map.of("code", "0", "fields.maxOffset", "2", "message[0].body", "a", "message[1].body", "b");

  @ParameterizedTest
  @MethodSource("org.ordeal.conformance.ConformanceSuite#areaNames")
  void shouldExpectWhatIsRecorded(String area) {
    RecordedAnswers recorded = RecordedAnswers.of(area);
    for (CaseEntry entry : CaseFiles.area(area).entries()) {
      for (ConformanceCase each : entry.cases()) {
        List<?> expected = expected(entry, each);
        List<Map<String, String>> answers = recorded.specified(each).steps();
        // Of a race, the first and the last round are recorded.
        int rounds = each.steps().getFirst().call().equals("race") ? 2 : 1;

        assertThat(expected)
            .as("expect of %s", each.id())
            .hasSize(each.steps().size() + 1 - rounds);
        assertThat(answers).as("recording of %s", each.id()).hasSize(expected.size() * rounds);
        for (int i = 0; i < answers.size(); i++) {
          assertThat(contradictions(expected.get(i % expected.size()), answers.get(i)))
              .as("answer %d of %s", i + 1, each.id())
              .isEmpty();
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "17",
        "closed",
        "{maxOffset: 2}",
        "{code: 0, maxOffset: 1}",
        "{code: 0, Offset: 2}",
        "{code: 0, body: a}",
        "{code: 0, body: [b, a]}",
        "{code: 0, body: []}",
        "{code: 0, prints: success}"
      })
  void shouldNoticeAWrongExpectation(String expected) {
    assertThat(contradictions(yaml(expected), PULLED)).hasSize(1);
  }

  @Test
  void shouldAcceptARightExpectation() {
    assertThat(contradictions(yaml("{code: 0, maxOffset: 2, body: [a, b], TAGS: []}"), PULLED))
        .isEmpty();
  }

  private static Object yaml(String text) {
    return CaseFiles.parse("value: " + text).getOrDefault("value", "");
  }

  private static List<?> expected(CaseEntry entry, ConformanceCase each) {
    String suffix = each.name().substring(entry.name().length()).replaceFirst("^-", "");
    String row = suffix.isEmpty() ? "(empty)" : suffix;
    List<Object> stated =
        entry.expected().entrySet().stream()
            .filter(
                rows ->
                    rows.getKey().equals("*") || List.of(rows.getKey().split("; ")).contains(row))
            .map(Map.Entry::getValue)
            .toList();
    assertThat(stated).as("outcomes that %s states", each.id()).hasSize(1);
    return (List<?>) stated.getFirst();
  }

  private static List<String> contradictions(Object expected, Map<String, String> answer) {
    Map<String, Object> values = CaseFiles.map(expected);
    values.putIfAbsent("code", expected);
    List<String> found = new ArrayList<>();
    for (var value : values.entrySet()) {
      if (!holds(value.getKey(), value.getValue(), answer)) {
        found.add("%s does not hold for %s".formatted(value, answer));
      }
    }
    return found;
  }

  private static boolean holds(String name, Object wanted, Map<String, String> answer) {
    if (name.equals("prints")) {
      String printed = String.join(" ", values(answer, "line.*"));
      return wanted.equals("") ? printed.isEmpty() : printed.contains(wanted.toString());
    }
    String path =
        name.equals("code") ? "code|outcome" : "(.*\\.)?" + Pattern.quote(name) + "(\\[\\d+])?";
    return values(answer, path)
        .equals(
            CaseFiles.list(wanted instanceof List<?> ? wanted : List.of(wanted), String::valueOf));
  }

  private static List<String> values(Map<String, String> answer, String path) {
    return new TreeMap<>(answer)
        .entrySet().stream()
            .filter(value -> value.getKey().matches(path) && !value.getValue().equals("[]"))
            .map(Map.Entry::getValue)
            .toList();
  }
}
