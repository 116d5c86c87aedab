package org.ordeal.lint.deployment;

import org.ordeal.lint.container.ContainerRole;
import org.ordeal.lint.container.ImageName;

/**
 * A set of pods, a custom resource or a Compose service with its role in a cluster. Immutable.
 *
 * @param kind such as {@code StatefulSet}; {@link #SERVICE} in a Compose file
 * @param name as its {@link BrokerPods} have it, if it has any
 */
record DeclaredWorkload(
    String kind, String name, int line, ContainerRole role, ImageName image, int replicas) {

  static final String SERVICE = "service";

  boolean inCompose() {
    return kind.equals(SERVICE);
  }

  /** Returns whether messages may be stored in it. */
  boolean mayBeBroker() {
    return replicas > 0 && (role == ContainerRole.BROKER || role == ContainerRole.UNKNOWN);
  }
}
