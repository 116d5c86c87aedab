package org.ordeal.campaigns.reproduce;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import org.ordeal.campaigns.Campaign;
import org.ordeal.campaigns.Job;
import org.ordeal.campaigns.ResultJournal;
import org.ordeal.campaigns.Testbed;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.campaigns.reproduce.Reproducer.CandidateRunner;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;

/**
 * Hands the candidates of a search to campaigns. A search that asks for the same runs again gets
 * the journal's results first, each once, and so continues where it was interrupted. For one
 * thread.
 */
public final class CandidateRuns implements CandidateRunner {
  /** Rounds of a cluster: few, since the search may need only the first result. */
  private static final int ROUNDS = 4;

  private final Testbed testbed;
  private final RunSpec request;
  private final Function<RunSpec, Job<Attempt>> jobs;

  // Apart, since a round must not be taken for one of the fresh runs that measure the frequency.
  private final ResultJournal<Attempt> rounds;
  private final ResultJournal<Attempt> wholeRuns;

  /** Results of rounds that the search has not asked for yet. */
  private final Map<Candidate, Queue<Attempt>> ahead = new HashMap<>();

  /**
   * @param request everything that a candidate does not vary
   * @param jobs such as {@link Signature#job}
   * @param journal directory of the results
   * @param build digest of the harness and of the system under test
   */
  public CandidateRuns(
      Testbed testbed,
      RunSpec request,
      Function<RunSpec, Job<Attempt>> jobs,
      Path journal,
      String build) {
    this.testbed = testbed;
    this.request = request;
    this.jobs = jobs;
    this.rounds = new ResultJournal<>(journal.resolve("rounds"), Attempt.class, build);
    var _ = rounds.all(); // a corrupt file must not pass for an impossible variant
    this.wholeRuns = new ResultJournal<>(journal, Attempt.class, build);
  }

  @Override
  public Attempt run(Candidate candidate) throws InterruptedException {
    Queue<Attempt> known = ahead.computeIfAbsent(candidate, _ -> new ArrayDeque<>());
    if (known.isEmpty()) {
      List<Job<Attempt>> copies = jobs.apply(candidate.of(request)).times(ROUNDS);
      try {
        known.addAll(
            new Campaign<>(testbed, Attempt::proves)
                .resuming(rounds)
                .sharingClusters(ROUNDS, Campaign::mayShare)
                .run(done -> done.isEmpty() ? copies : List.of()));
      } catch (UsageException impossible) {
        testbed.output().log("A variant was left out: " + impossible.getMessage());
        known.add(new Attempt(Reproducer.Result.INCONCLUSIVE, 0));
      }
    }
    return known.remove();
  }

  @Override
  public Attempt alone(Candidate candidate) throws InterruptedException {
    return new Campaign<>(testbed, Attempt::proves)
        .resuming(wholeRuns)
        .run(List.of(jobs.apply(candidate.of(request))))
        .getFirst();
  }
}
