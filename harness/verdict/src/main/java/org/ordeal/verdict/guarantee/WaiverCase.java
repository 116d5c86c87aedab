package org.ordeal.verdict.guarantee;

import static org.ordeal.checks.explanation.Disruption.BROKER_FAULT;
import static org.ordeal.checks.explanation.Disruption.BROKER_LOSS;
import static org.ordeal.checks.explanation.Disruption.CLOCK_SKEW;
import static org.ordeal.checks.explanation.Disruption.DATA_LOSS;
import static org.ordeal.checks.explanation.Disruption.DISK_FAILURE;
import static org.ordeal.checks.explanation.Disruption.DISK_LOSS;
import static org.ordeal.checks.explanation.Disruption.ELECTION;
import static org.ordeal.checks.explanation.Disruption.FILE_DAMAGE;
import static org.ordeal.checks.explanation.Disruption.MASTER_LOSS;
import static org.ordeal.checks.explanation.Disruption.UNDECLARED_FAULT;
import static org.ordeal.checks.explanation.Disruption.UNRECOVERED;
import static org.ordeal.history.AnomalyKind.CONSUMED_THEN_LOST;
import static org.ordeal.history.AnomalyKind.DAMAGED_STORE;
import static org.ordeal.history.AnomalyKind.DOUBLE_OWNERSHIP;
import static org.ordeal.history.AnomalyKind.EARLY_DELIVERY;
import static org.ordeal.history.AnomalyKind.FORGOTTEN;
import static org.ordeal.history.AnomalyKind.LOST;
import static org.ordeal.history.AnomalyKind.NOT_FOUND;
import static org.ordeal.history.AnomalyKind.NOT_FOUND_BY_KEY;
import static org.ordeal.history.AnomalyKind.NOT_LINEARIZABLE;
import static org.ordeal.history.AnomalyKind.SKIPPED;
import static org.ordeal.history.AnomalyKind.TRUNCATED;
import static org.ordeal.history.AnomalyKind.UNREADABLE;
import static org.ordeal.history.FaultTraits.Trait.FAILS_SYNCS;
import static org.ordeal.model.configuration.Configuration.RESERVED_HOURS;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LossCause;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.anomaly.AnomalyDetails.MetadataKind;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.verdict.guarantee.Waivers.CauseProof;

/**
 * The conditions of the {@link Waiver} table for one anomaly. Most ask for a disruption between the
 * moment at which the affected state came into being, and the moment at which the anomaly showed.
 *
 * @param proof the disruptions that count
 */
record WaiverCase(Waivers run, String check, Anomaly anomaly, CauseProof proof) {
  boolean meets(Waiver row) {
    return switch (row) {
      case UNGUARANTEED_LOSS -> false; // LossEvidence rules on it.
      case NOTHING_REQUIRED -> run.guarantee().waived() && isMissing();
      case UNGUARANTEED_STATE -> isDroppedState();
      case REBUILT_REPLICA -> isRebuiltQueue();
      case UNORDERED_TIMES ->
          isLookupByTime() && between(0, until(), null, CLOCK_SKEW, UNDECLARED_FAULT);
      case WRONG_CLOCK -> isByWrongClock();
      case FAILING_DISK -> isExitOnBadDisk();
      case LOST_REQUEST -> isLostRequest();
      case STALE_READS -> is(ObservedState.STALE);
      case UNSTORED_OFFSETS -> isUnstoredOffset();
      case LOST_LOCK -> isLostLock();
      case LOST_KEYS -> isLostKey();
    };
  }

  private boolean isMissing() {
    return is(LOST, UNREADABLE, TRUNCATED, CONSUMED_THEN_LOST, FORGOTTEN, DAMAGED_STORE)
        || is(ObservedState.ONLY_IN_LOG)
        || (is(SKIPPED) && details().otherMessage() != null);
  }

  private boolean isDroppedState() {
    boolean synced =
        run.faults().stream().anyMatch(one -> "durable".equals(one.attributes().get("setup")));
    return (is(DOUBLE_OWNERSHIP) && after(queue(), DATA_LOSS) && followsMasterLoss())
        || isInjectedDamage()
        || isForgottenAfter(
            fault -> fault.traits().takes(LossCause.DAMAGED) || (!synced && mayBeUnsynced(fault)));
  }

  /** The fault itself has changed the files, and replicas may have copied them. */
  private boolean isInjectedDamage() {
    return is(DAMAGED_STORE)
        && (after(null, FILE_DAMAGE)
            || (!run.guarantee().keeps()
                && run.faults().stream()
                    .anyMatch(one -> one.acted() && one.traits().has(FAILS_SYNCS))));
  }

  /** A broker writes its files of settings anew while it recovers. */
  private boolean mayBeUnsynced(FaultRecord fault) {
    long recovered = run.timeline.during(UNRECOVERED).last(run.timeline.injectedNanos(fault) - 1);
    return run.timeline.mayBeUnsynced(Math.max(anomaly.sinceNanos(), recovered), fault);
  }

  /** Finds such a loss of data of the node, or of a master from which it may have copied since. */
  private boolean isForgottenAfter(Predicate<FaultRecord> such) {
    Predicate<FaultRecord> reaches =
        fault ->
            fault.nodes().stream()
                .anyMatch(
                    hit ->
                        hit.equals(details().node())
                            || run.timeline.roles().led(hit, fault.startNanos(), Long.MAX_VALUE));
    return is(FORGOTTEN)
        && !run.guarantee().keeps()
        && run.faults().stream()
            .filter(fault -> fault.acted() && fault.traits().destroys())
            .anyMatch(reaches.and(such));
  }

  /** Queues in RocksDB have no write-ahead log, and a run ages its files faster than they flush. */
  private boolean isRebuiltQueue() {
    boolean rocksDb =
        "defaultRocksDB".equals(run.info.configuration().properties().get("storeType"));
    boolean ages = !run.info.spec().cluster().properties().containsKey(RESERVED_HOURS);
    return details().metadata() == MetadataKind.QUEUE_END
        && (after(details().node(), FILE_DAMAGE, DISK_LOSS)
            || (rocksDb && ages && after(details().node(), BROKER_LOSS)));
  }

  private boolean isLookupByTime() {
    return is(NOT_FOUND) && details().message() == null;
  }

  private boolean isByWrongClock() {
    return (is(EARLY_DELIVERY) || details().stage() == DeliveryStage.REPLAY)
        && after(null, CLOCK_SKEW);
  }

  /** Damage may lie unread for any time, but nothing proves it the cause after a recovery. */
  private boolean isExitOnBadDisk() {
    return is(ObservedState.PROCESS_ENDED)
        && (after(details().node(), DISK_FAILURE, DISK_LOSS, FILE_DAMAGE)
            || (proof == CauseProof.UNPROVEN
                && between(0, until(), details().node(), FILE_DAMAGE)));
  }

  private boolean isLostRequest() {
    var stages =
        EnumSet.of(
            DeliveryStage.DEAD_LETTER, DeliveryStage.REPLAY, DeliveryStage.UNACKNOWLEDGED_HALF);
    boolean ofPop = is(DOUBLE_OWNERSHIP) && details().isConsumer(ConsumerKind.ORDERLY_POP);
    // A client that cannot send a message back retries it by itself, and sooner.
    boolean ofRetry = is(EARLY_DELIVERY) && details().stage() == DeliveryStage.RETRY;
    return (ofPop || ofRetry || stages.contains(details().stage())) && after(null, UNRECOVERED);
  }

  /** A register that a fault has set back may first be read after the recovery. */
  private boolean isUnstoredOffset() {
    return (is(ObservedState.UNSTORED) && after(queue(), BROKER_FAULT))
        || (is(NOT_LINEARIZABLE)
            && check.equals(Waivers.OFFSET_REGISTERS)
            && (anomaly.explanation() != null || between(until(), until(), queue(), BROKER_FAULT)))
        || isForgottenAfter(_ -> details().metadata() == MetadataKind.GROUP_OFFSET);
  }

  private boolean isLostLock() {
    return (is(DOUBLE_OWNERSHIP) || is(ObservedState.UNFINISHED))
        && (followsMasterLoss() || after(queue(), CLOCK_SKEW));
  }

  private boolean followsMasterLoss() {
    return !is(ObservedState.SAME_MASTER) && after(queue(), MASTER_LOSS);
  }

  /** A crash drops the last file of the index. A truncated log gets no entries for a while. */
  private boolean isLostKey() {
    Predicate<@Nullable String> crashed =
        subject -> between(until(), anomaly.shownNanos(), subject, BROKER_LOSS);
    return is(NOT_FOUND_BY_KEY)
        && ((crashed.test(queue()) && crashed.test(details().node()))
            || after(queue(), ELECTION, DATA_LOSS));
  }

  private boolean is(AnomalyKind... kinds) {
    return List.of(kinds).contains(anomaly.kind());
  }

  private boolean is(ObservedState state) {
    return details().observed() == state;
  }

  private AnomalyDetails details() {
    return anomaly.details();
  }

  private String queue() {
    return "@" + Subscription.placeOf(anomaly.key());
  }

  private long until() {
    return Objects.requireNonNullElse(details().untilNanos(), anomaly.shownNanos());
  }

  private boolean after(@Nullable String subject, Disruption... kinds) {
    return between(anomaly.sinceNanos(), until(), subject, kinds);
  }

  private boolean between(long from, long to, @Nullable String subject, Disruption... kinds) {
    return run.times(proof, Set.of(kinds), subject).overlaps(from, to);
  }
}
