package org.ordeal.checks.log;

import static java.util.stream.Collectors.groupingBy;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.RoundReads;
import org.ordeal.checks.explanation.RoundReads.QueueRead;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.history.typed.ReadPath;
import org.ordeal.history.typed.Recorded;
import org.ordeal.history.typed.Sighting;

/**
 * {@code rounds}: the read after each round finds every acknowledged message at its offset, on all
 * replicas. Reports only what the final read no longer shows, or has not shown yet. For one use.
 */
public record RoundReadCheck(History history, AnomalyCollector anomalies, Set<String> reported) {
  public static final String NAME = "rounds";

  /** Checks the reads of a history, and leaves out what the checks of its logs have reported. */
  public static CheckResult check(History history, List<CheckResult> ofLogs) {
    var check = new RoundReadCheck(history, new AnomalyCollector(history), new HashSet<>());
    ofLogs.stream()
        .flatMap(one -> one.found().stream())
        .forEach(one -> check.reported.add(identity(one.kind(), one.key(), one.details())));
    List<QueueRead> reads = RoundReads.of(history).reads();
    reads.forEach(check::take);
    return check.anomalies.result(
        NAME, null, "The reads after the rounds showed nothing else.", reads.size(), Map.of());
  }

  private static String identity(AnomalyKind kind, @Nullable String queue, AnomalyDetails details) {
    return kind
        + " "
        + Objects.requireNonNullElse(details.message(), queue + " " + details.offset());
  }

  private void take(QueueRead read) {
    ScanEndOp end = read.ends().get(0);
    read.missed().forEach(send -> missed(send, end));
    long next = read.first();
    for (var copies :
        new TreeMap<>(read.served().stream().collect(groupingBy(Sighting::offset)))
            .tailMap(next)
            .entrySet()) {
      if (copies.getKey() > next) {
        var details = AnomalyDetails.NONE.offset(next).node(end.node());
        add(AnomalyKind.OFFSET_GAP, details, "no replica served offset " + next, end);
      }
      next = copies.getKey() + 1;
      compare(read, copies.getValue());
    }
  }

  private void missed(SendOp send, ScanEndOp end) {
    IndexedMessage message = send.message();
    // A listener may get what its client has buffered, or has sent anew as a retry.
    boolean stored =
        message.inFiles()
            || history
                .sightings(message)
                .anyMatch(
                    seen ->
                        seen.path() != ReadPath.CONSUME && seen.invokedAt() > end.completedAt());
    AnomalyKind kind = stored ? AnomalyKind.UNREADABLE : AnomalyKind.LOST;
    var details = AnomalyDetails.of(message.value()).offset(send.offset());
    String what = "no replica served the acknowledged message " + message;
    if (add(kind, details, what, end, send.completedAt())) {
      var gone = Disappearance.of(send, end.completedAt()).of(message);
      anomalies.explain(
          kind, FaultTimeline.of(history).explain(kind, send.key(), gone), send.completion());
    }
  }

  private void compare(QueueRead read, List<Sighting> copies) {
    Sighting seen = copies.get(0);
    IndexedMessage message = seen.message();
    AnomalyDetails details = AnomalyDetails.of(message.value()).offset(seen.offset());
    for (ScanEndOp end : read.ends()) {
      if (copies.stream()
          .noneMatch(one -> one.node().equals(end.node()) && one.message().equals(message))) {
        String what = "%s served %s and %s did not".formatted(seen.node(), message, end.node());
        add(AnomalyKind.DIVERGENCE, details.node(end.node()), what, end, seen.completedAt());
      }
    }
    if (history.send(message) == null) {
      add(AnomalyKind.UNEXPECTED, details, message + " was served, which nobody sent", seen);
    } else if (history
            .sends(message)
            .allMatch(
                send ->
                    send.ok() && !seen.place().equals(new QueueOffset(send.key(), send.offset())))
        && !history.finalPlaces(message).contains(seen.place())) {
      add(
          AnomalyKind.DUPLICATE,
          details,
          message + " was served at an offset that it had not got",
          seen);
    }
  }

  private boolean add(
      AnomalyKind kind, AnomalyDetails details, String what, Recorded read, int... others) {
    boolean isNew = reported.add(identity(kind, read.key(), details));
    if (isNew) {
      int[] shown =
          IntStream.concat(IntStream.of(others), IntStream.of(read.completedAt())).toArray();
      anomalies.add(
          kind,
          read.key(),
          details,
          "After a round, %s, in %s.".formatted(what, read.key()),
          shown);
    }
    return isNew;
  }
}
