package org.ordeal.kubernetes.job;

import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ordeal.history.text.StableJson;
import org.ordeal.kubernetes.job.PodMain.PodCommand;
import org.ordeal.kubernetes.job.PodMain.PodState;
import org.ordeal.model.store.FileTree;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/**
 * The client of one pod's {@link PodMain}, through a port-forward of the API server. A request that
 * throws {@link IOException} may be repeated. Used by one thread.
 */
final class PodLink implements AutoCloseable {

  private static final Duration QUESTION_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(30);

  /**
   * Size of an upload's pieces, each of which is confirmed. The port-forward of fabric8 7.9.0 with
   * the JDK's client loses bytes of a long request: of 123 MB, 37 MB arrived.
   */
  private static final int PIECE_BYTES = 64 << 10;

  private static final int PIECE_TRIES = 5;
  private static final Duration PIECE_TIMEOUT = Duration.ofSeconds(4);

  private final ObjectMapper json = StableJson.mapper().build();
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();
  private final Path scratch = Files.createTempDirectory("ordeal-pod");
  private final LocalPortForward forward;
  private final String token;
  private int lines;
  private long archives;

  PodLink(Namespace namespace, String pod, String token) throws IOException {
    this.token = token;
    this.forward =
        namespace
            .client()
            .pods()
            .withName(pod)
            .portForward(PodMain.PORT, InetAddress.ofLiteral("127.0.0.1"), 0);
  }

  /** Returns the pod's state, with the lines of output that no earlier call has returned. */
  PodState state() throws IOException, InterruptedException {
    try {
      PodState state = json.readValue(ask("state?" + lines), PodState.class);
      lines += state.lines().size();
      return state;
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
  }

  /** Sends files, by their names below {@code /data}, and starts the command. */
  void start(PodCommand podCommand, Map<String, Path> files)
      throws IOException, InterruptedException {
    Map<String, Path> all = new HashMap<>(files);
    all.put(
        PodMain.ORDER, Files.write(scratch.resolve("order"), json.writeValueAsBytes(podCommand)));
    Path archive = scratch.resolve("input.zip");
    try {
      Archives.pack(all, archive);
      try (InputStream in = Files.newInputStream(archive)) {
        for (long offset = 0; offset < Files.size(archive); offset += PIECE_BYTES) {
          upload(offset, in.readNBytes(PIECE_BYTES));
        }
      }
      send("start?0", BodyPublishers.noBody(), BodyHandlers.discarding(), TRANSFER_TIMEOUT);
    } finally {
      FileTree.empty(scratch);
    }
  }

  private void upload(long offset, byte[] piece) throws IOException, InterruptedException {
    for (int tries = 1; ; tries++) {
      try {
        BodyPublisher body = BodyPublishers.ofByteArray(piece);
        send("input?" + offset, body, BodyHandlers.discarding(), PIECE_TIMEOUT);
        return;
      } catch (IOException incomplete) {
        if (tries == PIECE_TRIES) {
          throw incomplete;
        }
      }
    }
  }

  /** Brings the files that are new or have changed. */
  void fetch(Path into) throws IOException, InterruptedException {
    Path archive = scratch.resolve("results.zip");
    Files.deleteIfExists(archive);
    send(
        "files?" + archives,
        BodyPublishers.noBody(),
        BodyHandlers.ofFile(archive),
        TRANSFER_TIMEOUT);
    Archives.unpack(archive, into);
    archives++;
  }

  /** Interrupts the command, as Ctrl-C does. */
  void stop() throws IOException, InterruptedException {
    ask("stop?" + lines);
  }

  /** Lets the pod end, so that another shard can have its room. */
  void release() throws InterruptedException {
    try {
      ask("release?" + lines);
    } catch (IOException unanswered) {
      // It ends with its lease.
    }
  }

  private byte[] ask(String path) throws IOException, InterruptedException {
    return send(path, BodyPublishers.noBody(), BodyHandlers.ofByteArray(), QUESTION_TIMEOUT);
  }

  private <T> T send(String path, BodyPublisher body, BodyHandler<T> answer, Duration timeout)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:%d/%s".formatted(forward.getLocalPort(), path));
    CompletableFuture<HttpResponse<T>> call =
        http.sendAsync(
            HttpRequest.newBuilder(uri).header("Authorization", token).POST(body).build(), answer);
    try {
      HttpResponse<T> response = call.get(timeout.toSeconds(), TimeUnit.SECONDS);
      if (response.statusCode() != 200) {
        throw new IOException("the pod answered with status " + response.statusCode());
      }
      return response.body();
    } catch (ExecutionException | TimeoutException failed) {
      throw new IOException(String.valueOf(failed.getMessage()), failed);
    } finally {
      call.cancel(true);
    }
  }

  @Override
  public void close() throws IOException {
    http.shutdownNow();
    FileTree.discard(scratch);
    forward.close();
  }
}
