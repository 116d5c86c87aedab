package org.ordeal.cluster;

import org.ordeal.faults.disk.WriteBackPolicy;

/**
 * Fault disks under the stores of all brokers.
 *
 * @param writeBack what they make durable without a sync
 * @param linked whether each reaches its storage through a proxy
 */
public record StoreDisks(WriteBackPolicy writeBack, boolean linked) {

  /** Disks that write back as Linux with ext4 does, without a proxy. */
  public static final StoreDisks PLAIN = new StoreDisks(WriteBackPolicy.LINUX, false);
}
