package com.example.ordeal;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.QueueOffset;

/** An acknowledged message is read at its offset, and no other. */
public final class ReadBackCheck implements HistoryCheck {

  @Override
  public String name() {
    return "read-back";
  }

  @Override
  public String description() {
    return "A read at an acknowledged offset returns the message that was acknowledged.";
  }

  @Override
  public CheckResult check(HistorySource source, CheckBudget budget) throws IOException {
    History history = History.of(source);
    AnomalyCollector anomalies = new AnomalyCollector(history);
    Map<QueueOffset, Op.SendOp> acknowledged = new HashMap<>();
    long compared = 0;
    for (Op op : history.ok(Op.class).toList()) {
      if (op instanceof Op.SendOp send) {
        acknowledged.put(new QueueOffset(send.key(), send.offset()), send);
      } else if (op instanceof Op.ReadOp read) {
        Op.SendOp send = acknowledged.get(new QueueOffset(read.key(), read.offset()));
        if (send == null) {
          continue;
        }
        compared++;
        if (read.sightings().stream().noneMatch(seen -> seen.message().equals(send.message()))) {
          anomalies.add(
              AnomalyKind.INCONSISTENT_OFFSET,
              read.key(),
              "%s was acknowledged, and was not read at its offset.".formatted(send.message()),
              AnomalyDetails.of(send.message().value()).offset(send.offset()),
              send.completion(),
              read.completion());
        }
      }
    }
    String unknown = compared == 0 ? "Nothing was read back, so nothing was tested." : null;
    String passed = "%d messages were read back.".formatted(compared);
    return anomalies.result(name(), unknown, passed, compared, Map.of());
  }
}
