package org.ordeal.runner.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.assertj.core.api.ThrowingConsumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.clock.SimulatedClock;
import org.ordeal.runner.load.Fleet;
import org.ordeal.workloads.LoadDefaults;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;

/** A cluster, its clients and a check that need no process: what a run does around them is real. */
public final class FakeWorld {

  /** Flaw of the cluster. */
  public enum Flaw {
    NONE,
    LOSES_MESSAGES,
    SHOWS_MESSAGES_AFTER_A_RESTART,
    NEVER_COMES_BACK,
    NEVER_COMES_BACK_BEHIND_A_DEAD_PROXY,
    NEVER_COMES_BACK_WITH_DEAD_DISKS,
    ACKNOWLEDGES_NOTHING,
    DIES_AT_START,
    UNREADABLE_BUILD,
    CANNOT_BE_MADE_HERE,
    DRAIN_BREAKS_OFF,
    A_BROKER_ENDS_BY_ITSELF,
    CHANGES_ITS_LEADER,
    A_REPLICA_LEARNS_OF_TOPICS_LATE,
    A_DISK_KEEPS_WHAT_WAS_NOT_FORCED,
    A_LOG_IS_NOT_ON_ITS_DISK,
    NO_CANARY,
    NO_CANARY_OF_ALL_DISKS
  }

  final Set<FaultRequirement> offers = EnumSet.allOf(FaultRequirement.class);
  final RunClock clock = new SimulatedClock();
  final AtomicInteger closed = new AtomicInteger();
  final AtomicLong routedNanos = new AtomicLong();

  /** Number of requests for topics until a load began. */
  final AtomicInteger asked = new AtomicInteger();

  /** Number of requests for the roles of the brokers. */
  final AtomicInteger rolesAsked = new AtomicInteger();

  /** The disks that were written back. */
  final List<String> writtenBack = new CopyOnWriteArrayList<>();

  /** Bytes by which a replica trails its leader. */
  volatile LongSupplier lag = () -> 0;

  /** Waits in which n0 does not serve, and whether it uses a processor meanwhile. */
  final AtomicInteger waitsForStart = new AtomicInteger();

  /** The directory in which the nodes were launched. */
  volatile Path directory = Path.of("");

  /** Writes the old files of a store. The first probe is in the file log1. */
  volatile ThrowingConsumer<Path> fillStore = store -> Files.writeString(store.resolve("log0"), "");

  volatile String leader = "n0";
  volatile OptionalLong pid = OptionalLong.empty();
  volatile boolean takesBurst = true;
  volatile boolean worksInStart;

  final Flaw flaw;
  volatile boolean loadBegan;
  volatile boolean restarted;

  /** Rate of the last load. */
  volatile double ratePerSecond;

  private volatile @Nullable FakeFleet fleet;

  public FakeWorld(Flaw flaw) {
    this.flaw = flaw;
  }

  public ClusterRuntime runtime() {
    return new FakeRuntime();
  }

  SystemUnderTest system() {
    return new FakeSystem();
  }

  Fleet fleet(RunningCluster cluster) {
    FakeFleet made = new FakeFleet(this, cluster);
    fleet = made;
    return made;
  }

  /** Has the clients send some messages now. */
  void send() {
    FakeFleet sender = fleet;
    if (sender != null) {
      sender.send();
    }
  }

  static Workload workload() {
    return workload(List.of("durability"));
  }

  static Workload workload(List<String> checks) {
    return workload(checks, false);
  }

  static Workload workload(List<String> checks, boolean holdsMessages) {
    return new FakeWorkload(checks, holdsMessages);
  }

  private record FakeWorkload(List<String> checks, boolean holdsMessages) implements Workload {
    @Override
    public String name() {
      return "durability";
    }

    @Override
    public String description() {
      return "Sends.";
    }

    @Override
    public LoadDefaults defaults() {
      return new LoadDefaults(500, 1, 1, 1, 1);
    }

    @Override
    public ClientProgram program(ClientEnvironment environment) {
      throw new UnsupportedOperationException();
    }
  }

  private final class FakeRuntime implements ClusterRuntime {
    @Override
    public String name() {
      return "process";
    }

    @Override
    public String description() {
      return "fake";
    }

    @Override
    public Set<FaultRequirement> offers() {
      return offers;
    }

    @Override
    public Optional<String> missing() {
      return Optional.empty();
    }

    @Override
    public RunningCluster launch(Launch launch) throws ClusterException {
      if (flaw == Flaw.DIES_AT_START) {
        throw new ClusterException(
            "n0 ended with exit code 1 while it started. Its last log lines:\nno such option");
      }
      if (flaw == Flaw.CANNOT_BE_MADE_HERE) {
        throw new EnvironmentException("The disk self-test was interrupted.");
      }
      directory = launch.directory();
      return new FakeCluster(FakeWorld.this, launch);
    }
  }

  private final class FakeSystem implements SystemUnderTest {
    @Override
    public String name() {
      return "fake";
    }

    @Override
    public String digest() {
      if (flaw == Flaw.UNREADABLE_BUILD) {
        throw new EnvironmentException("The build cannot be read.");
      }
      return "00";
    }

    @Override
    public Optional<String> refusal(ClusterSpec spec) {
      return Optional.empty();
    }

    @Override
    public List<Port> ports(ClusterSpec spec, PlannedNode node) {
      return List.of();
    }

    @Override
    public NodeProgram program(ClusterSpec spec, PlannedNode node, Addresses addresses) {
      throw new UnsupportedOperationException();
    }
  }
}
