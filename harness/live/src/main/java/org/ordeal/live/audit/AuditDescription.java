package org.ordeal.live.audit;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ordeal.history.FaultRecord;
import org.ordeal.live.audit.AuditRequest.AuditLoad;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.AuditInfo.AuditedGroup;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.Criteria;
import org.ordeal.model.run.RunInfo.Origin;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.model.run.RunSpec.Servers;

/**
 * Makes {@code run.json} of an audit. The secrets of an account are not in it.
 *
 * @param request what was asked for
 * @param cluster name of the cluster
 * @param topics the names that the audit uses
 * @param guarantee of the cluster
 * @param startMillis start of the audit, in milliseconds since 1970
 */
record AuditDescription(
    AuditRequest request,
    String cluster,
    TopicPlan topics,
    @JsonProperty("promise") LiveGuarantee guarantee,
    long startMillis) {

  private static final List<String> CHECKS = List.of("durability", "availability");

  /** Returns the name of a cluster as a system in documents. */
  static String system(String cluster) {
    return "live:" + cluster;
  }

  /** Describes the cluster for the user. */
  String describe() {
    ClusterSnapshot look = guarantee.look();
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
                                .collect(joining("; "))
                            + ")")
                .collect(joining(", ")),
            guarantee.weakest().topology(),
            guarantee.weakest().flush().name(),
            topics.topic());
  }

  /** Returns the settings that decide what is guaranteed; other settings may be confidential. */
  private static Map<String, String> settings(Configuration master) {
    Map<String, String> settings = new TreeMap<>(master.properties());
    settings
        .keySet()
        .removeIf(
            key -> !Configuration.DURABILITY_KEYS.contains(key) && !key.equals("fileReservedTime"));
    return settings;
  }

  /** Returns a sentence if the masters of a group now have settings that none had at the start. */
  Optional<String> change(String group, LiveGuarantee now) {
    return now.of(group)
        .flatMap(master -> settings(master).entrySet().stream())
        .filter(setting -> !setting.getKey().equals("brokerRole"))
        .filter(
            setting ->
                guarantee.of(group).noneMatch(then -> settings(then).entrySet().contains(setting)))
        .map(Object::toString)
        .distinct()
        .reduce((some, more) -> some + ", " + more)
        .map(changed -> "During the audit, %s changed to %s.".formatted(group, changed));
  }

  /** Returns the document, with the guarantee under the faults that are known by now. */
  RunInfo info(Guarantee known, List<FaultRecord> faults) {
    Map<String, AuditedGroup> groups = new TreeMap<>();
    for (String group : guarantee.look().groups()) {
      List<String> brokers = guarantee.look().of(group).stream().map(Broker::name).toList();
      groups.put(group, new AuditedGroup(brokers, guarantee.reserved(group).toHours()));
    }
    List<String> nameServers = request.target().nameServers();
    AuditInfo audit =
        new AuditInfo(
            cluster,
            nameServers,
            topics.topic(),
            topics.group(),
            groups,
            LiveGuarantee.atRiskBefore(known, faults),
            null);
    Configuration weakest = guarantee.weakest();
    AuditLoad load = request.load();
    return new RunInfo(
        Origin.here(request.command(), Instant.ofEpochMilli(startMillis)),
        new RunSpec(
            system(audit.cluster()),
            new Servers(
                weakest.topology(),
                weakest.flush(),
                null,
                audit.groups().size(),
                audit.nameServers().size(),
                0,
                AuditInfo.RUNTIME,
                Map.of(),
                Map.of(),
                false,
                0),
            new LoadSpec(
                "durability",
                load.time(),
                load.ratePerSecond(),
                1,
                LoadShape.DEFAULT,
                false,
                null,
                null),
            new FaultSpec(List.of(), null, load.recovery()),
            request.require(),
            0,
            null),
        "",
        guarantee.system(),
        RunInfo.Setup.of(settings(weakest)),
        Criteria.of(known, CHECKS),
        audit);
  }
}
