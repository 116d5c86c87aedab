package org.ordeal.faults.disk.daemon;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.faults.disk.control.ControlSecret;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.ObjectMapper;

/**
 * The process that serves fault disks, seen from the process that started it.
 *
 * <p>It holds the other end of the daemon's standard input: when this process ends, in whatever
 * way, the daemon sees the end of file, unmounts and exits. Thread-safe.
 */
public record DiskDaemon(Process process, DiskControl control) implements AutoCloseable {
  private static final long START_TIMEOUT_SECONDS = 30;
  private static final long STOP_TIMEOUT_SECONDS = 15;

  /**
   * Starts a daemon and waits until it answers.
   *
   * @param directory where its log ({@code disk-daemon.log}) goes; created if absent
   * @param lightLoad whether the load is too light to repay the optimizing compiler
   * @throws DiskException if this machine can not mount, or the daemon does not come up
   */
  public static DiskDaemon start(Path directory, boolean lightLoad) throws DiskException {
    FuseSupport support = FuseSupport.probe();
    if (!support.available()) {
      throw new DiskException("No fault disk can be mounted here. " + support.reason());
    }
    Path log = directory.resolve("disk-daemon.log");
    try {
      Files.createDirectories(directory);
      Process process =
          new ProcessBuilder(command(lightLoad))
              .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start();
      return new DiskDaemon(process, awaitControl(process, log));
    } catch (DiskException e) {
      throw e;
    } catch (IOException e) {
      throw new DiskException("The disk daemon could not be started: " + e.getMessage(), e);
    }
  }

  private static List<String> command(boolean lightLoad) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xms32m",
            "-Xmx160m",
            "-Xss512k",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-XX:TieredStopAtLevel=" + (lightLoad ? 1 : 4),
            // Or each answer waits 40 ms for the acknowledgement of its header.
            "-Dsun.net.httpserver.nodelay=true",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            String.join(":", classPath().stream().map(Path::toString).toList()),
            DiskMain.class.getName()));
    return command;
  }

  /** Returns the jars or folders that the daemon needs: its own, and Jackson's. */
  public static List<Path> classPath() {
    return Stream.of(DiskMain.class, ObjectMapper.class, JsonFactory.class, JsonCreator.class)
        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
        .map(location -> Path.of(URI.create(location.toString())))
        .distinct()
        .toList();
  }

  private static DiskControl awaitControl(Process process, Path log) throws DiskException {
    BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
    CompletableFuture<DiskControl> control = new CompletableFuture<>();
    Thread.ofPlatform()
        .daemon()
        .name("disk-daemon-output")
        .start(
            () -> {
              try {
                control.complete(readControl(out));
                // Read on, so that the daemon never waits for its output.
                out.transferTo(Writer.nullWriter());
              } catch (IOException | IllegalArgumentException e) {
                control.completeExceptionally(e);
              }
            });
    try {
      return control.get(START_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new DiskException("Interrupted while the disk daemon started.", e);
    } catch (ExecutionException | TimeoutException e) {
      process.destroyForcibly();
      throw new DiskException(
          "The disk daemon did not come up within "
              + START_TIMEOUT_SECONDS
              + " s; see "
              + log
              + ".",
          e);
    }
  }

  /**
   * Reads the two lines with which a daemon says that it serves, and how to command it. What its
   * JVM prints before them is skipped.
   */
  static DiskControl readControl(BufferedReader out) throws IOException {
    String address = out.readLine();
    while (address != null && !address.startsWith(DiskMain.READY)) {
      address = out.readLine();
    }
    String header = out.readLine();
    ControlSecret secret = header == null ? null : ControlSecret.parse(header);
    if (address == null || secret == null) {
      throw new IOException("The disk daemon ended, or did not say where it listens.");
    }
    return new DiskControl(URI.create(address.substring(DiskMain.READY.length()).trim()), secret);
  }

  /**
   * Unmounts all its disks and ends it; kills it and sweeps its mounts away if it does not end by
   * itself.
   */
  @Override
  public void close() {
    boolean ended = false;
    try {
      if (process.isAlive()) {
        try {
          control.shutdown();
        } catch (DiskException e) {
          // The end of its standard input, below, tells it the same.
        }
      }
      control.close();
      try {
        process.getOutputStream().close();
      } catch (IOException e) {
        // It is gone already.
      }
      ended = process.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!ended) {
      process.destroyForcibly();
    }
    StaleMounts.sweepOf(process.pid());
  }
}
