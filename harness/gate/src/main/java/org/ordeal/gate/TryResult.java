package org.ordeal.gate;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.history.text.Labeled;

/**
 * All that the gate knows of one try: one cluster, one exploration of crash images, or one
 * comparison of answers. Immutable.
 *
 * @param problem a sentence on a try that is not complete; otherwise empty
 * @param history the checksum of the history of a simulated try; otherwise empty
 */
public record TryResult(
    TryId id,
    TryState state,
    String problem,
    String history,
    List<FaultTrials> faults,
    List<Occurrence> occurrences) {

  /**
   * The identity of a try.
   *
   * @param kind the id of its {@link TrialKind}
   * @param cluster its topology and flush mode
   * @param number among the tries of its kind and build, from 0; -1 if the gate did not plan it
   * @param startedAt in ISO 8601
   * @param directory of its evidence
   */
  public record TryId(
      String kind, String cluster, int number, long seed, String startedAt, String directory) {

    public TryId in(Path other) {
      return new TryId(kind, cluster, number, seed, startedAt, other.toString());
    }

    public Instant start() {
      return Instant.parse(startedAt);
    }
  }

  /**
   * The end of a try. Symptoms count in every state, but only a complete try shows their absence.
   */
  public enum TryState implements Labeled {
    COMPLETE,
    /** The harness did not test what it had planned. Only a few such tries are repeated. */
    SPOILED,
    /** The user or a failure of the machine ended it. */
    ABORTED,
    /** Its evidence is missing, cut, changed or unreadable. No other try replaces it. */
    DAMAGED
  }

  /** Marks the history of a try that another release of Ordeal has simulated. */
  private static final String OF_OTHER_RELEASE = "of another release: ";

  public TryResult {
    faults = List.copyOf(faults);
    occurrences = List.copyOf(occurrences);
  }

  /** Returns a try that shows nothing. */
  public static TryResult empty(TryId id, TryState state, String problem) {
    return new TryResult(id, state, problem, "", List.of(), List.of());
  }

  public TryResult with(TryId other) {
    return new TryResult(other, state, problem, history, faults, occurrences);
  }

  /** Returns the try as one of another release of Ordeal, whose seeds give other histories. */
  public TryResult ofOtherRelease() {
    String marked = history.isEmpty() ? "" : OF_OTHER_RELEASE + history;
    return new TryResult(id, state, problem, marked, faults, occurrences);
  }

  /** Returns whether its seed must give its history again. Only a ledger tells the release. */
  boolean isReplayable() {
    return id.number >= 0 && !history.isEmpty() && !history.startsWith(OF_OTHER_RELEASE);
  }

  /** Returns the try without what it has learnt of another baseline than this one. */
  public TryResult against(String baselineDigest) {
    List<Occurrence> own = occurrences.stream().map(one -> one.against(baselineDigest)).toList();
    return new TryResult(id, state, problem, history, faults, own);
  }

  /** Returns the amount of a symptom; 0 if the try does not show it. */
  public long amount(Symptom symptom) {
    return occurrences.stream()
        .filter(one -> one.symptom().equals(symptom))
        .mapToLong(Occurrence::amount)
        .sum();
  }

  /** Returns the number of messages that it lost as its settings permit. */
  public long permittedLosses() {
    return occurrences.stream()
        .filter(one -> one.symptom().harm() == Harm.PERMITTED_LOSS)
        .mapToLong(Occurrence::amount)
        .sum();
  }

  /**
   * Returns whether the try tells if its build has a symptom of another try. A try that breaks down
   * proves no absence, unless the other try breaks down in the same way.
   */
  boolean tests(Symptom symptom, TryResult other) {
    return amount(symptom) > 0
        || (isSampleOf(symptom)
            && occurrences.stream()
                .map(Occurrence::symptom)
                .filter(Symptom::isBreakdown)
                .allMatch(end -> other.amount(end) > 0));
  }

  /** Returns whether the try tells if a symptom occurs. */
  boolean isSampleOf(Symptom symptom) {
    return amount(symptom) > 0
        || (state == TryState.COMPLETE
            && (symptom.fault().equals(Symptom.NO_FAULT)
                || trialsOf(symptom.fault()).findAny().isPresent()));
  }

  /** Returns its trials of a fault; none unless the try is complete. */
  public Stream<FaultTrials> trialsOf(String fault) {
    return faults.stream()
        .filter(one -> state == TryState.COMPLETE && one.count() > 0 && one.fault().equals(fault));
  }
}
