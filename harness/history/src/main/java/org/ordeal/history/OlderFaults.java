package org.ordeal.history;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.ordeal.history.FaultTraits.Trait;

/**
 * Supplies the traits of faults in runs that were stored before faults declared them. The table is
 * closed: a new fault never enters it. It is in this module because checks and reports read such
 * runs too.
 */
public final class OlderFaults {

  private OlderFaults() {}

  /** Returns the traits of a fault that was built in then, and unknown traits for any other. */
  public static FaultTraits traits(String fault, Map<?, ?> attributes) {
    return switch (fault) {
      case "kill" -> of("{nodes} {was} killed {at}.", Trait.ENDS_PROCESS);
      case "restart" -> of("{nodes} {was} restarted {at}.", Trait.ENDS_PROCESS);
      case "rolling-restart", "upgrade" -> FaultTraits.of(Trait.ENDS_PROCESS, Trait.IN_TURN);
      case "pause" -> of("{nodes} {was} frozen {during}.", Trait.SILENCES);
      case "throttle" -> FaultTraits.of(Trait.SLOWS_PROCESS);
      case "clock" -> FaultTraits.of(Trait.SHIFTS_CLOCK);
      case "transfer", "membership", "fail-over", "outage" -> FaultTraits.of(Trait.DEPOSES_LEADER);
      case "partition", "blackhole" -> FaultTraits.of(Trait.CUTS_NETWORK, Trait.SILENCES);
      case "reset" -> FaultTraits.of(Trait.CUTS_NETWORK);
      case "latency", "bandwidth" -> FaultTraits.of(Trait.SLOWS_NETWORK);
      case "power-loss" ->
          of("The power of {nodes} was cut {at}.", Trait.ENDS_PROCESS, Trait.DROPS_UNSYNCED);
      case "disk-error" ->
          replaced(Trait.DEPOSES_LEADER, attributes)
              .withIf("read".equals(attributes.get("operation")), Trait.FAILS_READS)
              .withIf(!"read".equals(attributes.get("operation")), Trait.FAILS_SYNCS);
      case "disk-link" ->
          Set.of("timeout", "reset_peer").contains(String.valueOf(attributes.get("toxic")))
              ? replaced(Trait.STALLS_SYNCS, attributes).withIf(true, Trait.FAILS_SYNCS)
              : FaultTraits.of(Trait.STALLS_SYNCS);
      case "disk-full" -> FaultTraits.of(Trait.FILLS_DISK);
      case "disk-stall" -> FaultTraits.of(Trait.STALLS_SYNCS);
      case "disk-slow" -> FaultTraits.of(Trait.SLOWS_DISK);
      case "slow-fsync" -> FaultTraits.of(Trait.SLOWS_SYNCS);
      case "bit-flip", "truncate" -> FaultTraits.of(Trait.ENDS_PROCESS, Trait.DAMAGES_FILES);
      case "stale-restore" -> FaultTraits.of(Trait.ENDS_PROCESS, Trait.ROLLS_BACK_FILES);
      case "disk-loss" -> FaultTraits.of(Trait.ENDS_PROCESS, Trait.LOSES_DISK);
      default -> FaultTraits.UNKNOWN;
    };
  }

  private static FaultTraits of(String wording, Trait... effects) {
    return FaultTraits.of(effects).worded(wording);
  }

  private static FaultTraits replaced(Trait effect, Map<?, ?> attributes) {
    Object after = Objects.requireNonNullElse(attributes.get("after"), "reboot");
    return FaultTraits.of(effect)
        .withIf(!after.equals("nothing"), Trait.ENDS_PROCESS)
        .withIf(after.equals("reboot"), Trait.REBOOTS_WHEN_HEALED);
  }
}
