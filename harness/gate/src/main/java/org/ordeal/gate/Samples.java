package org.ordeal.gate;

import com.google.common.math.Quantiles;
import java.util.List;
import java.util.function.Predicate;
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
   * symptom. A try that ends early proves no absence, unless the candidate ends in the same way.
   */
  public static Samples ofBaseline(
      List<TryResult> baseline, List<TryResult> candidate, Symptom symptom) {
    boolean drawn = symptom.fault().equals(Symptom.ANY_FAULT);
    return of(drawn ? comparable(baseline, candidate, symptom) : baseline, symptom);
  }

  /** Leaves out the drawn tries that break down unlike the candidate's, and lack its symptom. */
  static List<TryResult> comparable(
      List<TryResult> baseline, List<TryResult> candidate, Symptom symptom) {
    Predicate<Symptom> shared =
        end -> candidate.stream().allMatch(one -> one.amount(symptom) == 0 || one.amount(end) > 0);
    return baseline.stream()
        .filter(one -> one.breakdowns().allMatch(shared) || one.amount(symptom) > 0)
        .toList();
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
