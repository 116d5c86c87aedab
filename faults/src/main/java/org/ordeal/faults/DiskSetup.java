package org.ordeal.faults;

import org.ordeal.faults.disk.WriteBackPolicy;

/**
 * The state in which a fault wants all disks of a run.
 *
 * @param writeBack the way in which the disks are mounted
 * @param durable whether they are written back before the load begins
 */
public record DiskSetup(WriteBackPolicy writeBack, boolean durable) {}
