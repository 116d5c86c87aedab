package org.ordeal.live.audit;

import com.sun.net.httpserver.HttpServer;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.live.audit.Canary.PeriodResult;
import org.ordeal.live.pages.LoopbackServer;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.run.Progress;

/** The counters of a {@link Canary}, in the text format of Prometheus. Thread-safe. */
final class CanaryMetrics {

  private final RunClock clock;
  private final Progress console;
  private final Map<PeriodResult, Long> periods = new EnumMap<>(PeriodResult.class);
  private long acknowledged;
  private long acknowledgedInPeriod;
  private long missing;
  private long lastWriteNanos;

  /** The first acknowledgement since the last period that was read back; null for none. */
  private @Nullable Long unconfirmedNanos;

  CanaryMetrics(RunClock clock, Progress console) {
    this.clock = clock;
    this.console = console;
    this.lastWriteNanos = clock.nanos();
  }

  /** Returns the listener for a period, which counts and passes on only the events. */
  Progress progress() {
    return new Progress() {
      @Override
      public void log(String line) {
        console.log(line);
      }

      @Override
      public void tick(double seconds, double total, long sent, long ok, double rate, String why) {
        count(ok);
      }
    };
  }

  private synchronized void count(long inPeriod) {
    if (inPeriod > acknowledgedInPeriod) {
      acknowledged += inPeriod - acknowledgedInPeriod;
      acknowledgedInPeriod = inPeriod;
      lastWriteNanos = clock.nanos();
      unconfirmedNanos = unconfirmedNanos == null ? lastWriteNanos : unconfirmedNanos;
    }
  }

  /** Counts a period, and the acknowledged messages that no master served at its end. */
  synchronized void ended(PeriodResult outcome, long missingMessages) {
    periods.merge(outcome, 1L, Long::sum);
    missing += missingMessages;
    acknowledgedInPeriod = 0;
    if (outcome != PeriodResult.UNKNOWN) {
      unconfirmedNanos = null;
    }
  }

  synchronized long periods(PeriodResult outcome) {
    return periods.getOrDefault(outcome, 0L);
  }

  synchronized long missing() {
    return missing;
  }

  synchronized String text() {
    long now = clock.nanos();
    StringBuilder text =
        new StringBuilder(
            """
            # HELP ordeal_acknowledged_total Messages that were acknowledged.
            # TYPE ordeal_acknowledged_total counter
            ordeal_acknowledged_total %s
            # HELP ordeal_missing_total Acknowledged messages that no master served.
            # TYPE ordeal_missing_total counter
            ordeal_missing_total %s
            # HELP ordeal_unconfirmed_age_seconds Age of the oldest message not yet read back.
            # TYPE ordeal_unconfirmed_age_seconds gauge
            ordeal_unconfirmed_age_seconds %s
            # HELP ordeal_without_writes_seconds Time since the last acknowledgement.
            # TYPE ordeal_without_writes_seconds gauge
            ordeal_without_writes_seconds %s
            # HELP ordeal_periods_total Periods that have ended.
            # TYPE ordeal_periods_total counter
            """
                .formatted(
                    acknowledged,
                    missing,
                    unconfirmedNanos == null ? 0 : (now - unconfirmedNanos) / 1_000_000_000,
                    (now - lastWriteNanos) / 1_000_000_000));
    for (PeriodResult outcome : PeriodResult.values()) {
      text.append("ordeal_periods_total{outcome=\"" + outcome.label() + "\"} " + periods(outcome));
      text.append('\n');
    }
    return text.toString();
  }

  /** Serves {@code /metrics} until the result is closed. The page has no names and no secrets. */
  Closeable serve(InetSocketAddress address) throws IOException {
    HttpServer server = HttpServer.create(address, 0);
    server.createContext(
        "/metrics",
        exchange -> {
          try (exchange) {
            LoopbackServer.send(exchange, 200, "text/plain; version=0.0.4", text());
          }
        });
    server.start();
    return () -> server.stop(0);
  }
}
