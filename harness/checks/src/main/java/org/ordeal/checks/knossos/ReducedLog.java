package org.ordeal.checks.knossos;

import java.util.ArrayList;
import java.util.List;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.MaxOffsetOp;
import org.ordeal.history.typed.Op.ReadOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Sighting;

/**
 * Reduces the history of a run to a history of logs that Knossos can decide.
 *
 * <p>Knossos tries every order of the sends without a clear answer, and one fail-over leaves dozens
 * of them. Messages are unique, so later reads tell what became of each such send. If a read
 * returned its message, the send completes with that offset at the end of the history. Otherwise
 * the send is left out. All successful sends, reads and requests for the end stay, in their order.
 *
 * <p>This only chooses one of the outcomes that the run left open. So if the reduced history is
 * linearizable, the whole history is linearizable too.
 */
public final class ReducedLog {

  private ReducedLog() {}

  /** Returns the reduced history, for the model {@code log}. Takes linear time. */
  public static HistorySource of(History history) {
    List<Operation> lines = new ArrayList<>();
    List<Operation> lateCompletions = new ArrayList<>();
    history.forEach(
        (line, position) -> {
          Op op = history.op(position);
          if (op.ok()
              && (op instanceof SendOp || op instanceof ReadOp || op instanceof MaxOffsetOp)) {
            lines.add(line);
          } else if (op instanceof SendOp send
              && position == send.invokedAt()
              && send.outcome() != OperationType.FAIL) {
            Sighting seen = history.sightings(send.message()).findFirst().orElse(null);
            if (seen != null) {
              lines.add(line);
              lateCompletions.add(line.withType(OperationType.OK).withValue(seen.pair()));
            }
          }
        });
    for (Operation completion : lateCompletions) {
      Operation last = lines.get(lines.size() - 1);
      lines.add(completion.by(completion.process(), last.time()).withIndex(last.index() + 1));
    }
    return HistorySource.of(history.name(), lines);
  }
}
