package org.ordeal.cluster.runtime;

import java.io.IOException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;

/** The programs that a node can run: its own, and that of an upgrade. Thread-safe. */
public final class NodeSoftware {

  private record Software(String system, NodeProgram program) {}

  private final Software own;
  private final @Nullable Software upgrade;
  private volatile NodeProgram program;

  private NodeSoftware(Software own, @Nullable Software upgrade) {
    this.own = own;
    this.upgrade = upgrade;
    this.program = own.program();
  }

  /**
   * Writes the files of a node's own program into its directory.
   *
   * @param adapt changes the program of a server for the runtime
   */
  public static NodeSoftware install(
      Launch launch,
      SystemUnderTest system,
      @Nullable SystemUnderTest upgrade,
      PlannedNode member,
      Addresses addresses,
      UnaryOperator<NodeProgram> adapt)
      throws IOException {
    boolean client = member.kind() == NodeKind.CLIENT;
    NodeProgram program =
        client
            ? launch.program(member, addresses)
            : adapt.apply(system.program(launch.spec(), member, addresses));
    program.writeFiles(addresses.directory(member));
    return new NodeSoftware(
        new Software(launch.system().name(), program),
        client || upgrade == null
            ? null
            : new Software(
                upgrade.name(),
                adapt.apply(upgrade.program(launch.upgraded().spec(), member, addresses))));
  }

  /** Returns what the node runs at its next start. */
  public NodeProgram program() {
    return program;
  }

  /** Does {@link ClusterNode#changeSystem} for its node. */
  public String change(ClusterNode node, boolean upgraded) throws FaultException {
    Software wanted = upgraded ? upgrade : own;
    if (wanted == null) {
      throw new FaultException("%s cannot run another version.".formatted(node.name()));
    }
    if (node.state() != NodeState.GONE) {
      throw new FaultException(
          "%s cannot change to %s while it runs: %s."
              .formatted(node.name(), wanted.system(), node.stateEvidence()));
    }
    try {
      program = wanted.program();
      program.writeFiles(node.directory());
      return wanted.system();
    } catch (IOException e) {
      throw new FaultException(
          "The files of %s for %s could not be written: %s."
              .formatted(node.name(), wanted.system(), e.getMessage()),
          e);
    }
  }
}
