package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.SampleFaults;
import org.ordeal.live.audit.ClusterSnapshot.BrokerStatus;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.Guarantee;
import org.ordeal.verdict.guarantee.Guarantees;

class LiveGuaranteeTest {

  @ParameterizedTest
  @CsvSource({
    "1, ASYNC_MASTER, brokerName=x, SINGLE",
    "2, ASYNC_MASTER, brokerName=x, ASYNC_MASTER",
    "2, SYNC_MASTER, inSyncReplicas=2, SYNC_MASTER",
    "3, SYNC_MASTER, enableDLegerCommitLog=true, DLEDGER",
    "3, SYNC_MASTER, enableControllerMode=true, CONTROLLER"
  })
  void shouldReadTheTopologyFromTheBrokers(
      int brokers, String role, String setting, Topology topology) {
    assertThat(guarantee(brokers, role, setting).weakest().topology()).isEqualTo(topology);
  }

  @Test
  void shouldKeepMessagesWhenOneBrokerIsRestarted() {
    LiveGuarantee guarantee = guarantee(3, "SYNC_MASTER", "enableDLegerCommitLog=true");
    assertThat(guarantee.under(List.of(fault(guarantee, "restart", "n1"))).keeps()).isTrue();
  }

  @Test
  void shouldPermitWhatAsynchronousFlushLosesWithThePower() {
    LiveGuarantee guarantee = guarantee(1, "ASYNC_MASTER", "flushDiskType=ASYNC_FLUSH");
    assertThat(guarantee.under(List.of(fault(guarantee, "restart", "n0"))).keeps()).isTrue();
    assertThat(guarantee.under(List.of(fault(guarantee, "power-loss", "n0"))).keeps()).isFalse();
  }

  /** Only masters acknowledge: slaves are often left with the defaults. */
  @ParameterizedTest
  @CsvSource({"1, true", "0, false"})
  void shouldJudgeByTheSettingsOfMasters(int weak, boolean keeps) {
    LiveGuarantee guarantee =
        guarantee(
            2,
            "SYNC_MASTER",
            (broker, settings) -> {
              settings.setProperty("flushDiskType", broker == weak ? "ASYNC_FLUSH" : "SYNC_FLUSH");
              settings.setProperty("inSyncReplicas", broker == weak ? "1" : "2");
            });
    assertThat(guarantee.under(List.of(fault(guarantee, "power-loss", "n0"))).keeps())
        .isEqualTo(keeps);
  }

  /** A group that syncs owes its messages, whatever another one guarantees. */
  @Test
  void shouldPermitALossOnlyToFaultsOfAGroupThatMayLose() {
    Map<String, String> flush = Map.of("n0", "ASYNC_FLUSH", "m0", "SYNC_FLUSH");
    List<ClusterSnapshot.Broker> brokers = new ArrayList<>();
    flush.forEach(
        (name, mode) -> {
          Properties settings = new Properties();
          settings.setProperty("flushDiskType", mode);
          settings.setProperty("brokerRole", "ASYNC_MASTER");
          settings.setProperty("flushIntervalCommitLog", "600000");
          BrokerStatus answer =
              new BrokerStatus(settings, Map.of("brokerVersionDesc", "V5_5_0"), null);
          brokers.add(
              new ClusterSnapshot.Broker(name, "group-of-" + name, name + ":1", answer, "", false));
        });
    LiveGuarantee guarantee = LiveGuarantee.of(new ClusterSnapshot(1, Map.of(), brokers));

    Guarantee both =
        guarantee.under(
            List.of(fault(guarantee, "power-loss", "m0"), fault(guarantee, "power-loss", "n0")));
    assertThat(both.keeps()).isFalse();
    assertThat(both.losesTo()).containsExactly(1);
    Guarantee one = guarantee.under(List.of(fault(guarantee, "power-loss", "m0")));
    assertThat(one.keeps()).isTrue();
    assertThat(one.message()).contains("SYNC_FLUSH must keep").contains("power");
    assertThat(guarantee.longerFlushInterval("group-of-n0")).isPresent();
    assertThat(guarantee.longerFlushInterval("group-of-m0")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"SYNC_FLUSH, ASYNC_FLUSH, 1", "ASYNC_FLUSH, SYNC_FLUSH, 0"})
  void shouldJudgeEachFaultByTheSettingsBeforeIt(String first, String second, int mayLose) {
    LiveGuarantee early = guarantee(1, "ASYNC_MASTER", "flushDiskType=" + first);
    LiveGuarantee late = guarantee(1, "ASYNC_MASTER", "flushDiskType=" + second);
    assertThat(
            early
                .under(List.of(fault(early, "power-loss", "n0"), fault(late, "power-loss", "n0")))
                .losesTo())
        .containsExactly(mayLose);
  }

  @Test
  void shouldReadWhatSlavesTellWhereNoMasterAnswers() {
    assertThat(guarantee(1, "SLAVE", "fileReservedTime=48").reserved())
        .isEqualTo(Duration.ofDays(2));
  }

  @Test
  void shouldKnowHowLongMessagesAreKept() {
    assertThat(guarantee(1, "ASYNC_MASTER", "fileReservedTime=48").reserved())
        .isEqualTo(Duration.ofDays(2));
    assertThat(guarantee(1, "ASYNC_MASTER", "brokerName=x").reserved())
        .isEqualTo(Duration.ofDays(3));
  }

  @Test
  void shouldNotLetASlaveShortenTheLifeOfMessages() {
    LiveGuarantee guarantee =
        guarantee(
            2,
            "ASYNC_MASTER",
            (broker, settings) ->
                settings.setProperty("fileReservedTime", broker == 0 ? "48" : "1"));
    assertThat(guarantee.reserved("g0")).isEqualTo(Duration.ofDays(2));
  }

  /** 4.9 does not know the key. */
  @ParameterizedTest
  @CsvSource({"brokerName=x, 2", "inSyncReplicas=1, 1"})
  void shouldKnowThatAnOldSyncMasterAlwaysWaitsForItsSlave(String setting, int replicas) {
    assertThat(guarantee(2, "SYNC_MASTER", setting).weakest().number("inSyncReplicas", 1))
        .isEqualTo(replicas);
  }

  @ParameterizedTest
  @CsvSource({"n0 p0, true", "n0 n1 p0 p1, false"})
  void shouldCountBrokersThatComeBackUnderOtherNames(String hit, boolean keeps) {
    LiveGuarantee guarantee = guarantee(2, "SYNC_MASTER", "flushDiskType=ASYNC_FLUSH");
    assertThat(guarantee.under(List.of(fault(guarantee, "power-loss", hit.split(" ")))).keeps())
        .isEqualTo(keeps);
  }

  @ParameterizedTest
  @CsvSource({"DOCUMENTED, true", "KEEPS, false"})
  void shouldPutNothingAtRiskWhereEverythingMustBeKept(Requirement required, boolean atRisk) {
    LiveGuarantee guarantee = guarantee(1, "ASYNC_MASTER", "flushDiskType=ASYNC_FLUSH");
    ObservedFault fault = fault(guarantee, "power-loss", "n0");
    List<FaultRecord> faults = List.of(fault.record());
    Guarantee documented = guarantee.under(List.of(fault));
    assertThat(LiveGuarantee.atRiskBefore(Guarantees.required(required, documented), faults) > 0)
        .isEqualTo(atRisk);
  }

  private static ObservedFault fault(LiveGuarantee then, String name, String... nodes) {
    String group =
        then.look().brokers().stream()
            .filter(one -> one.name().equals(nodes[0]))
            .findAny()
            .orElseThrow()
            .group();
    return new ObservedFault(
        group,
        then.look(),
        new FaultRecord(
            name,
            SampleFaults.traits(name, Map.of()),
            FaultTarget.OBSERVED,
            List.of(nodes),
            Map.of(),
            1_000,
            2_000L,
            true,
            List.of(),
            Map.of()));
  }

  private static LiveGuarantee guarantee(int brokers, String role, String setting) {
    return guarantee(
        brokers,
        role,
        (_, settings) -> settings.setProperty(setting.split("=")[0], setting.split("=")[1]));
  }

  private static LiveGuarantee guarantee(
      int brokers, String role, BiConsumer<Integer, Properties> configure) {
    List<ClusterSnapshot.Broker> all = new ArrayList<>();
    for (int i = 0; i < brokers; i++) {
      Properties settings = new Properties();
      settings.setProperty("flushDiskType", "SYNC_FLUSH");
      settings.setProperty("brokerRole", i == 0 ? role : "SLAVE");
      settings.setProperty("brokerId", Integer.toString(i));
      configure.accept(i, settings);
      all.add(
          new ClusterSnapshot.Broker(
              "n" + i,
              "g0",
              "n" + i + ":10911",
              new BrokerStatus(settings, Map.of(), null),
              "",
              false));
    }
    return LiveGuarantee.of(new ClusterSnapshot(1, Map.of(), all));
  }
}
