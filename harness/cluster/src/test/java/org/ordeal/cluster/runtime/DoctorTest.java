package org.ordeal.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DoctorTest {

  @Test
  void shouldSayWhatABuildWithoutTheClockLibraryLacks() {
    var missing = Doctor.clockLibrary(false);

    assertThat(missing.state()).isEqualTo(Doctor.Health.MISSING);
    assertThat(missing.message()).contains("leaves clock faults out", "C compiler");
    assertThat(Doctor.clockLibrary(true).state()).isEqualTo(Doctor.Health.OK);
  }
}
