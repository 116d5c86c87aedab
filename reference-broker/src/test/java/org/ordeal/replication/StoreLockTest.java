package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.store.SimulatedDisk;

class StoreLockTest {
  @TempDir Path root;

  private ReplicaConfig config(String directory, String commitLog) throws IOException {
    var usual = Drafts.config(root, Drafts.members(1), "n0", Flush.SYNC, 1 << 20);
    return new ReplicaConfig(
        usual.group(),
        usual.self(),
        usual.members(),
        root.resolve(directory),
        root.resolve(commitLog),
        usual.storeHost(),
        usual.storage(),
        usual.elections(),
        usual.clock());
  }

  @Test
  void shouldRefuseACommitLogThatAnotherBrokerUses() throws IOException {
    try (var _ = StoreLock.take(config("a", "log"))) {
      assertThatThrownBy(() -> StoreLock.take(config("b", "log")))
          .hasMessageContaining("log is in use by another broker")
          .hasMessageContaining("storePathCommitLog");
    }
    StoreLock.take(config("b", "log")).close();
  }

  @Test
  void shouldRefuseADirectoryThatIsTheOtherBrokersUnderAnotherName() throws IOException {
    Files.createSymbolicLink(root.resolve("link"), Files.createDirectory(root.resolve("log")));
    try (var _ = StoreLock.take(config("a", "log"))) {
      assertThatThrownBy(() -> StoreLock.take(config("b", "link"))).hasMessageContaining("in use");
      assertThatThrownBy(() -> StoreLock.take(config("link", "c"))).hasMessageContaining("in use");
    }
  }

  @Test
  void shouldTakeOneDirectoryForBoth() throws IOException {
    StoreLock.take(config("a", "a")).close();
  }

  @Test
  void shouldTakeALockFileThatACrashHasLeft() throws IOException {
    Files.createFile(Files.createDirectory(root.resolve("a")).resolve("lock"));
    StoreLock.take(config("a", "log")).close();
  }

  private void write(String name, byte[] content) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.write(root.resolve(name), content);
  }

  private List<String> everything() throws IOException {
    var found = new ArrayList<String>();
    try (var paths = Files.walk(root)) {
      for (var path : paths.sorted().toList()) {
        var content = Files.isDirectory(path) ? null : Files.readAllBytes(path);
        found.add(path + " " + Files.getLastModifiedTime(path) + Arrays.toString(content));
      }
    }
    return found;
  }

  private void assertRefusedAndUnchanged(ReplicaConfig config) throws IOException {
    var before = everything();
    assertThatThrownBy(() -> Replicas.open(config)).hasMessageContaining("did not write");
    assertThat(everything()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "commitlog/00000000000000000000",
        "commitlog/00000000001073741824",
        "consumequeue/T/0/00000000000000000000",
        "index/20270101000000000",
        "dledger-n0/data/00000000000000000000",
        "config/topics.json",
        "checkpoint",
        "state/notes.txt"
      })
  void shouldRefuseAForeignStoreAndLeaveItUnchanged(String file) throws IOException {
    write("n0/" + file, "of another broker".getBytes(StandardCharsets.UTF_8));
    assertRefusedAndUnchanged(config("n0", "n0/commitlog"));
    assertRefusedAndUnchanged(Drafts.config(root, Drafts.members(3), "n0", Flush.SYNC, 4096));
  }

  @Test
  void shouldRefuseAForeignLogBesideItsOwnFiles() throws IOException {
    write("a/vote", new byte[VoteFile.BYTES]);
    write("preallocated/" + "0".repeat(20), new byte[4096]);
    write("a/copied/" + "0".repeat(20), HexFormat.of().parseHex("00000100daa320a7"));
    assertRefusedAndUnchanged(config("a", "preallocated"));
    assertRefusedAndUnchanged(config("a", "a/copied"));
  }

  @Test
  void shouldTakeWhatAPowerLossAtEachStepOfTheFirstStartLeaves() throws IOException {
    for (var step = 1; step < 40; step++) {
      var config = config("s" + step, "s" + step + "/commitlog");
      var disk = new SimulatedDisk();
      disk.losePowerAt(step);
      try {
        new ReplicaStore(disk, config, List.of(), _ -> {}).close();
      } catch (SimulatedDisk.PowerLoss e) {
        disk.losePowerAt(Long.MAX_VALUE);
      }
      var after = step % 2 == 0 ? disk : disk.powerLoss(new Random(step), 0.5);
      after.losePowerAt(Long.MAX_VALUE);
      for (var name : after.list(config.commitLogDirectory())) {
        var file = config.commitLogDirectory().resolve(name);
        write(file.toString(), Objects.requireNonNull(after.readAll(file)));
      }
      StoreLock.take(config).close();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 64})
  void shouldTakeAnUnwrittenHeaderAndUnrelatedFiles(int bytes) throws IOException {
    write("log/" + "0".repeat(20), new byte[bytes]);
    write("log/lost+found/1", new byte[1]);
    write("a/broker.conf", new byte[1]);
    Files.createDirectory(root.resolve("a/index"));
    StoreLock.take(config("a", "log")).close();
  }
}
