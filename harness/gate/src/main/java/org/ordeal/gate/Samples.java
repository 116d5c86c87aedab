package org.ordeal.gate;

import com.google.common.math.Quantiles;
import java.util.List;

/**
 * The amounts of one symptom in the tries of one kind and build. Immutable.
 *
 * @param amounts in the order of the tries; 0 for a try without the symptom
 */
public record Samples(List<Long> amounts) {

  static final Samples NONE = new Samples(List.of());

  /** Amounts up to this one do not differ in size. */
  static final long SMALL = 5;

  private static final int LARGER_FACTOR = 3;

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

  long largest() {
    return amounts.stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /** Returns whether an amount is clearly above another. Every amount is clearly above 0. */
  static boolean exceeds(long amount, long other) {
    return amount > (other == 0 ? 0 : Math.max(SMALL, LARGER_FACTOR * other));
  }
}
