package org.ordeal.cluster.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.NodeProgram;

class AotCacheIT {

  @TempDir private Path directory;
  private final List<String> said = new ArrayList<>();

  /** A training that fails unless a server for all addresses listens on its own only. */
  public static final class Listener {
    private Listener() {}

    public static void main(String[] arguments) throws IOException {
      try (ServerSocket server = new ServerSocket()) {
        server.bind(new InetSocketAddress(21_876));
        // The JDK repeats what it was asked for, so another server shows what is free.
        try (ServerSocket beside = new ServerSocket()) {
          beside.bind(new InetSocketAddress("127.0.1.255", 21_876));
        }
      }
    }
  }

  private Optional<AotCache> cache(Path caches, List<String> flags) throws InterruptedException {
    NodeProgram training =
        new NodeProgram(
            Listener.class.getName(), List.of(), flags, List.of(), Map.of(), Map.of(), null);
    // Builds that differ only in conf/ have other digests, and must share a cache.
    return AotCache.of(
        caches,
        new ApacheSystem("dist:x", "digest " + said.size(), List.of()),
        training,
        said::add);
  }

  @Test
  void shouldTrainOnceOnLoopbackAndLeaveOnlyTheCache() throws Exception {
    Path caches = directory.resolve("with space");
    AotCache cache = cache(caches, List.of()).orElseThrow(() -> new AssertionError(said));

    assertThat(cache(caches, List.of())).contains(cache);
    assertThat(said).singleElement().asString().startsWith("training an AOT cache");
    try (Stream<Path> files = Files.list(cache.directory())) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrder("nodes.aot", "training.jar", "lock");
    }
  }

  @Test
  void shouldGoOnWithoutACacheAndNotRepeatAFailedTraining() throws Exception {
    assertThat(cache(directory, List.of("-XX:+NoSuchFlag"))).isEmpty();
    assertThat(cache(directory, List.of("-XX:+NoSuchFlag"))).isEmpty();

    assertThat(said).hasSize(2).last().asString().contains("without an AOT cache", "failed.log");
  }

  @Test
  void shouldGoOnWhereNoCacheCanBeWritten() throws Exception {
    assertThat(cache(Files.createFile(directory.resolve("file")), List.of())).isEmpty();
  }
}
