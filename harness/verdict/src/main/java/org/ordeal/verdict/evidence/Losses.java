package org.ordeal.verdict.evidence;

import static org.ordeal.history.FaultTraits.Trait.FAILS_SYNCS;
import static org.ordeal.history.FaultTraits.Trait.STOPS_WRITES;

import java.util.Collections;
import java.util.List;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Incident;
import org.ordeal.history.LossCause;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.text.Plurals;

/**
 * The sentence about missing messages that have one cause: the fault, then the messages.
 *
 * @param faults of the run
 * @param messages at least one, all of one kind and with the same fault
 * @param acknowledged when they were acknowledged
 */
record Losses(List<FaultRecord> faults, List<Incident> messages, Failure.Span acknowledged) {

  /**
   * Returns the sentence. A loss that its fault was not measured to take says so.
   *
   * @param consumed the number of them that a consumer had received
   */
  String describe(long count, long consumed) {
    Incident first = messages.getFirst();
    FaultRecord cause = first.fault();
    if (cause == null) {
      return effect(List.of(), count, consumed);
    }
    // Nothing waives an unreadable message, so no check explains it.
    if (first.anomaly().explanation() == null
        && first.kind() == AnomalyKind.LOST
        && !cause.traits().has(STOPS_WRITES)) {
      return "No fault explains it: " + effect(List.of(), count, consumed);
    }
    return FaultText.message(cause).replaceAll("\\.$", "")
        + meanwhile(cause)
        + despiteDiskError(cause)
        + ". "
        + effect(cause.nodes(), count, consumed);
  }

  private static String node(Incident message) {
    return message.facts().getOrDefault(Incident.Aspect.NODE, "");
  }

  /** Returns what kept other replicas from helping meanwhile: "while n2 was frozen", or nothing. */
  private String meanwhile(FaultRecord cause) {
    List<FaultRecord> others =
        faults.stream()
            .filter(FaultRecord::tookEffect)
            .filter(fault -> !fault.traits().destroys() && cause.traits().destroys())
            .filter(fault -> fault.traits().takes(LossCause.UNREPLICATED))
            .filter(fault -> Collections.disjoint(fault.nodes(), cause.nodes()))
            .filter(cause::overlaps)
            .toList();
    if (others.isEmpty()) {
      return "";
    }
    boolean before = others.stream().allMatch(fault -> fault.startNanos() <= cause.startNanos());
    return (before ? " while " : "; during that fault ")
        + String.join(" and ", others.stream().map(FaultText::state).distinct().toList());
  }

  /** Returns a clause if a broker acknowledged messages while its disk refused to keep them. */
  private String despiteDiskError(FaultRecord cause) {
    List<Incident> during =
        messages.stream()
            .filter(one -> cause.nodes().contains(node(one)))
            .filter(
                one ->
                    cause.startNanos() <= one.fromNanos() && one.fromNanos() <= cause.lastNanos())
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
                                sync.node().equals(node(one))
                                    && sync.timeNanos() <= one.fromNanos()));
    return ", and "
        + FaultText.names(cause.nodes())
        + (told
            ? " acknowledged messages after a failed sync, which had dropped them"
            : " went on acknowledging");
  }

  /** Says which messages are gone: "364 messages that it had acknowledged between ... are gone." */
  private String effect(List<String> hit, long count, long consumed) {
    boolean one = count == 1;
    String outcome =
        (one ? "is " : "are ")
            + (messages.getFirst().kind() == AnomalyKind.LOST
                ? "gone"
                : "in a node's files, and no node serves " + (one ? "it" : "them"));
    List<String> nodes =
        messages.stream()
            .map(Losses::node)
            .filter(node -> !node.isEmpty())
            .distinct()
            .sorted()
            .toList();
    boolean same = hit.equals(nodes) && nodes.size() == 1;
    long first = acknowledged.fromNanos();
    long last = acknowledged.toNanos();
    String when =
        FaultText.number(first).equals(FaultText.number(last))
            ? "at " + FaultText.seconds(first)
            : "between %s and %s".formatted(FaultText.number(first), FaultText.seconds(last));
    String read =
        one ? "; a consumer had read it" : "; consumers had read %d of them".formatted(consumed);
    String who = same ? "it" : FaultText.names(nodes);
    return "%s that %s had acknowledged %s %s%s."
        .formatted(
            Plurals.counted(count, "message"), who, when, outcome, consumed == 0 ? "" : read);
  }
}
