package org.ordeal.suite.gate;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.ordeal.history.AnomalyKind.COMMITTED_MISSING;
import static org.ordeal.history.AnomalyKind.GONE_AFTER_RESTART;
import static org.ordeal.history.AnomalyKind.LOST;
import static org.ordeal.history.AnomalyKind.NEVER_ASKED;
import static org.ordeal.history.AnomalyKind.NEVER_DELIVERED;
import static org.ordeal.history.AnomalyKind.SKIPPED;
import static org.ordeal.history.AnomalyKind.UNREADABLE;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.ordeal.checks.explanation.DurableCopies;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Incident;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.FileSearchOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.findings.KnownDefect;
import org.ordeal.verdict.findings.KnownDefect.MessageFact;
import org.ordeal.verdict.findings.KnownDefects;

/**
 * Looks up, for each message that a known defect is said to have taken, the {@link MessageFact} of
 * that defect. A new bug can have the signature of a known defect, so the label alone proves
 * nothing.
 *
 * @param history has the record of the fault disks, if they could read the brokers' files
 */
record MessageFacts(Configuration cluster, History history) {
  private static final Set<AnomalyKind> MISSING =
      Set.of(
          LOST,
          UNREADABLE,
          GONE_AFTER_RESTART,
          NEVER_DELIVERED,
          SKIPPED,
          COMMITTED_MISSING,
          NEVER_ASKED);

  /**
   * Returns the number of missing messages without their fact, by the id of their label.
   *
   * @throws UsageException if a file of the run can no longer be read
   */
  static Map<String, Long> withoutFact(RunDirectory run, Results results) {
    Map<String, Long> withoutFact = new TreeMap<>();
    MessageFacts facts = null;
    for (Failure failure : results.failures()) {
      KnownDefect defect = KnownDefects.named(AcceptedDefect.id(failure)).orElse(null);
      if (defect != null && failure.kind().filter(MISSING::contains).isPresent()) {
        facts = facts == null ? read(run, results) : facts;
        withoutFact.merge(defect.id(), facts.lacking(defect.fact(), failure), Long::sum);
      }
    }
    withoutFact.values().removeIf(count -> count == 0);
    return withoutFact;
  }

  private static MessageFacts read(RunDirectory run, Results results) {
    try {
      History history = History.of(HistorySource.of(run.history()));
      boolean measured = results.exposure().notMeasured().isEmpty();
      return new MessageFacts(
          run.info().configuration(),
          history.with(measured ? DurableCopies.read(history, run.durabilityLogs()) : null));
    } catch (IOException e) {
      throw new UsageException("Cannot read the run %s: %s.".formatted(run.path(), e), e);
    }
  }

  private long lacking(MessageFact fact, Failure failure) {
    // A failure has patterns only if each of its occurrences is listed.
    return failure.evidence().patterns().isEmpty()
        ? failure.count()
        : failure.evidence().incidents().stream()
            .filter(one -> !holds(fact, one))
            .map(one -> one.anomaly().details().message())
            .distinct()
            .count();
  }

  private boolean holds(MessageFact fact, Incident one) {
    SendOp send = history.send(history.message(String.valueOf(one.anomaly().details().message())));
    return send != null
        && switch (fact) {
          case NONE -> false;
          case ON_NO_DISK -> wasNeverOn(1, send);
          // Raft may elect a leader without the entries of a minority, which then truncates them.
          case ON_NO_MAJORITY -> wasNeverOn((replicas(send).size() + 1) / 2 + 1, send);
          case ON_SOME_DISKS -> !wasNeverOn(1, send) && wasNeverOn(replicas(send).size() + 1, send);
          case IN_LOG -> isInLog(send, one);
          case MASTER_CUT_OFF -> one.fault() != null && wasCutOff(send, one.fault());
        };
  }

  private boolean wasNeverOn(int disks, SendOp send) {
    return history.durableTimes() instanceof DurableCopies copies
        && copies.nanos(send.message(), disks) == DurableCopies.NEVER;
  }

  /**
   * Returns the other brokers of the group that acknowledged a send. The send of a half message
   * names no broker, so only their number is right; all groups have the same size.
   */
  private List<String> replicas(SendOp send) {
    Map<String, String> groups = FaultTimeline.of(history).roles().groups();
    String own = send.node().isEmpty() ? Iterables.getFirst(groups.keySet(), "") : send.node();
    return groups.keySet().stream()
        .filter(node -> !node.equals(own))
        .filter(node -> Objects.equals(groups.get(node), groups.get(own)))
        .toList();
  }

  private boolean isInLog(SendOp send, Incident one) {
    if (one.kind() != GONE_AFTER_RESTART) {
      return send.message().inFiles() || history.survived(send.message());
    }
    return history
        .ok(FileSearchOp.class)
        .filter(search -> search.node().equals(one.anomaly().details().node()))
        .filter(search -> search.startNanos() >= one.anomaly().shownNanos())
        .anyMatch(search -> search.found().contains(send.message()));
  }

  /**
   * A master drops a slave after a silence, which may begin one heartbeat before the fault. During
   * a transfer of the leadership, the slaves close their links themselves.
   */
  private boolean wasCutOff(SendOp send, FaultRecord fault) {
    if (fault.traits().has(Trait.DEPOSES_LEADER)) {
      return fault.startNanos() <= send.endNanos() && !fault.nodes().contains(send.node());
    }
    long silence =
        MILLISECONDS.toNanos(
            (long) cluster.number("haHousekeepingInterval", 20_000)
                - cluster.number("haSendHeartbeatInterval", 5_000));
    List<String> links = replicas(send).stream().map(one -> one + "->" + send.node()).toList();
    var held = fault.seen(FaultRecord.Fact.LINK_HELD).stream().map(FaultRecord.Evidence::node);
    return !links.isEmpty()
        && held.toList().containsAll(links)
        && Math.min(send.endNanos(), fault.lastNanos()) - fault.startNanos() >= silence;
  }
}
