package org.ordeal.runner.run;

import static org.ordeal.history.FaultTraits.Trait.LOSES_DISK;
import static org.ordeal.history.InconclusiveReason.Kind.NOTHING_AT_STAKE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.history.CheckResult;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.LogOperations;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Behaviour;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.store.FileTree;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.load.CommitLogTail;
import org.ordeal.runner.load.StoreSearch;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;

/** Brings a new cluster into the state of a long-running cluster, before the load begins. */
record Ageing(RunPlan plan, RunningCluster cluster, RunClock clock, Progress progress) {

  /** Apache's replicas ask for topics every 10 s, the first time 3 s after they found a leader. */
  private static final Duration TOPICS_TIMEOUT = Duration.ofSeconds(30);

  /** Slaves of a fixed master that refuse to be told ask every 60 s. */
  private static final Duration SLAVES_TIMEOUT = Duration.ofSeconds(75);

  private static final Duration EXPIRY_TIMEOUT = Duration.ofSeconds(90);

  private static final String ADVICE = " To test a new store, add --property fileReservedTime=72.";

  /** Time for a follower to store the first probe. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

  /** Begins the logs with the messages that {@link #backdate} makes old. Call it before a probe. */
  void fillLogs() throws InterruptedException {
    if (plan.store().required() && cluster.fillLogs(1)) {
      // An empty slave copies only the last file of its master.
      clock.poll(TOPICS_TIMEOUT, this::emptyReplicas, List::isEmpty);
    }
    // If the brokers refuse, backdate finds no file.
    cluster.fillLogs(plan.store().pastBytes(plan.configuration()));
  }

  /**
   * Makes the files of each log before the one with the first probe older than the retention time,
   * so that brokers delete them: during the load, or before it if an old store is required.
   *
   * <p>Syncs the queues of the old messages first, as the kernel would have done long ago. Else a
   * power loss takes entries that no broker can rebuild, because their messages have expired.
   *
   * @return the files that have yet to expire, for {@link #awaitExpiry}
   * @throws IOException if the queues cannot be synced, or the files cannot be listed
   */
  Map<String, List<Path>> backdate(RunFacts facts) throws IOException, InterruptedException {
    if (plan.store().pastBytes(plan.configuration()) == 0
        || plan.request().cluster().properties().containsKey(Configuration.RESERVED_HOURS)) {
      return Map.of();
    }
    Map<String, List<Path>> old = new TreeMap<>();
    // Groups without an old file. One broker is enough: a new slave has only the last file.
    Set<String> young = new TreeSet<>(cluster.groups());
    for (ClusterNode node : cluster.brokerNodes()) {
      Optional<Path> probed =
          clock.poll(
              PROBE_TIMEOUT,
              () -> StoreSearch.firstWith(node.store(), Request.Probe.VALUE),
              Optional::isPresent);
      if (probed.isPresent()) { // A replica that copies nothing is reported as such.
        FileTree.sync(node.store().resolve("consumequeue").resolve(LogOperations.PAST));
        List<Path> files = CommitLogTail.before(probed.get());
        old.put(node.name(), files);
        young.removeIf(
            group -> group.equals(node.member().group()) && files.stream().anyMatch(this::age));
      }
    }
    if (!young.isEmpty()) {
      String text = "Ordeal could make no log file of %s old.".formatted(String.join(", ", young));
      facts.addInconclusive(NOTHING_AT_STAKE, text + ADVICE);
      return Map.of();
    }
    old.values().removeIf(List::isEmpty);
    old.values().forEach(log -> log.forEach(this::age));
    if (!plan.store().required()) {
      return old;
    }
    awaitExpiry(old, facts);
    return Map.of();
  }

  /**
   * Waits until files have expired, and records whether they did. A run that never saw that has not
   * tested what expiry does to its messages.
   *
   * @param files those that were made old, by broker
   */
  void awaitExpiry(Map<String, List<Path>> files, RunFacts facts) throws InterruptedException {
    Map<String, List<Path>> left = new TreeMap<>(files);
    // The files of a replaced disk are gone too, but have not expired.
    facts.faults().stream()
        .filter(fault -> fault.tookEffect() && fault.traits().has(LOSES_DISK))
        .forEach(fault -> fault.nodes().forEach(left::remove));
    if (left.isEmpty() || !facts.unrecovered().isEmpty()) {
      return;
    }
    if (!expired(left)) {
      progress.log("waiting for old files to expire: Apache deletes none in its first minute");
    }
    if (clock.poll(EXPIRY_TIMEOUT, () -> expired(left), done -> done)) {
      String seen =
          "Brokers deleted the log files that Ordeal had made older than their retention.";
      facts.proof(
          new CheckResult(
              GuaranteeKind.EXPIRY.label(),
              Verdict.PASS,
              seen,
              files.size(),
              0,
              Map.of(),
              List.of(),
              Map.of()));
    } else {
      String brokers = String.join(", ", left.keySet());
      String text =
          "No file of %s expired within %d s.".formatted(brokers, EXPIRY_TIMEOUT.toSeconds());
      facts.addInconclusive(NOTHING_AT_STAKE, text + ADVICE);
    }
  }

  /** Ages the files, again after a late write, and removes each broker that has deleted some. */
  private boolean expired(Map<String, List<Path>> files) {
    files.values().forEach(log -> log.forEach(this::age));
    for (PlannedNode broker : plan.spec().members(NodeKind.BROKER)) {
      if (files.getOrDefault(broker.name(), List.of()).stream().anyMatch(Files::notExists)) {
        // Beside faults, one broker of a group will do: each restart delays the next deletion.
        plan.spec().members(NodeKind.BROKER).stream()
            .filter(
                one ->
                    plan.store().required()
                        ? one.equals(broker)
                        : one.group().equals(broker.group()))
            .forEach(one -> files.remove(one.name()));
      }
    }
    return files.isEmpty();
  }

  /** Makes a file a year older than the retention time, and returns whether that has worked. */
  private boolean age(Path file) {
    long millis = plan.configuration().retention().plusDays(365).toMillis();
    return file.toFile().setLastModified(Math.max(0, System.currentTimeMillis() - millis));
  }

  /**
   * Gives every replica the time to learn of the topics. The loss of a topic that only the leader
   * knew is not what a run tests.
   */
  void awaitTopics(Layout layout) throws InterruptedException {
    boolean fixed = plan.spec().topology().hasFixedMaster();
    boolean told = slavesPollTopics(plan.traits(), plan.spec().topology());
    // Without a fault nobody takes over, but the final read and some workloads read the slaves.
    if (plan.schedule().faults().isEmpty() && !fixed) {
      return;
    }
    Duration timeout = fixed ? SLAVES_TIMEOUT : TOPICS_TIMEOUT;
    List<String> unaware =
        clock.poll(
            timeout,
            () -> {
              List<String> late = cluster.unawareOf(layout.topics());
              if (told && !late.isEmpty()) {
                cluster.copyToSlaves(layout.topics());
              }
              return late;
            },
            List::isEmpty);
    if (!unaware.isEmpty()) {
      progress.log(
          "%s still did not know the topics after %d s; the load begins anyway."
              .formatted(String.join(", ", unaware), timeout.toSeconds()));
    }
  }

  /**
   * Waits until every replica has begun to copy the log. A slave of 4.x begins 10 s after its
   * start, and an earlier fault would take messages that a long-running cluster keeps.
   */
  void awaitReplication(RunFacts facts) throws InterruptedException {
    List<String> empty = clock.poll(TOPICS_TIMEOUT, this::emptyReplicas, List::isEmpty);
    if (!empty.isEmpty()) {
      facts.addInconclusive(
          InconclusiveReason.Kind.NOT_SERVING,
          "%s had copied no message after %d s, before any fault."
              .formatted(String.join(", ", empty), TOPICS_TIMEOUT.toSeconds()));
    }
  }

  private List<String> emptyReplicas() {
    return plan.spec().members(NodeKind.BROKER).stream()
        .filter(broker -> cluster.logEnd(broker.name()).orElse(-1) == 0)
        .filter(broker -> cluster.replicationLag(broker.group()) > 0)
        .map(PlannedNode::name)
        .toList();
  }

  /** Returns whether slaves have to be told of topics. Other replicas must learn unaided. */
  static boolean slavesPollTopics(SystemTraits system, Topology topology) {
    return system.has(Behaviour.SLAVES_POLL_TOPICS) && topology.hasFixedMaster();
  }

  /**
   * Makes durable what the brokers have handed to their disks, where a power loss asks for it.
   * Dirty pages of memory maps stay with the kernel.
   */
  void writeBack() throws IOException {
    if (!plan.needs().durableSetup()) {
      return;
    }
    DiskControl disks = cluster.disks().orElseThrow();
    for (PlannedNode broker : plan.spec().members(NodeKind.BROKER)) {
      try {
        disks.sync(broker.name());
      } catch (DiskException e) {
        throw new IOException("the disk of %s was not written back".formatted(broker.name()), e);
      }
    }
  }
}
