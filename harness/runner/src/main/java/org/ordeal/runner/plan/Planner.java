package org.ordeal.runner.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetOption;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;

/** Draws a schedule of faults from a seed. Immutable and safe for use by several threads. */
public final class Planner {

  /** Shortest load, in milliseconds, with room for one fault between two quiet times. */
  static final long LEAST_WITH_FAULTS = 6_000;

  static final long SLOT = 13_000;
  private static final long LEAST_SLOT = 3_000;
  private static final long LONGEST_FAULT = 15_000;

  /** A disk writes metadata back after about 5 s: before that, a power loss removes topics too. */
  static final long WRITE_BACK = 7_000;

  /**
   * Effects that only weaken a node. Another fault may run inside a fault that has only such
   * effects, and the evidence of both stays valid.
   */
  private static final Set<Trait> WEAKENING =
      Set.of(Trait.SLOWS_NETWORK, Trait.SLOWS_SYNCS, Trait.SLOWS_DISK, Trait.SHIFTS_CLOCK);

  private final FaultCatalogue catalogue;
  private final List<PlannedNode> members;
  private final Set<FaultRequirement> offers;
  private final long wantedBeforeMillis;

  /**
   * @param members every node of the cluster
   * @param offers what the runtime can do to them
   */
  public Planner(
      FaultCatalogue catalogue, List<PlannedNode> members, Set<FaultRequirement> offers) {
    this(catalogue, members, offers, 0);
  }

  /** Creates a planner that plans no fault before a time, if that is at most half of the load's. */
  public Planner(
      FaultCatalogue catalogue,
      List<PlannedNode> members,
      Set<FaultRequirement> offers,
      long wantedBeforeMillis) {
    this.wantedBeforeMillis = wantedBeforeMillis;
    this.catalogue = catalogue;
    this.members = List.copyOf(members);
    this.offers = Set.copyOf(offers);
  }

  /**
   * Draws the schedule.
   *
   * @param seed decides everything that the requests leave open
   * @param durationMillis how long the load runs
   * @throws UsageException for an unknown fault or target, one that this cluster or runtime cannot
   *     take, or a time too short for any
   */
  public Schedule plan(long seed, long durationMillis, List<FaultRequest> requests) {
    if (requests.stream().anyMatch(each -> each.fault().equals(FaultRequest.MIXED.fault()))) {
      throw new UsageException(
          "--faults mixed chooses faults and targets itself: give it alone, or name the faults.");
    }
    List<ValidRequest> chosen = requests.stream().map(this::choose).toList();
    if (requests.isEmpty()) {
      return new Schedule(seed, durationMillis, List.of());
    }
    requireRoom(durationMillis);
    SeededRandom random = new SeededRandom(seed);
    List<SlotContent> acts = acts(random.split("order"), chosen, durationMillis);
    List<Schedule.Entry> entries = lay(random, acts, durationMillis);
    entries.sort(
        Comparator.comparingLong(Schedule.Entry::atMillis).thenComparing(Schedule.Entry::fault));
    return new Schedule(seed, durationMillis, entries);
  }

  private static void requireRoom(long durationMillis) {
    if (durationMillis < LEAST_WITH_FAULTS) {
      throw new UsageException(
          "A load of %d ms leaves no room for faults with quiet time before and after; give --time at least %d ms, or --faults none."
              .formatted(durationMillis, LEAST_WITH_FAULTS));
    }
  }

  /**
   * Draws the schedule of {@code --faults mixed}, from the faults that this cluster can take.
   *
   * @throws UsageException for a time too short for any
   */
  public Schedule mixed(
      long seed, long durationMillis, Configuration configuration, Set<FaultTraits.Trait> spared) {
    requireRoom(durationMillis);
    List<List<String>> groups =
        Selection.groups(members).values().stream()
            .map(group -> group.stream().map(PlannedNode::name).toList())
            .toList();
    return declare(
        new MixedSchedule(catalogue, configuration, groups, this::possible, spared)
            .draw(seed, before(durationMillis, List.of()), durationMillis));
  }

  private boolean possible(FaultRequest request) {
    try {
      choose(request);
      return true;
    } catch (OrdealException refused) {
      return false;
    }
  }

  /**
   * Returns a schedule that was written by hand, or for another cluster, with the traits that its
   * faults declare.
   *
   * @throws UsageException where it cannot be executed on this cluster
   */
  public Schedule declare(Schedule schedule) {
    ScheduleRules.check(schedule);
    List<Schedule.Entry> declared = new ArrayList<>();
    for (Schedule.Entry entry : schedule.faults()) {
      FaultRequest request = new FaultRequest(entry.fault(), entry.target(), entry.attributes());
      declared.add(entry.declaring(choose(request).traits()));
      for (String node : entry.nodes()) {
        if (members.stream().noneMatch(m -> m.name().equals(node))) {
          throw new UsageException(
              "The schedule hits the node '%s' with %s, and this cluster has only %s."
                  .formatted(
                      node,
                      entry.fault(),
                      String.join(", ", members.stream().map(PlannedNode::name).toList())));
        }
      }
    }
    return new Schedule(schedule.seed(), schedule.durationMillis(), declared);
  }

  // ---- which faults, at whom ------------------------------------------------------------------

  /**
   * A request that passed validation.
   *
   * @param target null where each act draws its own
   * @param attributes the value of every attribute
   */
  private record ValidRequest(
      Fault fault,
      @Nullable FaultTarget target,
      List<FaultTarget> candidates,
      Map<String, Object> attributes) {

    boolean isRelative() {
      return target != null && target.isRelative();
    }

    FaultTraits traits() {
      return fault.traits(attributes);
    }

    boolean slowsSyncs() {
      return traits().has(Trait.SLOWS_SYNCS) && weakens();
    }

    boolean dropsUnsynced() {
      return traits().has(Trait.DROPS_UNSYNCED);
    }

    boolean weakens() {
      return WEAKENING.containsAll(traits().effects());
    }

    ValidRequest at(FaultTarget wanted) {
      return fault.targets().contains(wanted)
          ? new ValidRequest(fault, wanted, List.of(wanted), attributes)
          : this;
    }
  }

  private ValidRequest choose(FaultRequest request) {
    Fault fault = catalogue.named(request.fault());
    Map<String, Object> attributes = complete(fault, request.attributes());
    for (FaultRequirement need : fault.needs(attributes)) {
      if (!offers.contains(need)) {
        String sentence =
            "The fault %s needs %s, which this run cannot have here. %s"
                .formatted(request, need.words(), remedy(need));
        throw switch (need) {
          // The machine lacks it: nothing is quietly replaced by a milder fault.
          case DISK, DISK_LINK, CLOCK -> new EnvironmentException(sentence);
          case PROCESS, NETWORK, COMMANDS, UPGRADE -> new ImpossibleException(sentence);
        };
      }
    }
    List<FaultTarget> targets = fault.targets();
    if (request.target() != null) {
      if (!targets.contains(request.target())) {
        throw UsageException.unknownName(
            "target of " + fault.name(),
            request.target().toString(),
            targets.stream().map(FaultTarget::toString).toList());
      }
      Optional<String> refusal = fault.refusal(members, request.target());
      if (fault.needs(attributes).contains(FaultRequirement.DISK)
          && request.target().kind() != NodeKind.BROKER) {
        refusal = Optional.of("Only brokers have fault disks.");
      }
      if (refusal.isPresent()) {
        throw new ImpossibleException(
            "The fault %s cannot be: %s".formatted(request, refusal.get()));
      }
      return new ValidRequest(fault, request.target(), List.of(request.target()), attributes);
    }
    List<FaultTarget> candidates =
        fault.options().stream()
            .filter(option -> !option.onRequest())
            .map(TargetOption::target)
            .filter(n -> fault.refusal(members, n).isEmpty())
            .toList();
    if (candidates.isEmpty()) {
      candidates = targets.stream().filter(n -> fault.refusal(members, n).isEmpty()).toList();
    }
    if (candidates.isEmpty()) {
      throw new ImpossibleException(
          "The fault %s cannot be: %s"
              .formatted(request, fault.refusal(members, targets.getFirst()).orElse("no target.")));
    }
    return new ValidRequest(fault, null, candidates, attributes);
  }

  private static String remedy(FaultRequirement need) {
    return switch (need) {
      case DISK, DISK_LINK -> "'ordeal doctor' says whether this machine can mount one (FUSE).";
      case CLOCK ->
          "This build has no library that shifts a clock on this processor; install a C compiler"
              + " and build Ordeal here.";
      default -> "See 'ordeal help faults' for the others.";
    };
  }

  // ---- in which order -------------------------------------------------------------------------

  /** Content of one slot: a fault, perhaps inside another that only weakens. */
  private record SlotContent(ValidRequest inner, @Nullable ValidRequest outer) {}

  private List<SlotContent> acts(
      SeededRandom random, List<ValidRequest> chosen, long durationMillis) {
    List<ValidRequest> openers = chosen.stream().filter(ValidRequest::slowsSyncs).toList();
    boolean opens = !openers.isEmpty() && chosen.stream().anyMatch(ValidRequest::dropsUnsynced);
    List<ValidRequest> alone =
        opens ? chosen.stream().filter(c -> !openers.contains(c)).toList() : chosen;
    // A target that refers to the previous fault's nodes must directly follow that fault.
    boolean ordered = alone.stream().anyMatch(ValidRequest::isRelative);
    checkRelativeTargets(chosen, opens ? openers.getFirst() : null);
    List<ValidRequest> weak =
        ordered ? List.of() : alone.stream().filter(ValidRequest::weakens).toList();

    long slots = Math.max(1, middle(durationMillis, chosen) / SLOT);
    long most = Math.max(1, middle(durationMillis, chosen) / LEAST_SLOT);
    slots = Math.min(most, Math.max(slots, alone.size()));
    List<ValidRequest> again = alone.stream().filter(c -> !c.fault().once()).toList();
    if (again.isEmpty()) {
      slots = Math.min(slots, alone.size());
    }
    List<SlotContent> acts = new ArrayList<>();
    List<ValidRequest> round = new ArrayList<>();
    while (acts.size() < slots) {
      if (round.isEmpty()) {
        List<ValidRequest> next = acts.isEmpty() ? alone : again;
        round.addAll(ordered ? next : random.shuffled(next));
      }
      ValidRequest inner = round.removeFirst();
      ValidRequest outer = null;
      if (opens && inner.dropsUnsynced()) {
        outer = openers.getFirst();
      } else if (!inner.weakens()
          && !inner.fault().momentary()
          && !weak.isEmpty()
          && random.nextLong(3) == 0) {
        outer = random.pick(weak);
      }
      acts.add(new SlotContent(inner, outer));
    }
    if (alone.size() > slots) {
      throw new UsageException(
          "%d faults do not fit into a load of %d ms: give --time at least %d ms."
              .formatted(
                  alone.size(),
                  durationMillis,
                  durationMillis + (alone.size() - slots + 1) * LEAST_SLOT));
    }
    return acts;
  }

  /**
   * Refuses targets that would mean no fault, or themselves.
   *
   * @param opener the slow syncs around each power loss; without a target they take the loss's
   */
  private static void checkRelativeTargets(
      List<ValidRequest> chosen, @Nullable ValidRequest opener) {
    ValidRequest first = chosen.getFirst();
    if (first.isRelative()) {
      throw new UsageException(
          "The target %1$s needs another fault before it, as in kill:leader,%2$s:%1$s."
              .formatted(first.target(), first.fault().name()));
    }
    for (ValidRequest cut : chosen) {
      if (opener != null && opener.target() == null && cut.isRelative() && cut.dropsUnsynced()) {
        throw new UsageException(
            "The target of this %1$s means the nodes of %2$s: give %2$s a target."
                .formatted(cut.fault().name(), opener.fault().name()));
      }
    }
  }

  // ---- at which time --------------------------------------------------------------------------

  private long before(long durationMillis, List<ValidRequest> chosen) {
    long before = Math.clamp(durationMillis / 8, 1_000, 10_000);
    before =
        durationMillis >= 2 * wantedBeforeMillis ? Math.max(before, wantedBeforeMillis) : before;
    boolean cut = chosen.stream().anyMatch(ValidRequest::dropsUnsynced);
    return cut && durationMillis >= 3 * WRITE_BACK ? Math.max(before, WRITE_BACK) : before;
  }

  private static long after(long durationMillis) {
    return Math.clamp(durationMillis / 6, 2_000, 15_000);
  }

  private long middle(long durationMillis, List<ValidRequest> chosen) {
    return durationMillis - before(durationMillis, chosen) - after(durationMillis);
  }

  private List<Schedule.Entry> lay(
      SeededRandom random, List<SlotContent> acts, long durationMillis) {
    List<ValidRequest> all = new ArrayList<>();
    acts.forEach(
        act -> {
          all.add(act.inner());
          if (act.outer() != null) {
            all.add(act.outer());
          }
        });
    long first = before(durationMillis, all);
    long width = middle(durationMillis, all) / acts.size();
    Map<String, Integer> seen = new TreeMap<>();
    List<Schedule.Entry> entries = new ArrayList<>();
    for (int i = 0; i < acts.size(); i++) {
      SlotContent act = acts.get(i);
      SeededRandom drawn = random.split("act " + i);
      long at = first + i * width + drawn.nextLong(width / 10 + 1);
      long length = Math.min(LONGEST_FAULT, drawn.between(width * 35 / 100, width * 60 / 100));
      if (act.outer() == null) {
        entries.add(entry(drawn.split("inner"), act.inner(), at, length, seen));
        continue;
      }
      boolean disk = act.outer().fault().needs().contains(FaultRequirement.DISK);
      // Slow syncs need a while until acknowledgements that do not wait for them have piled up.
      long lead = Math.max(opens(act) ? length / 2 : length / 4, 250);
      Schedule.Entry inner =
          entry(drawn.split("inner"), act.inner(), at + lead, length - lead, seen);
      // A node restarts on a disk that works again; links are healed when the node is back, so that
      // both ends of each can give evidence.
      long outerLength = disk ? length - 100 : length + width / 10;
      entries.add(
          act.outer().target() == null && opens(act)
              ? entry(drawn.split("inner"), act.outer().at(inner.target()), at, outerLength, seen)
              : entry(drawn.split("outer"), act.outer(), at, outerLength, seen));
      entries.add(inner);
    }
    return entries;
  }

  /**
   * Slow syncs and a power loss belong together: on the same nodes, or a quorum of the others would
   * acknowledge what the slow one has not synced.
   */
  private static boolean opens(SlotContent act) {
    return act.outer() != null && act.outer().slowsSyncs() && act.inner().dropsUnsynced();
  }

  private Schedule.Entry entry(
      SeededRandom random, ValidRequest chosen, long at, long length, Map<String, Integer> seen) {
    int before = seen.merge(chosen.fault().name(), 1, Integer::sum) - 1;
    FaultTarget target = chosen.target();
    if (target == null) {
      // The first fault with a free choice targets the leader, which has the most effect.
      target =
          before == 0 && chosen.candidates().contains(FaultTarget.LEADER)
              ? FaultTarget.LEADER
              : random.pick(chosen.candidates());
    }
    return new Schedule.Entry(
            at,
            chosen.fault().momentary() ? 0 : length,
            chosen.fault().name(),
            target,
            chosen.fault().choose(members, target, random.split("nodes")),
            chosen.attributes())
        .declaring(chosen.traits());
  }

  private static Map<String, Object> complete(Fault fault, Map<String, Object> given) {
    try {
      return fault.complete(given);
    } catch (IllegalArgumentException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()), refused);
    }
  }
}
