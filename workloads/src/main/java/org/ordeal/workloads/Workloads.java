package org.ordeal.workloads;

import static java.util.stream.Collectors.toSet;

import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.ordeal.history.messaging.Feature;

/** Finds the workloads on the class path. */
public final class Workloads {

  private Workloads() {}

  /** Every workload on the class path, by name. */
  public static List<Workload> all() {
    return Stream.concat(
            ApplicationWorkload.all().stream(),
            ServiceLoader.load(Workload.class).stream().map(ServiceLoader.Provider::get))
        .sorted(Comparator.comparing(Workload::name))
        .toList();
  }

  /** Returns the name by which {@link #named} finds a workload with the same features. */
  public static String reference(Workload workload) {
    return String.join(
        ":", Stream.concat(Stream.of(workload.name()), workload.features().stream()).toList());
  }

  /**
   * The workload of that name, or of a {@link #reference}.
   *
   * @throws IllegalArgumentException if there is none; the message lists those that there are
   */
  public static Workload named(String name) {
    if (name.contains(":")) {
      return named(name.substring(0, name.indexOf(':')))
          .with(Stream.of(name.split(":")).skip(1).map(Feature::named).collect(toSet()));
    }
    List<Workload> all = all();
    return all.stream()
        .filter(workload -> workload.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "There is no workload \"%s\"; choose one of: %s."
                        .formatted(
                            name, String.join(", ", all.stream().map(Workload::name).toList()))));
  }
}
