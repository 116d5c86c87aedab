package org.ordeal.runner.run;

import java.io.IOException;
import java.nio.file.Path;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.cluster.runtime.ServerDirectory;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.PrivateDirectory;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.RunPlan;

/** The files of a run's nodes, and the log of the harness: all that may quote a secret. */
final class NodeDirectories implements AutoCloseable {
  private static final String HARNESS_LOG = "harness.log";

  private final RunPlan plan;
  private final PrivateDirectory directory;
  private final Progress progress;

  NodeDirectories(RunPlan plan, RunDirectory run, Progress progress) {
    this.plan = plan;
    this.progress = progress;
    directory = ServerDirectory.open(run.path(), plan.request().cluster().properties());
    try {
      // A killed run is judged from the files of its clients, which get no properties.
      for (PlannedNode client : plan.spec().members(NodeKind.CLIENT)) {
        directory.share("nodes/" + client.name());
      }
      directory.share("durable");
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "The folders of the nodes cannot be made in %s: %s.".formatted(run.path(), unwritable),
          unwritable);
    }
  }

  /** Returns the directory in which the nodes run; that of the run unless they know a secret. */
  RunDirectory working() {
    return new RunDirectory(directory.path());
  }

  Path harnessLog() {
    return working().file(HARNESS_LOG);
  }

  /** Takes secrets out of the files of nodes that have ended, and puts the files into the run. */
  void publish() {
    try {
      for (PlannedNode node : plan.spec().members()) {
        new ClusterSecurity(plan.spec()).erase(working().node(node.name()));
        // Each killed broker leaves a copy of RocksDB's library there.
        FileTree.discard(working().node(node.name()).resolve("tmp"));
      }
      directory.publish("nodes");
    } catch (IOException left) {
      progress.log("The files of the nodes could not be cleaned: %s.".formatted(left.getMessage()));
    }
  }

  @Override
  public void close() {
    boolean interrupted = Thread.interrupted(); // such a thread cannot write files
    try (directory) {
      directory.publish(HARNESS_LOG);
    } catch (IOException left) {
      progress.log("The log of the harness was not kept: %s.".formatted(left.getMessage()));
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
