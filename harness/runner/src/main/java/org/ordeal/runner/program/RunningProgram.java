package org.ordeal.runner.program;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.rocketmq.common.MixAll;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.process.OutsideClient;
import org.ordeal.cluster.runtime.LogTail;
import org.ordeal.faults.FaultException;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.run.ProgramSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.runner.clock.RepeatedTask;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.load.Stalls;
import org.ordeal.runner.program.ProgramTraffic.Settlement;
import org.ordeal.verdict.program.ProgramRound.FlowScope;
import org.ordeal.verdict.program.QueueReading;
import org.ordeal.verdict.program.WireEvent.SameNameServer;

/** A user's program in the rounds of a run. For one thread. */
public final class RunningProgram implements Closeable {
  private static final int QUEUES = 4;
  private static final Duration OUTPUT_INTERVAL = Duration.ofMillis(50);

  /** Time for which the program sends before a fault, and after the recovery. */
  private static final Duration FLOW = Duration.ofSeconds(2);

  /** A client looks for queues every 20 s. */
  private static final Duration REBALANCE = Duration.ofSeconds(25);

  private final ProgramSpec spec;
  private final RunningCluster cluster;
  private final RunClock clock;
  private final Path directory;
  private final Duration recovery;
  private final Consumer<String> progress;
  private final ProgramTraffic traffic;
  private final List<ProgramInstance> instances = new ArrayList<>();
  private final Map<String, Boolean> created = new ConcurrentHashMap<>();
  private @Nullable RepeatedTask output;
  private QueueReading previous = QueueReading.startingAt(0);
  private int round;
  private long faultNanos;

  /**
   * Taps the program's links, and starts nothing.
   *
   * @param directory gets its events and readings
   * @param recovery time for the program to start
   */
  public RunningProgram(
      ProgramSpec spec,
      RunningCluster cluster,
      RunClock clock,
      Path directory,
      Duration recovery,
      Consumer<String> progress)
      throws IOException {
    this.spec = spec;
    this.cluster = cluster;
    this.clock = clock;
    this.directory = directory;
    this.recovery = recovery;
    this.progress = progress;
    traffic = new ProgramTraffic(cluster, directory, spec.processed() != null);
  }

  /**
   * Starts every instance and waits for its first traffic.
   *
   * @return the topics that the program uses by then
   * @throws EnvironmentException if it cannot be started, ends, or sends nothing
   */
  public Set<String> start() throws IOException, InterruptedException {
    restoreTopics();
    try {
      for (ClusterNode node : cluster.nodes()) {
        if (node instanceof OutsideClient outside) {
          instances.add(new ProgramInstance(outside, cluster, traffic.log));
          instances
              .getLast()
              .start(
                  spec.nodes().get(instances.size() - 1).command(),
                  instances.size() - 1,
                  topic -> created.computeIfAbsent(topic, this::create));
        }
      }
    } catch (FaultException refused) {
      throw new EnvironmentException(String.valueOf(refused.getMessage()), refused);
    }
    if (spec.processed() != null) {
      Pattern processed = Pattern.compile(spec.processed());
      output =
          new RepeatedTask(
              clock,
              "output",
              () -> OUTPUT_INTERVAL,
              () -> instances.forEach(one -> one.readOutput(processed)));
    }
    progress.accept(
        "waiting for the program's first message; its output is in "
            + instances.getFirst().node.directory().resolve(LogTail.CONSOLE));
    await(recovery, () -> silent().isEmpty());
    if (silent().isEmpty()) {
      awaitWarm();
    }
    Optional<String> failed = obstacle().or(this::silent);
    if (failed.isPresent()) {
      throw new EnvironmentException(failed.get());
    }
    return Set.copyOf(traffic.log.topics);
  }

  /**
   * Waits until no new topic shows and the consumers are at work: an earlier fault would hit
   * neither.
   */
  private void awaitWarm() throws IOException, InterruptedException {
    long deadline = clock.nanos() + recovery.toNanos();
    for (int known = 0;
        known < created.size() + traffic.log.storedNanos.size() && clock.nanos() < deadline;
        clock.sleep(FLOW)) {
      known = created.size() + traffic.log.storedNanos.size();
    }
    traffic.settle(previous, List.of(), FlowScope.ALL, REBALANCE, this::obstacle);
  }

  /**
   * Creates the topics that the user has named, and all topics and groups that were created so far.
   *
   * @throws EnvironmentException if a master refuses a topic that the user has named
   */
  public void restoreTopics() throws InterruptedException {
    for (String topic : spec.topics()) {
      String[] parts = topic.split(":");
      traffic.masters.create(
          parts[0], QUEUES, parts.length > 1 ? "+message.type=" + parts[1] : "", true);
      created.put(parts[0], true);
    }
    created.keySet().forEach(this::create);
  }

  /** Creates a topic or a group once, as an operator would have: a fault may take it for good. */
  private @Nullable Boolean create(String topic) {
    boolean retries = topic.startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX);
    try {
      if (retries || MasterQueues.isUserTopic(topic)) {
        traffic.masters.create(topic, retries ? 1 : QUEUES, "", false);
      }
    } catch (EnvironmentException | InterruptedException refused) {
      progress.accept(String.valueOf(refused.getMessage()));
      return null; // the next request tries again
    }
    return true;
  }

  /** Says which instance has no traffic. Behind a proxy, the instances cannot be told apart. */
  private Optional<String> silent() {
    Set<String> active = traffic.log.active;
    return instances.stream()
        .filter(
            one ->
                !active.contains(one.node.name())
                    && active.stream().noneMatch(NodeKind.PROXY::names))
        .findFirst()
        .map(
            one ->
                one.describe(
                    "did not send or subscribe within %d s (--recovery): it must connect to NAMESRV_ADDR, or with --proxies and --topic to ROCKETMQ_ENDPOINTS"
                        .formatted(recovery.toSeconds())))
        .or(
            () ->
                instances.stream()
                    .filter(_ -> traffic.log.storedNanos.isEmpty())
                    .findFirst()
                    .map(
                        one ->
                            one.describe(
                                "connected, but no send got SEND_OK within %d s: the command needs a producer, and the brokers must accept its messages"
                                    .formatted(recovery.toSeconds()))));
  }

  private Optional<String> obstacle() {
    return traffic.log.gaps.stream()
        .findFirst()
        .or(() -> Optional.ofNullable(traffic.log.unreadable))
        .or(
            () ->
                instances.stream()
                    .filter(one -> one.node.endedEarly())
                    .findFirst()
                    .map(
                        one ->
                            one.describe(
                                "ended with the exit code %d, and must run until Ordeal stops it"
                                    .formatted(one.node.exitCode().orElse(0)))));
  }

  /** Records a single NameServer address, which shows at any time, and returns the obstacle. */
  private Optional<String> observe() {
    if (instances.stream().allMatch(ProgramInstance::knowsOneNameServer)) {
      traffic.log.add(new SameNameServer(clock.nanos()));
    }
    return obstacle();
  }

  private void await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
    clock.poll(timeout, () -> condition.getAsBoolean() || obstacle().isPresent(), done -> done);
  }

  /** Returns just after a send of the program, so that the next fault has something at stake. */
  public void beforeFault() throws IOException, InterruptedException {
    for (ProgramInstance one : round == 0 ? instances : List.<ProgramInstance>of()) {
      one.disconnect();
    }
    long now = clock.nanos();
    await(recovery, () -> traffic.log.storedNanos.values().stream().anyMatch(nanos -> nanos > now));
    faultNanos = clock.nanos();
  }

  /**
   * Waits until the program sends again and its consumers have caught up, and stores the reading.
   *
   * @return why the program is unfit for another round; null if it is fit
   */
  public @Nullable String afterFault() throws IOException, InterruptedException {
    progress.accept("waiting for the program to send again, and for its consumers");
    long now = clock.nanos();
    Duration timeout = Collections.max(List.of(recovery, Stalls.GROUP_TIMEOUT));
    await(
        timeout,
        () ->
            traffic.log.storedNanos.values().stream()
                .allMatch(
                    nanos -> nanos > now + FLOW.toNanos() || nanos < faultNanos - FLOW.toNanos()));
    clock.sleep(FLOW);

    Settlement settled = traffic.settle(previous, List.of(), FlowScope.ALL, timeout, this::observe);
    previous = settled.reading();
    Documents.write(QueueReading.file(directory, round++), previous);
    return settled.result().lasts() ? "the program cannot be tested further" : null;
  }

  /** Kills the program and its children. Harmless when called again. */
  @Override
  public void close() {
    instances.forEach(ProgramInstance::close);
    if (output != null) {
      output.close();
    }
    traffic.close();
  }
}
