package org.ordeal.cli.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;
import org.ordeal.cli.bench.BrokerSpeed.Side;
import org.ordeal.cluster.Systems;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunInfo.Setup;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.SpecFile;
import org.ordeal.reports.timeline.LatencySummary;
import org.ordeal.runner.load.SteadyRate;
import org.ordeal.suite.Testbed;

/**
 * Measures how much Ordeal slows a cluster down: {@code ObserverEffect SYSTEM SECONDS
 * WARM_UP_SECONDS TOPOLOGY,... FLUSH,...}.
 *
 * <p>One side is {@code ordeal run --warm-up} without faults. The other has the same servers,
 * settings and JVM flags, with direct sockets and a plain producer that records nothing.
 */
public final class ObserverEffect {

  /** Sends under way, as in the warm-up of one client node of {@code durability}. */
  private static final int THREADS = 32;

  private static final int MODEST_RATE = 100;
  private static final int BODY_BYTES = 200;

  private ObserverEffect() {}

  /**
   * The figures of one side. Without a steady state, the rate is that of the warm-up's last third.
   */
  private record SpeedFigures(double perSecond, boolean steady, Histogram nanos) {
    double millis(double percentile) {
      return nanos.getValueAtPercentile(percentile) / 1e6;
    }

    String describe() {
      return "%s; at %d a second, median %.2f ms, p99 %.2f ms, of %d sends"
          .formatted(
              "%.0f sends a second%s".formatted(perSecond, steady ? "" : " (NO STEADY STATE)"),
              MODEST_RATE,
              millis(50),
              millis(99),
              nanos.getTotalCount());
    }
  }

  /** Prints both sides and their ratios. Needs the hosts file of {@link BrokerSpeed#main}. */
  public static void main(String[] arguments) throws Exception {
    Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
    for (String topology : arguments[3].toUpperCase(Locale.ROOT).split(",", -1)) {
      for (String flush : arguments[4].toUpperCase(Locale.ROOT).split(",", -1)) {
        RunSpec run =
            RunSpec.of("durability")
                .withSystem(arguments[0])
                .withCluster(
                    Servers.of(Topology.valueOf(topology), Flush.valueOf(flush)).withNameServers(1))
                .withClients(1)
                .withRate(MODEST_RATE)
                .withTime(Duration.ofSeconds(Long.parseLong(arguments[1])))
                .withWarmUp(Duration.ofSeconds(Long.parseLong(arguments[2])));
        SpeedFigures with = observed(run, hosts.resolveSibling("store"));
        System.out.printf("%s %s with Ordeal: %s%n", topology, flush, with.describe());
        SpeedFigures without = bare(run, hosts);
        System.out.printf("%s %s without: %s%n", topology, flush, without.describe());
        System.out.printf(
            "ratios: throughput %.2f (goal: at least 0.9), median %.2f (goal: at most 1.1)%s%n",
            with.perSecond / without.perSecond,
            with.millis(50) / without.millis(50),
            with.steady && without.steady ? "" : "; give a longer warm-up for a steady state");
      }
    }
    System.exit(0); // The client leaves threads.
  }

  private static SpeedFigures observed(RunSpec spec, Path store) throws Exception {
    Path file = store.resolveSibling("spec.json");
    SpecFile.write(file, spec);
    int code =
        new ProcessBuilder(
                List.of(
                    System.getProperty("ordeal.home") + "/ordeal",
                    "run",
                    "--verbose",
                    "--spec=" + file,
                    "--store=" + store))
            .inheritIO()
            .start()
            .waitFor();
    if (code > 2) {
      throw new IllegalStateException("The run ended with the exit code " + code);
    }
    RunDirectory run = RunDirectory.existing(store.resolve("latest"));
    Setup setup = run.info().setup();
    return new SpeedFigures(
        Objects.requireNonNullElse(
            setup.carriedPerSecond(), Objects.requireNonNull(setup.warmUp()).perSecond()),
        run.info().reachedSteadyState(),
        Objects.requireNonNull(LatencySummary.read(run.latency()).phases("send").get("before")));
  }

  private static SpeedFigures bare(RunSpec run, Path hosts) throws Exception {
    Side side =
        BrokerSpeed.start(
            Systems.resolve(run.system(), System.err::println),
            Testbed.plan(run).spec(),
            hosts.resolveSibling("bare"),
            hosts,
            "plain",
            21_000);
    try {
      side.producer().setRetryTimesWhenSendFailed(0);
      SteadyRate rate = throughput(side, Objects.requireNonNull(run.load().warmUp()));
      return new SpeedFigures(
          rate.steadyPerSecond().orElse(rate.lastThirdPerSecond()),
          rate.steadyPerSecond().isPresent(),
          latency(side, run.load().time()));
    } finally {
      side.producer().shutdown();
      side.cluster().close();
    }
  }

  private static SteadyRate throughput(Side side, Duration max) {
    SteadyRate rate = new SteadyRate();
    AtomicLong done = new AtomicLong();
    AtomicBoolean over = new AtomicBoolean();
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      for (int i = 0; i < THREADS; i++) {
        threads.execute(
            () -> {
              while (!over.get()) {
                done.addAndGet(send(side) ? 1 : 0);
              }
            });
      }
      long end = System.nanoTime() + max.toNanos();
      while (rate.steadyPerSecond().isEmpty() && System.nanoTime() < end) {
        LockSupport.parkNanos(250_000_000);
        rate.add(System.nanoTime(), done.get());
      }
      over.set(true);
    }
    System.err.printf("  the warm-up ended at %.0f operations a second%n", rate.perSecond());
    return rate;
  }

  /** Returns the times of the acknowledged sends, from when they were due. */
  private static Histogram latency(Side side, Duration time) {
    Histogram nanos = new ConcurrentHistogram(3);
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      long start = System.nanoTime() + 1_000_000_000;
      for (long n = 0; n < MODEST_RATE * time.toSeconds(); n++) {
        long due = start + n * 1_000_000_000 / MODEST_RATE;
        while (System.nanoTime() < due) {
          LockSupport.parkNanos(due - System.nanoTime());
        }
        threads.execute(
            () -> {
              if (send(side)) {
                nanos.recordValue(System.nanoTime() - due);
              }
            });
      }
    }
    return nanos;
  }

  private static boolean send(Side side) {
    try {
      return side.producer()
              .send(new Message(BrokerSpeed.TOPIC, new byte[BODY_BYTES]))
              .getSendStatus()
          == SendStatus.SEND_OK;
    } catch (Exception refused) {
      return false;
    }
  }
}
