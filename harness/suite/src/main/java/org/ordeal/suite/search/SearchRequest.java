package org.ordeal.suite.search;

import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.store.Documents;
import org.ordeal.suite.Shard;
import org.ordeal.suite.draw.TrialSpace.SpaceLimits;
import org.ordeal.suite.policy.PlanContext.BuildName;

/**
 * All that decides the trials of a search. An equal request continues the same search. Immutable.
 *
 * @param baseline null for none
 * @param harness the digest of Ordeal itself, since another release draws other trials
 */
public record SearchRequest(
    BuildName build,
    @Nullable BuildName baseline,
    long seed,
    SpaceLimits limits,
    Shard shard,
    String harness) {

  /** Returns the name of its directory. */
  public String id() {
    List<Object> parts =
        List.of(
            build,
            baseline == null ? "" : baseline,
            seed,
            limits.topologies(),
            new TreeMap<>(limits.properties()),
            shard,
            harness);
    return Documents.digest(parts.toString()).substring(0, 12);
  }
}
