package org.ordeal.cluster.process;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.util.Optional;
import java.util.function.Supplier;
import org.ordeal.cluster.runtime.ProxyLinks.ProxyServer;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.toxiproxy.EmbeddedToxiproxy;
import org.ordeal.faults.toxiproxy.link.LinkTap;
import org.ordeal.faults.toxiproxy.link.LinkTraffic;

/** Proxies within this JVM, each on a loopback address of its own. */
public record LoopbackProxies(EmbeddedToxiproxy server, SlotAddresses addresses)
    implements ProxyServer {

  @Override
  public ToxiproxyClient client() {
    return new ToxiproxyClient(server.host(), server.port());
  }

  @Override
  public String listenAddress(PlannedNode from, PlannedNode to, int generation) {
    return addresses.viewAddress(from, to, generation);
  }

  @Override
  public void tap(String proxy, Supplier<LinkTap> taps) {
    server.tap(proxy, taps);
  }

  @Override
  public Optional<LinkTraffic> traffic(String proxy) {
    return server.statistics(proxy);
  }
}
