package org.ordeal.verdict.guarantee;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.checks.delivery.Script;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.checks.explanation.RiskInterval;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Operation;
import org.ordeal.history.Verdict;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.Limitation;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.verdict.guarantee.WaiverCondition.Exposed;
import org.ordeal.verdict.guarantee.WaiverCondition.Inherent;
import org.ordeal.verdict.guarantee.WaiverCondition.Rare;
import org.ordeal.verdict.guarantee.WaiverCondition.StaleReads;
import org.ordeal.verdict.guarantee.WaiverCondition.Unguaranteed;

/** Tests each row that checks report to at its limits, and the documented table. */
class WaiverTest {
  private static final long SECOND = 1_000_000_000L;
  private static final String SUBJECT = "n0";

  private static final SystemTraits APACHE = SystemTraits.apache("", "");

  static Stream<Waiver> afterDisruptions() {
    return Stream.of(Waiver.values()).filter(row -> row.condition instanceof Exposed);
  }

  @ParameterizedTest
  @MethodSource("afterDisruptions")
  void shouldWaiveOnlyStateFromBeforeTheRecoveryThatWasNotStoredYet(Waiver row) throws IOException {
    Exposed by = (Exposed) row.condition;
    long late = 1_000 * SECOND;
    for (Disruption cause : by.causes()) {
      FaultTimeline timeline = endingAtSecond12(cause);
      for (Risk risk : by.risks()) {
        long young = (12 - Math.max(0, by.storedWithinSeconds())) * SECOND;
        assertThat(counts(timeline, risk.during(young, late).changedAt(young)))
            .as("%s, %s", cause, risk)
            .hasSize(1);
        assertThat(counts(timeline, risk.during(13 * SECOND, late))).isEmpty();
        assertThat(counts(timeline, risk.at(-SECOND))).isEmpty();
        assertThat(counts(timeline, risk.during(0, late).times(5))).isEmpty();
        assertThat(counts(new FaultTimeline(), risk.during(0, late))).isEmpty();
        if (by.storedWithinSeconds() != Exposed.NEVER) {
          long old = young - 9 * SECOND;
          assertThat(counts(timeline, risk.during(old, late).changedAt(old)))
              .doesNotContainKey(row.id());
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = "STRAGGLER", mode = EnumSource.Mode.EXCLUDE)
  void shouldWaiveNothingByATimeoutOrByAFaultWithoutEvidence(Risk risk) throws IOException {
    for (Disruption cause : List.of(Disruption.SEND_TIMEOUT, Disruption.DATA_LOSS)) {
      var tally =
          new WaiverTally(
              endingAtSecond12(cause),
              List.of(),
              SystemTraits.reference(""),
              Requirement.DOCUMENTED);
      tally.rule(risk.at(11 * SECOND));
      assertThat(tally.counts()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "APACHE, DOCUMENTED, POP_CHECKPOINT, WAIVED",
    "APACHE, KEEPS, POP_CHECKPOINT, VIOLATED",
    "REFERENCE, DOCUMENTED, POP_CHECKPOINT, VIOLATED",
    "UNDECLARED, DOCUMENTED, POP_CHECKPOINT, UNTESTED",
    "UNDECLARED, KEEPS, POP_CHECKPOINT, VIOLATED",
    "REFERENCE, DOCUMENTED, UNCOMMITTED_OFFSET, WAIVED",
    "REFERENCE, KEEPS, UNCOMMITTED_OFFSET, VIOLATED",
    "REFERENCE, KEEPS, OFFSET_FLUSH, VIOLATED",
    "REFERENCE, DOCUMENTED, STRAGGLER, WAIVED",
    "REFERENCE, KEEPS, STRAGGLER, VIOLATED",
    "REFERENCE, KEEPS, TRANSACTION_COMMIT, WAIVED"
  })
  void shouldRuleBySystemAndRequirement(
      Lineage lineage, Requirement required, Risk risk, ObligationState state) throws IOException {
    SystemTraits system =
        switch (lineage) {
          case APACHE -> APACHE;
          case UNDECLARED -> SystemTraits.undeclared("");
          default -> SystemTraits.reference("");
        };
    var tally = new WaiverTally(endingAtSecond12(Disruption.UNRECOVERED), null, system, required);

    assertThat(tally.rule(risk.at(11 * SECOND))).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({
    "LEADER, ENDS_PROCESS, true",
    "FOLLOWER, ENDS_PROCESS, false",
    "LEADER, SLOWS_NETWORK, false"
  })
  void shouldLetOnlyTheLossOfItsMasterTakeALock(BrokerRole role, Trait trait, boolean waived) {
    Script script = new Script().event(new RoleChanged(SUBJECT, "g0", role, OptionalLong.empty()));
    script.event(new RoleChanged("n3", "g1", BrokerRole.LEADER, OptionalLong.empty()));
    fault(script.at(10_000), trait);
    var tally = new WaiverTally(script.timeline(), null, APACHE, Requirement.DOCUMENTED);

    assertThat(tally.waives(Risk.QUEUE_LOCK.at(11 * SECOND).in("t-g0-0"))).isEqualTo(waived);
    assertThat(tally.waives(Risk.QUEUE_LOCK.at(11 * SECOND).in("t-g1-0"))).isFalse();
  }

  @Test
  void shouldNeedEveryJointRiskAndCountEachAnomalyOnce() {
    var tally = new WaiverTally(new FaultTimeline(), null, APACHE, Requirement.DOCUMENTED);
    RiskInterval copy = Risk.REPEATED_COMMIT.at(0);

    assertThat(tally.waives(copy.and(Risk.ATTEMPT.at(0)))).isFalse();
    assertThat(tally.wouldWaive(copy)).isTrue();
    assertThat(tally.counts()).isEmpty();
    assertThat(tally.waives(Risk.ATTEMPT.at(0), copy, copy)).isTrue();
    assertThat(tally.counts()).isEqualTo(Map.of("second-commits", 1L));
  }

  @Test
  void shouldNotWaiveByAnotherNodeOrGroup() throws IOException {
    assertThat(
            new WaiverTally(endingAtSecond12(Disruption.DISK_FAILURE))
                .waives(Risk.PROCESS.at(11 * SECOND).of("n1")))
        .isFalse();
    assertThat(
            new WaiverTally(endingAtSecond12(Disruption.REBALANCE))
                .waives(Risk.UNCOMMITTED_OFFSET.at(11 * SECOND).of("other")))
        .isFalse();
  }

  private static Map<String, Long> counts(FaultTimeline timeline, RiskInterval risk) {
    WaiverTally tally = new WaiverTally(timeline, null, APACHE, Requirement.DOCUMENTED);
    tally.waives(risk.of(SUBJECT));
    return tally.counts();
  }

  private static FaultTimeline endingAtSecond12(Disruption cause) throws IOException {
    Script script =
        new Script().on(SUBJECT).at(7_000).done("send", "1000ms-a", "1000ms-a").at(10_000);
    switch (cause) {
      case OUT_OF_SERVICE, UNRECOVERED, BROKER_FAULT, MASTER_LOSS, BROKER_LOSS, UNREACHABLE ->
          fault(script, Trait.ENDS_PROCESS);
      case CLOCK_SKEW -> fault(script, Trait.SHIFTS_CLOCK);
      case UNDECLARED_FAULT -> fault(script, Trait.UNKNOWN);
      case DATA_LOSS, REFILLING -> fault(script, Trait.DROPS_UNSYNCED);
      case FILE_DAMAGE -> fault(script, Trait.DAMAGES_FILES);
      case DISK_LOSS -> fault(script, Trait.LOSES_DISK);
      case DISK_FAILURE -> fault(script, Trait.FILLS_DISK);
      case STARVED, UNPROVOKED_ELECTION -> throw new AssertionError("It is the cause of no row.");
      case ELECTION -> script.event(new BrokersRestarted(false)).at(12_000);
      case TIMERS_BEHIND, TIMER_CATCH_UP -> {
        fault(script, Trait.SLOWS_DISK);
        script.done("poll", 0L, List.of(List.of(0L, "1000ms-a")));
      }
      case SEND_TIMEOUT -> script.invoke(1, "send", "m").at(12_000).info(1, "m", "timeout");
      case SLOW_SEND -> script.invoke(1, "send", "m").at(12_000).ok(1, "m");
      case REBALANCE -> script.invoke(1, "leave", null).at(12_000).ok(1, null);
    }
    return FaultTimeline.of(History.of(script.event(new ClusterEvent.CaughtUp()).source()));
  }

  private static void fault(Script script, Trait trait) {
    var fault =
        new FaultInfo(
            "any",
            0,
            FaultTraits.of(trait),
            FaultTarget.ONE,
            List.of(SUBJECT),
            Map.of("offset_ms", 0),
            null);
    event(script, new FaultChanged(fault, Stage.BEGINNING, null));
    event(script.at(12_000), new FaultChanged(fault, Stage.HEALED, null));
  }

  private static void event(Script script, ClusterEvent event) {
    Operation line = event.at(0, 0);
    script.nemesis(line.type(), line.f(), line.value());
  }

  @ParameterizedTest
  @EnumSource
  void shouldHaveARowForEachLimitation(Limitation limitation) {
    assertThat(Waiver.values()).anyMatch(row -> row.limitation == limitation);
  }

  @Test
  void shouldStandInTheDocumentationAsItIsInTheCode() throws IOException {
    String table =
        "| row | holds | state at risk | cause | stored within | why |\n|---|---|---|---|---|---|\n"
            + Stream.of(Waiver.values())
                .map(
                    row ->
                        "| `%s` | %s | %s | %s |\n"
                            .formatted(row.id(), scope(row), cells(row.condition), row.reason()))
                .collect(Collectors.joining());
    Files.writeString(Path.of("target/waivers.md"), table);
    assertThat(Files.readString(Path.of("../../docs/developers/judge.md")))
        .withFailMessage("docs/developers/judge.md must hold the table of target/waivers.md")
        .contains(table + "\n");
  }

  private static String scope(Waiver row) {
    return row.limitation != null
        ? "if declared"
        : row.holds(APACHE, Requirement.KEEPS) ? "under `keeps` too" : "unless `keeps`";
  }

  private static String cells(WaiverCondition condition) {
    return switch (condition) {
      case Exposed(var causes, int seconds, boolean overload, boolean master, var risks) ->
          "%s | %s%s |%s"
              .formatted(
                  names(risks),
                  names(causes),
                  overload ? " †" : master ? ", and master loss" : "",
                  seconds == Exposed.NEVER ? "" : " " + seconds + " s");
      case Inherent(Risk risk) -> names(Set.of(risk)) + " | one request of a client for each |";
      case Rare(Risk risk, int max) ->
          names(Set.of(risk)) + " | none; at most " + max + " in a group |";
      case Unguaranteed() -> "stored data | a fault against which there is no guarantee |";
      case StaleReads(var when, var checks) ->
          "reads in %s | %s"
              .formatted(
                  code(checks.stream()),
                  switch (when) {
                    case UNTIL_RECOVERY -> "broker fault † |";
                    case UNTIL_INDEXED -> "the acknowledgement † | 1 s";
                  });
    };
  }

  private static <E extends Enum<E>> String names(Set<E> constants) {
    return constants.stream()
        .sorted()
        .map(one -> one.name().toLowerCase(Locale.ROOT).replace('_', ' '))
        .collect(Collectors.joining(", "));
  }

  private static String code(Stream<String> names) {
    return names.sorted().collect(Collectors.joining("`, `", "`", "`"));
  }

  @ParameterizedTest
  @CsvSource({"SLOW_SEND, PASS, true", "SLOW_SEND, UNKNOWN, false", "MASTER_LOSS, PASS, false"})
  void shouldLetARunBeRepeatedOnlyIfOverloadAloneLeftItUndecided(
      Disruption cause, Verdict before, boolean spoiled) throws IOException {
    SystemTraits system = cause == Disruption.SLOW_SEND ? APACHE : SystemTraits.undeclared("");
    WaiverTally tally =
        new WaiverTally(endingAtSecond12(cause), null, system, Requirement.DOCUMENTED);
    tally.rule(Risk.POP_CHECKPOINT.at(11 * SECOND));

    CheckResult result =
        tally.applyTo(new CheckResult("pops", before, "", 1, 0, Map.of(), List.of(), Map.of()));

    assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(
            InconclusiveReason.spoiled(
                List.of(new InconclusiveReason(result.inconclusiveKind(), ""))))
        .isEqualTo(spoiled);
  }

  @ParameterizedTest
  @CsvSource({
    "LEADER, POP_CHECKPOINT, true",
    "FOLLOWER, POP_CHECKPOINT, false",
    "FOLLOWER, UNCOMMITTED_OFFSET, false",
    "FOLLOWER, DELAY_PROGRESS, false"
  })
  void shouldLetThePowerLossOfASlaveTakeNoOldStateOfItsMaster(
      BrokerRole role, Risk risk, boolean waived) {
    Script script = new Script().event(new RoleChanged(SUBJECT, "g0", role, OptionalLong.empty()));
    fault(script.at(10_000), Trait.DROPS_UNSYNCED);
    var tally = new WaiverTally(script.timeline(), null, APACHE, Requirement.DOCUMENTED);
    RiskInterval old = risk.during(-100 * SECOND, 20 * SECOND).changedAt(-100 * SECOND);
    assertThat(tally.waives(old.in("t-g0-0"))).isEqualTo(waived);
  }

  @ParameterizedTest
  @CsvSource({"true, WAIVED", "false, UNTESTED"})
  void shouldLetNoClusterExcuseItselfByAnElection(boolean fault, ObligationState state) {
    Script script =
        new Script().event(new RoleChanged(SUBJECT, "g0", BrokerRole.LEADER, OptionalLong.of(1)));
    if (fault) {
      fault(script.at(10_000), Trait.SLOWS_NETWORK);
    }
    script.at(13_000).event(new RoleChanged("n1", "g0", BrokerRole.LEADER, OptionalLong.of(2)));
    var tally = new WaiverTally(script.timeline(), List.of(), APACHE, Requirement.DOCUMENTED);
    assertThat(tally.rule(Risk.QUEUE_LOCK.during(0, 20 * SECOND).in("t-g0-0"))).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({"n0, 5, VIOLATED", "n0, 11, WAIVED", "n0, 500, UNTESTED", "n1, 500, VIOLATED"})
  void shouldLetDamageWaiveNoExitAfterTheRecovery(String node, long second, ObligationState state)
      throws IOException {
    var tally = new WaiverTally(endingAtSecond12(Disruption.FILE_DAMAGE));
    assertThat(tally.rule(Risk.PROCESS.at(second * SECOND).of(node))).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({"DOCUMENTED, true", "KEEPS, false"})
  void shouldRequireLookupsByTimeUnderKeeps(Requirement required, boolean waived)
      throws IOException {
    var tally = new WaiverTally(endingAtSecond12(Disruption.CLOCK_SKEW), null, APACHE, required);
    assertThat(tally.waives(Risk.TIME_INDEX.at(11 * SECOND))).isEqualTo(waived);
  }
}
