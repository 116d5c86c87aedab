package org.ordeal.live.audit;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ordeal.history.FaultRecord;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.Promise;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;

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

  private static final List<String> CHECKS = List.of("durability", "availability");

  /** Settings that decide what is promised; other settings may be confidential. */
  private static final List<String> REPORTED_SETTINGS =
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

  /** Returns the name of a cluster as a system in documents. */
  static String system(String cluster) {
    return "live:" + cluster;
  }

  /** Describes the cluster for the user. */
  String words(ClusterSnapshot look) {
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
    settings.keySet().retainAll(REPORTED_SETTINGS);
    Map<String, AuditInfo.Group> groups = new TreeMap<>();
    promise
        .groups()
        .forEach(
            (group, brokers) -> {
              Duration reserved = promise.reservedByGroup().getOrDefault(group, promise.reserved());
              groups.put(group, new AuditInfo.Group(brokers, reserved.toHours()));
            });
    List<String> nameServers = request.target().nameServers();
    AuditRequest.Load load = request.load();
    return new RunInfo(
        RunInfo.Origin.here(request.command(), Instant.ofEpochMilli(startMillis)),
        new RunSpec(
            system(cluster),
            new RunSpec.Cluster(
                promise.weakest().topology(),
                promise.weakest().flush(),
                null,
                groups.size(),
                nameServers.size(),
                AuditInfo.RUNTIME,
                Map.of()),
            new RunSpec.Load("durability", load.time(), load.ratePerSecond(), 1, LoadShape.DEFAULT),
            new RunSpec.Faults(List.of(), null, load.recovery()),
            request.require(),
            0),
        "",
        LivePromise.SYSTEM,
        RunInfo.Setup.of(settings),
        RunInfo.Criteria.of(known, CHECKS),
        new AuditInfo(
            cluster,
            nameServers,
            topics.layout().topics().getFirst(),
            topics.group(),
            groups,
            LivePromise.atRiskBefore(known, faults),
            null));
  }
}
