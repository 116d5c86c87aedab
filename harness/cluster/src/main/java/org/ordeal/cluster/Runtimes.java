package org.ordeal.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import org.ordeal.model.failure.UsageException;

/** The runtimes that this class path offers. */
public final class Runtimes {

  private Runtimes() {}

  public static List<ClusterRuntime> all() {
    List<ClusterRuntime> runtimes = new ArrayList<>();
    ServiceLoader.load(ClusterRuntime.class).forEach(runtimes::add);
    return List.copyOf(runtimes);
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
