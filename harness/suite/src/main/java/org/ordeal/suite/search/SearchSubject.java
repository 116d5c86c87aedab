package org.ordeal.suite.search;

import java.util.List;
import java.util.Set;
import org.ordeal.suite.Shard;
import org.ordeal.suite.draw.TrialSpace;

/**
 * {@code subject.json}: which part of which search a directory has. Immutable.
 *
 * @param search equal for all shards of one command
 * @param changedSwitches those that changed code reads, by name
 * @param finished whether the last call has judged messages, and has ended with every symptom
 *     compared
 */
public record SearchSubject(
    String search, Shard shard, List<String> changedSwitches, boolean finished) {
  static final String FILE = "subject.json";

  public SearchSubject {
    changedSwitches = List.copyOf(changedSwitches);
  }

  public static SearchSubject of(SearchRequest request, TrialSpace space) {
    return new SearchSubject(
        request.commonId(), request.shard(), space.unsetSwitches(Set.of()), false);
  }

  SearchSubject asFinished() {
    return new SearchSubject(search, shard, changedSwitches, true);
  }
}
