package org.ordeal.faults.storage;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.PatternSyntaxException;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.DescribedFault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.PathGlob;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.NodeKind;

/** Common part of all faults of storage: they hit brokers, by selector. */
abstract class DiskFault extends DescribedFault {

  DiskFault(String name, String description, FaultTraits traits, Attribute... attributes) {
    super(name, description, traits, attributes);
  }

  @Override
  public List<TargetOption> options() {
    return Selection.options(NodeKind.BROKER);
  }

  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.DISK, FaultRequirement.PROCESS);
  }

  /** Beside what every attribute refuses, a {@code path} that is no glob, before anything runs. */
  @Override
  public Map<String, Object> complete(Map<String, Object> given) {
    Map<String, Object> complete = super.complete(given);
    if (complete.get("path") instanceof String glob) {
      try {
        PathGlob.matcher(glob);
      } catch (PatternSyntaxException e) {
        throw new IllegalArgumentException(
            "The attribute path must be a glob such as '**/commitlog/*', not '%s': %s."
                .formatted(glob, e.getDescription()),
            e);
      }
      if (glob.isEmpty()) {
        throw new IllegalArgumentException(
            "The attribute path is empty: it would match no file; leave it out, or give a glob such"
                + " as '**/commitlog/*'.");
      }
    }
    return complete;
  }

  /**
   * Returns the nodes for which a fault lacks evidence. A disk shows a fault only when it has work,
   * and it gets none once the fault has stopped a majority of its group.
   *
   * @param hit the nodes whose disks held back or failed an operation
   */
  static List<String> spared(FaultEnvironment environment, List<String> nodes, Set<String> hit) {
    Map<String, Integer> lead = new HashMap<>();
    for (TargetNode node : environment.targets()) {
      lead.merge(node.member().group(), hit.contains(node.name()) ? 1 : -1, Integer::sum);
    }
    return nodes.stream()
        .filter(node -> !hit.contains(node))
        .filter(node -> lead.getOrDefault(environment.target(node).member().group(), 0) <= 0)
        .toList();
  }

  static DiskControl disks(FaultEnvironment environment) throws FaultException {
    return environment
        .disks()
        .orElseThrow(
            () ->
                new FaultException(
                    "The cluster has no fault disks: start it with them, on a machine that has"
                        + " FUSE."));
  }
}
