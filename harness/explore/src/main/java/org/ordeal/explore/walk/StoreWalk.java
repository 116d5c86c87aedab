package org.ordeal.explore.walk;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.history.text.Labeled;

/**
 * All that decides the outcome of a walk, but for the build. Immutable.
 *
 * @param properties of the broker whose store it is
 */
public record StoreWalk(Map<String, String> properties, List<WalkStep> steps, WalkDemand demand) {
  /** The part of the model that a walk checks. It ends at the first difference. */
  public enum WalkDemand implements Labeled {
    /** The store starts, takes sends, and serves each message that no step has removed. */
    MESSAGES,
    /** It also gives out offsets without a gap, serves nothing else, and finds keys. */
    EVERYTHING
  }

  public StoreWalk {
    properties = Collections.unmodifiableMap(new TreeMap<>(properties));
    steps = List.copyOf(steps);
  }

  public StoreWalk with(Map<String, String> others) {
    return new StoreWalk(others, steps, demand);
  }

  public StoreWalk with(List<WalkStep> others) {
    return new StoreWalk(properties, others, demand);
  }
}
