package org.ordeal.cluster.container;

import static eu.rekawek.toxiproxy.model.ToxicDirection.DOWNSTREAM;
import static eu.rekawek.toxiproxy.model.ToxicDirection.UPSTREAM;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.util.Set;
import org.ordeal.cluster.runtime.ProxyLinks;
import org.ordeal.faults.toxiproxy.ToxiproxyMain;

/**
 * Stand-ins for the ports of a machine without power, which hold a connection without an answer for
 * {@link ProxyLinks#DIAL_TIMEOUT}.
 *
 * <p>Toxiproxy closes a new connection if it cannot reach the upstream, and all connections if the
 * upstream is changed. So the name of each upstream has two addresses: {@link #HOST}, where nobody
 * listens while the machine has power, and the node's own. The stand-ins are further proxies.
 *
 * @param ports of one node; no other node has these numbers
 */
record SilentPorts(ToxiproxyClient toxiproxy, Set<Integer> ports) {

  /** An address within Toxiproxy's container. At 127.0.0.1, a dial could connect to itself. */
  static final String HOST = "127.0.0.2";

  void open() throws IOException {
    for (int port : ports) {
      // Any upstream that accepts will do. The proxy gets its port only when it is silent.
      Proxy proxy =
          toxiproxy.createProxy(name(port), "127.0.0.1:0", "127.0.0.1:" + ToxiproxyMain.PORT);
      proxy.toxics().timeout("requests", UPSTREAM, 0);
      proxy.toxics().timeout("answers", DOWNSTREAM, ProxyLinks.DIAL_TIMEOUT.toMillis());
      proxy.setListen(HOST + ":" + port);
    }
  }

  /** Closes the ports that are open, and their connections. */
  void close() throws IOException {
    for (int port : ports) {
      Proxy proxy = toxiproxy.getProxyOrNull(name(port));
      if (proxy != null) {
        proxy.delete();
      }
    }
  }

  private static String name(int port) {
    return "silent-" + port;
  }
}
