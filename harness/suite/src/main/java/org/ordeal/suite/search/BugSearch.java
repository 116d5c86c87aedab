package org.ordeal.suite.search;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.systems.ChangedLines;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.cluster.systems.ExecutedCode;
import org.ordeal.cluster.systems.LineCoverage;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryResult;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.runner.plan.SeededRandom;
import org.ordeal.runner.run.Invocation;
import org.ordeal.suite.Campaign;
import org.ordeal.suite.Footprint;
import org.ordeal.suite.Job;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.draw.DrawnTrial;
import org.ordeal.suite.draw.DrawnTrial.DrawnRun;
import org.ordeal.suite.draw.DrawnTrial.DrawnWalk;
import org.ordeal.suite.draw.TrialSpace;
import org.ordeal.suite.search.CodeReach.Choice;
import org.ordeal.suite.search.CodeReach.Parent;
import org.ordeal.suite.search.SearchProgress.SearchEffort;
import org.ordeal.suite.search.SearchStore.TryMaker;
import org.ordeal.suite.search.SymptomRow.SymptomKey;
import org.ordeal.suite.search.SymptomRow.SymptomWitness;
import org.ordeal.suite.search.TrialComparison.SearchedBuilds;
import org.ordeal.suite.trial.BuildName;
import org.ordeal.suite.trial.JudgedRun;
import org.ordeal.suite.trial.JudgedRuns;
import org.ordeal.suite.trial.Scenario.TryOrder;
import org.ordeal.suite.trial.SearchScenario;

/**
 * One call of a search: it gives drawn and varied trials to the executor, has their symptoms
 * compared with the baseline, and spends up to half of its time on shrinking. Thread-safe.
 */
public final class BugSearch implements AutoCloseable {
  /** Is told of the progress, by the threads of the trials. */
  public interface SearchListener {
    /** Takes the state after each trial, with the rows that are new in it. */
    void trialEnded(SearchProgress state, List<SymptomRow> news);
  }

  /** A trial after its first try, with the time that all its tries have taken. */
  private record MadeTrial(int number, DrawnTrial drawn, TryResult result, Stopwatch watch) {}

  private record ComparedTrial(MadeTrial made, TrialComparison tries) {}

  private final SearchRequest request;
  private final SearchSubject subject;
  private final TrialSource trials;
  private final Testbed testbed;
  private final SearchStore store;

  /** Null without a baseline. */
  private final @Nullable SearchedBuilds compared;

  // Guarded by this.
  private SearchProgress state;
  private final Set<Integer> begun = new HashSet<>();

  private final Map<Integer, Map<SymptomKey, SymptomWitness>> uncompared = new TreeMap<>();
  private final WaitingTrials<ComparedTrial> waiting = new WaitingTrials<>();

  /** Counts those that have ended, so that only one runs at a time. */
  private int shrinkJobs;

  BugSearch(
      SearchRequest request,
      SearchSubject subject,
      TrialSource trials,
      LineCoverage changedLines,
      Testbed testbed,
      Path in,
      TryMaker maker) {
    this.request = request;
    this.subject = subject;
    this.trials = trials;
    this.testbed = testbed;
    this.store = new SearchStore(in.resolve(request.id()), maker, request.harness());
    BuildName baseline = request.baseline();
    this.compared = baseline == null ? null : new SearchedBuilds(request.build(), baseline, store);
    try {
      Documents.save(store.directory().resolve(SearchSubject.FILE), subject);
      this.state = store.load(request.build(), SearchProgress.before(changedLines));
    } catch (RuntimeException unreadable) {
      store.close();
      throw unreadable;
    }
  }

  /**
   * Begins or continues a search in a directory of its own below another.
   *
   * @param changes the lines whose coverage is reported; empty if they are not known
   * @param command the command line, which each run records
   * @throws EnvironmentException if the directory cannot be written, or is in use
   */
  public static BugSearch open(
      SearchRequest request,
      TrialSpace space,
      Optional<ChangedLines> changes,
      Testbed testbed,
      Path in,
      List<String> command) {
    testbed.watch(
        request.build().digest(),
        Sets.union(
            space.changes().classNames(), changes.map(ChangedLines::classNames).orElse(Set.of())));
    TryMaker maker =
        (scenario, system, id, folder) -> {
          var order =
              new TryOrder(system, null, id.seed(), 0, new Invocation(command, folder), _ -> {});
          Path run = scenario.execute(testbed, order).toRealPath();
          return scenario.read(id.in(run), new JudgedRuns(JudgedRun::of));
        };
    return new BugSearch(
        request,
        SearchSubject.of(request, space),
        TrialSource.of(space, request.seed()),
        changes.map(lines -> lines.coverage(List.of())).orElse(LineCoverage.NONE),
        testbed,
        in,
        maker);
  }

  public Path directory() {
    return store.directory();
  }

  /** Returns the results so far, with the symptoms whose comparison is not finished. */
  public synchronized SearchProgress state() {
    SearchProgress all = state;
    for (Map<SymptomKey, SymptomWitness> symptoms : uncompared.values()) {
      all = all.seen(symptoms);
    }
    return all;
  }

  public SearchResults results() {
    return SearchResults.of(subject, state(), directory());
  }

  /**
   * Searches until the budget is used up.
   *
   * @throws InterruptedException if the user asked to stop; {@link #state} has the results so far
   */
  public void run(SearchBudget budget, SearchListener listener) throws InterruptedException {
    Instant lastQuarter = budget.lastQuarter();
    var _ = new Campaign<Boolean>(testbed).run(_ -> jobs(budget, lastQuarter, listener));
    testbed.stopIfAsked();
    synchronized (this) {
      if (state.numbers().begun().isEmpty() && state.effort().hasJudgedEnough()) {
        Documents.save(directory().resolve(SearchSubject.FILE), subject.asFinished());
      }
    }
  }

  private synchronized List<Job<Boolean>> jobs(
      SearchBudget budget, Instant lastQuarter, SearchListener listener) {
    if (!budget.hasTime()) {
      return List.of();
    }
    List<Job<Boolean>> jobs = new ArrayList<>();
    state.rows().stream()
        .filter(row -> !row.shrunk() && row.key().attribution() != Attribution.INHERITED)
        .filter(_ -> budget.shrinks() && mayShrink(budget, 0))
        .findFirst()
        .ifPresent(row -> jobs.add(job("shrink", shrinkJobs, () -> shrink(row.key(), budget))));
    Function<Integer, Job<Boolean>> comparing =
        turn -> job("comparison", turn, () -> compareLater(turn, budget, listener));
    // A comparison that the deadline cuts off leaves the whole search undecided.
    (Instant.now().isAfter(lastQuarter) ? waiting.all() : waiting.due())
        .stream().map(comparing).forEach(jobs::add);
    openTrials(budget)
        .limit(testbed.capacity().atOnce(Footprint.PROCESSOR) * 2L)
        .forEach(number -> jobs.add(job("trial", number, () -> trial(number, budget, listener))));
    waiting.all().stream().map(comparing).forEach(jobs::add);
    return jobs;
  }

  private static Job<Boolean> job(String kind, int number, Job.Interruptible<Boolean> work) {
    return new Job<>(number, "", kind, Footprint.PROCESSOR, work);
  }

  private IntStream openTrials(SearchBudget budget) {
    return IntStream.range(state.numbers().next(), budget.trials())
        .filter(request.shard()::has)
        .filter(number -> !state.numbers().ahead().contains(number) && !begun.contains(number));
  }

  private synchronized boolean mayShrink(SearchBudget budget, long unlistedMillis) {
    SearchEffort effort = state.effort();
    return effort.shrinkMillis() + unlistedMillis <= effort.trialMillis()
        || openTrials(budget).findAny().isEmpty();
  }

  /** Returns whether the trial is done; the next call repeats a trial that is not. */
  private boolean trial(int number, SearchBudget budget, SearchListener listener)
      throws InterruptedException {
    Stopwatch watch = Stopwatch.createStarted();
    DrawnTrial drawn = begin(number);
    // A race need not recur, so the try of an earlier call stands.
    Optional<TryResult> earlier = store.recall(request.build(), drawn.scenario(), 0);
    TryResult result =
        earlier.filter(store::hasRun).isPresent()
            ? earlier.get()
            : store.make(request.build(), drawn.scenario(), 0);
    var made = new MadeTrial(number, drawn, result, watch.stop());
    earnForWaitingTrials(watch.elapsed());
    TrialSymptoms symptoms = symptoms(number, drawn);
    if (compared == null || TrialSymptoms.reported(result).isEmpty()) {
      finish(made, List.of(result), symptoms.of(result, _ -> null), listener);
      return true;
    }
    var tries = new TrialComparison(compared, number, symptoms.upToFailure(result), result);
    return compare(new ComparedTrial(made, tries), budget, listener);
  }

  private synchronized void earnForWaitingTrials(Duration time) {
    waiting.earn(time);
  }

  private boolean compareLater(int turn, SearchBudget budget, SearchListener listener)
      throws InterruptedException {
    ComparedTrial trial;
    synchronized (this) {
      trial = waiting.take(turn);
    }
    Duration time = advance(trial);
    synchronized (this) {
      waiting.spend(time);
    }
    return compare(trial, budget, listener);
  }

  /**
   * Makes tries for as long as a regression is likely. Then the trial is done, or waits. The first
   * try of the baseline settles most symptoms, so it is made even after the deadline.
   */
  private boolean compare(ComparedTrial trial, SearchBudget budget, SearchListener listener)
      throws InterruptedException {
    while (trial.tries.isUrgent() && (budget.hasTime() || trial.tries.lacksBaseline())) {
      earnForWaitingTrials(advance(trial));
    }
    if (trial.tries.isFinished()) {
      finish(trial.made, trial.tries.witnesses(), answered(trial), listener);
      return true;
    }
    synchronized (this) {
      uncompared.put(trial.made.number, answered(trial));
      waiting.add(trial);
    }
    return false;
  }

  /** Makes one try of a comparison, and returns its time. */
  private Duration advance(ComparedTrial trial) throws InterruptedException {
    synchronized (this) {
      uncompared.put(trial.made.number, answered(trial)); // for an interrupt
    }
    Duration before = trial.made.watch.elapsed();
    trial.made.watch.start();
    trial.tries.advance();
    return trial.made.watch.stop().elapsed().minus(before);
  }

  private Map<SymptomKey, SymptomWitness> answered(ComparedTrial trial) {
    TrialSymptoms reader = symptoms(trial.made.number, trial.made.drawn);
    Map<Symptom, Attribution> unread = new HashMap<>(trial.tries.answers());
    Map<SymptomKey, SymptomWitness> symptoms = new LinkedHashMap<>();
    for (TryResult witness : trial.tries.witnesses()) {
      symptoms.putAll(reader.of(witness, unread::remove));
    }
    symptoms.keySet().removeIf(key -> key.attribution() == null);
    return symptoms;
  }

  /** Ends a trial, and deletes those of its runs that no row needs. */
  private void finish(
      MadeTrial made,
      List<TryResult> runs,
      Map<SymptomKey, SymptomWitness> symptoms,
      SearchListener listener) {
    int number = made.number;
    DrawnTrial drawn = made.drawn;
    TryResult result = made.result;
    Set<CodePlace> passed =
        ExecutedCode.of(directory().resolve(result.id().directory())).orElse(Set.of());
    Set<CodePlace> changed = passed.stream().filter(trials::isChanged).collect(Collectors.toSet());
    int walks = drawn instanceof DrawnWalk ? 1 : 0;
    long faults = result.faults().size() - 1L;
    int judged = drawn instanceof DrawnRun && SearchScenario.isJudged(result) ? 1 : 0;
    synchronized (this) {
      List<SymptomKey> fresh =
          symptoms.keySet().stream().filter(key -> state.row(key).isEmpty()).toList();
      uncompared.remove(number);
      begun.remove(number);
      // The variations of a new failure would only find it again.
      boolean mayBeVaried =
          symptoms.keySet().stream().allMatch(key -> key.attribution() == Attribution.INHERITED);
      CodeReach reach =
          mayBeVaried && drawn instanceof DrawnRun(RunSpec spec)
              ? state.reach().after(changed, number, new Parent(spec, !symptoms.isEmpty(), 0))
              : state.reach();
      update(
          state
              .done(number, request.shard(), drawn, passed)
              .with(reach)
              .plus(new SearchEffort(1, walks, judged, faults, made.watch.elapsed().toMillis(), 0))
              .seen(symptoms),
          runs.stream().map(run -> run.id().directory()).toList());
      listener.trialEnded(state, fresh.stream().flatMap(key -> state.row(key).stream()).toList());
    }
  }

  /**
   * Returns the trial of a number. Half of them vary the parent of a rare place, if there is one.
   */
  private synchronized DrawnTrial begin(int number) {
    begun.add(number);
    DrawnTrial earlier = state.numbers().begun().get(number);
    if (earlier != null) {
      return earlier;
    }
    Optional<Choice> parent =
        new SeededRandom(request.seed()).split("varies " + number).nextBoolean()
            ? state.reach().rarest(state.effort().trials() - state.effort().walks())
            : Optional.empty();
    DrawnTrial drawn =
        parent
            .flatMap(one -> trials.vary(one.spec(), one.place(), number))
            .<DrawnTrial>map(DrawnRun::new)
            .orElseGet(() -> trials.draw(number));
    CodeReach reach = parent.map(one -> state.reach().varied(one.trial())).orElse(state.reach());
    state = state.begin(number, drawn).with(reach);
    store.save(state);
    return drawn;
  }

  private TrialSymptoms symptoms(int number, DrawnTrial drawn) {
    return new TrialSymptoms(directory(), number, drawn);
  }

  /**
   * Shrinks the witness of a row for as long as the share of time allows, and at least by a try.
   */
  private boolean shrink(SymptomKey key, SearchBudget budget) throws InterruptedException {
    DrawnTrial failing;
    synchronized (this) {
      failing = state.row(key).orElseThrow().witness().drawn();
    }
    AtomicLong spentMillis = new AtomicLong();
    TrialShrinker shrinker =
        new TrialShrinker(
            failing,
            request.limits().properties().keySet(),
            smaller -> {
              Stopwatch watch = Stopwatch.createStarted();
              boolean known = isKnownToPass(key, smaller);
              boolean fails = !known && adoptIfFailing(key, smaller);
              spentMillis.addAndGet(known ? 0 : watch.elapsed().toMillis() + 1);
              return fails;
            },
            () ->
                budget.hasTime()
                    && (spentMillis.get() == 0 || mayShrink(budget, spentMillis.get())));
    boolean finished = shrinker.shrink();
    synchronized (this) {
      SymptomWitness witness = state.row(key).orElseThrow().witness();
      SearchProgress after = state.plus(new SearchEffort(0, 0, 0, 0, 0, spentMillis.get()));
      // Symptoms that have followed this one through all steps have their cause in the same parts.
      for (SymptomRow row : finished ? state.rows() : List.<SymptomRow>of()) {
        if (row.witness().directory().equals(witness.directory())) {
          after = after.with(new SymptomRow(row.key(), row.trials(), row.witness(), true));
        }
      }
      update(after, List.of(witness.directory()));
      shrinkJobs++;
    }
    return finished;
  }

  private boolean isKnownToPass(SymptomKey key, DrawnTrial smaller) {
    if (smaller instanceof DrawnRun(RunSpec spec)) {
      try {
        var _ = Testbed.plan(spec);
      } catch (OrdealException impossible) {
        return true;
      }
    }
    return store
        .recall(request.build(), smaller.scenario(), 0)
        .filter(
            old -> old.occurrences().stream().noneMatch(one -> one.symptom().equals(key.symptom())))
        .isPresent();
  }

  /** Runs a smaller trial. If it shows a symptom, it replaces the witness wherever it can. */
  private boolean adoptIfFailing(SymptomKey key, DrawnTrial smaller) throws InterruptedException {
    TryResult result = store.make(request.build(), smaller.scenario(), 0);
    synchronized (this) {
      SymptomWitness old = state.row(key).orElseThrow().witness();
      Map<SymptomKey, SymptomWitness> shown =
          symptoms(old.trial(), smaller).of(result, _ -> key.attribution());
      boolean fails = shown.containsKey(key);
      SearchProgress after = state;
      for (SymptomRow row : fails ? state.rows() : List.<SymptomRow>of()) {
        SymptomWitness better = shown.get(row.key());
        if (better != null && row.witness().directory().equals(old.directory())) {
          after = after.with(new SymptomRow(row.key(), row.trials(), better, false));
        }
      }
      // The same symptom with the label of another defect is no failure of this row.
      store.remember(
          request.build(), fails ? result : TryResult.empty(result.id(), result.state(), ""));
      update(after, List.of(result.id().directory()));
      return fails;
    }
  }

  /**
   * Stores a state, and then deletes the runs that it does not need, of these and an older state.
   */
  private synchronized void update(SearchProgress next, List<String> newRuns) {
    Set<String> needless = new HashSet<>(state.witnesses());
    needless.addAll(newRuns);
    needless.removeAll(next.witnesses());
    state = next;
    store.save(next);
    needless.forEach(store::discard);
  }

  @Override
  public void close() {
    store.close();
  }
}
