package org.ordeal.explore;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClientPrograms;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Provisions;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.process.ProcessRuntime;
import org.ordeal.cluster.runtime.ServerDirectory;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.check.Ledger;
import org.ordeal.explore.check.Ledger.LedgerEntry;
import org.ordeal.explore.check.RecordedLoad;
import org.ordeal.explore.recovery.BrokerProcess;
import org.ordeal.explore.recovery.Recoverer.StoreFiles;
import org.ordeal.explore.search.Image;
import org.ordeal.explore.search.Recording;
import org.ordeal.explore.search.Search.RecordedStart;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.WriteBackPolicy;
import org.ordeal.faults.disk.crash.DiskEvent;
import org.ordeal.faults.disk.crash.DiskEvent.EventType;
import org.ordeal.faults.disk.crash.DiskRecord;
import org.ordeal.faults.disk.daemon.DiskDaemon;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.PrivateDirectory;

/**
 * The cluster, the fault disks and the scratch directory of one exploration. For use by one thread
 * at a time.
 */
final class ExplorationFixture implements RecordedLoad.RecordedDisk, AutoCloseable {

  private static final String LOAD = "load";
  private static final String SCRATCH = "ordeal-explore-";
  private static final int MARK_ATTEMPTS = 5;
  private static final Path MEMORY = Path.of("/dev/shm");
  private static final long MIN_MEMORY_BYTES = 512L << 20;

  /**
   * An acknowledgement is marked a moment after it came. A sync that the broker began in between
   * must not end before the mark, or an early acknowledgement would look correct.
   */
  private static final Duration SYNC_TIME = Duration.ofMillis(8);

  private static final DiskToxic SLOW_SYNCS = DiskToxic.slowFsync("slow", Duration.ofMillis(50));

  private final SystemUnderTest system;
  private final ClusterSpec spec;
  private final MetadataMode metadata;
  private final PrivateDirectory files;
  private final Path directory;
  private final Path scratch;
  private @Nullable DiskDaemon daemon;
  private @Nullable RunningCluster cluster;
  private int recoveries;

  ExplorationFixture(SystemUnderTest system, ClusterSpec spec, MetadataMode metadata, Path results)
      throws IOException {
    this.system = system;
    this.spec = spec;
    this.metadata = metadata;
    this.files = ServerDirectory.open(results, spec.brokerProperties());
    this.directory = files.path();
    boolean roomy = Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() > MIN_MEMORY_BYTES;
    if (roomy) {
      sweep();
    }
    this.scratch =
        Files.createTempDirectory(
            roomy ? MEMORY : directory, SCRATCH + ProcessHandle.current().pid() + "-");
  }

  /** Deletes the images that killed explorations have left in memory. */
  private static void sweep() {
    try (DirectoryStream<Path> others = Files.newDirectoryStream(MEMORY, SCRATCH + "[0-9]*-*")) {
      for (Path other : others) {
        long pid = Long.parseLong(String.valueOf(other.getFileName()).split("-", -1)[2]);
        if (Files.isWritable(other) && ProcessHandle.of(pid).isEmpty()) {
          FileTree.delete(other);
        }
      }
    } catch (IOException | NumberFormatException notOurs) {
      // They stay.
    }
  }

  /** Returns a directory for files that nobody needs afterwards; in memory if there is room. */
  Path scratch() {
    return scratch;
  }

  /** Returns the file for the record of the load. It reaches the results unless it has a secret. */
  Path record() {
    return directory.resolve(Exploration.RECORD);
  }

  /** Returns the file for the output of the helper JVM, which may quote the broker's settings. */
  Path helperLog() {
    return directory.resolve("nodes/helper.log");
  }

  /**
   * Starts the cluster, and returns its broker.
   *
   * @param record takes the record of the broker's disk; null to run without a fault disk
   */
  ClusterNode launch(@Nullable Path record)
      throws IOException, ClusterException, InterruptedException {
    String name = NodeKind.BROKER.node(0);
    Path store =
        record == null
            ? Files.createDirectory(scratch.resolve("empty"))
            : mount(LOAD, _ -> {}, record);
    Path node = Files.createDirectories(directory.resolve("nodes").resolve(name));
    Files.createSymbolicLink(node.resolve("store"), store);
    cluster =
        new ProcessRuntime()
            .launch(
                new Launch(
                    system,
                    spec,
                    ClientPrograms.ofTheUser(),
                    directory,
                    System.nanoTime(),
                    Provisions.NONE,
                    _ -> {}));
    return cluster.node(name);
  }

  /** Mounts a disk with a store on it, begins its record, and returns the mount point. */
  private Path mount(String disk, StoreFiles store, Path record) throws IOException {
    Path backing = Files.createDirectories(scratch.resolve(disk + "-durable"));
    Path mountPoint = Files.createDirectories(directory.resolve("nodes/disks").resolve(disk));
    store.writeTo(backing);
    // A disk that writes nothing back by itself permits every image of one that does.
    DiskOptions options =
        DiskOptions.of(disk, backing, mountPoint)
            .withWriteBack(new WriteBackPolicy(metadata, -1, -1));
    onDisks(
        disks -> {
          disks.create(options);
          disks.record(disk, record);
        });
    return mountPoint;
  }

  private interface DiskAction {
    void on(DiskControl disks) throws DiskException;
  }

  private void onDisks(DiskAction action) throws IOException {
    try {
      if (daemon == null) {
        daemon = DiskDaemon.start(directory.resolve("nodes/disks"), true);
      }
      action.on(daemon.control());
    } catch (DiskException e) {
      throw e.getCause() instanceof InterruptedException
          ? new ClosedByInterruptException()
          : new IOException(e.getMessage(), e);
    }
  }

  /** Runs the load on the recorded broker, and ends the record. */
  List<RecordedLoad.Call> load(ClusterNode broker, Duration length, long seed)
      throws IOException, InterruptedException {
    onDisks(disks -> disks.addToxic(LOAD, DiskToxic.slowFsync("sync-time", SYNC_TIME)));
    List<RecordedLoad.Call> calls =
        new RecordedLoad(broker.address().orElseThrow(), this).run(length, seed);
    onDisks(disks -> disks.endRecord(LOAD));
    return calls;
  }

  @Override
  public void slowSyncs(boolean slow) throws IOException {
    onDisks(
        slow
            ? disks -> disks.addToxic(LOAD, SLOW_SYNCS)
            : disks -> disks.removeToxic(LOAD, SLOW_SYNCS.name()));
  }

  /** On a busy machine the disk may give up waiting for the kernel; a later mark is as true. */
  @Override
  public void mark(String label) throws IOException {
    for (int attempt = 1; true; attempt++) {
      try {
        onDisks(disks -> disks.mark(LOAD, label));
        return;
      } catch (IOException e) {
        if (attempt == MARK_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /** Places the calls of a load in its record. */
  static Ledger ledger(List<RecordedLoad.Call> calls, List<DiskEvent> events) {
    Map<String, Integer> marks = new HashMap<>();
    for (int event = 0; event < events.size(); event++) {
      if (events.get(event).kind() == EventType.MARK) {
        marks.put(events.get(event).detail(), event + 1);
      }
    }
    List<LedgerEntry> entries = new ArrayList<>();
    for (RecordedLoad.Call call : calls) {
      int invoked = 0;
      while (invoked < events.size() && events.get(invoked).nanos() - call.invokedNanos() < 0) {
        invoked++;
      }
      int acknowledged = marks.getOrDefault(call.mark(), Ledger.NEVER);
      entries.add(
          new LedgerEntry(call.request(), call.receipt(), invoked, acknowledged, call.millis()));
    }
    return new Ledger(entries, Set.of());
  }

  /** Records the start of the broker on an image. */
  RecordedStart recordRecovery(BrokerProcess process, Image first)
      throws IOException, InterruptedException {
    String disk = "recovery-" + ++recoveries;
    Path file = scratch.resolve(disk + ".record");
    ImageResult outcome =
        process.recover(
            mount(disk, first, file),
            first.moment(),
            () -> onDisks(disks -> disks.endRecord(disk)));
    onDisks(disks -> disks.unmount(disk));
    FileTree.delete(scratch.resolve(disk + "-durable"));
    Recording recording =
        outcome.passed() ? new Recording(DiskRecord.read(file), system.layout(), first) : null;
    Files.delete(file);
    return new RecordedStart(outcome, recording);
  }

  @Override
  public void close() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
    if (daemon != null) {
      daemon.close();
    }
    Files.deleteIfExists(
        directory.resolve("nodes").resolve(NodeKind.BROKER.node(0)).resolve("store"));
    FileTree.delete(scratch);
    try (files) {
      RecordSecrets.deleteIfSecret(record(), Secrets.of(spec.brokerProperties()));
      files.publishAll();
    }
  }
}
