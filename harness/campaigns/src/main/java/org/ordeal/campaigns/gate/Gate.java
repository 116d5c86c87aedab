package org.ordeal.campaigns.gate;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.coverage.Coverage;
import org.ordeal.campaigns.coverage.Situation;
import org.ordeal.checks.CheckBudget;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.history.Results;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.Judge;

/** Checks stored runs against a policy. Immutable. */
public final class Gate {

  /**
   * One thing that the policy asks for, and whether the runs show it.
   *
   * @param line line of the policy file, from 1; 0 where it is about runs that no line asks for
   * @param held whether it is shown, or its failure is a known finding
   * @param sentence what was asked for and what was found
   * @param run the run that decided, where one run did
   * @param known the known findings that explain the failure of the run; null for anything else
   */
  public record Finding(
      int line, boolean held, String sentence, @Nullable String run, @Nullable String known) {}

  /**
   * The decision on a release.
   *
   * @param policy name of the policy
   * @param open whether the release passes
   * @param runs how many runs were checked
   * @param judged the builds that were judged; one for each system that the policy names
   * @param leftOut the builds whose runs were left out
   * @param comparedWith the builds of the baseline
   * @param findings what stands against builds and single runs, then every demand
   * @param coverage how much the judged runs have tested
   */
  public record Decision(
      String policy,
      boolean open,
      int runs,
      List<Build> judged,
      List<Build> leftOut,
      List<Build> comparedWith,
      List<Finding> findings,
      Coverage coverage) {}

  private final Function<RunDirectory, Results> judge;
  private final LocalDate today;

  /** Creates a gate that judges each run anew from its history, as of today in UTC. */
  public Gate() {
    this(run -> Judge.of(run).judge(CheckBudget.standard()), LocalDate.now(ZoneOffset.UTC));
  }

  Gate(Function<RunDirectory, Results> judge, LocalDate today) {
    this.judge = judge;
    this.today = today;
  }

  /**
   * Checks runs against a policy.
   *
   * @param runs directories of runs, or of stores
   * @param baseline runs of an earlier release that {@code p99Factor} compares with; may be empty
   * @param builds the builds to judge, by system name or by the beginning of a digest; empty for
   *     the newest
   * @throws org.ordeal.model.failure.UsageException if a file is missing or corrupt, or there is no
   *     such build
   */
  public Decision decide(
      Path policyFile, List<Path> runs, List<Path> baseline, List<String> builds) {
    Policy policy = Policy.read(policyFile);
    List<StoredRun> stored = StoredRun.below(runs);
    List<String> systems =
        Stream.concat(
                policy.demands().stream().map(Demand::scope),
                policy.explorations().stream().map(ExplorationDemand::scope))
            .map(Scope::system)
            .toList();
    Map<String, Build> chosen = Build.newest(systems, Build.only(builds, stored));
    List<StoredRun> weighed =
        stored.stream().filter(r -> chosen.values().stream().anyMatch(b -> b.made(r))).toList();
    Set<RunInfo> same = weighed.stream().map(StoredRun::info).collect(Collectors.toSet());
    List<StoredRun> earlier =
        StoredRun.below(baseline).stream().filter(run -> !same.contains(run.info())).toList();
    Map<String, Build> before = Build.newest(systems, earlier);

    List<Finding> findings = new ArrayList<>();
    for (Build build : Build.all(weighed)) {
      if (!Digests.identifies(build.digest())) {
        String sentence =
            "Nothing tells which build of %s was tested. Name its files, as in 'exec:build=DIR COMMAND', and run again."
                .formatted(build.system());
        findings.add(new Finding(0, false, sentence, null, null));
      }
    }
    List<JudgedRun> judged = judge(weighed, new Admission(policy, today), findings);
    for (Demand demand : policy.demands()) {
      Scope scope = demand.scope();
      Build build = chosen.get(scope.system());
      if (build == null) {
        String sentence = "no run is of this system. There are: %s.".formatted(Build.words(stored));
        findings.add(scope.finding("system", false, sentence));
        continue;
      }
      Build former = before.get(scope.system());
      findings.addAll(
          demand.review(
              build,
              judged.stream()
                  .filter(run -> build.made(run.stored()) && scope.contains(run))
                  .toList(),
              earlier.stream().filter(run -> former != null && former.made(run)).toList()));
    }
    Map<Path, ExplorationResults> explorations = ExplorationDemand.below(runs);
    findings.addAll(ExplorationDemand.admit(explorations, Build.all(weighed)));
    for (ExplorationDemand demand : policy.explorations()) {
      Build build = chosen.get(demand.scope().system());
      findings.add(
          build == null
              ? demand.scope().finding("system", false, "no run tells which build is meant.")
              : demand.review(build, explorations));
    }
    return new Decision(
        policy.name(),
        findings.stream().allMatch(Finding::held),
        judged.size(),
        Build.all(weighed),
        Build.all(stored.stream().filter(run -> !same.contains(run.info())).toList()),
        before.values().stream().distinct().toList(),
        List.copyOf(findings),
        Coverage.of(judged.stream().flatMap(run -> situations(run).stream()).toList()));
  }

  /** Returns the runs with their results, one of each set of copies. Each can close the gate. */
  private List<JudgedRun> judge(List<StoredRun> runs, Admission admission, List<Finding> findings) {
    Set<RunInfo> seen = new HashSet<>();
    List<JudgedRun> judged = new ArrayList<>();
    for (StoredRun stored : runs) {
      RunDirectory directory = new RunDirectory(stored.path());
      if (!Files.exists(directory.history())) {
        String sentence = "A run has no history, so it may hide a failure; run it again.";
        findings.add(new Finding(0, false, sentence, stored.path().toString(), null));
        continue;
      }
      JudgedRun run = new JudgedRun(stored, judge.apply(directory));
      findings.addAll(admission.review(run));
      if (seen.add(stored.info())) {
        judged.add(run);
      }
    }
    return judged;
  }

  private static List<Situation> situations(JudgedRun run) {
    return Situation.of(new RunDirectory(run.stored().path()), run.info(), run.results());
  }

  /** Returns a number with its noun, such as {@code 1 run} or {@code 2 runs}. */
  public static String counted(long count, String thing) {
    return count + " " + thing + (count == 1 ? "" : "s");
  }
}
