package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.cluster.image.Images;
import org.ordeal.faults.toxiproxy.ToxiproxyMain;
import org.testcontainers.containers.GenericContainer;

/** Both servers, each as the proxy of its own API. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ToxiproxyServerIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @ParameterizedTest
  @EnumSource(ToxiproxyServer.class)
  void shouldCutAndHealALink(ToxiproxyServer server) throws Exception {
    assumeThat(Engine.missing()).as(Engine.missing().orElse("")).isEmpty();
    Engine engine = Engine.connect();
    if (server == ToxiproxyServer.ORIGINAL) {
      assumeThat(NodeImages.hasToxiproxy(engine.client())).as(NodeImages.NO_SERVER).isTrue();
    }
    NodeImages images = new NodeImages(engine.client(), Images.standard(), line -> {});
    String image = server.image(images);
    GenericContainer<?> container = server.container(image);
    engine.describe(container, image, "toxiproxy", "ordeal-of-a-test-" + UUID.randomUUID());
    try {
      container.start();
      cutAndHeal(address(container));
    } finally {
      engine.removeContainer(container.getContainerId());
    }
  }

  private static String address(GenericContainer<?> container) {
    return container
        .getCurrentContainerInfo()
        .getNetworkSettings()
        .getNetworks()
        .values()
        .iterator()
        .next()
        .getIpAddress();
  }

  private static void cutAndHeal(String host) throws IOException {
    ToxiproxyClient client = new ToxiproxyClient(host, ToxiproxyMain.PORT);
    await().atMost(TIMEOUT).ignoreExceptions().until(() -> client.version() != null);
    Proxy link = client.createProxy("itself", "0.0.0.0:9000", "127.0.0.1:" + ToxiproxyMain.PORT);
    await().atMost(TIMEOUT).ignoreExceptions().until(() -> ask(host) == 200);

    link.toxics().timeout("cut", ToxicDirection.DOWNSTREAM, 0);
    assertThatThrownBy(() -> ask(host)).isInstanceOf(HttpTimeoutException.class);

    link.toxics().get("cut").remove();
    await().atMost(TIMEOUT).ignoreExceptions().until(() -> ask(host) == 200);
    assertThat(link.toxics().getAll()).isEmpty();
  }

  /** Each time on a new connection: one that was cut stays so. */
  private static int ask(String host) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client
          .send(
              HttpRequest.newBuilder(URI.create("http://" + host + ":9000/version"))
                  .timeout(Duration.ofSeconds(2))
                  .build(),
              HttpResponse.BodyHandlers.discarding())
          .statusCode();
    }
  }
}
