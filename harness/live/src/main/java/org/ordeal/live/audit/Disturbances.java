package org.ordeal.live.audit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.RoleReport;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Operation;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.runner.nemesis.Roles;

/**
 * Infers from successive looks at a cluster what happened to it: brokers that did not answer,
 * restarted, or lost the leadership of their group.
 *
 * <p>A disturbance of a group begins with the last look at which it was whole, since that is all
 * that is known, and ends with the first at which it is whole again and nothing more has happened.
 * Safe for use by several threads.
 */
final class Disturbances {

  /**
   * Shortest outage that counts: an answer that was late once, as on a busy machine, is no fault.
   */
  static final long LEAST_OUTAGE_NANOS = 5_000_000_000L;

  /** Name of the group under which disturbances of NameServers are recorded. */
  static final String NAMESERVERS = "nameserver";

  /** Events that can be seen from outside, mildest first. */
  private enum Kind {
    /** Another broker leads, and all of them answered all the time. */
    FAIL_OVER("fail-over", Trait.DEPOSES_LEADER, "{nodes} ceased to lead {at}."),
    /** A member did not answer for a while; it is the same process as before. */
    OUTAGE("outage", Trait.DEPOSES_LEADER, "{nodes} did not answer {during}."),
    /** The process of a broker restarted, or another took its place. */
    RESTART("restart", Trait.ENDS_PROCESS, "{nodes} {was} restarted {at}.");

    private final String fault;
    private final Trait effect;
    private final String wording;

    Kind(String fault, Trait effect, String wording) {
      this.fault = fault;
      this.effect = effect;
      this.wording = wording;
    }
  }

  private final Map<String, Disturbance> open = new TreeMap<>();
  private final List<Disturbance> all = new ArrayList<>();
  private final Map<String, Long> boots = new HashMap<>();

  /** Groups of which a broker has ever answered. */
  private final Set<String> answered = new HashSet<>();

  private final Map<String, Set<String>> named = new HashMap<>();
  private final Map<String, String> leaders = new HashMap<>();
  private final Roles roles = new Roles();
  private final List<Operation> events = new ArrayList<>();
  private @Nullable ClusterSnapshot last;

  private static final class Disturbance {
    final String group;
    final long startNanos;
    final Set<String> nodes = new LinkedHashSet<>();
    final Set<String> told = new HashSet<>();
    final List<FaultRecord.Evidence> evidence = new ArrayList<>();
    Kind kind = Kind.FAIL_OVER;
    @Nullable Long endNanos;

    Disturbance(String group, long startNanos) {
      this.group = group;
      this.startNanos = startNanos;
    }

    void note(Kind seen, String node, long nanos, String observation) {
      kind = seen.compareTo(kind) > 0 ? seen : kind;
      nodes.add(node);
      if (told.add(node + " " + observation)) {
        evidence.add(new FaultRecord.Evidence(nanos, node, observation));
      }
    }

    /** Returns whether the disturbance is more than a late answer. */
    boolean counts() {
      Long end = endNanos;
      return kind != Kind.OUTAGE || end == null || end - startNanos >= LEAST_OUTAGE_NANOS;
    }

    FaultRecord record() {
      FaultTarget target =
          group.equals(NAMESERVERS) ? FaultTarget.NAMESERVER : FaultTarget.OBSERVED;
      return new FaultRecord(
          kind.fault,
          FaultTraits.of(kind.effect).worded(kind.wording),
          target,
          List.copyOf(nodes),
          Map.of(),
          startNanos,
          endNanos,
          true,
          evidence);
    }
  }

  /** Processes the next observation of the cluster. */
  synchronized void take(ClusterSnapshot look) {
    ClusterSnapshot before = last;
    last = look;
    long since = before == null ? look.nanos() : before.nanos();
    look.nameServers()
        .forEach(
            (server, silence) -> {
              if (!silence.isEmpty() && before != null) {
                disturbance(NAMESERVERS, since)
                    .note(Kind.OUTAGE, server, look.nanos(), "did not answer: " + silence);
              }
            });
    settle(NAMESERVERS, look, look.nameServers().values().stream().allMatch(String::isEmpty));
    for (String group : look.groups()) {
      boolean happened = before != null && happened(look, group, since);
      look.of(group).forEach(broker -> role(look.nanos(), broker));
      boolean whole =
          look.leader(group).isPresent() && look.of(group).stream().allMatch(Broker::answers);
      settle(group, look, whole && !happened);
    }
  }

  /** Returns whether something happened to a group since the last look. */
  private boolean happened(ClusterSnapshot look, String group, long since) {
    boolean happened = false;

    for (Broker broker : look.of(group)) {
      ClusterSnapshot.Answer answer = broker.answer();
      if (answer == null) {
        disturbance(group, since)
            .note(Kind.OUTAGE, broker.name(), look.nanos(), "did not answer: " + broker.silence());
        happened = true;
        continue;
      }
      Long boot = boots.get(broker.name());
      if (boot != null && boot != answer.bootMillis()) {
        disturbance(group, since)
            .note(Kind.RESTART, broker.name(), look.nanos(), "answers as a new process");
        happened = true;
      } else if (boot == null && answered.contains(group) && open.containsKey(group)) {
        disturbance(group, since)
            .note(Kind.RESTART, broker.name(), look.nanos(), "took the place of another broker");
        happened = true;
      }
    }
    Optional<String> leader = look.leader(group).map(Broker::name);
    String former = leaders.get(group);
    if (leader.isPresent() && former != null && !former.equals(leader.get())) {
      disturbance(group, since)
          .note(Kind.FAIL_OVER, former, look.nanos(), leader.get() + " leads in its place");
      happened = true;
    } else if (leader.isEmpty() && former != null) {
      disturbance(group, since)
          .note(
              Kind.FAIL_OVER,
              former,
              look.nanos(),
              "no longer leads, and nobody does in its place");
    }
    return happened;
  }

  private Disturbance disturbance(String group, long since) {
    return open.computeIfAbsent(
        group,
        any -> {
          Disturbance fresh = new Disturbance(group, since);
          all.add(fresh);
          return fresh;
        });
  }

  private void settle(String group, ClusterSnapshot look, boolean quiet) {
    Disturbance present = open.get(group);
    if (present != null && quiet) {
      present.endNanos = look.nanos();
      open.remove(group);
    }
    for (Broker broker : look.of(group)) {
      ClusterSnapshot.Answer answer = broker.answer();
      if (answer != null) {
        boots.put(broker.name(), answer.bootMillis());
        answered.add(group);
      }
    }
    look.leader(group).ifPresent(leader -> leaders.put(group, leader.name()));
  }

  /** Records a change of role, as a run does: the report shows who led when. */
  private void role(long nanos, Broker broker) {
    named.computeIfAbsent(broker.group(), _ -> new HashSet<>()).add(broker.name());
    BrokerRole role =
        broker.leads()
            ? BrokerRole.LEADER
            : broker.answers() ? BrokerRole.FOLLOWER : BrokerRole.DOWN;
    roles
        .update(
            List.of(
                new RoleReport(broker.name(), broker.group(), role, OptionalLong.empty(), nanos)))
        .forEach(change -> events.add(change.at(0, nanos)));
  }

  /** Returns whether the cluster is whole. */
  synchronized boolean quiet() {
    return last != null && open.isEmpty();
  }

  /** Returns every name that a broker of a group has had: a new pod has a new address. */
  synchronized Map<String, List<String>> names() {
    Map<String, List<String>> names = new TreeMap<>();
    named.forEach((group, brokers) -> names.put(group, brokers.stream().sorted().toList()));
    return names;
  }

  /** Returns all disturbances, in order of its beginning. */
  synchronized List<FaultRecord> disturbances() {
    return all.stream().filter(Disturbance::counts).map(Disturbance::record).toList();
  }

  /** Returns the changes of roles, in order of time. */
  synchronized Collection<Operation> roles() {
    return List.copyOf(events);
  }
}
