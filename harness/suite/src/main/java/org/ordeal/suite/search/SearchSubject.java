package org.ordeal.suite.search;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.suite.draw.TrialSpace;
import org.ordeal.suite.policy.PlanContext.BuildName;

/**
 * {@code subject.json}: what the searches of several machines must share to be merged. Immutable.
 *
 * @param build its digest
 * @param baseline its digest; null for none
 * @param changedSwitches those that changed code reads, by name
 */
public record SearchSubject(String build, @Nullable String baseline, List<String> changedSwitches) {
  static final String FILE = "subject.json";

  public SearchSubject {
    changedSwitches = List.copyOf(changedSwitches);
  }

  public static SearchSubject of(SearchRequest request, TrialSpace space) {
    BuildName baseline = request.baseline();
    return new SearchSubject(
        request.build().digest(),
        baseline == null ? null : baseline.digest(),
        space.unsetSwitches(Set.of()));
  }

  boolean hasBuildsOf(SearchSubject other) {
    return build.equals(other.build) && Objects.equals(baseline, other.baseline);
  }
}
