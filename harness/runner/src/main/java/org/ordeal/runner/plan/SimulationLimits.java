package org.ordeal.runner.plan;

import static org.ordeal.history.FaultTraits.Trait.DROPS_UNSYNCED;
import static org.ordeal.history.FaultTraits.Trait.FAILS_READS;
import static org.ordeal.history.FaultTraits.Trait.FAILS_SYNCS;
import static org.ordeal.history.FaultTraits.Trait.FILLS_DISK;
import static org.ordeal.history.FaultTraits.Trait.REBOOTS_WHEN_HEALED;

import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.cluster.systems.JavaBuild;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.StoreChoice;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.run.RunSpec;

/** What the simulation cannot run. */
final class SimulationLimits {

  private SimulationLimits() {}

  /** Returns a plan, or throws an {@link ImpossibleException} if it is simulated and cannot be. */
  static RunPlan checked(RunPlan plan) {
    Optional<String> beyond =
        plan.request().cluster().simulated() ? beyond(plan) : Optional.empty();
    if (beyond.isPresent()) {
      throw new ImpossibleException(
          "The simulation cannot run %s: take --runtime process.".formatted(beyond.get()));
    }
    return plan;
  }

  private static Optional<String> beyond(RunPlan plan) {
    RunSpec request = plan.request();
    ClusterSpec spec = plan.spec();
    if (request.load().measuresSpeed()) {
      return Optional.of("a measurement of speed, since its code takes no time");
    }
    if (request.load().full() && request.load().rate() == null) {
      return Optional.of("a full load without a rate, since it carries any load");
    }
    if (plan.traits().lineage() == Lineage.APACHE
        && plan.traits().release().matches("4\\.[0-8]\\..*")) {
      return Optional.of("a release before 4.9");
    }
    if (spec.proxies() > 0) {
      return Optional.of("Apache's proxy");
    }
    if (!new ClusterSecurity(spec).tls().isEmpty()) {
      return Optional.of("TLS");
    }
    if (!Secrets.of(request.cluster().properties()).isEmpty()) {
      return Optional.of("servers with a secret property");
    }
    if (spec.members().stream().map(spec::properties).anyMatch(StoreChoice::usesRocksDb)
        && plan.schedule().faults().stream()
            .anyMatch(
                one ->
                    one.traits()
                        .has(
                            DROPS_UNSYNCED,
                            REBOOTS_WHEN_HEALED,
                            FAILS_SYNCS,
                            FAILS_READS,
                            FILLS_DISK))) {
      return Optional.of(
          "a power loss or a failing disk under a store in RocksDB, whose native writes it does not see");
    }
    return Stream.concat(Stream.of(request.system()), plan.needs().upgradeTo().stream())
        .filter(system -> Systems.outline(system).flatMap(JavaBuild::of).isEmpty())
        .findFirst()
        .map("%s, which is neither a build of Apache RocketMQ nor the reference"::formatted);
  }
}
