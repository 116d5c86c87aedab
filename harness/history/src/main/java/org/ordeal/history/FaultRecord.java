package org.ordeal.history;

import static org.ordeal.history.FaultTraits.Trait.REBOOTS_WHEN_HEALED;
import static org.ordeal.history.FaultTraits.Trait.ROLLS_BACK_FILES;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.text.Labeled;

/**
 * One fault that was injected, and the evidence that it took.
 *
 * @param fault name, such as {@code partition}
 * @param traits what the fault declared that it can do
 * @param target what was asked for
 * @param nodes the nodes that it hit
 * @param attributes the fault's own settings (latency in ms, rate in KB/s); plain data
 * @param startNanos when injection began, in nanoseconds since the start of the run
 * @param endNanos when healing was complete, or null where it never was
 * @param tookEffect whether the evidence shows that the fault was active
 * @param evidence what was seen, one sentence each, with its time
 * @param preconditions for each state that the schedule asks for, whether it was seen
 */
public record FaultRecord(
    String fault,
    FaultTraits traits,
    @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
        FaultTarget target,
    List<String> nodes,
    Map<String, Object> attributes,
    long startNanos,
    @Nullable Long endNanos,
    @JsonProperty("took") boolean tookEffect,
    List<Evidence> evidence,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<Precondition, Boolean> preconditions) {

  public FaultRecord {
    preconditions = Map.copyOf(Objects.requireNonNullElse(preconditions, Map.of()));
    nodes = List.copyOf(nodes);
    attributes = Map.copyOf(attributes);
    evidence = List.copyOf(evidence);
    Objects.requireNonNull(traits, "a fault has no traits");
  }

  /**
   * Returns the preconditions that were seen, or those that were asked for and not seen, in order.
   */
  public List<Precondition> preconditions(boolean seen) {
    return preconditions.entrySet().stream()
        .filter(one -> one.getValue() == seen)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** Returns the observations of a fact, in order of time. */
  public List<Evidence> seen(Fact fact) {
    return evidence.stream().filter(one -> one.fact == fact).toList();
  }

  /** Finds the record of a fault of a history: at its number, or else the first of its name. */
  public static Optional<FaultRecord> find(List<FaultRecord> faults, String fault, int number) {
    if (number >= 0 && number < faults.size() && faults.get(number).fault().equals(fault)) {
      return Optional.of(faults.get(number));
    }
    return faults.stream().filter(record -> record.fault().equals(fault)).findFirst();
  }

  /** Returns the end of the fault; {@link Long#MAX_VALUE} if it was never healed. */
  public long lastNanos() {
    return endNanos == null ? Long.MAX_VALUE : endNanos;
  }

  /** Returns when it took effect. Nodes that it kills acknowledge until they are dead. */
  public long effectNanos() {
    List<Evidence> ends = seen(Fact.ENDED);
    return ends.isEmpty() || traits.has(REBOOTS_WHEN_HEALED, ROLLS_BACK_FILES)
        ? startNanos
        : ends.get(0).timeNanos();
  }

  /**
   * Returns when Ordeal began to heal it; its nodes may take long to return after that. Returns
   * {@link #lastNanos} where that was not recorded.
   */
  public long healingNanos() {
    return seen(Fact.HEALING).stream().mapToLong(Evidence::timeNanos).min().orElse(lastNanos());
  }

  /**
   * One observation that a fault was, or was no longer, active.
   *
   * @param timeNanos nanoseconds since the start of the run
   * @param node node or link (written {@code n0->n1}) that was observed
   * @param observation one sentence
   * @param fact what the verdict takes from it; null where the sentence is all
   */
  public record Evidence(long timeNanos, String node, String observation, @Nullable Fact fact) {

    /** Makes an observation without a fact. */
    public Evidence(long timeNanos, String node, String observation) {
      this(timeNanos, node, observation, null);
    }
  }

  /** Facts on which a verdict rests. */
  public enum Fact implements Labeled {
    /** The node's process was killed, and its end has been awaited. */
    ENDED,
    /** Links were cut; the observation is a clause, such as "separated n0 from n1 and n2". */
    CUT,
    /** While the fault is active, nothing passes on the link, which is written {@code n0->n1}. */
    LINK_HELD,
    /** While the fault is active, no sync makes anything in the node's commit log durable. */
    SYNCS_HELD,
    /** While the fault is active, the node is frozen or down. */
    NODE_HELD,
    /** The controller had every broker in its group's SyncStateSet, before and after the hold. */
    ALL_IN_SYNC,
    /** The node's disk lost unsynced data or names. */
    DROPPED_UNSYNCED,
    /** The node's disk lost power, and nothing else. */
    DROPPED_NOTHING,
    /**
     * Syncs failed, reported it once and dropped what they should have written. Later syncs succeed
     * without it: whoever acknowledges the data then has done so after a failed sync.
     */
    DROPPED_BY_FAILED_SYNC,
    /**
     * A store to a memory map succeeded although the disk was full. A local disk answers it with
     * SIGBUS, so that what became of the data says nothing of the system.
     */
    MAPPED_WRITE_ON_FULL_DISK,
    /**
     * The harness's own machine refused what a broker's disk had taken, such as for want of room.
     */
    HOST_REFUSED,
    /** Ordeal began to heal the fault. The time before is its own choice, the time after is not. */
    HEALING
  }

  /**
   * Returns whether it can have done harm: it took effect, or it missed its aim but was seen to end
   * a process. Only the former proves anything.
   */
  public boolean acted() {
    return tookEffect || !seen(Fact.ENDED).isEmpty();
  }

  /** Returns whether both faults were in force at one instant, their ends included. */
  public boolean overlaps(FaultRecord other) {
    return startNanos <= other.lastNanos() && other.startNanos <= lastNanos();
  }
}
