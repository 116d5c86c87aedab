package org.ordeal.live.audit;

import static org.ordeal.history.InconclusiveReason.Kind.HARNESS;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_READ;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.lang3.function.Failable;
import org.ordeal.checks.delivery.LedgerCheck;
import org.ordeal.history.ClusterEvent.MessagesAtRisk;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.AuditInfo.AuditedGroup;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.Criteria;
import org.ordeal.model.run.RunInfo.Origin;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.run.HistoryFile;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.runner.run.RunResults;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.workloads.MarkedSends;
import org.ordeal.workloads.ProcessLog;
import org.ordeal.workloads.ProcessLog.AutoClosing;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply.ReadResult;

/**
 * Reads the messages of an audit back, at any later time and from any cluster that ought to have
 * them. For one use, by one thread.
 *
 * <p>Its history has the audit's sends and the new final read, on the audit's time axis. A message
 * is found by its value, in whichever queue it is.
 */
public final class Resume {

  private static final String GUARANTEE =
      "What was acknowledged can be read for as long as brokers keep messages (fileReservedTime).";

  /** The queue is arbitrary: the check looks for the messages of the audit and for no others. */
  private static final int PROBE_QUEUE = 0;

  /** Process numbers for brokers that are not there; clients use lower ones. */
  private static final int ABSENT = 2_000_000_000;

  private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(60);

  private final AuditRequest request;
  private final AuditLedger ledger;
  private final boolean copy;
  private final AuditContext context;
  private final LiveCluster cluster;
  private final Progress progress;
  private final List<InconclusiveReason> inconclusive = new ArrayList<>();

  /** Number of passes over the ledger; merging a history needs several. */
  private final List<Stream<Operation>> opened = new ArrayList<>();

  /** Time by which this clock is behind that of the audit, so that what is read comes later. */
  private long aheadNanos;

  /**
   * Prepares the reading.
   *
   * @param request names the topic, if it differs from the audit's; its time is ignored
   * @param copy whether the cluster differs from the audit's, although groups have the same names
   */
  Resume(AuditRequest request, AuditLedger ledger, boolean copy, AuditContext context) {
    this.copy = copy;
    this.request = request;
    this.ledger = ledger;
    this.context = context;
    this.cluster = context.cluster();
    this.progress = context.progress();
  }

  /**
   * Reads the messages back and judges.
   *
   * @throws EnvironmentException where no broker answers
   */
  RunOutcome execute() throws InterruptedException {
    String topic = Objects.requireNonNullElse(request.load().topic(), ledger.audit().topic());
    ClusterSnapshot look = awaitHealthy(topic);
    LiveGuarantee now = LiveGuarantee.of(look);
    RunDirectory run = RunDirectory.create(request.store(), "audit");
    progress.log(
        "reading the topic %s of the cluster %s for the messages of %s"
            .formatted(topic, cluster.name(), ledger.run().path()));
    try (AutoClosing _ = ProcessLog.to(run.file("harness.log"))) {
      // Not INCOMPLETE_READ: a message that the ledger has and the cluster lacks is still lost.
      ledger
          .incomplete()
          .ifPresent(told -> inconclusive.add(new InconclusiveReason(HARNESS, told)));
      run.write(info(topic, now));
      aheadNanos = Math.max(0, ledger.lastNanos() + 1 - sinceStart());
      long start = sinceStart();
      try {
        context.interruption().runBy(Thread.currentThread());
        finalRead(run.node(MarkedSends.NODE), look, topic);
      } catch (InterruptedException ended) {
        notRead("The reading was interrupted.");
      }
      context.interruption().done(Thread.currentThread());
      Thread.interrupted(); // files cannot be written by a thread that is interrupted
      List<Operation> after = new ArrayList<>(absences(look, topic));
      ledger.audit().groups().forEach((group, then) -> after.add(expiry(group, then, now)));
      after.add(new MessagesAtRisk(ledger.atRiskBeforeNanos(), "").at(0, sinceStart()));
      return RunResults.of(run, progress)
          .conclude(
              new HistoryFile(
                  List.of(run.node(MarkedSends.NODE)),
                  () -> sendsAnd(after),
                  Phases.of(List.of(), start),
                  start,
                  ledger.startMillis(),
                  host -> host),
              RunEvidence.of(List.of(), inconclusive));
    } catch (IOException | UncheckedIOException ours) {
      throw new EnvironmentException(
          "The messages of %s could not be read back: %s"
              .formatted(ledger.run().path(), ours.getMessage()),
          ours);
    } finally {
      opened.forEach(Stream::close);
    }
  }

  private Guarantee guarantee() {
    int gone = ledger.lost().size();
    return new Guarantee(
        true,
        gone == 0
            ? GUARANTEE
            : GUARANTEE
                + " %d acknowledged messages were not looked for: the audit had lost them already, and the loss was waived."
                    .formatted(gone));
  }

  /**
   * Waits until the cluster is healthy; after a timeout, continues with the brokers that answer.
   */
  private ClusterSnapshot awaitHealthy(String topic) throws InterruptedException {
    Duration timeout = Collections.min(List.of(request.load().recovery(), HEALTH_TIMEOUT));
    ClusterSnapshot look = context.awaitHealthy(topic, timeout);
    if (look.brokers().stream().noneMatch(Broker::answers)) {
      throw new EnvironmentException(
          "No broker of the cluster %s answers. %s"
              .formatted(cluster.name(), String.join(" ", look.problems())));
    }
    return look;
  }

  private void finalRead(Path directory, ClusterSnapshot look, String topic)
      throws IOException, InterruptedException {
    progress.phase("final read");
    List<Broker> sources =
        look.brokers().stream()
            // Consumers read from the master, if there is one.
            .filter(
                broker ->
                    look.leader(broker.group()).isPresent() ? broker.leads() : broker.serves())
            .filter(broker -> queues(broker) > 0)
            .toList();
    if (sources.isEmpty()) {
      notRead(
          "The cluster %s has no topic %s: it was deleted, or this is another cluster."
              .formatted(cluster.name(), topic));
      return;
    }
    String group =
        Objects.requireNonNullElse(request.load().group(), ledger.audit().consumerGroup());
    ClusterAccess access = request.target().access(group, topic, PROBE_QUEUE);
    long originNanos = context.clock().originNanos() + context.clock().nanos() - sinceStart();
    try (AuditClient client =
        context.clients().open(directory, access, MarkedSends.PROCESSES, originNanos)) {
      for (Broker source : sources) {
        if (source.leads()) {
          cluster.createGroup(source, group);
        }
        Layout layout = new Layout(List.of(topic), List.of(source.group()), queues(source));
        // What was not read is in the history: only the check knows whether it matters.
        ReadResult _ = client.finalRead(layout, List.of(source.node()), request.load().recovery());
      }
    }
  }

  private static int queues(Broker broker) {
    return broker.ends().map(List::size).orElse(0);
  }

  /** Returns the time since the start of the audit, in nanoseconds. */
  private long sinceStart() {
    RunClock clock = context.clock();
    return aheadNanos + (clock.startMillis() - ledger.startMillis()) * 1_000_000 + clock.nanos();
  }

  private void notRead(String message) {
    inconclusive.add(new InconclusiveReason(INCOMPLETE_READ, message));
  }

  /**
   * Returns a failed final read for each audited broker that does not answer now, and for each
   * group that is not healthy or lacks the topic: missing messages may be there. A cluster with
   * none of the audited groups is a different cluster, and only its own groups count.
   */
  private List<Operation> absences(ClusterSnapshot look, String topic) throws IOException {
    List<Operation> absences = new ArrayList<>();
    Map<String, AuditedGroup> members = copy ? Map.of() : ledger.audit().groups();
    boolean another = look.groups().stream().noneMatch(members::containsKey);
    Set<String> groups = new TreeSet<>(another ? Set.of() : members.keySet());
    groups.addAll(look.groups());
    Set<String> expected = another ? Set.of() : ledger.groupsWithSends();
    for (String group : groups) {
      long answering = look.of(group).stream().filter(Broker::answers).count();
      AuditedGroup then = members.get(group);
      int brokers = then == null ? 0 : then.brokers().size();
      List<String> problems = new ArrayList<>(look.problems(List.of(group)));
      Optional<List<Long>> ends = look.leader(group).flatMap(Broker::ends);
      if (problems.isEmpty()
          && ends.map(told -> told.isEmpty() && expected.contains(group)).orElse(true)) {
        problems.add("It has no topic %s, or does not tell.".formatted(topic));
      }
      if (answering < brokers || !problems.isEmpty()) {
        String why =
            answering < brokers
                ? "%d of %d brokers answer".formatted(answering, brokers)
                : String.join(" ", problems);
        int process = ABSENT + absences.size();
        for (OperationType type : List.of(OperationType.INVOKE, OperationType.FAIL)) {
          absences.add(
              new Operation(
                  0,
                  sinceStart(),
                  process,
                  type,
                  LogOperations.FINAL_READ_END,
                  null,
                  topic,
                  group,
                  type == OperationType.FAIL ? why : null));
        }
      }
    }
    return absences;
  }

  /** Returns the event that says which messages of an audited group may have expired. */
  private Operation expiry(String group, AuditedGroup then, LiveGuarantee present) {
    // If the group no longer exists, its messages may be in any other.
    Duration kept = present.reserved(group);
    Duration reserved = Collections.min(List.of(kept, Duration.ofHours(then.reservedHours())));
    long now = sinceStart();
    return new MessagesExpired(now - reserved.toNanos(), ledger.audit().sentTopic() + "-" + group)
        .at(0, now);
  }

  private Iterator<Operation> sendsAnd(List<Operation> after) {
    Stream<Operation> sends = Failable.get(ledger::sends);
    opened.add(sends);
    return Stream.concat(sends, after.stream()).iterator();
  }

  /** Returns the description of the audit, adapted to this reading. */
  private RunInfo info(String topic, LiveGuarantee now) {
    RunInfo then = ledger.info();
    AuditInfo audit = ledger.audit();
    return new RunInfo(
        Origin.here(request.command(), Instant.ofEpochMilli(ledger.startMillis())),
        then.spec()
            .withSystem(AuditDescription.system(cluster.name()))
            .withRequirement(Requirement.DOCUMENTED),
        "",
        now.system(),
        then.setup(),
        Criteria.of(guarantee(), List.of(LedgerCheck.NAME)),
        new AuditInfo(
            cluster.name(),
            request.target().nameServers(),
            topic,
            audit.consumerGroup(),
            audit.groups(),
            ledger.atRiskBeforeNanos(),
            new AuditInfo.Resumed(ledger.run().path().toString(), audit.sentTopic())));
  }
}
