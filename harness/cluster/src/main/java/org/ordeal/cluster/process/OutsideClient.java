package org.ordeal.cluster.process;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Throttle;

/**
 * A client node that stands for programs of the user: it has links to the cluster, which faults can
 * cut, and no process.
 *
 * @param member the node
 * @param directory its directory, with the hosts file that leads to its links
 */
record OutsideClient(PlannedNode member, Path directory) implements ClusterNode {

  @Override
  public Path store() {
    return directory;
  }

  @Override
  public NodeState state() {
    return NodeState.RUNNING;
  }

  @Override
  public String stateEvidence() {
    return "it stands for programs that Ordeal did not start";
  }

  @Override
  public OptionalLong pid() {
    return OptionalLong.empty();
  }

  @Override
  public OptionalInt exitCode() {
    return OptionalInt.empty();
  }

  @Override
  public void kill() throws FaultException {
    throw refused();
  }

  @Override
  public void pause() throws FaultException {
    throw refused();
  }

  @Override
  public Throttle throttle(double share) throws FaultException {
    throw refused();
  }

  @Override
  public void stop(Duration grace) throws FaultException {
    throw refused();
  }

  private FaultException refused() {
    return new FaultException(
        "%s stands for your own clients: Ordeal does not start or stop them. Faults of the network reach them."
            .formatted(member.name()));
  }

  @Override
  public void resume() {
    // It never was paused.
  }

  @Override
  public void start() {
    // The user starts and stops these programs.
  }

  @Override
  public boolean awaitServing(Duration timeout) {
    return true;
  }

  @Override
  public List<String> lastLogLines(int maxLines) {
    return List.of();
  }
}
