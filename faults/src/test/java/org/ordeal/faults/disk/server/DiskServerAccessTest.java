package org.ordeal.faults.disk.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.faults.disk.control.ControlSecret;

/** Tests which requests the control port of the disk daemon serves. */
@Timeout(value = 30, unit = TimeUnit.SECONDS)
class DiskServerAccessTest {
  private static final String JSON = "Content-Type: application/json";

  private DiskServer server;
  private String host;
  private String secret;

  @BeforeEach
  void start() throws IOException {
    server = new DiskServer(0, null);
    host = "Host: 127.0.0.1:" + server.address().getPort();
    secret = server.secret().headerLine();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private int status(String method, String path, String... headers) throws IOException {
    return RawRequest.of(method, path, headers).send(server.address());
  }

  @Test
  void shouldServeWhoeverKnowsTheSecret() throws IOException {
    assertThat(status("GET", "/disks", host, secret)).isEqualTo(200);
    // Only an admitted request learns that the disk does not exist.
    assertThat(status("POST", "/disks/d/sync", host, secret, JSON)).isEqualTo(404);
    assertThat(status("POST", "/disks/d/sync", host, secret, JSON + "; charset=utf-8"))
        .isEqualTo(404);
  }

  @Test
  void shouldRefuseAnotherSecretOrNone() throws IOException {
    String other = ControlSecret.create().headerLine();
    assertThat(status("GET", "/disks", host)).isEqualTo(401);
    assertThat(status("GET", "/disks", host, other)).isEqualTo(401);
    assertThat(status("GET", "/disks", host, secret + "0")).isEqualTo(401);
    assertThat(status("GET", "/disks", host, other, secret)).isEqualTo(401);
  }

  /** A page of another site reaches loopback under a name of its own (DNS rebinding). */
  @ParameterizedTest
  @ValueSource(strings = {"Host: example.org", "Host: 127.0.0.1", "Host: 127.0.0.1.example.org:%d"})
  void shouldRefuseAnotherHost(String other) throws IOException {
    String named = other.formatted(server.address().getPort());
    assertThat(status("GET", "/disks", named, secret)).isEqualTo(403);
  }

  @Test
  void shouldRefuseWebPages() throws IOException {
    assertThat(status("POST", "/disks/d/sync", host, secret, JSON, "Origin: http://localhost"))
        .isEqualTo(403);
    assertThat(status("POST", "/disks/d/sync", host, secret, JSON, "Origin: null")).isEqualTo(403);
  }

  /** Content types that a form can post without asking the browser's leave. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Type: text/plain",
        "Content-Type: application/x-www-form-urlencoded",
        "Accept: application/json"
      })
  void shouldRefuseABodyThatIsNotDeclaredAsJson(String type) throws IOException {
    assertThat(status("POST", "/shutdown", host, secret, type)).isEqualTo(415);
  }
}
