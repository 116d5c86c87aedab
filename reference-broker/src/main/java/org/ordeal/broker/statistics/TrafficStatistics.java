package org.ordeal.broker.statistics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.timing.ServerClock;

/**
 * Messages and bytes by topic and by group, under the names that Apache's broker gives them.
 * Counted by the member that served them, since its start. Thread-safe.
 */
public final class TrafficStatistics {
  /** Statistics that are kept, by Apache's names. */
  public enum Name {
    /** Messages stored, by topic. */
    TOPIC_PUT_NUMS,
    /** Bytes of their bodies, by topic. */
    TOPIC_PUT_SIZE,
    /** Messages given out, by {@code topic@group}. */
    GROUP_GET_NUMS,
    /** Bytes given out, by {@code topic@group}. */
    GROUP_GET_SIZE,
    /** Messages given back, by {@code topic@group}. */
    SNDBCK_PUT_NUMS,
    /** All messages stored, by cluster. */
    BROKER_PUT_NUMS,
    /** All messages given out, by cluster. */
    BROKER_GET_NUMS
  }

  /** Keys of one statistic; further ones are not counted. A meter grows to 2.5 KiB. */
  private static final int MAX_KEYS = 2048;

  private final String cluster;
  private final ServerClock clock;

  /** Meters by the name of the statistic, then by its key. */
  private final Map<String, Map<String, TrafficMeter>> meters = new HashMap<>();

  public final long startedMillis;
  public final TrafficMeter putMessages;
  public final TrafficMeter gotMessages;
  public final LongAdder putBytes = new LongAdder();

  public final LongAdder putFailed = new LongAdder();

  public TrafficStatistics(String cluster, ServerClock clock) {
    this.startedMillis = clock.millis();
    this.putMessages = new TrafficMeter(clock.nanos());
    this.gotMessages = new TrafficMeter(clock.nanos());
    this.clock = clock;
    this.cluster = cluster;
    for (var name : Name.values()) {
      meters.put(name.name(), new ConcurrentHashMap<>());
    }
  }

  /** Returns the key of a group's statistics. */
  public static String key(String topic, String group) {
    return topic + "@" + group;
  }

  private Map<String, TrafficMeter> of(String name) {
    return meters.getOrDefault(name, Map.of());
  }

  private void add(Name name, String key, long amount) {
    var known = of(name.name());
    if (known.size() < MAX_KEYS || known.containsKey(key)) {
      known.computeIfAbsent(key, _ -> new TrafficMeter(clock.nanos())).add(amount);
    }
  }

  /** Counts messages that were stored, all of one request. */
  public void stored(List<MessageDraft> messages) {
    for (var message : messages) {
      add(Name.TOPIC_PUT_NUMS, message.topic(), 1);
      add(Name.TOPIC_PUT_SIZE, message.topic(), message.body().length);
    }
    add(Name.BROKER_PUT_NUMS, cluster, messages.size());
  }

  /** Counts messages that a group was given. */
  public void given(String topic, String group, int messages, int bytes) {
    gotMessages.add(messages);
    var key = key(topic, group);
    add(Name.GROUP_GET_NUMS, key, messages);
    add(Name.GROUP_GET_SIZE, key, bytes);
    add(Name.BROKER_GET_NUMS, cluster, messages);
  }

  /** Counts a message that a consumer gave back. */
  public void givenBack(String topic, String group) {
    add(Name.SNDBCK_PUT_NUMS, key(topic, group), 1);
  }

  /** Returns the meter of a statistic; null where nothing was counted. */
  public @Nullable TrafficMeter find(String name, String key) {
    return of(name).get(key);
  }

  /** Returns how many a second there were in the last minute. */
  public double perSecond(Name name, String key) {
    var meter = of(name.name()).get(key);
    return meter == null ? 0 : meter.lastMinute(clock.nanos()).perSecond();
  }

  /** Takes samples, and forgets what has not moved for a day; called about once a second. */
  public void sample() {
    long now = clock.nanos();
    putMessages.sample(now);
    gotMessages.sample(now);
    for (var each : meters.values()) {
      each.values().removeIf(meter -> !meter.sample(now));
    }
  }
}
