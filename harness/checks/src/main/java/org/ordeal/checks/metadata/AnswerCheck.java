package org.ordeal.checks.metadata;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.GarbledAnswerOp;

/**
 * {@code answers}: every answer of a node can be decoded. The clients of every workload record
 * those that cannot. No fault excuses that: a node that lacks the data can answer with an error.
 */
public final class AnswerCheck {

  private AnswerCheck() {}

  /** Several clients may have got the same answer. */
  private record DamagedAnswer(String node, String queue, long offset, String problem) {}

  /** Reports each place at which a node has garbled an answer. */
  public static CheckResult check(History history) {
    AnomalyCollector anomalies = new AnomalyCollector(history);
    Set<DamagedAnswer> places = new HashSet<>();
    for (GarbledAnswerOp answer : history.all(GarbledAnswerOp.class).toList()) {
      if (places.add(
          new DamagedAnswer(answer.node(), answer.key(), answer.offset(), answer.error()))) {
        AnomalyDetails details = AnomalyDetails.NONE.node(answer.node());
        anomalies.add(
            AnomalyKind.GARBLED_ANSWER,
            answer.invocation().key(),
            summary(answer),
            answer.offset() < 0 ? details : details.offset(answer.offset()),
            answer.completion());
      }
    }
    return anomalies.result("answers", null, "No answer was garbled.", places.size(), Map.of());
  }

  private static String summary(GarbledAnswerOp answer) {
    String place =
        answer.offset() >= 0
            ? " at offset %d of %s".formatted(answer.offset(), answer.key())
            : answer.key().isEmpty() ? "" : " about " + answer.key();
    // A client may be killed between the two lines of its record.
    String problem = answer.outcome() == OperationType.FAIL ? ", in " + answer.error() : "";
    return "%s sent a garbled answer%s%s.".formatted(answer.node(), place, problem);
  }
}
