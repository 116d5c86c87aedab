package org.ordeal.faults.toxiproxy;

import static org.assertj.core.api.Assertions.assertThat;

import eu.rekawek.toxiproxy.model.ToxicDirection;
import eu.rekawek.toxiproxy.model.toxic.Bandwidth;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** ToxicBehaviourConformance against the embedded server, which alone holds data at bandwidth 0. */
final class ToxicBehaviourEmbeddedIT extends ToxicBehaviourConformance {
  ToxicBehaviourEmbeddedIT() {
    super(TestServer.Kind.EMBEDDED);
  }

  @Test
  void shouldLetNothingThroughAtBandwidthZeroUntilItChanges() throws Exception {
    Bandwidth bandwidth = proxy.toxics().bandwidth("b", ToxicDirection.DOWNSTREAM, 0);
    try (TestConnection wire = TestConnection.to(proxy)) {
      wire.send("held");
      assertThat(wire.silentFor(A_WHILE)).isTrue();
      bandwidth.setRate(1000);
      assertThat(wire.read(4)).isEqualTo("held");
    }
  }

  @Test
  void shouldHandOnWhatBandwidthHoldsWhenItIsRemoved() throws Exception {
    Bandwidth bandwidth = proxy.toxics().bandwidth("b", ToxicDirection.UPSTREAM, 0);
    byte[] sent = new byte[200_000];
    new Random(3).nextBytes(sent);
    try (TestConnection wire = TestConnection.to(proxy)) {
      wire.send("x");
      assertThat(wire.silentFor(A_WHILE)).isTrue();
      bandwidth.remove();
      assertThat(wire.read(1)).isEqualTo("x");
      wire.send(sent);
      assertThat(wire.readBytes(sent.length)).isEqualTo(sent);
    }
  }
}
