package org.ordeal.campaigns;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.checks.CheckBudget;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.Run;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.verdict.Judge;
import org.ordeal.workloads.Workloads;

/**
 * The runs of a campaign: plans each specification, runs it, and stops when the user asks. A
 * campaign only chooses the next specification and sums up. Thread-safe.
 */
public final class Trials {

  /** Runs in a row that may prove nothing before a trial is given up. */
  private static final int TRIES = 3;

  /** One run, and what a campaign makes of it. */
  @FunctionalInterface
  public interface Trial<T> {
    /**
     * Runs once.
     *
     * @throws InterruptedException where the user asked to stop
     */
    T run() throws InterruptedException;
  }

  private final Output output;
  private final Interruption interruption;

  private final Map<String, SystemUnderTest> systems = new ConcurrentHashMap<>();

  public Trials(Output output, Interruption interruption) {
    this.output = output;
    this.interruption = interruption;
  }

  /**
   * Plans a run with the workloads, faults and systems of the class path. Downloads nothing.
   *
   * @throws UsageException for an unknown name, or a run that its system cannot have
   */
  public static RunPlan plan(RunSpec spec) {
    Optional<SystemUnderTest> outline = Systems.outline(spec.system());
    RunPlan plan = RunPlan.of(spec, Workloads.all(), FaultCatalogue.ofClassPath(), runtime(spec));
    plan.needs().upgradeTo().ifPresent(Systems::check);
    outline.ifPresent(plan::check);
    return plan;
  }

  private static ClusterRuntime runtime(RunSpec spec) {
    return Runtimes.named(spec.cluster().runtime());
  }

  /**
   * Returns the digest of Ordeal itself: what another build measured is no evidence of this one.
   */
  public static String harnessDigest() {
    return Digests.ofClassPath(System.getProperty("java.class.path"));
  }

  /**
   * Repeats a trial while it proves nothing, as it may on a busy machine.
   *
   * @return the first conclusive result, or the last of {@value #TRIES} inconclusive ones
   */
  public static <T> T untilProven(Trial<T> trial, Predicate<T> conclusive)
      throws InterruptedException {
    T result = trial.run();
    for (int tries = 1; tries < TRIES && !conclusive.test(result); tries++) {
      result = trial.run();
    }
    return result;
  }

  public Output output() {
    return output;
  }

  /**
   * Returns the system of a run. The first call finds or downloads it.
   *
   * @throws EnvironmentException where this machine lacks the runtime, or cannot get the system
   */
  public SystemUnderTest system(RunSpec spec) {
    Optional<String> missing = runtime(spec).missing();
    if (missing.isPresent()) {
      throw new EnvironmentException(missing.get());
    }
    return systems.computeIfAbsent(spec.system(), name -> Systems.resolve(name, output::say));
  }

  /** Returns a run that is ready to be executed, and that ends early when the user asks. */
  public Run prepare(RunPlan plan, Progress progress) {
    return Run.of(plan, runtime(plan.request()), system(plan.request()), progress, interruption);
  }

  /**
   * Executes one run of a campaign.
   *
   * @throws ImpossibleException where the system cannot be run in this way
   * @throws InterruptedException where the user asked to stop; a run that has a verdict keeps it
   */
  public RunOutcome run(RunPlan plan, Invocation invocation) throws InterruptedException {
    return run(() -> prepare(plan, Progress.silent()).execute(invocation));
  }

  /**
   * Executes a series on one cluster, which may end before the last round.
   *
   * @param say takes the verdict of each round as soon as it is known
   * @return the rounds that were begun, in order; the whole run where it did not get to its first
   *     round
   * @throws InterruptedException where the user had asked to stop before
   */
  public List<RunOutcome> rounds(RunPlan plan, Invocation invocation, Consumer<String> say)
      throws InterruptedException {
    stopIfAsked();
    RunOutcome run = prepare(plan, Progress.onlyVerdicts(say)).execute(invocation);
    return rounds(run).stream()
        .map(round -> new RunOutcome(run.directory(), round, ExitCode.of(round.verdict())))
        .toList();
  }

  /** Returns the results of the rounds that a run began; its own where it began none. */
  public static List<Results> rounds(RunOutcome run) {
    return counted(run.results(), Judge.of(run.directory()).rounds(CheckBudget.standard()));
  }

  /**
   * Returns the results that count for the rounds of a run. If it is in doubt and no round is, the
   * doubt is of every round.
   */
  static List<Results> counted(Results run, List<Results> rounds) {
    if (rounds.isEmpty()) {
      return List.of(run);
    }
    boolean hidden =
        run.verdict() != Verdict.PASS
            && rounds.stream().allMatch(round -> round.verdict() == Verdict.PASS);
    return hidden ? Collections.nCopies(rounds.size(), run) : rounds;
  }

  /**
   * Returns whether runs of two plans, which differ in faults only, can be rounds of one series.
   */
  public static boolean mayShare(RunPlan one, RunPlan other) {
    return Stream.of(one, other)
            .allMatch(plan -> !plan.schedule().faults().isEmpty() && plan.needs().keepsTheCluster())
        && one.needs().sameMachines(other.needs());
  }

  /** Applies the rules for stopping to a run that another class executes. */
  public RunOutcome run(Trial<RunOutcome> trial) throws InterruptedException {
    stopIfAsked();
    RunOutcome outcome = trial.run();
    if (outcome.results().verdict() == Verdict.UNKNOWN) {
      stopIfAsked();
    }
    return outcome;
  }

  /** Returns whether the user has asked to stop. */
  public boolean interrupted() {
    return interruption.asked();
  }

  /** Throws where the user asked to stop. */
  public void stopIfAsked() throws InterruptedException {
    if (interruption.asked()) {
      throw new InterruptedException("The user asked to stop.");
    }
  }
}
