package org.ordeal.cluster.systems;

import java.util.ArrayList;
import java.util.List;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.history.NodeKind;
import org.ordeal.history.settings.HarnessSetting;

/**
 * Flags of the JVMs that nodes run on: small heaps and sparing compilers, so that a whole cluster
 * fits on a small machine. The same for every system. Only a run that measures speed has normal
 * flags.
 */
final class JvmFlags {

  /** Leaves the optimizing compiler out. */
  static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

  /**
   * Maps an ahead-of-time cache at its original address: all JVMs share its pages, and none has to
   * relocate 46 MB of pointers during an election.
   */
  static final List<String> SHARED_CACHE =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0");

  /**
   * For a JVM with the optimizing compiler whose cache was trained without it. It would keep every
   * trained method unoptimized, and a flush of Apache's timer wheel would take 1 s, not 50 ms.
   * Follows {@link #SHARED_CACHE}.
   */
  static final String OWN_PROFILES = "-XX:-AOTReplayTraining";

  /** Leaves the optimizing compiler only long loops, such as the flush of Apache's timer wheel. */
  static final List<String> LOOPS_ONLY =
      List.of(
          "-XX:Tier4InvocationThreshold=2000000",
          "-XX:Tier4CompileThreshold=2000000",
          "-XX:Tier4BackEdgeThreshold=1000000");

  private static final List<String> ALWAYS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-UsePerfData",
          "-XX:MetaspaceSize=128m", // no full collections while classes load
          "-Dfile.encoding=UTF-8",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  /**
   * The optimizing compiler waits four times as long as usual, since it would take a third of a
   * start. Apache's timer wheel needs it even when idle, and so does a measurement of speed.
   */
  private static final List<String> BROKER =
      List.of(
          "-Xmx256m",
          "-XX:MaxDirectMemorySize=512m",
          "-XX:Tier4InvocationThreshold=20000",
          "-XX:Tier4MinInvocationThreshold=2400",
          "-XX:Tier4CompileThreshold=60000");

  /** A NameServer answers few requests and hardly needs to be compiled. */
  private static final List<String> NAME_SERVER =
      List.of(
          "-Xmx" + HarnessSetting.SERVER_HEAP.value(),
          "-XX:MaxDirectMemorySize=64m",
          QUICK_COMPILER,
          "-XX:CompileThresholdScaling=8");

  /** A proxy holds several copies of each message that passes. */
  private static final List<String> PROXY =
      List.of(
          "-Xmx" + HarnessSetting.PROXY_HEAP.value(),
          "-XX:MaxDirectMemorySize=512m",
          QUICK_COMPILER);

  private static final String COLLECTOR =
      "-XX:\\+Use(Serial|Parallel|ParallelOld|ConcMarkSweep|G1|Z|Shenandoah|Epsilon)GC";
  private static final String HEAP = "-Xm[sx].*|-XX:(Max|Initial)(HeapSize|RAMPercentage)=.*";

  private JvmFlags() {}

  /** Returns the flags that every node of that kind gets, and the system's own. */
  static List<String> of(NodeKind kind, JvmProfile profile, List<String> own) {
    List<String> flags = new ArrayList<>(ALWAYS);
    flags.addAll(
        switch (kind) {
          case BROKER -> BROKER;
          case PROXY -> PROXY;
          case NAMESERVER, CONTROLLER, CLIENT -> NAME_SERVER;
        });
    flags.addAll(own);
    if (profile == JvmProfile.SPEED && (kind == NodeKind.BROKER || kind == NodeKind.PROXY)) {
      flags.removeIf(flag -> flag.matches("-XX:Tier.*|-XX:.UseSerialGC|-Xm[sx].*"));
      flags.addAll(
          List.of(
              "-XX:+UseG1GC", "-Xms2g", "-Xmx2g", "-XX:+UnlockDiagnosticVMOptions", OWN_PROFILES));
    }
    String more = System.getenv().getOrDefault("ORDEAL_%s_JAVA_OPTIONS".formatted(kind.name()), "");
    return more.isBlank()
        ? List.copyOf(flags)
        : overridden(flags, List.of(more.strip().split("\\s+")));
  }

  /**
   * Returns Ordeal's flags and then the user's, which win. A JVM refuses two collectors, and an
   * initial heap above the maximum, so the user's choice of either removes ours.
   */
  static List<String> overridden(List<String> own, List<String> users) {
    List<String> flags = new ArrayList<>(own);
    for (String kind : List.of(COLLECTOR, HEAP)) {
      if (users.stream().anyMatch(flag -> flag.matches(kind))) {
        flags.removeIf(flag -> flag.matches(kind));
      }
    }
    flags.addAll(users);
    return List.copyOf(flags);
  }
}
