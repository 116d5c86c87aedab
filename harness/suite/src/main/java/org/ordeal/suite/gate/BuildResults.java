package org.ordeal.suite.gate;

import static org.ordeal.suite.gate.ResultStore.digest;

import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.SpecFile;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.suite.gate.Work.WorkSpec;

/**
 * All results of one build.
 *
 * @param baseline whether it is the build that the release is compared with
 * @param runs with any verdict; no two are copies of one run
 * @param unsettled runs that the harness spoiled, or that lack a history, and have not been
 *     repeated
 */
record BuildResults(
    Build build,
    boolean baseline,
    List<JudgedRun> runs,
    List<StoredRun> unsettled,
    Map<Path, ExplorationResults> explorations,
    Map<Path, ConformanceReport> conformance) {

  /** Stands for the baseline where there is none. */
  static final BuildResults NONE =
      new BuildResults(
          new Build("", "", "", "", 0), true, List.of(), List.of(), Map.of(), Map.of());

  /** Chooses the results of a build, and judges its runs. */
  static BuildResults of(
      Build build, boolean baseline, ResultStore store, Function<StoredRun, JudgedRun> judge) {
    List<StoredRun> stored = store.only(run -> build.isSame(run.provenance().build())).runs();
    Map<List<Object>, JudgedRun> runs = new LinkedHashMap<>();
    List<StoredRun> unsettled = new ArrayList<>();
    for (StoredRun run : stored) {
      if (!Files.exists(new RunDirectory(run.path()).history())) {
        unsettled.add(run);
        continue;
      }
      JudgedRun judged = judge.apply(run);
      Results results = judged.results();
      if (judged.spoiled()) {
        unsettled.add(run);
      }
      // A copy that is judged otherwise than its original must not hide behind it.
      runs.putIfAbsent(
          List.of(
              run.info(),
              results.verdict(),
              results.failures(),
              judged.withoutFact(),
              results.notes(),
              results.inconclusive(),
              results.proven(),
              results.acknowledgements()),
          judged);
    }
    List<StoredRun> settled = stored.stream().filter(run -> !unsettled.contains(run)).toList();
    unsettled.removeIf(run -> settled.stream().anyMatch(later -> later.repeats(run)));
    Map<Path, ExplorationResults> explorations = new TreeMap<>(store.explorations());
    explorations.values().removeIf(each -> !each.subject().digest().equals(build.digest()));
    Map<Path, ConformanceReport> conformance = new TreeMap<>(store.conformance());
    conformance.values().removeIf(r -> r.build().isEmpty() || !digest(r).equals(build.digest()));
    return new BuildResults(
        build, baseline, List.copyOf(runs.values()), unsettled, explorations, conformance);
  }

  List<JudgedRun> runs(Scope scope) {
    return runs.stream().filter(scope::contains).toList();
  }

  /** Returns whether another build can waive failures of this one: it cannot waive its own. */
  boolean differsFrom(BuildResults other) {
    return Digests.identifies(other.build.digest()) && !other.build.digest().equals(build.digest());
  }

  /** Returns the same results, in which each run knows whether its failure is accepted. */
  BuildResults admittedBy(Admission admission) {
    List<JudgedRun> admitted = runs.stream().map(admission::admit).toList();
    return new BuildResults(build, baseline, admitted, unsettled, explorations, conformance);
  }

  /**
   * Returns an odd seed that depends on the build and on a specification, so that each build meets
   * other cases, and every machine plans the same.
   */
  long seed(Object spec) {
    return Long.parseLong(Documents.digest(List.of(build.digest(), spec)).substring(0, 7), 16) | 1;
  }

  Work work(int number, Scope rule, WorkSpec spec) {
    return new Work(number, rule.name(), spec, build.system(), baseline);
  }

  /** Returns whether a specification was run and the harness has spoiled the run. */
  boolean mustRepeat(RunSpec spec) {
    String digest = SpecFile.digest(spec);
    return unsettled.stream().anyMatch(run -> run.job().digest().equals(digest));
  }

  /** Returns whether a specification was run, and must not be run again. */
  boolean ran(RunSpec spec) {
    String digest = SpecFile.digest(spec);
    return !mustRepeat(spec)
        && runs.stream().anyMatch(run -> run.stored().job().digest().equals(digest));
  }

  /** Returns the directories of the results, without unknown runs and explorations. */
  Stream<Path> decided() {
    return Streams.concat(
        runs.stream().filter(run -> !run.is(Verdict.UNKNOWN)).map(run -> run.stored().path()),
        Maps.filterValues(explorations, ExplorationRule::counts).keySet().stream(),
        conformance.keySet().stream());
  }

  /** Returns the runs for a summary, without the unknown runs that a repetition has replaced. */
  Stream<SummaryRun> summarized() {
    return runs.stream()
        .filter(
            run -> !run.is(Verdict.UNKNOWN) || !run.spoiled() || unsettled.contains(run.stored()))
        .map(
            run ->
                new SummaryRun(
                    run.stored().path(),
                    build.system() + ", " + run.info().topology(),
                    run.info().flush().property(),
                    run.info().runtime(),
                    run.results()));
  }
}
