package org.ordeal.campaigns.gate;

import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRegistry;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultTarget;
import org.ordeal.model.failure.Suggestions;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;

/** The names that may stand in a policy. Each method returns a complaint, or nothing. */
final class PolicyNames {

  private PolicyNames() {}

  static Optional<String> workload(String name) {
    return among("workload", name, Workloads.all().stream().map(Workload::name).toList());
  }

  static Optional<String> runtime(String name) {
    return among("runtime", name, Runtimes.all().stream().map(ClusterRuntime::name).toList());
  }

  /** Checks the family of a system alone: which versions there are is not known here. */
  static Optional<String> system(String name) {
    int colon = name.indexOf(':');
    return among(
        "system",
        colon < 0 ? name : name.substring(0, colon),
        Systems.providers().stream().map(SystemProvider::scheme).toList());
  }

  /** Checks the name of a fault, without a target. */
  static Optional<String> faultName(String name) {
    return among("fault", name, FaultRegistry.all().stream().map(Fault::name).toList());
  }

  /** Checks {@code name} or {@code name:target}. */
  static Optional<String> fault(String word) {
    int colon = word.indexOf(':');
    String name = colon < 0 ? word : word.substring(0, colon);
    Optional<Fault> fault =
        FaultRegistry.all().stream().filter(f -> f.name().equals(name)).findFirst();
    if (fault.isEmpty() || colon < 0) {
      return faultName(name);
    }
    return among(
        "target of " + name,
        word.substring(colon + 1),
        fault.get().targets().stream().map(FaultTarget::toString).toList());
  }

  /** Checks the name of an anomaly, or of the failure to come back. */
  static Optional<String> failure(String name) {
    Set<String> known = new TreeSet<>(Set.of(PolicyReader.UNRECOVERED));
    Arrays.stream(AnomalyKind.values())
        .filter(kind -> kind != AnomalyKind.OTHER)
        .map(AnomalyKind::id)
        .forEach(known::add);
    return among("anomaly", name, known);
  }

  static Optional<String> among(String kind, String name, Collection<String> known) {
    return known.contains(name)
        ? Optional.empty()
        : Optional.of(
            "there is no %s '%s'. %s".formatted(kind, name, Suggestions.sentence(name, known)));
  }
}
