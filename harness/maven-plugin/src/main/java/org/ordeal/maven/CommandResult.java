package org.ordeal.maven;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.maven.plugin.MojoFailureException;

/** The end of a command of Ordeal. */
final class CommandResult {
  /** The exit code of a failed run, or of a gate that has decided, and is closed. */
  static final int FAILED = 1;

  private static final String ERROR_PREFIX = "ordeal: ";
  private static final long STOP_SECONDS = 60;

  private final int exitCode;
  private final String error;

  CommandResult(int exitCode, String error) {
    this.exitCode = exitCode;
    this.error = error;
  }

  /** Runs a command to its end. If Maven ends first, the command gets time to stop its nodes. */
  static CommandResult of(ProcessBuilder command, Consumer<String> output) throws IOException {
    Process process = command.start();
    process.getOutputStream().close();
    Thread hook = new Thread(() -> stop(process));
    Runtime.getRuntime().addShutdownHook(hook);
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
      String error = "";
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        output.accept(line);
        error = line.startsWith(ERROR_PREFIX) ? line.substring(ERROR_PREFIX.length()) : error;
      }
      return new CommandResult(process.waitFor(), error);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("Interrupted while Ordeal ran.");
    } finally {
      stop(process);
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException shuttingDown) {
        // The hook is running.
      }
    }
  }

  private static void stop(Process process) {
    process.destroy();
    try {
      process.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  int exitCode() {
    return exitCode;
  }

  /** Returns Ordeal's own sentence about an early end, or else one about its exit code. */
  String error() {
    return error.isEmpty()
        ? "Ordeal ended with exit code " + exitCode + "; see its output."
        : error;
  }

  void requireSuccess() throws MojoFailureException {
    if (exitCode != 0) {
      throw new MojoFailureException(error());
    }
  }
}
