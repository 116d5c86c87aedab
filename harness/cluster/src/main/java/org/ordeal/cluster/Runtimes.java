package org.ordeal.cluster;

import java.util.List;
import java.util.ServiceLoader;
import org.ordeal.model.failure.UsageException;

/** The runtimes that this class path offers. */
public final class Runtimes {

  private Runtimes() {}

  public static List<ClusterRuntime> all() {
    return ServiceLoader.load(ClusterRuntime.class).stream()
        .map(ServiceLoader.Provider::get)
        .toList();
  }

  /**
   * Returns the runtime of that name.
   *
   * @throws UsageException where there is none
   */
  public static ClusterRuntime named(String name) {
    return UsageException.named("runtime", name, all(), ClusterRuntime::name);
  }
}
