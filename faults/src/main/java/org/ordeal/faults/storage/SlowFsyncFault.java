package org.ordeal.faults.storage;

import static org.ordeal.history.FaultTraits.Trait.SLOWS_SYNCS;

import java.time.Duration;
import java.util.Map;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.history.FaultTraits;

/**
 * {@code slow-fsync}: an acknowledgement that does not wait for its sync shows in the next power
 * loss.
 */
public final class SlowFsyncFault extends ToxicFault {
  private static final Duration FIRST_HIT = Duration.ofSeconds(5);

  public SlowFsyncFault() {
    super(
        "slow-fsync",
        "delays every sync of disks before it takes effect",
        FaultTraits.of(SLOWS_SYNCS).worded("The disk of {nodes} was disturbed ({fault}) {during}."),
        Attribute.number("latency_ms", "how long each sync waits", 500, 1, 600_000),
        PATH);
  }

  /** A power loss that follows at once would else find that nothing was held back. */
  @Override
  Duration firstHitTimeout() {
    return FIRST_HIT;
  }

  @Override
  DiskToxic toxic(String name, Map<String, Object> attributes) {
    return DiskToxic.slowFsync(
        name, Duration.ofMillis(Attribute.longValue(attributes, "latency_ms")));
  }
}
