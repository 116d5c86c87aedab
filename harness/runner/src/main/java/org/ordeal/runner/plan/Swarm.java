package org.ordeal.runner.plan;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.ordeal.cluster.Systems;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.workloads.ApplicationWorkload;
import org.ordeal.workloads.RehearsalWorkload;
import org.ordeal.workloads.Workload;

/**
 * Chooses the features of a run of {@code application}. One feature can hide the bug of another, so
 * even seeds leave some out (Groce et al., "Swarm Testing", 2012). Thread-safe.
 */
public final class Swarm {

  private static final String RECENT = "5.5.0";

  private Swarm() {}

  /**
   * Returns the workload with the features that the seed, the system, its settings and the user
   * leave on.
   *
   * @throws UsageException if the user names features that do not exist, or that it does not have
   */
  public static Workload of(Workload workload, RunSpec request) {
    String wishes = request.load().shape().features();
    if (!workload.name().equals(ApplicationWorkload.NAME)) {
      if (wishes != null) {
        throw new UsageException(
            "--features is for the workload application, not for %s.".formatted(workload.name()));
      }
      return workload instanceof RehearsalWorkload ? rehearsal(workload, request) : workload;
    }
    Set<Feature> on = EnumSet.complementOf(EnumSet.of(Feature.BACKLOG)); // It prolongs a run.
    SplittableRandom random = new SplittableRandom(request.seed());
    on.removeIf(feature -> request.seed() % 2 == 0 && random.nextInt(3) == 0);
    on.removeIf(feature -> lacks(request, feature));
    on.removeIf(feature -> !on.contains(feature.base()) && feature.base() != Feature.SENDS);
    if (wishes != null && !wishes.matches("[+-].*")) {
      on.clear();
    }
    for (String wish : wishes == null ? new String[0] : wishes.split(",", -1)) {
      Feature feature = named(wish.replaceFirst("^[+-]", ""));
      if (wish.startsWith("-")) {
        on.removeIf(other -> other == feature || other.base() == feature);
      } else if (request.cluster().proxies() > 0 && !feature.worksWithGrpc()) {
        throw new UsageException(
            "The gRPC client has no %s: drop that feature, or --proxies."
                .formatted(feature.label()));
      } else {
        on.addAll(EnumSet.of(feature, feature.base()));
      }
    }
    on.add(Feature.SENDS);
    return ApplicationWorkload.of(on);
  }

  /** Leaves out the features for which the other system of an upgrade is too old. */
  static Workload alsoOn(Optional<String> other, Workload workload) {
    Set<Feature> on = new HashSet<>(workload.features().stream().map(Feature::named).toList());
    boolean old = other.filter(name -> !Systems.traits(name).isAtLeast(RECENT)).isPresent();
    return old && on.removeIf(Feature::needsRecentRelease) ? workload.with(on) : workload;
  }

  /** Delays messages by the user's levels if they begin as Apache's do, else by timers. */
  private static Workload rehearsal(Workload workload, RunSpec request) {
    if (request.load().program() != null) {
      return workload.with(Set.of(Feature.SENDS)); // The program is the load; these show outages.
    }
    Set<Feature> on = EnumSet.of(Feature.SENDS, Feature.PUSH, Feature.BACKLOG);
    String levels = request.cluster().settings().get(HarnessSetting.DELAY_LEVELS.key());
    if (request.cluster().proxies() == 0 && (levels == null || levels.startsWith("1s 5s 10s"))) {
      on.add(Feature.DELAY_LEVELS);
    } else if (!lacks(request, Feature.TIMERS)) {
      on.add(Feature.TIMERS);
    }
    return workload.with(on);
  }

  private static Feature named(String label) {
    try {
      return Feature.named(label);
    } catch (IllegalArgumentException unknown) {
      throw new UsageException(String.valueOf(unknown.getMessage()));
    }
  }

  /** A system that declares nothing is expected to have what RocketMQ 4 has by default. */
  private static boolean lacks(RunSpec request, Feature feature) {
    SystemTraits system = Systems.traits(request.system());
    boolean unknown = system.lineage() == Lineage.UNDECLARED;
    Map<String, String> given = request.cluster().settings();
    boolean timers = system.hasTimers(given);
    boolean grpc = request.cluster().proxies() > 0;
    // The push consumers of the gRPC client pop.
    boolean pops = grpc && feature.check().equals(Feature.PUSH.check());
    return ((feature.needsTimers() || pops) && !timers)
        || (grpc && !feature.worksWithGrpc())
        || (feature.needsRecentRelease() && !system.isAtLeast(RECENT))
        || (feature == Feature.LIMITS && request.load().shape().messageBytes() != null)
        || (feature == Feature.SQL_FILTERS && unknown)
        || ApplicationWorkload.contradicts(given, feature);
  }
}
