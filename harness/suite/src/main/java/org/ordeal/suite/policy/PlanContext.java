package org.ordeal.suite.policy;

import com.google.common.collect.SetMultimap;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.trial.BuildName;

/**
 * The build for which rules are planned, and what this machine can do with it. For one plan and one
 * thread.
 *
 * @param system null if nothing tells it, or its files are gone
 * @param baseline null unless it can be started
 * @param simulates tells whether the simulation can make a run
 * @param realClusters by topology, the faults that some rule has already given a real cluster
 * @param tables the clusters for which some rule has already planned the table of acknowledgements
 */
public record PlanContext(
    @Nullable String system,
    @Nullable BuildName baseline,
    Predicate<RunSpec> simulates,
    LikeReader like,
    SetMultimap<Topology, String> realClusters,
    Set<Servers> tables) {

  /** Reads the property files of the key {@code like}. */
  public interface LikeReader {
    /** Throws a {@link UsageException} if the files describe no cluster. */
    LikeCluster read(List<Path> files, @Nullable String system);
  }

  /**
   * The cluster of a user's files.
   *
   * @param master the properties of its weakest master
   * @param caveats the differences from the files, a sentence each
   */
  public record LikeCluster(Servers servers, Map<String, String> master, List<String> caveats) {}

  /** Returns whether the simulation can make a run with both builds. */
  boolean canSimulate(RunSpec run) {
    return system != null
        && simulates.test(run.withSystem(system))
        && (baseline == null || simulates.test(run.withSystem(baseline.system())));
  }

  /**
   * Refuses a run that no machine can make with this build.
   *
   * @return its plan; empty if the build is not known, or only this machine lacks something
   */
  Optional<RunPlan> check(RunSpec run) {
    try {
      return Optional.ofNullable(system).map(name -> Testbed.plan(run.withSystem(name)));
    } catch (EnvironmentException elsewhere) {
      return Optional.empty();
    }
  }
}
