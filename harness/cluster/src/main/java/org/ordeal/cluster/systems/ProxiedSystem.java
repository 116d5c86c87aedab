package org.ordeal.cluster.systems;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.Port.Protocol;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.PlannedBroker;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.Documents;

/** Any system with Apache's proxy in front of it, in cluster mode. Immutable. */
public record ProxiedSystem(SystemUnderTest system, List<Path> jars) implements ForwardingSystem {

  private static final Port GRPC =
      new Port("grpc", 8081, Protocol.GRPC, Set.of(NodeKind.CLIENT), Port.Binding.ADDRESS);

  /** No node dials it, but the proxy always opens it. */
  private static final Port REMOTING =
      new Port("remoting", 8080, Protocol.REMOTING, Set.of(), Port.Binding.ADDRESS);

  /** The proxy makes three throw-away certificates at each start, which takes half of its time. */
  private static final String SHORT_KEYS = "io.netty.handler.ssl.util.selfSignedKeyStrength=1024";

  /**
   * Returns a system that can run the proxies of a cluster too. The proxy is that of the system's
   * own build or release; any other system gets that of the newest release that was tested.
   *
   * @param progress takes a line if a download begins
   * @throws EnvironmentException if the proxy's jars cannot be fetched
   */
  public static SystemUnderTest of(
      SystemUnderTest system, ClusterSpec spec, Consumer<String> progress) {
    if (spec.proxies() == 0 || system.refusal(spec).isPresent()) {
      return system;
    }
    List<Path> jars =
        ProxyPatch.HOST_NAMES.before(
            system instanceof ApacheSystem build && build.hasJar("rocketmq-proxy-")
                ? build.jars()
                : new RocketmqProvider().proxyFor(system.name(), progress));
    jars = spec.groups() > 1 ? ProxyPatch.CHOSEN_GROUP.before(jars) : jars;
    return new ProxiedSystem(
        system, system instanceof ApacheSystem ? jars : ProxyPatch.KEPT_GROUPS.before(jars));
  }

  @Override
  public List<Port> ports(ClusterSpec spec, PlannedNode node) {
    return node.kind() == NodeKind.PROXY
        ? List.of(GRPC, REMOTING)
        : system.ports(spec, node).stream().map(ProxiedSystem::alsoForProxies).toList();
  }

  private static Port alsoForProxies(Port port) {
    return port.dialledBy().contains(NodeKind.CLIENT) ? port.alsoFor(Set.of(NodeKind.PROXY)) : port;
  }

  @Override
  public NodeProgram program(ClusterSpec spec, PlannedNode node, Addresses addresses) {
    if (node.kind() != NodeKind.PROXY) {
      return system.program(spec, node, addresses);
    }
    Map<String, Object> settings = new TreeMap<>(HarnessSetting.PROXY_LEASES.settings());
    if (spec.tuned()) {
      settings.putAll(HarnessSetting.PROXY_TIMES.settings());
      settings.putAll(HarnessSetting.PROXY_RENEWAL.settings());
    }
    ClusterSecurity security = new ClusterSecurity(spec);
    settings.putAll(security.signed() ? HarnessSetting.PROXY_SIGNS.settings() : Map.of());
    settings.putAll(spec.properties(node));
    settings.putAll(security.accounts(node));
    settings.put("rocketMQClusterName", PlannedBroker.CLUSTER);
    settings.put("proxyName", node.name());
    settings.put("localServeAddr", addresses.bindAddress(node));
    settings.put("grpcServerPort", addresses.bound(node, GRPC));
    settings.put("remotingListenPort", addresses.bound(node, REMOTING));
    // A route names the addresses that the client dialled; in containers their ports differ.
    settings.put("useEndpointPortFromRequest", true);
    settings.put(
        "namesrvAddr", String.join(";", addresses.dialled(this, spec, node, NodeKind.NAMESERVER)));

    Path home = addresses.directory(node);
    settings.put("tlsTestModeEnable", security.tls().isEmpty());
    settings.put("tlsCertPath", home.resolve(AccessSettings.CERTIFICATE).toString());
    settings.put("tlsKeyPath", home.resolve(AccessSettings.PRIVATE_KEY).toString());
    // A proxy has no setting for its address.
    Map<String, String> environment = new HashMap<>(ApacheSystem.ownAddress(node, addresses));
    environment.put("ROCKETMQ_HOME", home.toString());
    Map<String, String> files = new HashMap<>(Map.of("proxy.json", Documents.text(settings)));
    List<String> flags = new ArrayList<>(ApacheSystem.logMilliseconds(jars, "proxy", home, files));
    flags.addAll(
        List.of("-Duser.home=" + home, "-Dio.grpc.netty.shaded." + SHORT_KEYS, "-D" + SHORT_KEYS));
    NodeProgram program =
        new NodeProgram(
            "org.apache.rocketmq.proxy.ProxyStartup",
            jars,
            JvmFlags.of(NodeKind.PROXY, spec.jvms(), flags),
            List.of("-pm", "cluster", "-pc", home.resolve("proxy.json").toString()),
            environment,
            files,
            null);
    return security.secured(program, node, addresses);
  }

  @Override
  public SystemUnderTest trained(Consumer<String> progress) throws InterruptedException {
    return new ProxiedSystem(system.trained(progress), jars);
  }
}
