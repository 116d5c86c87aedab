package org.ordeal.verdict;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.HistorySource;
import org.ordeal.history.Results;
import org.ordeal.history.RunInfo;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.LiveVerdict;
import org.ordeal.verdict.evidence.Exposure;
import org.ordeal.verdict.promise.Excuses;
import org.ordeal.verdict.promise.Promise;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;

/**
 * Judges a stored run anew, by its history and by what else it kept: the checks of its workload,
 * its promise, the evidence of its faults, and its doubts. A doubt that a check alone raised, such
 * as a budget that was used up, holds no longer where the check now decides.
 */
public final class Recheck {

  private Recheck() {}

  /**
   * Judges.
   *
   * @param budget of each check
   * @throws UsageException where the run has no history, or its workload is not known here
   * @throws IOException if the history cannot be read
   * @throws org.ordeal.history.HistoryFormatException if it is corrupt
   */
  public static Judgement of(RunDirectory run, CheckBudget budget) throws IOException {
    RunInfo info = run.info();
    if (!Files.isRegularFile(run.history())) {
      throw new UsageException(
          "The run %s has no history.jsonl: it ended before anything was recorded."
              .formatted(run.path()));
    }
    Workload workload =
        Workloads.all().stream()
            .filter(known -> known.name().equals(info.workload()))
            .findFirst()
            .orElseThrow(
                () ->
                    UsageException.unknownName(
                        "workload",
                        info.workload(),
                        Workloads.all().stream().map(Workload::name).toList()));
    HistorySource history = HistorySource.of(run.history());
    List<String> names = checksOf(info, workload);
    WorkloadChecks checks = new WorkloadChecks(names, HistoryChecks.byName());
    Map<String, CheckResult> found = new TreeMap<>();
    for (String name : names) {
      found.put(name, checks.judge(name, history, budget));
    }
    Requirement require =
        UsageException.parse(
            "requirement",
            Requirement.class,
            String.valueOf(info.options().getOrDefault("require", Requirement.DOCUMENTED)));
    Promise promise = Promise.of(info);
    boolean finished = Files.isRegularFile(run.results());
    List<FaultRecord> faults = List.of();
    List<String> unrecovered = List.of();
    List<Doubt> doubts = new ArrayList<>();
    if (finished) {
      Results before = run.readResults();
      faults = before.faults();
      unrecovered = before.unrecovered();
      doubts.addAll(doubtsOf(before));
      notDrained(history, faults, unrecovered).ifPresent(doubts::add);
    } else {
      doubts.add(
          new Doubt(
              Doubt.Kind.NOT_DRAINED,
              "The run has no results.json: it ended before its queues were read."));
    }
    return HistoryJudgement.of(
        history,
        new HistoryJudgement.Known(
            Excuses.of(
                    Excuses.traitsOf(info.system()),
                    UsageException.parse("topology", Topology.class, info.topology()),
                    promise,
                    require)
                .with(info.properties()),
            faults,
            unrecovered,
            doubts),
        found,
        1);
  }

  /** A replica that was not read may lack messages, or have others. */
  private static Optional<Doubt> notDrained(
      HistorySource history, List<FaultRecord> faults, List<String> unrecovered)
      throws IOException {
    Set<String> nodes = new TreeSet<>(Exposure.of(history, faults).notDrained());
    unrecovered.forEach(nodes::remove);
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Doubt(
                Doubt.Kind.NOT_DRAINED,
                "The history has no drain of %s.".formatted(String.join(", ", nodes))));
  }

  /** Returns the checks of a run: those that it names itself, or else those of its workload. */
  private static List<String> checksOf(RunInfo info, Workload workload) {
    return info.options().get(LiveVerdict.CHECKS) instanceof List<?> named
        ? named.stream().map(String::valueOf).toList()
        : workload.checks();
  }

  /** Returns why a stored run proved nothing, without what the checks and the faults tell anew. */
  private static List<Doubt> doubtsOf(Results results) {
    if (results.verdict() == Verdict.UNKNOWN && results.doubts().isEmpty()) {
      return List.of(
          new Doubt(
              Doubt.Kind.HARNESS,
              "The run was unknown when it was made, by a version that did not store its doubts one by one: "
                  + results.reason()));
    }
    return results.doubts().stream().filter(doubt -> !doubt.kind().derived()).toList();
  }
}
