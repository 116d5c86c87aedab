package org.ordeal.checks.linearizability;

import static java.util.stream.Collectors.toSet;
import static org.ordeal.history.anomaly.AnomalyDetails.ObservedState.BEHIND_FOLLOWER;
import static org.ordeal.history.anomaly.AnomalyDetails.ObservedState.STALE;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.linearizability.BarPicture.Bar;
import org.ordeal.checks.linearizability.BarPicture.Constraint;
import org.ordeal.checks.linearizability.search.Counterexample;
import org.ordeal.checks.linearizability.search.Decision;
import org.ordeal.checks.linearizability.search.Decision.SearchState;
import org.ordeal.checks.linearizability.search.FrontierEngine;
import org.ordeal.checks.linearizability.search.ObjectModel;
import org.ordeal.checks.linearizability.search.Partition;
import org.ordeal.checks.linearizability.search.RemainingBudget;
import org.ordeal.checks.log.StaleReads;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ObligationLog;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.text.Plurals;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;

/**
 * Checks that a history is linearizable: that it could have been made by an object that does one
 * operation at a time, each at some moment between its invocation and its completion (Herlihy and
 * Wing, 1990). Thread-safe.
 */
public class LinearizabilityCheck implements HistoryCheck {

  private static final int ROWS_WORTH_A_THREAD = 4000;

  /** Failures beyond these have no witnesses. */
  private static final int MAX_TIMED = 100;

  private final ObjectModel model;

  /**
   * Makes the check for a model that starts as it always does.
   *
   * @param model one of {@link Models#names()}
   */
  public LinearizabilityCheck(String model) {
    this(model, null);
  }

  /**
   * Makes the check for a model.
   *
   * @param model one of {@link Models#names()}
   * @param initial the value that a register holds, or the offset at which a log begins, before the
   *     first operation; null for none, or 0
   * @throws IllegalArgumentException if there is no such model, or it has no such initial value
   */
  public LinearizabilityCheck(String model, @Nullable Object initial) {
    this.model = Models.find(model, initial);
  }

  @Override
  public String name() {
    return "linearizable-" + model.name();
  }

  @Override
  public String description() {
    return "Every object in the history is a linearizable " + model.name() + ".";
  }

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    long start = System.nanoTime();
    RemainingBudget limits = new RemainingBudget(budget);
    try {
      CompiledHistory compiled;
      try (OperationStream stream = history.open()) {
        // A file may be endless. A history in memory takes linear time, and so has no limit.
        compiled =
            CompiledHistory.compile(
                stream,
                model,
                history instanceof History
                    ? new RemainingBudget(CheckBudget.ofTime(ChronoUnit.FOREVER.getDuration()))
                    : limits);
      }
      limits = history instanceof History ? new RemainingBudget(budget) : limits;
      List<Decision> decisions = new ArrayList<>(decide(compiled.partitions(), limits));
      for (int i = 0; i < decisions.size(); i++) {
        decisions.set(i, withoutNullReads(compiled.partitions().get(i), decisions.get(i), limits));
      }
      return result(history, compiled, decisions, limits, start);
    } catch (RemainingBudget.Exceeded e) {
      return CheckResult.unknown(
          name(), "unknown: %s before the history was read".formatted(e.getMessage()));
    } catch (OutOfMemoryError e) {
      return CheckResult.unknown(name(), "the heap of this process is too small for this history");
    }
  }

  /** Leaves a failure open that rests on reads of null alone: in Knossos' data they say nothing. */
  private static Decision withoutNullReads(
      Partition partition, Decision decision, RemainingBudget limits) {
    if (!decision.failed() || !(partition.model instanceof RegisterModel register)) {
      return decision;
    }
    Partition others = register.withoutNullReads(partition);
    if (others == null || FrontierEngine.decideBest(others, limits).verdict() != Verdict.PASS) {
      return decision;
    }
    return Decision.unknown(
        decision.algorithm(),
        "the history is linearizable except for reads that returned nil, which nobody wrote and which the register did"
            + " not hold at first. Knossos' histories write nil where the result of a read was not"
            + " recorded: if that is so here, say --unrecorded-reads. If it is not, the register has"
            + " lost its value");
  }

  private static double seconds(long start) {
    return (System.nanoTime() - start) / 1e9;
  }

  /** Decides every partition, side by side where that pays. */
  static List<Decision> decide(List<Partition> partitions, RemainingBudget limits) {
    long rows = partitions.stream().mapToLong(partition -> partition.size).sum();
    return (rows < ROWS_WORTH_A_THREAD ? partitions.stream() : partitions.parallelStream())
        .map(partition -> FrontierEngine.decideBest(partition, limits))
        .toList();
  }

  private CheckResult result(
      HistorySource history,
      CompiledHistory compiled,
      List<Decision> decisions,
      RemainingBudget limits,
      long start)
      throws IOException {
    // What proves nothing is no pass.
    Verdict verdict = compiled.saysSomething() ? Verdict.PASS : Verdict.UNKNOWN;
    Map<Partition, Decision> failures = new LinkedHashMap<>();
    String unknown =
        verdict == Verdict.PASS
            ? ""
            : "no operation of a client is known to have completed, so nothing was tested";
    for (int i = 0; i < decisions.size(); i++) {
      Decision decision = decisions.get(i);
      verdict = verdict.and(decision.verdict());
      if (decision.failed()) {
        failures.put(compiled.partitions().get(i), decision);
      } else if (decision.verdict() == Verdict.UNKNOWN && unknown.isEmpty()) {
        unknown = forKey(compiled.partitions().get(i)) + decision.reason();
      }
    }
    if (verdict == Verdict.PASS && compiled.truncated().isPresent()) {
      verdict = Verdict.UNKNOWN;
      unknown = "nothing is wrong as far as the history goes, but it was cut short";
    }
    List<Anomaly> anomalies = describe(history, failures, limits);
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("model", model.name());
    compiled.truncated().ifPresent(told -> details.put("truncated", told));
    String reason =
        switch (verdict) {
          case PASS -> "every object has a linearization";
          case UNKNOWN -> "unknown: " + unknown;
          case FAIL -> anomalies.get(0).summary();
        };
    reason += compiled.truncated().map(" (%s)"::formatted).orElse("");
    long judged = compiled.operations();
    String open = verdict == Verdict.FAIL && !unknown.isEmpty() ? "unknown: " + unknown : null;
    return new CheckResult(
            name(), verdict, reason, judged, seconds(start), Map.of(), List.of(), details)
        .withInconclusive(open)
        .withStatuses(unknown.isEmpty() ? writes(anomalies) : null)
        .withFound(anomalies);
  }

  /**
   * The anomalies of the objects that failed, in order of time, and the faults that explain them.
   */
  private List<Anomaly> describe(
      HistorySource history, Map<Partition, Decision> failures, RemainingBudget limits)
      throws IOException {
    if (failures.isEmpty()) {
      return List.of();
    }
    Witnesses witnesses = new Witnesses();
    Map<Partition, Counterexample> examples = new LinkedHashMap<>();
    Map<Partition, Integer> invented = new LinkedHashMap<>();
    Map<Partition, Anomaly> failed = new LinkedHashMap<>();
    failures.forEach(
        (partition, decision) -> {
          AnomalyKind kind = AnomalyKind.NOT_LINEARIZABLE;
          var bare =
              new Anomaly(kind, partition.key, decision.reason(), List.of(), AnomalyDetails.NONE);
          failed.put(partition, bare);
          if (examples.size() < MAX_TIMED) {
            Counterexample example = Counterexample.find(partition, decision, limits);
            examples.put(partition, example);
            example.rows().stream().forEach(row -> witnesses.want(partition, row));
          }
          int row = model instanceof RegisterModel register ? register.invented(partition) : -1;
          if (row >= 0) {
            invented.put(partition, row);
            witnesses.want(partition, row);
          }
        });
    witnesses.read(history);
    examples.forEach(
        (partition, example) -> failed.put(partition, anomaly(partition, example, witnesses)));
    LossesOfObjects losses = new LossesOfObjects(FaultTimeline.ofLines(history));
    failed.replaceAll((partition, one) -> one.explainedBy(losses.explain(partition, limits)));
    List<Anomaly> anomalies = new ArrayList<>(failed.values());
    anomalies.sort(Comparator.comparingLong(LinearizabilityCheck::failingIndex));
    invented.forEach((partition, row) -> anomalies.add(invented(partition, row, witnesses)));
    return anomalies;
  }

  /** Ends the obligations of writes: those in front of the counterexample of their object held. */
  private static ObligationLog writes(List<Anomaly> failures) {
    Map<@Nullable String, List<Operation>> witnesses = new HashMap<>();
    failures.forEach(failure -> witnesses.putIfAbsent(failure.key(), failure.operations()));
    return new ObligationLog(
        write -> {
          List<Operation> against = witnesses.getOrDefault(write.key(), List.of());
          if (!write.f().equals("write") && !write.f().equals("cas")) {
            return Optional.empty();
          }
          return against.stream().anyMatch(witness -> witness.index() == write.index())
              ? Optional.of(ObligationStatus.violated(AnomalyKind.NOT_LINEARIZABLE))
              : Optional.of(ObligationStatus.SATISFIED)
                  .filter(satisfied -> against.isEmpty() || write.index() < against.get(0).index());
        });
  }

  private static String forKey(Partition partition) {
    return partition.key == null ? "" : partition.key + ": ";
  }

  /**
   * Reports a value that a register returned and nobody wrote. It stands beside the failed
   * linearization, since a system that guarantees no linearizable registers has no waiver for it.
   */
  private static Anomaly invented(Partition partition, int row, Witnesses witnesses) {
    String value = partition.values.show(partition.a[row]);
    return new Anomaly(
        AnomalyKind.UNEXPECTED,
        partition.key,
        "The register held %s, which nobody had written.".formatted(value),
        List.of(
            witnesses.at(partition, partition.call[row]),
            witnesses.at(partition, partition.ret[row])),
        AnomalyDetails.NONE);
  }

  private static long failingIndex(Anomaly anomaly) {
    return anomaly.details().data().get("failingIndex") instanceof Long index
        ? index
        : Long.MAX_VALUE;
  }

  private Anomaly anomaly(Partition partition, Counterexample counterexample, Witnesses witnesses) {
    List<Bar> bars = new ArrayList<>();
    BitSet rows = counterexample.rows();
    Operation failing = null;
    for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
      Operation invocation = witnesses.at(partition, partition.call[row]);
      Operation completion =
          partition.completed(row) ? witnesses.at(partition, partition.ret[row]) : null;
      Constraint standing =
          row == counterexample.failing()
              ? Constraint.FAILING
              : counterexample.kept().get(row) ? Constraint.KEPT : Constraint.LOOSENED;
      if (standing == Constraint.FAILING) {
        failing = completion;
      }
      bars.add(new Bar(invocation, completion, standing));
    }
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("model", model.name());
    details.put("algorithm", counterexample.algorithm());
    details.put("why", counterexample.reason());
    details.put("minimal", counterexample.minimal());
    if (failing != null) {
      details.put("failingIndex", failing.index());
    }
    details.put("bars", bars.stream().map(Bar::data).toList());
    details.put("picture", BarPicture.text(bars));
    if (!counterexample.configurations().isEmpty()) {
      details.put("configurations", configurations(partition, counterexample, witnesses));
    }
    return new Anomaly(
        AnomalyKind.NOT_LINEARIZABLE,
        partition.key,
        summary(counterexample, failing),
        bars.stream()
            .flatMap(Bar::lines)
            .sorted(Comparator.comparingLong(Operation::index))
            .toList(),
        new AnomalyDetails(details));
  }

  private String summary(Counterexample counterexample, @Nullable Operation failing) {
    String where =
        failing == null
            ? ""
            : " at the completion of %s (index %s, process %s)"
                .formatted(failing.f(), failing.index(), failing.process());
    int kept = counterexample.kept().cardinality();
    String shown = kept == 1 ? "1 operation shows" : kept + " operations show";
    return "not a linearizable %s%s: %s; %s it"
        .formatted(model.name(), where, counterexample.reason(), shown);
  }

  private static List<Map<String, Object>> configurations(
      Partition partition, Counterexample counterexample, Witnesses witnesses) {
    List<Map<String, Object>> list = new ArrayList<>();
    BitSet rows = counterexample.rows();
    for (SearchState configuration : counterexample.configurations()) {
      List<Long> tookEffect = new ArrayList<>();
      for (int row : configuration.tookEffect()) {
        if (rows.get(row)) {
          tookEffect.add(witnesses.at(partition, partition.call[row]).index());
        }
      }
      list.add(Map.of("state", configuration.state(), "tookEffect", tookEffect));
    }
    return list;
  }

  /** A register, found by its name in results. */
  public static final class Register extends LinearizabilityCheck {
    public Register() {
      super("register");
    }
  }

  /** A register with compare-and-set. */
  public static final class CasRegister extends LinearizabilityCheck {
    public CasRegister() {
      super("cas-register");
    }
  }

  /** A queue in order of age. */
  public static final class FifoQueue extends LinearizabilityCheck {
    public FifoQueue() {
      super("fifo-queue");
    }
  }

  /** A queue without order. */
  public static final class UnorderedQueue extends LinearizabilityCheck {
    public UnorderedQueue() {
      super("unordered-queue");
    }
  }

  /**
   * A log with offsets. In a run, a queue that is linearizable but for its {@link StaleReads} says
   * so.
   */
  public static final class Log extends LinearizabilityCheck {
    public Log() {
      super("log");
    }

    @Override
    public CheckResult check(HistorySource source, CheckBudget budget) throws IOException {
      CheckResult all = super.check(source, budget);
      if (all.verdict() != Verdict.FAIL
          || !(source instanceof History history)
          || StaleReads.of(history).count() == 0) {
        return all;
      }
      StaleReads stale = StaleReads.of(history);
      History others = history.only(op -> !stale.isOnlyStale(op) && !stale.isBehindFollower(op));
      CheckResult rest = super.check(others, budget);
      var lag = history.all(Op.class).filter(stale::isBehindFollower).map(Op::key).collect(toSet());
      Set<@Nullable String> worse = rest.found().stream().map(Anomaly::key).collect(toSet());
      List<Anomaly> found = new ArrayList<>(rest.found());
      all.found().stream()
          .filter(one -> !worse.contains(one.key()))
          .forEach(
              one -> found.add(one.observed(lag.contains(one.key()) ? BEHIND_FOLLOWER : STALE)));
      var counts = Map.of(Results.STALE_READS, stale.count());
      double took = all.seconds() + rest.seconds();
      String reason = "not linearizable: " + Plurals.counted(stale.count(), "stale read");
      String open = rest.verdict() == Verdict.UNKNOWN ? rest.reason() : rest.inconclusive();
      return new CheckResult(
              name(),
              Verdict.FAIL,
              reason,
              all.operations(),
              took,
              counts,
              List.of(),
              all.details())
          .withInconclusive(open)
          .withStatuses(all.statuses())
          .withFound(found);
    }
  }
}
