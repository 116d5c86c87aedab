package org.ordeal.cluster.process;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ordeal.cluster.runtime.ProxyLinks;
import org.ordeal.cluster.runtime.ProxyLinks.ProxyServer;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.toxiproxy.EmbeddedToxiproxy;
import org.ordeal.faults.toxiproxy.ProxySide;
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
  public void powerOff(TargetNode node, List<NetworkLink> links)
      throws FaultException, InterruptedException {
    links.forEach(
        link -> server.silence(link.proxy().getName(), side(node, link), ProxyLinks.DIAL_TIMEOUT));
    node.kill();
  }

  @Override
  public void powerOn(TargetNode node, List<NetworkLink> links) {
    links.forEach(link -> server.endSilence(link.proxy().getName(), side(node, link)));
  }

  private static ProxySide side(TargetNode node, NetworkLink link) {
    return link.to().equals(node.name()) ? ProxySide.UPSTREAM : ProxySide.CLIENT;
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
