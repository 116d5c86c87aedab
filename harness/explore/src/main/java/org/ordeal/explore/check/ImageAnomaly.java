package org.ordeal.explore.check;

import static org.ordeal.history.anomaly.DamageKind.BROKEN_TIMERS;
import static org.ordeal.history.anomaly.DamageKind.HIDDEN_MESSAGE;
import static org.ordeal.history.anomaly.DamageKind.MOVED_MESSAGE;
import static org.ordeal.history.anomaly.DamageKind.REUSED_OFFSET;
import static org.ordeal.history.anomaly.DamageKind.TORN_ENTRY;
import static org.ordeal.history.anomaly.DamageKind.TORN_MESSAGE;
import static org.ordeal.history.anomaly.DamageKind.WRONG_ENTRY;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * The first occurrence of an anomaly in one crash image. Immutable.
 *
 * @param waived whether a waiver covers it
 * @param example the occurrence, as a sentence for people
 * @param acknowledged the point of the record at which its request was acknowledged; -1 for none
 */
public record ImageAnomaly(
    @JsonProperty("symptom") AnomalyKind kind,
    @JsonProperty("permitted") boolean waived,
    String example,
    int acknowledged,
    AnomalyDetails details) {

  /** The anomalies that an image can show, the worst first, each with its effect as a clause. */
  private static final Map<AnomalyKind, String> EFFECTS = new LinkedHashMap<>();

  static {
    EFFECTS.put(AnomalyKind.DOES_NOT_START, "the broker does not start");
    EFFECTS.put(AnomalyKind.HANGS, "the broker hangs");
    EFFECTS.put(AnomalyKind.LOST, "an acknowledged message is lost");
    EFFECTS.put(AnomalyKind.NOT_SERVING, "a new message is not stored and served");
    EFFECTS.put(AnomalyKind.SKIPPED_BY_TAG, "a tag filter skips an acknowledged message");
    EFFECTS.put(AnomalyKind.UNEXPECTED, "a message is served that was not sent like this");
    EFFECTS.put(AnomalyKind.EARLY_DELIVERY, "a delayed message is delivered before its time");
    EFFECTS.put(AnomalyKind.COMMITTED_MISSING, "an acknowledged half message cannot be committed");
    EFFECTS.put(AnomalyKind.UNCOMMITTED_VISIBLE, "an uncommitted half message is delivered");
    EFFECTS.put(AnomalyKind.VANISHED, "a topic is gone whose creation was acknowledged");
    EFFECTS.put(AnomalyKind.GROUP_OFFSET_REGRESSION, "a group's offset is not the committed one");
    EFFECTS.put(AnomalyKind.DAMAGED_STORE, "the recovery leaves damage in the store");
    // Damage to the timer store is the cause of the timers that it stops, so it comes first.
    EFFECTS.put(AnomalyKind.NEVER_DELIVERED, "a delayed or popped message is never delivered");
    EFFECTS.put(AnomalyKind.NOT_FOUND_BY_KEY, "an acknowledged message is not found by its key");
    EFFECTS.put(AnomalyKind.NOT_DURABLE, "a message is acknowledged before it is durable");
    EFFECTS.put(AnomalyKind.STORED_ELSEWHERE, "a message is served that was sent after the crash");
  }

  private static final List<AnomalyKind> WORST_FIRST = List.copyOf(EFFECTS.keySet());

  public ImageAnomaly {
    details = Objects.requireNonNullElse(details, AnomalyDetails.NONE);
  }

  /** Makes a violation that concerns no single acknowledgement. */
  public ImageAnomaly(AnomalyKind kind, String example) {
    this(kind, false, example, -1, AnomalyDetails.NONE);
  }

  /** Returns the effect of an anomaly as a clause, such as {@code the broker hangs}. */
  public static String clause(AnomalyKind kind) {
    return EFFECTS.getOrDefault(kind, kind.id());
  }

  public String clause() {
    return clause(kind);
  }

  /** Returns the number of its occurrences in the image; 1 if they were not counted. */
  public long count() {
    return details.data().get("count") instanceof Number count ? count.longValue() : 1;
  }

  /** Returns the same anomaly with one more occurrence. */
  ImageAnomaly again() {
    return new ImageAnomaly(
        kind, waived, example, acknowledged, details.with("count", count() + 1));
  }

  /** Returns its position among the anomalies of an image; 0 for the worst. */
  public int rank() {
    return WORST_FIRST.indexOf(kind);
  }

  /** Returns whether the broker fails to store or serve plain messages, without a waiver. */
  public boolean breaksPlainMessages() {
    return !waived
        && (rank() <= WORST_FIRST.indexOf(AnomalyKind.UNEXPECTED)
            || kind == AnomalyKind.STORED_ELSEWHERE);
  }

  /**
   * Returns whether this violation may be another view of a violation in the same image. A message
   * that is not served leaves something else in its place, which a consumer and the check of the
   * store both see. Timers stop at a damaged slot, queue entry or message.
   */
  boolean mayFollowFrom(ImageAnomaly cause) {
    boolean unserved = cause.kind == AnomalyKind.LOST || cause.kind == AnomalyKind.NOT_SERVING;
    var ofQueues = EnumSet.of(WRONG_ENTRY, HIDDEN_MESSAGE, MOVED_MESSAGE, REUSED_OFFSET);
    var ofTimers = EnumSet.of(BROKEN_TIMERS, WRONG_ENTRY, TORN_ENTRY, TORN_MESSAGE);
    return !cause.waived
        && ((unserved && (kind == AnomalyKind.UNEXPECTED || ofQueues.contains(details.damage())))
            || (kind == AnomalyKind.NEVER_DELIVERED && ofTimers.contains(cause.details.damage())));
  }

  /** Returns whether both are of one kind, damage the same parts, and both or neither is waived. */
  public boolean resembles(ImageAnomaly other) {
    return kind == other.kind
        && waived == other.waived
        && details.damage() == other.details.damage()
        && details.damagedParts().equals(other.details.damagedParts());
  }

  /** Returns one line for the console. */
  public String describe() {
    return "%s: %s. %s".formatted(waived ? "waived" : "violated", clause(), example);
  }
}
