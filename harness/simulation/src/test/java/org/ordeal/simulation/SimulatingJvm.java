package org.ordeal.simulation;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.simulation.patch.JdkPatch;

/** A {@link SceneMain} in a JVM with the patch. */
final class SimulatingJvm implements AutoCloseable {
  private final Process process;
  private final BufferedWriter orders;
  private final BufferedReader answers;

  record Played(String result, long fingerprint, String doubts) {}

  SimulatingJvm(Path directory) throws IOException {
    Path classes =
        Path.of(
            URI.create(
                SceneMain.class.getProtectionDomain().getCodeSource().getLocation().toString()));
    List<String> command =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(JdkPatch.cachedIn(directory).jvmOptions());
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            SceneMain.class.getName(),
            classes.toString(),
            directory.toString()));
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    orders = process.outputWriter(StandardCharsets.UTF_8);
    answers = process.inputReader(StandardCharsets.UTF_8);
  }

  Played play(Class<?> scenes, String scene, long seed) throws IOException {
    orders.write(scenes.getName() + " " + scene + " " + seed + "\n");
    orders.flush();
    String answer = answers.readLine();
    if (answer == null) {
      throw new IOException("The simulating JVM has ended.");
    }
    String[] fields = answer.split("\t", -1);
    return new Played(fields[0], Long.parseLong(fields[1]), fields[2]);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
