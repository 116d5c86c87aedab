package org.ordeal.suite;

import com.google.common.base.Throwables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunInfo.JobLink;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.Timetable;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.suite.Job.OnCluster;

/**
 * The one executor. A caller makes specifications and sums up their results. The campaign fills the
 * machine with jobs, lets jobs share clusters, gives the remaining rounds of a damaged cluster to a
 * new one, and stops when the user asks. For one use.
 *
 * @param <R> the result that the caller keeps of each job
 */
public final class Campaign<R> {
  /** Orders results so that a failure which every run has hides nothing else. */
  private static final Comparator<Results> BY_HARM =
      Comparator.comparing(Results::verdict)
          .thenComparing(run -> !run.failedOnlyByExposure())
          .thenComparing(run -> run.failedOnlyByExposure() && !run.inconclusive().isEmpty());

  private final Testbed testbed;

  private int maxRounds;
  private BiPredicate<RunPlan, RunPlan> compatible = (_, _) -> false;

  // Guarded by this.
  private final Map<List<Object>, JobState> states = new HashMap<>();
  private final List<R> results = new ArrayList<>();
  private final long startNanos = System.nanoTime();
  private int executed;

  /** The progress of one job. */
  private final class JobState {
    final Job<R> job;

    /** True while the job runs, and for good once it has its result. */
    boolean taken;

    JobState(Job<R> job) {
      this.job = job;
    }

    boolean isSimulated() {
      return job.footprint() == Footprint.PROCESSOR;
    }

    boolean isCluster() {
      return job.footprint() == Footprint.CLUSTER;
    }
  }

  /** Creates a campaign that runs each job once, on a cluster of its own. */
  public Campaign(Testbed testbed) {
    this.testbed = testbed;
  }

  /**
   * Executes each run with faults as one round, and lets runs that differ only in faults, length
   * and seed share a cluster.
   *
   * @param rounds maximum for one cluster, at least 1; their results are stored when it has ended
   * @param condition whether the second plan may follow the first
   */
  public Campaign<R> sharingClusters(int rounds, BiPredicate<RunPlan, RunPlan> condition) {
    maxRounds = rounds;
    compatible = condition;
    return this;
  }

  /** Runs a fixed list of jobs; see {@link #run(Function)}. */
  public List<R> run(List<Job<R>> jobs) throws InterruptedException {
    return run(_ -> jobs);
  }

  /**
   * Runs jobs until none is wanted that has no result.
   *
   * @param wanted is asked whenever a job has ended, with the results so far, for the jobs in the
   *     order in which to run them; it may list running and finished jobs again
   * @return one result for each finished job, in the order in which they finished
   * @throws InterruptedException where the user asked to stop, and a job is left
   * @throws org.ordeal.model.failure.OrdealException where a job cannot be planned or started
   */
  public List<R> run(Function<List<R>, List<Job<R>>> wanted) throws InterruptedException {
    // Ctrl-C interrupts the thread of a job, and the caller must still be able to write files.
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      CompletionService<Footprint> ended = new ExecutorCompletionService<>(threads);
      List<Footprint> running = new ArrayList<>();
      start(wanted, running, ended);
      while (!running.isEmpty()) {
        running.remove(ended.take().get());
        start(wanted, running, ended);
      }
    } catch (ExecutionException failed) {
      Throwable cause = Objects.requireNonNull(failed.getCause());
      Throwables.throwIfInstanceOf(cause, InterruptedException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(failed);
    }
    return List.copyOf(results);
  }

  /**
   * Starts jobs for as long as the next one fits beside those that run.
   *
   * @param running takes the footprints of the jobs that are started
   */
  private synchronized void start(
      Function<List<R>, List<Job<R>>> wanted,
      List<Footprint> running,
      CompletionService<Footprint> ended)
      throws InterruptedException {
    List<JobState> open =
        wanted.apply(List.copyOf(results)).stream()
            .map(
                job ->
                    states.computeIfAbsent(
                        List.of(job.number(), job.title(), job.digest()), _ -> new JobState(job)))
            .filter(state -> !state.taken)
            .distinct()
            .toList();
    for (var next = next(open, running); next.isPresent(); next = next(open, running)) {
      testbed.stopIfAsked();
      ended.submit(take(next.get(), open));
      running.add(next.get().job.footprint());
      open = open.stream().filter(state -> !state.taken).toList();
    }
  }

  /**
   * Returns the job to start now. Where clusters and simulated runs can go on side by side, the
   * clusters go first, since they take much longer. A job for the whole machine overtakes no
   * simulated run: that would gain no time, and delay an answer.
   */
  private Optional<JobState> next(List<JobState> open, List<Footprint> running) {
    Optional<JobState> next = open.stream().findFirst();
    if (testbed.capacity().simulatedBeside(1) > 0) {
      Optional<JobState> real =
          next.filter(first -> !first.isSimulated())
              .or(() -> open.stream().filter(JobState::isCluster).findFirst());
      Optional<JobState> simulated = open.stream().filter(JobState::isSimulated).findFirst();
      // Only if no cluster runs are processors kept free until the next real job fits.
      next =
          running.contains(Footprint.CLUSTER)
              ? real.filter(state -> fits(state, running)).or(() -> simulated)
              : real.or(() -> simulated);
    }
    return next.filter(state -> fits(state, running));
  }

  private boolean fits(JobState state, List<Footprint> running) {
    return testbed
        .capacity()
        .holds(Stream.concat(running.stream(), Stream.of(state.job.footprint())).toList());
  }

  /** Takes a job, and those that share its cluster. The work returns its footprint. */
  private Callable<Footprint> take(JobState first, List<JobState> open) {
    List<JobState> batch =
        open.stream()
            .filter(other -> other == first || shareCluster(first.job, other.job))
            .limit(Math.max(1, maxRounds))
            .toList();
    batch.forEach(state -> state.taken = true);
    if (!first.job.title().isEmpty()) {
      String titles = String.join("; ", batch.stream().map(state -> state.job.title()).toList());
      String left =
          timeLeft(Duration.ofNanos(System.nanoTime() - startNanos), executed, open.size());
      testbed.log("%d to go%s: %s".formatted(open.size(), left, titles));
    }
    return () -> {
      finish(batch, execute(batch.stream().map(state -> state.job).toList()));
      return first.job.footprint();
    };
  }

  /**
   * Estimates from the jobs that were executed how long the open ones take; empty before the first.
   */
  static String timeLeft(Duration elapsed, int executed, int open) {
    if (executed == 0) {
      return "";
    }
    long minutes = Math.max(1, elapsed.multipliedBy(open).dividedBy(executed).toMinutes());
    return ", about %s%d min".formatted(minutes < 60 ? "" : minutes / 60 + " h ", minutes % 60);
  }

  private boolean shareCluster(Job<R> first, Job<R> other) {
    if (!(first.body() instanceof OnCluster<R> one
        && other.body() instanceof OnCluster<R> two
        && one.invocation().equals(two.invocation())
        && one.spec()
            .equals(
                two.spec()
                    .withFaults(one.spec().faults())
                    .withRecovery(two.spec().faults().recovery())
                    .withTime(one.spec().load().time())
                    .withSeed(one.spec().seed())))) {
      return false;
    }
    RunPlan before = Testbed.plan(one.spec());
    RunPlan after = Testbed.plan(two.spec());
    return isRound(before) && isRound(after) && compatible.test(before, after);
  }

  private boolean isRound(RunPlan plan) {
    return maxRounds > 0 && !plan.schedule().faults().isEmpty();
  }

  /** Returns the results of the first jobs of a batch, at least one. */
  private List<R> execute(List<Job<R>> batch) throws InterruptedException {
    if (batch.getFirst().body() instanceof Job.Interruptible<R> work) {
      return List.of(work.run());
    }
    List<OnCluster<R>> runs = batch.stream().map(job -> (OnCluster<R>) job.body()).toList();
    List<RunPlan> plans = runs.stream().map(run -> Testbed.plan(run.spec())).toList();
    RunPlan first = plans.getFirst();
    Invocation invocation = runs.getFirst().invocation();
    RunOutcome run =
        isRound(first)
            ? testbed.execute(
                joined(first, plans.stream().map(RunPlan::schedule).toList()), invocation)
            : allRounds(first, invocation, batch.getFirst().digest());
    List<Results> rounds = isRound(first) ? testbed.rounds(run) : List.of();
    List<Results> own = rounds.isEmpty() ? List.of(run.results()) : rounds;
    return IntStream.range(0, own.size())
        .mapToObj(i -> runs.get(i).summary().apply(new JobOutcome(run, own.get(i))))
        .toList();
  }

  private static RunPlan joined(RunPlan model, List<Schedule> rounds) {
    return Testbed.plan(Timetable.join(rounds).in(model.request()));
  }

  /**
   * Executes the rounds of one job, on a new cluster after lasting damage; returns the worst run.
   */
  private RunOutcome allRounds(RunPlan plan, Invocation invocation, String digest)
      throws InterruptedException {
    RunOutcome worst = null;
    RunPlan next = plan;
    while (true) {
      long begunNanos = System.nanoTime();
      RunOutcome run = testbed.execute(next, invocation.forJob(new JobLink(digest, worst != null)));
      Verdict verdict = run.results().verdict();
      worst = worst == null || BY_HARM.compare(run.results(), worst.results()) > 0 ? run : worst;
      int begun = testbed.roundsBegun(run);
      List<Schedule> rest = begun == 0 ? List.of() : next.timetable().from(begun);
      boolean late =
          !rest.isEmpty() && invocation.nanosLeft() < (System.nanoTime() - begunNanos) / 2;
      if (late) {
        testbed.log("No time is left for the remaining faults.");
      }
      if (rest.isEmpty()
          || late
          || isAnswered(plan, run.results())
          || (testbed.interrupted() && worst.results().verdict() != Verdict.PASS)) {
        worst.directory().makeLatest(invocation.store().toAbsolutePath().normalize());
        return worst;
      }
      testbed.stopIfAsked(); // a pass with rounds left is no result
      testbed.log(
          "%s: %s. A new cluster takes the remaining %d rounds."
              .formatted(run.directory().path(), verdict.label(), rest.size()));
      next = joined(plan, rest);
    }
  }

  /** A run of a given length has its answer with the first failure. */
  private boolean isAnswered(RunPlan plan, Results run) {
    return plan.request().faults().pace() == Pace.PLANNED
        && run.verdict() == Verdict.FAIL
        && !run.failedOnlyByExposure();
  }

  /** Stores the results of a batch, and reopens the jobs that its cluster did not get to. */
  private synchronized void finish(List<JobState> batch, List<R> made) {
    batch.stream().skip(made.size()).forEach(state -> state.taken = false);
    executed += made.size();
    results.addAll(made);
  }
}
