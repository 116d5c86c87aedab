package org.ordeal.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DoctorTest {

  @Test
  void shouldSayWhatABuildWithoutTheClockLibraryLacks() {
    var missing = Doctor.clockLibrary(false);

    assertThat(missing.state()).isEqualTo(Doctor.State.MISSING);
    assertThat(missing.hinders()).isFalse();
    assertThat(missing.sentence()).contains("leaves clock faults out", "C compiler");
    assertThat(Doctor.clockLibrary(true).state()).isEqualTo(Doctor.State.OK);
  }
}
