package org.ordeal.cluster;

import org.jspecify.annotations.Nullable;

/**
 * Preparations of a cluster that some faults need before its nodes start.
 *
 * @param disks the fault disks under every broker's store; null for none
 * @param clocks whether each broker and NameServer gets a wall clock of its own
 * @param upgrade what brokers and NameServers can be restarted with; null for nothing else
 * @param upgraded the cluster whose files the nodes get with that system; null for their own
 * @param upgradeFirst whether the brokers begin with that system, and change to their own later
 * @param direct whether nodes may dial each other without proxies, so that a latency is the
 *     broker's own. Only processes can
 * @param logStart a position in the first file of each commit log; 0 for a new log
 */
public record Provisions(
    @Nullable StoreDisks disks,
    boolean clocks,
    @Nullable SystemUnderTest upgrade,
    @Nullable ClusterSpec upgraded,
    boolean upgradeFirst,
    boolean direct,
    long logStart) {

  /** Makes provisions with a proxy on every link. */
  public Provisions(
      @Nullable StoreDisks disks,
      boolean clocks,
      @Nullable SystemUnderTest upgrade,
      @Nullable ClusterSpec upgraded,
      boolean upgradeFirst) {
    this(disks, clocks, upgrade, upgraded, upgradeFirst, false, 0);
  }

  /** Makes provisions for nodes that keep their files. */
  public Provisions(@Nullable StoreDisks disks, boolean clocks, @Nullable SystemUnderTest upgrade) {
    this(disks, clocks, upgrade, null, false);
  }

  /** Nodes use the machine's disk and clock, and keep their version. */
  public static final Provisions NONE = new Provisions(null, false, null);
}
