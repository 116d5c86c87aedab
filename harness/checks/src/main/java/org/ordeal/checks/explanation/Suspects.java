package org.ordeal.checks.explanation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The faults that came at the right time to explain an occurrence of an anomaly. What they really
 * took is for {@link FaultTimeline#explanation}. Not thread-safe.
 */
public record Suspects(BitSet faults, @Nullable String key, List<Disappearance> gone) {

  public Suspects {
    gone = new ArrayList<>(gone);
  }

  /** Returns the suspects of an occurrence that no fault can explain. */
  public static Suspects none() {
    return new Suspects(new BitSet(), null, List.of());
  }

  public boolean isEmpty() {
    return faults.isEmpty();
  }

  /** Keeps the faults that explain another disappearance in the same queue too. */
  public void and(Suspects other) {
    faults.and(other.faults);
    gone.addAll(other.gone);
  }

  /** Returns these and other faults, as suspects for what the others are suspected of. */
  public Suspects or(Suspects others) {
    Suspects both = new Suspects((BitSet) faults.clone(), key, others.gone);
    both.faults.or(others.faults);
    return both;
  }

  /** Returns whether each fault of the others is among these. */
  public boolean include(Suspects others) {
    return others.faults.stream().allMatch(faults::get);
  }
}
