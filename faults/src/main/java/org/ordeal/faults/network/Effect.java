package org.ordeal.faults.network;

import eu.rekawek.toxiproxy.model.ToxicDirection;
import eu.rekawek.toxiproxy.model.ToxicList;
import java.io.IOException;
import java.time.Duration;
import org.ordeal.faults.NetworkLink.ProbeResult;

/** Effect of a fault on one stream of a link, and the probe that shows it. */
interface Effect {

  /** Adds the toxic to a stream. */
  void apply(ToxicList toxics, String name, ToxicDirection stream) throws IOException;

  /** Bytes that a probe shall carry for the effect to show. */
  default int payloadBytes() {
    return 0;
  }

  /** Returns how long a probe waits while the fault is active. */
  Duration timeout();

  /**
   * Judges a probe that was sent while the fault was active, to a node that was alive.
   *
   * @param streams how many streams of the link are affected, 1 or 2
   * @param before the same probe before the fault
   * @param during the probe
   */
  ProbeVerdict judge(int streams, ProbeResult before, ProbeResult during);

  /** Judges a probe that must take some time; a node that was as slow before proves nothing. */
  private static ProbeVerdict slowed(double minMillis, ProbeResult before, ProbeResult during) {
    if (!during.answered()) {
      return ProbeVerdict.OPEN;
    }
    if (during.millis() < minMillis) {
      return ProbeVerdict.CONTRADICTED;
    }
    return during.millis() > before.millis() ? ProbeVerdict.SHOWN : ProbeVerdict.OPEN;
  }

  /** Result of a probe. */
  enum ProbeVerdict {
    /** The effect was seen. */
    SHOWN,
    /** The link worked as if there were no fault. */
    CONTRADICTED,
    /** Neither. */
    OPEN
  }

  /** Silence: everything that comes is swallowed, and connections stay open. */
  record Silence() implements Effect {

    private static final long UNTIL_HEALED_MILLIS = Duration.ofDays(365).toMillis();

    @Override
    public void apply(ToxicList toxics, String name, ToxicDirection stream) throws IOException {
      // A timeout toxic drops data but passes a close on, which no cut cable does.
      toxics.slowClose(name + "-close", stream, UNTIL_HEALED_MILLIS);
      toxics.timeout(name, stream, 0);
    }

    @Override
    public Duration timeout() {
      return Duration.ofMillis(700);
    }

    @Override
    public ProbeVerdict judge(int streams, ProbeResult before, ProbeResult during) {
      return switch (during.outcome()) {
        case ANSWERED -> ProbeVerdict.CONTRADICTED;
        case SILENT -> ProbeVerdict.SHOWN;
        case REFUSED, CLOSED, RESET, NOT_PROBED -> ProbeVerdict.OPEN;
      };
    }
  }

  /** Delay of everything by a time that varies. */
  record Delay(long latencyMillis, long jitterMillis) implements Effect {

    private static final Duration SLACK = Duration.ofSeconds(3);

    /** Sleeps end a little early or late. */
    private static final double TOLERANCE = 0.9;

    @Override
    public void apply(ToxicList toxics, String name, ToxicDirection stream) throws IOException {
      toxics.latency(name, stream, latencyMillis).setJitter(jitterMillis);
    }

    @Override
    public Duration timeout() {
      return Duration.ofMillis(2 * (latencyMillis + jitterMillis)).plus(SLACK);
    }

    @Override
    public ProbeVerdict judge(int streams, ProbeResult before, ProbeResult during) {
      double min = TOLERANCE * streams * Math.max(0, latencyMillis - jitterMillis);
      return slowed(min, before, during);
    }
  }

  /** A pipe that lets only so much through. */
  record Narrowing(long kilobytesPerSecond) implements Effect {

    private static final int MIN_BYTES = 4 << 10;
    private static final int MAX_BYTES = 512 << 10;
    private static final double TOLERANCE = 0.5;
    private static final Duration SLACK = Duration.ofSeconds(4);

    @Override
    public void apply(ToxicList toxics, String name, ToxicDirection stream) throws IOException {
      toxics.bandwidth(name, stream, kilobytesPerSecond);
    }

    /** As much as takes half a second, within bounds. */
    @Override
    public int payloadBytes() {
      return Math.clamp(kilobytesPerSecond * 1000 / 2, MIN_BYTES, MAX_BYTES);
    }

    @Override
    public Duration timeout() {
      return Duration.ofMillis((long) (2 * expectedMillis())).plus(SLACK);
    }

    @Override
    public ProbeVerdict judge(int streams, ProbeResult before, ProbeResult during) {
      return slowed(TOLERANCE * expectedMillis(), before, during);
    }

    private double expectedMillis() {
      return (double) payloadBytes() / kilobytesPerSecond;
    }
  }

  /** Connections that are reset, some time after they were opened. */
  record Reset(long afterMillis) implements Effect {

    private static final Duration SLACK = Duration.ofSeconds(3);

    @Override
    public void apply(ToxicList toxics, String name, ToxicDirection stream) throws IOException {
      toxics.resetPeer(name, stream, afterMillis);
    }

    @Override
    public Duration timeout() {
      return Duration.ofMillis(afterMillis).plus(SLACK);
    }

    @Override
    public ProbeVerdict judge(int streams, ProbeResult before, ProbeResult during) {
      return switch (during.outcome()) {
        case RESET, CLOSED -> ProbeVerdict.SHOWN;
        // With a delay, a quick answer is back before the reset.
        case ANSWERED -> afterMillis == 0 ? ProbeVerdict.CONTRADICTED : ProbeVerdict.OPEN;
        case SILENT, REFUSED, NOT_PROBED -> ProbeVerdict.OPEN;
      };
    }
  }
}
