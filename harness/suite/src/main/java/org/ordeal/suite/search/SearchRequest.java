package org.ordeal.suite.search;

import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.store.Documents;
import org.ordeal.suite.Shard;
import org.ordeal.suite.draw.TrialSpace.SpaceLimits;
import org.ordeal.suite.trial.BuildName;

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

  public SearchRequest of(Shard other) {
    return new SearchRequest(build, baseline, seed, limits, other, harness);
  }

  /** Returns the name of its directory. */
  public String id() {
    return shard.of() == 1
        ? commonId()
        : "%s-%d-of-%d".formatted(commonId(), shard.number(), shard.of());
  }

  /**
   * Returns a name that the shards of one command share, wherever each machine keeps the builds.
   */
  String commonId() {
    List<Object> parts =
        List.of(
            build.digest(),
            baseline == null ? "" : baseline.digest(),
            seed,
            limits.topologies(),
            new TreeMap<>(limits.properties()),
            shard.of(),
            harness);
    return Documents.digest(parts.toString()).substring(0, 12);
  }
}
