package org.ordeal.verdict.judged;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.delivery.GroupsCheck;
import org.ordeal.checks.delivery.Script;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.messaging.DeliveryOperations;

/** Tests when a lock counts as granted twice; {@code a} gets it at the start. */
class LeasesTest {

  private final Script script = new Script().done("lock", List.of("g", "a"), true);

  @ParameterizedTest
  @CsvSource({
    "g, b, true, 29000, 1",
    "g, b, true, 31000, 0",
    "g, b, false, 1000, 0",
    "g, a, true, 1000, 0",
    "other, b, true, 1000, 0"
  })
  void shouldFindASecondOwnerWhileTheFirstReliesOnItsLock(
      String group, String owner, boolean granted, long millis, long found) {
    script.at(millis).done("lock", List.of(group, owner), granted);
    assertThat(found()).isEqualTo(found);
  }

  @Test
  void shouldNeitherGrantNorEndALeaseByARivalsUnansweredRequest() {
    script.invoke(1, "lock", List.of("g", "b")).info(1, null, "timed out");
    assertThat(found()).isZero();
    assertThat(foundAfterAGrantToAnother()).isEqualTo(1);
  }

  @Test
  void shouldCountFromTheLastRenewal() {
    script.at(20_000).done("lock", List.of("g", "a"), true).at(45_000);
    assertThat(foundAfterAGrantToAnother()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"unlock, a, 0", "unlock, b, 1", "lock, a, 1"})
  void shouldEndALeaseByAnUnansweredRequestOnlyIfItsOwnerGaveItBack(
      String f, String owner, long found) {
    script.invoke(1, f, List.of("g", owner)).info(1, null, "timed out");
    assertThat(foundAfterAGrantToAnother()).isEqualTo(found);
  }

  @Test
  void shouldEndALeaseWhoseRenewalWasRefused() {
    script.done("lock", List.of("g", "a"), false);
    assertThat(foundAfterAGrantToAnother()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"kill, 1", "partition, 1", "power-loss, 0", "disk-loss, 0"})
  void shouldKeepALeaseAcrossFaultsThatTakeNoData(String fault, long found) {
    script.nemesis(OperationType.INVOKE, fault, Map.of("stage", "inject", "number", 0L));
    script.done("lock", List.of("g", "a"), true);
    assertThat(foundAfterAGrantToAnother()).isEqualTo(found);
  }

  @ParameterizedTest
  @CsvSource({"INFO, healed", "FAIL, inject"})
  void shouldCountLeasesAgainOnceSuchAFaultIsOver(OperationType type, String stage) {
    script
        .nemesis(OperationType.INVOKE, "power-loss", Map.of("stage", "inject", "number", 0L))
        .nemesis(type, "power-loss", Map.of("stage", stage, "number", 0L))
        .done("lock", List.of("g", "a"), true);
    assertThat(foundAfterAGrantToAnother()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"g, b, PASS", "g, a, UNKNOWN", "other, b, UNKNOWN"})
  void shouldPassOnlyIfARivalWasRefusedALockThatWasHeld(
      String group, String owner, Verdict verdict) {
    script.done("lock", List.of(group, owner), false);
    assertThat(verdictAfterADelivery(script)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"n0, 0", "n1, 1"})
  void shouldNotWaiveANewMasterThatGrantsALockTwice(String first, long found) {
    script.nemesis(
        OperationType.INVOKE, "power-loss", Map.of("stage", "inject", "nodes", List.of("n0")));
    script.by(first).done("lock", List.of("g", "a"), true).by("n1");
    assertThat(foundAfterAGrantToAnother()).isEqualTo(found);
  }

  @Test
  void shouldNotPassIfNoRivalWasAnswered() {
    script.invoke(1, "lock", List.of("g", "b")).info(1, null, "timed out");
    assertThat(verdictAfterADelivery(script)).isEqualTo(Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"false, UNKNOWN", "true, PASS"})
  void shouldWantARefusalAfterTheFirstFault(boolean again, Verdict verdict) {
    script.done("lock", List.of("g", "b"), false);
    script.nemesis(OperationType.INVOKE, "kill", Map.of("stage", "inject", "number", 0L));
    if (again) {
      script.done("lock", List.of("g", "b"), false);
    }
    assertThat(verdictAfterADelivery(script)).isEqualTo(verdict);
  }

  @Test
  void shouldNotPassABrokerThatGrantsNoLock() {
    Script refusals = new Script().done("lock", List.of("g", "a"), false);
    assertThat(verdictAfterADelivery(refusals.done("lock", List.of("g", "b"), false)))
        .isEqualTo(Verdict.UNKNOWN);
  }

  private static Verdict verdictAfterADelivery(Script before) {
    return before
        .sent("m", 0)
        .done(DeliveryOperations.CONSUME, List.of(0L, "m"), List.of(0L, "m"))
        .done(DeliveryOperations.SETTLE, null, null)
        .check(new WithWaivers(new GroupsCheck.Ordered()))
        .verdict();
  }

  private long foundAfterAGrantToAnother() {
    script.done("lock", List.of("g", "b"), true);
    return found();
  }

  private long found() {
    return script
        .check(new WithWaivers(new GroupsCheck.Ordered()))
        .count(AnomalyKind.DOUBLE_OWNERSHIP);
  }
}
