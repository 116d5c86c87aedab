package org.ordeal.checks.log;

import static org.ordeal.history.AnomalyKind.ABORTED_READ;
import static org.ordeal.history.AnomalyKind.DUPLICATE;
import static org.ordeal.history.AnomalyKind.INCONSISTENT_OFFSET;
import static org.ordeal.history.AnomalyKind.UNEXPECTED;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Suspects;
import org.ordeal.checks.log.PossibleConsequences.Consequence;
import org.ordeal.checks.log.QueueLog.ReplicaRead;
import org.ordeal.checks.log.TrackedMessage.Append;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.history.typed.Sighting;

/**
 * Anomalies that show only after the whole history was read: missing, moved or differing messages.
 */
final class LogVerdict {

  private final LogPass pass;
  private final AnomalyCollector anomalies;
  private final MessageAccounts accounts;

  /** Reads a history, and finds all its anomalies. */
  LogVerdict(History history) {
    pass = new LogPass(history, LogPass::isOfLog);
    anomalies = pass.anomalies;
    accounts = new MessageAccounts(pass);
    pass.messages.forEach(accounts::classify);
    pass.queues.values().forEach(new ReplicaComparison(pass, anomalies)::compare);
    for (TrackedMessage message : pass.messages) {
      if (message.firstRead != null) {
        judgeOrigin(message, message.firstRead);
      }
      message.appends.forEach(append -> judgeOrder(message, append.send(), append.after()));
    }
    List<QueueLog> decided = pass.queues.values().stream().filter(QueueLog::decided).toList();
    decided.forEach(this::endWentBack);
    pass.consequences.settle(pass);
    accounts.report();
    decided.forEach(this::truncations);
  }

  /** After the load the queue must reach as far as it once did. */
  private void endWentBack(QueueLog queue) {
    long end = 0;
    int endedAt = -1;
    for (ReplicaRead read : queue.finalReads.values()) {
      Sighting last = queue.latest(read.min - 1);
      boolean expired = last != null && pass.expiry.isOld(pass.message(last).sentAt());
      end = Math.max(end, Math.max(read.end, expired ? read.min : 0));
      endedAt = Math.max(endedAt, read.endedAt);
    }
    EndProof proof = EndProof.beyond(queue.proof, end);
    if (proof != null) {
      String summary =
          "No replica serves the queue beyond offset %d after the load, though an operation had proved an end of %d."
              .formatted(end, proof.end());
      AnomalyDetails details = AnomalyDetails.NONE.with("end", end);
      pass.shorter(
          AnomalyKind.END_OFFSET_REGRESSION,
          pass.history.op(endedAt),
          end,
          proof,
          details,
          summary);
    }
  }

  /**
   * A message that was read was sent before, to that place, and not refused. A client may send a
   * value again: as many copies as sends that did not certainly fail are its own doing.
   */
  private void judgeOrigin(TrackedMessage message, Sighting first) {
    QueueOffset place = new QueueOffset(first.key(), first.offset());
    if (message.appends.isEmpty()) {
      misread(UNEXPECTED, message, place, ", but nobody sent it");
      return;
    }
    if (first.completedAt() < message.sentAt()) {
      misread(UNEXPECTED, message, place, " before it was sent");
    }
    Map<String, Integer> possible = new HashMap<>();
    for (Append one : message.appends) {
      possible.merge(
          one.send().key(), one.send().outcome() == OperationType.FAIL ? 0 : 1, Integer::sum);
    }
    SendOp send = message.appends.get(0).send();
    Map<String, Integer> copies = new HashMap<>();
    for (QueueOffset at : message.resent() ? pass.places(message).toList() : List.of(place)) {
      Integer sends = possible.get(at.queue());
      int copy = copies.merge(at.queue(), 1, Integer::sum);
      if (sends == null) {
        misread(
            UNEXPECTED,
            message,
            at,
            " of %s, but was sent to %s".formatted(at.queue(), send.key()));
      } else if (sends == 0 && copy == 1) {
        misread(ABORTED_READ, message, at, ", though its send was said to have failed for certain");
      } else if (copy == sends + 1) {
        misread(DUPLICATE, message, at, ", as copy %d of %d sends".formatted(copy, sends));
      } else if (!message.resent()
          && send.ok()
          && send.offset() != at.offset()
          && pass.queue(send).inconsistent.add(send.offset())) {
        misread(INCONSISTENT_OFFSET, message, at, ", but acknowledged at offset " + send.offset());
      }
    }
  }

  private void misread(AnomalyKind kind, TrackedMessage message, QueueOffset at, String but) {
    String summary = "%s was read at offset %d%s.".formatted(message.id, at.offset(), but);
    int endedAt = kind == UNEXPECTED ? -1 : message.appends.get(0).send().completedAt();
    int[] shown = {message.sentAt(), endedAt, message.seenAt()};
    anomalies.add(kind, at.queue(), message.at(at.offset()), summary, shown);
  }

  /** An offset, told or seen, must be beyond all that were acknowledged before the invocation. */
  private void judgeOrder(TrackedMessage message, SendOp send, @Nullable Sighting after) {
    Long offset = message.offset(send);
    if (offset == null || after == null || offset > after.offset()) {
      return;
    }
    AnomalyKind kind = AnomalyKind.NONMONOTONIC_OFFSET;
    TrackedMessage before = pass.message(after);
    int toldAt = send.ok() ? send.completedAt() : message.seenAt();
    int storedAt =
        (before.appends.size() == 1 ? before.appends.get(0).send() : after).completedAt();
    // Where both are there in the end, they stand in the wrong order, whatever was lost.
    Suspects faults =
        before.inFinalRead() && message.inFinalRead() && !message.resent()
            ? Suspects.none()
            : pass.faults().explain(kind, send.key(), before.between(storedAt, toldAt));
    AnomalyDetails details = message.at(offset).with("earlierOffset", after.offset());
    String summary =
        "%s got offset %d, though %s had been acknowledged at offset %d before it was sent."
            .formatted(message.id, offset, before.id, after.offset());
    int[] shown = {before.sentAt(), storedAt, send.invokedAt(), toldAt};
    Anomaly anomaly = anomalies.describe(kind, send.key(), details, summary, shown);
    pass.consequences.add(new Consequence(anomaly, before, message, faults, toldAt));
  }

  /**
   * Finds runs of offsets that were acknowledged or read, and at which no node serves a message.
   */
  private void truncations(QueueLog queue) {
    List<Sighting> run = new ArrayList<>();
    String where = "head";
    for (long offset : QueueLog.offsets(queue.told)) {
      Sighting told = queue.told.get(offset);
      if (queue.reads().noneMatch(read -> read.served.containsKey(offset))
          && !pass.expiry.everywhere(queue, offset, pass.message(told))) {
        run.add(told);
        continue;
      }
      if (run.size() > 1) {
        truncated(run, where);
      }
      run.clear();
      where = "middle";
    }
    if (!run.isEmpty()) {
      truncated(run, "tail");
    }
  }

  /** A fault explains a run where it explains each message of it. */
  private void truncated(List<Sighting> run, String where) {
    AnomalyKind kind = AnomalyKind.TRUNCATED;
    Sighting first = run.get(0);
    Sighting last = run.get(run.size() - 1);
    anomalies.add(
        kind,
        first.key(),
        AnomalyDetails.NONE
            .with("where", where)
            .offset(first.offset())
            .with("last", last.offset())
            .with("length", (long) run.size()),
        "Offsets %d to %d (%d messages that were acknowledged or read, at the %s of the queue) are gone."
            .formatted(first.offset(), last.offset(), run.size(), where),
        first.completedAt(),
        last.completedAt());
    Suspects faults = pass.explainGone(kind, pass.message(first));
    run.stream().skip(1).forEach(told -> faults.and(pass.explainGone(kind, pass.message(told))));
    anomalies.explain(kind, faults);
  }

  /** Returns the result. Unless a final read is required, a history without one may pass. */
  CheckResult result(String check, boolean finalReadRequired) {
    Collection<QueueLog> queues = pass.queues.values();
    boolean read = queues.stream().anyMatch(queue -> !queue.finalReads.isEmpty());
    List<QueueLog> open =
        queues.stream()
            .filter(
                one ->
                    finalReadRequired || (read && !one.told.isEmpty()) || !one.finalReads.isEmpty())
            .filter(one -> !one.complete())
            .toList();
    long acknowledged = anomalies.count("acknowledged");
    long undecided = anomalies.count(MessageCounts.UNDECIDED);
    long expired = anomalies.count(MessageClass.EXPIRED.label());
    String unread =
        (open.isEmpty()
                ? "The history has no final read"
                : "%d of %d queues were not read to their end from every node (%s)"
                    .formatted(open.size(), queues.size(), open.get(0).whyIncomplete()))
            + (undecided == 0
                ? "."
                : ", so it is unknown whether %d acknowledged messages are stored."
                    .formatted(undecided));
    String cut = DescribedCheck.truncation(pass.history).orElse("");
    Verdict verdict = Verdict.UNKNOWN;
    String reason = "";
    if (!anomalies.none()) {
      verdict = Verdict.FAIL;
      reason =
          "Of %d acknowledged messages in %d queues: %s."
              .formatted(acknowledged, queues.size(), anomalies.failures());
    } else if (!open.isEmpty() || acknowledged == 0) {
      reason = open.isEmpty() ? "No send was acknowledged, so nothing was tested." : unread;
    } else if (cut.isEmpty()) {
      verdict = Verdict.PASS;
      reason =
          "All %d acknowledged messages of %d queues are where they were acknowledged%s, %s."
              .formatted(
                  acknowledged,
                  queues.size(),
                  expired == 0 ? "" : " or have expired (%d)".formatted(expired),
                  read
                      ? "on every node that was read"
                      : "as far as reads went; the history has no final read, so losses were not looked for");
    }
    Map<String, Object> details =
        Map.of("undecided", accounts.undecided, "consequences", pass.consequences.counts);
    return anomalies
        .resultWith(check, verdict, (reason + " " + cut).strip(), pass.judged, details)
        .withInconclusive(verdict == Verdict.FAIL && undecided > 0 ? unread : null);
  }
}
