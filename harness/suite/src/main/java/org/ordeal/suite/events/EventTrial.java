package org.ordeal.suite.events;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.suite.events.EventResult.EventStatus;

/**
 * One event on one variant of a comparison. Immutable.
 *
 * @param round the results of its part of a run; null if it could not be tried
 * @param directory of that run
 */
record EventTrial(
    String variant,
    boolean simulated,
    EventResult result,
    @Nullable Results round,
    @Nullable Path directory) {

  /** Returns whether the event happened and was judged, so that its losses count. */
  boolean counts() {
    return result.outcome().verdict != Verdict.UNKNOWN
        && result.outcome() != EventStatus.FAILED_UNTESTED;
  }
}
