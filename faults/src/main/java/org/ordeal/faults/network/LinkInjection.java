package org.ordeal.faults.network;

import eu.rekawek.toxiproxy.model.Toxic;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NetworkLink.ProbeResult;
import org.ordeal.faults.NodeActions;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.NotRecoveredException;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.faults.network.Effect.ProbeVerdict;
import org.ordeal.faults.toxiproxy.link.LinkTraffic;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.NodeKind;

/** One effect on some streams of some links. */
final class LinkInjection extends WitnessedInjection {

  private static final Duration BEFORE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration HEALED_TIMEOUT = Duration.ofSeconds(20);
  private static final String SEPARATOR = "-";

  private final Effect effect;
  private final Map<NetworkLink, Set<ToxicDirection>> streams;

  private final Map<NetworkLink, ProbeResult> before = new LinkedHashMap<>();
  private final Set<String> shown = new TreeSet<>();
  private final Set<String> contradicted = new TreeSet<>();
  private boolean removed;

  private LinkInjection(
      FaultEnvironment environment,
      InjectionRequest request,
      Effect effect,
      Map<NetworkLink, Set<ToxicDirection>> streams) {
    super(environment, request);

    this.effect = effect;
    this.streams = streams;
  }

  /** Puts an effect on every stream that carries what is said on some ways. */
  static LinkInjection onWays(
      FaultEnvironment environment, InjectionRequest request, Effect effect, Set<DirectedLink> ways)
      throws FaultException, InterruptedException {
    Map<NetworkLink, Set<ToxicDirection>> streams = streams(environment, ways);
    if (streams.isEmpty()) {
      throw new FaultException(
          "There is no link between the nodes that the fault should separate: %s."
              .formatted(String.join(", ", request.nodes())));
    }
    LinkInjection injection = new LinkInjection(environment, request, effect, streams);
    injection.apply();
    if (effect instanceof Effect.Silence) {
      ways.stream()
          .filter(way -> NodeKind.BROKER.names(way.from()) && NodeKind.BROKER.names(way.to()))
          .forEach(way -> way.declareHeld(injection.log));
    }
    return injection;
  }

  /** Silences the connections that the senders of some ways open. Their answers still pass. */
  static LinkInjection blocking(
      FaultEnvironment environment, InjectionRequest request, Set<DirectedLink> ways)
      throws FaultException, InterruptedException {
    Map<NetworkLink, Set<ToxicDirection>> streams = streams(environment, ways);
    streams.values().removeIf(directions -> !directions.contains(ToxicDirection.UPSTREAM));
    LinkInjection injection =
        new LinkInjection(environment, request, new Effect.Silence(), streams);
    injection.apply();
    return injection;
  }

  /** Returns the streams that carry what is said on some ways. */
  static Map<NetworkLink, Set<ToxicDirection>> streams(
      FaultEnvironment environment, Set<DirectedLink> ways) {
    Map<NetworkLink, Set<ToxicDirection>> streams = new LinkedHashMap<>();
    for (DirectedLink way : ways) {
      for (NetworkLink link : environment.links(way.from(), way.to())) {
        streams
            .computeIfAbsent(link, any -> EnumSet.noneOf(ToxicDirection.class))
            .add(ToxicDirection.UPSTREAM);
      }
      for (NetworkLink link : environment.links(way.to(), way.from())) {
        streams
            .computeIfAbsent(link, any -> EnumSet.noneOf(ToxicDirection.class))
            .add(ToxicDirection.DOWNSTREAM);
      }
    }
    return streams;
  }

  /** Notes who is cut from whom, for the verdict's sentence. */
  LinkInjection cutting(String clause) {
    log.add("network", clause, Fact.CUT);
    return this;
  }

  private void apply() throws FaultException, InterruptedException {
    before.putAll(probe(effect.payloadBytes(), BEFORE_TIMEOUT));
    Observations seen = new Observations();
    before.forEach((link, probe) -> seen.add(link, describe(probe)));
    seen.write("before");
    began();
    try {
      onEach(
          streams.keySet(),
          link -> {
            for (ToxicDirection stream : streams.getOrDefault(link, Set.of())) {
              effect.apply(link.proxy().toxics(), toxicName(stream), stream);
            }
          });
    } catch (FaultException e) {
      removeToxics();
      throw e;
    }
    look("while active");
  }

  /** Probes every link and judges what comes back. */
  private void look(String when) throws FaultException, InterruptedException {
    Map<NetworkLink, Long> swallowed = new LinkedHashMap<>();
    streams.keySet().forEach(link -> swallowed.put(link, swallowed(link)));
    Map<NetworkLink, ProbeResult> during = probe(effect.payloadBytes(), effect.timeout());
    Observations seen = new Observations();
    for (Map.Entry<NetworkLink, ProbeResult> entry : during.entrySet()) {
      NetworkLink link = entry.getKey();
      ProbeResult probe = entry.getValue();
      boolean alive = environment.target(link.to()).state() == NodeState.RUNNING;
      ProbeVerdict judgement =
          alive
              ? effect.judge(
                  streams.getOrDefault(link, Set.of()).size(),
                  before.getOrDefault(link, probe),
                  probe)
              : ProbeVerdict.OPEN;
      long more = swallowed(link) - swallowed.getOrDefault(link, 0L);
      switch (judgement) {
        case SHOWN -> shown.add(link.label());
        case CONTRADICTED -> contradicted.add(link.label());
        case OPEN -> {
          // Says nothing either way.
        }
      }
      seen.add(
          link,
          describe(probe)
              + (more > 0 ? " and the proxy kept " + more + " bytes" : "")
              + (alive ? "" : " (the node was not running)"));
    }
    seen.write(when);
    tookEffect(!shown.isEmpty() && contradicted.isEmpty());
  }

  /**
   * Observations of one round over several links, written as one sentence for each pair of nodes.
   */
  private final class Observations {

    private final Map<String, List<String>> byPair = new LinkedHashMap<>();

    void add(NetworkLink link, String text) {
      byPair
          .computeIfAbsent(link.from() + "->" + link.to(), any -> new ArrayList<>())
          .add(link.port() + " " + text);
    }

    void write(String when) {
      byPair.forEach((pair, texts) -> log.add(pair, when + ": " + String.join(", ", texts)));
    }
  }

  @Override
  protected void undo() throws FaultException, InterruptedException {
    if (!removed) {
      look("before it was healed");
      removeToxics();
      // Called again, where a node did not answer in time: without toxics a look would contradict
      // what was seen with them.
      removed = true;
    }
    verifyHealed();
  }

  private void removeToxics() throws FaultException, InterruptedException {
    onEach(
        streams.keySet(),
        link -> {
          // Asked for first: one that was never added, or is gone already, must not hinder the
          // rest.
          for (Toxic toxic : link.proxy().toxics().getAll()) {
            if (toxic.getName().startsWith(request.id() + SEPARATOR)) {
              toxic.remove();
            }
          }
        });
  }

  private void verifyHealed() throws FaultException, InterruptedException {
    List<NetworkLink> left = new ArrayList<>();
    Observations settled = new Observations();
    for (NetworkLink link : streams.keySet()) {
      List<String> toxics = toxicsOn(link);
      if (toxics.stream().anyMatch(name -> name.startsWith(request.id() + SEPARATOR))) {
        throw new FaultException(
            "%s is not healed: its proxy still has the toxics %s."
                .formatted(link.label(), String.join(", ", toxics)));
      }
      if (!toxics.isEmpty()) {
        settled.add(link, "is still under another fault");
      } else if (!before.getOrDefault(link, NEVER).answered()) {
        settled.add(link, "has no toxic left, and did not answer before either");
      } else {
        left.add(link);
      }
    }
    settled.write("healed");
    long deadline = System.nanoTime() + HEALED_TIMEOUT.toNanos();
    while (!left.isEmpty()) {
      Map<NetworkLink, ProbeResult> after = probe(left, 0, BEFORE_TIMEOUT);
      boolean late = System.nanoTime() > deadline;
      Set<String> silent = new TreeSet<>();
      Observations seen = new Observations();
      left.removeIf(link -> settled(link, after.getOrDefault(link, NEVER), late, silent, seen));
      seen.write("healed");
      if (!silent.isEmpty()) {
        throw new NotRecoveredException(
            List.copyOf(silent),
            "No toxic is left, but %s did not answer within %d s after the fault was over."
                .formatted(String.join(", ", silent), HEALED_TIMEOUT.toSeconds()));
      }
    }
  }

  /** Returns whether a link needs no further probe. */
  private boolean settled(
      NetworkLink link, ProbeResult probe, boolean late, Set<String> silent, Observations seen) {
    if (probe.answered()) {
      seen.add(link, describe(probe));
      return true;
    }
    if (environment.target(link.to()).state() != NodeState.RUNNING) {
      seen.add(link, "has no toxic left, and the node is not running");
      return true;
    }
    if (late) {
      seen.add(link, "has no toxic left, but the node does not answer: " + describe(probe));
      silent.add(link.to());
    }
    return late;
  }

  private static final ProbeResult NEVER = new ProbeResult(ProbeResult.Outcome.NOT_PROBED, 0);

  private static List<String> toxicsOn(NetworkLink link) throws FaultException {
    try {
      return link.proxy().toxics().getAll().stream().map(Toxic::getName).toList();
    } catch (IOException e) {
      throw new FaultException(
          "The toxics of %s could not be listed: %s.".formatted(link.label(), e.getMessage()), e);
    }
  }

  private Map<NetworkLink, ProbeResult> probe(int payloadBytes, Duration timeout)
      throws FaultException, InterruptedException {
    return probe(List.copyOf(streams.keySet()), payloadBytes, timeout);
  }

  private static Map<NetworkLink, ProbeResult> probe(
      List<NetworkLink> links, int payloadBytes, Duration timeout)
      throws FaultException, InterruptedException {
    Map<NetworkLink, ProbeResult> results = new ConcurrentHashMap<>();
    NodeActions.<NetworkLink>onEach(
        links, link -> results.put(link, link.probe(payloadBytes, timeout)));
    Map<NetworkLink, ProbeResult> inOrder = new LinkedHashMap<>();
    links.forEach(link -> inOrder.put(link, results.get(link)));
    return inOrder;
  }

  interface OnLink {
    void on(NetworkLink link) throws IOException;
  }

  static void onEach(Set<NetworkLink> links, OnLink action)
      throws FaultException, InterruptedException {
    NodeActions.<NetworkLink>onEach(
        links,
        link -> {
          try {
            action.on(link);
          } catch (IOException e) {
            throw new FaultException(
                "The proxy of %s could not be changed: %s.".formatted(link.label(), e.getMessage()),
                e);
          }
        });
  }

  private static long swallowed(NetworkLink link) {
    return link.traffic().map(LinkTraffic::swallowed).orElse(0L);
  }

  private String toxicName(ToxicDirection stream) {
    return request.id() + SEPARATOR + stream.name().toLowerCase(java.util.Locale.ROOT);
  }

  private static String describe(ProbeResult probe) {
    return switch (probe.outcome()) {
      case ANSWERED -> "answered in %.1f ms".formatted(probe.millis());
      case SILENT -> "silent for %.0f ms".formatted(probe.millis());
      case REFUSED -> "refused the connection";
      case CLOSED -> "closed the connection after %.1f ms".formatted(probe.millis());
      case RESET -> "reset the connection after %.1f ms".formatted(probe.millis());
      case NOT_PROBED -> "not probed, no request to this port is harmless";
    };
  }
}
