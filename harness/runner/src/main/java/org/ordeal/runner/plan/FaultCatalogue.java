package org.ordeal.runner.plan;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRegistry;
import org.ordeal.history.FaultTraits;
import org.ordeal.model.failure.UsageException;

/**
 * The faults that can be asked for by name. Immutable.
 *
 * @param faults by name
 */
public record FaultCatalogue(List<Fault> faults) {

  public FaultCatalogue {
    faults = List.copyOf(faults);
  }

  /** Returns the faults on the class path. */
  public static FaultCatalogue ofClassPath() {
    return new FaultCatalogue(FaultRegistry.all());
  }

  /**
   * Returns the fault of that name.
   *
   * @throws UsageException where there is none
   */
  public Fault named(String name) {
    return faults.stream()
        .filter(fault -> fault.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                UsageException.unknownName(
                    "fault", name, faults.stream().map(Fault::name).toList()));
  }

  /** Returns the traits of each fault with its default attributes, by name. */
  public Map<String, FaultTraits> traits() {
    return faults.stream().collect(Collectors.toMap(Fault::name, FaultCatalogue::defaultTraits));
  }

  private static FaultTraits defaultTraits(Fault fault) {
    try {
      return fault.traits(Map.of());
    } catch (IllegalArgumentException needsAnAttribute) {
      return FaultTraits.UNKNOWN;
    }
  }
}
