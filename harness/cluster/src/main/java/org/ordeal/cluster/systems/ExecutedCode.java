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
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The file in which a simulated run lists the {@link CodePlace}s that it has passed, one on each
 * line. Only a run with watched classes has it, unless it broke off. It is no evidence of the run's
 * verdict.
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

  /** Returns the places that a run has passed; empty if its file is missing or damaged. */
  public static Optional<Set<CodePlace>> of(Path run) {
    try (InputStream file = Files.newInputStream(run.resolve(FILE));
        InputStream in = new GZIPInputStream(file)) {
      return Optional.of(
          new String(in.readAllBytes(), UTF_8)
              .lines()
              .map(CodePlace::parse)
              .collect(toUnmodifiableSet()));
    } catch (IOException | IllegalArgumentException unrecorded) {
      return Optional.empty();
    }
  }
}
