package org.ordeal.checks.delivery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.log.ReplicaDrains;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;

/**
 * {@code displacement}: what a client was told of its own message holds when it looks. An operation
 * whose {@code error} begins with {@link #DISPLACED} is one that was acknowledged at an offset of a
 * queue which, read up to there, has another message in its place: {@code inconsistent-offset}.
 * Also compares the replicas of these queues.
 *
 * <p>Belongs to objects that live in a queue, such as {@code cas-register}: a read or cas of that
 * sort has no outcome, which a check for linearizability must take for one that nobody knows.
 */
public final class DisplacementCheck extends DescribedCheck {

  /** Prefix of the error of such an operation. */
  public static final String DISPLACED = "displaced: ";

  public DisplacementCheck() {
    super("displacement", "An acknowledged operation is in the queue at its acknowledged offset.");
  }

  @Override
  protected CheckResult judge(History history, CheckBudget budget) {
    long start = System.nanoTime();
    DeliveryAnomalies sightings = new DeliveryAnomalies();
    ReplicaDrains replicas = new ReplicaDrains(history);
    FaultTimeline faults = replicas.faults();
    Map<Integer, Operation> open = new HashMap<>();
    Map<Integer, Long> invokedAt = new HashMap<>();
    long ok = 0;
    String doubt;
    try (OperationStream operations = history.open()) {
      for (long position = 0; operations.hasNext(); position++) {
        Operation operation = operations.next();

        if (operation.byNemesis()) {
          continue;
        }
        if (operation.type() == OperationType.INVOKE) {
          open.put(operation.process(), operation);
          invokedAt.put(operation.process(), position);
          continue;
        }
        Operation invoked = open.remove(operation.process());
        String error = operation.error();
        if (error != null && error.startsWith(DISPLACED)) {
          sightings.add(
              AnomalyKind.INCONSISTENT_OFFSET,
              operation.key(),
              "A %s was %s.".formatted(operation.f(), error.substring(DISPLACED.length())),
              AnomalyDetails.NONE,
              invoked,
              operation);
          long sentAt = invokedAt.getOrDefault(operation.process(), position);
          sightings.explain(
              AnomalyKind.INCONSISTENT_OFFSET,
              faults.explain(
                  AnomalyKind.INCONSISTENT_OFFSET,
                  operation.key(),
                  new Disappearance(sentAt, sentAt, sentAt, position)));
        }
        ok += operation.type() == OperationType.OK ? 1 : 0;
      }
      doubt = operations.truncated().map(told -> "The history was cut short: " + told).orElse(null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!replicas.compare(budget.deadline(start)) && doubt == null) {
      doubt = "The time of %s was used up.".formatted(budget.time());
    }
    sightings.addAll(replicas.differences(), replicas.anomalies());
    return sightings.result(
        name(),
        ok == 0 ? "Nothing was acknowledged, so nothing was tested." : doubt,
        "%d operations were where their acknowledgements said.".formatted(ok),
        ok,
        start,
        Map.of(),
        faults);
  }
}
