package org.ordeal.model.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TraceSearchTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          plain words;plain words
          role=A?SYNC_MASTER;SYNC_MASTER
          masters?;master
          ab{0,3}cd;cd
          (a very long choice|other) - join\\[thread;' - join'
          one|two;''
          (?i)words;''
          \\x41BC;''
          ^(?<time>.{23}) ERROR \\S+ - long words.*?\\[\\d+];' - long words'
          [a-z|(]+ end;' end'
          """)
  void shouldRequireOnlyTextThatEveryMatchHas(String expression, String text) {
    assertThat(TraceSearch.requiredText(expression)).isEqualTo(text);
  }

  @Test
  void shouldKeepEachMatchOfNamedGroupsAndElseOnlyTheFirst() {
    List<String> lines = List.of("lost 1", "kept 2", "lost 3");
    TraceSearch named = new TraceSearch(Pattern.compile("lost (?<message>\\d)"));
    TraceSearch plain = new TraceSearch(Pattern.compile("lost \\d"));

    named.read(lines, String.join("\n", lines));
    plain.read(lines, String.join("\n", lines));

    assertThat(named.matches()).containsExactlyInAnyOrder("lost 1", "lost 3");
    assertThat(plain.matches()).containsExactly("lost 1");
  }
}
