package org.ordeal.verdict.evidence;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Explanation;
import org.ordeal.history.Failure;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LossCause;
import org.ordeal.verdict.evidence.MissingMessages.Acknowledgement;

/**
 * Missing messages by the fault that took them, a sentence each: the cause, then the messages with
 * the time of their acknowledgement.
 *
 * @param faults of the run
 * @param missing acknowledged messages that no drain returned
 * @param explanations of all anomalies
 */
record Losses(List<FaultRecord> faults, MissingMessages missing, List<Explanation> explanations) {

  /** Time after a healing in which a deposed master may still acknowledge. */
  private static final long DEPOSED_NANOS = 1_000_000_000L;

  /**
   * Returns a failure for each fault that took messages, and one for what no fault explains.
   *
   * @param kind {@code lost} or {@code unreadable}
   * @param found number of such messages that the checks found, at least 1
   */
  List<Failure> of(AnomalyKind kind, long found) {
    List<Explanation.Candidate> candidates = candidates(kind);
    List<Acknowledgement> gone =
        missing.acknowledged().values().stream()
            .filter(message -> message.inFiles() == (kind == AnomalyKind.UNREADABLE))
            .sorted(Comparator.comparingLong(Acknowledgement::nanos))
            .toList();
    Map<Optional<FaultRecord>, List<Acknowledgement>> byCause = new LinkedHashMap<>();
    if (gone.size() == found) {
      gone.forEach(
          message ->
              byCause
                  .computeIfAbsent(cause(kind, message, candidates), c -> new ArrayList<>())
                  .add(message));
    } else {
      // The checks count by finer rules, such as copies of one message, so report no times.
      List<FaultRecord> possible = records(candidates);
      byCause.put(
          possible.isEmpty() ? Optional.empty() : Optional.of(possible.getLast()), List.of());
    }
    List<Failure> failures = new ArrayList<>();
    byCause.forEach(
        (cause, messages) -> {
          long count = messages.isEmpty() ? found : messages.size();
          Failure.Span span =
              messages.isEmpty()
                  ? null
                  : new Failure.Span(messages.getFirst().nanos(), messages.getLast().nanos());
          failures.add(
              new Failure(
                  sentence(kind, cause, count, messages), Map.of(kind, count), List.of(), span));
        });
    return failures;
  }

  private List<Explanation.Candidate> candidates(AnomalyKind kind) {
    return explanations.stream()
        .filter(explanation -> explanation.anomaly() == kind)
        .flatMap(explanation -> explanation.faults().stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the fault that took a message which was there at a time, in nanoseconds since the start
   * of the run.
   */
  Optional<FaultRecord> cause(AnomalyKind kind, long nanos) {
    return cause(kind, new Acknowledgement(nanos, null, false, false), candidates(kind));
  }

  /**
   * Returns the fault that took a message: of those whose window covers it, the first after its
   * acknowledgement, or the last where all had begun by then. One that destroys data is named
   * before one that only keeps a replica away.
   */
  private Optional<FaultRecord> cause(
      AnomalyKind kind, Acknowledgement message, List<Explanation.Candidate> candidates) {
    if (kind == AnomalyKind.UNREADABLE) {
      // Nothing excuses it, so no check explains it: name the first fault that came after it.
      return faults.stream()
          .filter(fault -> fault.took() && end(fault) >= message.nanos())
          .min(
              Comparator.comparing((FaultRecord fault) -> !destroys(fault))
                  .thenComparing(fault -> !fault.traits().takes(LossCause.UNREPLICATED))
                  .thenComparingLong(FaultRecord::startNanos));
    }
    List<FaultRecord> possible =
        records(
            candidates.stream()
                .filter(
                    candidate ->
                        candidate.fromNanos() <= message.nanos()
                            && message.nanos() <= candidate.toNanos())
                .toList());
    return possible.stream()
        .filter(fault -> end(fault) >= message.nanos() - (destroys(fault) ? 0 : DEPOSED_NANOS))
        .min(Comparator.comparing(fault -> !destroys(fault)))
        .or(() -> possible.isEmpty() ? Optional.empty() : Optional.of(possible.getLast()));
  }

  private static boolean destroys(FaultRecord fault) {
    return fault.traits().destroys();
  }

  /** Returns what kept other replicas from helping meanwhile: "while n2 was frozen", or nothing. */
  private String meanwhile(FaultRecord cause) {
    List<FaultRecord> others =
        faults.stream()
            .filter(FaultRecord::took)
            .filter(fault -> !destroys(fault) && destroys(cause))
            .filter(fault -> fault.traits().takes(LossCause.UNREPLICATED))
            .filter(fault -> Collections.disjoint(fault.nodes(), cause.nodes()))
            .filter(fault -> fault.startNanos() <= end(cause) && cause.startNanos() <= end(fault))
            .toList();
    if (others.isEmpty()) {
      return "";
    }
    boolean before = others.stream().allMatch(fault -> fault.startNanos() <= cause.startNanos());
    return (before ? " while " : "; during that fault ")
        + String.join(" and ", others.stream().map(FaultWords::state).distinct().toList());
  }

  /** Returns the faults in order of their start. */
  private List<FaultRecord> records(List<Explanation.Candidate> candidates) {
    return candidates.stream()
        .map(candidate -> candidate.among(faults))
        .flatMap(Optional::stream)
        .distinct()
        .sorted(Comparator.comparingLong(FaultRecord::startNanos))
        .toList();
  }

  /** Returns the end of a fault; for a fault that was never healed, the end of the run. */
  private static long end(FaultRecord fault) {
    return Objects.requireNonNullElse(fault.endNanos(), Long.MAX_VALUE);
  }

  private String sentence(
      AnomalyKind kind, Optional<FaultRecord> cause, long count, List<Acknowledgement> messages) {
    String effect = effect(kind, cause, count, messages);
    if (cause.isEmpty()) {
      return "No fault explains it: " + effect;
    }
    String sentence =
        FaultWords.sentence(cause.get()).replaceAll("\\.$", "") + meanwhile(cause.get());
    if (!acknowledgedDespiteDiskError(cause.get(), messages)) {
      return sentence + ". " + effect;
    }
    return "%s, and %s %s. %s"
        .formatted(
            sentence,
            FaultWords.names(cause.get().nodes()),
            afterFailedSync(cause.get(), messages)
                ? "acknowledged messages after a failed sync, which had dropped them"
                : "went on acknowledging",
            effect);
  }

  /**
   * Returns whether a broker acknowledged messages after its disk had reported a sync as failed.
   */
  private static boolean afterFailedSync(FaultRecord cause, List<Acknowledgement> messages) {
    return cause.evidence().stream()
        .filter(seen -> seen.fact() == FaultRecord.Fact.DROPPED_BY_FAILED_SYNC)
        .anyMatch(
            seen ->
                messages.stream()
                    .anyMatch(
                        message ->
                            seen.node().equals(message.node())
                                && seen.timeNanos() <= message.nanos()));
  }

  /** Returns whether a broker acknowledged messages while its disk refused to keep them. */
  private static boolean acknowledgedDespiteDiskError(
      FaultRecord cause, List<Acknowledgement> messages) {
    return cause.traits().has(Trait.FAILS_SYNCS)
        && messages.stream()
            .anyMatch(
                message ->
                    message.node() != null
                        && cause.nodes().contains(message.node())
                        && cause.startNanos() <= message.nanos()
                        && message.nanos() <= end(cause));
  }

  /** Says which messages are gone: "364 messages that it had acknowledged between ... are gone." */
  private static String effect(
      AnomalyKind kind, Optional<FaultRecord> cause, long count, List<Acknowledgement> messages) {
    boolean one = count == 1;
    String what = one ? "1 message" : count + " messages";
    String fate =
        (one ? "is " : "are ")
            + (kind == AnomalyKind.LOST
                ? "gone"
                : "in a node's files, and no node serves " + (one ? "it" : "them"));
    if (messages.isEmpty()) {
      return "%s that had been acknowledged %s.".formatted(what, fate);
    }
    List<String> nodes =
        messages.stream()
            .map(Acknowledgement::node)
            .flatMap(node -> Optional.ofNullable(node).stream())
            .distinct()
            .sorted()
            .toList();
    boolean same = cause.isPresent() && cause.get().nodes().equals(nodes) && nodes.size() == 1;
    long first = messages.getFirst().nanos();
    long last = messages.getLast().nanos();
    String when =
        FaultWords.number(first).equals(FaultWords.number(last))
            ? "at " + FaultWords.seconds(first)
            : "between %s and %s".formatted(FaultWords.number(first), FaultWords.seconds(last));
    long consumed = messages.stream().filter(Acknowledgement::consumed).count();
    return "%s that %s had acknowledged %s %s%s."
        .formatted(
            what,
            same ? "it" : FaultWords.names(nodes),
            when,
            fate,
            consumed == 0
                ? ""
                : one
                    ? "; a consumer had read it"
                    : "; consumers had read %d of them".formatted(consumed));
  }
}
