package org.ordeal.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.findings.KnownDefects;
import org.ordeal.model.configuration.KnownKeys;

class PublishedBugsTest {
  @Test
  void shouldSayOfEachBugHowItIsKnown() {
    assertThat(KnownDefects.all())
        .filteredOn(bug -> !bug.isOurs())
        .allMatch(bug -> bug.command() == null || !bug.releases().seen().isEmpty())
        .allMatch(bug -> bug.releases().contain(bug.releases().since()))
        .allMatch(
            bug -> bug.assessment().describeStatus().contains(bug.id().replace("rocketmq-", "#")));
  }

  @Test
  void shouldNameOnlyCasesThatExist() {
    List<String> cases =
        KnownDefects.all().stream()
            .flatMap(bug -> Stream.of(String.valueOf(bug.command()).split(" ")))
            .filter(word -> word.startsWith("--case="))
            .map(word -> word.replace("--case=", ""))
            .toList();

    assertThat(ConformanceSuite.ofCases(cases).cases()).isNotEmpty().hasSameSizeAs(cases);
  }

  @Test
  void shouldNameOnlyKeysThatExist() {
    KnownKeys keys = KnownKeys.load();

    assertThat(
            KnownDefects.all().stream().flatMap(bug -> Stream.ofNullable(bug.configuration().on())))
        .allMatch(key -> keys.knows(KnownKeys.ServerKind.BROKER, key.split("=", 2)[0]));
  }
}
