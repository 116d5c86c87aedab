package org.ordeal.runner.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.runner.plan.FaultPattern.Step;
import org.ordeal.verdict.promise.Promises;

/**
 * Draws the schedule of {@code --faults mixed}: rounds of {@link FreeFaults} and {@link
 * FaultPattern}s in turn, each after the recovery from the one before. The next seed goes on with
 * the next faults and patterns, so that few runs try all. For one use.
 */
final class MixedSchedule {

  /** Planned time of a round and its recovery; the load lasts longer where they take longer. */
  private static final long ROUND_MILLIS = 8_500;

  /** Operations that must succeed after a round before the next one. */
  private static final long OPERATIONS_BETWEEN_FAULTS = 20;

  /** Time within which a broker syncs even if it does not have to. */
  private static final long FLUSH_MILLIS = 11_000;

  private static final Configuration SAFEST =
      new Configuration(Topology.DLEDGER, Flush.SYNC, Map.of());

  private final FaultCatalogue catalogue;
  private final Configuration configuration;
  private final List<List<String>> groups;
  private final Predicate<FaultRequest> possible;
  private final Set<Trait> spared;
  private final List<Schedule.Entry> entries = new ArrayList<>();
  private long nextMillis;
  private long diskLostMillis = Long.MIN_VALUE / 2;
  private @Nullable Trigger next;

  /**
   * Prepares the schedule of a cluster.
   *
   * @param groups the names of the brokers, by group
   * @param possible tells whether a fault can be injected into the cluster
   * @param spared effects that no pattern may have
   */
  MixedSchedule(
      FaultCatalogue catalogue,
      Configuration configuration,
      List<List<String>> groups,
      Predicate<FaultRequest> possible,
      Set<Trait> spared) {
    this.spared = spared;
    this.catalogue = catalogue;
    this.configuration = configuration;
    this.groups = groups;
    this.possible = possible.and(fault -> !mayNeedAnOperator(fault));
  }

  /** Returns a schedule whose first fault comes {@code firstMillis} into the load. */
  Schedule draw(long seed, long firstMillis, long durationMillis) {
    SeededRandom random = new SeededRandom(seed).split("mixed");
    FreeFaults free = new FreeFaults(catalogue, fault -> possible.test(fault) && fair(fault));
    List<FaultPattern> patterns = Arrays.stream(FaultPattern.values()).filter(this::fits).toList();
    long rounds = Math.max(2, durationMillis / ROUND_MILLIS);
    nextMillis = firstMillis;
    for (long i = 0; i < rounds; i++) {
      if (i % 2 == 0 && i + 1 < rounds) {
        add(steps(free.round((seed - 1) * (rounds / 2) + i / 2, random), random), random);
      } else {
        patterns
            .get(Math.floorMod((seed - 1) * ((rounds + 1) / 2) + i / 2, patterns.size()))
            .rounds(random, groups.get(Math.floorMod(seed, groups.size())))
            .forEach(round -> add(round, random));
      }
    }
    return new Schedule(seed, Math.max(durationMillis, entries.getLast().atMillis()), entries);
  }

  /** A new master is alone in its SyncStateSet: without its disk, controllers may elect nobody. */
  private boolean mayNeedAnOperator(FaultRequest fault) {
    return configuration.topology() == Topology.CONTROLLER
        && traits(fault).has(Trait.LOSES_DISK)
        && target(fault) != FaultTarget.FOLLOWER;
  }

  private boolean fits(FaultPattern pattern) {
    return pattern.fits(groups.getFirst().size(), configuration.topology())
        && pattern.rounds(new SeededRandom(0), groups.getFirst()).stream()
            .flatMap(List::stream)
            .allMatch(
                step ->
                    possible.test(step.request())
                        && Collections.disjoint(spared, traits(step.request()).effects()));
  }

  /**
   * Returns whether a sound system must survive a fault; any other would excuse a broken one. Full
   * disks are left to the patterns, and a link to the storage would slow down every round. Only
   * brokers have work enough to miss their processor, and a NameServer may never read its wall
   * clock.
   */
  private boolean fair(FaultRequest fault) {
    FaultTraits traits = traits(fault);
    Schedule alone = new Schedule(0, 0, List.of(entry(fault, 0, 0, List.of()).declaring(traits)));
    return !traits.has(Trait.UNKNOWN, Trait.FILLS_DISK, Trait.STOPS_WRITES)
        && !needs(fault).contains(FaultRequirement.DISK_LINK)
        && (!traits.has(Trait.SLOWS_PROCESS) || target(fault).hitsBrokers())
        && (!traits.has(Trait.SHIFTS_CLOCK) || target(fault).kind() != NodeKind.NAMESERVER)
        && (!target(fault).needsControllers() || configuration.topology() == Topology.CONTROLLER)
        && Promises.documented(SAFEST, alone, groups).keeps()
        && (!traits.has(Trait.LOSES_DISK)
            || Promises.documented(configuration, alone, groups).keeps());
  }

  /** Lets each fault begin under the one before, or else just as that one is healed. */
  private List<Step> steps(List<FaultRequest> faults, SeededRandom random) {
    List<Step> steps = new ArrayList<>();
    for (FaultRequest fault : faults) {
      long millis = catalogue.named(fault.fault()).momentary() ? 0 : random.between(1_500, 3_500);
      boolean follows = !steps.isEmpty() && !mayOverlap(steps.getLast(), fault);
      steps.add(
          new Step(
              fault.toString(), steps.isEmpty() ? 0 : random.between(0, 500), millis, follows));
    }
    return steps;
  }

  /**
   * Returns whether neither fault takes the evidence of the other, or keeps it from ending. A link
   * is probed at both of its ends, a group may need its controllers to get a leader, and other
   * nodes may need brokers to start.
   */
  private boolean mayOverlap(Step first, FaultRequest second) {
    return first.millis() > 0
        && target(first.request()).kind() == NodeKind.BROKER
        && target(second).kind() == NodeKind.NAMESERVER
        && configuration.topology() != Topology.CONTROLLER
        && !needs(first.request()).contains(FaultRequirement.NETWORK)
        && !needs(second).contains(FaultRequirement.NETWORK);
  }

  private void add(List<Step> round, SeededRandom random) {
    int first = entries.size();
    int lastHealed = first;
    boolean cut = round.stream().anyMatch(step -> traits(step.request()).dropsUnsynced());
    long at = cut ? Math.max(nextMillis, Planner.WRITE_BACK) : nextMillis;
    if (round.stream().anyMatch(step -> traits(step.request()).has(Trait.LOSES_DISK))) {
      // Two disks that are lost at about the same time would excuse the loss of messages.
      long later = Math.max(0, diskLostMillis + Promises.TOGETHER_MILLIS + 1 - at);
      at += later;
      next = next == null ? null : next.after(next.acknowledgements(), next.delayMillis() + later);
    }
    long end = at;
    for (Step step : round) {
      FaultRequest fault = step.request();
      int number = entries.size();
      boolean waitsForSync =
          !configuration.sync()
              && needs(fault).contains(FaultRequirement.DISK)
              && !traits(fault).has(Trait.ENDS_PROCESS, Trait.DROPS_UNSYNCED);
      long millis = waitsForSync ? FLUSH_MILLIS : step.millis();
      at = (step.follows() ? end : at) + step.delayMillis();
      Event event = step.follows() ? Event.HEALED : Event.IN_FORCE;
      entries.add(
          entry(fault, at, millis, step.nodes())
              .when(
                  number == first
                      ? next
                      : new Trigger(event, number - 1, null, 0, step.delayMillis())));
      diskLostMillis = traits(fault).has(Trait.LOSES_DISK) ? at + millis : diskLostMillis;
      if (at + millis >= end) {
        end = at + millis;
        lastHealed = number;
      }
    }
    long pause = random.nextLong(1_000, 2_500);
    next = new Trigger(Event.HEALED, lastHealed, null, OPERATIONS_BETWEEN_FAULTS, pause);
    nextMillis = end + pause;
  }

  private static Schedule.Entry entry(
      FaultRequest fault, long at, long millis, List<String> nodes) {
    return new Schedule.Entry(at, millis, fault.fault(), target(fault), nodes, fault.attributes());
  }

  private static FaultTarget target(FaultRequest fault) {
    return Objects.requireNonNull(fault.target());
  }

  private FaultTraits traits(FaultRequest fault) {
    return catalogue.named(fault.fault()).traits(fault.attributes());
  }

  private Set<FaultRequirement> needs(FaultRequest fault) {
    return catalogue.named(fault.fault()).needs(fault.attributes());
  }
}
