package org.ordeal.stores;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.ordeal.model.configuration.Topology;

/** Chooses the settings of the message store in a trial. */
final class TrialSettings {
  /** A value of this form names no path, host or class, so the user's setting is taken. */
  private static final String PLAIN_VALUE = "(?i)true|false|-?\\d+";

  /** Settings that would take the memory of a server, or wait for somebody else. */
  private static final Map<String, String> FIXED =
      Map.ofEntries(
          Map.entry("transientStorePoolEnable", "false"),
          Map.entry("warmMapedFileEnable", "false"),
          Map.entry("duplicationEnable", "false"),
          Map.entry("disappearTimeAfterStart", "-1"),
          Map.entry("cleanFileForciblyEnable", "false"),
          Map.entry("fileReservedTime", "100000"),
          Map.entry("timerFlushIntervalMs", "3600000"),
          Map.entry("osPageCacheBusyTimeOutMills", "3600000"),
          Map.entry("maxTransferCountOnMessageInDisk", "1000"),
          Map.entry("maxTransferCountOnMessageInMemory", "1000"),
          Map.entry("maxTransferBytesOnMessageInDisk", "262144"));

  private TrialSettings() {}

  /** Returns why the trial would not be a start with the user's settings, if so. */
  static Optional<String> objection(StoreSource store) {
    Map<String, String> given = store.properties();
    if (Boolean.parseBoolean(given.get("timerRocksDBEnable"))) {
      return Optional.of("The trial cannot follow timers in RocksDB (timerRocksDBEnable).");
    }
    Path ledger = store.ledger();
    String folder = ledger == null ? "" : NumberedFiles.name(ledger);
    String mode = given.get("enableDLegerCommitLog");
    if (mode != null && Boolean.parseBoolean(mode) == folder.isEmpty()) {
      return Optional.of(
          "The property file has enableDLegerCommitLog=%s, and the store has %s."
              .formatted(mode, folder.isEmpty() ? "no folder of DLedger" : folder));
    }
    String id = given.get("dLegerSelfId");
    if (ledger != null && id != null && !folder.equals("dledger-" + id)) {
      return Optional.of(
          "With dLegerSelfId=%s, the broker would not read the log in %s.".formatted(id, folder));
    }
    return Optional.empty();
  }

  /**
   * Returns the user's settings, and else those that the files tell.
   *
   * @param overlay the place of the store in the trial
   */
  static Properties of(StoreScan store, StoreSource overlay) {
    Properties settings = new Properties();
    Map<String, String> given = store.source.properties();
    store.inventory.sizes.forEach((part, size) -> settings.put(part.key, size.toString()));
    given.forEach(
        (key, value) -> {
          if (value.matches(PLAIN_VALUE) || key.equals("messageDelayLevel")) {
            settings.put(key, value);
          }
        });
    settings.putAll(FIXED);
    String byFiles = String.valueOf(store.topology() == Topology.CONTROLLER);
    boolean controller =
        Boolean.parseBoolean(given.getOrDefault("enableControllerMode", byFiles))
            && !store.metadata.before5;
    settings.put("enableControllerMode", String.valueOf(controller));
    settings.put("enableDLegerCommitLog", String.valueOf(store.topology() == Topology.DLEDGER));
    if (controller && "SLAVE".equals(given.get("brokerRole"))) {
      settings.put("brokerRole", "SLAVE");
    }
    String log = overlay.logFolders().stream().map(Path::toString).collect(joining(","));
    settings.put("storePathRootDir", overlay.root().toString());
    settings.put("storePathEpochFile", overlay.epochFile().toString());
    settings.put("storePathCommitLog", log);
    Path ledger = store.source.ledger();
    if (ledger != null) {
      String id = NumberedFiles.name(ledger).substring("dledger-".length());
      settings.put("storePathCommitLog", overlay.root().resolve("commitlog").toString());
      settings.put("storePathDLedgerCommitLog", log);
      settings.put("dLegerGroup", "trial");
      settings.put("dLegerSelfId", id);
      settings.put("dLegerPeers", id + "-127.0.0.1:0");
    }
    return settings;
  }
}
