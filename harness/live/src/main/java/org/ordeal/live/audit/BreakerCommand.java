package org.ordeal.live.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.workloads.client.ClusterAccess.Credentials;

/**
 * The command that breaks a cluster while it is audited. It runs in a shell; its output goes to a
 * file. Used by one thread.
 */
record BreakerCommand(Process process) implements AutoCloseable {

  /** Variable in which the command finds the file for its log of faults. */
  static final String LOG_VARIABLE = "ORDEAL_FAULT_LOG";

  private static final long END_SECONDS = 5;

  /** A first word that is neither an assignment nor the name of a new function. */
  private static final Pattern PROGRAM = Pattern.compile("([\\w./-]+)($|\\s+[^\\s(])");

  /**
   * Refuses a command that begins with a program which the shell does not find.
   *
   * @param command null for none
   */
  static void check(@Nullable String command) {
    Matcher first = PROGRAM.matcher(command == null ? "" : command.strip());
    Path nowhere = Path.of("/dev/null");
    if (first.lookingAt()) {
      String program = first.group(1);
      Process search = start("command -v " + program, nowhere, nowhere, System.getenv()).process;
      if (search.onExit().join().exitValue() != 0) {
        throw new EnvironmentException(
            "--during needs %s, which was not found. Install it, or give its whole path."
                .formatted(program));
      }
    }
  }

  /**
   * Starts the command.
   *
   * @param output gets what it prints
   * @param log file in which it may record its faults, see {@link FaultLog}
   * @param environment its variables, of which it does not get the audit's account
   * @throws EnvironmentException where there is no shell
   */
  static BreakerCommand start(
      String command, Path output, Path log, Map<String, String> environment) {
    ProcessBuilder builder =
        new ProcessBuilder(List.of("sh", "-c", command))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
    builder.environment().clear();
    builder.environment().putAll(environment);
    // What it prints is kept with the run.
    builder.environment().keySet().removeAll(Credentials.VARIABLES);
    builder.environment().put(LOG_VARIABLE, log.toString());
    try {
      return new BreakerCommand(builder.start());
    } catch (IOException e) {
      throw new EnvironmentException(
          "The command of --during could not be started: %s.".formatted(e.getMessage()), e);
    }
  }

  boolean running() {
    return process.isAlive();
  }

  /** Returns a sentence if the command has failed, in which case it may have injected no fault. */
  Optional<String> failure() {
    return process.isAlive() || process.exitValue() == 0
        ? Optional.empty()
        : Optional.of(
            "The command of --during ended with exit code %d.".formatted(process.exitValue()));
  }

  /** Ends the command and its child processes, if it still runs. */
  @Override
  public void close() {
    List<ProcessHandle> all = process.descendants().toList();
    process.destroy();
    all.forEach(ProcessHandle::destroy);
    try {
      if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException ended) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
    all.forEach(ProcessHandle::destroyForcibly);
  }
}
