package org.ordeal.campaigns.reproduce;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ordeal.history.Schedule;

/**
 * Searches for the smallest run that fails as another did. For one use, by one thread.
 *
 * <ol>
 *   <li>Repeat the original until its frequency is known.
 *   <li>If it fails in fewer than half of the runs, try variants that may fail more often, and keep
 *       the best (successive halving; Karnin, Koren and Somekh, "Almost optimal exploration in
 *       multi-armed bandits", ICML 2013).
 *   <li>Leave out one fault after the other. A fault is needed if the rest stays quiet for as many
 *       runs as the frequency demands; one failure shows that it is not.
 *   <li>Make the rest smaller, where it fails as often as before.
 *   <li>Measure the frequency of the result in fresh runs, each on a new cluster: those that chose
 *       it are biased, and were rounds of series.
 * </ol>
 *
 * <p>Runs that prove nothing are repeated and count for nothing. The same results lead to the same
 * runs, so recorded results continue a search.
 */
public final class Reproducer {

  private static final int ENOUGH_FAILURES = 3;
  private static final int MAX_MEASURING = 40;
  private static final int FRESH_RUNS = 20;
  private static final int MIN_FRESH_RUNS = 3;
  private static final int CONFIRMING_RUNS = 4;

  /** The part of the time after which the search ends, so that some is left for fresh runs. */
  private static final double SEARCH_SHARE = 0.7;

  /** A failure with a lower frequency is worth the search for variants. */
  private static final double FREQUENT = 0.5;

  /** Rounds of the successive halving. */
  private static final List<SearchRound> ROUNDS =
      List.of(new SearchRound(8, 3), new SearchRound(3, 6));

  private static final int RUNS_OF_BEST_VARIANT = 10;

  private record SearchRound(int variants, int runs) {}

  /** A candidate and how often it is known to fail. */
  private record Known(Candidate candidate, Frequency frequency) {}

  /** Result of a run with respect to the failure that is searched for. */
  public enum Result {
    FAILED,
    /** The failure did not occur. */
    HELD,
    /** The run proved nothing. */
    INCONCLUSIVE
  }

  /**
   * One run.
   *
   * @param result its result
   * @param seconds its duration
   */
  public record Attempt(Result result, double seconds) {
    boolean proves() {
      return result != Result.INCONCLUSIVE;
    }
  }

  /** Executes a candidate once. */
  @FunctionalInterface
  public interface CandidateRunner {
    /**
     * Runs the candidate.
     *
     * @throws InterruptedException where the user asked to stop
     */
    Attempt run(Candidate candidate) throws InterruptedException;

    /** Runs the candidate as its command does: on a cluster of its own, by its exact times. */
    default Attempt alone(Candidate candidate) throws InterruptedException {
      return run(candidate);
    }
  }

  private final CountedRuns trials;
  private final Function<Candidate, List<Candidate>> variants;
  private final double budgetSeconds;
  private final Consumer<String> log;
  private boolean incomplete;

  /**
   * @param variants finds changed runs that may fail more often
   * @param budget time for all runs together; the last ones may exceed it
   * @param log takes a line for whoever waits
   */
  public Reproducer(
      CandidateRunner trial,
      Function<Candidate, List<Candidate>> variants,
      Duration budget,
      Consumer<String> log) {
    this.trials = new CountedRuns(trial);
    this.variants = variants;
    this.budgetSeconds = budget.toMillis() / 1e3;
    this.log = log;
  }

  /**
   * Returns the smallest run that was found to fail as the original did.
   *
   * @throws InterruptedException where a trial was interrupted
   */
  public Reproduction search(Candidate original) throws InterruptedException {
    Frequency measured = measure(original);
    if (measured.failures() == 0) {
      return new Reproduction(
          original,
          measured,
          measured,
          trials.secondsPerRun(),
          trials.runs(),
          trials.inconclusive(),
          !incomplete);
    }
    Known best = moreFrequent(new Known(original, measured));
    best = fewerFaults(best);
    best = confirmed(smaller(best), best);
    double before = trials.seconds();
    int runsBefore = trials.runs();
    Frequency fresh = fresh(best.candidate());
    return new Reproduction(
        best.candidate(),
        measured,
        fresh,
        (trials.seconds() - before) / Math.max(1, trials.runs() - runsBefore),
        trials.runs(),
        trials.inconclusive(),
        !incomplete);
  }

  // ---- frequency ------------------------------------------------------------------------------

  private Frequency measure(Candidate candidate) throws InterruptedException {
    Frequency frequency =
        trials.repeat(
            candidate,
            seen ->
                seen.failures() < ENOUGH_FAILURES && seen.runs() < MAX_MEASURING && timeToSearch());
    tell("the whole schedule", frequency);
    return frequency;
  }

  private Frequency fresh(Candidate candidate) throws InterruptedException {
    trials.shareNoMore();
    Frequency frequency =
        trials.repeat(
            candidate,
            seen ->
                seen.runs() < MIN_FRESH_RUNS
                    || (seen.runs() < FRESH_RUNS
                        && trials.seconds() + trials.secondsPerRun() <= budgetSeconds));
    tell("the result", frequency);
    return frequency;
  }

  /** Returns whether there is time for another run; the search is incomplete if there is not. */
  private boolean timeToSearch() {
    boolean time = timeFor(1);
    incomplete |= !time;
    return time;
  }

  private boolean timeFor(int more) {
    return trials.seconds() + more * trials.secondsPerRun() <= SEARCH_SHARE * budgetSeconds;
  }

  private void tell(String what, Frequency frequency) {
    log.accept(
        "run %d: %s failed in %d of %d runs"
            .formatted(trials.runs(), what, frequency.failures(), frequency.runs()));
  }

  // ---- amplify --------------------------------------------------------------------------------

  private Known moreFrequent(Known original) throws InterruptedException {
    List<Candidate> candidates =
        original.frequency().share() < FREQUENT ? variants.apply(original.candidate()) : List.of();
    if (candidates.isEmpty()) {
      return original;
    }
    int needed = runsOfRounds() + MAX_MEASURING;
    if (!timeFor(needed)) {
      log.accept(
          "Variants that may fail more often are left out; they need --budget %.0fm."
              .formatted(
                  Math.ceil(
                      (trials.seconds() + needed * trials.secondsPerRun()) / SEARCH_SHARE / 60)));
      return original;
    }
    List<Known> field =
        new ArrayList<>(candidates.stream().map(c -> new Known(c, Frequency.NONE)).toList());
    for (SearchRound round : ROUNDS) {
      field = best(field, round);
    }
    if (field.isEmpty()) {
      return original;
    }
    Candidate first = field.getFirst().candidate();
    Frequency frequency = trials.repeat(first, RUNS_OF_BEST_VARIANT);
    tell("the best variant", frequency);
    // A variant chosen for failing often is overestimated, so the original's runs count too.
    return frequency.share() > original.frequency().share()
        ? new Known(first, frequency.plus(original.frequency()))
        : original;
  }

  private static int runsOfRounds() {
    return RUNS_OF_BEST_VARIANT
        + ROUNDS.stream().mapToInt(round -> round.variants() * round.runs()).sum();
  }

  /** Runs the leading candidates, and sorts them by frequency. */
  private List<Known> best(List<Known> field, SearchRound round) throws InterruptedException {
    List<Known> measured = new ArrayList<>();
    for (Known known : field.subList(0, Math.min(field.size(), round.variants()))) {
      Frequency more = trials.repeat(known.candidate(), round.runs());
      if (more.runs() == round.runs()) {
        measured.add(new Known(known.candidate(), known.frequency().plus(more)));
      }
    }
    measured.sort(Comparator.comparingDouble((Known k) -> k.frequency().share()).reversed());
    return measured;
  }

  // ---- shrink ---------------------------------------------------------------------------------

  /**
   * Leaves out faults in turn, so that those that are not needed go first, and the last one last:
   * it is the most likely cause. A fault is needed once the run without it was quiet as often as
   * the frequency demands, which is known better with each fault that goes.
   */
  private Known fewerFaults(Known start) throws InterruptedException {
    Known best = start;
    List<Integer> quiet =
        new ArrayList<>(Collections.nCopies(start.candidate().schedule().faults().size(), 0));
    int position = undecided(quiet, best.frequency());
    while (position >= 0 && timeToSearch()) {
      Candidate without = without(best.candidate(), position);
      switch (trials.run(without)) {
        case HELD -> quiet.set(position, quiet.get(position) + 1);
        case INCONCLUSIVE -> {
          quiet.set(position, Integer.MAX_VALUE);
          incomplete = true;
        }
        case FAILED -> {
          Frequency seen = new Frequency(1, quiet.remove(/* index */ position) + 1);
          best = new Known(without, best.frequency().plus(seen));
          log.accept("run %d: %d faults still fail".formatted(trials.runs(), quiet.size()));
        }
      }
      position = undecided(quiet, best.frequency());
    }
    return best;
  }

  /** Returns the fault whose need is known least; -1 if all are needed. */
  private static int undecided(List<Integer> quiet, Frequency frequency) {
    return IntStream.range(0, quiet.size())
        .filter(i -> quiet.get(i) < frequency.quietRuns())
        .boxed()
        .min(Comparator.comparing(quiet::get))
        .orElse(-1);
  }

  private static Candidate without(Candidate candidate, int position) {
    List<Schedule.Entry> kept = new ArrayList<>(candidate.schedule().faults());
    kept.remove(position);
    return candidate.with(candidate.schedule().only(kept));
  }

  /** Returns a changed run that failed; empty where it failed too seldom, or there is no time. */
  private Optional<Known> stillFails(Candidate changed, Known before) throws InterruptedException {
    int quiet = before.frequency().quietRuns();
    Frequency seen =
        trials.repeat(changed, s -> s.failures() == 0 && s.runs() < quiet && timeToSearch());
    return seen.failures() == 0
        ? Optional.empty()
        : Optional.of(new Known(changed, before.frequency().plus(seen)));
  }

  /**
   * Returns the smaller run unless it fails clearly less often: its last steps may have been luck.
   */
  private Known confirmed(Known smaller, Known before) throws InterruptedException {
    if (smaller.candidate().equals(before.candidate())) {
      return before;
    }
    int expected = (int) Math.max(1, CONFIRMING_RUNS * before.frequency().share());
    Frequency seen =
        trials.repeat(
            smaller.candidate(),
            s -> s.failures() < expected && s.runs() - s.failures() <= CONFIRMING_RUNS - expected);
    tell("the smaller run", seen);
    return seen.failures() >= expected ? smaller : before;
  }

  private Known smaller(Known start) throws InterruptedException {
    Known best = start;
    Optional<Candidate> shorter = Simplifications.withoutWaiting(best.candidate());
    if (shorter.isPresent()) {
      best = stillFails(shorter.get(), best).orElse(best);
    }
    for (Function<Candidate, Optional<Candidate>> simplification :
        Simplifications.of(best.candidate())) {
      Optional<Candidate> next = simplification.apply(best.candidate());
      while (next.isPresent() && failsAtOnce(next.get())) {
        best = new Known(next.get(), best.frequency());
        next = simplification.apply(best.candidate());
      }
    }
    return best;
  }

  /** Returns whether two runs of two fail: a smaller run is not worth a rarer failure. */
  private boolean failsAtOnce(Candidate changed) throws InterruptedException {
    return trials
            .repeat(changed, s -> s.runs() < 2 && s.failures() == s.runs() && timeToSearch())
            .failures()
        == 2;
  }
}
