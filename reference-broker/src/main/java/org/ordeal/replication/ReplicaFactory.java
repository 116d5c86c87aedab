package org.ordeal.replication;

import java.io.IOException;

/**
 * Opens a replica: {@link Replicas#open} in the product.
 *
 * <p>Never taken from configuration: only tests can put another replica in the place of the real
 * one.
 */
@FunctionalInterface
public interface ReplicaFactory {
  Replica open(ReplicaConfig config) throws IOException;
}
