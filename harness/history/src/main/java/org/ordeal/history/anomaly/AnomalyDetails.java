package org.ordeal.history.anomaly;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.holds.Awaited;
import org.ordeal.history.holds.RequestKind;
import org.ordeal.history.text.Labeled;

/**
 * The fields of an anomaly. Each has an accessor, which returns null if the check did not set the
 * field, and a method of the same name that returns a copy with the field set. Immutable.
 *
 * @param data all fields as plain data, as {@code results.json} stores them and reports show them
 */
public record AnomalyDetails(@JsonValue Map<String, Object> data) {

  /** Details without any field. */
  public static final AnomalyDetails NONE = new AnomalyDetails(Map.of());

  /** Prefix of the value that a client records for a message of another queue. */
  public static final String MISPLACED = "misplaced:";

  /** Prefix of the value that a client records for a damaged message. */
  public static final String CORRUPT = "corrupt:";

  /** Separates the id from the damaged parts in the value that a client records for a message. */
  public static final String DIFFERS_IN = " differs in ";

  /** The step in the life of a message at which the anomaly occurred. */
  public enum DeliveryStage implements Labeled {
    /** The broker holds the message until its delay is over. */
    TIMER,
    /** The message is in its queue, and the group has not received it yet. */
    FIRST_DELIVERY,
    /** The group received the message and has not finished it. */
    RETRY,
    /** The broker moves the message to the dead-letter queue. */
    DEAD_LETTER,
    /** A reset of the group's offsets went back before the message. */
    REPLAY,
    /** A producer has committed a half message whose send got no answer. */
    UNACKNOWLEDGED_HALF
  }

  /** The state that the check found, where one kind of anomaly has several. */
  public enum ObservedState implements Labeled {
    /** The node has nothing in the place of the message or setting. */
    ABSENT,
    /** The node has nothing in a place where it has served the message at another time. */
    ONCE_SERVED,
    /** The node has something else in that place. */
    DIFFERENT,
    /** No queue has the message, but a commit log still does. */
    ONLY_IN_LOG,
    /** The node's queue ends before that of another replica. */
    SHORT_QUEUE,
    /** The node's queue begins after that of another replica. */
    LATE_QUEUE,
    /** The node's syncs were failing. */
    SYNC_FAILED,
    /** The node's process ended, and no fault had ended it. */
    PROCESS_ENDED,
    /** An answer was out of date, and lacked nothing that its node had to serve as a master. */
    STALE,
    /** A master lacked what it had to serve, and only followers had served that. */
    BEHIND_FOLLOWER,
    /** An offset went with the process or the role of its master, and was never seen on a disk. */
    UNSTORED,
    /** The progress of an idle cluster did not reach a replica, or did not survive a restart. */
    IDLE_PROGRESS,
    /** One process of one master granted a lock to both owners. */
    SAME_MASTER,
    /** The previous message was delivered, but not finished yet. */
    UNFINISHED
  }

  /** The kind of broker metadata that the anomaly concerns. */
  public enum MetadataKind implements Labeled {
    TOPIC("topic/", "the topic "),
    GROUP("group/", "the group "),
    GROUP_OFFSET("the offset of the group "),
    QUEUE_END("the end of ");

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> prefixes;

    MetadataKind(String... prefixes) {
      this.prefixes = List.of(prefixes);
    }

    /** Returns the key of an item in an {@code idle-state}. It is part of the history's format. */
    public String key(String name) {
      return prefixes.get(prefixes.size() - 1) + name;
    }

    /** Decodes a key of an {@code idle-state}, or a name of a {@code create}; null if neither. */
    public static @Nullable MetadataKind of(String key) {
      return Arrays.stream(values())
          .filter(kind -> kind.prefixes.stream().anyMatch(key::startsWith))
          .findAny()
          .orElse(null);
    }
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public AnomalyDetails {
    data = Map.copyOf(data);
  }

  /** Returns the details of an anomaly of one message, given by its value in the history. */
  public static AnomalyDetails of(Object message) {
    return NONE.with("value", message);
  }

  /** Returns the value of the message; for metadata, the name of the topic or group. */
  public @Nullable String message() {
    return text("value");
  }

  /** Returns the value of the message that was served where another one, or none, belongs. */
  public @Nullable String otherMessage() {
    return text("otherValue");
  }

  public AnomalyDetails otherMessage(Object value) {
    return with("otherValue", value);
  }

  /** Returns whether one of the two messages says that it belongs to another queue. */
  public boolean misplaced() {
    return Stream.of(message(), otherMessage())
        .anyMatch(id -> id != null && id.startsWith(MISPLACED));
  }

  /** Returns the value with which the message was sent, even if it was read damaged. */
  public @Nullable String sentMessage() {
    String read = message();
    return read != null && read.startsWith(CORRUPT)
        ? read.substring(CORRUPT.length()).split(DIFFERS_IN, 2)[0]
        : read;
  }

  /**
   * Returns the parts in which the message, or else the one that was served in its place, differs
   * from what was sent; empty if none is known.
   */
  public List<String> damagedParts() {
    String damaged = String.valueOf(message()).contains(DIFFERS_IN) ? message() : otherMessage();
    String[] idAndParts = String.valueOf(damaged).split(DIFFERS_IN, 2);
    return idAndParts.length < 2 ? List.of() : List.of(idAndParts[1].split(", "));
  }

  /** Returns the offset in the anomaly's queue. */
  public @Nullable Long offset() {
    return number("offset");
  }

  public AnomalyDetails offset(long offset) {
    return with("offset", offset);
  }

  /** Returns the node that showed the anomaly. */
  public @Nullable String node() {
    return text("node");
  }

  public AnomalyDetails node(@Nullable String node) {
    return with("node", node);
  }

  /** Returns the name of the consumer group. */
  public @Nullable String group() {
    return text("group");
  }

  public AnomalyDetails group(String group) {
    return with("group", group);
  }

  /** Returns whether the consumer group is of a kind, which is a {@code ConsumerKind}. */
  public boolean isConsumer(Labeled kind) {
    return kind.label().equals(text("consumer"));
  }

  public @Nullable DeliveryStage stage() {
    return Labeled.find(DeliveryStage.values(), text("stage")).orElse(null);
  }

  public AnomalyDetails stage(DeliveryStage stage) {
    return with("stage", stage);
  }

  public @Nullable ObservedState observed() {
    return Labeled.find(ObservedState.values(), text("observed")).orElse(null);
  }

  public AnomalyDetails observed(ObservedState state) {
    return with("observed", state);
  }

  public @Nullable DamageKind damage() {
    return Labeled.find(DamageKind.values(), text("damage")).orElse(null);
  }

  /**
   * Returns the number of messages that damage to a queue of a store keeps from consumers; 1 for
   * any other anomaly. Moved messages are served, and one missing entry moves all later ones.
   */
  public long occurrences() {
    Long messages = number("messages");
    return messages == null || damage() == DamageKind.MOVED_MESSAGE ? 1 : messages;
  }

  /** Returns the position in the commit log of the first damaged message of a queue. */
  public @Nullable Long logPosition() {
    return number("logPosition");
  }

  public @Nullable MetadataKind metadata() {
    return Labeled.find(MetadataKind.values(), text("metadata")).orElse(null);
  }

  public AnomalyDetails metadata(@Nullable MetadataKind kind) {
    return with("metadata", kind);
  }

  /** Returns how long before its due time the message was seen, in milliseconds. */
  public @Nullable Long earlyMillis() {
    return number("earlyMillis");
  }

  public AnomalyDetails earlyMillis(long millis) {
    return with("earlyMillis", millis);
  }

  /** Returns since when the affected state existed, in nanoseconds since the start of the run. */
  public @Nullable Long sinceNanos() {
    return number("sinceNanos");
  }

  public AnomalyDetails since(long nanos) {
    return with("sinceNanos", nanos);
  }

  /** Returns when the affected state was last seen intact, if a check has recorded that. */
  public @Nullable Long intactNanos() {
    return number("intactNanos");
  }

  /** Returns by when the harm was done, if that is not the time of the last witness. */
  public @Nullable Long untilNanos() {
    return number("untilNanos");
  }

  public AnomalyDetails until(long nanos) {
    return with("untilNanos", nanos);
  }

  /** Returns the copy without which a request was acknowledged. */
  public @Nullable Awaited awaited() {
    return Labeled.find(Awaited.values(), text("awaited")).orElse(null);
  }

  /** Returns the kind of that request. */
  public @Nullable RequestKind request() {
    return Labeled.find(RequestKind.values(), text("request")).orElse(null);
  }

  /** Sets the request, the copy that was held, and for how long. */
  public AnomalyDetails held(RequestKind request, Awaited copy, long millis) {
    return with("request", request).with("awaited", copy).with("heldMillis", millis);
  }

  /** Returns the exit code of a broker that ended. */
  public @Nullable Long exitCode() {
    return number("exitCode");
  }

  /** Returns the first error in the log of a broker that ended. */
  public @Nullable String logLine() {
    return text("logLine");
  }

  /** Sets the exit code and the log line. */
  public AnomalyDetails ended(long exitCode, @Nullable String logLine) {
    return with("exitCode", exitCode).with("logLine", logLine);
  }

  /**
   * Returns a copy with a further fact for readers. A fact that decides anything needs an accessor.
   *
   * @param value plain data or an enum constant; null removes the fact
   */
  public AnomalyDetails with(String name, @Nullable Object value) {
    Map<String, Object> copy = new HashMap<>(data);
    copy.compute(
        name,
        (key, old) ->
            value instanceof Enum<?> constant ? Labeled.spelling(constant.name()) : value);
    return new AnomalyDetails(copy);
  }

  private @Nullable String text(String name) {
    return data.containsKey(name) ? String.valueOf(data.get(name)) : null;
  }

  private @Nullable Long number(String name) {
    return data.get(name) instanceof Number number ? number.longValue() : null;
  }

  /**
   * Returns whether two values that were read are one message, of which either may be a damaged
   * copy.
   */
  public static boolean isSameMessage(String one, String other) {
    return one.equals(other) || Objects.equals(of(one).sentMessage(), of(other).sentMessage());
  }
}
