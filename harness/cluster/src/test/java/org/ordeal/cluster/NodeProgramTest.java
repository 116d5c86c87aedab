package org.ordeal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProgramTest {

  @TempDir private Path build;

  private Path file(String name, long seconds) throws IOException {
    return Files.setLastModifiedTime(
        Files.createFile(build.resolve(name)), FileTime.fromMillis(seconds * 1_000));
  }

  private static Optional<Path> current(Path cache, Path... classPath) {
    return new NodeProgram(
            "Main", List.of(classPath), List.of(), List.of(), Map.of(), Map.of(), cache)
        .currentAotCache();
  }

  @Test
  void shouldUseNoCacheOfAnEarlierBuild() throws IOException {
    Path jar = file("broker.jar", 1);
    Path cache = file("broker.aot", 2);

    assertThat(current(cache, jar)).contains(cache);
    assertThat(current(cache, jar, file("rebuilt.jar", 3))).isEmpty();
    assertThat(current(cache, build, jar)).isEmpty();
    assertThat(current(build.resolve("absent.aot"), jar)).isEmpty();
  }
}
