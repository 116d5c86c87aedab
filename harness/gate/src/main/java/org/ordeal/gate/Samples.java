package org.ordeal.gate;

import com.google.common.math.Quantiles;
import java.util.List;
import java.util.stream.Stream;

/**
 * The amounts of one symptom in the tries of one kind and build. Immutable.
 *
 * @param amounts in the order of the tries; 0 for a try without the symptom
 */
public record Samples(List<Long> amounts) {

  static final Samples NONE = new Samples(List.of());

  public Samples {
    amounts = List.copyOf(amounts);
  }

  /** Returns the amounts in those tries that tell whether the symptom occurs. */
  public static Samples of(List<TryResult> tries, Symptom symptom) {
    return new Samples(
        tries.stream()
            .filter(one -> one.isSampleOf(symptom))
            .map(one -> one.amount(symptom))
            .toList());
  }

  /**
   * Returns the amounts in those tries of a baseline that tell whether it has a candidate's
   * symptom. A try that breaks down where the candidate does not cannot show that it lacks the
   * symptom.
   */
  public static Samples ofBaseline(
      List<TryResult> baseline, List<TryResult> candidate, Symptom symptom) {
    if (!symptom.fault().equals(Symptom.ANY_FAULT)) {
      return of(baseline, symptom);
    }
    List<Symptom> shared =
        candidate.stream()
            .filter(one -> one.amount(symptom) > 0)
            .flatMap(TryResult::breakdowns)
            .toList();
    return of(
        baseline.stream()
            .filter(one -> one.amount(symptom) > 0 || one.breakdowns().allMatch(shared::contains))
            .toList(),
        symptom);
  }

  public int size() {
    return amounts.size();
  }

  /** Returns the number of tries that show the symptom. */
  public int hits() {
    return (int) amounts.stream().filter(amount -> amount > 0).count();
  }

  /** Returns the median amount of the tries that show the symptom; 0 if none does. */
  public double median() {
    return hits() == 0
        ? 0
        : Quantiles.median().compute(amounts.stream().filter(amount -> amount > 0).toList());
  }

  Samples plus(Samples others) {
    return new Samples(Stream.concat(amounts.stream(), others.amounts.stream()).toList());
  }

  /** Returns the same tries, in which only an amount above a limit counts. */
  Samples above(double limit) {
    return new Samples(amounts.stream().map(amount -> amount > limit ? amount : 0).toList());
  }
}
