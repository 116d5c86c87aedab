package org.ordeal.model.failure;

/**
 * A valid request that this system, cluster or runtime cannot support: a fault that needs two
 * replicas where there is one, a topology that the system does not run. A matrix skips such a cell,
 * whereas it rejects a misspelt name.
 */
public final class ImpossibleException extends UsageException {

  public ImpossibleException(String message) {
    super(message);
  }
}
