package org.ordeal.faults.storage;

import static java.util.stream.Collectors.toMap;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.ordeal.faults.EvidenceLog;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeActions;
import org.ordeal.faults.NodeClaims;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.PowerLoss;
import org.ordeal.faults.disk.PowerLossReport;
import org.ordeal.faults.disk.PowerLossReport.FileLoss;
import org.ordeal.history.FaultRecord.Fact;

/**
 * Brokers that are down while something is done to their disks: killed together, held down, started
 * again. For use by one thread.
 *
 * @param id of the order on whose behalf the nodes are held down
 */
public record Downtime(
    FaultEnvironment environment, String id, List<TargetNode> hit, EvidenceLog log) {

  /** The condition of a node whose machine has no power. */
  private static final String POWERLESS = "powerless";

  /**
   * All at once, as nearly as can be; returns when the kernel has no process left of them.
   *
   * @return whether all are gone
   */
  public boolean kill() throws FaultException, InterruptedException {
    claim(NodeClaims.DOWN);
    NodeActions.onEach(hit, TargetNode::kill);
    return noteEnds();
  }

  /**
   * Kills the nodes so that their peers hear nothing of it, until {@link #start}.
   *
   * @return whether all are gone
   */
  boolean powerOff() throws FaultException, InterruptedException {
    claim(NodeClaims.DOWN);
    claim(POWERLESS);
    NodeActions.onEach(hit, node -> environment.powerOff(node.name()));
    return noteEnds();
  }

  private void claim(String condition) {
    hit.forEach(node -> environment.claims().claim(node.name(), condition, id));
  }

  private boolean noteEnds() {
    boolean gone = true;
    for (TargetNode node : hit) {
      log.add(node.name(), "after SIGKILL: " + node.stateEvidence(), Fact.ENDED);
      gone &= node.state() == NodeState.GONE;
    }
    return gone;
  }

  /** Returns whether a broker acknowledges no message. It may be busy for a moment. */
  boolean hasStopped(String node) {
    return IntStream.range(0, 3).noneMatch(_ -> environment.acknowledges(node));
  }

  /** Returns the downtime of the nodes that acknowledge no message, and so of every follower. */
  Downtime ofStopped() {
    return new Downtime(
        environment, id, hit.stream().filter(node -> hasStopped(node.name())).toList(), log);
  }

  /** Kills the nodes, and then {@linkplain #end ends} their downtime. */
  void restart(String onWhat) throws FaultException, InterruptedException {
    kill();
    end(onWhat);
  }

  /**
   * Drops what the disks of these nodes have not made durable, in one instant.
   *
   * @return how many disks were cut
   */
  int cut(DiskControl disks, PowerLoss spec) throws DiskException {
    PowerLossReport report = disks.powerLoss(spec);
    for (PowerLossReport.Loss loss : report.disks()) {
      Map<String, Long> dropped =
          loss.files().stream()
              .filter(file -> file.firstLostByte() >= 0)
              .collect(toMap(FileLoss::path, FileLoss::firstLostByte, Math::min));
      environment.claims().dropped(loss.disk(), dropped);
      log.add(
          loss.disk(),
          "its disk lost %d unsynced pages (%d survived, %d of them torn) and %d changes of metadata (%d survived); epoch %d"
              .formatted(
                  loss.pagesLost(),
                  loss.pagesKept(),
                  loss.pagesTorn(),
                  loss.metadataLost(),
                  loss.metadataKept(),
                  loss.epoch()),
          dropped.isEmpty() && loss.pagesLost() + loss.pagesTorn() + loss.metadataLost() == 0
              ? Fact.DROPPED_NOTHING
              : Fact.DROPPED_UNSYNCED);
    }
    noteHostRefusals(disks);
    return report.disks().size();
  }

  /**
   * Notes the last write under each node's disk that the machine's own disk refused, such as for
   * lack of room. It looks like a failure of the broker, and is none.
   */
  void noteHostRefusals(DiskControl disks) throws DiskException {
    for (TargetNode node : hit) {
      String refusal = disks.statistics(node.name()).hostRefusal();
      if (refusal != null) {
        log.add(node.name(), refusal, Fact.HOST_REFUSED);
      }
    }
  }

  /** Lets go of the nodes and starts those that nobody else holds down; waits for nothing. */
  List<TargetNode> start() throws FaultException, InterruptedException {
    List<TargetNode> mine = new ArrayList<>();
    for (TargetNode node : hit) {
      if (environment.claims().release(node.name(), NodeClaims.DOWN, id)) {
        mine.add(node);
      } else {
        log.add(node.name(), "stays down: another fault holds it there");
      }
    }
    NodeActions.onEach(hit, this::powerOn);
    NodeActions.onEach(mine, TargetNode::start);
    return mine;
  }

  private void powerOn(TargetNode node) throws FaultException {
    if (environment.claims().release(node.name(), POWERLESS, id)) {
      environment.powerOn(node.name());
    }
  }

  /**
   * Starts the nodes and waits until they serve.
   *
   * @param onWhat completes the sentence "serves again on ..."
   * @throws FaultException naming those that do not
   */
  void end(String onWhat) throws FaultException, InterruptedException {
    NodeActions.awaitServing(start(), onWhat, log);
  }
}
