package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.faults.storage.DiskLinkFault;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Entry;

class DiskFaultSpacingTest {

  private static Entry entry(long at, long duration, String fault, String... nodes) {
    return new Entry(at, duration, fault, FaultTarget.ONE, List.of(nodes), Map.of())
        .declaring(SampleFaults.traits(fault, Map.of()));
  }

  private static List<Entry> apart(Entry... entries) {
    return Timetable.of(new Schedule(1, 100_000, List.of(entries)), List.of())
        .withDiskFaultsApart()
        .schedule()
        .faults();
  }

  @Test
  void shouldSpaceExactlyTheFaultsThatTheGuaranteeCountsAsOne() {
    Entry first = entry(10_000, 1_000, "disk-link", "n0");
    Entry soon = entry(20_000, 1_000, "disk-link", "n1");
    FaultTraits breaking = new DiskLinkFault().traits(Map.of("toxic", "timeout"));

    assertThat(apart(first, soon)).hasSize(2);
    assertThat(apart(first.declaring(breaking), soon.declaring(breaking))).hasSize(1);
  }

  @Test
  void shouldLeaveOutAFaultThatWouldMakeTwoMembersForgetTogether() {
    Entry first = entry(10_000, 0, "power-loss", "n0");
    Entry soon = entry(24_000, 0, "power-loss", "n1");
    Entry later = entry(38_000, 0, "power-loss", "n2");
    assertThat(apart(first, soon, later)).containsExactly(first, later);
  }

  @Test
  void shouldLeaveOutWhatOpensItAndKeepWhatOpensTheOthers() {
    Entry opener = entry(8_000, 3_000, "slow-fsync", "n0");
    Entry first = entry(10_000, 0, "power-loss", "n0");
    Entry idle = entry(22_000, 3_000, "slow-fsync", "n1");
    Entry soon = entry(24_000, 0, "power-loss", "n1");
    assertThat(apart(opener, first, idle, soon)).containsExactly(opener, first);
  }

  @Test
  void shouldKeepFaultsAtTheSameMembersAndOfAnotherKind() {
    Entry[] all = {
      entry(10_000, 0, "power-loss", "n0"),
      entry(12_000, 0, "power-loss", "n0"),
      entry(14_000, 1_000, "disk-error", "n1"),
      entry(16_000, 1_000, "kill", "n1"),
      entry(18_000, 1_000, "kill", "n2"),
    };
    assertThat(apart(all)).containsExactly(all);
  }

  @Test
  void shouldTakeFaultsAtWhoeverLeadsForFaultsAtTwoMembers() {
    Entry first = entry(10_000, 1_000, "disk-error");
    assertThat(apart(first, entry(24_000, 1_000, "disk-error"))).containsExactly(first);
  }

  @Test
  void shouldLeaveOutFaultsThatAreAimedOtherwiseThanTheFirst() {
    Entry first = entry(10_000, 1_000, "disk-error", "n0");
    Entry many =
        new Entry(50_000, 1_000, "disk-error", FaultTarget.MAJORITY, List.of("n0", "n1"), Map.of())
            .declaring(SampleFaults.traits("disk-error", Map.of()));
    Entry again = entry(90_000, 1_000, "disk-error", "n2");
    assertThat(apart(first, many, again)).containsExactly(first, again);
  }
}
