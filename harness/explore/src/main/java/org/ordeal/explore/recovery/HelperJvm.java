package org.ordeal.explore.recovery;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.check.Moment;
import org.ordeal.explore.recovery.HelperMain.HelperAnswer;
import org.ordeal.explore.recovery.HelperMain.HelperRequest;
import org.ordeal.explore.recovery.HelperMain.HelperSetup;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.store.FileTree;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/**
 * Recovers stores in one JVM that has the system's own jars, several at a time. Its anomalies are
 * proposals. The JVM is replaced when it ends, hangs or has grown too large. Thread-safe.
 */
public final class HelperJvm implements Recoverer, AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long MAX_RESIDENT_KIB = 700 << 10;
  private static final ObjectMapper JSON = StableJson.mapper().build();

  private final Path directory;
  private final ProcessBuilder builder;
  private final AtomicLong numbers = new AtomicLong();
  private final ReadWriteLock company = new ReentrantReadWriteLock(true);
  private @Nullable Life life;

  /**
   * Prepares the JVM; the first recovery starts it.
   *
   * @param flags of the broker's JVM
   * @param directory for its files and the images
   * @param log takes its standard error; an instrumented build records its coverage beside it
   */
  public HelperJvm(HelperSetup setup, List<String> flags, Path directory, Path log)
      throws IOException {
    this.directory = directory;
    builder = HelperCommand.of(HelperMain.class, setup, flags, directory, log);
  }

  @Override
  public ImageResult recover(StoreFiles store, Moment crash)
      throws IOException, InterruptedException {
    // Another image may have ended the JVM, so an image gets it for itself before it is blamed.
    for (Lock turn : List.of(company.readLock(), company.writeLock())) {
      turn.lockInterruptibly();
      try {
        return attempt(store, crash);
      } catch (ExecutionException ended) {
        // The next attempt starts another JVM.
      } finally {
        turn.unlock();
      }
    }
    return ImageResult.failure(AnomalyKind.DOES_NOT_START, "The helper JVM ends.");
  }

  private ImageResult attempt(StoreFiles store, Moment crash)
      throws IOException, InterruptedException, ExecutionException {
    long number = numbers.incrementAndGet();
    Path image = Files.createDirectory(directory.resolve("image-" + number));
    store.writeTo(image);
    Life present = life(number % 25 == 0);
    try {
      return present
          .ask(new HelperRequest(number, image.toString(), crash))
          .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      present.end();
      return ImageResult.failure(
          AnomalyKind.HANGS, "No result after %d s.".formatted(TIMEOUT.toSeconds()));
    } finally {
      // A thread of the store may have outlived it. The whole directory is deleted at the end.
      FileTree.discard(image);
    }
  }

  private synchronized Life life(boolean weigh) throws IOException {
    if (life != null && weigh && life.residentKib() > MAX_RESIDENT_KIB) {
      life.end();
    }
    if (life == null || life.ended || !life.process.isAlive()) {
      close();
      FileTree.empty(directory.resolve("tmp"));
      life = new Life(builder.start());
    }
    return life;
  }

  @Override
  public synchronized void close() {
    if (life != null) {
      life.end();
    }
  }

  /** One process, and the questions that it has not answered. */
  private static final class Life {
    private final Process process;
    private final Map<Long, CompletableFuture<ImageResult>> open = new ConcurrentHashMap<>();
    private volatile boolean ended;

    Life(Process process) {
      this.process = process;
      Thread.ofPlatform().daemon().name("helper-answers").start(this::listen);
    }

    synchronized CompletableFuture<ImageResult> ask(HelperRequest question) {
      CompletableFuture<ImageResult> answer = new CompletableFuture<>();
      open.put(question.number(), answer);
      try {
        Writer out = process.outputWriter(StandardCharsets.UTF_8);
        out.write(JSON.writeValueAsString(question) + "\n");
        out.flush();
      } catch (IOException e) {
        answer.completeExceptionally(e);
      }
      if (ended) {
        answer.completeExceptionally(new IOException("ended"));
      }
      return answer;
    }

    private void listen() {
      try (BufferedReader in = process.inputReader(StandardCharsets.UTF_8)) {
        for (String line = in.readLine(); line != null; line = in.readLine()) {
          // The JVM itself prints warnings to standard output.
          if (line.startsWith("{")) {
            HelperAnswer answer = JSON.readValue(line, HelperAnswer.class);
            CompletableFuture<ImageResult> waiting = open.remove(answer.number());
            if (waiting != null) {
              waiting.complete(answer.outcome());
            }
          }
        }
      } catch (IOException | JacksonException e) {
        // It has ended within a line.
      }
      ended = true;
      open.values().forEach(answer -> answer.completeExceptionally(new IOException("ended")));
    }

    long residentKib() {
      try {
        String statm = Files.readString(Path.of("/proc/" + process.pid() + "/statm"));
        return Long.parseLong(statm.split(" ", -1)[1]) * 4;
      } catch (IOException gone) {
        return 0;
      }
    }

    void end() {
      process.destroyForcibly().onExit().join();
    }
  }
}
