package org.ordeal.verdict.guarantee;

import org.jspecify.annotations.Nullable;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.configuration.Limitation;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;

/**
 * The table of waivers: every reason for which an anomaly does not fail a run. No row has a time of
 * its own. {@link WaiverCase} has the conditions, and {@code docs/developers/judge.md} shows both.
 */
public enum Waiver implements Labeled {
  UNGUARANTEED_LOSS(null, "The settings permit a loss to this fault."),
  NOTHING_REQUIRED(null, "--require none waives what is missing."),
  UNGUARANTEED_STATE(null, "A fault that takes data from a disk may take settings and locks."),
  REBUILT_REPLICA(null, "A queue that is rebuilt from the log does not know its expired messages."),
  UNORDERED_TIMES(null, "After a wrong clock, store times may be out of order."),
  WRONG_CLOCK(null, "The protocol states times by the wall clock, which was wrong."),
  FAILING_DISK(null, "A server is right to stop when its disk fails."),
  LOST_REQUEST(null, "A fault may take a request or its response, and the client cannot tell."),
  STALE_READS(Limitation.STALE_READS, "Apache RocketMQ does not guarantee linearizable reads."),
  UNSTORED_OFFSETS(Limitation.GROUP_OFFSETS, "Apache RocketMQ stores and copies offsets later."),
  LOST_LOCK(Limitation.ORDER_ACROSS_FAULTS, "Apache RocketMQ has locks in its master's memory."),
  LOST_KEYS(Limitation.KEYS_AFTER_FAULTS, "Apache RocketMQ does not repair its index of keys.");

  /** The limitation that a system must declare; null if the row holds for every system. */
  final @Nullable Limitation limitation;

  final String reason;

  Waiver(@Nullable Limitation limitation, String reason) {
    this.limitation = limitation;
    this.reason = reason;
  }

  /** Returns whether no broker could do better, so that it holds under {@code --require keeps}. */
  public boolean isUnavoidable() {
    return this == WRONG_CLOCK || this == FAILING_DISK || this == LOST_REQUEST;
  }

  /** Returns whether the row holds for a system under a requirement. */
  public boolean holds(SystemTraits system, Requirement required) {
    return (required != Requirement.KEEPS || isUnavoidable())
        && (limitation == null || system.unguaranteed().contains(limitation));
  }
}
