package org.ordeal.faults.storage;

import java.nio.file.FileSystems;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.PatternSyntaxException;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.faults.Target;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.history.NodeKind;

/** Common part of all faults of storage: they hit brokers, by selector. */
abstract class DiskFault implements Fault {
  @Override
  public List<Target> targets() {
    return Selection.targets(NodeKind.BROKER);
  }

  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.DISK, FaultRequirement.PROCESS);
  }

  @Override
  public Optional<String> refusal(List<PlannedNode> members, String target) {
    if (targets().stream().noneMatch(known -> known.name().equals(target))) {
      return Optional.of(Selection.unknown(target, targets()));
    }
    return Selection.refusal(members, target);
  }

  @Override
  public List<String> choose(List<PlannedNode> members, String target, RandomGenerator random) {
    return Selection.choose(members, target, random);
  }

  /** Beside what every attribute refuses, a {@code path} that is no glob, before anything runs. */
  @Override
  public Map<String, Object> complete(Map<String, Object> given) {
    Map<String, Object> complete = Fault.super.complete(given);
    if (complete.get("path") instanceof String glob) {
      try {
        FileSystems.getDefault().getPathMatcher("glob:" + glob);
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
