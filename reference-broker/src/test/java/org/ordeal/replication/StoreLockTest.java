package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.api.ReplicaConfig.Flush;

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
        usual.electionTimeout(),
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
}
