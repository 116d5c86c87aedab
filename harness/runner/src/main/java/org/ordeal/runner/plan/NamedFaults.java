package org.ordeal.runner.plan;

import static org.ordeal.history.FaultTraits.Trait.DROPS_UNSYNCED;
import static org.ordeal.history.FaultTraits.Trait.SHIFTS_CLOCK;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;
import static org.ordeal.history.FaultTraits.Trait.SLOWS_DISK;
import static org.ordeal.history.FaultTraits.Trait.SLOWS_NETWORK;
import static org.ordeal.history.FaultTraits.Trait.SLOWS_SYNCS;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.runner.plan.FaultValidator.ValidRequest;

/**
 * Generates the rounds of {@code --faults kill,partition}: each fault in turn, perhaps inside
 * another that only weakens, with an equal share of the load for each. Immutable.
 */
final class NamedFaults {

  /** Usual time of a round and its recovery. */
  static final long ROUND_MILLIS = 13_000;

  private static final long MIN_ROUND_MILLIS = 3_000;
  private static final long MAX_FAULT_MILLIS = 15_000;

  /**
   * Effects that only weaken a node. Another fault may run inside a fault that has only such
   * effects, and the evidence of both stays valid.
   */
  private static final Set<Trait> WEAKENING =
      Set.of(SLOWS_NETWORK, SLOWS_SYNCS, SLOWS_DISK, SHIFTS_CLOCK);

  private final List<PlannedNode> members;

  /** The faults that get rounds of their own. */
  private final List<ValidRequest> faults = new ArrayList<>();

  /** The slow syncs around each power loss; null unless both were requested. */
  private final @Nullable ValidRequest slowSyncs;

  /** Throws {@link UsageException} for a target that would mean no fault, or itself. */
  NamedFaults(FaultValidator validator, List<FaultRequest> requests) {
    if (requests.stream().anyMatch(each -> each.fault().equals(FaultRequest.MIXED.fault()))) {
      throw new UsageException(
          "--faults mixed chooses faults and targets itself: give it alone, or name the faults.");
    }
    members = validator.members();
    requests.forEach(request -> faults.add(validator.validate(request)));
    if (faults.getFirst().isRelative()) {
      throw new UsageException(
          "The target %1$s needs another fault before it, as in kill:leader,%2$s:%1$s."
              .formatted(requests.getFirst().target(), requests.getFirst().fault()));
    }
    List<ValidRequest> cuts = faults.stream().filter(NamedFaults::cutsPower).toList();
    List<ValidRequest> slow =
        faults.stream()
            .filter(f -> !cuts.isEmpty() && weakens(f) && f.traits().has(SLOWS_SYNCS))
            .toList();
    faults.removeAll(slow);
    slowSyncs = slow.isEmpty() ? null : slow.getFirst();
    for (ValidRequest cut : cuts) {
      if (slowSyncs != null && slowSyncs.target() == null && cut.isRelative()) {
        throw new UsageException(
            "The target of this %1$s means the nodes of %2$s: give %2$s a target."
                .formatted(cut.fault().name(), slowSyncs.fault().name()));
      }
    }
  }

  /**
   * Returns the rounds of a load.
   *
   * @param leadMillis fault-free time at its start
   * @param reactionMillis minimum length of the first silent fault of each name and target; the
   *     load grows by as much as it does. Repetitions stay short, since those test other code
   * @throws UsageException if the load is too short for the faults
   */
  Timetable generate(long seed, long leadMillis, long loadMillis, long reactionMillis) {
    long writeBack = Scheduler.WRITE_BACK_MILLIS;
    boolean waits = loadMillis >= 3 * writeBack && faults.stream().anyMatch(NamedFaults::cutsPower);
    long first = waits ? Math.max(leadMillis, writeBack) : leadMillis;
    long room = loadMillis - first - Math.clamp(loadMillis / 6, 2_000, 15_000);
    long excess = faults.size() - Math.max(1, room / MIN_ROUND_MILLIS);
    if (excess > 0) {
      throw new UsageException(
          "%d faults do not fit into a load of %d ms: give --time at least %d ms."
              .formatted(faults.size(), loadMillis, loadMillis + (excess + 1) * MIN_ROUND_MILLIS));
    }
    List<ValidRequest> again = faults.stream().filter(f -> !f.fault().once()).toList();
    long count = Math.max(faults.size(), again.isEmpty() ? 0 : room / ROUND_MILLIS);
    long width = room / count;
    // A target that refers to the previous fault's nodes must directly follow that fault.
    boolean ordered = faults.stream().anyMatch(ValidRequest::isRelative);
    SeededRandom order = new SeededRandom(seed).split("order");
    List<ValidRequest> waiting = new ArrayList<>();
    Set<String> used = new HashSet<>();
    Set<List<?>> noticed = new HashSet<>();
    List<FaultRound> rounds = new ArrayList<>();
    long added = 0;
    for (int i = 0; i < count; i++) {
      if (waiting.isEmpty()) {
        List<ValidRequest> next = i == 0 ? faults : again;
        waiting.addAll(ordered ? next : order.shuffled(next));
      }
      ValidRequest fault = waiting.removeFirst();
      SeededRandom random = new SeededRandom(seed).split("act " + i);
      long at = first + i * width + added + random.nextLong(width / 10 + 1);
      FaultRound round = round(fault, around(fault, ordered, order), width, random, used).later(at);
      Entry inner = round.steps().getLast();
      if (inner.traits().has(SILENCES) && noticed.add(List.of(inner.fault(), inner.target()))) {
        FaultRound longer = Scheduler.outlasting(round, reactionMillis);
        added += longer.endMillis() - round.endMillis();
        round = longer;
      }
      List<Entry> steps = new ArrayList<>(round.steps());
      if (i > 0 && steps.getFirst().target().isRelative()) {
        steps.addAll(0, rounds.removeLast().steps());
      }
      rounds.add(new FaultRound(steps));
    }
    return new Timetable(seed, loadMillis + added, rounds);
  }

  /** Returns the fault inside which another one runs, if any. */
  private @Nullable ValidRequest around(ValidRequest inner, boolean ordered, SeededRandom random) {
    if (slowSyncs != null && cutsPower(inner)) {
      return slowSyncs;
    }
    List<ValidRequest> weak = faults.stream().filter(NamedFaults::weakens).toList();
    boolean alone = ordered || weak.isEmpty() || weakens(inner) || inner.fault().momentary();
    return alone || random.nextLong(3) != 0 ? null : random.pick(weak);
  }

  /** Returns a round that begins at 0, and leaves part of its width for the recovery. */
  private FaultRound round(
      ValidRequest fault,
      @Nullable ValidRequest outer,
      long width,
      SeededRandom random,
      Set<String> used) {
    long length = Math.min(MAX_FAULT_MILLIS, random.between(width * 35 / 100, width * 60 / 100));
    if (outer == null) {
      return new FaultRound(List.of(step(fault, length, random.split("inner"), used)));
    }
    // Slow syncs need a while until acknowledgements that do not wait for them have piled up.
    long lead = Math.max(outer.equals(slowSyncs) ? length / 2 : length / 4, 250);
    Entry inner = step(fault, length - lead, random.split("inner"), used).at(lead);
    // A node restarts on a disk that works again; links are healed when the node is back, so that
    // both ends of each can give evidence.
    length += outer.fault().needs().contains(FaultRequirement.DISK) ? -100 : width / 10;
    // Slow syncs and a power loss belong together: on the same nodes, or a quorum of the others
    // would acknowledge what the slow one has not synced.
    Entry around =
        outer.equals(slowSyncs) && outer.target() == null
            ? step(outer.at(inner.target()), length, random.split("inner"), used)
            : step(outer, length, random.split("outer"), used);
    return new FaultRound(List.of(around, inner));
  }

  private Entry step(ValidRequest request, long length, SeededRandom random, Set<String> used) {
    Fault fault = request.fault();
    // The first fault with a free choice targets the leader, which has the most effect.
    FaultTarget target =
        used.add(fault.name()) && request.candidates().contains(FaultTarget.LEADER)
            ? FaultTarget.LEADER
            : random.pick(request.candidates());
    List<String> nodes = fault.choose(members, target, random.split("nodes"));
    long millis = fault.momentary() ? 0 : length;
    return new Entry(0, millis, fault.name(), target, nodes, request.attributes())
        .declaring(request.traits());
  }

  private static boolean cutsPower(ValidRequest fault) {
    return fault.traits().has(DROPS_UNSYNCED);
  }

  private static boolean weakens(ValidRequest fault) {
    return WEAKENING.containsAll(fault.traits().effects());
  }
}
