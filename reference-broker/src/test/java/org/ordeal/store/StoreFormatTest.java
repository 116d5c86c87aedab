package org.ordeal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreFormatTest {
  private static final Path STORES = Path.of("/stores");
  private static final Path ROOT = STORES.resolve("n1");
  private static final Path LOG = ROOT.resolve("commitlog");

  private static SimulatedDisk disk(int format) throws IOException {
    var disk = new SimulatedDisk();
    for (var file : OldStores.files(format).entrySet()) {
      var path = STORES.resolve(file.getKey());
      disk.createDirectories(Objects.requireNonNull(path.getParent()));
      disk.replace(path, file.getValue());
    }
    return disk;
  }

  private static byte[] read(Disk disk, Path file) throws IOException {
    return Objects.requireNonNull(disk.readAll(file));
  }

  /** Returns the files of both directories, without the directories in them. */
  private static Map<Path, String> content(SimulatedDisk disk) throws IOException {
    var content = new TreeMap<Path, String>();
    for (var directory : new Path[] {ROOT, LOG}) {
      for (var name : disk.list(directory)) {
        var path = directory.resolve(name);
        if (disk.list(path).isEmpty() && name.matches("(vote|format|inc|id|\\d).*(?<!tmp)")) {
          content.put(path, HexFormat.of().formatHex(read(disk, path)));
        }
      }
    }
    return content;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepTheNewerSlotOfTheOldVoteFile(boolean swapped) throws IOException {
    var disk = disk(1);
    var old = read(disk, ROOT.resolve("vote"));
    var first = Arrays.copyOfRange(old, 0, 4096);
    var second = Arrays.copyOfRange(old, 4096, 8192);
    if (swapped) {
      disk.replace(ROOT.resolve("vote"), ByteBuffer.allocate(8192).put(second).put(first).array());
    }

    StoreFormat.upgrade(disk, ROOT, LOG);

    var newer = ByteBuffer.wrap(first).getLong(8) > ByteBuffer.wrap(second).getLong(8);
    assertThat(read(disk, ROOT.resolve("vote-copy"))).isEqualTo(newer ? first : second);
  }

  @Test
  void shouldConvertTheIndexOfASegmentToWhatAScanFinds() throws IOException {
    var disk = disk(1);
    var scanned = disk(1);
    var first = LOG.resolve(Segment.name(0));
    var second = LOG.resolve(disk.list(LOG).get(2));
    StoreFormat.upgrade(disk, ROOT, LOG);

    for (var path : new Path[] {first, second}) {
      var segment = Objects.requireNonNull(Segment.open(scanned, path));
      var scanner = new RecordScanner(segment, segment.end(), Long.MAX_VALUE);
      for (var header = scanner.next(); header != null; header = scanner.next()) {
        segment.added(header, header.index() == 1);
      }
      assertThat(read(disk, Segment.indexPath(path))).isEqualTo(segment.encodeIndex());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldGiveTheSameStoreAfterAPowerLossAtAnyStep(int format) throws IOException {
    var old = disk(format);
    var whole = old.copy();
    var begun = whole.operations();
    StoreFormat.upgrade(whole, ROOT, LOG);
    var steps = whole.operations() - begun;
    assertThat(new NumberFile(whole, LOG.resolve("format")).read())
        .containsExactly(StoreFormat.CURRENT);

    for (var step = 1; step < steps; step++) {
      var disk = old.copy();
      disk.losePowerAt(disk.operations() + step);
      assertThatThrownBy(() -> StoreFormat.upgrade(disk, ROOT, LOG))
          .isInstanceOf(SimulatedDisk.PowerLoss.class);
      var after = disk.powerLoss(new Random(step), 0.5);
      StoreFormat.upgrade(after, ROOT, LOG);
      assertThat(content(after)).as("step %d", step).isEqualTo(content(whole));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"format", "commitlog/format"})
  void shouldRefuseANewerFormatAndChangeNothing(String file) throws IOException {
    var disk = disk(1);
    new NumberFile(disk, ROOT.resolve(file)).replace(StoreFormat.CURRENT + 1);
    var before = content(disk);

    assertThatThrownBy(() -> StoreFormat.upgrade(disk, ROOT, LOG))
        .hasMessageContaining("has format " + (StoreFormat.CURRENT + 1))
        .hasMessageContaining("start the newer broker");
    assertThat(content(disk)).isEqualTo(before);
  }

  @Test
  void shouldNotTakeADamagedVersionForANewerOne() throws IOException {
    var disk = disk(2);
    StoreFormat.upgrade(disk, ROOT, LOG);
    var before = content(disk);
    disk.flipBit(ROOT.resolve("format"), 7, 2);
    disk.flipBit(LOG.resolve("format"), 6, 0);

    StoreFormat.upgrade(disk, ROOT, LOG);

    assertThat(content(disk)).isEqualTo(before);
  }

  @Test
  void shouldRefuseTheOldLogOfAnotherStore() throws IOException {
    var disk = disk(1);
    disk.replace(LOG.resolve("incarnation"), "a".repeat(32).getBytes(StandardCharsets.UTF_8));

    assertThatThrownBy(() -> StoreFormat.upgrade(disk, ROOT, LOG))
        .hasMessageContaining("different stores");
  }
}
