package org.ordeal.conformance;

import static org.apache.rocketmq.remoting.protocol.RequestCode.DELETE_EXPIRED_COMMITLOG;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RoleReport;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.wire.OldMessages;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NodeActions;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.daemon.DiskSelfTest;
import org.ordeal.faults.process.DiskLossFault;
import org.ordeal.faults.process.KillFault;
import org.ordeal.faults.process.MembershipFault;
import org.ordeal.faults.process.PauseFault;
import org.ordeal.faults.process.RestartFault;
import org.ordeal.faults.process.TransferFault;
import org.ordeal.faults.storage.DiskErrorFault;
import org.ordeal.faults.storage.DiskFullFault;
import org.ordeal.faults.storage.PowerLossFault;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.EnvironmentException;

/** The cluster of an area whose cases would disturb others. For one call of {@link #run}. */
final class AreaCluster implements Brokers {

  /** Size of the files of a log that is to expire. */
  private static final int FILE_BYTES = 1 << 20;

  /** More than the reference broker lets be under way. */
  private static final int OUTAGE_BYTES = 20 << 20;

  /** Apache's broker deletes nothing in its first minute. */
  private static final Duration EXPIRY_TIMEOUT = Duration.ofMinutes(2);

  /**
   * Apache's broker needs about 30 s. What follows a stop that ended in a kill would say nothing
   * about a clean restart.
   */
  private static final Fault CLEAN_RESTART = new RestartFault();

  /** Longer than most delays and invisible times of a sequence. */
  private static final Duration FULL_TIME = Duration.ofSeconds(5);

  private static final Duration ERROR_TIME = Duration.ofSeconds(2);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Runs a case. */
  interface Runner {
    Transcript run(ConformanceCase conformanceCase, Brokers brokers) throws InterruptedException;
  }

  /** An action on the cluster. */
  private interface ClusterAction {
    void run() throws FaultException, IOException, InterruptedException;
  }

  private record PendingEvent(SharedStep event, CompletableFuture<Void> over) {}

  /** Has an empty element for a case that has ended. */
  private final BlockingQueue<Optional<PendingEvent>> arrivals = new LinkedBlockingQueue<>();

  private final RunningCluster cluster;
  private final Restart restart;

  /** The leader first, then the member that leads next. */
  private final List<ClusterNode> members;

  /** Faults that were injected and left no evidence. */
  private final List<String> idleFaults = new ArrayList<>();

  private volatile Target target;
  private volatile boolean failed;
  private int events;

  AreaCluster(RunningCluster cluster, Restart restart) {
    this.cluster = cluster;
    this.restart = restart;
    this.target = Targets.of(cluster);
    this.members = new CopyOnWriteArrayList<>(cluster.nodes().subList(0, restart.brokers()));
    members.sort(Comparator.comparing(member -> !leads(member)));
  }

  /** Returns the properties under which the files of a system expire. */
  static Map<String, String> smallFiles(SystemTraits system) {
    Map<String, String> properties = new TreeMap<>();
    system.storeChoices().forEach(choice -> properties.putAll(choice.alternatives().getFirst()));
    properties.put(HarnessSetting.COMMIT_LOG_FILES.key(), Integer.toString(FILE_BYTES));
    return properties;
  }

  @Override
  public Target target() {
    return target;
  }

  @Override
  public InetSocketAddress follower() {
    return members.getLast().address().orElseThrow();
  }

  /** Runs cases at once, which must have the same events in the same order, or none. */
  List<Transcript> run(List<ConformanceCase> cases, Runner runner)
      throws InterruptedException, ExecutionException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        List<Future<Transcript>> running =
            cases.stream().map(each -> threads.submit(() -> runAndLeave(each, runner))).toList();
        for (int left = cases.size(); left > 0; ) {
          left = nextEvent(left);
        }
        List<Transcript> transcripts = new ArrayList<>();
        for (Future<Transcript> each : running) {
          transcripts.add(each.get().after(restart));
        }
        if (!failed && !idleFaults.isEmpty()) {
          throw new EnvironmentException(
              "The cases prove nothing about %s: there is no evidence that the fault took effect."
                  .formatted(String.join(", ", idleFaults)));
        }
        return transcripts;
      } finally {
        threads.shutdownNow();
      }
    }
  }

  private Transcript runAndLeave(ConformanceCase each, Runner runner) throws InterruptedException {
    try {
      Transcript transcript = runner.run(each, this);
      if (!transcript.problem().isEmpty()) {
        failed = true;
      }
      return transcript;
    } finally {
      arrivals.add(Optional.empty());
    }
  }

  @Override
  public void await(SharedStep event) throws FaultException, InterruptedException {
    try {
      ask(event).get();
    } catch (ExecutionException e) {
      throw new FaultException(
          String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()), e);
    }
  }

  /** Says that a case is ready for an event. The case must not end before the event has. */
  Future<?> ask(SharedStep event) {
    PendingEvent arrival = new PendingEvent(event, new CompletableFuture<>());
    arrivals.add(Optional.of(arrival));
    return arrival.over();
  }

  /** Returns whether a problem has ended a case. */
  boolean failed() {
    return failed;
  }

  /** Returns the ways that restarts take in turn. */
  List<Restart> ways() {
    return restart.inTurn(cluster.disks().isPresent());
  }

  /** Waits for so many cases, makes their event happen, and returns how many have not ended. */
  private int nextEvent(int cases) throws InterruptedException {
    List<PendingEvent> waiting = new ArrayList<>();
    for (int i = 0; i < cases; i++) {
      arrivals.take().ifPresent(waiting::add);
    }
    if (waiting.isEmpty()) {
      return 0;
    }
    SharedStep event = waiting.getFirst().event();
    Restart way = ways().get(events++ % ways().size());
    try {
      switch (event) {
        case RESTART -> restart(way);
        case EXPIRE -> expire();
      }
      waiting.forEach(each -> each.over().complete(null));
    } catch (FaultException | IOException e) {
      String step = event == SharedStep.RESTART ? way.describe() : "the expiry of files";
      FaultException failure =
          new FaultException("During %s: %s".formatted(step, e.getMessage()), e);
      waiting.forEach(each -> each.over().completeExceptionally(failure));
    }
    return waiting.size();
  }

  /** Takes the step {@code restart} by faults of the catalogue. */
  private void restart(Restart way) throws FaultException, IOException, InterruptedException {
    List<ClusterNode> nameServers = cluster.nodes().subList(members.size(), cluster.nodes().size());
    List<ClusterNode> followers = members.stream().skip(1).toList();
    List<ClusterNode> next = followers.stream().limit(1).toList();
    switch (way) {
      case ALL -> throw new IllegalArgumentException("It stands for other ways.");
      case FAIL_OVER -> failOver(new KillFault());
      case PAUSE -> failOver(new PauseFault());
      case FAILED_TRANSFER -> failedTransfer(next);
      case STOP -> {
        hit(CLEAN_RESTART, nameServers);
        hit(CLEAN_RESTART, members);
      }
      case KILL -> during(new KillFault(), nameServers, () -> hit(new KillFault(), members));
      case DISK_ERROR -> hitAll(new DiskErrorFault(), ERROR_TIME);
      case FULL_DISKS -> hitAll(new DiskFullFault(), FULL_TIME);
      case POWER_LOSS -> {
        hitAll(new PowerLossFault(), Duration.ZERO);
        restart(Restart.PAUSE);
      }
      case OUTAGE -> {
        fill(1);
        during(new KillFault(), followers, this::flood);
        lead(members.getFirst());
      }
      case TRANSFER -> {
        lead(next.getFirst());
        hit(CLEAN_RESTART, List.of(members.getLast()));
      }
      case REPLACE -> {
        hit(new DiskLossFault(), next);
        lead(next.getFirst());
      }
      case REJOIN -> {
        during(new MembershipFault(TIMEOUT), next, () -> hit(new DiskLossFault(), next));
        during(new KillFault(), members, () -> hit(new KillFault(), nameServers));
        lead(next.getFirst());
      }
    }
    repeat(
        TIMEOUT,
        () -> {
          target = Targets.of(cluster);
          require(leads(leader()), "The NameServer names another leader.");
        });
    members.sort(Comparator.comparing(member -> !leads(member)));
  }

  private Injection inject(Fault fault, List<ClusterNode> nodes)
      throws FaultException, InterruptedException {
    List<String> names = nodes.stream().map(ClusterNode::name).toList();
    Map<String, Object> given =
        fault.equals(CLEAN_RESTART) ? Map.of(RestartFault.CLEAN, 90_000) : Map.of();
    return fault.inject(
        cluster,
        new InjectionRequest(
            "event-" + events, FaultTarget.ALL, names, given, events, List.of(), 0));
  }

  private void hit(Fault fault, List<ClusterNode> nodes)
      throws FaultException, IOException, InterruptedException {
    during(fault, nodes, () -> {});
  }

  /** Acts while a fault is active. If the fault took no effect, {@link #run} cannot pass. */
  private void during(Fault fault, List<ClusterNode> nodes, ClusterAction meanwhile)
      throws FaultException, IOException, InterruptedException {
    Injection injection = inject(fault, nodes);
    try {
      meanwhile.run();
    } finally {
      injection.heal();
    }
    if (!injection.tookEffect()) {
      idleFaults.add(fault.name());
    }
  }

  /** Injects a fault of disks, and heals it. If it did not act, {@link #run} cannot pass. */
  void hitAll(Fault fault, Duration time) throws FaultException, InterruptedException {
    List<String> names = members.stream().map(ClusterNode::name).toList();
    if (!cluster.selfTests().stream().allMatch(DiskSelfTest::trusted)) {
      throw new EnvironmentException("A fault disk has failed its self-test.");
    }
    long before = failedOperations(names);
    Injection injection;
    try {
      injection = inject(fault, members);
    } catch (FaultException ours) {
      throw new EnvironmentException(String.valueOf(ours.getMessage()), ours);
    }
    Thread.sleep(time);
    if (time.isPositive() && failedOperations(names) == before) {
      OldMessages.send(
          WireEndpoint.plain(target.broker()), 0); // a few cases may all have been reading
    }
    // A follower may have nothing to write while its leader cannot, so one disk is enough.
    boolean hit = failedOperations(names) > before;
    injection.heal();
    if (!hit && !injection.tookEffect()) {
      idleFaults.add(fault.name());
    }
  }

  /** Counts what all faults so far have hit. */
  private long failedOperations(List<String> nodes) {
    try {
      long hits = 0;
      for (String node : nodes) {
        hits +=
            cluster.disks().orElseThrow().evidence(node).stream()
                .mapToLong(seen -> seen.hits())
                .sum();
      }
      return hits;
    } catch (DiskException ours) {
      throw new EnvironmentException(String.valueOf(ours.getMessage()), ours);
    }
  }

  private void flood() throws FaultException, InterruptedException {
    NodeActions.onEach(
        IntStream.rangeClosed(1, OUTAGE_BYTES / OldMessages.BATCH_BYTES).boxed().toList(),
        number -> OldMessages.send(WireEndpoint.plain(target.broker()), number));
  }

  private void failOver(Fault fault) throws FaultException, IOException, InterruptedException {
    ClusterNode old = members.getFirst();
    ClusterAction replaced =
        () -> require(!leader().equals(old), "No other member takes the lead.");
    during(fault, List.of(old), () -> repeat(TIMEOUT, replaced));
  }

  /** Orders a leadership transfer to a frozen member, which dies before it can answer. */
  private void failedTransfer(List<ClusterNode> next)
      throws FaultException, IOException, InterruptedException {
    Injection frozen = inject(new PauseFault(), next);
    try {
      cluster
          .commands()
          .orElseThrow()
          .transferLeadership(members.getFirst().member(), next.getFirst().member());
    } catch (FaultException refused) {
      // A refusal is a failed transfer too.
    }
    during(new KillFault(), next, frozen::heal);
  }

  private ClusterNode leader() throws FaultException, InterruptedException {
    return members.size() == 1
        ? members.getFirst()
        : cluster.node(
            cluster
                .leader(members.getFirst().member().group())
                .orElseThrow(() -> new FaultException("The group has no leader.")));
  }

  private void lead(ClusterNode next) throws FaultException, InterruptedException {
    repeat(
        TIMEOUT,
        () -> {
          // Transfers that fail one after another would keep a new member from being taken in.
          require(
              cluster.roles().stream().map(RoleReport::term).distinct().count() == 1,
              "The members do not agree on a term.");
          inject(new TransferFault(), List.of(next)).heal();
          require(leader().equals(next), next.name() + " does not take the lead.");
        });
  }

  private boolean leads(ClusterNode member) {
    return member.address().orElseThrow().equals(target.broker());
  }

  /** Fills the files that each log has now, one of which may be made in advance, and ages them. */
  private void expire() throws FaultException, IOException, InterruptedException {
    fill(FILE_BYTES);
    List<Path> files = new ArrayList<>();
    for (ClusterNode member : members) {
      try (Stream<Path> log = Files.list(member.store().resolve("commitlog"))) {
        log.filter(file -> String.valueOf(file.getFileName()).matches("\\d+.*"))
            .forEach(files::add);
      }
    }
    require(!files.isEmpty(), "The broker has no files in the directory commitlog.");
    fill(3L * FILE_BYTES);
    repeat(
        EXPIRY_TIMEOUT,
        () -> {
          files.removeIf(Files::notExists);
          for (Path file : files) {
            Files.setLastModifiedTime(
                file, FileTime.from(Instant.now().minus(Duration.ofDays(365))));
          }
          for (ClusterNode member : members) {
            WireConnection.call(
                WireEndpoint.plain(member.address().orElseThrow()),
                DELETE_EXPIRED_COMMITLOG,
                TIMEOUT);
          }
          require(files.isEmpty(), "The broker does not delete expired files.");
        });
    fill(1); // else the next start could use a checkpoint from before the deletion
  }

  private void fill(long bytes) throws FaultException, InterruptedException {
    require(cluster.fillLogs(bytes), "The broker takes no more messages.");
  }

  private static void repeat(Duration timeout, ClusterAction attempt)
      throws FaultException, InterruptedException {
    for (long deadline = System.nanoTime() + timeout.toNanos(); ; Thread.sleep(PAUSE)) {
      try {
        attempt.run();
        return;
      } catch (FaultException | IOException | EnvironmentException e) {
        if (System.nanoTime() > deadline) {
          throw new FaultException(String.valueOf(e.getMessage()), e);
        }
      }
    }
  }

  private static void require(boolean holds, String otherwise) throws FaultException {
    if (!holds) {
      throw new FaultException(otherwise);
    }
  }
}
