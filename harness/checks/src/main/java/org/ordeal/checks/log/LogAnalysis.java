package org.ordeal.checks.log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.history.CheckResult;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Verdict;
import org.ordeal.history.typed.History;

/** Runs the pass and turns what it found into a result. */
record LogAnalysis(String check, boolean drainRequired) {

  CheckResult run(History history, CheckBudget budget) {
    long start = System.nanoTime();
    LogPass pass = new LogPass(history);
    AnomalyCollector findings = pass.findings;
    String spent = budget.replay(history, start, pass::bytes, pass::take).orElse(null);
    Optional<String> truncated = DescribedCheck.truncation(history);
    if (spent != null) {
      return undecided(pass, spent);
    }
    DrainCoverage coverage = new DrainCoverage(pass.queueList);
    LogVerdict judge = new LogVerdict(pass, coverage, budget.deadline(start));
    boolean whole = judge.judge();
    List<QueueLog> undrained = undrained(pass, coverage);
    Verdict verdict = verdict(pass, undrained);
    if (!whole && verdict == Verdict.PASS) {
      return undecided(pass, budget.timeIsUp());
    }
    if (verdict == Verdict.PASS && truncated.isPresent()) {
      return undecided(pass, truncated.get());
    }
    String reason =
        reason(pass, verdict, coverage, undrained) + truncated.map(text -> " " + text).orElse("");
    return findings
        .resultWith(check, verdict, reason, pass.judged(), details(pass, judge))
        .inDoubt(verdict == Verdict.FAIL ? doubt(pass, undrained, coverage, whole, budget) : null);
  }

  /** Returns why there may be more anomalies than were found; null where everything was judged. */
  private static @Nullable String doubt(
      LogPass pass,
      List<QueueLog> undrained,
      DrainCoverage coverage,
      boolean whole,
      CheckBudget budget) {
    if (!whole) {
      return budget.timeIsUp();
    }
    long undecided = pass.findings.count(MessageCounts.UNDECIDED);
    if (undecided > 0 && undrained.isEmpty()) {
      return "The history has no final read, so %d acknowledged messages are undecided."
          .formatted(undecided);
    }
    return undecided > 0 ? reason(pass, Verdict.UNKNOWN, coverage, undrained) : null;
  }

  private CheckResult undecided(LogPass pass, String reason) {
    return pass.findings.resultWith(check, Verdict.UNKNOWN, reason, pass.judged(), Map.of());
  }

  private static Verdict verdict(LogPass pass, List<QueueLog> undrained) {
    if (!pass.findings.none()) {
      return Verdict.FAIL;
    }
    boolean tested = pass.findings.count("acknowledged") > 0;
    return tested && undrained.isEmpty() ? Verdict.PASS : Verdict.UNKNOWN;
  }

  /** Queues whose end is not known, as far as that matters. */
  private List<QueueLog> undrained(LogPass pass, DrainCoverage coverage) {
    boolean due =
        drainRequired || pass.queueList.stream().anyMatch(queue -> !queue.drains.isEmpty());
    return pass.queueList.stream()
        .filter(queue -> drainRequired || queue.told.size() > 0 || !queue.drains.isEmpty())
        .filter(queue -> due && !coverage.complete(queue))
        .toList();
  }

  private static String reason(
      LogPass pass, Verdict verdict, DrainCoverage coverage, List<QueueLog> undrained) {
    AnomalyCollector findings = pass.findings;
    long expired = findings.count(MessageClass.EXPIRED.count());
    return switch (verdict) {
      case FAIL ->
          "Of %d acknowledged messages in %d queues: %s."
              .formatted(
                  findings.count("acknowledged"),
                  pass.queueList.size(),
                  String.join(
                      ", ",
                      findings.failures().entrySet().stream()
                          .map(entry -> entry.getValue() + " " + entry.getKey())
                          .toList()));
      case UNKNOWN ->
          undrained.isEmpty()
              ? "No send was acknowledged, so nothing was tested."
              : "%d of %d queues were not read to their end from every node (%s), so %d acknowledged messages are undecided."
                  .formatted(
                      undrained.size(),
                      pass.queueList.size(),
                      coverage.reason(undrained.get(0)),
                      findings.count(MessageCounts.UNDECIDED));
      case PASS ->
          "All %d acknowledged messages of %d queues are where they were acknowledged%s%s."
              .formatted(
                  findings.count("acknowledged"),
                  pass.queueList.size(),
                  expired == 0 ? "" : " or have expired (%d)".formatted(expired),
                  pass.queueList.stream().allMatch(QueueLog::drained)
                      ? ", on every node that was read"
                      : ", as far as reads went; the history has no final read, so losses were not"
                          + " looked for");
    };
  }

  private static Map<String, Object> details(LogPass pass, LogVerdict judge) {
    List<Map<String, Object>> queues = new ArrayList<>();
    for (QueueLog queue : pass.queueList) {
      Map<String, Object> entry = new HashMap<>();
      entry.put("key", queue.key);
      entry.put("end", queue.provenEnd());
      entry.put("drained", queue.drained());
      Map<String, Object> nodes = new HashMap<>();
      for (QueueLog.NodeDrain drain : queue.drains.values()) {
        nodes.put(drain.node, drain.values.size());
      }
      entry.put("nodes", nodes);
      queues.add(entry);
    }
    Map<String, Object> details = new HashMap<>();
    details.put("queues", queues);
    if (!judge.undecided().isEmpty()) {
      details.put("undecided", judge.undecided());
    }
    if (!pass.consequences.counts.isEmpty()) {
      details.put("consequences", pass.consequences.counts);
    }
    return details;
  }
}
