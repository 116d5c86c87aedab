package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** The pages that the site's build writes from the cases and the recorded answers. */
class AreaPagesTest {

  private static final Map<String, String> PAGES = ConformanceSuite.pages();

  @Test
  void shouldLinkAPageForEachArea() {
    for (String area : ConformanceSuite.areaNames()) {
      assertThat(PAGES.get("README.md")).contains("(" + area + ".md)");
      assertThat(PAGES.get(area + ".md")).contains("--area " + area);
    }
  }

  @Test
  void shouldShowTheCodesAndWhereBrokersDiffer() {
    assertThat(PAGES.get("reply.md"))
        .containsSubsequence(
            "| reply-refused |",
            "[326, 1]",
            "## Where 5.1.0 and 5.5.0 differ",
            "| `code` | 1 | 29 | reply-field-missing-topic |",
            "## Where the reference broker differs");
  }
}
