package org.ordeal.verdict.guarantee;

import java.util.Set;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.history.AnomalyKind;

/** The condition under which a row of the {@link Waiver} table waives an anomaly. Immutable. */
sealed interface WaiverCondition {
  /** A window that outlasts every run, in seconds. */
  int FOREVER = 365 * 24 * 3_600;

  /** A disruption was active while the state was at risk, or had ended within the grace period. */
  record Disrupted(Set<Disruption> causes, int graceSeconds, Set<Risk> risks)
      implements WaiverCondition {}

  /** The broker had less than its interval to store the state. */
  record NotYetStored(int intervalSeconds, Risk risk) implements WaiverCondition {}

  /** The risk alone explains the anomaly. */
  record Inherent(Risk risk) implements WaiverCondition {}

  /** The system declares the row's limitation, and every occurrence lies in the window. */
  record Declared(WindowStart start, int seconds, Set<String> checks, Set<AnomalyKind> anomalies)
      implements WaiverCondition {}

  /** The configuration or {@code --require} gives no guarantee against the loss. */
  record Unguaranteed() implements WaiverCondition {}

  /** The event that opens the window of a declared limitation. */
  enum WindowStart {
    /** The start of the run. */
    RUN,
    /** A fault of the queue's broker group or of a controller; the seconds count from its end. */
    BROKER_FAULT,
    /** The acknowledgement of the message that a read misses. */
    ACKNOWLEDGEMENT
  }
}
