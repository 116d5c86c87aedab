package org.ordeal.gate;

import java.util.List;
import java.util.Set;

/**
 * One row of a policy: a guarantee under one fault. Immutable.
 *
 * @param kinds the ids of all kinds whose symptoms under this fault belong to the row
 * @param quotas all must be met; none if the user did not ask for the rule, so that the row only
 *     shows stored failures
 * @param keepsMessages whether it is broken by a loss that the settings permit
 */
public record Demand(
    String rule, String fault, Set<String> kinds, List<Quota> quotas, boolean keepsMessages) {

  public Demand {
    kinds = Set.copyOf(kinds);
    quotas = List.copyOf(quotas);
  }
}
