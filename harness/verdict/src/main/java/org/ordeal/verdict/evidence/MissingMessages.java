package org.ordeal.verdict.evidence;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.history.typed.Sighting;

/**
 * The messages that a history acknowledges and no drain returned.
 *
 * @param consumed those of the values that a consumer had received
 */
public record MissingMessages(Set<String> values, Set<String> consumed) {

  /** Looks them up in the message index. A message that was rolled back is not missing. */
  public static MissingMessages in(HistorySource source) throws IOException {
    History history = History.of(source);
    MissingMessages missing = new MissingMessages(new TreeSet<>(), new HashSet<>());
    for (IndexedMessage message : history.messages()) {
      if (history.acknowledgement(message) != null
          && !history.survived(message)
          && message.decided(TransactionDecision.ROLLBACK).noneMatch(Op::ok)) {
        missing.values.add(message.value());
        if (history.sightings(message).anyMatch(Sighting::isDirect)) {
          missing.consumed.add(message.value());
        }
      }
    }
    return missing;
  }
}
