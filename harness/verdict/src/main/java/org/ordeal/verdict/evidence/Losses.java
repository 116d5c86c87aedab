package org.ordeal.verdict.evidence;

import static org.ordeal.history.FaultTraits.Trait.FAILS_SYNCS;
import static org.ordeal.history.FaultTraits.Trait.STOPS_WRITES;
import static org.ordeal.history.Obligations.ObligationState.WAIVED;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LossCause;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.text.Plurals;
import org.ordeal.verdict.evidence.Accounts.Violation;

/**
 * Missing messages by the fault that took them, a sentence each: the cause, then the messages with
 * the time of their acknowledgement.
 *
 * @param faults of the run
 * @param violations the obligations that did not hold
 */
record Losses(List<FaultRecord> faults, List<Violation> violations) {

  /**
   * Returns a failure for each fault that took messages, and one for what no fault explains. A
   * fault that took only what it may is left out if another took more.
   *
   * @param kind {@code lost} or {@code unreadable}
   * @param found number of such messages that the checks found, for results without obligations
   */
  List<Failure> of(AnomalyKind kind, long found) {
    Map<Optional<FaultRecord>, List<Violation>> byCause = new LinkedHashMap<>();
    for (Violation violation : violations) {
      if (violation.count().reason().equals(kind.id())) {
        byCause.computeIfAbsent(cause(violation), _ -> new ArrayList<>()).add(violation);
      }
    }
    if (byCause.isEmpty()) {
      String message = "%d acknowledged messages are %s.".formatted(found, kind.id());
      return List.of(new Failure(message, Map.of(kind, found)));
    }
    if (byCause.values().stream().anyMatch(gone -> waived(gone) < gone.size())) {
      byCause.values().removeIf(gone -> waived(gone) == gone.size());
    }
    List<Failure> failures = new ArrayList<>();
    byCause.forEach(
        (cause, gone) ->
            failures.add(
                new Failure(
                    message(kind, cause, gone),
                    Map.of(kind, (long) gone.size()),
                    List.of(),
                    new Failure.Span(gone.getFirst().nanos(), gone.getLast().nanos()),
                    null)));
    return failures;
  }

  private static long waived(List<Violation> gone) {
    return gone.stream().filter(violation -> violation.count().state() == WAIVED).count();
  }

  /** Returns the fault to name. Nothing waives an unreadable message, so no check explains it. */
  static Optional<FaultRecord> cause(Violation violation) {
    return Optional.ofNullable(violation.fault())
        .filter(
            fault ->
                violation.explained()
                    || (fault.traits().has(STOPS_WRITES) && violation.nanos() <= fault.lastNanos())
                    || violation.count().reason().equals(AnomalyKind.UNREADABLE.id()));
  }

  /** Returns what kept other replicas from helping meanwhile: "while n2 was frozen", or nothing. */
  private String meanwhile(FaultRecord cause) {
    List<FaultRecord> others =
        faults.stream()
            .filter(FaultRecord::tookEffect)
            .filter(fault -> !fault.traits().destroys() && cause.traits().destroys())
            .filter(fault -> fault.traits().takes(LossCause.UNREPLICATED))
            .filter(fault -> Collections.disjoint(fault.nodes(), cause.nodes()))
            .filter(
                fault ->
                    fault.startNanos() <= cause.lastNanos()
                        && cause.startNanos() <= fault.lastNanos())
            .toList();
    if (others.isEmpty()) {
      return "";
    }
    boolean before = others.stream().allMatch(fault -> fault.startNanos() <= cause.startNanos());
    return (before ? " while " : "; during that fault ")
        + String.join(" and ", others.stream().map(FaultText::state).distinct().toList());
  }

  private String message(AnomalyKind kind, Optional<FaultRecord> cause, List<Violation> messages) {
    String effect = effect(kind, cause, messages);
    if (cause.isEmpty()) {
      return "No fault explains it: " + effect;
    }
    String fault = FaultText.message(cause.get()).replaceAll("\\.$", "");
    return fault + meanwhile(cause.get()) + despiteDiskError(cause.get(), messages) + ". " + effect;
  }

  /** Returns a clause if a broker acknowledged messages while its disk refused to keep them. */
  private static String despiteDiskError(FaultRecord cause, List<Violation> messages) {
    List<Violation> during =
        messages.stream()
            .filter(one -> cause.nodes().contains(String.valueOf(one.node())))
            .filter(one -> cause.startNanos() <= one.nanos() && one.nanos() <= cause.lastNanos())
            .toList();
    if (during.isEmpty() || !cause.traits().has(FAILS_SYNCS)) {
      return "";
    }
    boolean told =
        cause.seen(FaultRecord.Fact.DROPPED_BY_FAILED_SYNC).stream()
            .anyMatch(
                sync ->
                    messages.stream()
                        .anyMatch(
                            one ->
                                sync.node().equals(one.node()) && sync.timeNanos() <= one.nanos()));
    return ", and "
        + FaultText.names(cause.nodes())
        + (told
            ? " acknowledged messages after a failed sync, which had dropped them"
            : " went on acknowledging");
  }

  /** Says which messages are gone: "364 messages that it had acknowledged between ... are gone." */
  private static String effect(
      AnomalyKind kind, Optional<FaultRecord> cause, List<Violation> messages) {
    long count = messages.size();
    boolean one = count == 1;
    String outcome =
        (one ? "is " : "are ")
            + (kind == AnomalyKind.LOST
                ? "gone"
                : "in a node's files, and no node serves " + (one ? "it" : "them"));
    List<String> nodes =
        messages.stream()
            .map(Violation::node)
            .flatMap(node -> Optional.ofNullable(node).stream())
            .distinct()
            .sorted()
            .toList();
    boolean same = cause.isPresent() && cause.get().nodes().equals(nodes) && nodes.size() == 1;
    long first = messages.getFirst().nanos();
    long last = messages.getLast().nanos();
    String when =
        FaultText.number(first).equals(FaultText.number(last))
            ? "at " + FaultText.seconds(first)
            : "between %s and %s".formatted(FaultText.number(first), FaultText.seconds(last));
    long consumed = messages.stream().filter(Violation::consumed).count();
    long waived = waived(messages);
    return "%s that %s had acknowledged %s %s%s.%s"
        .formatted(
            Plurals.counted(count, "message"),
            same ? "it" : FaultText.names(nodes),
            when,
            outcome,
            consumed == 0
                ? ""
                : one
                    ? "; a consumer had read it"
                    : "; consumers had read %d of them".formatted(consumed),
            waived == 0 || waived == count
                ? ""
                : " The waiver covers only %d of them.".formatted(waived));
  }
}
