package org.ordeal.verdict;

import static org.ordeal.history.anomaly.AnomalyDetails.ObservedState.IDLE_PROGRESS;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.Gap;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.ClusterEvent.ProcessorsUsed;
import org.ordeal.history.ClusterEvent.RecoveryEnded;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.InconclusiveReason.Kind;
import org.ordeal.history.LogOperations;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.RoutesOp;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.SettleOp;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;

/**
 * The one rule for slow machines: a deadline that was missed while the processes with a part in it
 * were {@linkplain ProcessorsUsed#starved starved} for a quarter of its time is no failure, and
 * makes the run unknown. Sends that take seconds do the same, since a disk may be slow. But a
 * broker can cause those, so only starvation blames the machine. A message that is lost or skipped
 * and a process that ended are no matter of time. For one use, by one thread.
 */
final class Starvation {
  /** The process that serves the fault disks. */
  private static final String DISKS = "disks";

  /** Least time that counts as the wait for a cluster that does not serve. */
  private static final long WAIT_NANOS = 20_000_000_000L;

  /** Least time for which a run has seen a short queue stand still before it gives up. */
  private static final long STILL_NANOS = 10_000_000_000L;

  private final History history;
  private final FaultTimeline timeline;

  private final long timeoutNanos;
  private final boolean saturated;

  /** The values of the messages that a broker has given up, by its own log. */
  private final Set<String> dropped;

  /** The kind of node in which controllers run, if there are any. */
  private final NodeKind elector;

  private final NavigableMap<Long, ProcessorsUsed> samples = new TreeMap<>();
  private final Set<String> starved = new TreeSet<>();
  private final Set<String> missed = new LinkedHashSet<>();

  Starvation(RunInfo info, RunEvidence evidence, History history) {
    boolean apart = Configuration.standaloneControllers(info.configuration().properties());
    elector =
        info.topology() == Topology.CONTROLLER && !apart
            ? NodeKind.NAMESERVER
            : NodeKind.CONTROLLER;
    this.history = history;
    List<String> logged =
        evidence.nodes().traces().values().stream().flatMap(List::stream).toList();
    dropped = info.traits().logFacts().droppedMessages(logged);
    timeline = FaultTimeline.of(history);
    timeoutNanos = info.spec().faults().recovery().toNanos();
    saturated =
        evidence.notes().stream().anyMatch(note -> note.kind() == NoteKind.SATURATED)
            || evidence.inconclusive().stream().anyMatch(why -> why.kind() == Kind.SATURATED);
    for (NemesisOp op : history.events()) {
      if (op.event() instanceof ProcessorsUsed used) {
        samples.put(op.endNanos(), used);
      }
    }
  }

  /** Returns whether an anomaly is a deadline that a slow machine can have missed. */
  boolean explains(Anomaly anomaly) {
    long settled = lastNanos(SettleOp.class);
    boolean explained =
        switch (anomaly.kind()) {
          case NOT_SERVING, UNSERVED_READS -> silenced(anomaly);
          case NEVER_DELIVERED, NEVER_ASKED, COMMITTED_MISSING ->
              !isOvertaken(anomaly) && mayCome(anomaly, lastNanos(SendOp.class), settled);
          default -> anomaly.details().observed() == IDLE_PROGRESS && mayBeLate(anomaly, settled);
        };
    return note(anomaly.kind().id(), explained);
  }

  /** Returns whether a deadline is explained, and then keeps it for the verdict's reason. */
  private boolean note(String deadline, boolean explained) {
    if (explained) {
      missed.add(deadline);
    }
    return explained;
  }

  /**
   * Only the two brokers that were compared have a part in the idle wait. A master stores offsets
   * by a timer, but topics and groups at once, so only a follower can be late with those.
   */
  private boolean mayBeLate(Anomaly idle, long from) {
    List<String> nodes = idle.operations().stream().map(Operation::node).distinct().toList();
    return (nodes.size() > 1 || idle.kind() == AnomalyKind.GROUP_OFFSET_REGRESSION)
        && starved(node -> nodes.contains(node) || node.equals(DISKS), from, idle.sinceNanos());
  }

  /**
   * Returns whether the cluster has done newer work, and then had the final wait too. A {@link
   * CaughtUp} shows that each feature has served some work that began after the previous one.
   */
  private boolean isOvertaken(Anomaly undelivered) {
    var later = history.events().stream().filter(op -> op.endNanos() > undelivered.shownNanos());
    return later.filter(op -> op.event() instanceof CaughtUp).count() > 1;
  }

  /** The first delivery of a stored message needs only its master and the consumer. */
  private boolean mayCome(Anomaly undelivered, long from, long to) {
    AnomalyDetails details = undelivered.details();
    Predicate<String> servers =
        replicas(undelivered.key())
            .and(
                node ->
                    details.stage() != DeliveryStage.FIRST_DELIVERY
                        || timeline.roles().hit(node, to).role() != NodeRole.FOLLOWER);
    boolean stored =
        details.observed() == ObservedState.ONLY_IN_LOG
            || history.survived(history.message(String.valueOf(details.message())));
    boolean loggedAsDropped = dropped.contains(String.valueOf(details.message()));
    return stored && !loggedAsDropped && during(servers.or(NodeKind::isClientOfBrokers), from, to);
  }

  /**
   * Selects the disks, and the brokers of the group of a queue or a node; all if that is not known.
   */
  private Predicate<String> replicas(@Nullable String subject) {
    Map<String, String> groups = timeline.roles().groups();
    String name = String.valueOf(subject);
    String group =
        LogOperations.groupOf(name, groups.values()).orElse(groups.getOrDefault(name, name));
    return node ->
        node.equals(DISKS)
            || (groups.containsValue(group)
                ? group.equals(groups.get(node))
                : NodeKind.BROKER.names(node));
  }

  /** Selects the processes that a request needs. */
  private Predicate<String> service(@Nullable String subject) {
    return replicas(subject).or(NodeKind::isClientOfBrokers).or(elector::names);
  }

  /** Returns whether those that had to replace some nodes were starved. */
  boolean explainsElection(List<String> out, long from, long to) {
    Predicate<String> parts = replicas(out.getFirst()).or(elector::names);
    return note("a fail-over", starved(parts.and(node -> !out.contains(node)), from, to));
  }

  /** An outage lasts from its witness for as long as such requests fail. */
  private boolean silenced(Anomaly outage) {
    Operation first = outage.operations().getFirst();
    long end =
        history
            .all(Op.class)
            .filter(op -> op.startNanos() > first.time() && op.key().equals(first.key()))
            .filter(op -> op.invocation().f().equals(first.f()))
            .takeWhile(op -> !op.ok())
            .mapToLong(Op::startNanos)
            .reduce(first.time() + WAIT_NANOS, Math::max);
    return outage.details().observed() != ObservedState.PROCESS_ENDED
        && during(service(outage.key()), first.time(), end);
  }

  /**
   * Returns whether overload explains every wait for nodes that timed out, and all still ran.
   *
   * @param behind whether one of them answers with a short queue. Only starvation explains that
   */
  boolean explainsUnrecovered(List<String> names, boolean behind) {
    List<Long> gaveUp =
        history.all(Op.class).filter(Starvation::timedOut).map(Op::endNanos).toList();
    Predicate<String> parts =
        names.stream()
            .map(behind ? this::replicas : this::service)
            .reduce(names::contains, Predicate::or);
    Set<String> ended = new HashSet<>();
    samples.values().forEach(used -> ended.addAll(used.processes().keySet()));
    ended.removeIf(name -> samples.lastEntry().getValue().processes().containsKey(name));
    return !names.isEmpty()
        && Collections.disjoint(names, ended)
        && (saturated || !gaveUp.isEmpty())
        && gaveUp.stream()
            .allMatch(
                at -> {
                  long from = at - (behind ? STILL_NANOS : timeoutNanos);
                  Predicate<String> waiting = parts.and(node -> !hadItsTime(node, from, at));
                  return behind ? starved(waiting, from, at) : during(waiting, from, at);
                })
        && missed.add("the recovery of " + String.join(", ", names));
  }

  private static boolean timedOut(Op op) {
    return op instanceof NemesisOp(_, RecoveryEnded wait)
        ? !wait.recovered()
        : (op instanceof ScanEndOp || op instanceof RoutesOp) && !op.ok();
  }

  private long lastNanos(Class<? extends Op> kind) {
    return history.all(kind).mapToLong(Op::startNanos).max().orElse(0);
  }

  private boolean during(Predicate<String> parts, long from, long to) {
    return starved(parts, from, to)
        || saturated
        || timeline.during(Disruption.SLOW_SEND).coversQuarter(from, to);
  }

  private boolean starvedUnderLoad(long until) {
    long start = history.all(SendOp.class).mapToLong(Op::startNanos).findFirst().orElse(0);
    return starved(service(null), start, Math.min(until, lastNanos(SendOp.class)));
  }

  private boolean starved(Predicate<String> parts, long from, long to) {
    List<String> found = timeline.starved(parts, from, to);
    starved.addAll(found);
    return !found.isEmpty();
  }

  /**
   * Returns whether a broker got over half of a processor, on average, while it seemed starved.
   * Brokers that spin make each other wait, and that is no fault of the machine. This counts only
   * for a recovery: a sound broker can need as much to serve the load.
   */
  private boolean hadItsTime(String node, long from, long to) {
    return samples.subMap(from, to).values().stream()
            .filter(used -> NodeKind.BROKER.names(node) && used.starved().contains(node))
            .mapToLong(used -> 2 * used.ranMillis(node) - used.millis())
            .sum()
        > 0;
  }

  /**
   * Returns the reason that stands first in the verdict, if overload has explained anything.
   *
   * @param gaps the run's other gaps. Starvation can cause a stall, and whatever another try may
   *     settle
   */
  Optional<Gap> gap(List<Gap> gaps) {
    List<InconclusiveReason> others = gaps.stream().map(Gap::reason).toList();
    long end = lastNanos(SendOp.class); // A load ends when its cluster stops serving.
    for (InconclusiveReason other : others) {
      if ((other.kind() == Kind.NOT_SERVING
              && starved(service(null), Math.max(0, end - timeoutNanos), end))
          || (other.kind() == Kind.SATURATED && starvedUnderLoad(timeline.firstFaultNanos()))) {
        missed.add("the cluster's service");
      }
    }
    if (InconclusiveReason.spoiled(others)
        && !InconclusiveReason.byMachine(others)
        && missed.isEmpty()
        && starvedUnderLoad(end)) {
      missed.add("the run");
    }
    boolean machine = !starved.isEmpty();
    String why =
        machine
            ? "The machine was too busy to judge %s: %s waited for a processor. Run it with more processors to spare, or with a lower --rate."
            : "The cluster was too slow to judge %s: sends took seconds, and no lack of processors was seen. Check the disk, or give a lower --rate.";
    why = why.formatted(String.join(" and ", missed), String.join(", ", starved));
    return Optional.of(new Gap(machine ? Kind.STARVED : Kind.NOT_SERVING, why))
        .filter(_ -> !missed.isEmpty());
  }
}
