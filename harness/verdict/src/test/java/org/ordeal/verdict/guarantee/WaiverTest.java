package org.ordeal.verdict.guarantee;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.delivery.Script;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.Limitation;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.run.RunSpec;
import org.ordeal.verdict.guarantee.Ruling.RulingKind;
import org.ordeal.verdict.judged.WithWaivers;

/** Shows rows of the table catching and quiet. The fault lasts from 10 s to 12 s; n0 leads g0. */
class WaiverTest {
  private static final long SECOND = 1_000_000_000L;

  @ParameterizedTest
  @CsvSource({
    "LOST_LOCK, double-ownership, , , ENDS_PROCESS, SLOWS_NETWORK",
    "LOST_LOCK, order-violation, observed, unfinished, ENDS_PROCESS, SLOWS_NETWORK",
    "UNGUARANTEED_STATE, double-ownership, , , DROPS_UNSYNCED, SLOWS_DISK",
    "UNSTORED_OFFSETS, group-offset-regression, observed, unstored, ENDS_PROCESS,",
    "WRONG_CLOCK, early-delivery, , , SHIFTS_CLOCK, ENDS_PROCESS",
    "FAILING_DISK, not-serving, observed, process-ended, FILLS_DISK, ENDS_PROCESS",
    "REBUILT_REPLICA, forgotten, metadata, queue-end, LOSES_DISK, ENDS_PROCESS",
    "LOST_REQUEST, unexpected, stage, dead-letter, SLOWS_NETWORK,",
    "LOST_REQUEST, never-delivered, stage, replay, ENDS_PROCESS,",
    "LOST_KEYS, not-found-by-key, , , DROPS_UNSYNCED, SLOWS_NETWORK"
  })
  void shouldNeedItsCauseWhileTheStateExisted(
      Waiver row,
      String kind,
      @Nullable String field,
      @Nullable String value,
      Trait cause,
      @Nullable Trait other)
      throws IOException {
    AnomalyDetails details = AnomalyDetails.NONE.node("n0").with(String.valueOf(field), value);
    Anomaly across = anomaly(kind, details, 9, 20);
    History history = history(cause, "n0");
    assertThat(rule(WithWaivers.APACHE, history, across).row()).isEqualTo(row);
    assertThat(rule(WithWaivers.APACHE, history, anomaly(kind, details, 1, 9)))
        .isEqualTo(Ruling.VIOLATION);
    assertThat(rule(WithWaivers.APACHE, history, anomaly(kind, details, 13, 20)))
        .isEqualTo(Ruling.VIOLATION);
    assertThat(WithWaivers.waivers(WithWaivers.APACHE, history, false).rule("", across).state())
        .isEqualTo(RulingKind.UNDECIDED);
    assertThat(rule(WithWaivers.REFERENCE, history, across).row())
        .isEqualTo(row.limitation == null ? row : null);
    assertThat(rule(WithWaivers.APACHE.withRequirement(Requirement.KEEPS), history, across).row())
        .isEqualTo(row.isUnavoidable() ? row : null);
    if (other != null) {
      assertThat(rule(WithWaivers.APACHE, history(other, "n0"), across))
          .isEqualTo(Ruling.VIOLATION);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "double-ownership, , ENDS_PROCESS, n1, 9, VIOLATED",
    "double-ownership, , ENDS_PROCESS, n3, 9, VIOLATED",
    "order-violation, , ENDS_PROCESS, n0, 9, VIOLATED",
    "stale-read, , ENDS_PROCESS, n0, 9, VIOLATED",
    "group-offset-regression, idle-progress, ENDS_PROCESS, n0, 9, VIOLATED",
    "not-serving, process-ended, FILLS_DISK, n1, 9, VIOLATED",
    "not-serving, process-ended, DAMAGES_FILES, n0, 15, UNDECIDED"
  })
  void shouldWaiveNoSibling(
      String kind, @Nullable String observed, Trait fault, String node, int since, RulingKind state)
      throws IOException {
    Anomaly anomaly =
        anomaly(kind, AnomalyDetails.NONE.node("n0").with("observed", observed), since, 20);
    assertThat(rule(WithWaivers.APACHE, history(fault, node), anomaly).state()).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({
    "linearizable-register, 11, WAIVED",
    "linearizable-register, 20, VIOLATED",
    "linearizable-cas-register, 11, VIOLATED",
    "linearizable-log, 11, VIOLATED"
  })
  void shouldWaiveOnlyRegistersThatAreOffsets(String check, int shown, RulingKind state)
      throws IOException {
    Waivers waivers =
        WithWaivers.waivers(WithWaivers.APACHE, history(Trait.ENDS_PROCESS, "n0"), true);
    assertThat(
            waivers.rule(check, anomaly("not-linearizable", AnomalyDetails.NONE, 9, shown)).state())
        .isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({
    "committed-missing, only-in-log, NONE, WAIVED",
    "committed-missing, only-in-log, DOCUMENTED, VIOLATED",
    "not-found, , DOCUMENTED, WAIVED",
    "not-found, , KEEPS, VIOLATED"
  })
  void shouldRuleByTheRequirement(
      String kind, @Nullable String observed, Requirement required, RulingKind state)
      throws IOException {
    Anomaly anomaly = anomaly(kind, AnomalyDetails.NONE.with("observed", observed), 20, 20);
    assertThat(
            rule(
                    WithWaivers.APACHE.withRequirement(required),
                    history(Trait.SHIFTS_CLOCK, "n0"),
                    anomaly)
                .state())
        .isEqualTo(state);
  }

  @Test
  void shouldLetOverloadWaiveNothing() throws IOException {
    History slow = History.of(new Script().invoke(1, "send", "m").at(12_000).ok(1, "m").source());
    Anomaly dead =
        anomaly("unexpected", AnomalyDetails.NONE.stage(DeliveryStage.DEAD_LETTER), 9, 20);
    assertThat(rule(WithWaivers.APACHE, slow, dead))
        .extracting(Ruling::state, Ruling::gap)
        .containsExactly(RulingKind.UNDECIDED, InconclusiveReason.Kind.SATURATED);
  }

  @Test
  void shouldHaveAtMostTwelveRowsAndDocumentEach() throws IOException {
    String page = Files.readString(Path.of("../../docs/developers/judge.md"));
    assertThat(Waiver.values())
        .hasSizeLessThanOrEqualTo(12)
        .extracting(row -> row.limitation)
        .contains(Limitation.values());
    for (Waiver row : Waiver.values()) {
      String scope =
          row.limitation != null
              ? "if declared"
              : row.isUnavoidable() ? "always" : "unless `keeps`";
      assertThat(page.lines())
          .as(row.label())
          .anyMatch(line -> line.startsWith("| `%s` | %s |".formatted(row.label(), scope)));
    }
  }

  private static Ruling rule(RunSpec run, History history, Anomaly anomaly) {
    return WithWaivers.waivers(run, history, true).rule("", anomaly);
  }

  private static Anomaly anomaly(String kind, AnomalyDetails details, int since, int shown) {
    var witness =
        new Operation(0, shown * SECOND, 1, OperationType.OK, "read", 1L, "t-g0-0", "n0", null);
    return new Anomaly(
        AnomalyKind.named(kind).orElseThrow(),
        "t-g0-0",
        "",
        List.of(witness),
        details.since(since * SECOND));
  }

  private static History history(Trait trait, String node) throws IOException {
    var fault =
        new FaultInfo(
            "any",
            0,
            FaultTraits.of(trait),
            FaultTarget.ONE,
            List.of(node),
            Map.of("offset_ms", 0),
            null);
    Script script = new Script();
    script
        .event(new RoleChanged("n0", "g0", BrokerRole.LEADER, OptionalLong.empty()))
        .event(new RoleChanged("n1", "g0", BrokerRole.FOLLOWER, OptionalLong.empty()))
        .event(new RoleChanged("n3", "g1", BrokerRole.LEADER, OptionalLong.empty()));
    script
        .at(10_000)
        .event(new FaultChanged(fault, Stage.BEGINNING, null))
        .at(12_000)
        .event(new FaultChanged(fault, Stage.HEALED, null));
    return History.of(script.event(new CaughtUp()).source());
  }
}
