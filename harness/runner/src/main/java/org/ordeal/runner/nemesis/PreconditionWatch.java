package org.ordeal.runner.nemesis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.Injection;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.load.CommitLogTail;
import org.ordeal.runner.load.CommitLogTail.LogPlace;
import org.ordeal.workloads.recorder.HistoryMerge;

/**
 * Makes faults wait for their preconditions, and records whether they met them. The evidence is
 * what clients have recorded and what brokers have in their files, never what a broker says of
 * itself.
 *
 * <p>A fault whose preconditions do not come is injected all the same: it may fail a run, but
 * proves nothing. Thread-safe.
 */
final class PreconditionWatch {
  private static final long LOOK_NANOS = 50_000_000L;

  /** Time in which a broker syncs a busy queue, and then its checkpoint. */
  private static final Duration QUEUE_FLUSH = Duration.ofSeconds(2);

  private final RunningCluster cluster;
  private final List<Path> clients;
  private final RunEvents events;
  private final LogWatch disks;
  private final Map<String, CommitLogTail> logs = new HashMap<>();
  private volatile HistoryMerge.Tail recent = others -> others;

  /**
   * Watches a cluster.
   *
   * @param clients the directories of the client nodes
   * @param disks tells which disks may be read
   */
  PreconditionWatch(RunningCluster cluster, List<Path> clients, RunEvents events, LogWatch disks) {
    this.cluster = cluster;
    this.clients = clients;
    this.events = events;
    this.disks = disks;
    for (ClusterNode node : cluster.brokerNodes()) {
      logs.put(node.name(), new CommitLogTail(node.name(), node.store(), cluster::nanos));
    }
  }

  /** Lets only later messages count: the bytes of a truncated tail may stay in a file. */
  void beginRound() {
    try {
      for (CommitLogTail log : logs.values()) {
        log.follow(true, () -> true);
      }
      recent = HistoryMerge.fromNow(clients);
    } catch (IOException | UncheckedIOException unreadable) {
      recent = others -> others;
    }
  }

  /** The preconditions of one fault, in one group. For the fault's thread. */
  final class FaultPreconditions {
    private final FaultAction action;
    private final String leader;
    final long sinceNanos;

    /** When the work is due that the fault waits for; else 0. A restart stays down until then. */
    long dueNanos;

    private final Duration timeout;
    private final List<String> followers;
    private OptionalLong pid = OptionalLong.empty();
    private List<Precondition> ready = List.of();
    private GroupLogs earlier = new GroupLogs(List.of(), "", List.of(), Map.of());

    /**
     * Prepares the waits.
     *
     * @param sinceNanos only later sends count
     * @param timeout of each wait
     */
    FaultPreconditions(FaultAction action, String leader, long sinceNanos, Duration timeout) {
      this.action = action;
      this.leader = leader;
      this.sinceNanos = sinceNanos;
      this.timeout = timeout;
      String group = cluster.target(leader).member().group();
      followers =
          logs.keySet().stream()
              .filter(
                  node ->
                      !node.equals(leader) && cluster.target(node).member().group().equals(group))
              .toList();
    }

    /** Returns the broker whose state is watched. */
    String leader() {
      return leader;
    }

    /** Waits until all states that precede the fault are there at the same time. */
    void awaitReady(List<String> hit) throws InterruptedException {
      List<Precondition> wanted =
          action.entry.preconditions().stream()
              .filter(precondition -> !arisesUnderFault(precondition))
              .toList();
      pid = cluster.target(leader).pid();
      boolean quiet = wanted.contains(Precondition.QUIET_QUEUE);
      poll(
          group -> {
            earlier = group;
            return !quiet || group.files().findAny().isPresent();
          });
      if (quiet) {
        if (!cluster.burst(leader)) {
          return;
        }
        events.clock().sleep(QUEUE_FLUSH);
      }
      poll(
          group -> {
            ready =
                wanted.stream()
                    .filter(
                        precondition -> group.isReady(precondition, hit, earlier, cluster.nanos()))
                    .toList();
            boolean work = ready.contains(Precondition.WORK_DUE);
            dueNanos = work ? group.dueUnderFault(cluster.nanos()).orElse(0) : 0;
            return ready.equals(wanted);
          });
    }

    /** Looks again when the fault is active: the replica may have caught up, or have been hit. */
    void confirm(Injection injection) {
      Precondition precondition = Precondition.REPLICA_CATCHING_UP;
      if (ready.contains(precondition)
          && !read().isReady(precondition, injection.nodes(), earlier, cluster.nanos())) {
        ready = ready.stream().filter(other -> other != precondition).toList();
      }
    }

    /** A leader that is cut off gets ahead by itself; one that is killed must be ahead before. */
    private boolean arisesUnderFault(Precondition precondition) {
      return precondition == Precondition.LEADER_AHEAD
          && !action.entry.traits().has(Trait.ENDS_PROCESS);
    }

    /** Holds the active fault for the states that arise under it, and records all preconditions. */
    void awaitMet(Injection injection) throws InterruptedException {
      boolean hitLeader = injection.nodes().contains(leader);
      // A restart is over when its injection is complete.
      boolean over = action.entry.durationMillis() == 0;
      poll(
          group -> {
            var due = group.nextDue(over ? injection.startNanos() : injection.completeNanos());
            boolean done = true;
            for (Precondition precondition : action.entry.preconditions()) {
              boolean met =
                  switch (precondition) {
                    case LEADER_AHEAD -> hitLeader && group.leaderIsAhead();
                    case FOLLOWER_AHEAD ->
                        hitLeader && group.followerIsAhead(injection.startNanos());
                    case ELECTION, SAME_LEADER -> false; // see awaitNextLeader
                    case REPLICA_BEHIND, REPLICA_CATCHING_UP, REPLICAS_FOLLOW ->
                        ready.contains(precondition);
                    case QUIET_QUEUE, FILE_ROLLED -> hitLeader && ready.contains(precondition);
                    case WORK_DUE -> hitLeader && due.orElse(Long.MAX_VALUE) < cluster.nanos();
                  };
              action.preconditions.put(precondition, met);
              boolean mayCome =
                  arisesUnderFault(precondition)
                      || !group.logs().containsKey(leader)
                      || (precondition == Precondition.WORK_DUE && due.isPresent());
              done &= met || !mayCome;
            }
            return done || !hitLeader || over;
          });
    }

    /** Waits for a leader other than the old process, and records whether it is the same broker. */
    void awaitNextLeader() throws InterruptedException {
      var wanted = action.entry.preconditions();
      if (wanted.contains(Precondition.SAME_LEADER) || wanted.contains(Precondition.ELECTION)) {
        var node = cluster.target(leader);
        Optional<String> next =
            events
                .clock()
                .poll(
                    timeout,
                    () ->
                        node.pid().equals(pid)
                            ? Optional.<String>empty()
                            : cluster.leader(node.member().group()),
                    found -> found.isPresent() || events.stopped());
        action.preconditions.replace(Precondition.ELECTION, next.isPresent());
        action.preconditions.replace(Precondition.SAME_LEADER, next.equals(Optional.of(leader)));
      }
    }

    private void poll(Predicate<GroupLogs> done) throws InterruptedException {
      RunClock clock = events.clock();
      long deadline = clock.nanos() + timeout.toNanos();
      for (long begun = clock.nanos();
          !done.test(read()) && begun < deadline;
          begun = clock.nanos()) {
        // Reading must leave processor time to the cluster.
        long pause = Math.max(LOOK_NANOS, 3 * (clock.nanos() - begun));
        if (clock.await(events::stopped, clock.nanos() + pause)) {
          return;
        }
      }
    }

    /** Reads in the order in which messages travel, so that the reading itself shows no lag. */
    private GroupLogs read() {
      List<SendOp> sends;
      try {
        sends =
            History.of(recent.read())
                .all(SendOp.class)
                .filter(send -> send.startNanos() >= sinceNanos)
                .toList();
      } catch (IOException | UncheckedIOException unreadable) {
        sends = List.of();
      }
      Map<String, Map<MessageSet.Id, LogPlace>> read = new HashMap<>();
      for (String node : Stream.concat(Stream.of(leader), followers.stream()).toList()) {
        try {
          disks.requireReadable(node, "");
          read.put(node, Objects.requireNonNull(logs.get(node)).peek());
        } catch (IOException | UncheckedIOException unreadable) {
          // This node shows nothing.
        }
      }
      return new GroupLogs(sends, leader, followers, read);
    }
  }
}
