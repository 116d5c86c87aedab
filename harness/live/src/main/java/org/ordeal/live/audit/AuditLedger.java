package org.ordeal.live.audit;

import static java.util.stream.Collectors.toSet;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_HISTORY;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.lang3.function.Failable;
import org.apache.commons.lang3.stream.Streams;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.evidence.MissingMessages;
import org.ordeal.workloads.MarkedSends;
import org.ordeal.workloads.recorder.HistoryMerge;

/**
 * The messages that an audit saw acknowledged, in its run directory.
 *
 * @param run the directory
 * @param info its description
 * @param lost values of messages that were gone at the end of the audit, as its cluster's guarantee
 *     permits; they are not looked for again
 * @param atRiskBeforeNanos messages that were acknowledged before this time of the audit may have
 *     been lost under a waiver, and the audit did not find out which; 0 for none
 */
record AuditLedger(
    RunDirectory run, RunInfo info, AuditInfo audit, Set<String> lost, long atRiskBeforeNanos) {

  AuditLedger {
    lost = Set.copyOf(lost);
  }

  /**
   * Opens the ledger of an audit.
   *
   * @throws UsageException where the directory is no audit's
   * @throws IOException where its history cannot be read
   */
  static AuditLedger open(RunDirectory run) throws IOException {
    RunInfo info = run.info();
    AuditInfo audit = info.audit();
    if (audit == null) {
      throw new UsageException(
          "%s is no audit: its run.json names no topic.".formatted(run.path()));
    }
    Results results = Files.isRegularFile(run.results()) ? run.readResults() : null;
    if (results != null && results.verdict() == Verdict.PASS) {
      // Its losses were waived, and all other messages were read after the last fault.
      Set<String> lost =
          results.messages().lost() > 0
              ? MissingMessages.in(HistorySource.of(run.history())).values()
              : Set.of();
      return new AuditLedger(run, info, audit, lost, 0);
    }
    return new AuditLedger(run, info, audit, Set.of(), atRiskBefore(info, audit, results));
  }

  /** Returns until when the last fault may have cost messages. */
  private static long atRiskBefore(RunInfo info, AuditInfo audit, @Nullable Results results) {
    if (audit.atRiskBeforeNanos() != null) {
      return audit.atRiskBeforeNanos();
    }
    return results == null
        ? 0
        : LiveGuarantee.atRiskBefore(info.criteria().guarantee(), results.faults());
  }

  /** Returns the start of the audit, in milliseconds since 1970. */
  long startMillis() {
    return Instant.parse(info.origin().startedAt()).toEpochMilli();
  }

  /**
   * Returns the sends of the audit, in order of time, without those that are known to be gone. An
   * audit that was killed or whose disk was full has no complete history: then they come from its
   * client's operation log.
   *
   * @return a stream that the caller must close
   */
  Stream<Operation> sends() throws IOException {
    return operations()
        .filter(operation -> !operation.byNemesis() && LogOperations.appends(operation.f()))
        .filter(send -> !lost.contains(valueOf(send)));
  }

  /** Returns whether the audit has written all of its history. */
  private boolean finished() {
    return Files.isRegularFile(run.results())
        && Files.isRegularFile(run.history())
        && run.readResults().inconclusive().stream()
            .noneMatch(reason -> reason.kind() == INCOMPLETE_HISTORY);
  }

  private Stream<Operation> operations() throws IOException {
    if (!finished()) {
      return Streams.of(
          HistoryMerge.open(List.of(run.node(MarkedSends.NODE)), Collections.emptyIterator()));
    }
    OperationStream history = HistorySource.of(run.history()).open();
    return Streams.of(history).onClose(() -> Failable.run(history::close));
  }

  private static String valueOf(Operation send) {
    return String.valueOf(send.value() instanceof List<?> pair ? pair.getLast() : send.value());
  }

  /** Returns a sentence where the history lacks sends that the results count; else empty. */
  Optional<String> incomplete() throws IOException {
    if (!finished()) {
      return Optional.empty();
    }
    long acknowledged;
    try (Stream<Operation> all = operations()) {
      acknowledged =
          all.filter(send -> LogOperations.appends(send.f()) && send.type() == OperationType.OK)
              .count();
    }
    long counted = run.readResults().messages().acknowledged();
    return acknowledged < counted
        ? Optional.of(
            "The history of %s has %d acknowledged messages, and its results count %d: the others were not looked for."
                .formatted(run.path(), acknowledged, counted))
        : Optional.empty();
  }

  /** Returns the groups to which messages were sent. */
  Set<String> groupsWithSends() throws IOException {
    try (Stream<Operation> sends = sends()) {
      return sends
          .map(send -> String.valueOf(send.key()))
          .distinct()
          .flatMap(key -> LogOperations.groupOf(key, audit.groups().keySet()).stream())
          .collect(toSet());
    }
  }

  /** Returns the time of the last send, in nanoseconds since the start of the audit. */
  long lastNanos() throws IOException {
    try (Stream<Operation> sends = sends()) {
      return sends.mapToLong(Operation::time).max().orElse(0);
    }
  }
}
