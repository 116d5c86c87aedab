package org.ordeal.gate;

import java.util.List;

/**
 * The state of the {@link BuildComparison} of one symptom in one kind of try. Immutable.
 *
 * @param next the tries to make; none if the symptom is decided, or no try can decide it
 */
public record SymptomComparison(
    Attribution attribution, Samples candidate, Samples baseline, List<TryRequest> next) {

  public SymptomComparison {
    next = List.copyOf(next);
  }
}
