package org.ordeal.lint.rules;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ordeal.findings.KnownDefects;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.lint.container.FileMount;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.deployment.OddCharacters;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.PropertyLines.Property;
import org.ordeal.lint.deployment.Release;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.configuration.StorePaths;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.configuration.UntestedFeature;

/**
 * Settings that guarantee more than they keep: flush modes that have no effect, synchronous
 * replication that does not wait. The rules ask the predicates that the guarantee rests on.
 */
record DurabilityRules(Release release) implements Rule {

  @Override
  public void check(List<PropertyLines> files, Reporter report) {
    for (PropertyLines file : files) {
      if (file.kind() == ServerKind.BROKER) {
        Configuration configuration = release.configuration(file, file.configuration().topology());
        names(file, report);
        flushMode(file, configuration, report);
        replication(file, configuration, report);
        slaveReads(file, configuration, report);
        brokerId(
            file,
            1 + files.stream().mapToLong(one -> one.number("brokerId", 0)).reduce(0, Math::max),
            report);
        controller(file, report);
        memoryPool(file, configuration, report);
        timers(file, configuration, report);
        commitLog(file, report);
        ledgerLog(file, report);
        UntestedFeature.notes(configuration.properties())
            .forEach((key, note) -> report.note(file.at(key), "is on.", note));
      }
    }
  }

  private static void names(PropertyLines file, Reporter report) {
    if (isNoneOf("A?SYNC_FLUSH", file.value("flushDiskType", "SYNC_FLUSH"))) {
      report.error(
          file.at("flushDiskType"),
          "is '%s', which is neither SYNC_FLUSH nor ASYNC_FLUSH; the broker does not start or uses its default."
              .formatted(file.value("flushDiskType", "")),
          "Write SYNC_FLUSH or ASYNC_FLUSH.");
    }
    if (isNoneOf("A?SYNC_MASTER|SLAVE", file.value("brokerRole", "SLAVE"))) {
      report.error(
          file.at("brokerRole"),
          "is '%s', which is none of SYNC_MASTER, ASYNC_MASTER, SLAVE; the broker does not start or uses its default."
              .formatted(file.value("brokerRole", "")),
          "Write one of the three.");
    }
  }

  private static boolean isNoneOf(String names, String value) {
    return !PropertyValues.isPlaceholder(value) && !OddCharacters.removeFrom(value).matches(names);
  }

  private void flushMode(PropertyLines file, Configuration configuration, Reporter report) {
    if (KnownDefects.named("dledger-unsynced")
        .orElseThrow()
        .affects(release.traits(), configuration)) {
      report.warning(
          file.at("flushDiskType"),
          "has no effect in Apache RocketMQ's DLedger mode: nobody fsyncs before the"
              + " acknowledgement (a thread forces the files every flushFileInterval, 10 ms).",
          "Measure what that means with 'ordeal run durability --topology dledger --faults"
              + " power-loss:all'; the reference broker does honour it.");
    }
  }

  private static void replication(
      PropertyLines file, Configuration configuration, Reporter report) {
    if (configuration.topology() != Topology.SYNC_MASTER || configuration.waitsForSlave()) {
      return;
    }
    Property role = file.at("brokerRole");
    if (configuration.degradesToOneCopy()) {
      report.warning(
          role,
          "with enableAutoInSyncReplicas and minInSyncReplicas=1 degrades to a single copy when slaves go.",
          "Set minInSyncReplicas=2.");
    }
    if (configuration.number("inSyncReplicas", 1) < 2) {
      report.warning(
          role,
          "alone does not replicate synchronously in 5.x: inSyncReplicas is 1, so a send is"
              + " acknowledged with every slave dead.",
          "Set inSyncReplicas=2 (and know that sends then time out while no slave is there).");
    } else if (!configuration.degradesToOneCopy()) {
      report.warning(role, "waits for no slave with duplicationEnable.", "Set that to false.");
    }
  }

  /** Finds a slave that rejects every pull, as it does since 5.0; see rocketmq#9879. */
  private void slaveReads(PropertyLines file, Configuration configuration, Reporter report) {
    String key = HarnessSetting.SLAVE_READS.key();
    if (!configuration.mayLead()
        && !file.isTrue(key)
        && !PropertyValues.isPlaceholder(file.value(key, ""))
        && !release.version().startsWith("4.")) {
      report.add(
          // Whoever wrote false has chosen it.
          file.get(key) == null ? Severity.WARNING : Severity.NOTE,
          file.at(key),
          "is not true, so in 5.x this slave rejects every pull: it serves nobody while its master is down.",
          "Set it to true if consumers must go on, or to false if the slave is only a copy.");
    }
  }

  /** Checks the use of {@code transientStorePoolEnable}; see rocketmq#7523. */
  private void memoryPool(PropertyLines file, Configuration configuration, Reporter report) {
    Property pool = file.at("transientStorePoolEnable");
    String version = release.version();
    if (version.startsWith("4.") && configuration.sync()) {
      return; // 4.x then uses no pool
    }
    if (configuration.on(pool.key())
        && configuration.sync()
        && (version.isEmpty() || release.keys().isBefore(version, "5.2.0"))) {
      report.add(
          version.isEmpty() ? Severity.WARNING : Severity.ERROR,
          pool,
          "contradicts SYNC_FLUSH before RocketMQ 5.2.0: each send is answered FLUSH_DISK_TIMEOUT.",
          "Set it to false.");
    }
    // The current file and the next take a buffer each; see rocketmq#2439.
    if (configuration.on(pool.key())
        && configuration.mayLead()
        && (configuration.topology() != Topology.DLEDGER || file.isTrue("enableControllerMode"))
        && file.number("transientStorePoolSize", 5) < 3) {
      report.error(
          file.at("transientStorePoolSize"),
          "leaves no buffer free, so the broker refuses sends as 'system busy'.",
          "Set at least 5.");
    }
    if (configuration.forgetsWhenKilled() && configuration.mayLead()) {
      report.note(
          pool,
          "keeps the newest messages in the memory of the process: a killed broker forgets them.",
          "Set it to false, unless another broker has each acknowledged message.");
    }
  }

  /** Finds a broker that drops timers; without a version, only if its file speaks of timers. */
  private void timers(PropertyLines file, Configuration configuration, Reporter report) {
    String key = "timerEnableRetryUntilSuccess";
    String version = release.version();
    if (configuration.mayLead()
        && file.get(key) == null
        && !file.text("timerWheelEnable").equals("false")
        && (version.isEmpty()
            ? file.entries().stream().anyMatch(entry -> entry.key().startsWith("timer"))
            : !release.keys().isBefore(version, "5.3.3"))) {
      report.note(
          file.at(key),
          "is not set, so a timer is dropped if it comes due while the broker refuses writes, as on a nearly full disk.",
          "If you send timers, set it to true (from RocketMQ 5.3.3 on).");
    }
  }

  private static void brokerId(PropertyLines file, long freeId, Reporter report) {
    if (file.value("brokerRole", "").equals("SLAVE")
        && !file.isTrue("enableControllerMode")
        && !PropertyValues.isPlaceholder(file.value("brokerId", ""))
        && file.number("brokerId", 0) <= 0) {
      report.error(
          file.at("brokerRole"),
          "needs a brokerId above 0: the broker does not start.",
          "Set brokerId=%d.".formatted(freeId));
    }
    if (file.get("brokerId") != null
        && file.isTrue("enableDLegerCommitLog")
        && !file.text("brokerRole").equals("SLAVE")) {
      report.note(
          file.at("brokerId"),
          "is ignored in DLedger mode: the leader registers as 0, a follower as its number + 1.",
          "Remove the line.");
    }
  }

  private static void controller(PropertyLines file, Reporter report) {
    Property mode = file.at("enableControllerMode");
    if (!file.isTrue(mode.key())) {
      return;
    }
    if (file.get("controllerAddr") == null) {
      report.error(
          mode,
          "needs controllerAddr, the addresses of the controllers.",
          "List the ports of controllerDLegerPeers, not those of the NameServers.");
    }
    if (file.isTrue("enableDLegerCommitLog")) {
      report.error(
          mode,
          "contradicts enableDLegerCommitLog: a controller or DLedger elects the master, not both.",
          "To use the controllers, set enableDLegerCommitLog=false.");
    }
    if (!file.configuration().acknowledgesInAllReplicas()) {
      report.note(
          mode,
          "without allAckInSyncStateSet acknowledges what the next master may lack: a fail-over may lose it.",
          "Set allAckInSyncStateSet=true and minInSyncReplicas=2.");
    }
  }

  /** Finds a disk that is meant for the log, and that DLedger does not use; see rocketmq#2277. */
  private void ledgerLog(PropertyLines file, Reporter report) {
    Map<String, String> properties = file.properties();
    String meant = file.text("storePathCommitLog");
    StorePaths paths = StorePaths.of(properties, release.version(), "~");
    if (StorePaths.isDledger(properties)
        && !meant.isEmpty()
        && !properties.containsKey(StorePaths.logKey(properties))
        && !PropertyValues.isPlaceholder(meant + paths.root())
        && !FileMount.isWithin(FileMount.normalize(meant), FileMount.normalize(paths.root()))) {
      boolean movable =
          release.version().isEmpty()
              || release
                  .keys()
                  .has(release.version(), ServerKind.BROKER, StorePaths.logKey(properties));
      report.warning(
          file.at("storePathCommitLog"),
          "has no effect in DLedger mode: the log goes to %s.".formatted(paths.log().getFirst()),
          "Put storePathRootDir on that disk%s."
              .formatted(movable ? ", or set storePathDLedgerCommitLog" : ""));
    }
  }

  /** Finds a commit log that an old release does not move with the rest of the store. */
  private void commitLog(PropertyLines file, Reporter report) {
    String root = file.text("storePathRootDir");
    if (root.isEmpty()
        || file.get("storePathCommitLog") != null
        || file.isTrue("enableDLegerCommitLog") // its log is below the root in every release
        || root.matches("(/root|/home/[^/]+)/store/?")) {
      return;
    }
    Stream<String> images =
        file.pods().stream()
            .filter(pods -> !root.equals(pods.launch().home() + "/store"))
            .map(pods -> pods.launch().image().version());
    Stream.concat(Stream.of(release.version()), images)
        .filter(StorePaths::keepsLogAtHome)
        .findFirst()
        .map(
            "does not move the commit log in RocketMQ %s: it stays in ~/store/commitlog."
                ::formatted)
        .ifPresent(
            what ->
                report.warning(file.at("storePathRootDir"), what, "Set storePathCommitLog too."));
  }
}
