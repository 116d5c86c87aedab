package org.ordeal.campaigns.matrix;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Version;
import org.ordeal.cli.options.SystemOptions;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Note;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunCost;
import org.ordeal.runner.plan.DiskFaultSpacing;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.LaggingReplicas;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.pool.ClusterPool;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.Run;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.workloads.Workloads;

/**
 * Common settings of all runs of a matrix, and the way to carry one out.
 *
 * @param rate operations a second; null for the workload's own
 * @param directory the matrix's
 */
public record MatrixTrials(
    String workload,
    String system,
    Duration time,
    @Nullable Integer rate,
    MatrixSettings settings,
    Duration recovery,
    String runtime,
    Path directory,
    FaultCatalogue catalogue,
    ClusterRuntime clusters) {

  /**
   * A line that is equal for matrices whose runs may be summed up together.
   *
   * @param harness digest of what measures: what an older build of it saw is no evidence of this
   *     one
   */
  public String configuration(SystemUnderTest sut, String harness) {
    return "%s (sha256 %.16s), %s settings, %s, load %s, rate %s, recovery %s, %s runtime, ordeal %s (sha256 %.16s), Java %d"
        .formatted(
            sut.name(),
            sut.digest(),
            settings.label(),
            workload,
            time,
            rate == null ? "of the workload" : rate,
            recovery,
            runtime,
            Version.build(),
            harness,
            Runtime.version().feature());
  }

  /**
   * Carries out runs of a matrix; one that cannot be gives an entry without a verdict. Once it was
   * asked to stop none is begun, and one that had come to a verdict by then keeps it.
   */
  public Matrix.Trial on(
      ClusterPool pool, SystemUnderTest sut, MatrixPlan matrix, Interruption interruption) {
    return of(
        sut,
        matrix,
        interruption,
        plan ->
            Run.of(plan, clusters, sut, Progress.silent(), interruption)
                .execute(Invocation.of(plan.request(), directory.resolve("runs")), pool));
  }

  /** The same, with the runs carried out by somebody else. */
  Matrix.Trial of(
      SystemUnderTest sut,
      MatrixPlan matrix,
      Interruption interruption,
      Function<RunPlan, RunOutcome> runs) {
    return (cell, seed) -> {
      if (interruption.asked()) {
        throw stopped();
      }
      RunPlan plan;
      try {
        plan = plan(cell, seed);
        plan.check(sut);
      } catch (ImpossibleException leftOut) {
        return new MatrixEntry(
            matrix.system(),
            matrix.configuration(),
            settings.label(),
            cell,
            seed,
            false,
            null,
            String.valueOf(leftOut.getMessage()),
            0,
            0,
            null,
            0,
            null,
            null,
            null);
      }
      RunOutcome outcome = runs.apply(plan);
      if (interruption.asked() && outcome.results().verdict() == Verdict.UNKNOWN) {
        throw stopped();
      }
      return entry(matrix, cell, seed, plan, outcome);
    };
  }

  private static InterruptedException stopped() {
    return new InterruptedException("The user asked to stop.");
  }

  /**
   * Returns the plan of a cell's run. Faults that would count as one stand apart, or the cell would
   * be judged by another's promise; and a group that agrees by majorities shows what its disks have
   * lost only if others lag.
   *
   * @throws ImpossibleException where the system cannot have the cell, or it could give no verdict
   */
  public RunPlan plan(MatrixCell cell, long seed) {
    RunSpec request = request(cell, seed);
    for (FaultRequest fault : request.faults().requests()) {
      if (Systems.traits(system).has(SystemTraits.Behaviour.MAPPED_LOG)
          && catalogue
              .traits()
              .getOrDefault(fault.fault(), FaultTraits.UNKNOWN)
              .has(Trait.FILLS_DISK)) {
        throw new ImpossibleException(
            "%s is left out for %s: it writes its log through memory maps, and a fault disk cannot answer a store to a map with SIGBUS, as a full local disk does."
                .formatted(fault.fault(), system));
      }
    }
    RunPlan plan = RunPlan.of(request, Workloads.all(), catalogue, clusters);
    if (request.faults().requests().contains(FaultRequest.MIXED)) {
      throw new UsageException(
          "mixed is no column of a matrix, since its promise differs from seed to seed: use 'ordeal run --faults mixed'.");
    }
    Schedule schedule = DiskFaultSpacing.of(plan.schedule());
    if (plan.spec().topology() == Topology.DLEDGER) {
      List<String> brokers =
          plan.spec().members(NodeKind.BROKER).stream().map(PlannedNode::name).toList();
      schedule = LaggingReplicas.around(schedule, brokers);
    }
    return schedule.equals(plan.schedule())
        ? plan
        : RunPlan.of(request.withSchedule(schedule), Workloads.all(), catalogue, clusters);
  }

  private MatrixEntry entry(
      MatrixPlan matrix, MatrixCell cell, long seed, RunPlan plan, RunOutcome outcome) {
    Results results = outcome.results();
    return new MatrixEntry(
        matrix.system(),
        matrix.configuration(),
        settings.label(),
        cell,
        seed,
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
    return RunSpec.of(workload)
        .withSystem(system)
        .withCluster(
            RunSpec.Cluster.of(cell.topology(), cell.flush())
                .withNameServers(nameServers)
                .withRuntime(runtime)
                .withProperties(
                    SystemOptions.properties(
                        cell.topology(), settings.hardened(), null, settings.properties())))
        .withFaults(FaultRequest.parse(cell.words()), time)
        .withRate(rate)
        .withRecovery(recovery)
        .withSeed(seed);
  }
}
