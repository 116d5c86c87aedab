package org.ordeal.checks.delivery;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.LogOperations;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op.ScanOp;
import org.ordeal.history.typed.Sighting;

/**
 * {@code tags}: a message that a replica serves also reaches the consumer of its tag there. The
 * final read of every workload notes those that do not ({@link LogOperations#SKIPPED_BY_TAG}).
 * Nothing is guaranteed of a message whose send was not acknowledged.
 */
public final class TagCheck extends DescribedCheck {

  public TagCheck() {
    super("tags", "The consumer of a tag gets every acknowledged message that has the tag.");
  }

  @Override
  public CheckResult judge(History history, CheckBudget budget) {
    AnomalyCollector anomalies = new AnomalyCollector(history);
    Set<IndexedMessage> skipped = new HashSet<>();
    for (Sighting seen : history.ok(ScanOp.class).flatMap(ScanOp::skippedByTag).toList()) {
      IndexedMessage message = seen.message();
      Operation acknowledgement = history.acknowledgement(message);
      // A workload may store messages that it does not record as sends.
      if (skipped.add(message) && (acknowledgement != null || history.send(message) == null)) {
        anomalies.add(
            AnomalyKind.SKIPPED_BY_TAG,
            seen.key(),
            "%s serves the message %s of %s, but not to the consumer of its tag."
                .formatted(seen.node(), message, seen.key()),
            AnomalyDetails.of(message.value()).node(seen.node()).offset(seen.offset()),
            acknowledgement,
            seen.witness());
        anomalies.end(acknowledgement, ObligationStatus.violated(AnomalyKind.SKIPPED_BY_TAG));
      }
    }
    return anomalies.result(
        name(), null, "No acknowledged message was skipped.", skipped.size(), Map.of());
  }
}
