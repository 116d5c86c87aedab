package org.ordeal.cluster.runtime;

import eu.rekawek.toxiproxy.Proxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.cluster.StoreDisks;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.DiskOptions.DurabilityTarget;
import org.ordeal.faults.disk.daemon.DiskDaemon;
import org.ordeal.faults.disk.daemon.DiskSelfTest;
import org.ordeal.faults.disk.daemon.StaleMounts;
import org.ordeal.faults.disk.daemon.StaleMounts.OwnMount;
import org.ordeal.faults.disk.daemon.StaleMounts.StaleMount;
import org.ordeal.faults.disk.server.DiskMount;
import org.ordeal.faults.disk.server.LocalDisks;
import org.ordeal.faults.storage.DiskLinks;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;

/**
 * The fault disks under the brokers of one cluster: one daemon serves them all, so that one cut
 * over several is one instant. A disk is named after its broker and mounted on the broker's store;
 * what is durable lies beside it, in {@value #BACKING}. Thread-safe.
 *
 * <p>To be mounted before any broker starts: the canary cuts the power of each.
 *
 * @param daemonPid empty in a simulation
 */
public record Disks(
    DiskControl control,
    OptionalLong daemonPid,
    @Nullable DiskLinks links,
    List<DiskSelfTest> selfTests) {

  /** The directory beside a store that holds what is durable. */
  static final String BACKING = "disk";

  /**
   * Unmounts the disks whose daemons were killed, and says so. What is durable stays where it is;
   * beside it such a daemon leaves copies that nobody reads any more, and those are deleted.
   */
  public static void sweep(Consumer<String> progress) {
    for (StaleMount removal : StaleMounts.removeStale()) {
      progress.accept(removal.message());
      Path store = removal.mount().mountPoint();
      if (removal.unmounted() && isOurs(removal.mount())) {
        deleteCopies(store);
      }
    }
  }

  /** Returns whether a mount has the layout of {@link #mount}; only then is its backing known. */
  private static boolean isOurs(OwnMount mount) {
    Path store = mount.mountPoint();
    return store.endsWith(Path.of(mount.disk(), "store"))
        && Files.isDirectory(store.resolveSibling(BACKING), LinkOption.NOFOLLOW_LINKS);
  }

  /** Deletes files without a name and snapshots of a disk that is not mounted. */
  private static void deleteCopies(Path store) {
    for (String what : List.of("orphans", "snapshots")) {
      FileTree.discard(store.resolveSibling("." + BACKING + "." + what));
    }
  }

  /**
   * Starts the daemon, mounts a disk under the store of each broker and has the canary prove it.
   *
   * @param launch of a cluster whose brokers have not been started
   * @param stores where each node's store is, as this machine sees it
   * @param teardown takes the steps that unmount the disks
   * @return null if the launch asks for no disks
   * @throws EnvironmentException where this machine cannot mount
   */
  public static @Nullable Disks mount(
      Launch launch, Function<PlannedNode, Path> stores, Teardown teardown) {
    StoreDisks wanted = launch.provisions().disks();
    if (wanted == null) {
      return null;
    }
    List<PlannedNode> brokers = launch.spec().members(NodeKind.BROKER);
    teardown.add(() -> brokers.stream().map(stores).forEach(Disks::settle));
    try {
      // The links must outlive the daemon: what it still writes goes over them.
      DiskLinks links = wanted.linked() ? DiskLinks.open() : null;
      if (links != null) {
        teardown.add(links::close);
      }
      DiskDaemon daemon =
          DiskDaemon.start(
              launch.directory().toAbsolutePath().normalize().resolve("nodes/disks"),
              launch.spec().jvms() == JvmProfile.LIGHT_LOAD);
      teardown.add(daemon::close);
      List<DiskSelfTest> selfTests =
          create(launch, wanted, stores, daemon.control(), links, UnaryOperator.identity());
      return new Disks(daemon.control(), OptionalLong.of(daemon.process().pid()), links, selfTests);
    } catch (DiskException e) {
      throw new EnvironmentException(
          "The fault disks of this run could not be mounted (ORDEAL_FUSE=off leaves them out, and the flush mode untested): "
              + e.getMessage(),
          e);
    }
  }

  /** Does as {@link #mount}, with disks that this JVM serves to the nodes that it simulates. */
  public static @Nullable Disks simulate(
      Launch launch,
      Function<PlannedNode, Path> stores,
      DiskMount.Mounter mounter,
      Teardown teardown)
      throws DiskException {
    StoreDisks wanted = launch.provisions().disks();
    if (wanted == null) {
      return null;
    }
    List<Path> mountPoints = launch.spec().members(NodeKind.BROKER).stream().map(stores).toList();
    // Unmounted, a store has the same files as its backing directory.
    teardown.add(
        () -> mountPoints.forEach(store -> FileTree.discard(store.resolveSibling(BACKING))));
    DiskControl control = LocalDisks.mountedBy(mounter);
    teardown.add(
        () -> {
          try {
            control.shutdown();
          } catch (DiskException e) {
            throw new UncheckedIOException(e);
          }
        });
    List<DiskSelfTest> selfTests =
        create(launch, wanted, stores, control, null, DiskOptions::withoutHostSync);
    return new Disks(control, OptionalLong.empty(), null, selfTests);
  }

  /** Creates a disk for each broker, and returns what the self-test has seen on them. */
  private static List<DiskSelfTest> create(
      Launch launch,
      StoreDisks wanted,
      Function<PlannedNode, Path> stores,
      DiskControl control,
      @Nullable DiskLinks links,
      UnaryOperator<DiskOptions> adapt)
      throws DiskException {
    List<PlannedNode> brokers = launch.spec().members(NodeKind.BROKER);
    for (PlannedNode broker : brokers) {
      Path store = stores.apply(broker);
      Path dates =
          new RunDirectory(launch.directory().toAbsolutePath()).durabilityLog(broker.name());
      Documents.saveText(dates, ""); // The daemon has no umask: its file would be open to all.
      DiskOptions options =
          DiskOptions.of(broker.name(), store.resolveSibling(BACKING), store)
              .with(wanted.writeBack(), new DurabilityTarget(dates, launch.originNanos()));
      if (links == null) {
        control.create(adapt.apply(options));
      } else {
        links.create(control, options);
      }
    }
    List<String> names = brokers.stream().map(PlannedNode::name).toList();
    return List.copyOf(DiskSelfTest.prove(control, names));
  }

  /** Returns the requirements of faults that these disks meet. */
  public Set<FaultRequirement> needs() {
    return links == null
        ? EnumSet.of(FaultRequirement.DISK)
        : EnumSet.of(FaultRequirement.DISK, FaultRequirement.DISK_LINK);
  }

  /** Returns the proxy in front of the storage of a node's disk; empty if there is none. */
  public Optional<Proxy> link(String node) {
    return links == null ? Optional.empty() : links.proxy(node);
  }

  /**
   * Puts the durable files in the place of a disk that was unmounted, so that a run's directory
   * reads alike with disks and without.
   */
  private static void settle(Path store) {
    Path backing = store.resolveSibling(BACKING);
    try {
      if (Files.isDirectory(backing) && Files.deleteIfExists(store)) {
        Files.move(backing, store);
        // There are some only if the daemon was killed.
        deleteCopies(store);
      }
    } catch (IOException e) {
      // Still mounted, or not empty: then the durable files stay where they are.
    }
  }
}
