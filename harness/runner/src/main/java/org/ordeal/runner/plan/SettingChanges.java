package org.ordeal.runner.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.ControllerType;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.workloads.Workload;

/**
 * Lists what a run changes. It compares what each server is told with the server's file, so nobody
 * can add a setting in silence.
 */
public final class SettingChanges {

  private record ChangedLine(NodeKind kind, String setting, String reason) {}

  private final Servers servers;
  private final ClusterSpec spec;
  private final SystemTraits traits;
  private final KnownKeys keys = KnownKeys.load();
  private final Map<ChangedLine, List<String>> nodes = new LinkedHashMap<>();

  /**
   * Compares the servers.
   *
   * @param told the properties of each
   */
  public SettingChanges(
      Servers servers,
      ClusterSpec spec,
      SystemTraits traits,
      Function<PlannedNode, Map<String, String>> told) {
    this.servers = servers;
    this.spec = spec;
    this.traits = traits;
    spec.members().forEach(node -> compare(node, Secrets.hidden(told.apply(node))));
    add(true, HarnessSetting.PROXY_HOST_NAMES, HarnessSetting.PROXY_LEASES);
    add(traits.lineage() != Lineage.APACHE, HarnessSetting.PROXY_KEPT_GROUPS);
    add(spec.groups() > 1, HarnessSetting.PROXY_CHOSEN_GROUP);
    ClusterSecurity security = new ClusterSecurity(spec);
    add(security.signed(), HarnessSetting.ACCOUNTS, HarnessSetting.PROXY_SIGNS);
    add(
        spec.nodes() > 1 && security.of(spec.members().getFirst()).hasAcl1(),
        HarnessSetting.WHITELIST);

    add(!security.tls().isEmpty(), HarnessSetting.PROXY_TLS);
    boolean apache = traits.lineage() == Lineage.APACHE;
    boolean speed = apache && spec.jvms() == JvmProfile.SPEED;
    Stream.of(NodeKind.BROKER, NodeKind.PROXY)
        .filter(_ -> speed)
        .flatMap(kind -> spec.members(kind).stream())
        .forEach(node -> add(node, "JVM heap=2g (was yours)", "the run measures speed"));
    add(apache && !speed, HarnessSetting.BROKER_HEAP);
    add(apache, HarnessSetting.SERVER_HEAP);
    add(apache && !speed, HarnessSetting.PROXY_HEAP);
    add(apache && spec.controllerType() == ControllerType.DLEDGER, HarnessSetting.CONTROLLER_FILES);
    add(apache, security.tls().isEmpty() ? HarnessSetting.NO_TLS : HarnessSetting.CERTIFICATES);
    add(spec.tuned(), HarnessSetting.PROXY_TIMES, HarnessSetting.PROXY_RENEWAL);
  }

  /** Returns whether a run has {@link HarnessSetting#REGISTRATION}. */
  public static boolean registersFollowers(ClusterSpec spec, SystemTraits traits) {
    return spec.tuned()
        && spec.topology() == Topology.DLEDGER
        && traits.lineage() == Lineage.APACHE;
  }

  /** Adds the changes for a workload and its checks. */
  SettingChanges under(Workload workload) {
    add(registersFollowers(spec, traits), HarnessSetting.REGISTRATION);
    boolean grpc = spec.proxies() > 0;
    spec.withoutSlaveReads().forEach(broker -> add(broker, HarnessSetting.FINAL_READ));
    add(true, grpc ? HarnessSetting.GRPC_ATTEMPTS : HarnessSetting.PRODUCERS);
    add(grpc && !spec.defaults(), HarnessSetting.GRPC_BACKOFF);
    boolean tunedGroups = !grpc && !spec.defaults() && workload.holdsMessages();
    add(tunedGroups, HarnessSetting.CONSUMERS);
    add(tunedGroups, HarnessSetting.CLOSED_CONNECTIONS);
    add(!grpc && workload.checks().contains(Feature.FIFO.check()), HarnessSetting.ORDERLY_EXIT);
    return this;
  }

  /** Returns a sentence for each reason and set of nodes, without secrets. */
  public List<String> list() {
    Map<String, StringJoiner> changes = new LinkedHashMap<>();
    nodes.forEach(
        (one, names) -> {
          String who =
              names.size() == spec.members(one.kind).size()
                  ? "every " + one.kind.describe()
                  : String.join(", ", names);
          String opening = "Changed in %s, since %s: ".formatted(who, one.reason);
          changes
              .computeIfAbsent(opening, _ -> new StringJoiner(", ", opening, "."))
              .add(one.setting);
        });
    return changes.values().stream().map(StringJoiner::toString).toList();
  }

  private void compare(PlannedNode node, Map<String, String> told) {
    Map<String, String> file = NodeSettings.file(servers, node.name());
    file.forEach(
        (key, value) -> {
          if (!told.containsKey(key) && !GivenProperties.decided(key)) {
            add(
                node,
                key + " left out",
                HarnessSetting.leavingOut(key)
                    .map(HarnessSetting::reason)
                    .orElse("a run keeps none of your secrets"));
          }
        });
    told.forEach(
        (key, value) -> {
          Optional<HarnessSetting> row = HarnessSetting.setting(key, value);
          String usual =
              key.equals(NodeSettings.FLUSH)
                  ? Flush.ASYNC.property()
                  : row.map(one -> one.apacheDefaults().get(key)).orElse("the default");
          String before = file.getOrDefault(key, usual);
          boolean asked =
              Stream.of(Flush.values()).map(Flush::property).anyMatch(before::equals)
                  || servers.properties().containsKey(key);
          if (!value.equals(before)
              && heeded(key)
              && (!asked || servers.files().containsKey(node.name()))) {
            add(
                node,
                "%s=%s (was %s)"
                    .formatted(KnownKeys.spelling(traits.release(), key), value, before),
                asked ? "you asked for it" : row.map(HarnessSetting::reason).orElse(reason(key)));
          }
        });
  }

  private boolean heeded(String name) {
    KnownKeys.Key key = keys.key(ServerKind.BROKER, KnownKeys.spelling(traits.release(), name));
    return !name.equals(Configuration.EMBEDDED_CONTROLLERS)
        && (key == null || traits.release().isEmpty() || !keys.lacks(traits.release(), key));
  }

  private String reason(String key) {
    if (key.equals(NodeSettings.FLUSH)) {
      return "your value is no flush mode, and this is the default";
    }
    if (!spec.tuned() && HarnessSetting.MEMORY_POOL.settings().containsKey(key)) {
      return "files must be small to fit and to roll, and differ as yours do";
    }
    return OldStore.keys(traits.storeChoices()).contains(key)
        ? "the run imitates an old store"
        : "the workload or the system needs it";
  }

  private void add(boolean applies, HarnessSetting... rows) {
    for (HarnessSetting row : applies ? List.of(rows) : List.<HarnessSetting>of()) {
      for (PlannedNode node :
          row.kind() == NodeKind.CONTROLLER ? spec.controllers() : spec.members(row.kind())) {
        add(node, row);
      }
    }
  }

  private void add(PlannedNode node, HarnessSetting row) {
    Map<String, String> settings = row.settings();
    settings.keySet().removeAll(spec.properties(node).keySet());
    settings.forEach(
        (key, value) ->
            add(
                node,
                "%s=%s (was %s)".formatted(key, value, row.apacheDefaults().get(key)),
                row.reason()));
  }

  private void add(PlannedNode node, String setting, String reason) {
    nodes
        .computeIfAbsent(new ChangedLine(node.kind(), setting, reason), _ -> new ArrayList<>())
        .add(node.name());
  }
}
