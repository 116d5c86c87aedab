package org.ordeal.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterUpCommandTest {
  @Test
  void shouldReplaceAnEarlierLogByOneThatOnlyItsOwnerReads(@TempDir Path directory)
      throws IOException {
    Path other = Files.writeString(directory.resolve("other"), "kept");
    Path log = Files.createSymbolicLink(directory.resolve("cluster.log"), other);
    ClusterUpCommand.createLog(log);
    assertThat(log).isEmptyFile();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log)))
        .isEqualTo("rw-------");
    assertThat(other).hasContent("kept");
  }
}
