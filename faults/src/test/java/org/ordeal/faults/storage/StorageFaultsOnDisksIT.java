package org.ordeal.faults.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.faults.Fault;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.disk.DaemonOrSkip;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.daemon.DiskDaemon;
import org.ordeal.faults.process.KillFault;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.FaultTarget;

/**
 * Each fault of storage on a real mount: that it does what it says, that its evidence tells it, and
 * that where it had nothing to hit it does not claim to have taken.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StorageFaultsOnDisksIT {
  private static final int PAGE = 4096;
  private static final int SECTOR = 512;
  private static final String LOG = "commitlog/00000000000000000000";

  @TempDir private static Path log;
  private static DiskDaemon daemon;

  @TempDir private Path directory;
  private DiskWorld world;

  @BeforeAll
  static void startDaemon() throws IOException {
    daemon = DaemonOrSkip.start(log);
  }

  @AfterAll
  static void stopDaemon() {
    if (daemon != null) {
      daemon.close();
    }
  }

  @BeforeEach
  void mount() throws IOException {
    world = new DiskWorld(daemon.control(), directory);
    for (String node : List.of("n0", "n1")) {
      Files.createDirectory(world.of(node).resolve("commitlog"));
      write(world.of(node).resolve(LOG), filled('a', 2 * PAGE), true);
      write(world.of(node).resolve("topics.json"), filled('t', 100), true);
    }
  }

  @AfterEach
  void unmount() throws IOException {
    if (world != null) {
      world.close();
    }
  }

  private Injection inject(Fault fault, Map<String, Object> attributes) throws Exception {
    return fault.inject(
        world,
        new InjectionRequest("f1", FaultTarget.ONE, List.of("n0"), attributes, 42, List.of(), 0));
  }

  @Test
  void shouldLeaveADiskNearlyFullAndTakeRefusalsAsEvidence() throws Exception {
    Injection nearlyFull = inject(new DiskNearlyFullFault(), Map.of());
    write(world.of("n0").resolve("more"), filled('m', PAGE), true);
    assertThat(world.refusesWrites("n1")).isEmpty();
    nearlyFull.heal();

    assertThat(nearlyFull.tookEffect()).isTrue();
    assertThat(words(nearlyFull))
        .containsExactly("refuses writes: disk full", "accepts writes again");
  }

  @Test
  void shouldHaveNoEvidenceOfANearlyFullDiskThatTheBrokerIgnores() throws Exception {
    world.guardsDisks = false;
    Injection nearlyFull = inject(new DiskNearlyFullFault(), Map.of("wait_ms", 1));
    nearlyFull.heal();

    assertThat(nearlyFull.tookEffect()).isFalse();
  }

  @Test
  void shouldDeclareAHoldOnlyIfNoSyncCanPass() throws Exception {
    assertThat(holds(inject(new DiskStallFault(), Map.of()))).isTrue();
    assertThat(holds(inject(new DiskStallFault(), Map.of("latency_ms", 5)))).isFalse();
    assertThat(holds(inject(new DiskStallFault(), Map.of("operation", "read")))).isFalse();
    assertThat(holds(inject(new DiskStallFault(), Map.of("path", "config/**")))).isFalse();
    assertThat(holds(inject(new DiskErrorFault(), Map.of("after", "nothing")))).isTrue();
    assertThat(holds(inject(new DiskErrorFault(), Map.of("after", "nothing", "count", 1))))
        .isFalse();
  }

  @Test
  void shouldDeclareFailingSyncsAHoldOnceOneOfTheCommitLogFailed() throws Exception {
    InjectionRequest request =
        new InjectionRequest(
            "f1", FaultTarget.LEADER, List.of(), Map.of("mode", "fail"), 1, List.of(), 0);
    assertThat(holds(new HoldSyncsFault().inject(world, request))).isFalse();

    Injection hold = new HoldSyncsFault().inject(world, request);
    write(world.of("n0").resolve("topics.json"), filled('u', 100), true);
    assertThatThrownBy(() -> write(world.of("n0").resolve(LOG), filled('b', PAGE), true))
        .isInstanceOf(IOException.class);
    assertThat(holds(hold)).isTrue();
    assertThat(world.target("n0").done).isEmpty();
  }

  private static boolean holds(Injection injection) throws Exception {
    injection.heal();
    return injection.evidence().stream().anyMatch(seen -> seen.fact() == Fact.SYNCS_HELD);
  }

  private static byte[] filled(char with, int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) with);
    return bytes;
  }

  private static void write(Path file, byte[] bytes, boolean force) throws IOException {
    write(file, bytes, 0, force);
  }

  private static void write(Path file, byte[] bytes, long at, boolean force) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(bytes), at);
      if (force) {
        channel.force(true);
      }
    }
  }

  private static List<String> words(Injection injection) {
    return injection.evidence().stream().map(Evidence::observation).toList();
  }

  private byte[] log(String node) throws IOException {
    return Files.readAllBytes(world.of(node).resolve(LOG));
  }

  /** Asserts that another node's disk, and files that the fault was not aimed at, are unchanged. */
  private void nothingElseChanged() throws IOException {
    assertThat(log("n1")).isEqualTo(filled('a', 2 * PAGE));
    assertThat(world.target("n1").done).isEmpty();
    for (String node : List.of("n0", "n1")) {
      assertThat(Files.readAllBytes(world.of(node).resolve("topics.json")))
          .isEqualTo(filled('t', 100));
    }
  }

  // ---- damage at rest ----

  /**
   * Injects a fault at an operation of a real process, which replaces a file of {@code config}
   * again and again: by version 1, 2, and so on. It begins when the trap is set.
   */
  private Injection injectUnderWriter(Fault fault, Map<String, Object> attributes)
      throws Exception {
    Path config = Files.createDirectory(world.of("n0").resolve("config"));
    daemon.control().sync("n0");
    String script =
        "read go; for i in 1 2 3; do echo x >>../noise; echo $i >tmp; sync tmp; mv tmp file; sync .; done";
    Process writer = new ProcessBuilder("sh", "-c", script).directory(config.toFile()).start();
    Runnable kill =
        () -> {
          List<ProcessHandle> children = writer.descendants().toList();
          writer.destroyForcibly().onExit().join();
          children.forEach(ProcessHandle::destroyForcibly);
          await()
              .until(() -> children.stream().allMatch(child -> child.info().command().isEmpty()));
        };
    world.target("n0").inItsLastMoment(kill);
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<Injection> injection = thread.submit(() -> inject(fault, attributes));
      await().until(() -> injection.isDone() || !daemon.control().disk("n0").toxics().isEmpty());
      writer.getOutputStream().close();
      return injection.get();
    } finally {
      kill.run();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "kill, create, 2, before, 1, -",
    "kill, create, 2, after, 1, ''",
    "kill, write, 2, before, 1, ''",
    "kill, write, 2, after, 1, 2",
    "kill, rename, 2, before, 1, 2",
    "kill, rename, 2, after, 2, -",
    "power-loss, fsync, 3, before, 1, -",
    "power-loss, fsync, 3, after, 1, 2",
    "power-loss, rename, 2, after, 1, 2",
    "power-loss, fsync, 4, after, 2, -"
  })
  void shouldCrashExactlyAtAnOperation(
      String name, String operation, int nth, String moment, String file, String tmp)
      throws Exception {
    Injection injection =
        injectUnderWriter(
            name.equals("kill") ? new KillFault() : new PowerLossFault(),
            Map.of("operation", operation, "files", "config", "nth", nth, "moment", moment));
    injection.heal();

    Path config = world.of("n0").resolve("config");
    assertThat(Files.readString(config.resolve("file")).strip()).isEqualTo(file);
    assertThat(
            Files.exists(config.resolve("tmp"))
                ? Files.readString(config.resolve("tmp")).strip()
                : "-")
        .isEqualTo(tmp);
    assertThat(injection.tookEffect()).isTrue();
    assertThat(words(injection).getFirst())
        .startsWith(
            "its disk stopped %s %s number %d of config files: /config"
                .formatted(moment, operation, nth));
    assertThat(world.target("n0").done).containsExactly("kill", "start");
    assertThat(daemon.control().disk("n0").toxics()).isEmpty();
  }

  @Test
  void shouldDoNothingAndHaveNoEvidenceIfTheOperationNeverComes() throws Exception {
    Injection injection =
        injectUnderWriter(
            new PowerLossFault(), Map.of("operation", "write", "files", "timer", "wait_ms", 300));
    injection.heal();

    assertThat(injection.tookEffect()).isFalse();
    assertThat(words(injection)).containsExactly("write number 1 of timer files did not come");
    assertThat(world.target("n0").done).isEmpty();
  }

  @Test
  void shouldHaveNoEvidenceIfAStartEndsWithoutTheOperation() throws Exception {
    Injection injection = inject(new KillFault(), Map.of("operation", "rename", "during", "start"));
    injection.heal();

    assertThat(injection.tookEffect()).isFalse();
    assertThat(world.target("n0").done).containsExactly("kill", "start", "kill", "start");
  }

  @Test
  void shouldFlipOneBitOfTheCommitLogWhileTheBrokerIsDown() throws Exception {
    Injection flip = inject(new BitFlipFault(), Map.of("bits", 1));
    assertThat(world.target("n0").state()).isEqualTo(NodeState.GONE);
    flip.heal();
    byte[] after = log("n0");
    int changed = 0;
    int bits = 0;
    for (byte each : after) {
      changed += each == 'a' ? 0 : 1;
      bits += Integer.bitCount(Byte.toUnsignedInt(each) ^ 'a');
    }
    assertThat(changed).isEqualTo(1);
    assertThat(bits).isEqualTo(1);
    assertThat(flip.tookEffect()).isTrue();
    assertThat(words(flip)).anyMatch(word -> word.contains("1 places") && word.contains(LOG));
    assertThat(world.target("n0").done).containsExactly("kill", "start");
    nothingElseChanged();
  }

  /**
   * RocketMQ's files are mostly holes: a flip belongs where the messages are, each in its place.
   */
  @Test
  void shouldFlipBitsOfTheDataOfAPreallocatedFileEachInAByteOfItsOwn() throws Exception {
    Path sparse = world.of("n0").resolve("sparse");
    write(sparse, filled('s', PAGE), 1 << 20, true);
    write(sparse, new byte[] {'e'}, (8 << 20) - 1, true);
    byte[] before = Files.readAllBytes(sparse);
    Injection flip = inject(new BitFlipFault(), Map.of("bits", 64, "path", "sparse"));
    flip.heal();
    byte[] after = Files.readAllBytes(sparse);
    int changed = 0;
    for (int i = 0; i < before.length; i++) {
      changed += Integer.bitCount((before[i] ^ after[i]) & 0xff);
    }
    assertThat(changed).isEqualTo(64);
    assertThat(Arrays.mismatch(before, after)).isBetween(1 << 20, (1 << 20) + PAGE);
    nothingElseChanged();
  }

  /** A page that was written and not synced lies above what is durable, and would hide it. */
  @Test
  void shouldDamageWhatTheBrokerWouldReadAgain() throws Exception {
    write(world.of("n0").resolve(LOG), filled('b', 2 * PAGE), false);
    Injection flip = inject(new BitFlipFault(), Map.of("bits", 1, "path", LOG));
    flip.heal();
    byte[] after = log("n0");
    int changed = 0;
    for (byte one : after) {
      changed += Integer.bitCount((one ^ 'b') & 0xff);
    }
    assertThat(changed).isEqualTo(1);
    nothingElseChanged();
  }

  @Test
  void shouldCutTheTailOffTheDataOfAPreallocatedFile() throws Exception {
    write(world.of("n0").resolve(LOG), new byte[] {0}, 64 * PAGE, true);
    write(world.of("n0").resolve("commitlog/00000000000000001024"), new byte[PAGE], true);
    Injection cut = inject(new TruncateFault(), Map.of("bytes", 100));
    cut.heal();
    assertThat(log("n0")).isEqualTo(filled('a', 2 * PAGE - 100));
    assertThat(world.of("n0").resolve("commitlog/00000000000000001024"))
        .hasBinaryContent(new byte[PAGE]);
    assertThat(cut.tookEffect()).isTrue();
    assertThat(words(cut)).anyMatch(word -> word.contains("the tail was cut"));
    nothingElseChanged();
  }

  @Test
  void shouldRollFilesBackToWhenTheFaultBegan() throws Exception {
    Injection rollback = inject(new StaleRestoreFault(), Map.of());
    assertThat(world.target("n0").state()).isEqualTo(NodeState.RUNNING);
    write(world.of("n0").resolve(LOG), filled('b', 3 * PAGE), true);
    write(world.of("n0").resolve("topics.json"), filled('t', 100), true);
    assertThat(rollback.tookEffect()).isFalse();
    rollback.heal();
    assertThat(log("n0")).isEqualTo(filled('a', 2 * PAGE));
    assertThat(rollback.tookEffect()).isTrue();
    assertThat(words(rollback)).anyMatch(word -> word.contains("rolled back"));
    assertThat(world.target("n0").done).containsExactly("kill", "start");
    nothingElseChanged();
  }

  @Test
  void shouldMatchTheDocumentedGlobAtTheTopOfTheDisk() throws Exception {
    assertThat(stallAWrite("**/commitlog/**").tookEffect()).isTrue();

    Injection flip = inject(new BitFlipFault(), Map.of("path", "**/commitlog/*"));
    flip.heal();
    assertThat(flip.tookEffect()).isTrue();
  }

  @Test
  void shouldNameAGlobThatMatchesNoFile() throws Exception {
    Injection stall = stallAWrite("**/absent/**");

    assertThat(stall.tookEffect()).isFalse();
    // The verdict quotes the last observation.
    assertThat(words(stall).getLast()).contains("'**/absent/**' matched no file");
  }

  private Injection stallAWrite(String glob) throws Exception {
    Injection stall = inject(new DiskStallFault(), Map.of("path", glob, "latency_ms", 1L));
    write(world.of("n0").resolve(LOG), filled('b', 2 * PAGE), true);
    stall.heal();
    return stall;
  }

  @Test
  void shouldNotClaimToHaveDamagedWhatDoesNotMatch() throws Exception {
    for (Fault fault : List.of(new BitFlipFault(), new TruncateFault(), new StaleRestoreFault())) {
      Injection injection = inject(fault, Map.of("path", "**/absent"));
      injection.heal();
      assertThat(injection.tookEffect()).as(fault.name()).isFalse();
      assertThat(injection.healed()).as(fault.name()).isTrue();
      assertThat(words(injection))
          .as(fault.name())
          .anyMatch(w -> w.contains("nothing was damaged"));
      assertThat(log("n0")).isEqualTo(filled('a', 2 * PAGE));
    }
    assertThat(world.target("n0").state()).isEqualTo(NodeState.RUNNING);
    nothingElseChanged();
  }

  // ---- power loss ----

  @Test
  void shouldKeepWholePagesOrTornOnesByTheOddsGiven() throws Exception {
    Path file = world.of("n0").resolve("pages");
    for (double torn : new double[] {0, 1}) {
      write(file, filled('o', 64 * PAGE), true);
      write(file, filled('x', 64 * PAGE), false);
      Injection cut = inject(new PowerLossFault(), Map.of("keep", 0.5, "torn", torn));
      cut.heal();
      byte[] left = Files.readAllBytes(file);
      int lost = 0;
      int whole = 0;
      int parts = 0;
      for (int page = 0; page < 64; page++) {
        byte[] one = Arrays.copyOfRange(left, page * PAGE, (page + 1) * PAGE);
        for (int sector = 0; sector < PAGE; sector += SECTOR) {
          assertThat(Arrays.copyOfRange(one, sector, sector + SECTOR)).containsOnly(one[sector]);
        }
        int news =
            (int)
                new String(one, StandardCharsets.ISO_8859_1).chars().filter(c -> c == 'x').count();
        lost += news == 0 ? 1 : 0;
        whole += news == PAGE ? 1 : 0;
        parts += news > 0 && news < PAGE ? 1 : 0;
      }
      assertThat(lost).isBetween(1, 63);
      assertThat(torn == 0 ? parts : whole).isZero();
      assertThat(torn == 0 ? whole : parts).isPositive();
      assertThat(cut.tookEffect()).isTrue();
      assertThat(words(cut))
          .anyMatch(
              w ->
                  w.matches(".*lost \\d+ unsynced pages \\(\\d+ survived, \\d+ of them torn\\).*"));
    }
  }

  @Test
  void shouldKeepNothingUnsyncedByDefaultAndEverythingSynced() throws Exception {
    write(world.of("n0").resolve(LOG), filled('b', 2 * PAGE), false);
    write(world.of("n1").resolve(LOG), filled('a', 2 * PAGE), false);
    Injection cut = inject(new PowerLossFault(), Map.of());
    assertThat(world.target("n0").state()).isEqualTo(NodeState.GONE);
    cut.heal();
    assertThat(log("n0")).isEqualTo(filled('a', 2 * PAGE));
    assertThat(words(cut)).anyMatch(w -> w.contains("lost 2 unsynced pages (0 survived"));
    nothingElseChanged();
  }

  /** A broker takes a while to die; what it syncs in that while must not cover the loss up. */
  @Test
  void shouldLetNoSyncCompleteBetweenTheBeginningOfTheKillAndTheCut() throws Exception {
    write(world.of("n0").resolve(LOG), filled('b', 2 * PAGE), false);
    Thread dying = Thread.ofPlatform().unstarted(this::syncWhereTheDiskMayGo);
    world
        .target("n0")
        .inItsLastMoment(
            () -> {
              dying.start();
              await().until(() -> operationsUnderWay("held-syncs") || !dying.isAlive());
            });
    Injection cut = inject(new PowerLossFault(), Map.of());
    dying.join();
    cut.heal();
    assertThat(log("n0")).isEqualTo(filled('a', 2 * PAGE));
    assertThat(words(cut)).contains("syncs that the cut overtook: 1");

    world.target("n0").inItsLastMoment(() -> {});
    write(world.of("n0").resolve(LOG), filled('d', 2 * PAGE), true);
    inject(new PowerLossFault(), Map.of()).heal();
    assertThat(log("n0")).as("a sync after the cut").isEqualTo(filled('d', 2 * PAGE));
    write(world.of("n0").resolve(LOG), filled('a', 2 * PAGE), true);
    nothingElseChanged();
  }

  @Test
  void shouldHoldASyncThatASlowDiskLetsGoWhileTheKillIsUnderWay() throws Exception {
    DiskToxic slow = DiskToxic.slowFsync("slow", Duration.ofMinutes(10));
    daemon.control().addToxic("n0", slow);
    Thread dying = Thread.ofPlatform().start(this::syncWhereTheDiskMayGo);
    await().until(() -> operationsUnderWay("slow"));
    world
        .target("n0")
        .inItsLastMoment(
            () -> {
              assertThatCode(() -> daemon.control().removeToxic("n0", "slow"))
                  .doesNotThrowAnyException();
              await().until(() -> operationsUnderWay("held-syncs") || !dying.isAlive());
            });
    inject(new PowerLossFault(), Map.of()).heal();
    dying.join();
    assertThat(log("n0")).isEqualTo(filled('a', 2 * PAGE));
    nothingElseChanged();
  }

  /**
   * Time to answer before the sync, for a broker that does; and an end to it, where the run ends.
   */
  @Test
  void shouldLetTheBrokerLiveOnForAWhileWithoutSyncsAndGoOnWhereItIsInterrupted() throws Exception {
    AtomicReference<Exception> end = new AtomicReference<>();
    Thread injecting =
        Thread.ofPlatform()
            .start(
                () -> {
                  try {
                    inject(new PowerLossFault(), Map.of("last_sync_ms", 60_000));
                  } catch (Exception e) {
                    end.set(e);
                  }
                });
    Thread syncing = Thread.ofPlatform().unstarted(this::syncWhereTheDiskMayGo);
    await().until(() -> !daemon.control().disk("n0").toxics().isEmpty());
    syncing.start();
    await().until(() -> operationsUnderWay("held-syncs"));
    assertThat(world.target("n0").done).isEmpty();

    injecting.interrupt();
    injecting.join();
    syncing.join();
    assertThat(end.get()).isInstanceOf(InterruptedException.class);
    assertThat(daemon.control().disk("n0").toxics()).isEmpty();
    assertThat(world.target("n0").state()).isEqualTo(NodeState.RUNNING);
    assertThat(log("n0")).startsWith(filled('c', PAGE));
  }

  private void syncWhereTheDiskMayGo() {
    try {
      write(world.of("n0").resolve(LOG), filled('c', PAGE), true);
    } catch (IOException e) {
      // the disk was cut under the sync
    }
  }

  private boolean operationsUnderWay(String toxic) throws DiskException {
    return daemon.control().evidence("n0").stream()
        .anyMatch(one -> one.toxic().name().startsWith(toxic) && one.waiting() > 0);
  }

  @Test
  void shouldKeepChangesOfNamesInOrderAsAJournalDoes() throws Exception {
    List<Integer> kept = new ArrayList<>();
    for (int seed = 1; seed <= 8; seed++) {
      Path place = Files.createDirectory(world.of("n0").resolve("names" + seed));
      world.disks().orElseThrow().sync("n0");
      for (int i = 0; i < 20; i++) {
        Files.createFile(place.resolve("f" + i));
      }
      Injection cut =
          new PowerLossFault()
              .inject(
                  world,
                  new InjectionRequest(
                      "f1",
                      FaultTarget.ONE,
                      List.of("n0"),
                      Map.of("keep", 1.0),
                      seed,
                      List.of(),
                      0));
      cut.heal();
      int survived = 0;
      while (survived < 20 && Files.exists(place.resolve("f" + survived))) {
        survived++;
      }
      for (int i = survived; i < 20; i++) {
        assertThat(place.resolve("f" + i)).doesNotExist();
      }
      kept.add(survived);
    }
    assertThat(kept.stream().distinct().count()).as("%s", kept).isGreaterThan(1);
  }

  // ---- toxics ----

  @Test
  void shouldFailASyncOnceAndShowWhatItDroppedWhenTheMachineIsBootedAgain() throws Exception {
    Injection error = inject(new DiskErrorFault(), Map.of());
    Path file = world.of("n0").resolve(LOG);
    // A directory has no pages that could fail to be written.
    try (FileChannel names = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
      names.force(true);
    }
    // Nor has a file that nobody has written to since.
    assertThatCode(() -> write(file, new byte[0], true)).doesNotThrowAnyException();
    long before = world.nanos();
    assertThatThrownBy(() -> write(file, filled('b', PAGE), true)).isInstanceOf(IOException.class);
    long after = world.nanos();
    assertThatCode(() -> write(file, new byte[0], true)).doesNotThrowAnyException();
    assertThat(log("n0")).startsWith(filled('b', PAGE));
    error.heal();
    assertThat(log("n0")).isEqualTo(filled('a', 2 * PAGE));
    assertThat(error.tookEffect()).isTrue();
    assertThat(world.target("n0").done).containsExactly("kill", "start");
    assertThat(error.evidence())
        .filteredOn(seen -> seen.fact() == Fact.DROPPED_BY_FAILED_SYNC)
        .singleElement()
        .satisfies(
            seen -> {
              assertThat(seen.node()).isEqualTo("n0");
              assertThat(seen.timeNanos()).isBetween(before, after);
              assertThat(seen.observation()).contains("1 pages in all");
            });
    nothingElseChanged();
  }

  @Test
  void shouldFailEverySyncAndDropNothingWhereTheErrorIsPersistent() throws Exception {
    Injection error = inject(new DiskErrorFault(), Map.of("persistent", "yes", "after", "nothing"));
    Path file = world.of("n0").resolve(LOG);
    for (int attempt = 0; attempt < 3; attempt++) {
      assertThatThrownBy(() -> write(file, new byte[0], true)).isInstanceOf(IOException.class);
    }
    error.heal();
    assertThat(error.tookEffect()).isTrue();
    assertThat(error.evidence()).noneMatch(seen -> seen.fact() == Fact.DROPPED_BY_FAILED_SYNC);
    nothingElseChanged();
  }

  @ParameterizedTest
  @CsvSource({"n0 n1 n2, n0 n1, true", "n0 n1 n2, n0, false", "n0 n2, n0, false"})
  void shouldWaiveAnIdleDiskOnlyIfAMajorityOfItsGroupWasHit(
      String nodes, String writers, boolean tookEffect) throws Exception {
    InjectionRequest request =
        new InjectionRequest(
            "f1", FaultTarget.ALL, List.of(nodes.split(" ")), Map.of(), 42, List.of(), 0);
    Injection error = new DiskErrorFault().inject(world, request);
    for (String node : writers.split(" ")) {
      assertThatThrownBy(() -> write(world.of(node).resolve(LOG), filled('b', PAGE), true))
          .isInstanceOf(IOException.class);
    }
    error.heal();

    assertThat(error.tookEffect()).isEqualTo(tookEffect);
    assertThat(words(error).getLast().endsWith("no operation on the disk of n2"))
        .isEqualTo(!tookEffect);
  }

  @Test
  void shouldNotClaimToHaveFailedWhereASyncHadNothingToWrite() throws Exception {
    Injection error = inject(new DiskErrorFault(), Map.of());
    write(world.of("n0").resolve(LOG), new byte[0], true);
    error.heal();
    assertThat(error.tookEffect()).isFalse();
    nothingElseChanged();
  }

  @Test
  void shouldLeaveTheBrokerAloneWhereOnlyTheDiskIsMended() throws Exception {
    Injection error =
        inject(new DiskErrorFault(), Map.of("operation", "write", "after", "nothing"));
    Path file = world.of("n0").resolve(LOG);
    // The kernel treats whole pages and parts of pages differently.
    for (int length : new int[] {PAGE, 100, PAGE + 100, 3 * PAGE + 100}) {
      assertThatThrownBy(() -> write(file, filled('b', length), false))
          .isInstanceOf(IOException.class);
      await().untilAsserted(() -> assertThat(log("n0")).isEqualTo(filled('a', 2 * PAGE)));
    }
    error.heal();
    assertThat(error.tookEffect()).isTrue();
    assertThat(world.target("n0").done).isEmpty();
    write(file, filled('a', PAGE), true);
    nothingElseChanged();
  }

  @ParameterizedTest
  @CsvSource({"true, kill start", "false, ''"})
  void shouldRestartOnlyABrokerThatHasStopped(boolean stopped, String done) throws Exception {
    Injection error = inject(new DiskErrorFault(), Map.of("after", "restart-if-stopped"));
    assertThatThrownBy(() -> write(world.of("n0").resolve(LOG), filled('b', PAGE), true))
        .isInstanceOf(IOException.class);
    world.stopped = stopped;

    error.heal();

    assertThat(error.tookEffect()).isTrue();
    assertThat(String.join(" ", world.target("n0").done)).isEqualTo(done);
  }

  @Test
  void shouldRefuseNewSpaceOnAFullDiskAndGoOnReadingAndOverwriting() throws Exception {
    Injection full = inject(new DiskFullFault(), Map.of());
    Path fresh = world.of("n0").resolve("fresh");
    assertThatThrownBy(() -> write(fresh, filled('n', PAGE), true))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("No space left");
    write(world.of("n0").resolve(LOG), filled('b', 2 * PAGE), true);
    assertThat(log("n0")).isEqualTo(filled('b', 2 * PAGE));
    full.heal();
    assertThat(full.tookEffect()).isTrue();
    write(fresh, filled('n', PAGE), true);
    nothingElseChanged();
  }

  private void writeThroughMap(String file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            world.of("n0").resolve(file),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE)) {
      MappedByteBuffer map = channel.map(FileChannel.MapMode.READ_WRITE, 0, PAGE);
      map.put(0, (byte) 'm');
      map.force();
    }
  }

  /** A local disk answers the store itself with SIGBUS: nothing may be judged by what follows. */
  @Test
  void shouldTellThatAMapDidNotFitOnAFullDisk() throws Exception {
    Injection harmless = inject(new DiskFullFault(), Map.of());
    writeThroughMap(LOG);
    harmless.heal();
    assertThat(harmless.evidence()).noneMatch(seen -> seen.fact() != null);

    Injection full = inject(new DiskFullFault(), Map.of());
    assertThatThrownBy(() -> writeThroughMap("sparse")).isInstanceOf(UncheckedIOException.class);
    full.heal();
    assertThat(full.evidence())
        .filteredOn(seen -> seen.fact() == Fact.MAPPED_WRITE_ON_FULL_DISK)
        .singleElement()
        .matches(seen -> seen.observation().startsWith("4 KiB of its memory maps"));
  }

  /** RocketMQ looks at the room that is left, and writes nothing where there is none. */
  @Test
  void shouldHaveHitABrokerThatAsksForTheRoomLeft() throws Exception {
    Injection unseen = inject(new DiskFullFault(), Map.of());
    unseen.heal();
    assertThat(unseen.tookEffect()).as("nobody wrote and nobody asked").isFalse();

    Injection roomy = inject(new DiskFullFault(), Map.of("free_bytes", 1 << 20));
    assertThat(Files.getFileStore(world.of("n0").resolve(LOG)).getUsableSpace()).isEqualTo(1 << 20);
    roomy.heal();
    assertThat(roomy.tookEffect()).as("somebody asked, and was told of room").isFalse();

    Injection seen = inject(new DiskFullFault(), Map.of());
    assertThat(Files.getFileStore(world.of("n0").resolve(LOG)).getUsableSpace()).isZero();
    seen.heal();
    assertThat(seen.tookEffect()).isTrue();
    assertThat(Files.getFileStore(world.of("n0").resolve(LOG)).getUsableSpace()).isPositive();
    nothingElseChanged();
  }

  /** A disk whose syncs hang is opened and written to meanwhile. */
  @Test
  void shouldHoldBackTheOperationsNamedUntilItIsHealed() throws Exception {
    Injection stall = inject(new DiskStallFault(), Map.of("operation", "fsync"));
    Thread syncing = Thread.ofPlatform().start(this::syncWhereTheDiskMayGo);
    await().until(() -> operationsUnderWay("disk-stall"));
    assertThat(log("n0")).startsWith(filled('c', PAGE));
    stall.heal();
    syncing.join();
    assertThat(stall.tookEffect()).isTrue();
    // What is let go may be counted as held back too by the time that its disk is asked.
    assertThat(words(stall))
        .anyMatch(
            w ->
                w.matches(
                    ".*held back \\{(fsync=1)?\\} and failed \\{\\} operations, and 1 were"
                        + " waiting.*"));
    write(world.of("n0").resolve(LOG), filled('a', PAGE), true);
    nothingElseChanged();
  }

  @Test
  void shouldHoldBackEverythingWhereNoOperationIsNamed() throws Exception {
    Injection stall = inject(new DiskStallFault(), Map.of());
    Thread reading =
        Thread.ofPlatform().start(() -> assertThatCode(() -> log("n0")).doesNotThrowAnyException());
    await().until(() -> operationsUnderWay("disk-stall"));
    stall.heal();
    reading.join();
    assertThat(stall.tookEffect()).isTrue();
    assertThat(words(stall)).anyMatch(w -> w.contains("1 were waiting"));
    nothingElseChanged();
  }

  @Test
  void shouldSlowTheOperationsNamed() throws Exception {
    Path file = world.of("n0").resolve(LOG);
    for (String operation : List.of("all", "write")) {
      Injection slow =
          inject(new DiskSlowFault(), Map.of("rate_kbps", 1_000, "operation", operation));
      write(file, filled('a', 2 * PAGE), true);
      slow.heal();
      assertThat(slow.tookEffect()).as(operation).isTrue();
      assertThat(words(slow))
          .as(operation)
          .anyMatch(w -> w.matches(".*held back \\{write=\\d+} and failed \\{} .*"));
    }
    Injection reads = inject(new DiskSlowFault(), Map.of("operation", "read"));
    write(file, filled('a', 2 * PAGE), true);
    reads.heal();
    assertThat(reads.tookEffect()).as("nothing was read").isFalse();
    nothingElseChanged();
  }

  @Test
  void shouldBeActiveOnceItHasHeldBackASync() throws Exception {
    Thread syncing =
        Thread.ofPlatform()
            .start(
                () -> {
                  while (!Thread.currentThread().isInterrupted()) {
                    try {
                      write(world.of("n0").resolve("busy"), filled('s', 10), true);
                    } catch (IOException e) {
                      return; // the thread was interrupted, which closes its channel
                    }
                  }
                });
    try {
      Injection slow = inject(new SlowFsyncFault(), Map.of("latency_ms", 200));
      assertThat(words(slow)).anyMatch(w -> w.contains("holds back its first operation"));
      slow.heal();
      assertThat(slow.tookEffect()).isTrue();
    } finally {
      syncing.interrupt();
      syncing.join();
    }
    nothingElseChanged();
  }

  @Test
  void shouldNotClaimToHaveTakenWhereNothingWasHit() throws Exception {
    for (Fault fault :
        List.of(
            new SlowFsyncFault(),
            new DiskErrorFault(),
            new DiskFullFault(),
            new DiskStallFault(),
            new DiskSlowFault())) {
      Injection injection = inject(fault, Map.of("path", "absent"));
      write(world.of("n0").resolve(LOG), filled('a', PAGE), true);
      injection.heal();
      assertThat(injection.tookEffect()).as(fault.name()).isFalse();
      assertThat(injection.healed()).as(fault.name()).isTrue();
    }
    nothingElseChanged();
  }
}
