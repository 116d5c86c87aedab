package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.OlderFaults;
import org.ordeal.runner.plan.FaultCatalogue;

class FaultLogTest {

  private static final long SECOND = 1_000_000_000L;
  private static final Map<String, FaultTraits> KNOWN = FaultCatalogue.ofClassPath().traits();

  @TempDir private Path directory;

  private final List<FaultRecord> seen = new ArrayList<>(List.of(restart("n1")));
  private final List<String> unusable = new ArrayList<>();

  @Test
  void shouldNameWhatWasSeenByWhatWasTold() throws IOException {
    FaultRecord told = read("2026-12-18T18:40:12Z power-loss n1").getFirst();
    assertThat(told.fault()).isEqualTo("power-loss");
    assertThat(told.took()).isTrue();
    assertThat(told.startNanos()).isEqualTo(10 * SECOND);
    assertThat(told.endNanos()).isEqualTo(15 * SECOND);
  }

  @Test
  void shouldCountABrokerThatShowedNothingOnlyWhereTheFaultNeedNotShow() throws IOException {
    assertThat(read("2026-12-18T18:40:12Z bit-flip a").getFirst().nodes())
        .containsExactlyInAnyOrder("n0", "n1");
    assertThat(read("2026-12-18T18:40:12Z power-loss a").getFirst().nodes()).containsExactly("n1");
  }

  @Test
  void shouldNotBelieveAKillThatNobodySaw() throws IOException {
    List<FaultRecord> faults = read("2026-12-18T18:50:00Z kill n1");
    assertThat(faults).hasSize(2);
    assertThat(faults.getLast().took()).isFalse();
  }

  @Test
  void shouldBelieveWhatCannotBeSeen() throws IOException {
    assertThat(read("2026-12-18T18:50:00Z latency").getLast().took()).isTrue();
  }

  @Test
  void shouldLeaveOutLinesFromBeforeTheAudit() throws IOException {
    assertThat(read("2026-12-18T17:00:00Z power-loss n1"))
        .singleElement()
        .extracting(FaultRecord::fault)
        .isEqualTo("restart");
  }

  @Test
  void shouldNameEachLineThatIsNoEntryAndUseTheOthers() throws IOException {
    assertThat(
            read(
                """
                # comment
                yesterday kill n1
                2026-12-18T18:40:12Z explode n1
                2026-12-18T18:40:12Z power-loss n1
                """))
        .extracting(FaultRecord::fault)
        .containsExactly("power-loss");
    assertThat(unusable)
        .satisfiesExactly(
            time -> assertThat(time).contains("faults.log:2"),
            fault -> assertThat(fault).contains("faults.log:3 names no fault"));
  }

  @ParameterizedTest
  @CsvSource({"latency for=30s n0, 630", "latency n0, 605"})
  void shouldGiveALengthToWhatCannotBeSeen(String line, long end) throws IOException {
    FaultRecord told = read("2026-12-18T18:50:00Z " + line).getLast();
    assertThat(told.endNanos()).isEqualTo(end * SECOND);
    assertThat(told.nodes()).containsExactly("n0");
  }

  /** Another broker, another group, a fault that ends no process. */
  @ParameterizedTest
  @CsvSource({"power-loss n0", "power-loss b", "latency n1"})
  void shouldLeaveARestartThatALineCannotMean(String line) throws IOException {
    assertThat(read("2026-12-18T18:40:12Z " + line))
        .extracting(FaultRecord::fault)
        .contains("restart");
  }

  @ParameterizedTest
  @CsvSource({
    "power-loss pod-0, 1",
    "disk-loss, 1",
    "bit-flip, 1",
    "power-loss a, 0",
    "kill pod-0, 0"
  })
  void shouldAskWhichOfTwoDisturbedGroupsMayLose(String line, int questions) throws IOException {
    seen.add(restart("m0"));
    read("2026-12-18T18:40:12Z " + line);
    assertThat(unusable).hasSize(questions);
  }

  @ParameterizedTest
  @CsvSource({"power-loss a b", "power-loss n1 m0", "bit-flip n1 b"})
  void shouldMakeAFaultOfEachGroupThatALineNames(String line) throws IOException {
    seen.add(restart("m0"));
    assertThat(read("2026-12-18T18:40:12Z " + line))
        .extracting(FaultRecord::nodes)
        .containsExactly(List.of("n1"), List.of("m0"));
  }

  @Test
  void shouldNotCountANameServerOnTheSameMachineAsAnotherReplica() throws IOException {
    seen.add(restart("ns:9876"));
    assertThat(read("2026-12-18T18:40:12Z power-loss"))
        .extracting(FaultRecord::nodes)
        .containsExactly(List.of("n1"));
  }

  @Test
  void shouldNotSplitAFaultAtAnAddressThatAnotherGroupGotLater() {
    FaultRecord moved =
        new FaultRecord(
            "restart",
            OlderFaults.traits("restart", Map.of()),
            FaultTarget.OBSERVED,
            List.of("x", "z"),
            Map.of(),
            1,
            2L,
            true,
            List.of());
    assertThat(
            new FaultLog(List.of())
                .explain(
                    List.of(moved),
                    Map.of("a", List.of("x", "z"), "b", List.of("y", "x")),
                    unusable::add))
        .containsExactly(moved);
  }

  /** Returns a restart that was seen from 10 s to 15 s after 18:40. */
  private static FaultRecord restart(String node) {
    return new FaultRecord(
        "restart",
        OlderFaults.traits("restart", Map.of()),
        FaultTarget.OBSERVED,
        List.of(node),
        Map.of(),
        10 * SECOND,
        15 * SECOND,
        true,
        List.of());
  }

  private List<FaultRecord> read(String lines) throws IOException {
    Path file = directory.resolve("faults.log");
    Files.writeString(file, lines + "\n");
    long start = Instant.parse("2026-12-18T18:40:00Z").toEpochMilli();
    return FaultLog.read(file, start, KNOWN, unusable::add)
        .explain(seen, Map.of("a", List.of("n0", "n1"), "b", List.of("m0")), unusable::add);
  }
}
