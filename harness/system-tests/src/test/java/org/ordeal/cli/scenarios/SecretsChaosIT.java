package org.ordeal.cli.scenarios;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.model.store.FileTree;

/** A command may be killed at any moment, and a pipeline then publishes its store. */
class SecretsChaosIT {
  private static final String SECRET = "Canary7Secret";

  @TempDir private Path store;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run durability --topology single --nameservers 1 --clients 1 --faults none --time 3s",
        "conformance --area sending",
        "explore --topology single --time 1s"
      })
  void shouldHaveNoPasswordInTheStoreAtAnyMoment(String line) throws IOException {
    FuseSupport fuse = FuseSupport.probe();
    assumeThat(fuse.available() || !line.startsWith("explore")).as(fuse.reason()).isTrue();
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.addAll(List.of("--property=sslPassword=" + SECRET, "--store=" + store));
    Set<Path> exposed = ConcurrentHashMap.newKeySet();

    var command =
        CompletableFuture.supplyAsync(
            () -> CommandRun.of(words.toArray(String[]::new)), Thread.ofPlatform()::start);
    await()
        .atMost(Duration.ofMinutes(5))
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptionsMatching(
            moved -> moved instanceof IOException || moved instanceof UncheckedIOException)
        .until(
            () -> {
              boolean ended = command.isDone();
              exposed.addAll(filesWith(SECRET));
              return ended;
            });

    assertThat(exposed).isEmpty();
    assertThat(command.join().output()).doesNotContain(SECRET);
    assertThat(filesWith("sslPassword=" + "*".repeat(SECRET.length())))
        .as(command.join().output())
        .anyMatch(file -> file.endsWith("nodes/n0/broker.conf"));
  }

  @Test
  void shouldHaveNoPasswordInTheStoreOfAManualClusterAndKeepItsData() throws IOException {
    String place = "--store=" + store;
    Path note = store.resolve("cluster/nodes/n0/note");
    Files.writeString(Files.createDirectories(note.getParent()).resolve("note"), "earlier");
    try {
      CommandRun up =
          CommandRun.of(
              "cluster",
              "up",
              "--topology=single",
              "--nameservers=1",
              "--no-disks",
              "--property=sslPassword=" + SECRET,
              place);
      assertThat(store.resolve("cluster/cluster.json")).as(up.output()).exists();
      assertThat(filesWith(SECRET)).isEmpty();
    } finally {
      CommandRun.of("cluster", "down", place);
    }

    assertThat(filesWith(SECRET)).isEmpty();
    assertThat(filesWith("sslPassword=" + "*".repeat(SECRET.length())))
        .contains(store.resolve("cluster/nodes/n0/broker.conf"));
    assertThat(note).hasContent("earlier");
  }

  private List<Path> filesWith(String text) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path file : FileTree.files(store)) {
      if (Files.isRegularFile(file)
          && new String(Files.readAllBytes(file), ISO_8859_1).contains(text)) {
        found.add(file);
      }
    }
    return found;
  }
}
