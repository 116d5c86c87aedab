package org.ordeal.suite.search;

import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunSpec;
import org.ordeal.suite.Shard;
import org.ordeal.suite.search.SymptomRow.SymptomKey;
import org.ordeal.suite.search.SymptomRow.SymptomWitness;

/**
 * {@code search.json}: all that a search has found, and where it continues. Its size does not grow
 * with the number of trials. Immutable.
 *
 * @param next the number of the first trial of the shard that is not done
 * @param ahead later trials that are done
 * @param settings the names of all that some trial has set
 * @param rows the most urgent first
 */
public record SearchProgress(
    int next,
    Set<Integer> ahead,
    SearchEffort effort,
    Set<String> settings,
    List<SymptomRow> rows) {
  static final SearchProgress NEW =
      new SearchProgress(0, Set.of(), new SearchEffort(0, 0, 0, 0, 0), Set.of(), List.of());

  /**
   * The work of all calls of a search. Times are sums over the tries, which run side by side.
   *
   * @param faults those that took effect in drawn trials
   * @param acknowledged messages of drawn trials
   * @param trialMillis of drawn trials and their comparison with the baseline
   */
  public record SearchEffort(
      int trials, long faults, long acknowledged, long trialMillis, long shrinkMillis) {
    SearchEffort plus(SearchEffort more) {
      return new SearchEffort(
          trials + more.trials,
          faults + more.faults,
          acknowledged + more.acknowledged,
          trialMillis + more.trialMillis,
          shrinkMillis + more.shrinkMillis);
    }
  }

  public SearchProgress {
    ahead = Collections.unmodifiableSet(new TreeSet<>(ahead));
    settings = Collections.unmodifiableSet(new TreeSet<>(settings));
    rows = rows.stream().sorted(SymptomRow.BY_URGENCY).toList();
  }

  /** A search that has judged no message proves nothing. */
  public Verdict verdict() {
    Set<Verdict> all = rows.stream().map(SymptomRow::verdict).collect(Collectors.toSet());
    return Verdict.of(
        all.contains(Verdict.FAIL), all.contains(Verdict.UNKNOWN) || effort.acknowledged == 0);
  }

  Optional<SymptomRow> row(SymptomKey key) {
    return rows.stream().filter(row -> row.key().equals(key)).findFirst();
  }

  SearchProgress done(int trial, Shard shard, RunSpec spec) {
    Set<Integer> later = new HashSet<>(ahead);
    later.add(trial);
    int first = next;
    while (later.remove(first) || !shard.has(first)) {
      first++;
    }
    return new SearchProgress(
        first, later, effort, Sets.union(settings, spec.cluster().properties().keySet()), rows);
  }

  SearchProgress plus(SearchEffort more) {
    return new SearchProgress(next, ahead, effort.plus(more), settings, rows);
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
    return new SearchProgress(
        next,
        ahead,
        effort,
        settings,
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
            0, Set.of(), effort.plus(other.effort), Sets.union(settings, other.settings), rows);
    for (SymptomRow added : other.rows) {
      Optional<SymptomRow> own = row(added.key());
      SymptomRow best = own.filter(one -> one.shrunk() || !added.shrunk()).orElse(added);
      int trials = added.trials() + own.map(SymptomRow::trials).orElse(0);
      sum = sum.with(new SymptomRow(best.key(), trials, best.witness(), best.shrunk()));
    }
    return sum;
  }

  /** Adds a row, or replaces the row with its key. */
  SearchProgress with(SymptomRow changed) {
    List<SymptomRow> all = new ArrayList<>(rows);
    all.removeIf(row -> row.key().equals(changed.key()));
    all.add(changed);
    return new SearchProgress(next, ahead, effort, settings, all);
  }

  Set<String> witnesses() {
    return rows.stream().map(row -> row.witness().directory()).collect(Collectors.toSet());
  }
}
