package org.ordeal.replication.api;

import java.io.IOException;

/**
 * Opens a replica: {@code Replicas.open} in the product.
 *
 * <p>Never taken from configuration: only tests can put another replica in the place of the real
 * one.
 */
@FunctionalInterface
public interface ReplicaFactory {
  Replica open(ReplicaConfig config) throws IOException;
}
