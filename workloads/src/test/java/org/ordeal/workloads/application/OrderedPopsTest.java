package org.ordeal.workloads.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.ordeal.workloads.application.ClientLibrary.Popped;
import org.ordeal.workloads.application.ClientLibrary.Received;

class OrderedPopsTest {
  private final List<String> told = new ArrayList<>();

  private record Held(String value, List<String> told) implements Popped {
    @Override
    public Received message() {
      return new Received("t", value.substring(0, 1), 0, value, 0);
    }

    @Override
    public String node() {
      return "n0";
    }

    @Override
    public void acknowledge() {
      told.add("ack " + value);
    }

    @Override
    public void hide(long millis) {
      told.add("back " + value);
    }
  }

  private void consume(Duration left, String... values) throws Exception {
    OrderedPops.consume(
        Stream.of(values).<Popped>map(value -> new Held(value, told)).toList(),
        message -> !message.value().equals("a2"),
        System.nanoTime() + left.toNanos());
  }

  @Test
  void shouldGiveBackTheRestOfOnlyTheQueueThatFailed() throws Exception {
    consume(Duration.ofHours(1), "a1", "a2", "a3", "b1");

    assertThat(told).containsExactly("ack a1", "back a2", "back a3", "ack b1");
  }

  @Test
  void shouldConsumeNothingThatMayBeWithAnotherMember() throws Exception {
    consume(Duration.ofSeconds(-1), "a1");

    assertThat(told).containsExactly("back a1");
  }
}
