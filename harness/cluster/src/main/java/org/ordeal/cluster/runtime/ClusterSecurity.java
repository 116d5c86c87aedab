package org.ordeal.cluster.runtime;

import static org.ordeal.cluster.wire.RunKeys.ACCOUNT;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.wire.RunKeys;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.workloads.client.ClusterAccess.Credentials;

/**
 * Gives the nodes of a cluster the {@link RunKeys} where their {@link AccessSettings} need an
 * account or a certificate, and proves that brokers ask for them. Immutable.
 */
public record ClusterSecurity(ClusterSpec spec) {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** JSON, and so YAML too. */
  private static final String KEYS = withAccount("{\"accessKey\": \"%s\", \"secretKey\": \"%s\"}");

  private static String withAccount(String format) {
    return format.formatted(ACCOUNT.accessKey(), ACCOUNT.secretKey());
  }

  /** Returns the settings of a node. */
  public AccessSettings of(PlannedNode node) {
    return new AccessSettings(spec.properties(node));
  }

  /** Returns whether any node has access control. */
  public boolean signed() {
    return spec.members().stream().map(this::of).anyMatch(AccessSettings::hasAcl);
  }

  /** Returns the account that clients need; null without access control. */
  public @Nullable Credentials account() {
    return signed() ? ACCOUNT : null;
  }

  /** Returns the TLS settings of all nodes: those of the first that has any. */
  public Map<String, String> tls() {
    return spec.members().stream()
        .map(node -> of(node).tls())
        .filter(tls -> !tls.isEmpty())
        .findFirst()
        .orElse(Map.of());
  }

  /** Returns the way to a port of any node. */
  public WireEndpoint at(InetSocketAddress address) {
    return new WireEndpoint(address, account(), !tls().isEmpty());
  }

  /** Returns the properties with the account. A broker without inner credentials gets none. */
  public Map<String, String> accounts(PlannedNode node) {
    Map<String, String> accounts = new TreeMap<>();
    if (of(node).hasAcl2() || spec.properties(node).containsKey(AccessSettings.FIRST_USER)) {
      accounts.put(
          AccessSettings.FIRST_USER, withAccount("{\"username\": \"%s\", \"password\": \"%s\"}"));
    }
    if (of(node).signsRequests()) {
      accounts.put(AccessSettings.INNER_CREDENTIALS, KEYS);
    }
    return accounts;
  }

  /** Returns a Java program with the files, flags and variables that its node needs. */
  public NodeProgram secured(NodeProgram program, PlannedNode node, Addresses addresses) {
    Map<String, String> files = new HashMap<>(program.files());
    Map<String, String> environment = new HashMap<>(program.environment());
    if (node.kind() == NodeKind.CLIENT && signed()) {
      environment.put(Credentials.VARIABLES.get(0), ACCOUNT.accessKey());
      environment.put(Credentials.VARIABLES.get(1), ACCOUNT.secretKey());
    } else if (node.kind() == NodeKind.PROXY
        || (node.kind() == NodeKind.BROKER && of(node).hasAcl1())) {
      // Under ACL 1.0 a broker signs nothing: its peers admit it by its address.
      List<String> peers = admitted(node).map(addresses::sources).flatMap(List::stream).toList();
      // A proxy with ACL 1.0 among its jars needs the file even if it checks no account.
      files.put(
          "conf/plain_acl.yml",
          withAccount("accounts: [{accessKey: %s, secretKey: '%s', admin: true}]\n")
              + "%s: %s\n".formatted(AccessSettings.WHITELIST, peers));
      files.put("conf/tools.yml", KEYS);
    }
    List<String> flags = new ArrayList<>(program.jvmFlags());
    if (!tls().isEmpty()) {
      files.put(AccessSettings.CERTIFICATE, RunKeys.tls().certificate());
      files.put(AccessSettings.PRIVATE_KEY, RunKeys.tls().key());
      flags.addAll(tlsFlags(node, addresses.directory(node)));
    }
    return new NodeProgram(
        program.mainClass(),
        program.classPath(),
        flags,
        program.arguments(),
        environment,
        files,
        program.aotCache());
  }

  /** Returns the other members of its group that a broker lets fetch its topics and offsets. */
  Stream<PlannedNode> admitted(PlannedNode node) {
    return spec.members(NodeKind.BROKER).stream()
        .filter(peer -> !peer.equals(node) && peer.group().equals(node.group()))
        .filter(peer -> of(node).admits(of(peer)));
  }

  private List<String> tlsFlags(PlannedNode node, Path home) {
    Map<String, Object> all = new TreeMap<>(tls());
    all.put("tls.config.file", "/dev/null"); // not that of this machine
    all.put("tls.test.mode.enable", false);
    for (String side : List.of("tls.server.", "tls.client.")) {
      all.put(side + "certPath", home.resolve(AccessSettings.CERTIFICATE));
      all.put(side + "trustCertPath", home.resolve(AccessSettings.CERTIFICATE));
      all.put(side + "keyPath", home.resolve(AccessSettings.PRIVATE_KEY));
    }
    if (node.kind().isClientOfBrokers()) {
      all.put("tls.enable", true);
    }
    return all.entrySet().stream().map(property -> "-D" + property).toList();
  }

  /**
   * Proves that a broker accepts our requests, and refuses those that its settings forbid.
   *
   * @return a sentence for each refusal; none for a broker that is open to all
   * @throws ClusterException if it does not
   */
  List<String> prove(PlannedNode broker, InetSocketAddress address) throws ClusterException {
    WireEndpoint ours = at(address);
    Optional<String> refused = signed() || ours.tls() ? refusal(ours) : Optional.empty();
    if (refused.isPresent()) {
      throw new ClusterException(
          "%s refuses the account or the certificate of the run: %s"
              .formatted(broker.name(), refused.get()));
    }
    Map<String, WireEndpoint> forbidden = new TreeMap<>();
    if (of(broker).hasAcl()) {
      forbidden.put("a signature", new WireEndpoint(address, null, ours.tls()));
    }
    if ("enforcing".equals(tls().get(AccessSettings.TLS_MODE))) {
      forbidden.put("TLS", new WireEndpoint(address, account(), false));
    }
    for (var request : forbidden.entrySet()) {
      if (refusal(request.getValue()).isEmpty()) {
        throw new ClusterException(
            "%s serves a request without %s, which its settings forbid: this release ignores them. Name yours with --system; aclEnable ended with 5.3.2, and authenticationEnabled came with 5.3.0."
                .formatted(broker.name(), request.getKey()));
      }
    }
    return forbidden.keySet().stream()
        .map((broker.name() + " refuses a request without %s")::formatted)
        .toList();
  }

  /**
   * Removes the run's keys from the settings and logs of a node that has ended. Its store is too
   * large to search, and no report quotes it.
   */
  public void erase(Path node) throws IOException {
    Files.deleteIfExists(node.resolve(AccessSettings.PRIVATE_KEY));
    Secrets secret =
        Secrets.of(Map.of("secretKey", signed() || spec.proxies() > 0 ? ACCOUNT.secretKey() : ""));
    for (String name :
        List.of("conf", "logs", LogTail.CONSOLE, "broker.conf", "broker.conf.tmp", "proxy.json")) {
      secret.erase(node.resolve(name));
    }
  }

  /** Only a request without TLS is refused by closing the connection; silence proves nothing. */
  private Optional<String> refusal(WireEndpoint broker) throws ClusterException {
    try {
      WireCommand answer = WireConnection.call(broker, RequestCode.GET_BROKER_CONFIG, TIMEOUT);
      return answer.succeeded() ? Optional.empty() : Optional.of(answer.remark());
    } catch (IOException closed) {
      if (broker.tls() || tls().isEmpty() || closed instanceof SocketTimeoutException) {
        throw new ClusterException(
            "%s did not answer the test of access control and TLS: %s."
                .formatted(broker.address(), closed),
            closed);
      }
      return Optional.of(closed.toString());
    }
  }
}
