package org.ordeal.model.configuration;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The places of the parts of a store of Apache RocketMQ, as a broker's properties name them. They
 * are text, since they may be paths of another machine. All other parts are below the root.
 *
 * @param log the folders of the commit log, read-only folders included
 */
public record StorePaths(String root, List<String> log, String epochFile) {
  public static final String ROOT_KEY = "storePathRootDir";

  public StorePaths {
    log = List.copyOf(log);
  }

  /**
   * Reads the properties of a broker.
   *
   * @param version of RocketMQ; empty for a recent one
   * @param home the home directory of the broker's user
   */
  public static StorePaths of(Map<String, String> properties, String version, String home) {
    String atHome = home + "/store";
    String root = properties.getOrDefault(ROOT_KEY, atHome);
    String usual =
        isDledger(properties)
            ? "%s/dledger-%s/data".formatted(root, properties.getOrDefault("dLegerSelfId", "n0"))
            : (keepsLogAtHome(version) ? atHome : root) + "/commitlog";
    List<String> log =
        Stream.of(
                properties.getOrDefault(logKey(properties), usual),
                properties.getOrDefault("readOnlyCommitLogStorePaths", ""))
            .flatMap(folders -> Stream.of(folders.split(",")))
            .map(String::trim)
            .filter(folder -> !folder.isEmpty())
            .distinct()
            .toList();
    return new StorePaths(
        root,
        log.isEmpty() ? List.of(usual) : log,
        properties.getOrDefault("storePathEpochFile", root + "/epochFileCheckpoint"));
  }

  /** Returns the key that moves the commit log. DLedger ignores storePathCommitLog. */
  public static String logKey(Map<String, String> properties) {
    return isDledger(properties) ? "storePathDLedgerCommitLog" : "storePathCommitLog";
  }

  public static boolean isDledger(Map<String, String> properties) {
    return Boolean.parseBoolean(properties.get("enableDLegerCommitLog"));
  }

  /** Returns whether the commit log stays in {@code ~/store} whatever storePathRootDir says. */
  public static boolean keepsLogAtHome(String version) {
    return version.matches("4\\.([0-8](\\..*)?|9\\.[0-3])");
  }
}
