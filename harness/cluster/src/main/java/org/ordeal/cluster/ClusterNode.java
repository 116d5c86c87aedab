package org.ordeal.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.TargetNode;
import org.ordeal.model.store.FileTree;

/** A node of a running cluster. */
public interface ClusterNode extends TargetNode {

  /** Returns the node's directory: configuration, logs, and data unless a fault disk holds it. */
  Path directory();

  /** Returns where its data is, as the harness can read it. */
  Path store();

  /** Returns its address for clients, as seen from this machine; empty if it has none. */
  default Optional<InetSocketAddress> address() {
    return Optional.empty();
  }

  /**
   * Asks the node to write a thread dump to its console, if its runtime supports that.
   *
   * @return whether it was asked
   */
  default boolean dumpThreads() {
    return false;
  }

  /** Returns the id of its process, if that runs on this machine. */
  default OptionalLong localPid() {
    return pid();
  }

  @Override
  default long emptyStore() throws FaultException {
    if (state() != NodeState.GONE) {
      throw new FaultException(
          "The store of %s cannot be emptied while it is in use: %s."
              .formatted(name(), stateEvidence()));
    }
    try {
      return FileTree.empty(store());
    } catch (IOException | UncheckedIOException e) {
      throw new FaultException(
          "The store of %s could not be emptied: %s.".formatted(name(), e.getMessage()), e);
    }
  }

  /** Returns the last log lines, oldest first: standard error before the log files. */
  List<String> lastLogLines(int maxLines);

  /** Returns the processor time of its present process; zero if that is not known. */
  default Duration processorTime() {
    return localPid().stream()
        .boxed()
        .findAny()
        .flatMap(ProcessHandle::of)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElse(Duration.ZERO);
  }

  /** Returns whether its last process ended by SIGKILL or SIGTERM, which none sends to itself. */
  default boolean wasSignalled() {
    return List.of(137, 143).contains(exitCode().orElse(0));
  }
}
