package org.ordeal.history;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.FaultTraits.Trait;

/** Traits of built-in faults by name, for the tests of modules that cannot see the faults. */
public final class SampleFaults {

  private SampleFaults() {}

  /** Returns the traits of a built-in fault, and unknown traits for any other. */
  public static FaultTraits traits(String fault, Map<?, ?> attributes) {
    return switch (fault) {
      case "kill" -> of("{nodes} {was} killed {at}.", Trait.ENDS_PROCESS);
      case "restart" ->
          of("{nodes} {was} restarted {at}.", Trait.ENDS_PROCESS, Trait.STOPS_CLEANLY);
      case "rolling-restart", "upgrade" -> FaultTraits.of(Trait.ENDS_PROCESS, Trait.IN_TURN);
      case "pause" -> of("{nodes} {was} frozen {during}.", Trait.SILENCES);
      case "throttle" -> FaultTraits.of(Trait.SLOWS_PROCESS);
      case "clock" -> FaultTraits.of(Trait.SHIFTS_CLOCK);
      case "transfer", "membership", "fail-over", "outage" -> FaultTraits.of(Trait.DEPOSES_LEADER);
      case "partition", "blackhole" -> FaultTraits.of(Trait.CUTS_NETWORK, Trait.SILENCES);
      case "reset" -> FaultTraits.of(Trait.CUTS_NETWORK);
      case "latency", "bandwidth" -> FaultTraits.of(Trait.SLOWS_NETWORK);
      case "power-loss" ->
          of(
              "The power of {nodes} was cut {at}.",
              Trait.ENDS_PROCESS,
              Trait.DROPS_UNSYNCED,
              Trait.SILENCES);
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
      case "hold-syncs" -> FaultTraits.of(Trait.STALLS_SYNCS, Trait.TESTS_ACKNOWLEDGEMENTS);
      case "hold-links" -> FaultTraits.of(Trait.CUTS_NETWORK, Trait.TESTS_ACKNOWLEDGEMENTS);
      case "disk-slow" -> FaultTraits.of(Trait.SLOWS_DISK);
      case "slow-fsync" -> FaultTraits.of(Trait.SLOWS_SYNCS);
      case "bit-flip", "truncate" -> FaultTraits.of(Trait.ENDS_PROCESS, Trait.DAMAGES_FILES);
      case "stale-restore" -> FaultTraits.of(Trait.ENDS_PROCESS, Trait.ROLLS_BACK_FILES);
      case "disk-loss" -> FaultTraits.of(Trait.ENDS_PROCESS, Trait.LOSES_DISK);
      default -> FaultTraits.UNKNOWN;
    };
  }

  /** Adds the fault's traits to the value of a hand-written fault event that has none. */
  public static @Nullable Object withTraits(String fault, @Nullable Object value) {
    if (!(value instanceof Map<?, ?> event) || !event.containsKey("stage")) {
      return value;
    }
    Map<?, ?> attributes = event.get("attributes") instanceof Map<?, ?> given ? given : Map.of();
    Map<Object, Object> complete = new HashMap<>(event);
    complete.putIfAbsent("traits", traits(fault, attributes).labels());
    return complete;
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
