package org.ordeal.findings;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.anomaly.AnomalyDetails.MetadataKind;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.holds.Awaited;
import org.ordeal.history.messaging.Subscription.ConsumerKind;

/**
 * Conditions on the fields of one anomaly; see {@link AnomalyDetails}. A condition that is null
 * always holds, and a field that the anomaly lacks satisfies no other. Immutable.
 *
 * @param consumer the kind of the consumer group
 * @param damaged the message is damaged, and the name of each damaged part matches this pattern
 * @param maxEarlyMillis the message was seen at most this long before it was due
 * @param log is found in the first error that the broker logged
 */
public record AnomalyMatch(
    @Nullable AnomalyKind anomaly,
    @Nullable DeliveryStage stage,
    @Nullable ObservedState observed,
    @Nullable MetadataKind metadata,
    @Nullable DamageKind store,
    @Nullable Awaited awaited,
    @Nullable ConsumerKind consumer,
    @Nullable Boolean misplaced,
    @Nullable Pattern damaged,
    @Nullable Long maxEarlyMillis,
    @Nullable Long offset,
    @Nullable Long exitCode,
    @Nullable Pattern log) {

  boolean matches(AnomalyKind kind, AnomalyDetails fields) {

    return is(anomaly, kind)
        && is(stage, fields.stage())
        && is(observed, fields.observed())
        && is(metadata, fields.metadata())
        && is(store, fields.damage())
        && is(awaited, fields.awaited())
        && is(misplaced, fields.misplaced())
        && is(offset, fields.offset())
        && is(exitCode, fields.exitCode())
        && meetsBounds(fields);
  }

  private static <T> boolean is(@Nullable T wanted, @Nullable T found) {
    return wanted == null || wanted.equals(found);
  }

  private boolean meetsBounds(AnomalyDetails fields) {
    Long early = fields.earlyMillis();
    List<String> parts = fields.damagedParts();
    return (consumer == null || fields.isConsumer(consumer))
        && (damaged == null
            || (!parts.isEmpty() && parts.stream().allMatch(damaged.asMatchPredicate())))
        && (maxEarlyMillis == null || (early != null && early <= maxEarlyMillis))
        && (log == null || (fields.logLine() != null && log.matcher(fields.logLine()).find()));
  }
}
