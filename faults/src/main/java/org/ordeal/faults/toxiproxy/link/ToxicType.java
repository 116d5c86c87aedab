package org.ordeal.faults.toxiproxy.link;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of toxic, each with its attributes in the order in which they are written. */
public enum ToxicType {
  /** Delays each chunk by {@code latency} +/- {@code jitter} milliseconds; keeps the order. */
  LATENCY("latency", "latency", "jitter") {
    @Override
    StageBehaviour behave(ToxicStage stage, long[] attributes) {
      return new LatencyBehaviour(stage, attributes[0], attributes[1]);
    }
  },
  /** Lets {@code rate} kilobytes a second through; 0 lets nothing through. */
  BANDWIDTH("bandwidth", "rate") {
    @Override
    StageBehaviour behave(ToxicStage stage, long[] attributes) {
      return new BandwidthBehaviour(stage, attributes[0]);
    }
  },
  /** Holds the end of the stream back for {@code delay} milliseconds. */
  SLOW_CLOSE("slow_close", "delay") {
    @Override
    StageBehaviour behave(ToxicStage stage, long[] attributes) {
      return new SlowCloseBehaviour(stage, attributes[0]);
    }
  },
  /** Drops everything; closes after {@code timeout} silent milliseconds, never where that is 0. */
  TIMEOUT("timeout", "timeout") {
    @Override
    StageBehaviour behave(ToxicStage stage, long[] attributes) {
      return new TimeoutBehaviour(stage, attributes[0]);
    }
  },
  /** Closes {@code timeout} milliseconds after the first byte, with RST on newer connections. */
  RESET_PEER("reset_peer", "timeout") {
    @Override
    StageBehaviour behave(ToxicStage stage, long[] attributes) {
      return new ResetPeerBehaviour(stage, attributes[0]);
    }
  },
  /** Cuts chunks into pieces of {@code average_size}, {@code delay} microseconds apart. */
  SLICER("slicer", "average_size", "size_variation", "delay") {
    @Override
    StageBehaviour behave(ToxicStage stage, long[] attributes) {
      return new SlicerBehaviour(stage, attributes[0], attributes[1], attributes[2]);
    }
  },
  /** Closes once {@code bytes} bytes have gone through. */
  LIMIT_DATA("limit_data", "bytes") {
    @Override
    StageBehaviour behave(ToxicStage stage, long[] attributes) {
      return new LimitDataBehaviour(stage, attributes[0]);
    }
  },
  /** Does nothing. */
  NOOP("noop") {
    @Override
    StageBehaviour behave(ToxicStage stage, long[] attributes) {
      return new StageBehaviour(stage);
    }
  };

  private final String label;

  @SuppressWarnings("ImmutableEnumChecker") // List.of makes it so
  private final List<String> attributes;

  ToxicType(String label, String... attributes) {
    this.label = label;
    this.attributes = List.of(attributes);
  }

  public static Optional<ToxicType> parse(String type) {
    return Stream.of(values()).filter(candidate -> candidate.label.equals(type)).findFirst();
  }

  /** Returns the behaviour of a stage with this toxic from now on. */
  abstract StageBehaviour behave(ToxicStage stage, long[] attributes);

  /** As it is written in JSON. */
  String label() {
    return label;
  }

  public List<String> attributes() {
    return attributes;
  }
}
