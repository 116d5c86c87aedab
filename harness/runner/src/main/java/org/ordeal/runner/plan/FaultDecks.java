package org.ordeal.runner.plan;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.storage.CrashTrigger;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.NodeKind;
import org.ordeal.model.run.FaultRequest;

/**
 * Picks the faults of rounds that nobody has scripted, from every fault of a catalogue and by what
 * each declares. Immutable.
 *
 * <p>The faults are sorted into decks, and a round takes the next card of each: a fault of the
 * brokers' disks, which goes first because it needs a running load to act on; an operator's command
 * such as a clean restart; another fault of brokers; and faults of nodes of other kinds. No card
 * comes again before its deck is used up.
 */
final class FaultDecks {

  /** One fault with one set of attributes, and the targets of one kind of node that it can hit. */
  private record Card(FaultRequest request, FaultTraits traits, List<FaultTarget> targets) {}

  /** Attributes that tie a crash to an operation, or put a second one into the recovery. */
  private static final List<Map<String, Object>> MOMENTS =
      List.of(
          Map.of("operation", "write", "moment", "after"),
          Map.of("operation", "fsync", "moment", "before"),
          // The end of the start ends this wait, however slow the machine is.
          Map.of("operation", "fsync", "moment", "after", "during", "start", "wait_ms", "60000"));

  /** Rounds in a row that hit every kind of node; without proxies, two are enough. */
  private static final int ROUNDS_FOR_ALL_KINDS = 3;

  private final List<Card> ofDisks = new ArrayList<>();
  private final List<Card> commands = new ArrayList<>();
  private final List<Card> others = new ArrayList<>();

  /** By kind of node, and by whether the fault ends its process. */
  private final Map<List<?>, List<Card>> bystanders = new LinkedHashMap<>();

  /**
   * Sorts the faults of a catalogue.
   *
   * @param fair tells whether a fault can be injected here, and a correct system must survive it
   */
  FaultDecks(FaultCatalogue catalogue, Predicate<FaultRequest> fair) {
    for (Fault fault : catalogue.faults()) {
      add(fault, fault.mixedAttributes(), fair);
      if (fault.attributes().containsAll(CrashTrigger.ATTRIBUTES)) {
        MOMENTS.forEach(moment -> add(fault, moment, fair));
      }
    }
  }

  private void add(Fault fault, Map<String, Object> attributes, Predicate<FaultRequest> fair) {
    for (NodeKind kind : NodeKind.values()) {
      List<FaultTarget> targets =
          fault.targets().stream()
              .filter(target -> target.kind() == kind && !target.isRelative())
              .filter(target -> target != FaultTarget.FOLLOWERS) // leaves no quorum
              .filter(target -> fair.test(new FaultRequest(fault.name(), target, attributes)))
              .toList();
      if (targets.isEmpty()) {
        continue;
      }
      FaultTraits traits = fault.traits(attributes);
      // Nothing is acknowledged in a start, so a power loss there would prove nothing.
      if (fault.once() || (traits.dropsUnsynced() && attributes.containsKey("during"))) {
        return;
      }
      List<Card> deck =
          kind != NodeKind.BROKER
              ? bystanders.computeIfAbsent(
                  List.of(kind, traits.has(ENDS_PROCESS)), _ -> new ArrayList<>())
              : fault.needs(attributes).contains(FaultRequirement.DISK)
                  ? ofDisks
                  : fault.momentary() ? commands : others;
      deck.add(new Card(new FaultRequest(fault.name(), null, attributes), traits, targets));
    }
  }

  /** Returns the faults of the round with a number, in their order; the targets are random. */
  List<FaultRequest> round(long number, SeededRandom random) {
    List<Card> cards = new ArrayList<>(next(others, number));
    // A member that has lost its disk must catch up before its group can take more.
    boolean last = cards.stream().anyMatch(card -> card.traits.destroys());
    cards.addAll(last || random.nextBoolean() ? 0 : cards.size(), next(commands, number));
    cards.addAll(0, next(ofDisks, number));
    // Each kind of node has two decks, so rounds that take from all decks but one hit every kind.
    int count = Math.max(1, Math.ceilDiv(bystanders.size() - 1, ROUNDS_FOR_ALL_KINDS));
    for (int i = 0; i < count; i++) {
      long turn = number * count + i;
      for (List<Card> deck : next(List.copyOf(bystanders.values()), turn)) {
        cards.addAll(next(deck, Math.floorDiv(turn, bystanders.size())));
      }
    }
    return cards.stream()
        .map(
            card ->
                new FaultRequest(
                    card.request.fault(), random.pick(card.targets), card.request.attributes()))
        .toList();
  }

  /** Returns one card, if the deck has any. Its order is fixed, and parts faults that are alike. */
  private static <T> List<T> next(List<T> deck, long number) {
    return deck.isEmpty()
        ? deck
        : List.of(new SeededRandom(0).shuffled(deck).get(Math.floorMod(number, deck.size())));
  }
}
