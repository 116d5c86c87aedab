package org.ordeal.runner.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.runner.load.Fleet;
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

/**
 * Sends some messages when the load begins, when it is asked for progress, when the world says so,
 * and before it stops; keeps what it sent as the broker's log.
 */
final class FakeFleet implements Fleet {
  private final FakeWorld world;
  private final RunningCluster cluster;
  private final Path directory;
  private final List<Long> log = new ArrayList<>();
  private final List<Long> lost = new ArrayList<>();
  private @Nullable Recorder recorder;
  private @Nullable RecordedProcess process;
  private List<Layout.Queue> queues = List.of();
  private long attempted;
  private long attemptedBefore;
  private boolean running;
  private long warmUpNanos;

  FakeFleet(FakeWorld world, RunningCluster cluster) {
    this.world = world;
    this.cluster = cluster;
    this.directory = cluster.node("c0").directory();
  }

  @Override
  public void awaitReady(Duration timeout) throws IOException {
    Recorder opened = Recorder.open(directory, 0, 1000, cluster::nanos);
    recorder = opened;
    process = opened.newProcess();
  }

  @Override
  public void setUp(String workload, Layout layout, Duration timeout) throws IOException {
    // A restart can bring back only what a log has.
    boolean hides = world.flaw == FakeWorld.Flaw.SHOWS_MESSAGES_AFTER_A_RESTART;
    String hidden = hides ? "ordeal:7:%s:".formatted(crc("7")) : "";
    for (ClusterNode node : cluster.nodes()) {
      world.fillStore.accept(node.store());
      if (world.flaw != FakeWorld.Flaw.A_LOG_IS_NOT_ON_ITS_DISK || !node.name().equals("n1")) {
        Files.writeString(
            node.store().resolve("log1"), hidden + "ordeal:probe:%s:".formatted(crc("probe")));
      }
    }
  }

  private static String crc(String value) {
    CRC32C crc = new CRC32C();
    crc.update(value.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }

  /** Carries 400 operations a second. */
  @Override
  public synchronized void warmUp(Request.Load order) {
    warmUpNanos = cluster.nanos();
  }

  @Override
  public synchronized void start(Request.Load order) {
    running = true;
    attemptedBefore = attempted;
    world.ratePerSecond = order.ratePerSecond();
    world.loadBegan = true;
    send();
  }

  @Override
  public synchronized LoadProgress progress() {
    if (warmUpNanos != 0) {
      long done = (cluster.nanos() - warmUpNanos) / 2_500_000;
      return new LoadProgress(true, done, done, done, 0, 0, 0);
    }
    send();
    long now = attempted - attemptedBefore;
    long ok = world.flaw == FakeWorld.Flaw.ACKNOWLEDGES_NOTHING ? 0 : now;
    return new LoadProgress(running, now, ok, ok, 0, 0, 0);
  }

  synchronized void send() {
    RecordedProcess sender = process;
    for (int i = 0; i < 30 && running && sender != null; i++) {
      attempted++;
      sender.due(cluster.nanos());
      sender.invoke("send", "q0", "n0", attempted);
      if (world.flaw == FakeWorld.Flaw.ACKNOWLEDGES_NOTHING) {
        sender.fail("n0", attempted, "no");
        continue;
      }
      sender.ok("n0", attempted);
      if (attempted == 7) {
        lost.add(attempted);
      } else {
        log.add(attempted);
      }
    }
  }

  @Override
  public synchronized void stop(Duration grace) {
    warmUpNanos = 0;
    send();
    running = false;
  }

  @Override
  public Reply.Probed probe(List<String> groups, Duration timeout) {
    return world.flaw == FakeWorld.Flaw.NEVER_COMES_BACK
            || world.flaw == FakeWorld.Flaw.NEVER_COMES_BACK_BEHIND_A_DEAD_PROXY
            || world.flaw == FakeWorld.Flaw.NEVER_COMES_BACK_WITH_DEAD_DISKS
        ? new Reply.Probed(Map.of("g0", "No route info of this topic."))
        : new Reply.Probed(Map.of());
  }

  @Override
  public synchronized ReadResult finalRead(
      String workload, Layout layout, List<ServingNode> nodes, Duration timeout)
      throws IOException {
    if (world.flaw == FakeWorld.Flaw.DRAIN_BREAKS_OFF) {
      throw new IOException("No client node can be reached.");
    }
    List<Long> readable = new ArrayList<>(log);
    boolean shows =
        switch (world.flaw) {
          case LOSES_MESSAGES -> false;
          case SHOWS_MESSAGES_AFTER_A_RESTART -> world.restarted;
          default -> true;
        };
    if (shows) {
      readable.addAll(lost);
    }
    RecordedProcess reader = process;
    for (Long value : readable) {
      if (reader != null) {
        reader.invoke("read", "q0", "n0", null);
        reader.ok("n0", value);
      }
    }
    queues = layout.queues();
    return end(LogOperations.FINAL_READ_END, nodes, readable.size());
  }

  private ReadResult end(String f, List<ServingNode> nodes, long messages) {
    RecordedProcess reader = process;
    for (ServingNode node : nodes) {
      for (Layout.Queue queue : queues) {
        if (reader != null) {
          reader.invoke(f, queue.key(), node.node(), null);
          reader.ok(node.node(), List.of(0L, messages));
        }
      }
    }
    return new ReadResult(
        nodes.stream().map(n -> new NodeRead(n.node(), ReadStatus.COMPLETE, null)).toList());
  }

  @Override
  public synchronized void hold(boolean held) {
    running = !held;
  }

  @Override
  public ReadResult roundRead(RoundRead roundRead) {
    return end(
        LogOperations.ROUND_READ_END, roundRead.finalRead().nodes(), log.size() + lost.size());
  }

  @Override
  public ReadResult inspect(Request.Inspect inspection) {
    return new ReadResult(List.of());
  }

  @Override
  public void end() {
    running = false;
  }

  @Override
  public void askFirst(Request request, Duration timeout) {}

  @Override
  public List<Path> directories() {
    return List.of(directory);
  }

  @Override
  public void close() {
    Recorder open = recorder;
    if (open != null) {
      try {
        open.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void awaitHeld(
      Layout layout, Iterable<Operation> events, Set<String> dropped, Duration timeout) {}
}
