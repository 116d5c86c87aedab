package org.ordeal.verdict.evidence;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.ScanOp;
import org.ordeal.history.typed.Op.TransactionDecision;

/** The messages that a history acknowledges and no final read returned. */
public record MissingMessages(Set<String> values) {

  /** The anomalies of an absence, which only a complete final read proves. */
  public static final Set<AnomalyKind> ANOMALIES =
      Set.of(
          AnomalyKind.LOST,
          AnomalyKind.UNREADABLE,
          AnomalyKind.TRUNCATED,
          AnomalyKind.OFFSET_GAP,
          AnomalyKind.CONSUMED_THEN_LOST,
          AnomalyKind.NEVER_DELIVERED,
          AnomalyKind.SKIPPED,
          AnomalyKind.COMMITTED_MISSING,
          AnomalyKind.NEVER_ASKED);

  /** Looks them up in the message index. A message that was rolled back is not missing. */
  public static MissingMessages in(HistorySource source) throws IOException {
    History history = History.of(source);
    MissingMessages missing = new MissingMessages(new TreeSet<>());
    for (IndexedMessage message : history.messages()) {
      if (history.acknowledgement(message) != null
          && !history.survived(message)
          && message.decided(TransactionDecision.ROLLBACK).noneMatch(Op::ok)) {
        missing.values.add(message.value());
      }
    }
    return missing;
  }

  /** Returns the messages that a broker served in the final read, and not after its restart. */
  public static MissingMessages afterRestart(History history) {
    Map<List<String>, String> gone = new HashMap<>();
    history
        .ok(ScanOp.class)
        .flatMap(scan -> scan.sightings().stream())
        .forEach(
            seen -> {
              String value = seen.message().value();
              gone.compute(List.of(seen.node(), value), (_, _) -> seen.isFinal() ? value : null);
            });
    return new MissingMessages(new TreeSet<>(gone.values()));
  }
}
