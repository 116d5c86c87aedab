package org.ordeal.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineCapacityTest {

  @ParameterizedTest
  @CsvSource({
    "1, 0, MACHINE, true",
    "1, 65536, CLUSTER PROCESSOR, false",
    "2, 65536, CLUSTER PROCESSOR, true",
    "2, 65536, CLUSTER PROCESSOR PROCESSOR, false",
    "2, 65536, CLUSTER CLUSTER, false",
    "2, 65536, MACHINE PROCESSOR, false",
    "2, 5000, CLUSTER PROCESSOR, false",
    "2, 5000, PROCESSOR PROCESSOR, true",
    "4, 65536, CLUSTER PROCESSOR PROCESSOR, false",
    "8, 65536, CLUSTER CLUSTER PROCESSOR PROCESSOR, true"
  })
  void shouldHoldOnlyJobsForWhichThereAreProcessorsAndMemory(
      int processors, long mebibytes, String jobs, boolean held) {
    List<Footprint> footprints = Stream.of(jobs.split(" ")).map(Footprint::valueOf).toList();
    assertThat(new MachineCapacity(processors, mebibytes).holds(footprints)).isEqualTo(held);
  }
}
