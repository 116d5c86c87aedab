package org.ordeal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSystemDiskTest {
  @TempDir Path root;

  @Test
  void shouldServeMoreFilesThanItKeepsOpen() throws IOException {
    var system =
        (com.sun.management.UnixOperatingSystemMXBean)
            java.lang.management.ManagementFactory.getOperatingSystemMXBean();
    var before = system.getOpenFileDescriptorCount();
    var disk = new FileSystemDisk();
    var files = new ArrayList<DiskFile>();
    for (var i = 0; i < 1500; i++) {
      files.add(disk.open(Files.write(root.resolve("f" + i), new byte[] {(byte) i})));
    }
    files.getFirst().write(ByteBuffer.allocate(1), 1);
    for (var i = 0; i < files.size(); i++) {
      var read = ByteBuffer.allocate(1);
      files.get(i).read(read, 0);
      assertThat(read.get(0)).isEqualTo((byte) i);
    }
    files.getFirst().force();
    assertThat(files.getFirst().size()).isEqualTo(2);
    assertThat(system.getOpenFileDescriptorCount() - before).isLessThan(1200);
    for (var file : files) {
      file.close();
    }
  }
}
