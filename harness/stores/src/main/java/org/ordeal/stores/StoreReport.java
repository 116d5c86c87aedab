package org.ordeal.stores;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.text.Plurals;

/**
 * The result of checking one store. It has no body of a message. Immutable.
 *
 * @param messages intact records of the log
 * @param trial whether a real broker has confirmed the scan
 * @param backlogs what each consumer has not taken yet, by queue
 * @param doubts sentences on messages that are gone, and may never have been acknowledged
 * @param notes sentences on what is no damage, such as what the next start repairs
 * @param unread parts of the store that were not examined
 */
public record StoreReport(
    String store,
    long messages,
    TrialSummary trial,
    List<StoreDamage> damages,
    List<Backlog> backlogs,
    List<String> doubts,
    List<String> notes,
    List<String> unread) {
  private static final int MAX_LINES = 10;
  private static final int MAX_CONSUMERS = 30;

  /**
   * One kind of damage to one queue or file.
   *
   * @param cause the damage from which it follows, or else its own kind
   * @param subject {@code TOPIC/QUEUE}, or a file and what is wrong with it
   * @param count affected messages or entries; 0 for a file
   * @param messages the first 1,000 of them or fewer, and the last
   * @param intactIn the stores whose logs have the bytes of all these messages
   */
  public record StoreDamage(
      DamageKind kind,
      DamageKind cause,
      String subject,
      long count,
      List<StoredAt> messages,
      List<String> intactIn) {
    /** Returns one sentence: which messages are affected, and where their bytes are. */
    public String describe() {
      if (messages.isEmpty()) {
        return subject + ".";
      }
      StoredAt first = messages.getFirst();
      StoredAt last = messages.getLast();
      return "%s: %s; %s."
          .formatted(
              subject,
              count == 1 ? first : "%d messages, from %s to %s".formatted(count, first, last),
              intactIn.isEmpty()
                  ? "no given store has all the bytes"
                  : "the bytes are in " + String.join(", ", intactIn));
    }
  }

  /** A message by its queue offset, its position in the log, and its producer's id if known. */
  public record StoredAt(long offset, long position, String id) {
    @Override
    public String toString() {
      return "offset %d (log position %d)".formatted(offset, position);
    }
  }

  /**
   * Returns the verdict, which is unknown without a trial, after a doubt, or if a log, queues or
   * metadata were not read.
   */
  @JsonProperty
  public Verdict verdict() {
    return Verdict.of(
        !damages.isEmpty(),
        !doubts.isEmpty() || isPartial() || trial.status() == TrialSummary.TrialStatus.UNTRIED);
  }

  private boolean isPartial() {
    return unread.stream().anyMatch(DamageTally::isEssential);
  }

  /** Returns the report for a console. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    String state =
        switch (verdict()) {
          case PASS -> "pass: no damage";
          case FAIL -> "fail: damaged";
          case UNKNOWN -> {
            if (!doubts.isEmpty()) {
              yield "unknown: messages are in doubt";
            }
            yield isPartial() ? "unknown: only a part was read" : "unknown: no broker has tried it";
          }
        };
    lines.add(
        "%s: %s. Its log has %s.".formatted(store, state, Plurals.counted(messages, "message")));
    switch (trial.status()) {
      case SERVED -> lines.add("  tried: " + trial.evidence());
      case UNTRIED -> lines.add("  not tried: " + trial.evidence());
      case REFUSED, JUST_SERVED -> {} // A refusal is the first damage.
    }
    for (DamageKind kind : damages.stream().map(StoreDamage::kind).distinct().toList()) {
      List<StoreDamage> alike = damages.stream().filter(one -> one.kind == kind).toList();
      lines.add("  %s: %s".formatted(kind.label(), kind.meaning));
      alike.stream().limit(MAX_LINES).forEach(one -> lines.add("    " + one.describe()));
      if (alike.size() > MAX_LINES) {
        lines.add("    --json lists %d more.".formatted(alike.size() - MAX_LINES));
      }
    }
    doubts.forEach(doubt -> lines.add("  " + doubt));
    addConsumers(lines);
    if (!damages.isEmpty() || !doubts.isEmpty()) {
      lines.add("  Copy the store before you start its broker: a start may truncate the log.");
    }
    notes.forEach(note -> lines.add("  note: " + note));
    if (!unread.isEmpty()) {
      lines.add("  not read: %s.".formatted(String.join(", ", unread)));
    }
    return lines;
  }

  /** Returns the backlogs by consumer, those that suffer first. */
  Map<String, List<Backlog>> byConsumer() {
    return backlogs.stream()
        .sorted(
            Comparator.comparing((Backlog one) -> !one.isHarmed()).thenComparing(Backlog::consumer))
        .collect(groupingBy(Backlog::consumer, LinkedHashMap::new, toList()));
  }

  private void addConsumers(List<String> lines) {
    Map<String, List<Backlog>> all = byConsumer();
    if (!all.isEmpty() && trial.status() == TrialSummary.TrialStatus.REFUSED) {
      lines.add("  No consumer gets anything until the broker starts. By the files:");
    }
    all.entrySet().stream()
        .limit(MAX_CONSUMERS)
        .forEach(
            one ->
                lines.add("  %s: %s.".formatted(one.getKey(), Backlog.describe(one.getValue()))));
    if (all.size() > MAX_CONSUMERS) {
      lines.add("  --json lists %d more consumers.".formatted(all.size() - MAX_CONSUMERS));
    }
  }
}
