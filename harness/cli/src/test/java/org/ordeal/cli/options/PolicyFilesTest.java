package org.ordeal.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PolicyFilesTest {
  @TempDir private Path conf;

  @Test
  void shouldNameTheLinesOfAPolicysFilesThatRocketmqIgnores() throws IOException {
    Files.writeString(
        conf.resolve("a.conf"), "brokerName=a\nflushIntervalCommitLog=1s\ninSyncReplica=2\n");

    assertThat(PolicyFiles.read(List.of(conf), "rocketmq:5.5.1").caveats())
        .anyMatch(line -> line.contains("a.conf:2"))
        .anyMatch(line -> line.contains("a.conf:3"));
  }
}
