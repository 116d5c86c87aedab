package org.ordeal.runner.program;

import static java.util.Collections.frequency;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
import org.ordeal.runner.program.ProgramInstance.ProgramContext;
import org.ordeal.runner.program.ProgramTraffic.Settlement;
import org.ordeal.verdict.program.ProgramCheck.FlowScope;
import org.ordeal.verdict.program.QueueReading;
import org.ordeal.verdict.program.WireEvent.CheckRan;
import org.ordeal.verdict.program.WireEvent.DemandsMade;
import org.ordeal.verdict.program.WireEvent.SameNameServer;
import org.ordeal.verdict.program.WireEvent.WireSource;

/** A user's program in the rounds of a run. For one thread. */
public final class RunningProgram implements Closeable {
  private static final int QUEUES = 4;
  private static final Duration OUTPUT_INTERVAL = Duration.ofMillis(50);

  /** Time for which the program sends before a fault, and after the recovery. */
  static final Duration FLOW = Duration.ofSeconds(2);

  /** Longest wait for services to connect before their drivers start: some connect on demand. */
  private static final Duration HEAD_START = Duration.ofSeconds(10);

  /** Longest time of the provocations, which a producer that rarely sends may not complete. */
  private static final Duration PROVOKED = Duration.ofSeconds(40);

  private static final int CHECK_PAUSES = 3;

  private final ProgramContext context;
  private final Provocations provocations;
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
   * @param recovery longest wait for the program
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
    provocations = new Provocations(clock::nanos);
    traffic = new ProgramTraffic(cluster, directory, spec.processed() != null, provocations);
    traffic.log.add(
        new DemandsMade(
            clock.nanos(), spec.accepted() != null, spec.check() != null, spec.unread()));
    Path data = Files.createDirectories(directory.resolve("data")).toAbsolutePath();
    var variables =
        Map.of("ORDEAL_DATA", data.toString(), "ORDEAL_SINCE", Long.toString(clock.startMillis()));
    context =
        new ProgramContext(
            spec,
            cluster,
            clock,
            traffic.log,
            provocations,
            new UserCommands(directory, variables, clock, recovery));
  }

  /**
   * Starts every instance, and waits until producers and consumers are at work.
   *
   * @return why they are not, so that a fault would test nothing
   * @throws EnvironmentException if the program cannot be started, or ends
   */
  public Optional<String> start() throws IOException, InterruptedException {
    restoreTopics();
    var services =
        Stream.concat(
                spec.nodes().stream(), Stream.ofNullable(spec.samples()).map(SampleSender::service))
            .iterator();
    for (ClusterNode node : cluster.nodes()) {
      if (node instanceof OutsideClient outside) {
        instances.add(new ProgramInstance(outside, services.next(), context));
        instances
            .getLast()
            .listen(instances, topic -> created.computeIfAbsent(topic, this::create));
      }
    }
    output =
        new RepeatedTask(
            clock,
            "output",
            () -> OUTPUT_INTERVAL,
            () -> instances.forEach(ProgramInstance::readOutput));
    start(instances(false));
    await(
        HEAD_START, () -> instances(false).stream().noneMatch(one -> one.connections().isEmpty()));
    await(recovery, () -> spec.samples() == null || !traffic.log.readers.isEmpty());
    start(instances(true));
    progress.accept(
        "waiting up to %d s for producers and consumers to be at work"
            .formatted(recovery.toSeconds()));
    // The work of one service may bring the topic of the next to light.
    long deadline = clock.nanos() + recovery.toNanos();
    for (int known = -1; known < flows() && clock.nanos() < deadline; clock.sleep(FLOW)) {
      await(Duration.ofNanos(deadline - clock.nanos()), () -> idle().isEmpty());
      known = flows();
    }
    if (instances.stream().anyMatch(one -> one.node.endedEarly())) {
      throw new EnvironmentException(obstacle().orElseThrow());
    }
    return obstacle().or(this::idle);
  }

  private void start(List<ProgramInstance> some) {
    Map<String, Integer> started = new HashMap<>();
    for (ProgramInstance one : some) {
      try {
        one.start(started.merge(one.service.name(), 1, Integer::sum) - 1);
      } catch (FaultException refused) {
        throw new EnvironmentException(String.valueOf(refused.getMessage()), refused);
      }
      progress.accept(
          "%s is the node %s, and prints to %s"
              .formatted(
                  one.service.name(),
                  one.node.name(),
                  one.node.directory().resolve(LogTail.CONSOLE)));
    }
  }

  private List<ProgramInstance> instances(boolean drivers) {
    return instances.stream().filter(one -> one.service.driver() == drivers).toList();
  }

  private int flows() {
    return created.size() + traffic.log.storedNanos.size();
  }

  /** Returns the topics to which the program has sent. */
  public List<String> topics() {
    return List.copyOf(traffic.log.topics);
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

  /** Says who is not at work. */
  private Optional<String> idle() {
    for (ProgramInstance one : instances(false)) {
      // Behind a proxy, only its connection tells an instance from the others.
      if (!traffic.log.active.contains(one.client)
          && one.connections().stream().map(WireSource::server).noneMatch(NodeKind.PROXY::names)) {
        return Optional.of(
            one.describe(
                "did not send or subscribe through Ordeal's links: it must connect to NAMESRV_ADDR"
                    + " or its nameServer, or with --proxies and --topic to ROCKETMQ_ENDPOINTS"));
      }
      // Instances with one NameServer address share their links, and each needs a connection.
      long sharing = instances(false).stream().filter(any -> any.client.equals(one.client)).count();
      var servers = one.connections().stream().map(WireSource::server).toList();
      if (sharing > 1 && servers.stream().allMatch(any -> frequency(servers, any) < sharing)) {
        return Optional.of(
            "One of the instances that use %s did not connect."
                .formatted(one.service.nameServer()));
      }
    }
    return traffic.log.storedNanos.isEmpty()
        ? Optional.of(
            instances
                .getLast()
                .describe(
                    "got no SEND_OK: the test needs a producer or samples, and the brokers must"
                        + " accept the messages"))
        : traffic.log.idle(spec.unread()).stream().reduce((one, next) -> one + " " + next);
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

  /**
   * Runs the {@link Provocations}. Returns just after a later send, so that the next fault has
   * something at stake.
   */
  public void beforeFault() throws IOException, InterruptedException {
    for (ProgramInstance one : round == 0 ? instances : List.<ProgramInstance>of()) {
      one.disconnect();
    }
    progress.accept("provoking failed sends, duplicates and open transactions");
    provocations.setActive(true);
    await(PROVOKED, provocations::complete);
    provocations.setActive(false);
    clock.sleep(FLOW);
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
    await(
        recovery,
        () ->
            traffic.log.storedNanos.values().stream()
                .allMatch(
                    nanos -> nanos > now + FLOW.toNanos() || nanos < faultNanos - FLOW.toNanos()));
    await(recovery, provocations.unchecked::isEmpty);
    provocations.unchecked.clear(); // A fault may have taken these half messages.
    clock.sleep(FLOW);

    Settlement settled = settle();
    QueueReading read = settled.reading();
    boolean lasts = settled.result().lasts();
    if (spec.check() != null && read.problems().isEmpty()) {
      lasts |= check(spec.check(), settled).exitCode() != 0;
      read =
          new QueueReading(
              read.begunNanos(),
              read.cutoffNanos(),
              read.endNanos(),
              traffic.log.flush(),
              read.settled(),
              read.copies(),
              read.problems());
    }
    previous = read;
    Documents.write(QueueReading.file(directory, round++), read);
    return lasts ? "the program cannot be tested further" : null;
  }

  private Settlement settle() throws IOException, InterruptedException {
    return traffic.settle(previous, List.of(), FlowScope.ALL, recovery, this::observe);
  }

  /**
   * Runs the user's check while the drivers are paused. Wrong data stays wrong, but work in flight
   * ends, and a driver may be paused in the middle of a step: so a failed check is repeated.
   */
  private CheckRan check(String command, Settlement settled)
      throws IOException, InterruptedException {
    progress.accept("running --check");
    long until = clock.startMillis() + settled.reading().begunNanos() / 1_000_000;
    Supplier<CheckRan> check =
        () -> context.commands().run(command, Map.of("ORDEAL_UNTIL", Long.toString(until)));
    for (int pause = 1; ; pause++, clock.sleep(FLOW)) {
      instances(true).forEach(one -> one.node.signal("STOP"));
      CheckRan ran = check.get();
      if (ran.exitCode() > 0 && settled.result().missing() == 0) {
        settle();
        ran = clock.poll(FLOW, check::get, again -> again.exitCode() <= 0);
      }
      traffic.log.add(ran);
      instances(true).forEach(one -> one.node.signal("CONT"));
      if (ran.exitCode() <= 0 || pause == CHECK_PAUSES) {
        return ran;
      }
    }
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
