package org.ordeal.runner.run;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RoleReport;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeActions;
import org.ordeal.faults.NodeState;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.ClusterEvent.NodeStarted;
import org.ordeal.history.ClusterEvent.RecoveryEnded;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.LogFacts;
import org.ordeal.runner.load.ClientEnd;
import org.ordeal.runner.load.Fleet;
import org.ordeal.runner.nemesis.NemesisJournal;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Request.FinalRead;

/**
 * Waits, within a bound, for a cluster to come back after its faults were healed.
 *
 * <p>A node that has ended by itself is started again once, as an operator would, so that its
 * messages can be read. The history has the start, by which the verdict knows of the exit.
 */
record Recovery(
    RunningCluster cluster, Fleet fleet, NemesisJournal journal, Progress progress, LogFacts logs) {

  private static final int LOG_LINES = 15;
  private static final int GROUP_LOG_LINES = 5;

  /** Time after which a broker that still starts is left to register by itself. */
  private static final Duration START = Duration.ofSeconds(20);

  /**
   * State of the cluster after the recovery.
   *
   * @param unrecovered nodes and groups that did not come back
   * @param reasons a sentence for each of them
   * @param lastLogs by node that did not serve again: the last lines of its log
   * @param ended nodes that had ended by themselves, with a sentence each
   * @param harness why the harness itself could not tell, null where it could
   * @param progressing whether the unrecovered nodes were still at work when the run gave up
   */
  record RecoveryResult(
      List<String> unrecovered,
      List<String> reasons,
      Map<String, String> lastLogs,
      List<String> ended,
      @org.jspecify.annotations.Nullable String harness,
      boolean progressing) {

    RecoveryResult {
      unrecovered = List.copyOf(unrecovered);
      reasons = List.copyOf(reasons);
      ended = List.copyOf(ended);
    }
  }

  RecoveryResult await(Duration timeout) throws InterruptedException {
    long deadline = cluster.nanos() + timeout.toNanos();
    List<String> unrecovered = new ArrayList<>();
    List<String> reasons = new ArrayList<>();
    List<String> ended = new ArrayList<>();
    Map<String, String> lastLogs = new HashMap<>();
    String harness = null;
    for (ClusterNode node : cluster.nodes()) {
      if (node.state() == NodeState.GONE && node.member().kind() == NodeKind.CLIENT) {
        String message = ClientEnd.describe(node) + ".";
        ended.add(message);
        harness = FailureAnalysis.outOfHeap(node, logs).isPresent() ? message : harness;
        progress.log(message + " Starting it again.");
        start(node);
      } else if (node.state() == NodeState.GONE) {
        String message =
            "%s had ended by itself (%s)."
                .formatted(
                    node.name(),
                    node.exitCode().isPresent()
                        ? "exit code " + node.exitCode().getAsInt()
                        : "exit code unknown");
        ended.add(message);
        if (node.wasSignalled()) {
          harness =
              message + " Something else on this machine killed it, perhaps for lack of memory.";
        }
        harness = FailureAnalysis.outOfHeap(node, logs).orElse(harness);
        progress.log(message + " Starting it again.");
        start(node);
      }
    }
    boolean progressing = false;
    for (ClusterNode node : cluster.nodes()) {
      // A broker that keeps a processor busy may be replaying its log.
      boolean serves = false;
      boolean busy = true;
      for (int waits = 0; !serves && busy && waits < FinalRead.MAX_TIMEOUTS; waits++) {
        deadline += waits == 0 ? 0 : timeout.toNanos();
        Duration enough = node.processorTime().plus(left(deadline).dividedBy(2));
        serves = node.awaitServing(left(deadline));
        busy = node.processorTime().compareTo(enough) > 0;
      }
      if (serves) {
        continue;
      }
      progressing |= busy;
      String log = String.join("\n", node.lastLogLines(LOG_LINES));
      String message =
          "%s did not serve again within %d s.%nIts last log lines:%n%s"
              .formatted(node.name(), timeout.toSeconds(), log);
      if (node.member().kind() == NodeKind.CLIENT) {
        harness = message;
      } else {
        unrecovered.add(node.name());
        lastLogs.put(node.name(), log);
        reasons.add(message);
      }
    }
    try {
      // Nothing starts a process again that has ended twice.
      boolean hopeless = cluster.groups().stream().allMatch(this::lacksProcesses);
      Duration half = left(hopeless ? 0 : deadline).plusSeconds(2).dividedBy(2);
      Reply.Probed probed = fleet.probe(cluster.groups(), half);
      boolean gains = true;
      for (int halves = 1;
          gains && !probed.refused().isEmpty() && halves < 2 * FinalRead.MAX_TIMEOUTS;
          halves++) {
        Set<String> groups = probed.refused().keySet();
        long lag = groups.stream().mapToLong(cluster::replicationLag).map(Math::abs).sum();
        probed = fleet.probe(cluster.groups(), half);
        gains = groups.stream().mapToLong(cluster::replicationLag).map(Math::abs).sum() < lag;
      }
      progressing |= gains && !probed.refused().isEmpty();
      for (Map.Entry<String, String> refused : new TreeMap<>(probed.refused()).entrySet()) {
        unrecovered.add(refused.getKey());
        reasons.add(
            "The group %s acknowledged no message within %d s after all faults were healed: %s%s"
                .formatted(
                    refused.getKey(),
                    timeout.toSeconds(),
                    refused.getValue(),
                    lastLines(refused.getKey())));
      }
    } catch (IOException ours) {
      harness = "It is not known whether the cluster is back: " + ours.getMessage();
    }
    if (unrecovered.isEmpty()) {
      // Clients use old routes until a restarted NameServer gives new ones, which lack the master
      // if a slave registers first. Routes that never come are found by the closing inspection.
      cluster.awaitRoutes(left(deadline));
    }
    // Log lines have the names of threads, which differ between two simulations of one seed.
    String reason = reasons.stream().flatMap(String::lines).findFirst().orElse(null);
    journal.write(new RecoveryEnded(unrecovered.isEmpty(), unrecovered, reason));
    return new RecoveryResult(
        unrecovered, reasons, Map.copyOf(lastLogs), ended, harness, progressing && !nodeEnded());
  }

  /** Returns whether too few brokers of a group run for any of them to lead. */
  private boolean lacksProcesses(String group) {
    List<Boolean> running =
        cluster.brokerNodes().stream()
            .filter(node -> node.member().group().equals(group))
            .filter(node -> !cluster.spec().isSlave(node.member()))
            .map(node -> node.state() != NodeState.GONE)
            .toList();
    return switch (cluster.spec().topology()) {
      case DLEDGER -> 2 * Collections.frequency(running, true) <= running.size();
      case SINGLE, ASYNC_MASTER, SYNC_MASTER, CONTROLLER -> !running.contains(true);
    };
  }

  /** Returns whether the process of a node has ended. */
  boolean nodeEnded() {
    return cluster.nodes().stream().anyMatch(node -> node.state() == NodeState.GONE);
  }

  /** Returns whether a deposed leader has yet to step down. */
  boolean hasTwoLeaders() throws InterruptedException {
    List<String> led =
        cluster.roles().stream()
            .filter(one -> one.role() == BrokerRole.LEADER)
            .map(RoleReport::group)
            .toList();
    return Set.copyOf(led).size() < led.size();
  }

  /** Returns the last log lines of the brokers of a group without a leader. */
  private String lastLines(String group) {
    StringBuilder lines = new StringBuilder();
    for (ClusterNode node : cluster.brokerNodes()) {
      if (node.member().group().equals(group)) {
        String log = String.join("\n", node.lastLogLines(GROUP_LOG_LINES));
        lines.append("\nLast log lines of %s:\n%s".formatted(node.name(), log));
      }
    }
    return lines.toString();
  }

  /**
   * Ends every broker and starts it again: what is on disk is read anew. They are ended in
   * parallel, since Apache's broker takes ten seconds to stop.
   *
   * @param kill whether by SIGKILL, rather than in an orderly way
   */
  void restartBrokers(boolean kill) throws InterruptedException {
    journal.write(new BrokersRestarted(false));
    List<ClusterNode> brokers = cluster.brokerNodes();
    try {
      NodeActions.<ClusterNode>onEach(brokers, kill ? ClusterNode::kill : ClusterNode::stop);
    } catch (FaultException stuck) {
      progress.log(String.valueOf(stuck.getMessage()));
    }
    for (ClusterNode broker : brokers) {
      start(broker);
    }
    journal.write(new BrokersRestarted(true));
    long deadline = cluster.nanos() + START.toNanos();
    for (ClusterNode broker : brokers) {
      broker.awaitServing(left(deadline));
    }
    cluster.urgeRegistration();
  }

  private void start(ClusterNode node) throws InterruptedException {
    try {
      node.start();
      journal.write(new NodeStarted(node.name(), null));
    } catch (FaultException refused) {
      journal.write(new NodeStarted(node.name(), String.valueOf(refused.getMessage())));
    }
  }

  private Duration left(long deadline) {
    return Duration.ofNanos(Math.max(1_000_000_000L, deadline - cluster.nanos()));
  }
}
