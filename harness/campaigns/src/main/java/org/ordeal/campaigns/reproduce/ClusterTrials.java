package org.ordeal.campaigns.reproduce;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.ordeal.campaigns.Trials;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.campaigns.reproduce.Reproducer.Result;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.Timetable;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.RunOutcome;

/** Runs candidates on clusters, several times on each. For one thread. */
public final class ClusterTrials implements Reproducer.Trial {

  /** Rounds of a cluster: few, since the search may need only the first result. */
  private static final int ROUNDS = 4;

  private final Trials trials;
  private final RunSpec request;
  private final Invocation invocation;
  private final Signature signature;

  /** Results of rounds that the search has not asked for yet. */
  private final Map<Candidate, Queue<Attempt>> ahead = new HashMap<>();

  /**
   * @param request everything that a candidate does not vary
   * @param signature its failure
   */
  public ClusterTrials(Trials trials, RunSpec request, Invocation invocation, Signature signature) {
    this.trials = trials;
    this.request = request;
    this.invocation = invocation;
    this.signature = signature;
  }

  @Override
  public Attempt run(Candidate candidate) throws InterruptedException {
    Queue<Attempt> known = ahead.computeIfAbsent(candidate, _ -> new ArrayDeque<>());
    if (known.isEmpty()) {
      known.addAll(attempts(candidate, true));
    }
    return known.remove();
  }

  @Override
  public Attempt alone(Candidate candidate) throws InterruptedException {
    return attempts(candidate, false).getFirst();
  }

  /** Returns at least one result; it is inconclusive if no cluster can execute the candidate. */
  private List<Attempt> attempts(Candidate candidate, boolean share) throws InterruptedException {
    long begun = System.nanoTime();
    List<RunOutcome> outcomes;
    try {
      RunPlan plan = Trials.plan(candidate.of(request));
      if (share && Trials.mayShare(plan, plan)) {
        RunSpec series =
            Timetable.join(Collections.nCopies(ROUNDS, plan.schedule())).in(plan.request());
        outcomes = trials.rounds(Trials.plan(series), invocation, _ -> {});
        trials.stopIfAsked();
      } else {
        outcomes = List.of(trials.run(plan, invocation));
      }
    } catch (UsageException impossible) {
      trials.output().say("A variant was left out: " + impossible.getMessage());
      return List.of(new Attempt(Result.INCONCLUSIVE, (System.nanoTime() - begun) / 1e9));
    }
    double seconds = (System.nanoTime() - begun) / 1e9 / outcomes.size();
    return outcomes.stream().map(outcome -> told(outcome, seconds)).toList();
  }

  private Attempt told(RunOutcome outcome, double seconds) {
    Result result = signature.in(outcome.results());
    String words =
        switch (result) {
          case FAILED -> "failed";
          case HELD -> "did not fail with " + signature.worst();
          case INCONCLUSIVE -> "inconclusive: " + outcome.results().reason();
        };
    trials.output().say("%s (%.0f s): %s".formatted(words, seconds, outcome.directory().path()));
    return new Attempt(result, seconds);
  }
}
