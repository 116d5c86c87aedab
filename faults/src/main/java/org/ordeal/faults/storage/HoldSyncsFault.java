package org.ordeal.faults.storage;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.HoldFault;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.FileClass;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;

/**
 * {@code hold-syncs}: syncs wait, or fail without dropping data. Unlike {@code disk-stall} it has
 * taken effect even if no sync came, since a broker that does not sync is what it looks for.
 */
public final class HoldSyncsFault extends HoldFault {
  public static final String NAME = "hold-syncs";

  public HoldSyncsFault() {
    super(
        NAME,
        "holds the syncs of brokers, while a client tests what is still acknowledged",
        FaultTraits.of(Trait.STALLS_SYNCS)
            .worded("The syncs of {nodes} were made to {mode} {during} (requests: {requests})."),
        0);
  }

  @Override
  public List<TargetOption> options() {
    return List.of(
        new TargetOption(
            FaultTarget.LEADER, "the leader of every group, and the given number of followers"),
        new TargetOption(FaultTarget.FOLLOWER, "followers of every group, at least one", true));
  }

  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.DISK, FaultRequirement.PROCESS);
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new HeldSyncs(environment, aimed(request, followers(environment, request))).activated();
  }

  private static final class HeldSyncs extends WitnessedInjection {
    private final DiskControl disks = DiskFault.disks(environment);
    private final String name = NAME + "-" + request.id();
    private final List<String> held = new ArrayList<>();

    HeldSyncs(FaultEnvironment environment, InjectionRequest request) throws FaultException {
      super(environment, request);
    }

    @Override
    protected void activate() throws DiskException {
      // Other files are spared: a RocksDB would stay read-only after a failed sync.
      String commitLog = environment.layout().globs().getOrDefault(FileClass.COMMIT_LOG, "**");
      DiskToxic toxic =
          fails(attributes())
              ? DiskToxic.persistentSyncError(name).onPath(commitLog)
              : DiskToxic.hang(name).onOperations("fsync");
      try {
        for (String node : nodes()) {
          disks.addToxic(node, toxic);
          held.add(node);
        }
      } catch (DiskException refused) {
        release();
        throw refused;
      }
      tookEffect(true);
    }

    private void release() throws DiskException {
      for (String node : List.copyOf(held)) {
        long waiting = disks.evidence(node, name).waiting();
        long failed = disks.removeToxic(node, name).failed().getOrDefault("fsync", 0L);
        held.remove(node);
        if (fails(attributes()) && failed == 0) {
          log.add(node, "no sync of its commit log came; the log may have another path");
        } else {
          log.add(
              node,
              "no sync passed: %d waited, %d failed".formatted(waiting, failed),
              Fact.SYNCS_HELD);
        }
      }
    }

    /** A broker is right to stop after a failed sync; an operator then restarts it. */
    @Override
    protected void undo() throws FaultException, DiskException, InterruptedException {
      release();
      Downtime outage = new Downtime(environment, request.id(), hit, log);
      // The first node is a leader, if one was hit.
      if (fails(attributes()) && outage.hasStopped(nodes().getFirst())) {
        outage.restart("a disk that works");
      }
    }
  }
}
