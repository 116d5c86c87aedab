package org.ordeal.runner.plan;

import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.StoreDisks;
import org.ordeal.faults.DiskSetup;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.disk.WriteBackPolicy;
import org.ordeal.faults.process.RestartFault;
import org.ordeal.faults.process.UpgradeFault;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.SpecFile;

/**
 * The requirements of a schedule's faults on the cluster, as the faults declare them.
 *
 * @param requirements each with the name of the first fault that has it
 * @param disks the fault disks under every broker's store; null for none
 * @param durableSetup whether the disks are written back before the load begins
 * @param upgradeTo the system that nodes change to or from; empty where none does
 */
public record FaultNeeds(
    Map<FaultRequirement, String> requirements,
    @Nullable StoreDisks disks,
    boolean durableSetup,
    Optional<String> upgradeTo) {

  /**
   * Collects the requirements of the faults.
   *
   * @throws UsageException where two of them contradict each other
   */
  static FaultNeeds of(Schedule schedule, FaultCatalogue catalogue) {
    Map<FaultRequirement, String> requirements = new EnumMap<>(FaultRequirement.class);
    Set<DiskSetup> setups = new LinkedHashSet<>();
    Set<String> systems = new LinkedHashSet<>();
    for (Schedule.Entry entry : schedule.faults()) {
      Fault fault = catalogue.named(entry.fault());
      fault.needs(entry.attributes()).forEach(need -> requirements.putIfAbsent(need, fault.name()));
      fault.diskSetup(entry.attributes()).ifPresent(setups::add);
      Object from = entry.attributes().get(RestartFault.FROM);
      if (fault.needs(entry.attributes()).contains(FaultRequirement.UPGRADE)) {
        // Else faults would test the other system, and count for this one.
        if (from != null
            && !(entry.equals(schedule.faults().getFirst()) && entry.target() == FaultTarget.ALL)) {
          throw new UsageException(
              "A restart from another system must be the first fault and hit all brokers, once: give restart:all and --rounds 1.");
        }
        Object other = from != null ? from : entry.attributes().get(UpgradeFault.TO);
        systems.add(SpecFile.systemName(String.valueOf(other)));
      }
    }
    WriteBackPolicy writeBack =
        setups.stream().map(DiskSetup::writeBack).findFirst().orElse(WriteBackPolicy.LINUX);
    if (setups.stream().anyMatch(setup -> !setup.writeBack().equals(writeBack))) {
      throw new UsageException(
          "A disk is mounted with one way to write back what is not synced, so all power losses of"
              + " a run must name the same metadata, data_age_ms and metadata_age_ms.");
    }
    if (systems.size() > 1) {
      throw new UsageException(
          "All upgrades of a run must be to the same system, not to %s."
              .formatted(String.join(" and ", systems)));
    }
    return new FaultNeeds(
        Map.copyOf(requirements),
        requirements.containsKey(FaultRequirement.DISK)
            ? new StoreDisks(writeBack, requirements.containsKey(FaultRequirement.DISK_LINK))
            : null,
        setups.stream().anyMatch(DiskSetup::durable),
        systems.stream().findFirst());
  }

  /** Returns these needs with fault disks, which record when each message becomes durable. */
  FaultNeeds withDisks() {

    return disks != null
        ? this
        : new FaultNeeds(requirements, StoreDisks.PLAIN, durableSetup, upgradeTo);
  }

  /** Returns whether a fault acts on the fault disks. */
  public boolean hasDiskFaults() {
    return requirements.containsKey(FaultRequirement.DISK);
  }
}
