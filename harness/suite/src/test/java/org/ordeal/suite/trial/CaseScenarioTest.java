package org.ordeal.suite.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;
import org.ordeal.reports.ConformanceReport.Comparison;
import org.ordeal.reports.ConformanceReport.Difference;

class CaseScenarioTest {

  private static List<Symptom> refusing(int... answers) {
    List<Difference> differences =
        IntStream.of(answers).mapToObj(answer -> new Difference(answer, "code", "0", "1")).toList();
    var comparison = new Comparison(CaseStatus.DIFFERENT, List.of(), differences, "", 3, 3);
    return CaseScenario.symptoms(new Case("sending", "first", "", comparison, 0))
        .map(Occurrence::symptom)
        .toList();
  }

  @Test
  void shouldTellTheAnswersOfOneCaseApart() {
    assertThat(refusing(2, 7)).containsAll(refusing(7)).containsAll(refusing(2));
    assertThat(refusing(2)).isNotEmpty().doesNotContainAnyElementsOf(refusing(7));
  }
}
