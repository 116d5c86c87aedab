package org.ordeal.cluster.simulation.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.cluster.runtime.Machine;

class CompilersTest {

  @Test
  void shouldCompileThoroughlyOnlyForLongWork() {
    assertThat(Compilers.of(Duration.ofSeconds(30), 5)).isEqualTo(Compilers.QUICK);
    assertThat(Compilers.of(Duration.ofMinutes(5), 0)).isEqualTo(Compilers.THOROUGH);
    assertThat(Compilers.of(Duration.ZERO, 100)).isEqualTo(Compilers.THOROUGH);
  }

  /** No other test simulates for long enough to start a thorough worker. */
  @ParameterizedTest
  @EnumSource
  void shouldHaveOptionsThatThisJvmKnows(Compilers compilers)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Machine.java()));
    command.addAll(compilers.options);
    command.add("-version");
    Process jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(jvm.waitFor()).as(output).isZero();
  }
}
