package org.ordeal.faults.disk.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.PowerLoss;
import org.ordeal.faults.disk.crash.CrashImage;
import org.ordeal.faults.disk.crash.CrashPoint;
import org.ordeal.faults.disk.crash.CrashStore;
import org.ordeal.faults.disk.crash.DiskEvent;
import org.ordeal.faults.disk.crash.DiskEvent.EventType;
import org.ordeal.faults.disk.crash.DiskRecord;
import org.ordeal.faults.disk.crash.UnsyncedWrite;
import org.ordeal.faults.disk.crash.UnsyncedWrite.WriteKind;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.libc.Libc;
import org.ordeal.faults.disk.trace.DiskOp;
import org.ordeal.faults.disk.volume.PowerCut.NamedVolume;
import org.ordeal.history.anomaly.LostWrite;
import org.ordeal.history.anomaly.LostWrite.WriteDamage;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** The images of a record, against live power losses of the same operations. */
@Tag("generated")
class CrashImagesTest {
  private static final int PAGE = PagePool.PAGE;
  private static final int SEEDS =
      Integer.getInteger("ordeal.images.seeds", Boolean.getBoolean("ordeal.exhaustive") ? 24 : 4);

  @TempDir Path directory;
  private int made;

  private Path fresh() throws IOException {
    return Files.createDirectory(directory.resolve("d" + made++));
  }

  private static byte[] bytes(int length, int value) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) value);
    return bytes;
  }

  /** Makes one random operation, which may be refused. */
  private static void step(Volume volume, SplittableRandom random) throws IOException {
    NameSpace names = volume.names();
    Inode root = volume.inode(Volume.ROOT);
    Inode sub = names.lookup(root, "sub", false);
    Inode in = sub != null && random.nextInt(4) == 0 ? sub : root;
    Inode to = sub != null && random.nextInt(4) == 0 ? sub : root;
    String name = "f" + random.nextInt(3);
    String other = "f" + random.nextInt(3);
    Inode file = names.lookup(in, name, false);
    if (file == null) {
      names.forget(names.make(in, name, Inode.S_IFREG | 0644, 0, 0, 0), 1);
      return;
    }
    volume.contents().opened(file);
    try {
      switch (random.nextInt(20)) {
        case 0 -> names.make(root, "sub", Inode.S_IFDIR | 0755, 0, 0, 0);
        case 1, 2 -> names.rename(in, name, to, other, random.nextInt(5) == 0 ? 2 : 0);
        case 3 -> names.link(file, to, other);
        case 4 -> names.remove(in, name, false);
        case 5, 6 -> volume.durability().sync(file, random.nextBoolean());
        case 7 -> volume.durability().sync(in);
        case 8 -> {
          long size = random.nextInt(3 * PAGE);
          volume
              .contents()
              .change(file, new AttributeChange(null, null, null, size, null, null, false));
        }
        case 9 -> {
          int mode = random.nextBoolean() ? 0 : Libc.FALLOC_FL_ZERO_RANGE;
          volume
              .contents()
              .fallocate(file, mode, random.nextInt(PAGE), random.nextInt(1, 2 * PAGE));
        }
        case 10 -> {
          switch (random.nextInt(3)) {
            case 0 -> volume.durability().abandon(file);
            case 1 -> volume.durability().commitMetadata();
            default -> volume.writeBack().write(file, 0);
          }
        }
        case 11, 12 -> {
          volume
              .contents()
              .change(file, new AttributeChange(null, null, null, 0L, null, null, false));
          write(volume, file, 0, random);
        }
        case 13, 14, 15 -> write(volume, file, file.file().size(), random);
        default -> write(volume, file, random.nextInt(2 * PAGE), random);
      }
    } catch (ErrnoException refused) {
      // Such as a name that exists.
    } finally {
      volume.contents().released(file);
    }
  }

  private static void write(Volume volume, Inode file, long offset, SplittableRandom random)
      throws IOException {
    byte[] data = bytes(random.nextInt(1, random.nextBoolean() ? 200 : 5000), random.nextInt(9));
    volume.contents().write(file, offset, data.length, MemorySegment.ofArray(data), false);
  }

  private static Map<String, String> tree(Path root) throws IOException {
    Map<String, String> tree = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.skip(1).toList()) {
        byte[] content = Files.isDirectory(path) ? null : Files.readAllBytes(path);
        tree.put(
            root.relativize(path).toString(),
            content == null ? "/" : content.length + " bytes, hash " + Arrays.hashCode(content));
      }
    }
    return tree;
  }

  private Path written(CrashStore store) throws IOException {
    Path into = fresh();
    store.writeTo(into);
    return into;
  }

  /** Returns the hash of a store on the host, which a record that begins on it computes. */
  private long hashOf(Volume volume) throws IOException {
    Path file = fresh().resolve("record");
    volume.record(file);
    volume.endRecord();
    CrashPoint start = DiskRecord.read(file).at(0);
    assertThat(start.writes()).isEmpty();
    return start.store(start.losingAll()).hash();
  }

  /** Returns the images in which each page is lost or at its last version. */
  private static Stream<CrashImage> subsets(CrashPoint point) {
    List<UnsyncedWrite> writes = point.writes();
    List<Integer> free = new ArrayList<>();
    for (int i = 0; i < writes.size(); i++) {
      int needs = writes.get(i).needs();
      if (needs < 0 || writes.get(needs).kind() != WriteKind.PAGE) {
        free.add(i);
      }
    }
    return IntStream.range(0, 1 << free.size())
        .mapToObj(
            mask ->
                point.losing(
                    IntStream.range(0, free.size())
                        .filter(i -> (mask >> i & 1) != 0)
                        .mapToObj(free::get)
                        .toList()));
  }

  @ParameterizedTest
  @EnumSource
  void shouldHaveTheStoreOfEachLiveCutAmongTheImages(MetadataMode mode) throws IOException {
    // Seed 74 writes to a page that a failed sync had dropped before the record began.
    for (int seed = 74; seed < 74 + SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Path home = fresh();
      try (SmallDisk disk = new SmallDisk(home, mode)) {
        for (int i = random.nextInt(20); i > 0; i--) {
          step(disk.volume, random);
        }
        disk.volume.record(home.resolve("record"));
        for (int i = random.nextInt(3, 16); i > 0; i--) {
          step(disk.volume, random);
        }
        disk.volume.endRecord();
        DiskRecord record = DiskRecord.read(home.resolve("record"));
        CrashPoint point = record.at(record.events().size());
        int kind = seed % 8;
        disk.cut(kind == 0 ? 0 : kind == 1 ? 1 : 0.6, kind == 0 ? 0 : 0.7, seed);

        Map<String, String> live = tree(home.resolve("root"));
        long hash = hashOf(disk.volume);
        CrashImage same =
            kind == 0
                ? point.losingAll()
                : subsets(point).filter(i -> point.store(i).hash() == hash).findAny().orElse(null);
        assertThat(same).as("seed %d: %s among %s", seed, live, point.writes()).isNotNull();
        assertThat(tree(written(point.store(Objects.requireNonNull(same)))))
            .as("seed %d", seed)
            .isEqualTo(live);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldLeaveWhatAKillLeavesIfNothingIsLost(MetadataMode mode) throws IOException {
    for (int seed = 0; seed < SEEDS / 2; seed++) {
      SplittableRandom random = new SplittableRandom(-seed);
      Path home = fresh();
      try (SmallDisk disk = new SmallDisk(home, mode)) {
        disk.volume.record(home.resolve("record"));
        for (int i = 0; i < 40; i++) {
          step(disk.volume, random);
        }
        disk.volume.endRecord();
        disk.volume.durability().syncAll();
        DiskRecord record = DiskRecord.read(home.resolve("record"));
        CrashPoint point = record.at(record.events().size());

        if (record.events().stream().noneMatch(e -> e.kind() == EventType.FAILED_SYNC)) {
          assertThat(tree(written(point.store(point.losing(List.of())))))
              .as("seed %d", seed)
              .isEqualTo(tree(home.resolve("root")));
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldKeepSyncedDataInEveryImage(MetadataMode mode) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    Path home = fresh();
    try (SmallDisk disk = new SmallDisk(home, mode)) {
      Inode log = disk.create("log");
      disk.volume.record(home.resolve("record"));
      for (int i = 0, end = 0; i < 12; i++) {
        step(disk.volume, random);
        int length = random.nextInt(1, 3000);
        disk.write(log, end, bytes(length, 1));
        end += length;
        if (random.nextBoolean()) {
          disk.volume.durability().sync(log, true);
          disk.volume.note(new DiskOp.Mark("" + end));
        }
      }
      disk.volume.endRecord();
    }
    DiskRecord record = DiskRecord.read(home.resolve("record"));
    int synced = 0;
    for (int at = 1; at <= record.events().size(); at++) {
      DiskEvent last = record.events().get(at - 1);
      synced = last.kind() == EventType.MARK ? Integer.parseInt(last.detail()) : synced;
      CrashPoint point = record.at(at);
      for (CrashImage image : List.of(point.losingAll(), point.generate(random, 0.6, 0.5))) {
        byte[] log = Files.readAllBytes(written(point.store(image)).resolve("log"));
        assertThat(Arrays.copyOf(log, synced)).as("%s", image).isEqualTo(bytes(synced, 1));
      }
    }
    assertThat(synced).isPositive();
  }

  /** Returns the end of a record in which two synced pages are overwritten with each value. */
  private CrashPoint overwritten(int... values) throws IOException {
    Path home = fresh();
    try (SmallDisk disk = new SmallDisk(home, MetadataMode.EXT4)) {
      Inode queue = disk.create("queue");
      disk.write(queue, 0, bytes(2 * PAGE, 9));
      disk.volume.record(home.resolve("record"));
      for (int value : values) {
        disk.write(queue, 0, bytes(2 * PAGE, value));
      }
      disk.volume.endRecord();
    }
    DiskRecord record = DiskRecord.read(home.resolve("record"));
    assertThat(record.complete()).isTrue();
    return record.at(values.length);
  }

  @Test
  void shouldKeepAnEarlierVersionOfAPageAndSaySo() throws IOException {
    CrashPoint point = overwritten(1, 2);
    CrashImage image = point.losing(List.of(3));

    byte[] queue = Files.readAllBytes(written(point.store(image)).resolve("queue"));

    assertThat(List.of(queue[0], queue[PAGE])).containsExactly((byte) 2, (byte) 1);
    assertThat(point.describe(image))
        .containsExactly(
            new LostWrite(
                "queue",
                WriteDamage.LOST,
                "a later write to page 1 of queue was lost, page 0 was not"));
    assertThat(point.lost(point.losing(List.of(2)))).containsExactly(2, 3);
    ObjectMapper json = JsonMapper.builderWithJackson2Defaults().build();
    assertThat(json.readValue(json.writeValueAsString(image), CrashImage.class)).isEqualTo(image);
  }

  @Test
  void shouldDrawEachTornPageThatALiveCutLeaves() throws IOException {
    CrashPoint point = overwritten(1, 2);
    SplittableRandom random = new SplittableRandom(1);
    Set<Long> hashes = new HashSet<>();
    for (int i = 0; i < 12_000; i++) {
      hashes.add(point.store(point.generate(random, 1, 1)).hash());
    }
    for (int seed = 0; seed < 3; seed++) {
      try (SmallDisk disk = new SmallDisk(fresh(), MetadataMode.EXT4)) {
        Inode queue = disk.create("queue");
        disk.write(queue, 0, bytes(2 * PAGE, 9));
        disk.sync(queue);
        disk.write(queue, 0, bytes(2 * PAGE, 2));
        PowerCut.cut(
            List.of(new NamedVolume("d", disk.volume, 0)),
            new PowerLoss(List.of("d"), 1, 1, 0, seed));
        assertThat(hashes.contains(hashOf(disk.volume))).isTrue();
      }
    }
  }

  @Test
  void shouldRefuseAFileThatIsNoRecord() throws IOException {
    Path file = Files.writeString(directory.resolve("record"), "hello");

    assertThatThrownBy(() -> DiskRecord.read(file)).hasMessageContaining("is no record of a disk");
  }
}
