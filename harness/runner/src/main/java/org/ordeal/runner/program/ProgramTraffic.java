package org.ordeal.runner.program;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.process.OutsideClient;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.verdict.program.ProgramCheck;
import org.ordeal.verdict.program.ProgramCheck.FaultSpan;
import org.ordeal.verdict.program.ProgramCheck.FlowScope;
import org.ordeal.verdict.program.ProgramResult;
import org.ordeal.verdict.program.QueueReading;
import org.ordeal.verdict.program.WireEvent;
import org.ordeal.verdict.program.WireEvent.TapOpened;
import org.ordeal.verdict.program.WireEvent.WireCopy;
import org.ordeal.verdict.program.WireEvent.WireSource;
import org.ordeal.workloads.control.Request.FinalRead;

/**
 * Records the traffic of the user's clients in a running cluster, and reads their topics. gRPC
 * clients are recorded between the proxies and the brokers. Thread-safe.
 */
public final class ProgramTraffic implements Closeable {
  /** Time for a working consumer to finish the messages that it has fetched. */
  public static final Duration SHORT_WAIT = Duration.ofSeconds(8);

  private static final String DELAY_LEVELS =
      "1s 5s 10s 30s 1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 20m 30m 1h 2h";

  /** A reading, and its result if no fault waives anything. */
  public record Settlement(QueueReading reading, ProgramResult result) {}

  public final MasterQueues masters;
  final WireLog log;
  private final RunningCluster cluster;
  private final Path directory;

  /**
   * Taps the links of every {@link OutsideClient} and every proxy.
   *
   * @param directory gets the events; created if need be
   * @param endToEnd see {@link TapOpened}
   */
  public ProgramTraffic(RunningCluster cluster, Path directory, boolean endToEnd)
      throws IOException {
    this(cluster, directory, endToEnd, null);
  }

  /** With provocations, the links to brokers and proxies are {@link ProgramLink}s. */
  ProgramTraffic(
      RunningCluster cluster, Path directory, boolean endToEnd, @Nullable Provocations provocations)
      throws IOException {
    this.cluster = cluster;
    this.directory = directory;
    masters = new MasterQueues(cluster);
    log = new WireLog(directory);
    String levels =
        cluster.spec().brokerProperties().getOrDefault("messageDelayLevel", DELAY_LEVELS);
    List<Long> delays =
        Stream.of(levels.strip().split(" +"))
            .map(one -> Duration.parse((one.endsWith("d") ? "P" : "PT") + one).toMillis())
            .toList();
    log.add(new TapOpened(cluster.nanos(), System.currentTimeMillis(), delays, endToEnd));
    AtomicInteger connections = new AtomicInteger();
    for (ClusterNode from : cluster.nodes()) {
      for (PlannedNode to : cluster.spec().members()) {
        if (from instanceof OutsideClient
            ? to.kind() != NodeKind.PROXY || provocations != null
            : from.member().kind() == NodeKind.PROXY && to.kind() == NodeKind.BROKER) {
          cluster.tap(
              from.name(),
              to.name(),
              () -> {
                var source = new WireSource(connections.incrementAndGet(), from.name(), to.name());
                var decoder = new WireDecoder(source, to.group(), cluster::nanos, log::add);
                return provocations == null || to.kind() == NodeKind.NAMESERVER
                    ? decoder
                    : new ProgramLink(source, decoder, log, provocations, cluster::nanos);
              });
        }
      }
    }
  }

  /**
   * Reads the topics until no message that is due by now is missing, or their number stops falling:
   * for 8 s if the consumers have gone past them, and for the timeout if they may come yet.
   *
   * @param timeout up to {@link #SHORT_WAIT}, a message that may come yet stays undecided
   * @param obstacle says in a sentence why the program can do no more
   */
  public Settlement settle(
      QueueReading previous,
      List<FaultSpan> faults,
      FlowScope scope,
      Duration timeout,
      Supplier<Optional<String>> obstacle)
      throws IOException, InterruptedException {
    long begun = cluster.nanos();
    long cutoff = begun;
    long progressed = begun;
    boolean extended = false;
    for (long fewest = Long.MAX_VALUE; ; ) {
      long now = cluster.nanos();
      Duration still = Duration.ofNanos(now - progressed);
      boolean settled = timeout.compareTo(SHORT_WAIT) > 0 && still.compareTo(timeout) >= 0;
      QueueReading reading = read(begun, cutoff, scope, settled, obstacle.get());
      List<WireEvent> events = WireEvent.read(directory, reading.events());
      var round = new ProgramCheck(events, previous, reading, List.of());
      ProgramResult result = round.result(faults, scope);
      long[] open =
          round.openUntil().stream()
              .mapToLong(due -> due)
              .filter(due -> due == Long.MAX_VALUE || due - begun < timeout.toNanos())
              .toArray();
      long wanted = result.missing() + open.length;
      Duration longest =
          (round.awaits() || open.length > 0) && !result.lasts() ? timeout : SHORT_WAIT;
      if (wanted == 0
          || !reading.problems().isEmpty()
          || (wanted >= fewest && still.compareTo(longest) >= 0)
          || now - begun > FinalRead.MAX_TIMEOUTS * timeout.toNanos()) {
        return new Settlement(reading, result);
      }
      progressed = wanted < fewest ? now : progressed;
      fewest = Math.min(fewest, wanted);
      // A group that was ahead of a shortened queue has skipped messages until now.
      boolean skipped =
          !extended && !round.awaits() && result.flows().stream().anyMatch(flow -> flow.lost() > 0);
      if (skipped || LongStream.of(open).anyMatch(due -> due < now)) {
        extended |= skipped;
        cutoff = now;
        progressed = now;
        fewest = Long.MAX_VALUE;
      }
      Thread.sleep(Duration.ofNanos(Math.max(500_000_000, 2 * (cluster.nanos() - now))));
    }
  }

  private QueueReading read(
      long begun, long cutoff, FlowScope scope, boolean settled, Optional<String> obstacle)
      throws IOException, InterruptedException {
    List<String> problems = new ArrayList<>(obstacle.stream().toList());
    List<WireCopy> copies = List.of();
    try {
      copies =
          masters.read(
              scope.topics().and(MasterQueues::isUserTopic).and(any -> log.gaps.isEmpty()),
              (queue, message) -> WireDecoder.copy(message, queue.topic(), queue.key()));
    } catch (EnvironmentException unread) {
      problems.add(String.valueOf(unread.getMessage()));
    }
    long events = log.flush();
    problems.addAll(log.gaps);
    return new QueueReading(begun, cutoff, cluster.nanos(), events, settled, copies, problems);
  }

  @Override
  public void close() {
    masters.close();
    log.close();
  }
}
