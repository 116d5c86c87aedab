package org.ordeal.history;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.text.Labeled;

/**
 * The declared effects of a fault on data and on leadership. A run stores them with its schedule,
 * its history and its results. Plans, guarantees, checks and reports read them instead of the
 * fault's name. Immutable.
 *
 * @param effects everything that the fault can do
 * @param wording template of the sentence that reports the fault, such as {@code "{nodes} {was}
 *     killed {at}."}; null for a general sentence. It may also have {@code {cut}}, {@code
 *     {during}}, {@code {its}}, {@code {target}}, {@code {fault}} and the names of attributes in
 *     braces
 */
public record FaultTraits(Set<Trait> effects, @JsonInclude(NON_NULL) @Nullable String wording) {

  /** Traits of a fault that has declared none. A loss under such a fault has no verdict. */
  public static final FaultTraits UNKNOWN = of(Trait.UNKNOWN);

  /** One effect, with the ways in which it can take acknowledged messages. */
  public enum Trait implements Labeled {
    /** Ends a leadership or hides a leader; the next one may lack what was not replicated. */
    DEPOSES_LEADER(LossCause.UNREPLICATED),
    /** Silences nodes and closes no connection, so that peers notice it only by a time-out. */
    SILENCES(LossCause.UNREPLICATED),
    /** Ends processes: their memory is gone, the page cache stays. */
    ENDS_PROCESS(LossCause.UNREPLICATED),
    /** Asks its processes to end together, so that they can save their state first. */
    STOPS_CLEANLY,
    /** Hits its nodes one after the other, never two at once. */
    IN_TURN,
    /** Takes processor time from nodes, and so delays their heartbeats. */
    SLOWS_PROCESS(LossCause.UNREPLICATED),
    /** Sets wall clocks wrong, by the attributes {@code offset_ms} and {@code drift_ppm}. */
    SHIFTS_CLOCK(LossCause.UNREPLICATED),
    /** Adds queues to the routes of topics or removes some, so that consumers rebalance. */
    CHANGES_ROUTES,
    /** Delays traffic on links. */
    SLOWS_NETWORK,
    /** Drops traffic on links, or breaks their connections. */
    CUTS_NETWORK(LossCause.UNREPLICATED),
    /** Delays reads and writes of disks. */
    SLOWS_DISK,
    /** Delays each sync by a bounded time. A plan puts it around {@link #DROPS_UNSYNCED}. */
    SLOWS_SYNCS,
    /** Can hold up syncs while it lasts: what a later power loss drops is older by that time. */
    STALLS_SYNCS(LossCause.UNREPLICATED),
    /** Refuses writes that need new space. */
    FILLS_DISK,
    /**
     * Lasts until a broker refuses all writes, which may take it a minute. It may delete old
     * messages to make room.
     */
    STOPS_WRITES,
    /** Fails reads of disks. A broker may stop then. */
    FAILS_READS,
    /** Fails writes or syncs, and drops what they should have stored. */
    FAILS_SYNCS(LossCause.UNSYNCED, LossCause.UNREPLICATED),
    /**
     * Drops unsynced data when it begins. Checks read the attributes of {@code power-loss} where
     * the fault has them, such as {@code data_age_ms}.
     */
    DROPS_UNSYNCED(LossCause.UNSYNCED, LossCause.UNREPLICATED),
    /** Drops unsynced data when it is healed, as the replacement of a disk does. */
    REBOOTS_WHEN_HEALED(LossCause.UNSYNCED, LossCause.UNREPLICATED),
    /** Damages or shortens synced files. */
    DAMAGES_FILES(LossCause.DAMAGED, LossCause.UNREPLICATED),
    /** Puts files back to what they were when the fault began. */
    ROLLS_BACK_FILES(LossCause.DAMAGED, LossCause.UNREPLICATED),
    /** Removes everything that a node has stored. */
    LOSES_DISK(LossCause.DAMAGED, LossCause.UNREPLICATED),
    /** Lasts until a client has made the requests of a {@code HoldTrial}; the load is paused. */
    TESTS_ACKNOWLEDGEMENTS,
    /** Fails one thread. Whether {@link #ENDS_PROCESS} follows is up to the process. */
    FAILS_THREAD,
    /** {@link #ENDS_PROCESS} holds only for the nodes that have stopped working. */
    SPARES_WORKING_NODES,
    /** Holds the load of the clients while it lasts, and touches no server. */
    PAUSES_LOAD,
    /** Lets brokers delete the messages that they have, as if the retention time were over. */
    EXPIRES_LOG,

    /** Not declared, or declared by a later version of Ordeal: the fault may do anything. */
    UNKNOWN(LossCause.values());

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<LossCause> causes;

    Trait(LossCause... causes) {
      this.causes = Set.of(causes);
    }

    @JsonCreator
    static Trait read(String label) {
      return Labeled.find(values(), label).orElse(UNKNOWN);
    }
  }

  /** Takes a fault without any effect for one that has declared nothing. */
  public FaultTraits {
    effects =
        Collections.unmodifiableSet(
            effects.isEmpty() ? EnumSet.of(Trait.UNKNOWN) : EnumSet.copyOf(effects));
  }

  /** Returns traits with these effects and the general wording. */
  public static FaultTraits of(Trait... effects) {
    return new FaultTraits(Set.of(effects), null);
  }

  /** Reads the form of {@link #labels}. */
  public static FaultTraits ofLabels(Collection<?> labels) {
    return new FaultTraits(
        labels.stream().map(String::valueOf).map(Trait::read).collect(toSet()), null);
  }

  /** Returns the effects as the events of a history spell them. */
  public List<String> labels() {
    return effects.stream().map(Trait::label).toList();
  }

  /** Returns these traits with another wording. */
  public FaultTraits worded(String template) {
    return new FaultTraits(effects, template);
  }

  /** Returns these traits with one more effect if the condition holds. */
  public FaultTraits withIf(boolean condition, Trait effect) {
    Set<Trait> more = EnumSet.copyOf(effects);
    more.add(effect);
    return condition ? new FaultTraits(more, wording) : this;
  }

  /** Returns whether the fault has at least one of these effects. */
  public boolean has(Trait... any) {
    return Arrays.stream(any).anyMatch(effects::contains);
  }

  /** Returns whether the fault can take messages by a cause; an unknown fault can by each. */
  public boolean takes(LossCause cause) {
    return effects.stream().anyMatch(effect -> effect.causes.contains(cause));
  }

  /** Returns whether a node that it hits may go on, although the fault declares its end. */
  public boolean mayLeaveRunning() {
    return has(Trait.FAILS_THREAD, Trait.SPARES_WORKING_NODES);
  }

  /** Returns whether the fault is known to drop unsynced data, at whichever moment. */
  public boolean dropsUnsynced() {
    return takes(LossCause.UNSYNCED) && !has(Trait.UNKNOWN);
  }

  /** Returns whether the fault is known to take data from a disk, synced or not. */
  public boolean destroys() {
    return (takes(LossCause.UNSYNCED) || takes(LossCause.DAMAGED)) && !has(Trait.UNKNOWN);
  }
}
