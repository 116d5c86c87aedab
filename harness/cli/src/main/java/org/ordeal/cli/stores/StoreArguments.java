package org.ordeal.cli.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.lint.Lint;
import org.ordeal.model.failure.UsageException;
import org.ordeal.stores.StoreCheck;
import org.ordeal.stores.StoreSource;

/**
 * Sorts the arguments of a check into stores, further folders of their logs, and property files.
 */
final class StoreArguments {
  private StoreArguments() {}

  static boolean isPropertyFile(Path input) {
    return input.toString().matches(".*\\.(conf|properties)") && !Files.isDirectory(input);
  }

  /** Pairs files and stores in their order. A folder of a log belongs to the store before it. */
  static List<StoreSource> sources(List<Path> inputs, String version) throws IOException {
    List<Path> files = new ArrayList<>();
    List<Path> roots = new ArrayList<>();
    Map<Path, Integer> logs = new LinkedHashMap<>();
    for (Path input : inputs) {
      if (!Files.exists(input)) {
        throw new UsageException("There is no file or folder %s.".formatted(input));
      }
      Path log = roots.isEmpty() && files.isEmpty() ? null : logFolder(input);
      if (log != null) {
        logs.put(log, (roots.isEmpty() ? files.size() : roots.size()) - 1);
      } else {
        (Files.isDirectory(input) ? roots : files).add(input);
      }
    }
    if (!roots.isEmpty() && !files.isEmpty() && roots.size() != files.size()) {
      throw new UsageException(
          "Give one property file for each store, in the same order, or none.");
    }
    List<StoreSource> sources = new ArrayList<>();
    for (int i = 0; i < Math.max(roots.size(), files.size()); i++) {
      sources.add(
          files.isEmpty()
              ? StoreSource.of(roots.get(i), version)
              : configured(files.get(i), roots.isEmpty() ? null : roots.get(i), version));
    }
    logs.forEach((folder, store) -> sources.set(store, sources.get(store).withLogFolder(folder)));
    return sources;
  }

  private static StoreSource configured(Path file, @Nullable Path root, String version) {
    Map<String, String> properties = new Lint(version).brokerProperties(file);
    // A broker resolves a relative path against its working directory, which no file names.
    StoreSource beside = StoreSource.configured(properties, file.resolveSibling(""), root, version);
    StoreSource source =
        Files.exists(beside.root())
            ? beside
            : StoreSource.configured(properties, Path.of(""), root, version);
    if (root == null && !StoreCheck.isStore(source.root())) {
      throw new UsageException(
          "%s puts its store at %s, where there is none. Give the store's folder too."
              .formatted(file, source.root()));
    }
    return source;
  }

  /** Returns the folder of log files that an argument is, or has as its only part of a store. */
  private static @Nullable Path logFolder(Path input) throws IOException {
    if (!Files.isDirectory(input)) {
      return null;
    }
    try (Stream<Path> all = Files.list(input)) {
      List<String> names = all.map(one -> String.valueOf(one.getFileName())).toList();
      if (names.stream().anyMatch(name -> name.matches("consumequeue|checkpoint|config|lock"))) {
        return null;
      }
      boolean numbered = names.stream().anyMatch(name -> name.matches("\\d{20}"));
      return names.contains("commitlog")
          ? input.resolve("commitlog")
          : numbered || input.endsWith("commitlog") ? input : null;
    }
  }
}
