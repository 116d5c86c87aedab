package org.ordeal.runner.plan;

import static java.util.stream.Collectors.toMap;

import java.util.List;
import java.util.Map;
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

  public static FaultCatalogue ofClassPath() {
    return new FaultCatalogue(FaultRegistry.all());
  }

  /**
   * Returns the fault of that name.
   *
   * @throws UsageException where there is none
   */
  public Fault named(String name) {
    return UsageException.named("fault", name, faults, Fault::name);
  }

  /** Returns the traits of each fault with its default attributes, by name. */
  public Map<String, FaultTraits> traits() {
    return faults.stream().collect(toMap(Fault::name, FaultCatalogue::defaultTraits));
  }

  private static FaultTraits defaultTraits(Fault fault) {
    try {
      return fault.traits(Map.of());
    } catch (IllegalArgumentException needsAnAttribute) {
      return FaultTraits.UNKNOWN;
    }
  }
}
