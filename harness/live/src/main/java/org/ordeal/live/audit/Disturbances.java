package org.ordeal.live.audit;

import static org.ordeal.history.FaultTraits.Trait.DEPOSES_LEADER;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.RoleReport;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Operation;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.live.audit.ClusterSnapshot.BrokerStatus;
import org.ordeal.runner.nemesis.Roles;

/**
 * Infers from successive looks at a cluster what happened to it: brokers that did not answer,
 * restarted, or lost the leadership of their group.
 *
 * <p>A disturbance of a group begins with the last look at which it was healthy, since that is all
 * that is known, and ends with the first at which it is healthy again and nothing more has
 * happened. Used by one thread.
 */
final class Disturbances {

  /**
   * Shortest outage that counts: an answer that was late once, as on a busy machine, is no fault.
   */
  static final long MIN_OUTAGE_NANOS = 5_000_000_000L;

  /** Name of the group under which disturbances of NameServers are recorded. */
  static final String NAMESERVERS = "nameserver";

  private static final String REPLACES = "took the place of another broker";
  private static final String NEW_PROCESS = "answers as a new process";

  /** Events that can be seen from outside, mildest first. */
  private enum DisturbanceKind {
    /** Another broker leads, and all of them answered all the time. */
    FAIL_OVER("fail-over", DEPOSES_LEADER, "{nodes} ceased to lead {at}."),
    /** A member did not answer for a while; it is the same process as before. */
    OUTAGE("outage", DEPOSES_LEADER, "{nodes} did not answer {during}."),
    /** The process of a broker restarted, or another took its place. */
    RESTART("restart", ENDS_PROCESS, "{nodes} {was} restarted {at}.");

    private final String fault;
    private final Trait effect;
    private final String wording;

    DisturbanceKind(String fault, Trait effect, String wording) {
      this.fault = fault;
      this.effect = effect;
      this.wording = wording;
    }
  }

  private final Map<String, Disturbance> open = new TreeMap<>();
  private final List<Disturbance> all = new ArrayList<>();
  private final Map<String, String> boots = new HashMap<>();
  private final Map<String, Set<String>> named = new TreeMap<>();
  private final Map<String, String> leaders = new HashMap<>();
  private final Roles roles = new Roles();
  private final List<Operation> events = new ArrayList<>();
  private final Predicate<Broker> lacksTopic;
  private final Consumer<String> said;

  /** Brokers that restarted in a group with the topic, and have not shown the topic since. */
  private final Set<String> reborn = new HashSet<>();

  /** Groups in which the present look has shown something. */
  private final Set<String> disturbed = new HashSet<>();

  private ClusterSnapshot last;

  /**
   * Begins to watch.
   *
   * @param first look at the cluster, which is healthy
   * @param said gets each observation once
   */
  Disturbances(ClusterSnapshot first, Predicate<Broker> lacksTopic, Consumer<String> said) {
    this.last = first;
    this.lacksTopic = lacksTopic;
    this.said = said;
    take(first);
  }

  private static final class Disturbance {
    final String group;
    final ClusterSnapshot before;
    final Set<String> nodes = new LinkedHashSet<>();
    final Map<String, Evidence> evidence = new LinkedHashMap<>();
    DisturbanceKind kind = DisturbanceKind.FAIL_OVER;
    @Nullable Long endNanos;

    Disturbance(String group, ClusterSnapshot before) {
      this.group = group;
      this.before = before;
    }

    /** Returns whether the disturbance is more than a late answer. */
    boolean counts() {
      Long end = endNanos;
      return kind != DisturbanceKind.OUTAGE
          || end == null
          || end - before.nanos() >= MIN_OUTAGE_NANOS;
    }

    ObservedFault fault() {
      return new ObservedFault(
          group,
          before,
          new FaultRecord(
              kind.fault,
              FaultTraits.of(kind.effect).worded(kind.wording),
              group.equals(NAMESERVERS) ? FaultTarget.NAMESERVER : FaultTarget.OBSERVED,
              List.copyOf(nodes),
              Map.of(),
              before.nanos(),
              endNanos,
              true,
              List.copyOf(evidence.values()),
              Map.of()));
    }
  }

  /** Processes the next look at the cluster. */
  void take(ClusterSnapshot look) {
    disturbed.clear();
    look.nameServers()
        .forEach(
            (server, silence) -> {
              if (!silence.isEmpty()) {
                note(
                    look,
                    NAMESERVERS,
                    DisturbanceKind.OUTAGE,
                    server,
                    "did not answer: " + silence);
              }
            });
    for (String group : look.groups()) {
      look.of(group).forEach(broker -> watch(broker, look));
      String leader = look.leader(group).map(Broker::name).orElse(null);
      String former = leader == null ? leaders.get(group) : leaders.put(group, leader);
      if (former != null && !former.equals(leader)) {
        String successor = leader == null ? "nobody" : leader;
        note(
            look,
            group,
            DisturbanceKind.FAIL_OVER,
            former,
            "no longer leads; %s does".formatted(successor));
      }
    }
    for (String group : List.copyOf(open.keySet())) {
      if (!disturbed.contains(group)) {
        Objects.requireNonNull(open.remove(group)).endNanos = look.nanos();
      }
    }
    last = look;
  }

  private void watch(Broker broker, ClusterSnapshot look) {
    long nanos = look.nanos();
    String group = broker.group();
    String name = broker.name();
    named.computeIfAbsent(group, _ -> new TreeSet<>()).add(name);
    BrokerRole role =
        broker.leads()
            ? BrokerRole.LEADER
            : broker.answers() ? BrokerRole.FOLLOWER : BrokerRole.NO_ANSWER;
    roles
        .update(List.of(new RoleReport(name, group, role, OptionalLong.empty(), nanos)))
        .forEach(change -> events.add(change.at(0, nanos)));
    BrokerStatus answer = broker.answer();
    if (answer == null) {
      note(look, group, DisturbanceKind.OUTAGE, name, "did not answer: " + broker.silence());
      return;
    }
    String boot = boots.put(name, answer.boot());
    // Between two looks a pod may be gone and another one there.
    boolean replaces =
        boot == null
            && leaders.containsKey(group)
            && (open.containsKey(group) || last.of(group).size() >= look.of(group).size());
    if (replaces || (boot != null && !boot.equals(answer.boot()))) {
      note(look, group, DisturbanceKind.RESTART, name, replaces ? REPLACES : NEW_PROCESS);
      if (Objects.requireNonNull(open.get(group))
          .before
          .leader(group)
          .filter(lacksTopic)
          .isEmpty()) {
        reborn.add(name);
      }
    }
    if (broker.ends().isPresent() && !lacksTopic.test(broker)) {
      reborn.remove(name);
    }
  }

  private void note(
      ClusterSnapshot look, String group, DisturbanceKind kind, String node, String observation) {
    disturbed.add(group);
    Disturbance present = open.get(group);
    if (present == null) {
      present = new Disturbance(group, last);
      open.put(group, present);
      all.add(present);
    }
    present.kind = kind.compareTo(present.kind) > 0 ? kind : present.kind;
    present.nodes.add(node);
    String message = node + " " + observation;
    Evidence seen = new Evidence(look.nanos(), node, observation);
    if (present.evidence.putIfAbsent(message, seen) == null) {
      said.accept(message);
    }
  }

  /** Returns whether the cluster is healthy. */
  boolean quiet() {
    return open.isEmpty();
  }

  /** Returns the masters that restarted and came back without the topic. */
  List<Broker> forgetful() {
    return last.groups().stream()
        .flatMap(group -> last.leader(group).stream())
        .filter(master -> reborn.contains(master.name()) && lacksTopic.test(master))
        .toList();
  }

  /** Returns every name that a broker of a group has had: a new pod has a new address. */
  Map<String, Set<String>> names() {
    return Collections.unmodifiableMap(named);
  }

  /** Returns all disturbances, in order of their beginning. */
  List<ObservedFault> faults() {
    return all.stream().filter(Disturbance::counts).map(Disturbance::fault).toList();
  }

  /** Returns the changes of roles, in order of time. */
  List<Operation> roles() {
    return List.copyOf(events);
  }
}
