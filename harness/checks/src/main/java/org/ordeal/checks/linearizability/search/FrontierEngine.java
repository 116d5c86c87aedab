package org.ordeal.checks.linearizability.search;

import com.carrotsearch.hppc.IntArrayList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.checks.linearizability.search.Automaton.ModelInput;
import org.ordeal.checks.linearizability.search.Decision.SearchState;
import org.ordeal.history.Verdict;

/**
 * Decides any model: walks through the events in order and keeps the <em>frontier</em>, the set of
 * all configurations that the object can be in.
 *
 * <p>A configuration is a state, the set of open operations that already took effect, and how often
 * each kind of crashed operation was used. An operation is linearized just in time (Lowe, 2017):
 * only when another one completes that has not taken effect yet. The history is linearizable if the
 * frontier never becomes empty.
 *
 * <p>Four things keep the frontier small, none of which loses a linearization:
 *
 * <ul>
 *   <li>An operation that completed is forgotten: only open ones have a bit.
 *   <li>An observer that is enabled is linearized at once, since it changes nothing.
 *   <li>Of several open operations of one kind, the one that completes first goes first; crashed
 *       ones, which never complete, go last. (Any linearization that does otherwise can swap them.)
 *   <li>Crashed operations of one kind are counted, not told apart, and a configuration that used
 *       more of them than another one, all else being equal, is dropped: the other can do all that
 *       it can.
 * </ul>
 *
 * One instance decides one partition. Not thread-safe.
 */
public final class FrontierEngine {

  static final String NAME = "frontier";

  private static final int STEPS_BETWEEN_CHECKS = 512;
  private static final int MAX_CONFIGURATIONS = 16;
  private static final long SOON_NANOS = 500_000_000;

  private final Partition partition;
  private final Automaton automaton;
  private final RemainingBudget limits;

  private final int[] events;
  private final ModelInput[] kinds;
  private final int[] kindOf;

  private final int words;
  private final int[] slotRow;
  private final int[] slotKind;
  private final int[] slotOf;
  private final long[] liveObservers;

  private final BitSet usedSlots = new BitSet();

  /** Slots of open operations with an effect, by kind, then by completion. */
  private final IntArrayList liveEffects = new IntArrayList();

  private final IntArrayList crashedKinds = new IntArrayList();

  /** By kind: the number of operations that have crashed so far. */
  private final int[] crashedAvailable;

  private final UsageVectors usages;
  private ConfigurationSet frontier;
  private ConfigurationSet after;
  private final ConfigurationSet seen;
  private final long[] scratch;
  private final long[] scratchObserved;
  private int expansions;
  private long steps;

  /** By kind, the last expansion that tried an open operation of it. */
  private final int[] triedIn;

  private FrontierEngine(Partition partition, RemainingBudget limits) {
    this.partition = partition;
    this.automaton = partition.model.automaton(partition, limits);
    this.limits = limits;
    this.events = partition.events();
    this.kindOf = new int[partition.size];
    this.kinds = numberKinds();
    this.triedIn = new int[kinds.length];
    this.crashedAvailable = new int[kinds.length];
    int slots = maxOpen();
    this.words = Math.max(1, (slots + 63) / 64);
    this.slotRow = new int[slots];
    this.slotKind = new int[slots];
    this.slotOf = new int[partition.size];
    this.liveObservers = new long[words];
    this.usages = new UsageVectors(limits);
    this.frontier = new ConfigurationSet(words, usages, limits);
    this.after = new ConfigurationSet(words, usages, limits);
    this.seen = new ConfigurationSet(words, usages, limits);
    this.scratch = new long[words];
    this.scratchObserved = new long[words];
  }

  /**
   * Decides by the model's special algorithm where it applies, else by the frontier. Where that is
   * not soon done, a linearization is looked for depth first.
   */
  public static Decision decideBest(Partition partition, RemainingBudget limits) {
    Decision special = partition.model.decide(partition);
    if (special != null) {
      return special;
    }
    Decision soon = decide(partition, limits.part(SOON_NANOS));
    if (soon.verdict() != Verdict.UNKNOWN) {
      return soon;
    }
    boolean found = DepthFirstSearch.finds(partition, limits.part(limits.leftNanos() / 4));
    return found ? Decision.pass(DepthFirstSearch.NAME) : decide(partition, limits);
  }

  /** Decides by the frontier; {@code unknown} where the limits do not suffice. */
  public static Decision decide(Partition partition, RemainingBudget limits) {
    return limits.search(NAME, own -> new FrontierEngine(partition, own).run());
  }

  private ModelInput[] numberKinds() {
    Map<ModelInput, Integer> numbers = new LinkedHashMap<>();
    for (int row = 0; row < partition.size; row++) {
      kindOf[row] = numbers.computeIfAbsent(partition.kind(row), absent -> numbers.size());
    }
    return numbers.keySet().toArray(new ModelInput[0]);
  }

  private int maxOpen() {
    int open = 0;
    int max = 0;
    for (int event : events) {
      if (event >= 0) {
        int row = event >> 1;
        if ((event & 1) == 1) {
          open--;
        } else if (partition.completed(row)) {
          max = Math.max(max, ++open);
        }
      }
    }
    return max;
  }

  private Decision run() {

    frontier.add(automaton.initial(), scratch, UsageVectors.NONE);
    for (int row = 0; row < partition.size; row++) {
      if (partition.call[row] == Partition.ALWAYS) {
        crashed(row);
      }
    }
    for (int position = 0; position < events.length; position++) {
      int event = events[position];
      if (event < 0) {
        continue;
      }
      int row = event >> 1;
      if ((event & 1) == 0) {
        if (partition.completed(row)) {
          open(row);
        } else {
          crashed(row);
        }
      } else if (!complete(row)) {
        return failure(row, position);
      }
    }
    return Decision.pass(NAME);
  }

  private void open(int row) {
    int slot = usedSlots.nextClearBit(0);
    usedSlots.set(slot);
    int kind = kindOf[row];
    slotOf[row] = slot;
    slotRow[slot] = row;
    slotKind[slot] = kind;
    if (kinds[kind].observer()) {
      liveObservers[slot >> 6] |= 1L << slot;
      return;
    }
    int at = liveEffects.size();
    while (at > 0 && comesAfter(liveEffects.get(at - 1), kind, partition.ret[row])) {
      at--;
    }
    liveEffects.insert(at, slot);
  }

  private boolean comesAfter(int slot, int kind, int ret) {
    int other = slotKind[slot];
    return other != kind ? other > kind : partition.ret[slotRow[slot]] > ret;
  }

  private void crashed(int row) {
    int kind = kindOf[row];
    if (!kinds[kind].observer() && crashedAvailable[kind]++ == 0) {
      crashedKinds.add(kind);
    }
  }

  private void close(int slot) {
    usedSlots.clear(slot);
    liveObservers[slot >> 6] &= ~(1L << slot);
    liveEffects.removeElement(slot);
  }

  /** Moves the frontier over a completion; false if nothing is left of it. */
  private boolean complete(int row) {
    int slot = slotOf[row];
    seen.clear();
    after.clear();
    for (int i = 0; i < frontier.count(); i++) {
      if (frontier.alive(i)) {
        countStep();
        frontier.copyWords(i, scratch);
        reach(frontier.state(i), frontier.usage(i), slot);
      }
    }
    for (int i = 0; i < seen.count(); i++) {
      if (seen.alive(i)) {
        expand(i, slot);
      }
    }
    if (after.isEmpty()) {
      return false;
    }
    close(slot);
    ConfigurationSet old = frontier;
    frontier = after;
    after = old;
    return true;
  }

  private void countStep() {
    if (++steps % STEPS_BETWEEN_CHECKS == 0) {
      limits.checkTime();
    }
  }

  /** Takes a configuration whose set of operations is in {@code scratch}. */
  private void reach(int state, int usage, int slot) {
    for (int word = 0; word < words; word++) {
      long candidates = liveObservers[word] & ~scratch[word];
      while (candidates != 0) {
        int bit = Long.numberOfTrailingZeros(candidates);
        candidates &= candidates - 1;
        ModelInput kind = kinds[slotKind[(word << 6) + bit]];
        if (automaton.next(state, kind, 0) == state) {
          scratch[word] |= 1L << bit;
        }
      }
    }
    if ((scratch[slot >> 6] & (1L << slot)) != 0) {
      scratch[slot >> 6] &= ~(1L << slot);
      after.add(state, scratch, usage);
    } else {
      seen.add(state, scratch, usage);
    }
  }

  private void expand(int index, int slot) {
    countStep();
    expansions++;
    int state = seen.state(index);
    int usage = seen.usage(index);
    seen.copyWords(index, scratchObserved);
    int lastKind = -1;
    for (int i = 0; i < liveEffects.size(); i++) {
      int other = liveEffects.get(i);
      int kind = slotKind[other];
      if (kind == lastKind || (scratchObserved[other >> 6] & (1L << other)) != 0) {
        continue;
      }
      lastKind = kind;
      triedIn[kind] = expansions;
      int next;
      for (int n = 0; (next = automaton.next(state, kinds[kind], n)) >= 0; n++) {
        System.arraycopy(scratchObserved, 0, scratch, 0, words);
        scratch[other >> 6] |= 1L << other;
        reach(next, usage, slot);
      }
    }
    for (int i = 0; i < crashedKinds.size(); i++) {
      int kind = crashedKinds.get(i);
      if (triedIn[kind] == expansions || usages.count(usage, kind) >= crashedAvailable[kind]) {
        continue;
      }
      int next;
      for (int n = 0; (next = automaton.next(state, kinds[kind], n)) >= 0; n++) {
        if (next != state) {
          System.arraycopy(scratchObserved, 0, scratch, 0, words);
          reach(next, usages.plus(usage, kind), slot);
        }
      }
    }
  }

  private Decision failure(int row, int position) {
    List<SearchState> configurations = new ArrayList<>();
    for (int i = 0; i < frontier.count() && configurations.size() < MAX_CONFIGURATIONS; i++) {
      if (frontier.alive(i)) {
        configurations.add(configuration(i));
      }
    }
    return new Decision(
        Verdict.FAIL,
        NAME,
        "no order of the operations explains this completion",
        List.of(row),
        position,
        configurations);
  }

  private SearchState configuration(int index) {
    frontier.copyWords(index, scratch);
    var rows = BitSet.valueOf(scratch).stream().mapToObj(slot -> partition.originOf(slotRow[slot]));
    return new SearchState(automaton.show(frontier.state(index)), rows.toList());
  }
}
