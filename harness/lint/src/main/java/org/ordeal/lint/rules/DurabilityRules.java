package org.ordeal.lint.rules;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.PropertyLines.Entry;
import org.ordeal.lint.deployment.Release;
import org.ordeal.lint.rules.Finding.Severity;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.Kind;

/**
 * Settings that promise more than they keep: flush modes that have no effect, synchronous
 * replication that does not wait.
 */
public final class DurabilityRules implements Rule {
  private static final Set<String> FLUSH_MODES = Set.of("SYNC_FLUSH", "ASYNC_FLUSH");
  private static final Set<String> ROLES = Set.of("SYNC_MASTER", "ASYNC_MASTER", "SLAVE");

  private final KnownKeys keys;
  private final String version;

  /**
   * Makes the rules.
   *
   * @param version the version of RocketMQ that reads the files; empty for any
   */
  public DurabilityRules(KnownKeys keys, String version) {
    this.keys = keys;
    this.version = version;
  }

  @Override
  public void check(List<PropertyLines> files, Consumer<Finding> report) {
    for (PropertyLines file : files) {
      if (file.kind() == Kind.BROKER) {
        flushMode(file, report);
        role(file, report);
        brokerId(file, report);
        controller(file, report);
        transientStore(file, report);
        pooledAsyncFlush(file, report);
      }
    }
  }

  private static void flushMode(PropertyLines file, Consumer<Finding> report) {
    Entry flush = file.get("flushDiskType");
    if (flush == null || PropertyLines.placeholder(flush.value())) {
      return;
    }
    if (!FLUSH_MODES.contains(flush.value().strip())) {
      report.accept(
          ValueRules.finding(
              Severity.ERROR,
              file,
              flush,
              "is '%s', which is neither SYNC_FLUSH nor ASYNC_FLUSH; the broker does not start or uses its default."
                  .formatted(flush.value()),
              "Write SYNC_FLUSH or ASYNC_FLUSH."));
    } else if (file.isTrue("enableDLegerCommitLog") && flush.value().equals("SYNC_FLUSH")) {
      report.accept(
          ValueRules.finding(
              Severity.WARNING,
              file,
              flush,
              "has no effect in Apache RocketMQ's DLedger mode: nobody fsyncs before the"
                  + " acknowledgement (a thread forces the files every flushFileInterval, 10 ms).",
              "Measure what that means with 'ordeal run durability --topology dledger --faults"
                  + " power-loss:all'; the reference broker does honour it."));
    }
  }

  private void role(PropertyLines file, Consumer<Finding> report) {
    Entry role = file.get("brokerRole");
    if (role == null || PropertyLines.placeholder(role.value())) {
      return;
    }
    if (!ROLES.contains(role.value().strip())) {
      report.accept(
          ValueRules.finding(
              Severity.ERROR,
              file,
              role,
              "is '%s', which is none of SYNC_MASTER, ASYNC_MASTER, SLAVE; the broker does not start or uses its default."
                  .formatted(role.value()),
              "Write one of the three."));
      return;
    }
    if (role.value().equals("SYNC_MASTER")
        && file.number("inSyncReplicas", 1) < 2
        && !new Release(keys, version).alwaysWaitsForSlave()) {
      report.accept(
          ValueRules.finding(
              Severity.NOTE,
              file,
              role,
              "alone does not replicate synchronously in 5.x: inSyncReplicas is 1, so a send is"
                  + " acknowledged with every slave dead.",
              "Set inSyncReplicas=2 (and know that sends then time out while no slave is there)."));
    }
    if (role.value().equals("SYNC_MASTER")
        && file.number("minInSyncReplicas", 1) < 2
        && file.isTrue("enableAutoInSyncReplicas")) {
      report.accept(
          ValueRules.finding(
              Severity.WARNING,
              file,
              role,
              "with enableAutoInSyncReplicas and minInSyncReplicas=1 degrades to a single copy when"
                  + " slaves go.",
              "Set minInSyncReplicas=2."));
    }
    if (role.value().equals("SLAVE")
        && !file.isTrue("enableControllerMode")
        && !PropertyLines.placeholder(file.value("brokerId", ""))
        && file.number("brokerId", 0) <= 0) {
      report.accept(
          ValueRules.finding(
              Severity.ERROR,
              file,
              role,
              "needs a brokerId above 0: the broker does not start.",
              "Set brokerId=1 (2, 3, ... for further slaves)."));
    }
  }

  /** See rocketmq#7523. */
  private void transientStore(PropertyLines file, Consumer<Finding> report) {
    Entry pool = file.get("transientStorePoolEnable");
    if (pool == null
        || !file.isTrue("transientStorePoolEnable")
        || !file.value("flushDiskType", "").equals("SYNC_FLUSH")
        || (!version.isEmpty() && !keys.isBefore(version, "5.2.0"))) {
      return;
    }
    report.accept(
        ValueRules.finding(
            version.isEmpty() ? Severity.WARNING : Severity.ERROR,
            file,
            pool,
            "contradicts SYNC_FLUSH before RocketMQ 5.2.0: each send is answered"
                + " FLUSH_DISK_TIMEOUT.",
            "Set it to false."));
  }

  private static void pooledAsyncFlush(PropertyLines file, Consumer<Finding> report) {
    if (file.isTrue("transientStorePoolEnable")
        && file.mayLead()
        && !file.isTrue("enableDLegerCommitLog")
        && !file.value("flushDiskType", "").equals("SYNC_FLUSH")) {
      report.accept(
          SharedMachineRules.finding(
              Severity.NOTE,
              file,
              "transientStorePoolEnable",
              "keeps the newest messages in the memory of the process: a killed broker forgets them.",
              "Set it to false, unless another broker has each acknowledged message."));
    }
  }

  private static void brokerId(PropertyLines file, Consumer<Finding> report) {
    Entry id = file.get("brokerId");
    if (id != null && file.isTrue("enableDLegerCommitLog")) {
      report.accept(
          ValueRules.finding(
              Severity.NOTE,
              file,
              id,
              "is ignored in DLedger mode: the leader registers as 0, a follower as its number +"
                  + " 1.",
              "Remove the line."));
    }
  }

  private static void controller(PropertyLines file, Consumer<Finding> report) {
    Entry mode = file.get("enableControllerMode");
    if (mode == null || !file.isTrue("enableControllerMode")) {
      return;
    }
    if (file.get("controllerAddr") == null) {
      report.accept(
          ValueRules.finding(
              Severity.ERROR,
              file,
              mode,
              "needs controllerAddr, the addresses of the controllers.",
              "List the ports of controllerDLegerPeers, not those of the NameServers."));
    }
    if (file.isTrue("enableDLegerCommitLog")) {
      report.accept(
          ValueRules.finding(
              Severity.ERROR,
              file,
              mode,
              "contradicts enableDLegerCommitLog: a controller or DLedger elects the master, not"
                  + " both.",
              "Remove one of the two."));
    }
    if (!file.isTrue("allAckInSyncStateSet")) {
      report.accept(
          ValueRules.finding(
              Severity.NOTE,
              file,
              mode,
              "without allAckInSyncStateSet acknowledges what the next master may lack: a fail-over"
                  + " may lose it.",
              "Set allAckInSyncStateSet=true and minInSyncReplicas=2."));
    }
  }
}
