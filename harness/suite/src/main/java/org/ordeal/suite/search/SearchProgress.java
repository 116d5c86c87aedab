package org.ordeal.suite.search;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.cluster.systems.LineCoverage;
import org.ordeal.history.Verdict;
import org.ordeal.suite.Shard;
import org.ordeal.suite.draw.DrawnTrial;
import org.ordeal.suite.search.SymptomRow.SymptomKey;
import org.ordeal.suite.search.SymptomRow.SymptomWitness;
import org.ordeal.suite.trial.SearchScenario;

/**
 * {@code search.json}: all that a search has found, and where it continues. Its size does not grow
 * with the number of trials. Immutable.
 *
 * @param numbers which trials are done, and which are begun
 * @param settings the names of all that some run has set
 * @param rows the most urgent first
 * @param coverage of the changed lines, by the first run of each trial
 */
public record SearchProgress(
    TrialNumbers numbers,
    SearchEffort effort,
    Set<String> settings,
    List<SymptomRow> rows,
    LineCoverage coverage,
    CodeReach reach) {

  /**
   * The position of a search among the trials of its shard.
   *
   * @param next the number of the first trial that is not done
   * @param ahead later trials that are done
   * @param begun trials that are not done. A later call must make the same, although it would now
   *     vary other parents: their symptoms may be waiting for a comparison
   */
  public record TrialNumbers(int next, Set<Integer> ahead, Map<Integer, DrawnTrial> begun) {
    static final TrialNumbers NONE = new TrialNumbers(0, Set.of(), Map.of());

    public TrialNumbers {
      ahead = Collections.unmodifiableSet(new TreeSet<>(ahead));
      begun = Collections.unmodifiableMap(new TreeMap<>(begun));
    }

    TrialNumbers begin(int trial, DrawnTrial drawn) {
      Map<Integer, DrawnTrial> open = new HashMap<>(begun);
      open.put(trial, drawn);
      return new TrialNumbers(next, ahead, open);
    }

    TrialNumbers done(int trial, Shard shard) {
      Set<Integer> later = new HashSet<>(ahead);
      later.add(trial);
      int first = next;
      while (later.remove(first) || !shard.has(first)) {
        first++;
      }
      return new TrialNumbers(first, later, Maps.filterKeys(begun, open -> open != trial));
    }
  }

  /**
   * The work of all calls of a search. Times are sums over the tries, which run side by side.
   *
   * @param walks those among the trials
   * @param judged the trials of clusters that were {@linkplain SearchScenario#isJudged judged}
   * @param faults those that took effect in drawn trials
   * @param trialMillis of drawn trials and their comparison with the baseline
   */
  public record SearchEffort(
      int trials, int walks, int judged, long faults, long trialMillis, long shrinkMillis) {
    /** Walks do not count: they test no broker. */
    public boolean hasJudgedEnough() {
      return SearchScenario.areEnough(judged, trials - walks);
    }

    SearchEffort plus(SearchEffort more) {
      return new SearchEffort(
          trials + more.trials,
          walks + more.walks,
          judged + more.judged,
          faults + more.faults,
          trialMillis + more.trialMillis,
          shrinkMillis + more.shrinkMillis);
    }
  }

  public SearchProgress {
    settings = Collections.unmodifiableSet(new TreeSet<>(settings));
    rows = rows.stream().sorted(SymptomRow.BY_URGENCY).toList();
  }

  /** Returns the state of a search that has not begun. */
  static SearchProgress before(LineCoverage changedLines) {
    return new SearchProgress(
        TrialNumbers.NONE,
        new SearchEffort(0, 0, 0, 0, 0, 0),
        Set.of(),
        List.of(),
        changedLines,
        CodeReach.NONE);
  }

  /**
   * A search that has judged too few clusters proves nothing. Nor does one with a trial that is
   * only begun: an earlier call may have seen its symptom.
   */
  public Verdict verdict() {
    Set<Verdict> all = rows.stream().map(SymptomRow::verdict).collect(Collectors.toSet());
    return Verdict.of(
        all.contains(Verdict.FAIL),
        all.contains(Verdict.UNKNOWN) || !effort.hasJudgedEnough() || !numbers.begun().isEmpty());
  }

  Optional<SymptomRow> row(SymptomKey key) {
    return rows.stream().filter(row -> row.key().equals(key)).findFirst();
  }

  SearchProgress begin(int trial, DrawnTrial drawn) {
    return new SearchProgress(numbers.begin(trial, drawn), effort, settings, rows, coverage, reach);
  }

  /** Takes a trial with all places that it has passed. */
  SearchProgress done(int trial, Shard shard, DrawnTrial drawn, Set<CodePlace> passed) {
    Set<String> set = Sets.union(settings, drawn.settingsOfBrokers());
    return new SearchProgress(
        numbers.done(trial, shard), effort, set, rows, coverage.after(passed), reach);
  }

  SearchProgress with(CodeReach changed) {
    return new SearchProgress(numbers, effort, settings, rows, coverage, changed);
  }

  private SearchProgress withRows(List<SymptomRow> all) {
    return new SearchProgress(numbers, effort, settings, all, coverage, reach);
  }

  SearchProgress plus(SearchEffort more) {
    return new SearchProgress(numbers, effort.plus(more), settings, rows, coverage, reach);
  }

  /** Counts the symptoms of a drawn trial. The first trial that shows a symptom is its witness. */
  SearchProgress seen(Map<SymptomKey, SymptomWitness> symptoms) {
    SearchProgress state = this;
    for (Map.Entry<SymptomKey, SymptomWitness> one : symptoms.entrySet()) {
      state =
          state.with(
              row(one.getKey())
                  .map(
                      old ->
                          new SymptomRow(old.key(), old.trials() + 1, old.witness(), old.shrunk()))
                  .orElse(new SymptomRow(one.getKey(), 1, one.getValue(), false)));
    }
    return state;
  }

  /** Returns the same rows, with the directories of their witnesses resolved against another. */
  SearchProgress locatedIn(Path directory) {
    return withRows(
        rows.stream()
            .map(
                row ->
                    new SymptomRow(
                        row.key(), row.trials(), row.witness().in(directory), row.shrunk()))
            .toList());
  }

  /** Returns the sum of two searches, which cannot be continued. A shrunk witness is preferred. */
  SearchProgress merged(SearchProgress other) {
    SearchProgress sum =
        new SearchProgress(
            TrialNumbers.NONE,
            effort.plus(other.effort),
            Sets.union(settings, other.settings),
            rows,
            coverage.merged(other.coverage),
            CodeReach.NONE);
    for (SymptomRow added : other.rows) {
      Optional<SymptomRow> own = row(added.key());
      SymptomRow best = own.filter(one -> one.shrunk() || !added.shrunk()).orElse(added);
      int trials = added.trials() + own.map(SymptomRow::trials).orElse(0);
      sum = sum.with(new SymptomRow(best.key(), trials, best.witness(), best.shrunk()));
    }
    return sum;
  }

  /** Adds the rows that only another copy of a shard has. Its variations were other trials. */
  SearchProgress withRowsOf(SearchProgress copy) {
    return withRows(
        Stream.concat(rows.stream(), copy.rows.stream().filter(one -> row(one.key()).isEmpty()))
            .toList());
  }

  /** Adds a row, or replaces the row with its key. */
  SearchProgress with(SymptomRow changed) {
    List<SymptomRow> all = new ArrayList<>(rows);
    all.removeIf(row -> row.key().equals(changed.key()));
    all.add(changed);
    return withRows(all);
  }

  Set<String> witnesses() {
    return rows.stream().map(row -> row.witness().directory()).collect(Collectors.toSet());
  }
}
