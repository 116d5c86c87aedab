package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.SampleFaults;
import org.ordeal.live.audit.FaultLog.FaultLine;
import org.ordeal.runner.plan.FaultCatalogue;

class FaultLogTest {

  private static final long SECOND = 1_000_000_000L;
  private static final Map<String, FaultTraits> KNOWN = FaultCatalogue.ofClassPath().traits();

  @TempDir private Path directory;

  private final List<ObservedFault> seen = new ArrayList<>(List.of(restart("a", 10, "n1")));
  private final List<FaultLine> unseen = new ArrayList<>();
  private final List<String> unusable = new ArrayList<>();

  @Test
  void shouldNameWhatWasSeenByWhatWasTold() throws IOException {
    FaultRecord told = read("2026-12-18T18:40:12Z power-loss n1").getFirst();
    assertThat(told.fault()).isEqualTo("power-loss");
    assertThat(told.tookEffect()).isTrue();
    assertThat(told.startNanos()).isEqualTo(10 * SECOND);
    assertThat(told.endNanos()).isEqualTo(15 * SECOND);
  }

  @ParameterizedTest
  @CsvSource({"bit-flip a", "bit-flip n0 n1", "power-loss a"})
  void shouldNotCountABrokerThatShowedNothing(String line) throws IOException {
    assertThat(read("2026-12-18T18:40:12Z " + line))
        .extracting(FaultRecord::nodes)
        .containsExactly(List.of("n1"));
  }

  @ParameterizedTest
  @CsvSource({"kill n1", "latency", "bit-flip", "disk-loss a"})
  void shouldNotBelieveALineOfWhichNothingWasSeen(String line) throws IOException {
    assertThat(read("2026-12-18T18:50:00Z " + line))
        .extracting(FaultRecord::fault)
        .containsExactly("restart");
    assertThat(unseen).hasSize(1);
  }

  @Test
  void shouldNameOnlyTheNearestDisturbanceOfAGroup() throws IOException {
    seen.add(restart("a", 30, "n1"));
    assertThat(read("2026-12-18T18:40:29Z power-loss"))
        .extracting(FaultRecord::fault)
        .containsExactly("restart", "power-loss");
  }

  @ParameterizedTest
  @CsvSource({
    "n0 n1, n1,    power-loss[n1] restart[n0]",
    "n0 n1, n0;n1, 'power-loss[n0, n1]'",
    "n1 p1, n1,    'power-loss[n1, p1]'",
    "n1 p1, p1,    'power-loss[n1, p1]'",
  })
  void shouldNameOnlyTheNodesOfItsLines(String restarted, String named, String faults)
      throws IOException {
    seen.set(0, restart("a", 10, restarted.split(" ")));
    String line = "2026-12-18T18:40:12Z power-loss ";
    assertThat(
            read(line + named.replace(";", "\n" + line)).stream()
                .map(fault -> fault.fault() + fault.nodes())
                .collect(Collectors.joining(" ")))
        .isEqualTo(faults);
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
    seen.add(restart("b", 10, "m0"));
    read("2026-12-18T18:40:12Z " + line);
    assertThat(unusable).hasSize(questions);
  }

  @ParameterizedTest
  @CsvSource({"power-loss a b", "power-loss n1 m0", "bit-flip n1 b"})
  void shouldMakeAFaultOfEachGroupThatALineNames(String line) throws IOException {
    seen.add(restart("b", 10, "m0"));
    assertThat(read("2026-12-18T18:40:12Z " + line))
        .extracting(FaultRecord::nodes)
        .containsExactly(List.of("n1"), List.of("m0"));
  }

  /** Returns a restart that was seen for 5 s, from a second after 18:40. */
  private static ObservedFault restart(String group, long second, String... nodes) {
    ClusterSnapshot before =
        new ClusterSnapshot(
            0,
            Map.of(),
            List.of(
                FakeLiveCluster.broker("n0", "a", null),
                FakeLiveCluster.broker("n1", "a", null),
                FakeLiveCluster.broker("m0", "b", null)));
    return new ObservedFault(
        group,
        before,
        new FaultRecord(
            "restart",
            SampleFaults.traits("restart", Map.of()),
            FaultTarget.OBSERVED,
            List.of(nodes),
            Map.of(),
            second * SECOND,
            (second + 5) * SECOND,
            true,
            List.of(),
            Map.of()));
  }

  private List<FaultRecord> read(String lines) throws IOException {
    Path file = directory.resolve("faults.log");
    Files.writeString(file, lines + "\n");
    long start = Instant.parse("2026-12-18T18:40:00Z").toEpochMilli();
    return FaultLog.read(file, start, KNOWN, unusable::add)
        .explain(
            seen,
            Map.of("a", Set.of("n0", "n1", "p1"), "b", Set.of("m0")),
            unusable::add,
            unseen::add)
        .stream()
        .map(ObservedFault::record)
        .toList();
  }
}
