package org.ordeal.campaigns.gate;

import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.coverage.Coverage;
import org.ordeal.campaigns.coverage.Situation;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;

/** Checks stored runs against a policy. Stateless; safe for use by several threads. */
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
   * @param findings every demand, in the order of the policy
   * @param coverage how much all runs have tested, of whichever build
   */
  public record Decision(
      String policy,
      boolean open,
      int runs,
      List<Build> judged,
      List<Build> leftOut,
      List<Build> comparedWith,
      List<Finding> findings,
      Coverage coverage) {
    public Decision {
      judged = List.copyOf(judged);
      leftOut = List.copyOf(leftOut);
      comparedWith = List.copyOf(comparedWith);
      findings = List.copyOf(findings);
    }
  }

  /**
   * Checks runs against a policy.
   *
   * @param policyFile the policy
   * @param runs directories of runs, or of stores
   * @param baseline runs of an earlier release that {@code p99Factor} compares with; may be empty
   * @param builds the builds to judge, by system name or by the beginning of a digest; empty for
   *     the newest
   * @throws org.ordeal.model.failure.UsageException if a file is missing or corrupt, or there is no
   *     such build
   */
  public Decision decide(
      Path policyFile, List<Path> runs, List<Path> baseline, List<String> builds) {
    return decide(
        PolicyReader.read(policyFile),
        StoredRun.below(runs),
        baseline.isEmpty() ? List.of() : StoredRun.below(baseline),
        builds,
        LocalDate.now(ZoneOffset.UTC));
  }

  Decision decide(
      Policy policy,
      List<StoredRun> stored,
      List<StoredRun> baseline,
      List<String> builds,
      LocalDate today) {
    Set<String> systems = systems(policy);
    Map<String, Build> judged = Build.newest(systems, Build.only(builds, stored));
    Predicate<StoredRun> counts = run -> judged.values().stream().anyMatch(b -> b.made(run));
    // Judging takes seconds for each run: those of other builds and of the baseline decide nothing.
    List<StoredRun> runs =
        stored.stream().map(run -> counts.test(run) ? run.judged() : run).toList();
    Set<RunInfo> same = new HashSet<>();
    runs.forEach(run -> same.add(run.info()));
    List<StoredRun> earlier = baseline.stream().filter(run -> !same.contains(run.info())).toList();
    Map<String, Build> before = Build.newest(systems, earlier);

    List<Finding> findings = new ArrayList<>();
    DemandReview review = new DemandReview(new KnownFindings(policy.known(), today), findings);
    Set<StoredRun> asked = new HashSet<>();
    for (Policy.Demand demand : policy.promises()) {
      List<StoredRun> matching = matching(demand, runs, judged);
      asked.addAll(matching);
      review.promise(demand, matching, matching(demand, earlier, before));
    }
    for (Policy.Demand demand : policy.controls()) {
      List<StoredRun> matching = matching(demand, runs, judged);
      asked.addAll(matching);
      review.control(demand, matching);
    }
    List<StoredRun> weighed = runs.stream().filter(counts).toList();
    for (StoredRun run : weighed) {
      if (!asked.contains(run) && run.results().verdict() != Verdict.PASS) {
        review.refuse(0, "No line of the policy asks for this run, but it did not pass", run);
      }
    }
    return new Decision(
        policy.name(),
        findings.stream().allMatch(Finding::held),
        weighed.size(),
        Build.all(weighed),
        Build.all(runs.stream().filter(run -> !weighed.contains(run)).toList()),
        List.copyOf(new LinkedHashSet<>(before.values())),
        findings,
        Coverage.of(
            runs.stream()
                .flatMap(
                    run ->
                        Situation.of(new RunDirectory(run.path()), run.info(), run.results())
                            .stream())
                .toList()));
  }

  /** Returns the systems that the demands name; an empty name for those that name none. */
  private static Set<String> systems(Policy policy) {
    Set<String> systems = new LinkedHashSet<>();
    Stream.concat(policy.promises().stream(), policy.controls().stream())
        .forEach(demand -> systems.add(system(demand)));
    return systems;
  }

  private static String system(Policy.Demand demand) {
    String system = demand.scope().system();
    return system == null ? "" : system;
  }

  private static List<StoredRun> matching(
      Policy.Demand demand, List<StoredRun> runs, Map<String, Build> builds) {
    Build build = builds.get(system(demand));
    return build == null
        ? List.of()
        : runs.stream().filter(run -> build.made(run) && run.in(demand.scope())).toList();
  }
}
