package org.ordeal.faults.disk.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.trace.DurabilityLog;

/** Tests which messages a disk calls durable, by the order of the lines that it writes. */
class DurabilityLogTest {
  private static final int PAGE = 4096;
  @TempDir private Path scratch;

  private interface DiskScript {
    void run(SmallDisk disk, Inode log) throws IOException;
  }

  /** Runs a script, cuts the power, and returns the lines without times and files. */
  private List<String> lines(MetadataMode mode, DiskScript script) throws IOException {
    Path directory = Files.createTempDirectory(scratch, "disk");
    Path file = directory.resolve("log.gz");
    try (SmallDisk disk = new SmallDisk(directory, mode)) {
      disk.volume.setDurabilityLog(new DurabilityLog(file, System.nanoTime()));
      script.run(disk, disk.create("log"));
      disk.cut(0, 0, 1);
    }
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.replaceFirst(" \\d+ \\d+", ""))
          .toList();
    }
  }

  private List<String> stored(DiskScript script) throws IOException {
    return lines(MetadataMode.EXT4, script).stream()
        .filter(line -> line.startsWith("stored"))
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .toList();
  }

  /** Encodes a message whose body does not name it, as if it were compressed. */
  private static byte[] record(String value, int size) {
    byte[] properties =
        ("KEYS\1ordeal:" + value + ":0123abcd:\2TAGS\1a").getBytes(StandardCharsets.UTF_8);
    byte[] body = new byte[size - 92 - properties.length];
    new Random(size).nextBytes(body);
    CRC32 crc = new CRC32();
    crc.update(body);
    return ByteBuffer.allocate(size)
        .putInt(size)
        .putInt(0xDAA320A7)
        .putInt((int) crc.getValue() & Integer.MAX_VALUE)
        .position(84)
        .putInt(body.length)
        .put(body)
        .put(new byte[] {1, 't'})
        .putShort((short) properties.length)
        .put(properties)
        .array();
  }

  private static void synced(SmallDisk disk, Inode log, long at, byte[] bytes) throws IOException {
    disk.write(log, at, bytes);
    disk.sync(log);
  }

  @Test
  void shouldDateEachSyncedMessageOnceAndNoOther() throws IOException {
    assertThat(
            stored(
                (disk, log) -> {
                  synced(disk, log, 0, record("a", 200));
                  synced(disk, log, 248, record("b", 200));
                  disk.write(log, 448, record("c", 200));
                }))
        .containsExactly("a", "b");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5, 3 * PAGE})
  void shouldFindARecordBehindZeros(int zeros) throws IOException {
    byte[] bytes = ByteBuffer.allocate(zeros + 200).put(zeros, record("a", 200)).array();

    assertThat(stored((disk, log) -> synced(disk, log, 0, bytes))).containsExactly("a");
  }

  /** The page ends in the size, the magic number, the body, the key, or behind the key. */
  @ParameterizedTest
  @ValueSource(ints = {3, 6, 100, 49_980, 49_999})
  void shouldWaitForBothPartsOfARecordInEitherOrder(int split) throws IOException {
    byte[] whole = record("a", 50_000);
    DiskScript head =
        (disk, log) -> synced(disk, log, 20L * PAGE - split, Arrays.copyOf(whole, split));
    DiskScript tail =
        (disk, log) ->
            synced(disk, log, 20L * PAGE, Arrays.copyOfRange(whole, split, whole.length));
    for (List<DiskScript> order : List.of(List.of(head, tail), List.of(tail, head))) {
      assertThat(stored(order.getFirst())).isEmpty();
      assertThat(
              stored(
                  (disk, log) -> {
                    order.getFirst().run(disk, log);
                    disk.cut(0, 0, 1);
                    order.getLast().run(disk, disk.get("log"));
                  }))
          .containsExactly("a");
    }
  }

  @Test
  void shouldNotDateARecordOfWhichAFailedSyncDroppedAPage() throws IOException {
    byte[] whole = record("a", 3 * PAGE);
    assertThat(
            stored(
                (disk, log) -> {
                  synced(disk, log, 0, Arrays.copyOf(whole, PAGE));
                  disk.write(log, PAGE, Arrays.copyOfRange(whole, PAGE, 2 * PAGE));
                  disk.volume.durability().abandon(log);
                  synced(disk, log, 2L * PAGE, Arrays.copyOfRange(whole, 2 * PAGE, 3 * PAGE));
                }))
        .isEmpty();
  }

  @Test
  void shouldNotTakeAKeyInAnIndexForAMessage() throws IOException {
    assertThat(
            stored(
                (disk, log) -> synced(disk, log, 0, Arrays.copyOfRange(record("a", 200), 8, 200))))
        .isEmpty();
  }

  @Test
  void shouldNoteOverwritesTruncationsAndDeletions() throws IOException {
    assertThat(
            lines(
                MetadataMode.EXT4,
                (disk, log) -> {
                  synced(disk, log, 0, record("a", 200));
                  synced(disk, log, 0, record("b", 300));
                  disk.resize(log, 299);
                  disk.sync(log);
                  disk.remove("log");
                  disk.volume.durability().commitMetadata();
                }))
        .endsWith(
            "linked",
            "stored 0 200 a",
            "erased 2 300",
            "stored 0 300 b",
            "erased 299 " + Long.MAX_VALUE,
            "unlinked",
            "end");
  }

  @Test
  void shouldWaitForTheNamesOfAFileAndOfItsDirectory() throws IOException {
    assertThat(
            lines(
                MetadataMode.STRICT,
                (disk, _) -> {
                  Inode root = disk.volume.inode(Volume.ROOT);
                  Inode folder =
                      disk.volume.names().make(root, "folder", Inode.S_IFDIR | 0755, 0, 0, 0);
                  Inode log =
                      disk.volume.names().make(folder, "log", Inode.S_IFREG | 0644, 0, 0, 0);
                  synced(disk, log, 0, record("a", 200));
                  disk.sync(folder);
                  synced(disk, log, 200, record("b", 200));
                  disk.sync(root);
                }))
        .endsWith("unlinked", "stored 0 200 a", "stored 200 400 b", "linked", "end");
  }
}
