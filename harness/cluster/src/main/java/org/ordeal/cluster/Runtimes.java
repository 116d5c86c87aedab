package org.ordeal.cluster;

import java.util.List;
import java.util.ServiceLoader;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec.Servers;

/** The runtimes that this class path offers. */
public final class Runtimes {

  /** The system property that is true in a JVM that simulates. */
  public static final String SIMULATING = "ordeal.simulating";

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

  /** Returns the runtime that starts nodes beside the caller: processes, unless it is simulated. */
  public static ClusterRuntime local() {
    return named(simulating() ? Servers.SIMULATION : "process");
  }

  /** Returns whether the caller runs inside a simulation. */
  public static boolean simulating() {
    return Boolean.getBoolean(SIMULATING);
  }
}
