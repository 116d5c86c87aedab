package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminProgramTest {

  @Test
  void shouldDeleteTheMessagesThatTheToolSavedAndNoOthers(@TempDir Path root) throws IOException {
    Path folder = Files.createDirectories(root.resolve("rocketmq/msgbodys"));
    Path ours = Files.createFile(folder.resolve("7F-A"));
    Path theirs = Files.createFile(folder.resolve("7E"));

    AdminProgram.deleteBodies(
        "Path: %s\nPath: %s/../msgbodys/7E\n".formatted(ours, folder), folder);
    assertThat(folder.toFile().list()).containsExactly("7E");

    AdminProgram.deleteBodies("Path: %s\n".formatted(theirs), folder);
    assertThat(root).isEmptyDirectory();
  }
}
