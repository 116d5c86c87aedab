package org.ordeal.faults.disk;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.ordeal.faults.disk.control.ControlSecret;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Carries the requests of a {@link DiskControl} to a daemon. Thread-safe. */
final class HttpDiskTransport implements DiskControl.DiskTransport {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  private final URI address;
  private final ControlSecret secret;
  private final HttpClient client =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();

  HttpDiskTransport(URI address, ControlSecret secret) {
    this.address = address;
    this.secret = secret;
  }

  URI address() {
    return address;
  }

  @Override
  public String send(String method, String path, String body) throws DiskException {
    try {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(address.resolve(path))
              .timeout(TIMEOUT)
              .header(ControlSecret.HEADER, secret.headerValue());
      if (body.isEmpty()) {
        request.method(method, BodyPublishers.noBody());
      } else {
        request.header("Content-Type", "application/json");
        request.method(method, BodyPublishers.ofString(body));
      }
      HttpResponse<String> response =
          client.send(request.build(), HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
      if (response.statusCode() >= 300) {
        throw new DiskException(
            JSON.readTree(response.body()).path("error").asString(response.body()));
      }
      return response.body();
    } catch (DiskException e) {
      throw e;
    } catch (IOException | JacksonException e) {
      throw new DiskException(
          "The disk daemon at " + address + " did not answer " + method + " " + path + ": " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DiskException(
          "Interrupted while the disk daemon answered " + method + " " + path + ".", e);
    }
  }

  void close() {
    client.shutdownNow();
  }
}
