package org.ordeal.cli.options;

import com.google.common.base.Suppliers;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.store.StoreLocation;
import picocli.CommandLine.Option;

/** The option {@code --store}: the directory below which every command keeps its results. */
public final class StoreOption {

  @Option(
      names = "--store",
      paramLabel = "DIR",
      description =
          "Directory of runs and other results. Default: store, or ordeal-store if store has other files.")
  private @Nullable Path named;

  /** Chosen once, so that the command's own files do not change the choice. */
  private final Supplier<Path> store =
      Suppliers.memoize(
          () ->
              named == null ? StoreLocation.byDefault(Path.of("")) : StoreLocation.checked(named));

  /** For programs that choose the exact directory. */
  @Option(names = "--dir", hidden = true)
  private @Nullable Path exact;

  /** Returns the store. */
  public Path path() {
    return exact == null ? store.get() : exact;
  }

  /** Returns the directory in the store of something that continues, such as a matrix. */
  public Path directory(String name) {
    return exact == null ? store.get().resolve(name) : exact;
  }
}
