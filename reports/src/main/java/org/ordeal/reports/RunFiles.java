package org.ordeal.reports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.ordeal.history.Results;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.store.RunDirectory;

/**
 * The documents of one run directory.
 *
 * @param info {@code run.json}
 * @param results {@code results.json}
 */
record RunFiles(Path directory, RunHeading info, Results results) {

  /**
   * Reads a run directory.
   *
   * @throws IOException if {@code run.json} or {@code results.json} is missing or cannot be read
   */
  static RunFiles read(Path directory) throws IOException {
    RunDirectory run = new RunDirectory(directory);
    try {
      return new RunFiles(directory, new RunHeading(run.info()), run.readResults());
    } catch (OrdealException unreadable) {
      throw new IOException("cannot report on this run: " + unreadable.getMessage(), unreadable);
    }
  }

  /** Returns the history, packed or plain; empty where there is none. */
  Optional<Path> history() {
    return Optional.of(new RunDirectory(directory).history()).filter(Files::isRegularFile);
  }

  /** Returns the latency log; empty where there is none, or its times are virtual. */
  Optional<Path> latencies() {
    return Optional.of(new RunDirectory(directory).latency())
        .filter(file -> !info.simulated() && Files.isRegularFile(file));
  }

  /** Returns a document; empty where it is missing or cannot be read. */
  static <T> Optional<T> tryRead(Supplier<T> reader) {
    try {
      return Optional.of(reader.get());
    } catch (OrdealException unreadable) {
      return Optional.empty();
    }
  }
}
