package org.ordeal.history;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.text.Labeled;

/**
 * Which faults are to be injected and when: {@code schedule.json} is the plan, {@code
 * executed.json} what was really done, in the same format, so that it can be replayed.
 *
 * @param seed the seed that everything left open was generated from
 * @param durationMillis how long the load runs
 * @param faults in order of start
 */
public record Schedule(
    @JsonProperty(required = true) @JsonSetter(nulls = Nulls.FAIL) long seed,
    long durationMillis,
    List<Entry> faults) {

  public Schedule {
    faults = List.copyOf(faults);
  }

  /** Returns whether a fault waits for one of these states. */
  public boolean preconditions(Precondition... some) {
    return faults.stream()
        .flatMap(fault -> fault.preconditions().stream())
        .anyMatch(List.of(some)::contains);
  }

  /** Returns a schedule of the same seed and length with other faults. */
  public Schedule with(List<Entry> others) {
    return new Schedule(seed, durationMillis, others);
  }

  /**
   * One planned fault.
   *
   * @param atMillis start, in milliseconds since the start of the load; only an estimate where
   *     there is a trigger
   * @param durationMillis how long it is active; 0 for a fault that heals itself (restart)
   * @param fault name of the fault
   * @param target selector or shape
   * @param nodes the nodes it hits, where that is decided beforehand; empty where it depends on the
   *     moment (the leader of then)
   * @param attributes the fault's own settings; plain data
   * @param when the event that starts it; null where the clock does
   * @param roles the role of each of {@code nodes} when it is hit, in the same order. The names
   *     then stand for roles: what is called n0 is whoever has that role in the run at hand. Empty
   *     where the names are meant literally
   * @param traits what the fault can do. A plan asks the fault for them, whatever a file says
   * @param preconditions the states for which it waits, and without which it proves nothing
   */
  public record Entry(
      @JsonProperty(required = true) @JsonSetter(nulls = Nulls.FAIL) long atMillis,
      @JsonProperty(required = true) @JsonSetter(nulls = Nulls.FAIL) long durationMillis,
      String fault,
      FaultTarget target,
      List<String> nodes,
      Map<String, Object> attributes,
      @JsonInclude(NON_NULL) @Nullable Trigger when,
      @JsonInclude(NON_EMPTY) List<Role> roles,
      FaultTraits traits,
      @JsonInclude(NON_EMPTY) List<Precondition> preconditions) {

    public Entry {
      preconditions = List.copyOf(Objects.requireNonNullElse(preconditions, List.of()));
      nodes = List.copyOf(nodes);
      attributes = Map.copyOf(attributes);
      // Absent in a schedule that means names literally.
      roles = List.copyOf(Objects.requireNonNullElse(roles, List.of()));
      // Absent in a hand-written schedule.
      traits = Objects.requireNonNullElse(traits, FaultTraits.UNKNOWN);
    }

    /** An entry that the clock starts, on nodes of exactly these names; its traits are unknown. */
    public Entry(
        long atMillis,
        long durationMillis,
        String fault,
        FaultTarget target,
        List<String> nodes,
        Map<String, Object> attributes) {
      this(
          atMillis,
          durationMillis,
          fault,
          target,
          nodes,
          attributes,
          null,
          List.of(),
          FaultTraits.UNKNOWN,
          List.of());
    }

    /** Returns its planned end, in milliseconds since the start of the load. */
    public long endMillis() {
      return atMillis + durationMillis;
    }

    /** The same fault at another clock time. */
    public Entry at(long otherMillis) {
      return copy(otherMillis, durationMillis, when, traits, preconditions);
    }

    /** The same fault, started by another event, or by the clock. */
    public Entry when(@Nullable Trigger other) {
      return copy(atMillis, durationMillis, other, traits, preconditions);
    }

    /** The same fault for another length of time. */
    public Entry lasting(long otherMillis) {
      return copy(atMillis, otherMillis, when, traits, preconditions);
    }

    /** The same fault with the traits that it declares. */
    public Entry declaring(FaultTraits other) {
      return copy(atMillis, durationMillis, when, other, preconditions);
    }

    /** The same fault with other preconditions. */
    public Entry awaiting(List<Precondition> others) {
      return copy(atMillis, durationMillis, when, traits, others);
    }

    private Entry copy(
        long start,
        long length,
        @Nullable Trigger trigger,
        FaultTraits declared,
        List<Precondition> awaited) {
      return new Entry(
          start, length, fault, target, nodes, attributes, trigger, roles, declared, awaited);
    }
  }

  /** States that the recovery from a fault must handle. */
  public enum Precondition implements Labeled {
    /** The leader has messages that no follower has, which it must truncate after a fail-over. */
    LEADER_AHEAD("a master with messages that no slave had"),
    /** A follower has messages that the fault takes from the leader. */
    FOLLOWER_AHEAD("a slave with messages that its master had lost"),
    /** A replica that the fault spares lacks acknowledged messages, so its vote protects none. */
    REPLICA_BEHIND("a replica that lacked acknowledged messages"),

    /**
     * A replica that was behind has copied some of the missing messages, and still lacks others.
     */
    REPLICA_CATCHING_UP("a replica that was still catching up"),
    /** Every follower has a message that the present leader has acknowledged in this round. */
    REPLICAS_FOLLOW("replicas that had all copied from the present master"),
    /** A queue has unsynced entries for an older file of the log than a busy queue. */
    QUIET_QUEUE("a quiet queue beside a busy one"),
    /** The log ends in the first quarter of a file that was begun in this round. */
    FILE_ROLLED("a commit log file that had just rolled"),
    /** An acknowledged delayed message comes due while the fault is active on the leader. */
    WORK_DUE("delayed messages that came due under the fault"),
    /** The leader is restarted under the fault, and any broker leads next. */
    ELECTION("an election after a restart of the master"),
    /** The leader is restarted under the fault, and is the next to lead. */
    SAME_LEADER("a restarted master that was the master again");

    private final String phrase;

    Precondition(String phrase) {
      this.phrase = phrase;
    }

    /** Returns the state as a noun phrase. */
    public String describe() {
      return phrase;
    }
  }

  /** Events of a run that can start a fault. */
  public enum Event implements Labeled {
    /** The load began. */
    LOAD_STARTED,
    /** The entry of that number is active. */
    ACTIVE,
    /** The entry of that number was healed, and its effect is over. */
    HEALED,
    /** A group elected a leader, for the time of that number since the load began. */
    LEADER_ELECTED;

    /** Returns the spelling in schedule files. */
    @Override
    public String label() {
      return this == ACTIVE ? "in-force" : Labeled.super.label();
    }

    /** Returns whether the event belongs to an entry of the schedule. */
    public boolean ofEntry() {
      return this == ACTIVE || this == HEALED;
    }
  }

  /** Roles of nodes. */
  public enum Role implements Labeled {
    /** A broker that leads its group. */
    LEADER,
    /** A broker that does not. */
    FOLLOWER,
    /** A NameServer. */
    NAMESERVER,
    /** The NameServer whose controller leads. */
    CONTROLLER_LEADER,
    /** A client node. */
    CLIENT,
    /** A proxy. */
    PROXY
  }

  /**
   * A moment of a run, told by what happened before it.
   *
   * @param number the position in the schedule of the entry that it happens to, from 0, or how many
   *     times a leader was elected, from 1
   * @param group the group that elects; null for any
   * @param acknowledgements operations that must have succeeded since the event
   * @param delayMillis time from then to the moment
   * @param inferred whether nobody asked for the event: it came before the fault in a recorded run,
   *     perhaps by chance
   */
  public record Trigger(
      Event event,
      int number,
      @JsonInclude(NON_NULL) @Nullable String group,
      @JsonInclude(NON_DEFAULT) long acknowledgements,
      long delayMillis,
      @JsonInclude(NON_DEFAULT) boolean inferred) {

    /** Makes a moment that was asked for. */
    public Trigger(
        Event event, int number, @Nullable String group, long acknowledgements, long delayMillis) {
      this(event, number, group, acknowledgements, delayMillis, false);
    }

    /** Returns the same moment as one that nobody asked for. */
    public Trigger asInferred() {
      return new Trigger(event, number, group, acknowledgements, delayMillis, true);
    }

    /** Returns whether the moment is the cluster's recovery from another fault. */
    public boolean followsRecovery() {
      return event == Event.HEALED && acknowledgements > 0;
    }

    /** The same moment relative to another entry. */
    public Trigger ofEntry(int other) {
      return new Trigger(event, other, group, acknowledgements, delayMillis, inferred);
    }

    /** Another moment after the same event. */
    public Trigger after(long otherAcknowledgements, long otherDelayMillis) {
      return new Trigger(event, number, group, otherAcknowledgements, otherDelayMillis, inferred);
    }

    /** Describes the event, as the beginning of a sentence. */
    public String describe() {
      String what =
          switch (event) {
            case LOAD_STARTED -> "The start of the load";
            case ACTIVE -> "The start of fault " + number;
            case HEALED -> "The healing of fault " + number;
            case LEADER_ELECTED ->
                "Election %d of a leader%s".formatted(number, group == null ? "" : " of " + group);
          };
      return acknowledgements == 0
          ? what
          : "%s and %d acknowledgements after it".formatted(what, acknowledgements);
    }

    @JsonCreator
    static Trigger read(
        @JsonProperty("event") @Nullable Event event,
        @JsonProperty("number") @Nullable Integer number,
        @JsonProperty("group") @Nullable String group,
        @JsonProperty("acknowledgements") @Nullable Long acknowledgements,
        @JsonProperty("delayMillis") @Nullable Long delayMillis,
        @JsonProperty("inferred") @Nullable Boolean inferred) {
      if (event == null) {
        throw new IllegalArgumentException("A trigger needs an event.");
      }
      return new Trigger(
          event,
          number == null ? (event == Event.LEADER_ELECTED ? 1 : 0) : number,
          group,
          acknowledgements == null ? 0 : acknowledgements,
          delayMillis == null ? 0 : delayMillis,
          Boolean.TRUE.equals(inferred));
    }
  }
}
