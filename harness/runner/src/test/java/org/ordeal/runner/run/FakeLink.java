package org.ordeal.runner.run;

import eu.rekawek.toxiproxy.Proxy;
import java.time.Duration;
import java.util.Optional;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.toxiproxy.link.LinkTraffic;

/**
 * A link to a node that answers; whether its proxy does is what a test decides.
 *
 * @param carried whether the proxy carries what is sent
 */
record FakeLink(String from, String to, boolean carried) implements NetworkLink {

  @Override
  public String port() {
    return "raft";
  }

  @Override
  public Proxy proxy() {
    throw new UnsupportedOperationException("no fault of these tests acts on links");
  }

  @Override
  public ProbeResult probe(int payloadBytes, Duration timeout) {
    return new ProbeResult(
        carried ? ProbeResult.Outcome.ANSWERED : ProbeResult.Outcome.CLOSED, 1_000_000);
  }

  @Override
  public ProbeResult probeDirectly(Duration timeout) {
    return new ProbeResult(ProbeResult.Outcome.ANSWERED, 1_000_000);
  }

  @Override
  public Optional<LinkTraffic> traffic() {
    return Optional.empty();
  }
}
