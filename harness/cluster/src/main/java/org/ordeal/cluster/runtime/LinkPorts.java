package org.ordeal.cluster.runtime;

import java.util.List;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;

/** Ports that nodes dial on each other. */
public final class LinkPorts {

  private LinkPorts() {}

  /** Ports that {@code from} dials {@code to} on; groups replicate among themselves only. */
  public static List<Port> dialled(
      SystemUnderTest system, ClusterSpec spec, PlannedNode from, PlannedNode to) {
    if (from.equals(to) || to.kind() == NodeKind.CLIENT) {
      return List.of();
    }
    boolean foreign =
        from.kind() == NodeKind.BROKER
            && to.kind() == NodeKind.BROKER
            && !from.group().equals(to.group());
    return system.ports(spec, to).stream()
        .filter(port -> port.dialledBy().contains(from.kind()))
        .filter(port -> !foreign || port.dialledBy().contains(NodeKind.CLIENT))
        .toList();
  }
}
