package org.ordeal.cluster.systems;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toUnmodifiableSet;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.ordeal.model.failure.EnvironmentException;

/**
 * The file in which a simulated run lists the {@link CodePlace}s that it has passed, one on each
 * line. Only a run with watched classes has it. It is no evidence of the run's verdict.
 */
public final class ExecutedCode {
  private static final String FILE = "executed-code.txt.gz";

  private ExecutedCode() {}

  public static void write(Path run, Collection<CodePlace> places) throws IOException {
    String text = places.stream().map(place -> place + "\n").sorted().collect(joining());
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(run.resolve(FILE)))) {
      out.write(text.getBytes(UTF_8));
    }
  }

  static boolean isIn(Path run) {
    return Files.exists(run.resolve(FILE));
  }

  /**
   * Returns the places that a run has passed; none if it has recorded nothing.
   *
   * @throws EnvironmentException if its file is unreadable
   */
  public static Set<CodePlace> of(Path run) {
    if (!isIn(run)) {
      return Set.of();
    }
    Path file = run.resolve(FILE);
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .map(CodePlace::parse)
          .collect(toUnmodifiableSet());
    } catch (IOException | IllegalArgumentException damaged) {
      throw new EnvironmentException(
          "Cannot read the recorded coverage in %s: %s.".formatted(file, damaged), damaged);
    }
  }
}
