package org.ordeal.verdict.evidence;

import static java.util.stream.Collectors.toSet;
import static org.ordeal.history.FaultTraits.Trait.DEPOSES_LEADER;
import static org.ordeal.history.FaultTraits.Trait.DROPS_UNSYNCED;
import static org.ordeal.history.FaultTraits.Trait.IN_TURN;
import static org.ordeal.history.FaultTraits.Trait.LOSES_DISK;
import static org.ordeal.history.FaultTraits.Trait.SLOWS_DISK;
import static org.ordeal.history.FaultTraits.Trait.SLOWS_SYNCS;
import static org.ordeal.history.FaultTraits.Trait.STALLS_SYNCS;
import static org.ordeal.history.InconclusiveReason.Kind.MISTIMED_FAULT;
import static org.ordeal.history.Obligations.ObligationState.SATISFIED;
import static org.ordeal.history.Obligations.ObligationState.VIOLATED;
import static org.ordeal.history.Obligations.ObligationState.WAIVED;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.Gap;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.RoleTimeline;
import org.ordeal.checks.explanation.RoleTimeline.TakeOver;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultProof.Hit;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Incident;
import org.ordeal.history.LossCause;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Obligations.Count;
import org.ordeal.history.Operation;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Plurals;
import org.ordeal.verdict.evidence.Accounts.Violation;

/**
 * The obligations that each fault of a run put at risk, and what the fault proved. For one thread.
 *
 * <p>A fault proves something if a group that it hit acknowledged during it or in the second before
 * it, and enough of the exposed obligations were satisfied. If the last second has too few, as
 * under a light load or a waived loss, the exposure reaches further back, up to a broker's longest
 * flush interval.
 */
public final class Proofs {

  static final long SECOND = 1_000_000_000L;

  /** Seconds before a fault in which an acknowledgement is exposed; the first that suffices. */
  private static final List<Integer> REACHES = List.of(1, 2, 5, 10);

  private final List<FaultRecord> acted;
  private final List<Exposure> exposures;

  /** The exposures that no acknowledgement has reached yet, and those that are not over. */
  private final PriorityQueue<Exposure> coming =
      new PriorityQueue<>(Comparator.comparingLong(Exposure::firstNanos));

  private final List<Exposure> current = new ArrayList<>();
  private final FaultTimeline timeline;
  private final RoleTimeline roles;
  private final long minSamples;
  private final boolean elects;

  /**
   * Begins with nothing exposed.
   *
   * @param minSamples least number of satisfied obligations for each fault
   * @param elects whether the topology replaces a leader by itself
   */
  public Proofs(List<FaultRecord> faults, FaultTimeline timeline, long minSamples, boolean elects) {
    this.acted = faults.stream().filter(FaultRecord::acted).toList();
    this.timeline = timeline;
    this.roles = timeline.roles();
    this.minSamples = minSamples;
    this.elects = elects;
    this.exposures = faults.stream().map(Exposure::new).toList();
    coming.addAll(exposures);
    // Of the faults near a change of master, it belongs to those that deposed the former master.
    Set<TakeOver> caused =
        exposures.stream()
            .filter(Exposure::deposes)
            .flatMap(one -> one.takeOver.stream())
            .collect(toSet());
    for (Exposure one : exposures) {
      one.takeOver = one.takeOver.filter(change -> one.deposes() || !caused.contains(change));
    }
  }

  /** Returns whether a fault hit a node that has a part in elections. */
  private static boolean canElect(FaultRecord fault) {
    return fault.nodes().isEmpty()
        || fault.nodes().stream()
            .anyMatch(node -> !NodeKind.isNoBroker(node) || NodeKind.CONTROLLER.names(node));
  }

  /**
   * Takes the next obligation in order of time. One that is attributed to a fault counts for that
   * fault alone, and a violated one for none until {@link #proven} knows its failure.
   *
   * @param heldNanos for the other faults that began before this time, it has held
   */
  void take(Operation acknowledgement, Count one, @Nullable FaultRecord blamed, long heldNanos) {
    String group = roles.groups().get(String.valueOf(acknowledgement.node()));
    long nanos = acknowledgement.time();
    while (!coming.isEmpty() && coming.element().firstNanos() <= nanos) {
      current.add(coming.remove());
    }
    current.removeIf(exposure -> exposure.fault.lastNanos() < nanos);
    for (Exposure exposure : blamed == null ? current : exposures) {
      boolean held =
          exposure.start < heldNanos && (one.state() != WAIVED || !exposure.fault.equals(blamed));
      exposure.take(nanos, group, held ? one.satisfied() : one, held ? null : blamed);
    }
  }

  /**
   * Returns the fault that has put a fault's leader ahead, or else the fault itself. The leader may
   * have stepped down in between, and both are one fail-over.
   */
  private FaultRecord arranging(FaultRecord fault) {
    return acted.stream()
        .filter(outer -> outer.startNanos() < fault.startNanos())
        .filter(outer -> fault.startNanos() < outer.lastNanos())
        .filter(outer -> outer.nodes().equals(fault.nodes()))
        .findFirst()
        .filter(_ -> fault.preconditions(true).contains(Precondition.LEADER_AHEAD))
        .orElse(fault);
  }

  private final class Exposure {
    final FaultRecord fault;
    final long start;
    final List<Hit> hits;

    /** The groups that it hit; all of them if it hit no known broker. */
    final Set<String> groups = new HashSet<>();

    final Map<Integer, Map<Count, Long>> byReach = new HashMap<>();
    Optional<TakeOver> takeOver;
    final List<Integer> sizes;

    /** The end of the earlier faults, and the obligations that were satisfied since. */
    final long faultFreeSince;

    long satisfiedSince;

    /** The time in which an acknowledgement was in danger, and whether there was one. */
    final long dangerFrom;

    final long dangerTo;
    boolean atStake;

    Exposure(FaultRecord fault) {
      this.fault = fault;
      start = fault.startNanos();
      // Some faults are active only once another node leads.
      long ordered = timeline.injectedNanos(arranging(fault));
      hits = fault.nodes().stream().map(node -> roles.hitByFault(node, ordered)).toList();
      hits.stream().map(Hit::group).filter(group -> !group.isEmpty()).forEach(groups::add);
      if (groups.isEmpty()) {
        groups.addAll(roles.groups().values());
      }
      sizes = roles.sizes(groups);
      long end = fault.lastNanos();
      // In a rolling restart, the next fault begins at the very end of this fault.
      long until =
          acted.stream()
              .filter(Proofs::canElect)
              .mapToLong(FaultRecord::startNanos)
              .filter(next -> next > end || (next == end && next > start && !hitLeader()))
              .reduce(timeline.during(Disruption.UNRECOVERED).endOf(end), Math::min);
      takeOver = leadershipTransfer(ordered, end).or(() -> election(ordered, until));

      faultFreeSince =
          acted.stream()
              .filter(other -> other.startNanos() < start)
              .mapToLong(FaultRecord::lastNanos)
              .max()
              .orElse(-1);
      // Whatever was acknowledged since syncs were held up may still be unsynced.
      dangerFrom =
          acted.stream()
              .filter(
                  other -> fault.traits().dropsUnsynced() && other.lastNanos() >= start - SECOND)
              .filter(other -> other.traits().has(SLOWS_SYNCS, STALLS_SYNCS, SLOWS_DISK))
              .mapToLong(FaultRecord::startNanos)
              .reduce(ordered - SECOND, Math::min);
      boolean spares = number("keep") >= 1 && number("torn") <= 0;
      dangerTo =
          !fault.traits().has(DROPS_UNSYNCED)
              ? end
              : spares ? -1 : start + (long) (number("last_sync_ms") * 1e6);
    }

    /**
     * RoleTimeline are polled, so a named successor may be seen only after the next fault began.
     */
    private Optional<TakeOver> leadershipTransfer(long from, long end) {
      if (hitLeader() || !fault.traits().effects().equals(Set.of(DEPOSES_LEADER))) {
        return Optional.empty();
      }
      return roles.takeOvers().stream()
          .filter(change -> from <= change.nanos() && change.nanos() - SECOND <= end)
          .filter(change -> fault.nodes().contains(change.next()))
          .findFirst();
    }

    /** A leader that does not lead again has been deposed, however long the election takes. */
    private Optional<TakeOver> election(long from, long until) {
      return roles.takeOvers().stream()
          .filter(change -> groups.contains(change.group()) && from <= change.nanos())
          .filter(change -> !hitLeader() || fault.nodes().contains(change.former()))
          .findFirst()
          .filter(_ -> canElect(fault))
          .filter(
              change ->
                  change.nanos() <= until
                      || (hitLeader() && !roles.led(change.former(), until, change.nanos())));
    }

    long firstNanos() {
      return Math.min(Math.min(dangerFrom, faultFreeSince), start - REACHES.getLast() * SECOND);
    }

    boolean deposes() {
      return fault.acted()
          && fault.traits().takes(LossCause.UNREPLICATED)
          && (hitLeader()
              || fault.traits().has(IN_TURN)
              || fault.traits().effects().equals(Set.of(DEPOSES_LEADER)));
    }

    private double number(String attribute) {
      return fault.attributes().get(attribute) instanceof Number number ? number.doubleValue() : 0;
    }

    boolean hitLeader() {
      return hits.stream().anyMatch(hit -> hit.role() == NodeRole.LEADER);
    }

    void take(long nanos, @Nullable String group, Count one, @Nullable FaultRecord blamed) {
      boolean own = (group == null || groups.contains(group)) && nanos <= fault.lastNanos();
      atStake |= own && dangerFrom <= nanos && nanos <= dangerTo;
      satisfiedSince +=
          own && one.state() == SATISFIED && faultFreeSince < nanos && nanos < start ? 1 : 0;
      for (int reach : one.state() == VIOLATED ? List.<Integer>of() : REACHES) {
        if (blamed == null
            ? own && nanos >= start - reach * SECOND
            : blamed.startNanos() == start && blamed.equals(fault)) {
          add(reach, one);
        }
      }
    }

    void add(int reach, Count one) {
      byReach.computeIfAbsent(reach, _ -> new HashMap<>()).merge(one, 1L, Long::sum);
    }

    int reach() {
      return REACHES.stream()
          .filter(reach -> exposed(reach).count(SATISFIED) >= minSamples)
          .findFirst()
          .orElse(REACHES.getLast());
    }

    Obligations exposed(int reach) {
      return Accounts.sum(byReach.getOrDefault(reach, Map.of()));
    }

    boolean leaderStayed() {
      return elects
          && !fault.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS)
          && hitLeader()
          && takeOver.isEmpty()
          && sizes.getFirst() > 1;
    }

    /** Returns why the fault proves nothing, though it took. */
    Optional<String> lack() {
      if (fault.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS)) {
        return Optional.empty(); // The table of acknowledgements says what it tested.
      }
      if (fault.traits().has(Trait.PAUSES_LOAD)) {
        return Optional.empty(); // It puts nothing at stake by itself.
      }
      long satisfied = exposed(reach()).count(SATISFIED);
      if (fault.traits().has(LOSES_DISK) && sizes.equals(List.of(1))) {
        // Nothing can outlast the only disk: the waived loss is all that there is to see.
        satisfied += exposed(reach()).count(WAIVED);
      }
      if (!fault.preconditions(false).isEmpty()) {
        return Optional.of(
            "Its precondition was %s, which was not seen, so it proves nothing."
                .formatted(preconditions(false)));
      }
      // The step that arranges a state may itself have stopped the acknowledgements.
      if (!atStake && (fault.preconditions().isEmpty() || dangerTo < 0)) {
        return Optional.of(
            fault.traits().has(DROPS_UNSYNCED)
                ? "No data was unsynced, so it proves nothing."
                : "Nothing was acknowledged during it or in the second before, so it proves nothing.");
      }
      if (satisfied < minSamples) {
        return Optional.of(
            "Only %d acknowledgements of that time were verified, fewer than the minimum of %d."
                .formatted(satisfied, minSamples));
      }
      return Optional.of("It can do nothing but replace a leader, so it proves nothing.")
          .filter(
              _ ->
                  leaderStayed()
                      && fault.target().aimsAtLeader()
                      && fault.traits().effects().equals(Set.of(DEPOSES_LEADER)));
    }

    private String preconditions(boolean seen) {
      return FaultText.names(
          fault.preconditions(seen).stream().map(Precondition::describe).toList());
    }

    String happened() {
      var nodes =
          hits.stream()
              .map(hit -> hit.node() + (hit.role() == NodeRole.LEADER ? " (the master)" : ""));
      String met = " Precondition met: %s.".formatted(preconditions(true));
      String message =
          FaultText.message(fault, nodes.toList())
              + (fault.preconditions(true).isEmpty() ? "" : met);
      return takeOver
          .map(change -> "%s %s took over.".formatted(message, change.next()))
          .orElse(
              leaderStayed() && fault.traits().takes(LossCause.UNREPLICATED)
                  ? message + " No other broker took over, so this was no test of a fail-over."
                  : message);
    }

    FaultProof proof(int number, Verdict verdict) {
      Obligations exposed =
          verdict == Verdict.FAIL ? exposed(reach()) : exposed(reach()).withoutVerdict();
      String outcome =
          "Of what was acknowledged during it or up to %d s before, %s"
              .formatted(reach(), outcome(exposed, sizes));
      String message =
          !fault.tookEffect()
              ? "There is no evidence that the fault %s took effect.".formatted(fault.fault())
              : happened() + " " + lack().filter(_ -> verdict != Verdict.FAIL).orElse(outcome);
      return new FaultProof(
          fault.fault(),
          number,
          fault.traits(),
          hits,
          sizes.isEmpty() ? 0 : sizes.getFirst(),
          takeOver.isPresent(),
          exposed,
          verdict,
          verdict == Verdict.FAIL ? message + " A guarantee was violated." : message,
          fault.tookEffect() && lack().isEmpty());
    }
  }

  /** Says how obligations ended: "412 messages are on all 3 replicas and 12 messages are lost." */
  private static String outcome(Obligations obligations, List<Integer> groupSizes) {
    String stored =
        groupSizes.size() > 1
            ? "on every replica"
            : groupSizes.isEmpty() || groupSizes.getFirst() == 1
                ? "still served"
                : "on all %d replicas".formatted(groupSizes.getFirst());
    List<String> parts = new ArrayList<>();
    // A workload with many kinds of acknowledgement would fill lines with what went well.
    Predicate<Count> other = one -> one.state() == SATISFIED && one.kind() != Category.SEND;
    Obligations others = obligations.only(other);
    boolean summed = others.counts().size() > 2;
    for (Count count : obligations.only(one -> !summed || !other.test(one)).counts()) {
      String some = count.kind().describe(count.count()) + (count.count() == 1 ? " is " : " are ");
      String kept = count.kind().isMessage() ? stored : "kept";
      switch (count.state()) {
        case SATISFIED -> parts.add(some + (count.reason().isEmpty() ? kept : count.reason()));
        case WAIVED, VIOLATED -> parts.add(some + undone(count));
        case EXPIRED, UNTESTED -> {}
      }
    }
    if (summed) {
      parts.add(others.opened() + " other acknowledgements passed");
    }
    return (parts.isEmpty() ? "nothing was verified" : FaultText.names(parts)) + ".";
  }

  /**
   * Returns a gap for each fault of a round that proves nothing. A fault that came while the
   * cluster was still down from another gives no gap, unless no fault that drops unsynced data
   * proves anything.
   */
  public List<Gap> gaps(int firstFault, int faults) {
    List<Exposure> all =
        exposures.stream()
            .skip(firstFault)
            .limit(faults)
            .filter(one -> one.fault.tookEffect())
            .toList();
    boolean dropped =
        all.stream().anyMatch(one -> one.fault.traits().dropsUnsynced() && one.lack().isEmpty());
    return all.stream()
        .filter(
            one ->
                one.start == all.getFirst().start
                    || !one.fault.preconditions(false).isEmpty()
                    || one.satisfiedSince >= minSamples
                    || (one.fault.traits().dropsUnsynced() && !dropped))
        .flatMap(one -> one.lack().map(why -> one.happened() + " " + why).stream())
        .map(why -> new Gap(MISTIMED_FAULT, why))
        .toList();
  }

  /** Returns the faults as they happened, each with the verdict unknown. */
  public List<FaultProof> unjudged() {
    return proven(List.of(), List.of(), _ -> false);
  }

  /**
   * Returns what each fault proved. A fault fails only if a failure names it. Call it once.
   *
   * @param conclusive tells whether a fault that began at a time can prove anything
   */
  public List<FaultProof> proven(
      List<Failure> failures, List<Violation> violations, LongPredicate conclusive) {
    Set<Long> named = new HashSet<>();
    // By the value of a message, or by the index of a witness.
    Map<Object, FaultRecord> blamed = new HashMap<>();
    for (Failure failure : failures) {
      named.addAll(failure.evidence().faultNanos());

      for (Incident one : failure.evidence().incidents()) {

        blamed.putIfAbsent(one.anomaly().details().message(), one.fault());
        one.anomaly()
            .operations()
            .forEach(witness -> blamed.putIfAbsent(witness.index(), one.fault()));
      }
    }
    for (Violation violation : violations) {
      FaultRecord fault =
          blamed.get(violation.message().isEmpty() ? violation.index() : violation.message());
      exposures.stream()
          .filter(one -> violation.count().state() == VIOLATED && one.fault.equals(fault))
          .forEach(one -> REACHES.forEach(reach -> one.add(reach, violation.count())));
    }
    List<FaultProof> proofs = new ArrayList<>();
    for (Exposure one : exposures) {
      boolean proves = conclusive.test(one.start) && one.fault.tookEffect() && one.lack().isEmpty();
      boolean fails = one.fault.acted() && named.contains(one.start);
      proofs.add(one.proof(proofs.size(), Verdict.of(fails, !proves)));
    }
    return proofs;
  }

  /** Says what a run that passed has proven, fault by fault if that is short. */
  public String summary(List<FaultProof> proven, Obligations all) {
    if (!proven.isEmpty() && proven.size() <= 2 && all.count(WAIVED) == 0) {
      return String.join(" ", proven.stream().map(FaultProof::message).toList());
    }
    long idle = proven.stream().filter(proof -> proof.verdict() != Verdict.PASS).count();
    long changes = exposures.stream().flatMap(one -> one.takeOver.stream()).distinct().count();
    String under =
        proven.isEmpty() ? "With no fault" : "After " + Plurals.counted(proven.size(), "fault");
    under += idle == 0 ? "" : " (%d of which tested nothing)".formatted(idle);
    under += changes == 0 ? "" : " and %s of master".formatted(Plurals.counted(changes, "change"));
    return under + ", " + outcome(all, roles.sizes(roles.groups().values()));
  }

  /** The reason of a count is the id of an anomaly, or a clause. */
  private static String undone(Count count) {
    String reason = count.reason();
    if (count.state() == WAIVED && AnomalyKind.named(reason).isEmpty()) {
      return "waived (%s)".formatted(reason);
    }
    return (reason.equals(AnomalyKind.LOST.id()) ? "lost" : "reported as " + reason)
        + (count.state() == WAIVED ? " (waived)" : "");
  }
}
