package org.ordeal.runner.run;

import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.StoreDisks;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.faults.disk.WriteBackPolicy;
import org.ordeal.history.RunInfo;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.RunRequest;

/** Makes {@code run.json}: what was run, on what, with which promise at stake. */
public final class RunDescription {

  private RunDescription() {}

  static RunInfo of(
      RunPlan plan, SystemUnderTest system, @Nullable SystemUnderTest upgrade, Instant startedAt) {
    RunRequest request = plan.request();
    Map<String, Object> options = new TreeMap<>();
    options.put("nodes", (long) plan.spec().nodes());
    options.put("groups", (long) plan.spec().groups());
    options.put("nameservers", (long) plan.spec().nameServers());
    options.put("clients", (long) plan.spec().clients());
    options.put("rate", plan.ratePerSecond());
    options.putAll(request.shape().options());
    options.put("timeMillis", plan.schedule().durationMillis());
    options.put("faults", request.faults().stream().map(Object::toString).toList());
    options.put("require", request.require().label());
    options.put("recoveryMillis", request.recovery().toMillis());
    options.put("properties", new TreeMap<>(request.properties()));
    options.put("brokerSettings", new TreeMap<>(system.settings(plan.spec())));
    options.put("unknownProperties", GivenProperties.unknown(request.properties()));
    options.put("promiseKeeps", plan.promise().keeps());
    options.put("mayLoseTo", List.copyOf(new TreeSet<>(plan.promise().losesTo())));
    if (upgrade != null) {
      options.put("upgradeTo", upgrade.name());
      options.put("upgradeDigest", upgrade.digest());
    }
    StoreDisks disks = plan.disks();
    options.put("faultDisks", disks != null);
    if (disks != null) {
      WriteBackPolicy writeBack = disks.writeBack();
      options.put("diskMetadata", writeBack.metadata().label());
      options.put("diskDataAgeMillis", writeBack.dataAgeMillis());
      options.put("diskMetadataAgeMillis", writeBack.metadataAgeMillis());
      options.put("diskLinks", disks.linked());
    }
    return new RunInfo(
        request.command(),
        version(),
        Runtime.version().toString(),
        plan.workload().name(),
        system.name(),
        system.digest(),
        request.topology().label(),
        request.flush().label(),
        request.runtime(),
        request.seed(),
        plan.promise().sentence(),
        startedAt.toString(),
        machine(),
        options);
  }

  /**
   * The same description with the rate that a warm-up gave the load.
   *
   * @param carried operations a second that the cluster carried while it was warmed up
   * @param rate operations a second of the load
   */
  static RunInfo measured(RunInfo info, long carried, long rate) {
    Map<String, Object> options = new TreeMap<>(info.options());
    options.put("rate", rate);
    options.put("carriedPerSecond", carried);
    return new RunInfo(
        info.command(),
        info.ordealVersion(),
        info.javaVersion(),
        info.workload(),
        info.system(),
        info.systemDigest(),
        info.topology(),
        info.flush(),
        info.runtime(),
        info.seed(),
        info.promise(),
        info.startedAt(),
        info.machine(),
        options);
  }

  /** Version of Ordeal, from the jar's manifest, or {@code development}. */
  public static String version() {
    String version = RunDescription.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  /** Processors, memory and kernel of this machine, by name. */
  public static Map<String, String> machine() {
    Map<String, String> machine = new TreeMap<>();
    machine.put("process", Long.toString(ProcessHandle.current().pid()));
    machine.put("processors", Integer.toString(Runtime.getRuntime().availableProcessors()));
    machine.put(
        "system",
        System.getProperty("os.name")
            + " "
            + System.getProperty("os.version")
            + " "
            + System.getProperty("os.arch"));
    if (ManagementFactory.getOperatingSystemMXBean()
        instanceof com.sun.management.OperatingSystemMXBean os) {
      machine.put("memoryMiB", Long.toString(os.getTotalMemorySize() >> 20));
    }
    return machine;
  }
}
