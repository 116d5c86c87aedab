package org.ordeal.faults;

import static java.util.Comparator.comparing;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** The faults that this class path offers. */
public final class FaultRegistry {

  private FaultRegistry() {}

  /** Every fault, by name. */
  public static List<Fault> all() {
    return ImmutableList.sortedCopyOf(comparing(Fault::name), ServiceLoader.load(Fault.class));
  }

  public static Optional<Fault> named(String name) {
    return all().stream().filter(fault -> fault.name().equals(name)).findFirst();
  }
}
