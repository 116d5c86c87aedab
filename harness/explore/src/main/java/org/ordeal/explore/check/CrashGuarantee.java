package org.ordeal.explore.check;

import java.time.Duration;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.verdict.guarantee.FaultImpact;
import org.ordeal.verdict.guarantee.Guarantees;
import org.ordeal.verdict.guarantee.Waiver;

/**
 * The losses that a crash image may have. One broker has the guarantees of a single broker with its
 * settings. Immutable.
 */
public record CrashGuarantee(Configuration member, SystemTraits system, Requirement required) {
  /** Apache's "thorough" interval: the longest time for which a write stays unsynced. */
  private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(10);

  private static final Duration FLUSH_SLACK = Duration.ofSeconds(5);

  /** Returns the guarantee that permits no loss. */
  public CrashGuarantee strict() {
    return new CrashGuarantee(member, system, Requirement.KEEPS);
  }

  /**
   * Returns whether a request may be lost that was acknowledged so long before the crash.
   *
   * @param unsynced whether the image lacks a write from before the acknowledgement
   */
  public boolean mayLose(long ageMillis, boolean unsynced) {
    Configuration alone = new Configuration(Topology.SINGLE, member.flush(), member.properties());
    return required == Requirement.NONE
        || (required == Requirement.DOCUMENTED
            && !Guarantees.of(alone, FaultImpact.POWER_ONE).keeps()
            && (unsynced || member.forgetsWhenKilled())
            && ageMillis <= windowMillis());
  }

  /** Like Apache's, an undeclared broker may first save offsets 10 s after its start. */
  boolean mayLoseOffset(long crashMillis) {
    return Waiver.UNSTORED_OFFSETS.holds(system, required)
        || (system.lineage() == Lineage.UNDECLARED
            && required != Requirement.KEEPS
            && crashMillis <= windowMillis());
  }

  private long windowMillis() {
    return system.longerFlushInterval(member).orElse(FLUSH_INTERVAL).plus(FLUSH_SLACK).toMillis();
  }
}
