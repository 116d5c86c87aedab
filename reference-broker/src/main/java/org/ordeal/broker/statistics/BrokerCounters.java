package org.ordeal.broker.statistics;

import java.util.concurrent.atomic.LongAdder;
import org.ordeal.timing.ServerClock;

/** Numbers of messages put and got since the start, and the latest rates. Thread-safe. */
public final class BrokerCounters {
  private final ServerClock clock;
  private final TrafficStatistics traffic;

  public final long startedMillis;
  public final TrafficMeter putMessages;
  public final TrafficMeter gotMessages;
  public final LongAdder putBytes = new LongAdder();

  public final LongAdder putFailed = new LongAdder();

  public final PutLatencies putLatencies = new PutLatencies();

  public BrokerCounters(String cluster, ServerClock clock) {
    this.clock = clock;
    this.traffic = new TrafficStatistics(cluster, clock);
    this.startedMillis = clock.millis();
    this.putMessages = new TrafficMeter(clock.nanos());
    this.gotMessages = new TrafficMeter(clock.nanos());
  }

  public TrafficStatistics traffic() {
    return traffic;
  }

  /** Counts messages that a group was given. */
  public void given(String topic, String group, int messages, int bytes) {
    gotMessages.add(messages);

    traffic.given(topic, group, messages, bytes);
  }

  /** Takes samples for the rates; called about once a second. */
  public void sample() {
    traffic.sample();
    putMessages.sample(clock.nanos());
    gotMessages.sample(clock.nanos());
  }
}
