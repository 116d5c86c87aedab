package org.ordeal.explore.check;

import java.time.Duration;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Limitation;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.verdict.promise.FaultImpact;
import org.ordeal.verdict.promise.Promises;

/**
 * The promises that one broker must keep on its own when it loses power.
 *
 * @param losses which losses of acknowledged requests are waived
 * @param offsetsPromised whether the offsets of groups are as durable as messages
 * @param windowMillis no waived loss is older than this at the crash
 */
public record Terms(Losses losses, boolean offsetsPromised, long windowMillis) {

  /** The losses that break no promise. */
  public enum Losses {
    NONE,
    /** Those before whose acknowledgement the image lacks a write. */
    UNSYNCED,
    /** Also those that had not been written at all. */
    RECENT,
    ALL
  }

  /** Apache's "thorough" interval: the longest time for which a write stays unsynced. */
  private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(10);

  private static final Duration SLACK = Duration.ofSeconds(5);

  /** Returns the terms of a member of a group: those of a single broker with its settings. */
  public static Terms of(Configuration member, SystemTraits system, Requirement require) {
    Configuration alone = new Configuration(Topology.SINGLE, member.flush(), member.properties());
    Losses documented =
        Promises.of(alone, FaultImpact.POWER_ONE).keeps()
            ? Losses.NONE
            : member.forgetsWhenKilled() ? Losses.RECENT : Losses.UNSYNCED;
    return new Terms(
        switch (require) {
          case DOCUMENTED -> documented;
          case KEEPS -> Losses.NONE;
          case NONE -> Losses.ALL;
        },
        require == Requirement.KEEPS || !system.unpromised().contains(Limitation.GROUP_OFFSETS),
        system.longerFlushInterval(member).orElse(FLUSH_INTERVAL).plus(SLACK).toMillis());
  }

  /**
   * Returns whether the effect of an acknowledged request may be missing.
   *
   * @param crashMillis time of the crash, from the start of the load
   */
  boolean permitsLoss(Ledger.Entry entry, Moment crash, long crashMillis) {
    boolean recent = crashMillis - entry.millis() <= windowMillis;
    boolean lacked =
        switch (entry.request().action()) {
          case SEND, HALF, COMMIT, ROLLBACK -> crash.firstLostOfLog() < entry.acknowledged();
          // The broker writes a delayed message again when it is due.
          case TIMER, DELAY -> crash.firstLostOfLog() != Ledger.NEVER;
          case OFFSET, TOPIC -> crash.firstLost() < entry.acknowledged();
        };
    return (entry.request().action() == Ledger.Action.OFFSET && !offsetsPromised)
        || switch (losses) {
          case NONE -> false;
          case UNSYNCED -> recent && lacked;
          case RECENT -> recent;
          case ALL -> true;
        };
  }
}
