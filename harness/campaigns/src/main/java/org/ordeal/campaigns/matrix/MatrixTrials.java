package org.ordeal.campaigns.matrix;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.Trials;
import org.ordeal.campaigns.reproduce.ShellWords;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Note;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunCost;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.plan.LaggingReplicas;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.Timetable;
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
    RunSpec.Cluster cluster = common.cluster();
    String size =
        "%d x %d brokers, %d NameServers, "
            .formatted(cluster.groups(), cluster.nodes(), cluster.nameServers());
    return "%s (sha256 %.16s), %s settings, %s, load %s, rate %s, recovery %s, %s runtime, ordeal %s (sha256 %.16s), Java %d"
        .formatted(
            sut.name(),
            sut.digest(),
            (settings.like().isEmpty() ? "" : size) + settings.label(),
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
   * Returns the way to run cells: each run is a round of a series. An inconclusive run is repeated
   * when the matrix is called again: some cells are inconclusive every time.
   */
  public Matrix.Trial on(Trials trials, MatrixPlan matrix) {
    return new Matrix.Trial() {
      @Override
      public MatrixEntry run(MatrixCell cell, long seed) throws InterruptedException {
        List<MatrixEntry> entries = runSome(List.of(new MatrixRun(cell, seed)));
        return entries.stream().findFirst().orElseThrow(InterruptedException::new);
      }

      @Override
      public List<MatrixEntry> runSome(List<MatrixRun> runs) throws InterruptedException {
        return series(trials, matrix, runs);
      }
    };
  }

  private List<MatrixEntry> series(Trials trials, MatrixPlan matrix, List<MatrixRun> runs)
      throws InterruptedException {
    trials.stopIfAsked();
    List<MatrixRun> chosen = new ArrayList<>();
    List<RunPlan> plans = new ArrayList<>();
    for (MatrixRun run : runs) {
      try {
        RunPlan plan = plan(run.cell(), run.seed());
        plan.check(trials.system(plan.request()));
        if (plans.isEmpty() || Trials.mayShare(plans.getFirst(), plan)) {
          chosen.add(run);
          plans.add(plan);
        }
      } catch (ImpossibleException leftOut) {
        return List.of(
            MatrixEntry.leftOut(matrix, settings, run, String.valueOf(leftOut.getMessage())));
      }
    }
    RunPlan first = plans.getFirst();
    RunPlan series =
        first.schedule().faults().isEmpty()
            ? first
            : Trials.plan(
                Timetable.join(plans.stream().map(RunPlan::schedule).toList()).in(first.request()));
    Iterator<MatrixRun> told = chosen.iterator();
    List<RunOutcome> rounds =
        trials.rounds(
            series,
            new Invocation(command(chosen), directory.resolve("runs")),
            line -> trials.output().say("%s: round %s".formatted(told.next().cell(), line)));
    List<MatrixEntry> entries = new ArrayList<>();
    for (int i = 0; i < rounds.size(); i++) {
      // A round that Ctrl-C has cut short is not inconclusive: it was not carried out.
      if (rounds.get(i).results().verdict() != Verdict.UNKNOWN || !trials.interrupted()) {
        entries.add(entry(matrix, chosen.get(i).cell(), plans.get(i), rounds.get(i)));
      }
    }
    return entries;
  }

  /** Returns the command of the smallest matrix that has some runs of a row. */
  private List<String> command(List<MatrixRun> runs) {
    MatrixCell cell = runs.getFirst().cell();
    LongSummaryStatistics seeds = runs.stream().mapToLong(MatrixRun::seed).summaryStatistics();
    List<String> words = new ArrayList<>(List.of("ordeal", "matrix", common.load().workload()));
    BiConsumer<String, Object> option =
        (name, value) -> words.addAll(List.of(name, value.toString()));
    option.accept("--system", common.system());
    if (settings.like().isEmpty()) {
      option.accept("--topology", cell.topology());
      option.accept("--flush", cell.flush());
    }
    settings.like().forEach(file -> option.accept("--like", file));
    runs.stream()
        .map(run -> run.cell().fault())
        .distinct()
        .forEach(f -> option.accept("--faults", f));
    option.accept("--seed", seeds.getMin());
    option.accept("--seeds", seeds.getMax() - seeds.getMin() + 1);
    option.accept("--time", common.load().time().toMillis() + "ms");
    option.accept("--recovery", common.faults().recovery().toMillis() + "ms");
    option.accept("--runtime", common.cluster().runtime());
    Optional.ofNullable(common.load().rate()).ifPresent(rate -> option.accept("--rate", rate));
    settings.properties().forEach((name, value) -> option.accept("--property", name + "=" + value));
    words.addAll(settings.hardened() ? List.of("--hardened") : List.of());
    words.addAll(common.load().full() ? List.of("--full-load") : List.of());
    return Secrets.hidden(words);
  }

  /** Returns the reason of a run, and for a failure the command that repeats it alone. */
  private String reason(MatrixRun run, Results results) {
    return results.verdict() != Verdict.FAIL
        ? results.reason()
        : command(List.of(run)).stream()
            .map(ShellWords::quoted)
            .collect(
                Collectors.joining(
                    " ",
                    (String.join(" ", results.recognition()) + " " + results.reason()).strip()
                        + " To repeat it alone: ",
                    " --store store/alone"));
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
    Schedule schedule = plan.timetable().withDiskFaultsApart().schedule();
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
        reason(new MatrixRun(cell, plan.request().seed()), results),
        results.messages().acknowledged(),
        results.messages().lost() + results.messages().unreadable(),
        results.followerOnly(),
        results.unrecovered().size(),
        directory.toAbsolutePath().normalize().relativize(outcome.directory().path()).toString(),
        RunCost.of(outcome.directory(), results),
        failedOver(plan, results),
        results.failures().stream()
            .map(Results.Failure::known)
            .map(known -> known == null ? "new" : known.id())
            .distinct()
            .toList());
  }

  private static @Nullable Boolean failedOver(RunPlan plan, Results results) {
    if (!plan.canFailOver() || results.faults().isEmpty() || !results.doubts().isEmpty()) {
      return null;
    }
    // The note is of the whole run; a round has only its proofs.
    return results.proven().isEmpty()
        ? results.notes().stream().noneMatch(note -> note.kind() == Note.Kind.NO_FAIL_OVER)
        : results.proven().stream().anyMatch(FaultProof::leaderChanged);
  }

  private RunSpec request(MatrixCell cell, long seed) {
    // One controller alone could not fail over.
    int nameServers = cell.topology() == Topology.CONTROLLER ? 3 : 1;
    Map<String, String> given = settings.properties();
    RunSpec.Cluster cluster =
        settings.like().isEmpty()
            ? RunSpec.Cluster.of(cell.topology(), cell.flush()).withNameServers(nameServers)
            : common.cluster();
    return common
        .withCluster(
            cluster
                .withRuntime(common.cluster().runtime())
                .withProperties(
                    settings.hardened() ? GivenProperties.hardened(cell.topology(), given) : given))
        .withFaults(FaultRequest.parse(cell.words()), common.load().time())
        .withSeed(seed);
  }
}
