package org.ordeal.faults.toxiproxy.link;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The kinds of toxic, each with its attributes in the order in which they are written. */
public enum ToxicType {
  /** Delays each chunk by {@code latency} +/- {@code jitter} milliseconds; keeps the order. */
  LATENCY(
      (stage, values) -> new LatencyBehaviour(stage, values[0], values[1]), "latency", "jitter"),
  /** Lets {@code rate} kilobytes a second through; 0 lets nothing through. */
  BANDWIDTH((stage, values) -> new BandwidthBehaviour(stage, values[0]), "rate"),
  /** Holds the end of the stream back for {@code delay} milliseconds. */
  SLOW_CLOSE((stage, values) -> new SlowCloseBehaviour(stage, values[0]), "delay"),
  /** Drops everything; closes after {@code timeout} silent milliseconds, never where that is 0. */
  TIMEOUT((stage, values) -> new TimeoutBehaviour(stage, values[0]), "timeout"),
  /** Closes {@code timeout} milliseconds after the first byte, with RST on newer connections. */
  RESET_PEER((stage, values) -> new ResetPeerBehaviour(stage, values[0]), "timeout"),
  /** Cuts chunks into pieces of {@code average_size}, {@code delay} microseconds apart. */
  SLICER(
      (stage, values) -> new SlicerBehaviour(stage, values[0], values[1], values[2]),
      "average_size",
      "size_variation",
      "delay"),
  /** Closes once {@code bytes} bytes have gone through. */
  LIMIT_DATA((stage, values) -> new LimitDataBehaviour(stage, values[0]), "bytes"),
  /** Does nothing. */
  NOOP((stage, _) -> new StageBehaviour(stage));

  @SuppressWarnings("ImmutableEnumChecker") // it has no state
  private final BiFunction<ToxicStage, long[], StageBehaviour> behaviour;

  @SuppressWarnings("ImmutableEnumChecker") // List.of makes it so
  private final List<String> attributes;

  ToxicType(BiFunction<ToxicStage, long[], StageBehaviour> behaviour, String... attributes) {
    this.behaviour = behaviour;
    this.attributes = List.of(attributes);
  }

  public static Optional<ToxicType> parse(String type) {
    return Stream.of(values()).filter(candidate -> candidate.label().equals(type)).findFirst();
  }

  /** Returns the behaviour of a stage with this toxic from now on. */
  StageBehaviour behave(ToxicStage stage, long[] values) {
    return behaviour.apply(stage, values);
  }

  /** As it is written in JSON. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public List<String> attributes() {
    return attributes;
  }
}
