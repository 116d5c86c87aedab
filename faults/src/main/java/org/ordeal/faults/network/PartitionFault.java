package org.ordeal.faults.network;

import static org.ordeal.history.FaultTraits.Trait.CUTS_NETWORK;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.ordeal.faults.DescribedFault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetOption;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.NodeKind;

/**
 * {@code partition}: what brokers say to each other is swallowed, in some shape; clients and
 * NameServers reach all of them still, which is when two leaders do most harm.
 *
 * <pre>
 *   one              a | b c            a random broker is separated from its group
 *   leader           L | b c            the same, with the leader of the moment
 *   halves           a | b c            every group in two parts as equal as can be
 *   bridge           a -- B -- c        two parts of every group that only one broker sees both of
 *   majorities-ring  a&lt;-b&lt;-c&lt;-a         each broker reaches a majority, and no two the same one
 *   one-way          a -/-&gt; b c         what a random broker says is lost, what it hears is not
 *   inbound          L b -/-&gt; c         a follower gets no requests, but its own are answered
 *   nameservers      brokers | ns       no broker and NameServer hear each other
 *   clients          c0 | brokers       a random client reaches no broker and no proxy
 *   proxy            p0 | brokers       a random proxy and the brokers cannot reach each other
 *   sites            a ns0 c0 | b c ... brokers, NameServers and clients, each in two parts
 *   leader-site      L ns0 c0 | b c ... the same, with the leader in the smaller site
 *   to-controllers   L -/-&gt; controllers what the leader sends to the controllers is lost
 *   from-controllers controllers -/-&gt; L what the controllers send to the leader is lost
 * </pre>
 *
 * Shapes after Jepsen's {@code jepsen.nemesis} (bridge, majorities-ring).
 */
public final class PartitionFault extends DescribedFault {

  public PartitionFault() {
    super(
        "partition",
        "separates brokers of a group from each other, in one of several shapes",
        FaultTraits.of(CUTS_NETWORK, SILENCES).worded("A partition ({target}) {during} {cut}."));
  }

  @Override
  public List<TargetOption> options() {
    return List.of(
        new TargetOption(FaultTarget.ONE, "a random broker against the rest of its group"),
        new TargetOption(
            FaultTarget.LEADER, "the leader of the moment against the rest of its group"),
        new TargetOption(FaultTarget.HALVES, "every group in two parts"),
        new TargetOption(
            FaultTarget.BRIDGE, "every group in two parts, and one broker that reaches both"),
        new TargetOption(
            FaultTarget.MAJORITIES_RING, "each broker reaches a majority, no two the same"),
        new TargetOption(
            FaultTarget.ONE_WAY, "a random broker receives from its group, but cannot send to it"),
        new TargetOption(
            FaultTarget.INBOUND,
            "a firewall blocks connections to a follower, but not those from it",
            true),
        new TargetOption(
            FaultTarget.NAMESERVERS, "brokers and NameServers cannot reach each other", true),
        new TargetOption(
            FaultTarget.CLIENTS,
            "a random client node is separated from brokers and proxies",
            true),
        new TargetOption(
            FaultTarget.PROXY, "a random proxy and the brokers cannot reach each other", true),
        new TargetOption(
            FaultTarget.TO_CONTROLLERS, "what the leader sends to the controllers is lost", true),
        new TargetOption(
            FaultTarget.FROM_CONTROLLERS, "what the controllers send to the leader is lost", true),
        new TargetOption(
            FaultTarget.SITES,
            "two sites that cannot reach each other, each with brokers, NameServers and clients",
            true),
        new TargetOption(
            FaultTarget.LEADER_SITE, "as sites, with the leader in the smaller site", true));
  }

  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.NETWORK);
  }

  @Override
  public Optional<String> refusal(List<PlannedNode> members, FaultTarget target) {
    if (!targets().contains(target)) {
      return Optional.of(Selection.unknown(target, options()));
    }
    if (!target.hitsBrokers()) {
      return Selection.refusal(members, target);
    }
    int min = target == FaultTarget.BRIDGE || target == FaultTarget.MAJORITIES_RING ? 3 : 2;
    return Selection.smallGroup(members, min, "A partition of the shape " + target);
  }

  @Override
  public List<String> choose(
      List<PlannedNode> members, FaultTarget target, RandomGenerator random) {
    return switch (target) {
      case ONE, ONE_WAY -> Selection.choose(members, FaultTarget.ONE, random);
      case PROXY -> Selection.choose(members, target, random);
      case LEADER, LEADER_SITE, INBOUND, TO_CONTROLLERS, FROM_CONTROLLERS -> List.of();
      case CLIENTS -> Selection.choose(members, FaultTarget.CLIENT, random);
      case NAMESERVERS -> Selection.choose(members, FaultTarget.NAMESERVERS, random);
      case SITES -> {
        List<String> site = new ArrayList<>();
        for (List<PlannedNode> group : Selection.groups(members).values()) {
          site.addAll(smallerHalf(group, random));
        }
        site.addAll(smallerHalf(Selection.of(members, NodeKind.NAMESERVER), random));
        site.addAll(smallerHalf(Selection.of(members, NodeKind.CLIENT), random));
        site.addAll(smallerHalf(Selection.of(members, NodeKind.CONTROLLER), random));
        site.addAll(smallerHalf(Selection.of(members, NodeKind.PROXY), random));
        yield site;
      }
      case HALVES, BRIDGE, MAJORITIES_RING ->
          Selection.groups(members).values().stream()
              .flatMap(group -> Selection.shuffled(group, random).stream())
              .toList();
      default -> throw new IllegalArgumentException(Selection.unknown(target, options()));
    };
  }

  private static List<String> smallerHalf(List<PlannedNode> nodes, RandomGenerator random) {
    return Selection.shuffled(nodes, random).subList(0, nodes.size() / 2);
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    Map<String, Object> attributes = complete(request.attributes());
    List<PlannedNode> members = Selection.members(environment);
    Optional<String> refusal = refusal(members, request.target());
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(refusal.get());
    }
    request.nodes().forEach(environment::target);
    List<String> nodes = request.nodes();
    Random random = new Random(request.seed());
    if (nodes.isEmpty() && request.target() == FaultTarget.INBOUND) {
      nodes = List.of(Selection.follower(environment, members, random));
    } else if (nodes.isEmpty()) {
      List<String> chosen = choose(members, request.target(), random);
      nodes = chosen.isEmpty() ? List.of(Selection.leader(environment, random)) : chosen;
      if (request.target() == FaultTarget.LEADER_SITE) {
        nodes = siteOf(nodes.getFirst(), members, random);
      }
    }
    Set<DirectedLink> ways = ways(members, request.target(), nodes);
    if (request.target() == FaultTarget.INBOUND) {
      return LinkInjection.blocking(environment, request.with(attributes, nodes), ways)
          .cutting("blocked the connections of its group to " + String.join(", ", nodes));
    }
    return LinkInjection.onWays(
            environment, request.with(attributes, nodes), new Effect.Silence(), ways)
        .cutting(DirectedLink.describe(ways));
  }

  /** Chooses the smaller site so that a broker is its first member. */
  List<String> siteOf(String broker, List<PlannedNode> members, RandomGenerator random) {
    List<String> site = new ArrayList<>(choose(members, FaultTarget.SITES, random));
    for (List<PlannedNode> group : Selection.groups(members).values()) {
      List<String> names = group.stream().map(PlannedNode::name).toList();
      if (names.contains(broker) && !site.contains(broker)) {
        site.set(
            site.indexOf(names.stream().filter(site::contains).findFirst().orElseThrow()), broker);
      }
    }
    List<PlannedNode> clients = Selection.of(members, NodeKind.CLIENT);
    if (clients.size() > 2) {
      // Neighbours do the same work, as the instances of a program do: each site gets its share.
      site.removeAll(names(clients));
      site.addAll(names(clients.stream().filter(one -> one.number() % 2 == 0).toList()));
    }
    Collections.swap(site, 0, site.indexOf(broker));
    return site;
  }

  /** Returns the links that are cut, given the nodes that {@link #choose} gave. */
  static Set<DirectedLink> ways(List<PlannedNode> members, FaultTarget target, List<String> nodes) {
    List<String> brokers = names(Selection.of(members, NodeKind.BROKER));
    return switch (target) {
      case NAMESERVERS, PROXY -> DirectedLink.between(nodes, brokers);
      case CLIENTS -> {
        Set<DirectedLink> ways = DirectedLink.between(nodes, brokers);
        ways.addAll(DirectedLink.between(nodes, names(Selection.of(members, NodeKind.PROXY))));
        yield ways;
      }
      case TO_CONTROLLERS -> DirectedLink.oneWay(nodes, names(Selection.controllers(members)));
      case FROM_CONTROLLERS -> DirectedLink.oneWay(names(Selection.controllers(members)), nodes);
      case SITES, LEADER_SITE -> DirectedLink.between(nodes, without(names(members), nodes));
      default -> {
        Set<DirectedLink> ways = new LinkedHashSet<>();
        for (List<PlannedNode> group : Selection.groups(members).values()) {
          List<String> named = nodes.stream().filter(names(group)::contains).toList();
          if (!named.isEmpty()) {
            ways.addAll(within(names(group), target, named));
          }
        }
        yield ways;
      }
    };
  }

  private static List<String> names(List<PlannedNode> nodes) {
    return nodes.stream().map(PlannedNode::name).toList();
  }

  private static Set<DirectedLink> within(
      List<String> group, FaultTarget target, List<String> named) {
    Set<DirectedLink> ways = new LinkedHashSet<>();
    int size = named.size();
    switch (target) {
      case ONE, LEADER -> ways.addAll(DirectedLink.between(named, without(group, named)));
      case HALVES ->
          ways.addAll(
              DirectedLink.between(named.subList(0, size / 2), named.subList(size / 2, size)));
      case BRIDGE -> {
        List<String> rest = named.subList(1, size);
        int half = rest.size() / 2;
        ways.addAll(DirectedLink.between(rest.subList(0, half), rest.subList(half, rest.size())));
      }
      case MAJORITIES_RING -> {
        int majority = size / 2 + 1;
        for (int first = 0; first < size; first++) {
          List<String> heard = new ArrayList<>();
          for (int next = 0; next < majority; next++) {
            heard.add(named.get((first + next) % size));
          }
          ways.addAll(DirectedLink.oneWay(without(named, heard), List.of(heard.get(majority / 2))));
        }
      }
      case ONE_WAY -> ways.addAll(DirectedLink.oneWay(named, without(group, named)));
      case INBOUND -> ways.addAll(DirectedLink.oneWay(without(group, named), named));
      default -> throw new IllegalArgumentException("No shape is called '" + target + "'.");
    }
    return ways;
  }

  private static List<String> without(List<String> all, List<String> some) {
    return all.stream().filter(name -> !some.contains(name)).toList();
  }
}
