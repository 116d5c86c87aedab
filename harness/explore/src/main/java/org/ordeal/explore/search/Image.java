package org.ordeal.explore.search;

import java.util.List;
import org.ordeal.explore.check.Moment;
import org.ordeal.explore.check.Outcome.Finding;
import org.ordeal.explore.recovery.Recoverer;
import org.ordeal.explore.results.FailureGroup;

/** A store that a power loss could leave. Immutable. */
public interface Image extends Recoverer.Store {

  /**
   * A write that the image lacks, with all that depend on it.
   *
   * @param write its number among the unsynced writes
   * @param kind a noun phrase that equal causes share, such as {@code a page of a queue}
   */
  record Loss(int write, boolean torn, boolean metadata, String kind) {}

  Moment moment();

  List<Loss> losses();

  /** Returns the same store, with the writes that depend on its losses as losses of their own. */
  Image expanded();

  /** Returns the image of the same crash that has only some of these losses. */
  Image with(List<Loss> losses);

  /** Tells how the crash led to a finding. */
  FailureGroup.Story story(Finding finding);
}
