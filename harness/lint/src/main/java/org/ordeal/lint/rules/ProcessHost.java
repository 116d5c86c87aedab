package org.ordeal.lint.rules;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.KnownKeys.ServerKind;

/**
 * The machine that a process runs on, as far as its file says so, and its ports there.
 *
 * @param file the file of the process
 */
record ProcessHost(PropertyLines file) {

  private static final String LOOPBACK = "127.0.0.1";
  private static final int BROKER_PORT = 10911;

  /**
   * Returns the address of the machine; empty where the file does not tell it. A process that finds
   * its name server by a loopback address runs beside it.
   */
  Optional<String> address() {
    String announced = file.text("brokerIP1");
    if (AddressRules.isFillIn(announced)) {
      return Optional.empty(); // it will be the address of some machine
    }
    return Stream.of(
            host(file.value("brokerIP1", "")),
            ownPeer("dLegerPeers", "dLegerSelfId").map(ProcessHost::hostOf),
            ownPeer("controllerDLegerPeers", "controllerDLegerSelfId").map(ProcessHost::hostOf),
            host(hostOf(file.value("jRaftServerId", ""))),
            host(file.value("bindAddress", "")),
            Arrays.stream(file.value("namesrvAddr", "").split("[;,]"))
                .map(ProcessHost::hostOf)
                .filter(PropertyValues::isLoopback)
                .findFirst())
        .flatMap(Optional::stream)
        .findFirst()
        .map(host -> PropertyValues.isLoopback(host) ? LOOPBACK : host);
  }

  /**
   * Returns the severity if another process at this address uses the same port or directory.
   * Containers announce the address of their machine and share neither. They find name servers by a
   * short name, by an option or by an address, but not on the loopback interface.
   */
  Severity ofSharing() {
    if (!file.pods().isEmpty()
        && file.pods().stream().allMatch(pods -> pods.hosts().isIsolated())) {
      return Severity.NOTE;
    }
    String first = hostOf(file.value("namesrvAddr", "").split("[;,]", -1)[0]);
    boolean peersOnLoopback =
        ownPeer("dLegerPeers", "dLegerSelfId")
            .map(ProcessHost::hostOf)
            .filter(PropertyValues::isLoopback)
            .isPresent();
    // Only a broker announces an address that it need not have.
    if (PropertyValues.isLoopback(first) || peersOnLoopback || file.kind() != ServerKind.BROKER) {
      return Severity.ERROR;
    }
    boolean inPods = file.name().contains("#") || first.matches(".*\\.svc(\\..*)?");
    return first.contains(".") && !inPods ? Severity.WARNING : Severity.NOTE;
  }

  private static Optional<String> host(String value) {
    String host = value.strip();
    return !AddressRules.isHost(host)
            || host.equals("0.0.0.0")
            || PropertyValues.isPlaceholder(host)
        ? Optional.empty()
        : Optional.of(host);
  }

  static String hostOf(String address) {
    int colon = address.lastIndexOf(':');
    return (colon < 0 ? address : address.substring(0, colon)).strip();
  }

  /** Returns {@code HOST:PORT} of this process in a list of peers. */
  Optional<String> ownPeer(String listKey, String selfKey) {
    String self = file.text(selfKey) + "-";
    return Arrays.stream(file.value(listKey, "").split(";"))
        .map(String::strip)
        .filter(peer -> self.length() > 1 && peer.startsWith(self))
        .map(peer -> peer.substring(self.length()))
        .findFirst();
  }

  /** Returns the port at which clients find a broker or a name server. */
  int listenPort() {
    return (int)
        file.number(
            "listenPort",
            file.kind() == ServerKind.BROKER ? BROKER_PORT : PropertyValues.NAMESRV_PORT);
  }

  /** Returns the ports that the process listens on, with the use of each in words. */
  Map<Integer, String> ports() {
    Map<Integer, String> ports = new TreeMap<>();
    if (file.kind() == ServerKind.BROKER) {
      int listen = listenPort();
      ports.put(listen, "its listenPort");
      ports.put(listen - 2, "the port of its fast channel (listenPort - 2)");
      if (!file.isTrue("enableDLegerCommitLog")) {
        long slaves = file.number("haListenPort", 0);
        ports.put(
            slaves > 0 ? (int) slaves : listen + 1,
            "its port for slaves (%s)".formatted(slaves > 0 ? "haListenPort" : "listenPort + 1"));
      }
    } else if (file.kind() == ServerKind.NAMESRV) {
      ports.put(listenPort(), "its listenPort");
    }
    return ports;
  }

  /** Returns the port of this process in a list of peers, if it takes part there. */
  Optional<Integer> raftPort() {
    return (file.isTrue("enableDLegerCommitLog")
            ? ownPeer("dLegerPeers", "dLegerSelfId")
            : ownPeer("controllerDLegerPeers", "controllerDLegerSelfId"))
        .map(peer -> peer.substring(peer.lastIndexOf(':') + 1).strip())
        .filter(port -> port.matches("\\d{1,5}"))
        .map(Integer::valueOf);
  }
}
