package org.ordeal.model.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.ordeal.model.failure.UsageException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Versions of the directory of a try. From format 3 on, {@code format.json} has the number.
 *
 * <p>Formats 1 and 2 have neither that file nor a {@link Seal}. {@link Migrations} converts their
 * documents.
 */
public final class RunFormat {

  /** The format that this release writes. */
  public static final int CURRENT = 3;

  /** The first file of a try. */
  public static final String FILE = "format.json";

  record FormatFile(int format) {}

  private RunFormat() {}

  static void write(Path directory) throws IOException {
    Documents.write(directory.resolve(FILE), new FormatFile(CURRENT));
  }

  /** Returns whether a try is of a format in which each try that has ended has a seal. */
  public static boolean needsSeal(Path directory) {
    return !Files.notExists(directory.resolve(FILE));
  }

  /**
   * Returns whether a run is known to have restarted its brokers after the final read, if its plan
   * allowed that.
   */
  public static boolean hasClosingRestart(Path directory) {
    Path evidence = directory.resolve("evidence.json");
    return needsSeal(directory)
        || (Files.exists(evidence)
            && Migrations.hasClosingRestart(Documents.readAsStored(evidence, JsonNode.class)));
  }

  /** Returns the conversion of each line of a program's traffic; empty unless the run is older. */
  public static Optional<Consumer<ObjectNode>> trafficMigration(Path run) {
    boolean older = !needsSeal(run) && Files.exists(run.resolve("run.json"));
    return older ? Optional.of(Migrations::traffic) : Optional.empty();
  }

  /**
   * Refuses the directory of a later release.
   *
   * @throws UsageException if the format is newer than {@link #CURRENT}, or its file is corrupt
   */
  public static void requireKnown(Path directory) {
    if (needsSeal(directory)) {
      requireKnown(directory, Documents.read(directory.resolve(FILE), FormatFile.class).format());
    }
  }

  static void requireKnown(Path file, int format) {
    if (format > CURRENT) {
      throw new UsageException(
          "%s has format %d, and this release of Ordeal reads formats up to %d. Use the release that wrote it, or a later one."
              .formatted(file, format, CURRENT));
    }
  }
}
