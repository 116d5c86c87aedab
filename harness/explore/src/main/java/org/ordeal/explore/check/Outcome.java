package org.ordeal.explore.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ordeal.history.Obligations;

/**
 * The result of recovering one image. Immutable.
 *
 * @param findings at most one of each symptom that is permitted, and one that is not
 * @param obligations how the acknowledgements before the crash ended
 */
public record Outcome(List<Finding> findings, Obligations obligations) {

  /**
   * One symptom of one image.
   *
   * @param permitted whether the broker promised no better
   * @param example the first case, as a sentence
   * @param acknowledged the point of the record at which the example was acknowledged; -1 for none
   */
  public record Finding(Symptom symptom, boolean permitted, String example, int acknowledged) {
    /** Returns whether both have the same symptom and the same standing. */
    public boolean resembles(Finding other) {
      return symptom == other.symptom && permitted == other.permitted;
    }
  }

  public Outcome {
    findings = List.copyOf(findings);
  }

  /** Returns the outcome of a broker that could not be asked. */
  public static Outcome failure(Symptom symptom, String example) {
    return new Outcome(List.of(new Finding(symptom, false, example, -1)), Obligations.NONE);
  }

  /** Returns its finding that resembles another one. */
  public Optional<Finding> like(Finding other) {
    return findings.stream().filter(other::resembles).findFirst();
  }

  /** Returns whether it has no finding but permitted ones. */
  public boolean sound() {
    return findings.stream().allMatch(Finding::permitted);
  }

  /**
   * Returns the symptoms of a broker without a crash that only mean that it lacks a feature: it
   * takes timers or half messages for plain ones, or finds no message at all by its key.
   */
  public Set<Symptom> lackingFeatures() {
    boolean noKeys =
        obligations
                .only(count -> count.kind() == Obligations.Kind.SEND)
                .count(Obligations.State.MET)
            == 0;
    return findings.stream()
        .map(Finding::symptom)
        .filter(
            symptom ->
                symptom == Symptom.TIMER_EARLY
                    || symptom == Symptom.HALF_EXPOSED
                    || (symptom == Symptom.NOT_FOUND_BY_KEY && noKeys))
        .collect(Collectors.toSet());
  }
}
