package org.ordeal.live.manual;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.lang3.stream.Streams;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.log.DurabilityCheck;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.history.CheckResult;
import org.ordeal.history.LogOperations;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Verdict;
import org.ordeal.history.typed.History;
import org.ordeal.live.manual.ClusterState.ReadBack;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.FileTree;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.workloads.MarkedSends;
import org.ordeal.workloads.MarkedSends.SendPath;
import org.ordeal.workloads.client.ClientNode;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.client.LoadGenerator;
import org.ordeal.workloads.client.Sender.Sent;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.HistoryMerge;
import org.ordeal.workloads.recorder.Recorder;

/**
 * The client node of the live page. Its messages come from the load generator of runs, and the
 * durability check of runs says which of them are lost. Thread-safe.
 */
final class PageClient implements Closeable {
  private static final String TOPIC = "ordeal-live";
  private static final int QUEUES = 4;
  private static final Duration FOREVER = Duration.ofDays(3_650);
  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(90);
  private static final long SETUP_MILLIS = 2_000;
  private static final long READ_MILLIS = 10_000;

  private final RunClock clock = RunClock.startingNow();
  private final Path directory;
  private final Layout layout;
  private final SendStatistics statistics;
  private final ClientNode node;
  private final Recorder recorder;

  /** Held during a burst and during a read, which needs queues that do not grow. */
  private final Object exclusive = new Object();

  private volatile @Nullable LoadGenerator steady;
  private volatile boolean closed;

  /**
   * Opens the client, which creates its topic in the background and then sends steadily.
   *
   * @param directory is emptied, and gets the operation log
   * @param statistics has the rate of the steady traffic, and gets the outcome of every send
   */
  PageClient(RunningCluster cluster, String nameServer, Path directory, SendStatistics statistics)
      throws IOException {
    FileTree.empty(Files.createDirectories(directory));
    long originNanos = System.nanoTime() - cluster.nanos();
    this.directory = directory;
    this.layout = new Layout(List.of(TOPIC), List.copyOf(cluster.groups()), QUEUES);
    this.statistics = statistics;
    ClusterAccess access = ClusterAccess.own(false, new ClusterSecurity(cluster.spec()).account());
    this.node = MarkedSends.node(List.of(nameServer), directory, access, 0, originNanos);
    this.recorder = node.environment().recorder();
    clock.start(
        "page-client",
        () -> {
          clock.poll(FOREVER, this::createTopic, created -> created || closed);
          applyRate();
        });
  }

  /** Creates the topic, which a broker may also have lost; returns whether it can be used. */
  private boolean createTopic() {
    return node.handle(new Request.CreateTopics(MarkedSends.WORKLOAD, layout, SETUP_MILLIS))
        instanceof Reply.Done;
  }

  /** Restarts the steady traffic at the rate that the statistics have. */
  synchronized void applyRate() throws InterruptedException {
    pause();
    int perSecond = statistics.perSecond;
    if (perSecond > 0 && !closed) {
      Request.Load load = MarkedSends.load(layout, clock.startMillis(), perSecond, FOREVER);
      steady = LoadGenerator.start(recorder, load, new MarkedSends(load, this::sendOne));
      statistics.steady(true, recorder.now());
    }
  }

  private void pause() throws InterruptedException {
    LoadGenerator running = steady;
    if (running != null) {
      running.stop(2 * MarkedSends.SEND_TIMEOUT.toMillis());
    }
    steady = null;
    statistics.steady(false, recorder.now());
  }

  private Sent sendOne(Layout.Queue queue, WholeMessage message) {
    Sent sent = SendPath.of(node.environment().sender()).send(queue, message);
    statistics.add(sent.outcome(), recorder.now());
    return sent;
  }

  /** Sends messages as fast as the cluster takes them, each once, and returns their counts. */
  LoadProgress burst(int messages) throws InterruptedException {
    synchronized (exclusive) {
      createTopic();
      Request.Load load = MarkedSends.load(layout, clock.startMillis(), messages, FOREVER);
      return LoadGenerator.burst(recorder, load, new MarkedSends(load, this::sendOne), messages);
    }
  }

  /**
   * Waits until every group acknowledges a message. The route and the roles that were seen last
   * prove nothing: both still name a leader that has just died.
   *
   * @throws EnvironmentException if a group does not within 90 s
   */
  void awaitAcknowledgements() throws InterruptedException {
    Set<String> refusing = clock.poll(RECOVERY_TIMEOUT, this::refusingGroups, Set::isEmpty);
    if (!refusing.isEmpty()) {
      throw new EnvironmentException(
          "%s has no leader that takes messages after %d s. If it cannot elect one under the active faults, heal them first."
              .formatted(String.join(", ", refusing), RECOVERY_TIMEOUT.toSeconds()));
    }
  }

  private Set<String> refusingGroups() {
    createTopic();
    return node.handle(new Request.Probe(layout.groups(), 0)) instanceof Reply.Probed probed
        ? probed.refused().keySet()
        : Set.copyOf(layout.groups());
  }

  /**
   * Reads every queue to its end, while the steady traffic pauses, and checks the result.
   *
   * @param leaders address of the leader of each group that has one
   * @throws IOException if the operation log cannot be read, or the history not be written
   */
  ReadBack read(Map<String, String> leaders) throws IOException, InterruptedException {
    List<ServingNode> nodes = new ArrayList<>();
    leaders.forEach((group, address) -> nodes.add(new ServingNode(group, group, address, false)));
    synchronized (exclusive) {
      createTopic();
      return check(directory, readPaused(nodes));
    }
  }

  /** Returns when the read began, on the clock of the operation log. */
  private synchronized long readPaused(List<ServingNode> nodes) throws InterruptedException {
    pause();
    try {
      long startNanos = recorder.now();
      // What could not be read is in the operation log.
      node.handle(new FinalRead(MarkedSends.WORKLOAD, layout, nodes, READ_MILLIS));
      return startNanos;
    } finally {
      applyRate();
    }
  }

  /**
   * Checks the sends before a time against the reads after it, and keeps both as {@code
   * history.jsonl}. An earlier read proves nothing: its messages may have been lost since.
   */
  static ReadBack check(Path directory, long readNanos) throws IOException {
    // Only the sends before this read, and this read.
    var operations =
        Streams.of(HistoryMerge.open(List.of(directory), Collections.emptyIterator()))
            .filter(one -> LogOperations.appends(one.f()) == (one.time() < readNanos));
    CheckResult result =
        new DurabilityCheck().check(History.of(operations.iterator()), CheckBudget.standard());
    String trouble = result.verdict() == Verdict.UNKNOWN ? result.reason() : result.inconclusive();
    return new ReadBack(readNanos / 1_000_000, MessageCounts.of(result.counts()), trouble, null);
  }

  @Override
  public void close() {
    closed = true;
    LoadGenerator running = steady;
    try (node) {
      if (running != null) {
        running.end();
      }
    } catch (IOException e) {
      // Every event of the operation log was written at once.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
