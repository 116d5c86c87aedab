package org.ordeal.runner.plan;

import static org.ordeal.history.FaultTraits.Trait.DROPS_UNSYNCED;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.EXPIRES_LOG;
import static org.ordeal.history.FaultTraits.Trait.FILLS_DISK;
import static org.ordeal.history.FaultTraits.Trait.LOSES_DISK;
import static org.ordeal.history.FaultTraits.Trait.SHIFTS_CLOCK;
import static org.ordeal.history.FaultTraits.Trait.SLOWS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.STOPS_WRITES;
import static org.ordeal.history.FaultTraits.Trait.UNKNOWN;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Behaviour;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec;
import org.ordeal.verdict.guarantee.Guarantees;

/**
 * Generates the rounds of {@code --faults mixed}: rounds from the {@link FaultDecks} and patterns
 * in turn. The next seed goes on with the next faults and patterns, so that few runs try all.
 *
 * <p>A pattern is a schedule file with a short sequence of faults that is known to break replicated
 * logs. Most bugs of replication need two faults at once, which faults that are picked one by one
 * hardly ever give. Under each pattern, a group that syncs on a majority must keep every message.
 * The first seeds take the first patterns of {@code mixed.txt}, so those differ most.
 */
record MixedFaults(
    Scheduler scheduler, RunSpec run, FaultValidator validator, Configuration configuration) {

  static final List<FaultScript> PATTERNS =
      ScheduleFile.resource("mixed.txt").lines().map(ScheduleFile::builtIn).toList();

  /**
   * The first that fits is the first round. It tests a power loss and a fail-over at once, since a
   * slow machine or a damaged store may leave a run no second round.
   */
  private static final List<FaultScript> OPENINGS =
      List.of(
          ScheduleFile.builtIn("patterns/powerless-leader"),
          ScheduleFile.builtIn("patterns/replaced-leader"));

  /** Planned time of a round and its recovery; the load lasts longer where they take longer. */
  private static final long ROUND_MILLIS = 8_500;

  /** Time within which a broker syncs even if it does not have to. */
  private static final long FLUSH_MILLIS = 11_000;

  private static final Configuration SAFEST =
      new Configuration(Topology.DLEDGER, Flush.SYNC, Map.of());

  /** Hands the rounds of a load to the scheduler. */
  void generate(long loadMillis, SeededRandom random) {
    FaultDecks decks = new FaultDecks(validator.catalogue(), this::fair);
    Set<Trait> spared = spared(run);
    List<FaultScript> patterns = PATTERNS.stream().filter(one -> fits(one, spared)).toList();
    OPENINGS.stream()
        .filter(one -> fits(one, spared))
        .findFirst()
        .ifPresent(one -> scheduler.resolve(one, random).forEach(this::append));
    long count = Math.max(2, loadMillis / ROUND_MILLIS);
    for (long i = 0; i < count; i++) {
      if (i % 2 == 0 && i + 1 < count) {
        append(round(decks.round((run.seed() - 1) * (count / 2) + i / 2, random), random));
      } else {
        int next = Math.floorMod((run.seed() - 1) * ((count + 1) / 2) + i / 2, patterns.size());
        scheduler.resolve(patterns.get(next), random).forEach(this::append);
      }
    }
  }

  private void append(FaultRound round) {
    scheduler.append(round.map(step -> waitsForSync(step) ? step.lasting(FLUSH_MILLIS) : step));
  }

  private boolean waitsForSync(Entry step) {
    return !configuration.sync()
        && needs(step, FaultRequirement.DISK)
        && !step.traits().has(ENDS_PROCESS, DROPS_UNSYNCED);
  }

  /** A new master is alone in its SyncStateSet: without its disk, controllers may elect nobody. */
  private boolean mayNeedAnOperator(Entry step) {
    return configuration.topology() == Topology.CONTROLLER
        && step.traits().has(LOSES_DISK)
        && step.target() != FaultTarget.FOLLOWER;
  }

  private boolean fits(FaultScript pattern, Set<Trait> spared) {

    try {
      return scheduler.resolve(pattern, new SeededRandom(0)).stream()
          .flatMap(round -> round.steps().stream())
          .allMatch(
              s -> !mayNeedAnOperator(s) && Collections.disjoint(spared, s.traits().effects()));
    } catch (OrdealException impossible) {
      return false;
    }
  }

  /**
   * Returns the effects that mixed faults must not have. A broker that deletes messages to make
   * room would seem to lose them, and the fault disk cannot fail a write to a memory map as a full
   * disk does.
   */
  private static Set<Trait> spared(RunSpec request) {
    SystemTraits system = Systems.traits(request.system());
    boolean obeys = system.lineage() == Lineage.REFERENCE || system.lineage() == Lineage.APACHE;
    if (!obeys
        || Boolean.parseBoolean(
            request.cluster().settings().get(HarnessSetting.DELETES_FOR_ROOM.key()))) {
      return Set.of(FILLS_DISK, STOPS_WRITES);
    }
    return system.has(Behaviour.MAPPED_LOG) ? Set.of(FILLS_DISK) : Set.of();
  }

  /**
   * Returns whether a fault is possible, and a correct system must survive it; any other would
   * waive the losses of a broken system. Full disks are left to the patterns, and a link to the
   * storage would slow down every round. Only brokers have work enough to miss their processor, and
   * a NameServer may never read its wall clock. Quiet periods, expiry and single threads are left
   * to a search.
   */
  private boolean fair(FaultRequest fault) {
    Entry step;
    try {
      step = validator.declare(Scheduler.step(fault, List.of(), 0));
    } catch (OrdealException impossible) {
      return false;
    }
    FaultTraits traits = step.traits();
    Schedule alone = new Schedule(0, 0, List.of(step));
    return !traits.has(UNKNOWN, FILLS_DISK, STOPS_WRITES, EXPIRES_LOG)
        && !mayNeedAnOperator(step)
        && !needs(step, FaultRequirement.DISK_LINK)
        && !needs(step, FaultRequirement.THREADS)
        && !needs(step, FaultRequirement.LOAD)
        && (!traits.has(SLOWS_PROCESS) || step.target().hitsBrokers())
        && (!traits.has(SHIFTS_CLOCK) || step.target().kind() != NodeKind.NAMESERVER)
        && (!step.target().needsControllers() || configuration.topology() == Topology.CONTROLLER)
        && Guarantees.documented(SAFEST, alone, validator.groups()).keeps()
        && (!traits.has(LOSES_DISK)
            || Guarantees.documented(configuration, alone, validator.groups()).keeps());
  }

  /** Lets each fault begin under the one before, or else just as that one is healed. */
  private FaultRound round(List<FaultRequest> faults, SeededRandom random) {
    List<Entry> steps = new ArrayList<>();
    for (FaultRequest fault : faults) {
      boolean momentary = validator.catalogue().named(fault.fault()).momentary();
      Entry step = Scheduler.step(fault, List.of(), momentary ? 0 : random.between(1_500, 3_500));
      boolean follows = !steps.isEmpty() && !mayOverlap(steps.getLast(), step);
      Event event = follows ? Event.HEALED : Event.ACTIVE;
      long delay = steps.isEmpty() ? 0 : random.between(0, 500);
      // Only a fault of brokers is meant to hit their recovery. Others wait until a leader serves.
      int served = follows && step.target().kind() != NodeKind.BROKER ? 3 : 0;
      steps.add(
          validator.declare(step).when(new Trigger(event, steps.size() - 1, null, served, delay)));
    }
    return new FaultRound(steps);
  }

  /**
   * Returns whether neither fault takes the evidence of the other, or keeps it from ending. A link
   * is probed at both of its ends, a group may need its controllers to get a leader, and other
   * nodes may need brokers to start.
   */
  private boolean mayOverlap(Entry first, Entry second) {
    return first.durationMillis() > 0
        && first.target().kind() == NodeKind.BROKER
        && second.target().kind() == NodeKind.NAMESERVER
        && configuration.topology() != Topology.CONTROLLER
        && !needs(first, FaultRequirement.NETWORK)
        && !needs(second, FaultRequirement.NETWORK);
  }

  private boolean needs(Entry step, FaultRequirement requirement) {
    return validator.catalogue().named(step.fault()).needs(step.attributes()).contains(requirement);
  }
}
