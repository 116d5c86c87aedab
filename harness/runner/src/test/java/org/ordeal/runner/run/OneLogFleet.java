package org.ordeal.runner.run;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.runner.load.Fleet;
import org.ordeal.workloads.client.MessageBody;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Reply.NodeRead;
import org.ordeal.workloads.control.Reply.ReadResult;
import org.ordeal.workloads.control.Reply.ReadStatus;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.RoundRead;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;

/** Clients of one broker with one queue, whose log a test may harm. Sends when it is looked at. */
final class OneLogFleet implements Fleet {

  private static final String QUEUE = "ordeal0-g0-0";

  /** By offset; null where the broker serves nothing. */
  final List<@Nullable String> log = new ArrayList<>();

  /** The offsets at which the reviews began. */
  final List<Integer> reviewedFrom = new ArrayList<>();

  /** No send is acknowledged before this time. */
  long mutedUntilNanos;

  int sendsPerPoll = 10;
  boolean comesBack = true;
  boolean nextReviewFails;
  ReadStatus drainEnds = ReadStatus.COMPLETE;
  Runnable beforeDrain = () -> {};
  Runnable atEnd = () -> {};
  Runnable atProbe = () -> {};
  boolean routed = true;
  int setUps;

  /** Records further operations whenever the load is looked at. */
  Consumer<RecordedProcess> besideSends = _ -> {};

  private final RunningCluster cluster;
  private final Recorder recorder;
  private final RecordedProcess process;
  boolean running;
  private long attempted;
  private long ok;
  private int reviewed;
  private @Nullable String mark;

  OneLogFleet(RunningCluster cluster) {
    this.cluster = cluster;
    try {
      recorder = Recorder.open(directories().getFirst(), 0, 1000, cluster::nanos);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    process = recorder.newProcess();
  }

  @Override
  public void awaitReady(Duration timeout) {}

  @Override
  public void setUp(String workload, Layout layout, Duration timeout) throws IOException {
    setUps++;
    Path store = cluster.node("n0").store();
    Files.writeString(store.resolve("log0"), ""); // an old file, which a run may age
    Files.write(store.resolve("log1"), MessageBody.of(Request.Probe.VALUE, 0));
  }

  @Override
  public void warmUp(Request.Load order) {}

  @Override
  public void start(Request.Load order) {
    File old = cluster.node("n0").store().resolve("log0").toFile();
    if (old.lastModified() < System.currentTimeMillis() - Duration.ofDays(3).toMillis()) {
      var _ = old.delete(); // as a broker lets it expire
    }
    running = true;
  }

  @Override
  public LoadProgress progress() {
    besideSends.accept(process);
    for (int i = 0; i < sendsPerPoll && running; i++) {
      String value = "v" + attempted++;
      process.due(cluster.nanos());
      process.invoke(LogOperations.SEND, QUEUE, "n0", value);
      if (cluster.nanos() < mutedUntilNanos) {
        process.fail("n0", value, "no route");
      } else {
        process.ok("n0", List.of((long) log.size(), value));
        log.add(value);
        ok++;
      }
    }
    return new LoadProgress(running, attempted, ok, ok, 0, 0, 0);
  }

  @Override
  public void stop(Duration grace) {
    running = false;
  }

  @Override
  public void askFirst(Request request, Duration timeout) {}

  @Override
  public void hold(boolean held) {
    running = !held;
  }

  @Override
  public Reply.Probed probe(List<String> groups, Duration timeout) {
    atProbe.run();
    return comesBack
        ? new Reply.Probed(Map.of())
        : new Reply.Probed(Map.of("g0", "No route info of this topic."));
  }

  @Override
  public ReadResult roundRead(RoundRead roundRead) throws InterruptedException {
    cluster.sleep(Duration.ofSeconds(1));
    if (nextReviewFails) {
      nextReviewFails = false;
      return new ReadResult(List.of(new NodeRead("n0", ReadStatus.UNRECOVERED, "it grows")));
    }
    boolean marked =
        !roundRead.old()
            && reviewed > 0
            && reviewed <= log.size()
            && Objects.equals(mark, log.get(reviewed - 1));
    reviewedFrom.add(marked ? reviewed : 0);
    reviewed = log.size();
    mark = log.getLast();
    return read(LogOperations.ROUND_READ, LogOperations.ROUND_READ_END, reviewedFrom.getLast());
  }

  @Override
  public ReadResult finalRead(
      String workload, Layout layout, List<ServingNode> nodes, Duration timeout)
      throws InterruptedException {
    cluster.sleep(Duration.ofSeconds(1));
    beforeDrain.run();
    if (drainEnds != ReadStatus.COMPLETE) {
      return new ReadResult(List.of(new NodeRead("n0", drainEnds, "no answer")));
    }
    return read(LogOperations.FINAL_READ, LogOperations.FINAL_READ_END, 0);
  }

  private ReadResult read(String f, String end, int from) {
    process.invoke(f, QUEUE, "n0", (long) from);
    process.ok(
        "n0",
        IntStream.range(from, log.size())
            .filter(offset -> log.get(offset) != null)
            .mapToObj(
                offset -> Arrays.<Object>asList((long) offset, String.valueOf(log.get(offset))))
            .toList());
    List<Long> ends = List.of((long) from, (long) log.size());
    process.invoke(end, QUEUE, "n0", ends);
    process.ok("n0", ends);
    return new ReadResult(List.of(new NodeRead("n0", ReadStatus.COMPLETE, null)));
  }

  /** Removes the newest messages. */
  void truncate(int messages) {
    log.subList(log.size() - messages, log.size()).clear();
  }

  @Override
  public ReadResult inspect(Request.Inspect inspection) {
    process.invoke(LogOperations.ROUTES, null, "ns0", null);
    if (routed) {
      process.ok("ns0", null);
    } else {
      process.fail("ns0", null, "routes nothing");
    }
    ReadStatus outcome = routed ? ReadStatus.COMPLETE : ReadStatus.UNRECOVERED;
    return new ReadResult(List.of(new NodeRead("ns0", outcome, null)));
  }

  @Override
  public void end() {
    atEnd.run();
    running = false;
  }

  @Override
  public List<Path> directories() {
    return List.of(cluster.node("c0").directory());
  }

  @Override
  public void close() {
    try {
      recorder.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void awaitHeld(
      Layout layout, Iterable<Operation> events, Set<String> dropped, Duration timeout) {}
}
