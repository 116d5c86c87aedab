package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SummaryFilesTest {
  @TempDir Path store;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gate --policy=missing.yaml",
        "gate --run",
        "matrix --seeds=0",
        "test --instances=2"
      })
  void shouldLeaveNoEarlierPassAfterAnError(String command) throws IOException {
    List<Path> files =
        Stream.of("index.html", "junit.xml", "summary.md").map(store::resolve).toList();
    for (Path file : files) {
      Files.writeString(file, "green");
    }

    assertThat(CommandRun.of((command + " --dir=" + store).split(" ")).code()).isEqualTo(64);
    assertThat(files).allSatisfy(file -> assertThat(file).content().contains("Not finished"));
  }

  @Test
  void shouldMergeOnlyShardsOfOneMatrixAndMissTheRunsOfTheOthers() {
    for (String seed : List.of("1", "2")) {
      // The only run belongs to the first shard.
      CommandRun shard =
          CommandRun.of(
              "matrix",
              "--topology=single",
              "--flush=sync",
              "--faults=kill",
              "--seeds=1",
              "--seed=" + seed,
              "--shard=2/2",
              "--store=" + store.resolve(seed));
      assertThat(shard.code()).as(shard.output()).isZero();
    }
    String merge = "--merge=" + store.resolve("1");

    assertThat(CommandRun.of("matrix", merge, "--store=" + store).code()).isEqualTo(2);
    assertThat(store.resolve("matrix/junit.xml")).content().contains("<skipped", "<error");
    assertThat(CommandRun.of("matrix", merge + "," + store.resolve("2"), "--store=" + store).code())
        .isEqualTo(64);
  }
}
