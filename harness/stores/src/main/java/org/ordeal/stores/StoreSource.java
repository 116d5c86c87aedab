package org.ordeal.stores;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.StorePaths;
import org.ordeal.model.failure.UsageException;

/**
 * One store to check: where its parts are on this machine, and what is known of its broker.
 *
 * @param name of the store in reports
 * @param log all folders of the commit log; empty if nobody has named them
 * @param properties of the broker; empty if they are not known
 * @param version of RocketMQ; empty if it is not known
 */
public record StoreSource(
    String name,
    Path root,
    List<Path> log,
    Path epochFile,
    Map<String, String> properties,
    String version) {

  public StoreSource {
    log = List.copyOf(log);
    properties = Map.copyOf(properties);
  }

  /** Returns a store of which only the root is known. */
  public static StoreSource of(Path root, String version) {
    return new StoreSource(
        root.toString(), root, List.of(), root.resolve("epochFileCheckpoint"), Map.of(), version);
  }

  /** Returns a store that is known to have all its parts below its root. */
  static StoreSource whole(String name, Path root) {
    StoreSource plain = of(root, "");
    return new StoreSource(name, root, plain.logFolders(), plain.epochFile, Map.of(), "");
  }

  /**
   * Returns the store that a broker's file describes.
   *
   * @param base the folder against which relative paths are resolved
   * @param given the root that the user has named, which may be a copy; null for none
   */
  public static StoreSource configured(
      Map<String, String> properties, Path base, @Nullable Path given, String version) {
    StorePaths paths = StorePaths.of(properties, version, System.getProperty("user.home"));
    Path written = base.resolve(paths.root()).normalize();
    StoreSource plain = of(given == null ? written : given, version);
    boolean copy = !absolute(plain.root).equals(absolute(written));
    List<Path> log = paths.log().stream().map(one -> base.resolve(one).normalize()).toList();
    Path epochs = base.resolve(paths.epochFile()).normalize();
    if (copy) {
      // The folders of a live broker must not be mixed with the queues of a copy.
      boolean inside = log.stream().allMatch(folder -> folder.startsWith(written));
      log =
          inside
              ? log.stream().map(one -> plain.root.resolve(written.relativize(one))).toList()
              : List.of();
      epochs =
          epochs.startsWith(written)
              ? plain.root.resolve(written.relativize(epochs))
              : plain.epochFile;
    }
    // DLedger's folder is named after the member, whose id a start script may set.
    boolean usual =
        StorePaths.isDledger(properties) && !properties.containsKey(StorePaths.logKey(properties));
    return new StoreSource(
        plain.name, plain.root, usual ? List.of() : log, epochs, properties, version);
  }

  /** Returns this store with one more folder of its commit log. */
  public StoreSource withLogFolder(Path folder) {
    List<Path> all = new ArrayList<>(logFolders());
    all.removeIf(one -> !Files.exists(one) || absolute(one).equals(absolute(folder)));
    all.add(folder);
    return new StoreSource(name, root, all, epochFile, properties, version);
  }

  /** Returns this store with one more setting of its broker. */
  StoreSource with(String key, String value) {
    Map<String, String> all = new HashMap<>(properties);
    all.put(key, value);
    return new StoreSource(name, root, log, epochFile, all, version);
  }

  /** Returns the folders of the commit log, at least one. */
  List<Path> logFolders() {
    Path ledger = ledger();
    return log.isEmpty()
        ? List.of(ledger != null ? ledger.resolve("data") : root.resolve("commitlog"))
        : log;
  }

  /** Returns DLedger's folder; null in the other modes. */
  @Nullable Path ledger() {
    List<Path> ledgers =
        NumberedFiles.list(root, "dledger-*").stream().filter(Files::isDirectory).toList();
    if (ledgers.size() <= 1) {
      return ledgers.isEmpty() ? null : ledgers.getFirst();
    }
    Path own = root.resolve("dledger-" + properties.get("dLegerSelfId"));
    if (!ledgers.contains(own)) {
      throw new UsageException(
          "%s has several folders dledger-*. Give the broker's property file too.".formatted(root));
    }
    return own;
  }

  /** Returns the name of one of its files in reports. */
  String nameOf(Path file) {
    return (file.startsWith(root) ? root.relativize(file) : file).toString();
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
