package org.ordeal.cli.simulation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.cli.CommandRun;
import org.ordeal.history.Results;
import org.ordeal.model.store.RunDirectory;

/** One {@code ordeal run --runtime simulation}, with a store of its own. */
record SimulatedTrial(CommandRun command, Path store) {

  private static List<String> arguments(Path store, String options) {
    List<String> all = new ArrayList<>(List.of("run", "--runtime=simulation", "--store=" + store));
    all.addAll(List.of(options.split(" ")));
    return all;
  }

  /** Runs it in a worker of this JVM, which earlier trials have warmed. */
  static SimulatedTrial of(Path directory, String options) throws IOException {
    Path store = Files.createTempDirectory(directory, "store");
    return new SimulatedTrial(
        CommandRun.of(arguments(store, options).toArray(String[]::new)), store);
  }

  /** Runs it from another JVM, in a cold worker with further options. */
  static SimulatedTrial cold(Path directory, String options, String javaOptions)
      throws IOException, InterruptedException {
    Path store = Files.createTempDirectory(directory, "store");
    List<String> command = CommandRun.inOwnJvm(arguments(store, options));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("ORDEAL_SIMULATION_JAVA_OPTIONS", javaOptions);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new SimulatedTrial(new CommandRun(process.waitFor(), output), store);
  }

  RunDirectory run() {
    return RunDirectory.existing(store.resolve("latest"));
  }

  Results results() {
    return run().readResults();
  }
}
