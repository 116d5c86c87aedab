package org.ordeal.runner.run;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.LossCause;
import org.ordeal.history.ObligationLog;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.format.HistorySource;

/** Which acknowledged sends did the final read not return? Every fault explains each of them. */
final class FakeCheck implements HistoryCheck {

  private final String fault;

  FakeCheck() {
    this("power-loss");
  }

  /** Makes one that names this fault as the explanation. */
  FakeCheck(String fault) {
    this.fault = fault;
  }

  @Override
  public String name() {
    return "durability";
  }

  @Override
  public String description() {
    return "Every acknowledged message is read at the end.";
  }

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    Map<Object, Operation> missing = new TreeMap<>();
    long attempted = 0;
    long acknowledged = 0;
    try (OperationStream operations = history.open()) {
      while (operations.hasNext()) {
        Operation operation = operations.next();
        Object value = operation.value();
        if (operation.f().equals("send") && operation.type() == OperationType.INVOKE) {
          attempted++;
        } else if (operation.type() == OperationType.OK && value != null) {
          if (operation.f().equals("send")) {
            acknowledged++;
            missing.put(value, operation);
          } else if (operation.f().equals("read")) {
            missing.remove(value);
          }
        }
      }
    }
    List<Anomaly> anomalies =
        missing.values().stream()
            .map(
                o ->
                    new Anomaly(
                        AnomalyKind.LOST, o.key(), "It is gone.", List.of(o), AnomalyDetails.NONE))
            .toList();
    Explanation why =
        new Explanation(
            AnomalyKind.LOST,
            Math.max(1, missing.size()),
            List.of(
                new Explanation.Suspect(
                    LossCause.UNSYNCED,
                    fault,
                    0,
                    new Explanation.Copies("n0", List.of("n0"), List.of(), false))),
            List.of());
    ObligationStatus lost =
        new ObligationStatus(ObligationState.VIOLATED, "lost", AnomalyKind.LOST, why);
    return new CheckResult(
            name(),
            missing.isEmpty() ? Verdict.PASS : Verdict.FAIL,
            missing.size() + " acknowledged messages are lost",
            attempted,
            0.01,
            Map.of(
                "attempted",
                attempted,
                "acknowledged",
                acknowledged,
                "lost",
                (long) missing.size()),
            anomalies.stream().limit(3).toList(),
            Map.of(),
            missing.isEmpty() ? List.of() : List.of(why),
            null,
            Map.of(),
            null,
            anomalies.stream().map(one -> one.explainedBy(why)).toList())
        .withStatuses(
            new ObligationLog(
                send ->
                    Optional.of(
                        missing.containsKey(send.value()) ? lost : ObligationStatus.SATISFIED)));
  }
}
