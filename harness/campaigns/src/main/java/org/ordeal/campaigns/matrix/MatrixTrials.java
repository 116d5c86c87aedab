package org.ordeal.campaigns.matrix;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.Trials;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Note;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunCost;
import org.ordeal.runner.plan.DiskFaultSpacing;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.plan.LaggingReplicas;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.RunOutcome;

/**
 * The runs of the cells of a matrix.
 *
 * @param common what all runs share; a cell replaces its topology, flush mode, faults and seed
 * @param directory the matrix's
 */
public record MatrixTrials(RunSpec common, MatrixSettings settings, Path directory) {

  /**
   * Returns a line that is equal for matrices whose runs may be summed up together.
   *
   * @param version of Ordeal
   * @param harness see {@link Trials#harnessDigest}
   */
  public String configuration(SystemUnderTest sut, String version, String harness) {
    return "%s (sha256 %.16s), %s settings, %s, load %s, rate %s, recovery %s, %s runtime, ordeal %s (sha256 %.16s), Java %d"
        .formatted(
            sut.name(),
            sut.digest(),
            settings.label(),
            common.load().workload(),
            common.load().time(),
            Objects.toString(
                common.load().rate(), common.load().full() ? "of the workload" : "modest"),
            common.faults().recovery(),
            common.cluster().runtime(),
            version,
            harness,
            Runtime.version().feature());
  }

  /**
   * Returns the runs of every cell for some seeds.
   *
   * @throws UsageException where a name is unknown, before anything runs: a cell is left out only
   *     where the system or the cluster cannot have it
   */
  public List<MatrixRun> runs(List<MatrixCell> cells, int seeds) {
    for (MatrixCell cell : cells) {
      try {
        var _ = plan(cell, common.seed());
      } catch (ImpossibleException leftOut) {
        // Its entries will say so.
      }
    }
    return LongStream.range(common.seed(), common.seed() + seeds)
        .boxed()
        .flatMap(seed -> cells.stream().map(cell -> new MatrixRun(cell, seed)))
        .toList();
  }

  /**
   * Returns the way to run a cell. An inconclusive run is repeated when the matrix is called again:
   * some cells are inconclusive every time.
   */
  public Matrix.Trial on(Trials trials, MatrixPlan matrix) {
    return (cell, seed) -> {
      trials.stopIfAsked();
      RunPlan plan;
      try {
        plan = plan(cell, seed);
        plan.check(trials.system(plan.request()));
      } catch (ImpossibleException leftOut) {
        return MatrixEntry.leftOut(
            matrix, settings, new MatrixRun(cell, seed), String.valueOf(leftOut.getMessage()));
      }
      Invocation invocation = Invocation.of(plan.request(), directory.resolve("runs"));
      return entry(matrix, cell, plan, trials.run(plan, invocation));
    };
  }

  /**
   * Returns the plan of a cell's run. Faults that would count as one stand apart, or the cell would
   * be judged by another's promise; and a group that agrees by majorities shows what its disks have
   * lost only if others lag.
   *
   * @throws ImpossibleException where the system cannot have the cell, or it could give no verdict
   */
  RunPlan plan(MatrixCell cell, long seed) {
    String system = common.system();
    RunSpec request = request(cell, seed);
    for (FaultRequest fault : request.faults().requests()) {
      if (Systems.traits(system).has(SystemTraits.Behaviour.MAPPED_LOG)
          && FaultCatalogue.ofClassPath()
              .traits()
              .getOrDefault(fault.fault(), FaultTraits.UNKNOWN)
              .has(Trait.FILLS_DISK)) {
        throw new ImpossibleException(
            "%s is left out for %s: it writes its log through memory maps, and a fault disk cannot answer a store to a map with SIGBUS, as a full local disk does."
                .formatted(fault.fault(), system));
      }
    }
    if (request.faults().requests().contains(FaultRequest.MIXED)) {
      throw new UsageException(
          "mixed is no column of a matrix, since its promise differs from seed to seed: use 'ordeal run --faults mixed'.");
    }
    RunPlan plan = Trials.plan(request);
    Schedule schedule = DiskFaultSpacing.of(plan.schedule());
    if (plan.spec().topology() == Topology.DLEDGER) {
      schedule = LaggingReplicas.around(schedule, RunPlan.groups(plan.spec()).getFirst());
    }
    return schedule.equals(plan.schedule()) ? plan : Trials.plan(request.withSchedule(schedule));
  }

  MatrixEntry entry(MatrixPlan matrix, MatrixCell cell, RunPlan plan, RunOutcome outcome) {
    Results results = outcome.results();
    return new MatrixEntry(
        matrix.system(),
        matrix.configuration(),
        settings.label(),
        cell,
        plan.request().seed(),
        plan.promise().keeps(),
        results.verdict(),
        results.reason(),
        results.messages().acknowledged(),
        results.messages().lost() + results.messages().unreadable(),
        results.followerOnly(),
        results.unrecovered().size(),
        directory.toAbsolutePath().normalize().relativize(outcome.directory().path()).toString(),
        RunCost.of(outcome.directory(), results),
        failedOver(plan, results));
  }

  private static @Nullable Boolean failedOver(RunPlan plan, Results results) {
    if (!plan.canFailOver() || results.faults().isEmpty() || !results.doubts().isEmpty()) {
      return null;
    }
    return results.notes().stream().noneMatch(note -> note.kind() == Note.Kind.NO_FAIL_OVER);
  }

  private RunSpec request(MatrixCell cell, long seed) {
    // One controller alone could not fail over.
    int nameServers = cell.topology() == Topology.CONTROLLER ? 3 : 1;
    Map<String, String> given = settings.properties();
    return common
        .withCluster(
            RunSpec.Cluster.of(cell.topology(), cell.flush())
                .withNameServers(nameServers)
                .withRuntime(common.cluster().runtime())
                .withProperties(
                    settings.hardened() ? GivenProperties.hardened(cell.topology(), given) : given))
        .withFaults(FaultRequest.parse(cell.words()), common.load().time())
        .withSeed(seed);
  }
}
