package org.ordeal.faults.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.faults.disk.daemon.DiskDaemon;

/** A daemon that may have 1,024 descriptors, under programs with more files than that. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DescriptorLimitIT {
  private static final int FILES = 1_200;

  @TempDir private Path directory;
  private DiskDaemon daemon;
  private DiskOptions options;

  @BeforeEach
  void mount() throws Exception {
    daemon = DaemonOrSkip.start(directory);
    String pid = Long.toString(daemon.process().pid());
    assertThat(new ProcessBuilder("prlimit", "--pid", pid, "--nofile=1024:1024").start().waitFor())
        .isZero();
    options =
        DiskVariant.of(DiskOptions.of("d", directory.resolve("durable"), directory.resolve("disk")))
            .withAges(-1, -1)
            .withHostSync(false)
            .options();
    daemon.control().create(options);
  }

  @AfterEach
  void stop() {
    if (daemon != null) {
      daemon.close();
    }
  }

  private void syncOne(String name) throws IOException {
    try (FileChannel log =
        FileChannel.open(
            options.mountPoint().resolve(name),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE)) {
      log.write(ByteBuffer.wrap(name.getBytes(java.nio.charset.StandardCharsets.UTF_8)));
      log.force(true);
    }
  }

  @Test
  void shouldSyncAndAnswerWithMoreUnsyncedFilesThanDescriptors() throws IOException {
    for (int i = 0; i < FILES; i++) {
      Files.writeString(options.mountPoint().resolve("f" + i), "text");
    }
    syncOne("log");
    assertThat(daemon.control().statistics("d").dirtyPages()).isEqualTo(FILES);
    daemon.control().sync("d");
    assertThat(options.backing().resolve("f" + (FILES - 1))).hasContent("text");
    assertThat(options.backing().resolve("log")).hasContent("log");
  }

  /** Opening one too many fails; what is open, and the control port, go on. */
  @Test
  void shouldKeepDescriptorsForItselfWhereProgramsHaveTooManyFilesOpen() throws IOException {
    for (int i = 0; i < FILES; i++) {
      Files.writeString(options.mountPoint().resolve("f" + i), "text");
    }
    daemon.control().sync("d");
    List<FileChannel> open = new ArrayList<>();
    try {
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < FILES; i++) {
                  open.add(FileChannel.open(options.mountPoint().resolve("f" + i)));
                }
              })
          .hasMessageContaining("Too many open files");
      assertThat(daemon.control().statistics("d").dirtyPages()).isZero();
      open.getFirst().close();
      syncOne("f0");
    } finally {
      for (FileChannel each : open) {
        each.close();
      }
    }
    syncOne("after");
  }
}
