package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.image.ContainerImage;
import org.ordeal.cluster.image.ToyImages;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.failure.EnvironmentException;
import org.testcontainers.shaded.com.github.dockerjava.core.DefaultDockerClientConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientImpl;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Loads images into a stand-in for Docker 29, whose ids are not those of the archives. */
class ImageStoresTest {
  private final ObjectMapper json = StableJson.mapper().build();
  private volatile @Nullable JsonNode stored;
  private volatile boolean ignoresArchives;
  private HttpServer server;
  private DockerClient engine;
  @TempDir Path directory;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    String host = "tcp://127.0.0.1:" + server.getAddress().getPort();
    engine =
        DockerClientImpl.getInstance(
            DefaultDockerClientConfig.createDefaultConfigBuilder().withDockerHost(host).build(),
            new ZerodepDockerHttpClient.Builder().dockerHost(URI.create(host)).build());
  }

  @AfterEach
  void stop() throws IOException {
    engine.close();
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonNode answer = stored;
      if (exchange.getRequestURI().getPath().endsWith("/load")) {
        store(new TarArchiveInputStream(exchange.getRequestBody()));
        answer = json.createObjectNode().put("stream", "Loaded image: ordeal/toy:test");
      }
      exchange.sendResponseHeaders(answer == null ? 404 : 200, 0);
      exchange.getResponseBody().write(json.writeValueAsBytes(answer));
    }
  }

  private void store(TarArchiveInputStream archive) throws IOException {
    for (var entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
      if (entry.getName().equals("config.json") && !ignoresArchives) {
        JsonNode configuration = json.readTree(archive.readAllBytes());
        ObjectNode image = json.createObjectNode().put("Id", "sha256:" + UUID.randomUUID());
        image.putObject("RootFS").set("Layers", configuration.at("/rootfs/diff_ids"));
        image.putObject("Config").set("Entrypoint", configuration.at("/config/Entrypoint"));
        stored = image;
      }
    }
  }

  private ContainerImage image(String content) throws IOException {
    return ToyImages.of("ordeal/toy:test", directory, Map.of("/nothing", content));
  }

  @Test
  void shouldLoadEachContentOnceWhateverItsId() throws IOException {
    assertThat(image("first").load(engine)).isTrue();
    assertThat(image("first").load(engine)).isFalse();
    assertThat(image("second").load(engine)).isTrue();
  }

  @Test
  void shouldNotRunTheBuildBefore() throws IOException {
    image("first").load(engine);
    ignoresArchives = true;
    ContainerImage second = image("second");

    assertThatThrownBy(() -> second.load(engine))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("other content");
  }

  @ParameterizedTest
  @CsvSource({
    "apache/rocketmq, apache/rocketmq:latest",
    "localhost:5000/rocketmq, localhost:5000/rocketmq:latest",
    "apache/rocketmq:5.1.0, apache/rocketmq:5.1.0",
    "apache/rocketmq@sha256:0a, apache/rocketmq@sha256:0a"
  })
  void shouldPullOneTagOnly(String named, String pulled) {
    assertThat(ImageProvider.withTag(named)).isEqualTo(pulled);
  }

  @ParameterizedTest
  @CsvSource({"github.com/Shopify/toxiproxy/v2/cmd/server, true", "example.com/shop/server, false"})
  void shouldTakeAProgramNamedServerOnlyIfItIsToxiproxy(String module, boolean taken)
      throws IOException {
    Path program =
        Files.writeString(directory.resolve("server"), "ELF\u0002path\t" + module + "\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();

    assertThat(NodeImages.isToxiproxy(program)).isEqualTo(taken);
  }
}
