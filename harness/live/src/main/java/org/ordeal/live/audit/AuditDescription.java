package org.ordeal.live.audit;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.RunInfo;
import org.ordeal.runner.run.LiveVerdict;
import org.ordeal.runner.run.RunDescription;
import org.ordeal.verdict.promise.Promise;

/**
 * Makes {@code run.json} of an audit. The secrets of an account are not in it.
 *
 * @param request what was asked for
 * @param cluster name of the cluster
 * @param topics the names that the audit uses
 * @param promise of the cluster
 * @param startMillis start of the audit, in milliseconds since 1970
 */
record AuditDescription(
    AuditRequest request, String cluster, TopicPlan topics, LivePromise promise, long startMillis) {

  /** Options that {@code ordeal audit resume} reads. */
  static final String NAMESERVERS = "nameservers";

  static final String CLUSTER = "cluster";
  static final String TOPIC = "topic";

  /** Topic to which the messages were sent, where they were last read from another. */
  static final String SENT_TOPIC = "sentTopic";

  static final String GROUP = "group";
  static final String MEMBERS = "brokers";
  static final String RESERVED_HOURS = "fileReservedTime";
  static final String RESERVED_HOURS_BY_GROUP = "fileReservedTimeByGroup";

  /** Settings that decide what is promised; the others may say more than a report should. */
  private static final List<String> TOLD =
      List.of(
          "brokerRole",
          "flushDiskType",
          "inSyncReplicas",
          "minInSyncReplicas",
          "allAckInSyncStateSet",
          "enableElectUncleanMaster",
          "enableControllerMode",
          "enableDLegerCommitLog",
          "transientStorePoolEnable",
          "fileReservedTime");

  /** Returns the system's name in documents. */
  String system() {
    return "live:" + cluster;
  }

  /** Describes the cluster for whoever starts the audit. */
  String words(ClusterLook look) {
    return "cluster %s: %s. %s with %s_FLUSH; messages go to the topic %s."
        .formatted(
            cluster,
            look.groups().stream()
                .map(
                    group ->
                        group
                            + " ("
                            + look.of(group).stream()
                                .map(broker -> broker.name() + (broker.leads() ? ", master" : ""))
                                .collect(Collectors.joining("; "))
                            + ")")
                .collect(Collectors.joining(", ")),
            promise.weakest().topology(),
            promise.weakest().flush().name(),
            topics.layout().topics().getFirst());
  }

  /** Returns the document, with the promise under the faults that are known by now. */
  RunInfo info(Promise known, List<FaultRecord> faults) {
    Map<String, String> settings = new TreeMap<>(promise.weakest().properties());
    settings.keySet().retainAll(TOLD);
    Map<String, Object> options = new TreeMap<>();
    options.put(NAMESERVERS, request.target().nameServers());
    options.put(CLUSTER, cluster);
    options.put(TOPIC, topics.layout().topics().getFirst());
    options.put(GROUP, topics.group());
    options.put(MEMBERS, new TreeMap<>(promise.groups()));
    options.put(RESERVED_HOURS, promise.reserved().toHours());
    Map<String, Long> hours = new TreeMap<>();
    promise.reservedByGroup().forEach((group, time) -> hours.put(group, time.toHours()));
    options.put(RESERVED_HOURS_BY_GROUP, hours);
    options.put("rate", (long) request.load().ratePerSecond());
    options.put("timeMillis", request.load().time().toMillis());
    options.put("recoveryMillis", request.load().recovery().toMillis());
    options.put("require", request.require().label());
    options.put("brokerSettings", settings);
    options.put("promiseKeeps", known.keeps());
    options.put("mayLoseTo", List.copyOf(new TreeSet<>(known.losesTo())));
    options.put(Ledger.AT_RISK_BEFORE, LivePromise.atRiskBefore(known, faults));
    return new RunInfo(
        request.command(),
        RunDescription.version(),
        Runtime.version().toString(),
        "durability",
        system(),
        "",
        promise.weakest().topology().label(),
        promise.weakest().flush().label(),
        LiveVerdict.RUNTIME,
        0,
        known.sentence(),
        Instant.ofEpochMilli(startMillis).toString(),
        RunDescription.machine(),
        options);
  }
}
