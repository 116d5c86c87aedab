package org.ordeal.history;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.history.text.Labeled;
import org.ordeal.history.text.Plurals;

/**
 * Numbers of obligations, by kind and by how they ended. Every acknowledgement in a history opens
 * one obligation, or two with {@link Category#SYNCED_SEND}, as does each pair of a message and a
 * subscribed group. Each ends in one state. Immutable.
 *
 * @param counts in order of kind, state and reason; equal ones are added up, and none is 0
 */
public record Obligations(@JsonValue List<Count> counts) {

  /** No obligation. */
  public static final Obligations NONE = new Obligations(List.of());

  /** The thing that was acknowledged. */
  public enum Category implements Labeled {
    /** Must be whole at its offset on every replica. */
    SEND("message"),
    /** Must be delivered, not before its time. */
    DELAYED_SEND("delayed message"),
    /** Must be decided or asked about, and be visible if and only if it was committed. */
    HALF_MESSAGE("half message"),
    /** A group that has subscribed to a stored message must finish it. */
    DELIVERY("subscribed message"),
    /** A group's offset must not go back behind it. */
    OFFSET_COMMIT("offset commit"),
    /** The queue must not be given to another consumer at the same time. */
    LOCK("lock"),
    /** The topic or group must exist, or be gone, until the next change. */
    NAME_CHANGE("topic or group change"),
    /** A register must have the value until the next write. */
    WRITE("write"),

    /** The second obligation of a message under SYNC_FLUSH: it must be durable already. */
    SYNCED_SEND("guaranteed sync");

    private final String noun;

    Category(String noun) {
      this.noun = noun;
    }

    /** Returns whether the obligation is that of a message. */
    public boolean isMessage() {
      return this == SEND || this == DELAYED_SEND || this == HALF_MESSAGE;
    }

    /** Returns a number of them in words, such as {@code 3 half messages}. */
    public String describe(long count) {
      return Plurals.counted(count, noun);
    }
  }

  /** The end of an obligation, from best to worst. */
  public enum ObligationState implements Labeled {
    /** It was seen to hold. */
    SATISFIED,
    /** It ended by the broker's own rule, or by a later request, before anybody looked. */
    EXPIRED,
    /** Nothing in the history shows whether it held. */
    UNTESTED,
    /** It did not hold, and a named fact waives that. */
    WAIVED,
    /** It was seen not to hold, and nothing waives that. */
    VIOLATED;

    /** Returns the word for people. */
    public String describe() {
      return Labeled.super.label();
    }

    /** Returns the spelling in stored results. */
    @Override
    public String label() {
      return switch (this) {
        case SATISFIED -> "met";
        case VIOLATED -> "broken";
        default -> Labeled.super.label();
      };
    }
  }

  /**
   * Obligations that ended alike.
   *
   * @param reason the anomaly of those that are violated or waived, or why they are untested; may
   *     be empty
   */
  public record Count(Category kind, ObligationState state, String reason, long count) {

    /** Returns another number of obligations that ended like these. */
    public Count times(long number) {
      return new Count(kind, state, reason, number);
    }

    /** Returns as many obligations of this kind that were seen to hold. */
    public Count satisfied() {
      return new Count(kind, ObligationState.SATISFIED, "", count);
    }

    /** Returns whether these are messages that ended by an anomaly of one of some kinds. */
    public boolean areMessages(AnomalyKind... anomalies) {
      return kind.isMessage() && Stream.of(anomalies).map(AnomalyKind::id).anyMatch(reason::equals);
    }

    private String describe() {
      return count + " " + state.describe() + (reason.isEmpty() ? "" : " (" + reason + ")");
    }
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public Obligations {
    counts =
        counts.stream()
            .collect(toMap(one -> one.times(0), Count::count, Long::sum))
            .entrySet()
            .stream()
            .filter(sum -> sum.getValue() > 0)
            .map(sum -> sum.getKey().times(sum.getValue()))
            .sorted(
                Comparator.comparing(Count::kind)
                    .thenComparing(Count::state)
                    .thenComparing(Count::reason))
            .toList();
  }

  /** Returns the number of all obligations. */
  public long opened() {
    return counts.stream().mapToLong(Count::count).sum();
  }

  /** Returns the number of those that ended in a state. */
  public long count(ObligationState state) {
    return only(count -> count.state == state).opened();
  }

  /** Returns the obligations of a run without a verdict, in which none counts as violated. */
  public Obligations withoutVerdict() {
    return new Obligations(
        counts.stream()
            .map(
                one ->
                    one.state == ObligationState.VIOLATED
                        ? new Count(one.kind, ObligationState.UNTESTED, one.reason, one.count)
                        : one)
            .toList());
  }

  /**
   * Returns a line for each kind, such as {@code 412 messages: 400 satisfied, 12 waived (lost)}.
   */
  public List<String> lines() {
    return counts.stream()
        .map(Count::kind)
        .distinct()
        .map(kind -> only(count -> count.kind == kind))
        .map(
            some ->
                some.counts.get(0).kind.describe(some.opened())
                    + some.counts.stream().map(Count::describe).collect(joining(", ", ": ", "")))
        .toList();
  }

  /** Returns some of the obligations. */
  public Obligations only(Predicate<Count> selected) {
    return new Obligations(counts.stream().filter(selected).toList());
  }
}
