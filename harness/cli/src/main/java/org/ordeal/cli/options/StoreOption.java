package org.ordeal.cli.options;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --store}: the directory below which every command keeps its results. */
public final class StoreOption {

  @Option(
      names = "--store",
      paramLabel = "DIR",
      description = "Directory of runs and other results. Default: ${DEFAULT-VALUE}.")
  private Path store = Path.of("store");

  /** For programs that choose the exact directory. */
  @Option(names = "--dir", hidden = true)
  private @Nullable Path exact;

  /** Returns the store. */
  public Path path() {
    return exact == null ? store : exact;
  }

  /** Returns the directory in the store of something that continues, such as a matrix. */
  public Path directory(String name) {
    return exact == null ? store.resolve(name) : exact;
  }
}
