package org.ordeal.campaigns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.history.AnomalyKind;
import org.ordeal.verdict.findings.KnownBug;
import org.ordeal.verdict.findings.KnownBug.WrongAnswer;
import org.ordeal.verdict.findings.KnownDefects;

class PublishedBugsTest {

  private static final String UNRECOVERED = "unrecovered";

  static Stream<KnownBug> bugs() {
    return KnownDefects.bugs().stream();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void shouldHaveASymptomThatCanBeShown(KnownBug bug) {
    assertThat(bug.affected()).isNotEqualTo(bug.fixed());
    WrongAnswer answer = bug.answer();
    if (answer != null) {
      assertThat(ConformanceSuite.ofCases(List.of(answer.id())).cases()).hasSize(1);
    } else {
      Stream.concat(Stream.of(bug.affected()), Stream.ofNullable(bug.fixed()))
          .forEach(system -> Testbed.plan(KnownDefects.run(bug.name()).withSystem(system)));
      assertThat(bug.anomaly().equals(UNRECOVERED) || AnomalyKind.named(bug.anomaly()).isPresent())
          .isTrue();
    }
  }

  @Test
  void shouldGiveBrokersThePropertiesOfABug() {
    assertThat(describe("rocketmq-6283")).contains("single, async", "transientStorePoolSize=3");
    assertThat(describe("rocketmq-7523")).contains("sending/first", "flushDiskType=SYNC_FLUSH");
  }

  private static String describe(String name) {
    return bugs().filter(bug -> bug.name().equals(name)).findFirst().orElseThrow().describe();
  }

  @Test
  void shouldHaveOneEntryForEachBug() {
    assertThat(bugs().map(KnownBug::name)).doesNotHaveDuplicates();
  }
}
