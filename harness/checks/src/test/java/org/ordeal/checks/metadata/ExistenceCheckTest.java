package org.ordeal.checks.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.checks.delivery.Script;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;

class ExistenceCheckTest {

  private final ExistenceCheck check = new ExistenceCheck();

  private static Script created(String... names) {
    Script script = new Script().on("g0");
    for (String name : names) {
      script.done("create", name, name);
    }
    return script;
  }

  private static Script listed(Script script, String... names) {
    return script.done("list", null, List.of(names));
  }

  private CheckResult result(Script script) {
    return script.check(check);
  }

  @Test
  void shouldPassWhereNamesComeAndGoAsTheyWereTold() {
    Script script = listed(created("topic/a", "group/b"), "group/b", "topic/a", "topic/of-others");
    script.done("delete", "topic/a", "topic/a");
    assertThat(result(listed(script, "group/b")).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldFindATopicThatAnElectedLeaderDoesNotKnow() {
    CheckResult result =
        result(listed(listed(created("topic/a", "topic/b"), "topic/a"), "topic/a"));
    assertThat(result.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(result.counts()).containsEntry("vanished", 1L);
    assertThat(result.reason()).contains("topic/b").contains("g0");
  }

  @Test
  void shouldFindAGroupThatComesBackFromTheDead() {
    Script script = created("group/a").done("delete", "group/a", "group/a");
    assertThat(result(listed(script, "group/a")).counts()).containsEntry("resurrected", 1L);
  }

  @Test
  void shouldConcludeNothingFromWhatNobodyKnowsOrWhatIsUnderWay() {
    Script script = new Script().on("g0");
    script.invoke(1, "create", "topic/lost").info(1, "topic/lost", "timeout");
    script.invoke(2, "list", null);
    script.done("create", "topic/late", "topic/late");
    script.ok(2, List.of());
    script.invoke(3, "delete", "topic/late");
    listed(script);
    script.info(3, "topic/late", "timeout");
    assertThat(result(listed(script, "topic/late")).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldNotTakeTheLeaderOfOneGroupForThatOfAnother() {
    Script script = listed(created("topic/a"), "topic/a").on("g1");
    assertThat(result(listed(script)).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldProveNothingWithoutACreationOrAListing() {
    assertThat(result(listed(new Script())).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result(created("topic/a")).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldProveNothingWhereTheLastLeaderDoesNotAnswer() {
    Script script = listed(created("topic/a"), "topic/a").done("create", "topic/b", "topic/b");
    script.invoke(9, "list", null).info(9, null, "timeout");
    assertThat(result(script).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result(script).reason()).contains("g0");
  }

  @Test
  void shouldExplainByAPowerLossOnlyWhatWasCreatedShortlyBefore() {
    Script script = created("topic/old").at(100_000).done("create", "topic/new", "topic/new");
    script.nemesis(OperationType.INVOKE, "power-loss", Map.of("stage", "inject", "number", 0L));
    script.at(105_000);
    script.nemesis(OperationType.INFO, "power-loss", Map.of("stage", "healed", "number", 0L));
    CheckResult result = result(listed(script));
    assertThat(result.counts()).containsEntry("vanished", 2L);
    assertThat(result.explanations().stream().mapToLong(Explanation::count).sum()).isEqualTo(1);
  }

  @Test
  void shouldFindSettingsThatAreLostButNotThoseOfAChangeUnderWay() {
    Script script = created("topic/a", "group/c").done("delete", "group/c", "group/c");
    script.invoke(1, "create", "topic/b");

    CheckResult result =
        result(listed(script, "topic/a (altered)", "topic/b (altered)", "group/c (altered)"));

    assertThat(result.counts()).containsEntry("vanished", 1L).containsEntry("resurrected", 1L);
    assertThat(result.reason()).contains("topic/a has lost the settings");
  }
}
