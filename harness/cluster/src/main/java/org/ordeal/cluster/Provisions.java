package org.ordeal.cluster;

import org.jspecify.annotations.Nullable;

/**
 * Preparations of a cluster that some faults need before its nodes start.
 *
 * @param disks the fault disks under every broker's store; null for none
 * @param clocks whether each broker and NameServer gets a wall clock of its own
 * @param upgrade what brokers and NameServers can be restarted with; null for nothing else
 */
public record Provisions(
    @Nullable StoreDisks disks, boolean clocks, @Nullable SystemUnderTest upgrade) {

  /** Nodes use the machine's disk and clock, and keep their version. */
  public static final Provisions NONE = new Provisions(null, false, null);
}
