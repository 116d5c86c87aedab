package org.ordeal.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RemotingClientTest {
  @Test
  void shouldDialAgainAfterAnImmediateFailure() {
    try (var loops = new EventLoops(1);
        var client = new RemotingClient(loops, Limits.DEFAULT, Duration.ofSeconds(1))) {
      var failed = client.connect("no-port");
      assertThat(failed).isCompletedExceptionally();
      assertThat(client.connect("no-port")).isNotSameAs(failed);
    }
  }
}
