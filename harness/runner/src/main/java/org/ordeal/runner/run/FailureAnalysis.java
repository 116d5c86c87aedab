package org.ordeal.runner.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NetworkLink.ProbeResult;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.history.ClusterEvent.LinksProbed;
import org.ordeal.history.ClusterEvent.ThreadsDumped;
import org.ordeal.model.configuration.LogFacts;
import org.ordeal.model.store.LogFiles;
import org.ordeal.runner.nemesis.NemesisJournal;

/**
 * Rules out the harness before an unrecovered node counts against the system. The harness is in
 * every connection and under every store, so it must show that its proxies forward traffic again,
 * its daemon serves the disks, and the machine's disk has free space.
 *
 * <p>Every link from and to such a node is probed through its proxy and, if that fails, directly.
 * If the node answers only directly, the harness is at fault and the run is unknown. The results go
 * into the history as evidence, and every running node writes its threads' stacks to its console,
 * to help with the diagnosis.
 */
record FailureAnalysis(
    RunningCluster cluster, NemesisJournal journal, HostDisk hostDisk, LogFacts logs) {

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
  private static final int TRIES = 3;
  private static final int LOG_LINES = 15;
  private static final String OUT_OF_HEAP = "Terminating due to java.lang.OutOfMemoryError";

  /**
   * Probes all links of these nodes, and the fault disks.
   *
   * @param unrecovered at least one node or group; a group stands for all of its nodes
   * @return a sentence for each link that the harness does not carry, one where it serves the disks
   *     no more, and one where the machine has no room left; empty where it is not to blame
   */
  List<String> of(Collection<String> unrecovered) throws InterruptedException {
    TreeSet<String> names = new TreeSet<>();
    for (ClusterNode node : cluster.nodes()) {
      if (unrecovered.contains(node.name()) || unrecovered.contains(node.member().group())) {
        names.add(node.name());
      }
    }
    dumpThreads(cluster, journal);
    List<String> blamed = new ArrayList<>();
    cluster.nodes().stream()
        .filter(node -> names.contains(node.name()))
        .forEach(node -> outOfHeap(node, logs).ifPresent(blamed::add));
    cluster.disks().ifPresent(disks -> ask(disks, blamed));
    hostDisk.refused().ifPresent(blamed::add);
    Map<String, Object> seen = new TreeMap<>();
    for (ClusterNode from : cluster.nodes()) {
      for (ClusterNode to : cluster.nodes()) {
        boolean asked = names.contains(from.name()) || names.contains(to.name());
        if (asked && to.state() == NodeState.RUNNING) {
          for (NetworkLink link : cluster.links(from.name(), to.name())) {
            ask(link, seen, blamed);
          }
        }
      }
    }
    if (!seen.isEmpty()) {
      journal.write(new LinksProbed(String.join(",", names), seen));
    }
    return blamed;
  }

  /** Has every running node write the stacks of its threads to its console. */
  static void dumpThreads(RunningCluster cluster, NemesisJournal journal) {
    for (ClusterNode node : cluster.nodes()) {
      if (node.dumpThreads()) {
        journal.write(new ThreadsDumped(node.name()));
      }
    }
  }

  /** Returns a sentence if a node has ended for want of heap, whose size the harness has chosen. */
  static Optional<String> outOfHeap(ClusterNode node, LogFacts logs) {
    return Optional.of(
            "%s ran out of the small heap that Ordeal gives it. Give brokers more, such as ORDEAL_BROKER_JAVA_OPTIONS=-Xmx2g."
                .formatted(node.name()))
        .filter(
            _ ->
                node.state() == NodeState.GONE
                    && new LogFiles(node.directory()).find(logs.brokenStore()).isEmpty()
                    && node.lastLogLines(LOG_LINES).stream()
                        .anyMatch(line -> line.contains(OUT_OF_HEAP)));
  }

  private static void ask(DiskControl disks, List<String> blamed) {
    try {
      var _ = disks.list();
    } catch (DiskException gone) {
      blamed.add(
          "The harness no longer serves the brokers' disks, so no broker could recover: %s What the brokers lost by that is not held against the system."
              .formatted(gone.getMessage()));
    }
  }

  private static void ask(NetworkLink link, Map<String, Object> seen, List<String> blamed)
      throws InterruptedException {
    ProbeResult through = link.probe(0, PROBE_TIMEOUT);
    for (int tries = 1; tries < TRIES && failed(through); tries++) {
      through = link.probe(0, PROBE_TIMEOUT);
    }
    ProbeResult past = failed(through) ? link.probeDirectly(PROBE_TIMEOUT) : through;
    seen.put(link.label(), through.outcome().name());
    if (failed(through) && past.answered()) {
      blamed.add(
          "The harness does not carry the link %s after all faults were healed: through the proxy the probe ended as %s, past it the node answered in %.1f ms. What this node did not catch up with is not held against the system."
              .formatted(link.label(), through.outcome(), past.millis()));
    }
  }

  private static boolean failed(ProbeResult probe) {
    return !probe.answered() && probe.outcome() != ProbeResult.Outcome.NOT_PROBED;
  }
}
