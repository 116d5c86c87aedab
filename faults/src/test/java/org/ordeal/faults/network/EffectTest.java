package org.ordeal.faults.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.faults.NetworkLink.ProbeResult;
import org.ordeal.faults.network.Effect.ProbeVerdict;

class EffectTest {

  @ParameterizedTest
  @CsvSource({"5, 600, SHOWN", "5, 10, CONTRADICTED", "900, 10, CONTRADICTED", "900, 600, OPEN"})
  void shouldContradictASlowLinkOnlyByAFastProbe(long before, long during, ProbeVerdict wanted) {
    for (Effect effect : List.of(new Effect.Delay(500, 0), new Effect.Narrowing(100))) {
      assertThat(effect.judge(1, probe(before), probe(during))).isEqualTo(wanted);
    }
  }

  private static ProbeResult probe(long millis) {
    return new ProbeResult(ProbeResult.Outcome.ANSWERED, millis * 1_000_000);
  }
}
