package org.ordeal.live.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.LedgerCheck;
import org.ordeal.history.Doubt;
import org.ordeal.history.LogOperations;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.Promise;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.run.HistoryFile;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.runner.run.RunResults;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.verdict.promise.Promises;
import org.ordeal.workloads.ProcessLog;
import org.ordeal.workloads.QueueTraffic;
import org.ordeal.workloads.application.ClientLibrary;
import org.ordeal.workloads.application.Receivers;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.LoadGenerator;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.client.Outcome;
import org.ordeal.workloads.client.Sender;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;

/**
 * An audit that has nothing but a gRPC endpoint, as the customer of a cloud service has. For one
 * use, by one thread.
 *
 * <p>It sees no broker, so it knows no settings and excuses no loss, and the only sign of a fault
 * is a send that fails and was not throttled. Its group receives only after the load: what was
 * received earlier could be lost afterwards, unseen.
 */
final class EndpointAudit {

  private static final String PROMISE =
      "Each acknowledged message is delivered to the consumer group. An endpoint does not tell the"
          + " brokers' settings, so no loss is permitted.";

  /** A proxy takes its queues in turn, so these reach every broker of all but huge topics. */
  private static final int PROBES = 128;

  private static final int PROBE_ROUNDS = 3;
  private static final Duration PROBE_PATIENCE = Duration.ofSeconds(15);

  /** Acknowledgements needed before the breaker command starts, and after the last failed send. */
  private static final long ENOUGH = 40;

  /** The code with which a proxy throttles, as in the table of {@code Outcomes}. */
  private static final String THROTTLED = "42900";

  private static final Duration LOOK_INTERVAL = Duration.ofMillis(500);

  private final AuditRequest request;
  private final String endpoint;
  private final Layout layout;
  private final String group;
  private final Progress progress;
  private final Interruption interruption;
  private final RunClock clock = RunClock.startingNow();
  private final String mark = "a" + Long.toString(clock.startMillis(), 36) + "-";
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final AtomicLong faulted = new AtomicLong();
  private final List<Doubt> doubts = new ArrayList<>();

  /** Opens the client. */
  interface Opener {

    /**
     * Opens it.
     *
     * @param directory gets the client's own log
     */
    ClientLibrary open(Layout layout, Path directory) throws IOException;
  }

  /** Prepares the audit of a request that names its topic and its group. */
  EndpointAudit(
      AuditRequest request, String endpoint, Progress progress, Interruption interruption) {
    this.request = request;
    this.endpoint = endpoint;
    this.layout =
        new Layout(List.of(Objects.requireNonNull(request.load().topic())), List.of("proxy"), 1);
    this.group = Objects.requireNonNull(request.load().group());
    this.progress = progress;
    this.interruption = interruption;
  }

  /**
   * Runs the audit.
   *
   * @throws EnvironmentException where no message goes through to begin with
   */
  RunOutcome execute(Opener opener) {
    RunDirectory run = RunDirectory.create(request.store(), "audit");
    Path directory = run.node(AuditClient.NAME);
    long endNanos = Long.MAX_VALUE;
    try {
      run.write(info());
      try (ProcessLog.AutoClosing _ = ProcessLog.to(run.file("harness.log"));
          Recorder recorder =
              Recorder.open(directory, 0, AuditClient.PROCESSES, clock.originNanos());
          ClientLibrary library = opener.open(layout, directory)) {
        Receivers receivers =
            new Receivers(library, queue().topic(), group, ConcurrentHashMap.newKeySet());
        interruption.runBy(Thread.currentThread());
        probe(library, receivers);
        load(library, recorder, run);
        endNanos = clock.nanos();
        drain(receivers, recorder.newProcess());
      } catch (InterruptedException ended) {
        String why = "The audit was interrupted before the messages were read back.";
        doubts.add(new Doubt(Doubt.Kind.NOT_DRAINED, why));
      } finally {
        interruption.done(Thread.currentThread());
        Thread.interrupted(); // files cannot be written by a thread that is interrupted
      }
    } catch (IOException ours) {
      throw new EnvironmentException("The audit broke off: %s.".formatted(ours.getMessage()), ours);
    }
    Phases phases = Phases.of(List.of(), endNanos);
    return RunResults.of(run, progress)
        .conclude(
            new HistoryFile(List.of(directory), List.of(), phases, endNanos, clock.startMillis()),
            RunEvidence.of(List.of(), doubts));
  }

  private Layout.Queue queue() {
    return layout.queues().getFirst();
  }

  /** A new group starts at the end of a queue, at the time when it first asks that broker. */
  private void probe(ClientLibrary library, Receivers receivers) throws InterruptedException {
    progress.phase("set up");
    String amiss = "";
    for (int round = 0; round < PROBE_ROUNDS; round++) {
      Set<String> probes = ConcurrentHashMap.newKeySet();
      Outcome sent = null;
      while (probes.size() < PROBES && (sent == null || sent.kind() == Outcome.Kind.ACKNOWLEDGED)) {
        String value = mark + "probe-" + round + "-" + probes.size();
        probes.add(value);
        sent = library.send(queue(), List.of(new WholeMessage(value, 1))).outcome();
      }
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (sent != null && sent.kind() != Outcome.Kind.ACKNOWLEDGED) {
        amiss = "a send failed (%s)".formatted(sent.reason());
        continue;
      }
      String failure = receivers.await(probes, PROBE_PATIENCE, _ -> {});
      if (probes.isEmpty()) {
        return;
      }
      amiss =
          "%d of %d messages did not come (%s)"
              .formatted(probes.size(), PROBES, Objects.requireNonNullElse(failure, "no error"));
    }
    throw new EnvironmentException(
        "An audit begins with a cluster that works, and at %s %s. The topic %s (type NORMAL) and the group %s must exist, and nobody else may use the group."
            .formatted(endpoint, amiss, queue().topic(), group));
  }

  /** Sends until the time is over, the breaker command has ended, and sends succeed again. */
  private void load(ClientLibrary library, Recorder recorder, RunDirectory run)
      throws InterruptedException {
    progress.phase("load");
    AuditRequest.Load load = request.load();
    Duration longest = load.time().plus(load.recovery());
    Request.Load order = AuditClient.order(layout, load, mark);
    LoadGenerator sends = LoadGenerator.start(recorder, order, new Sends(library, order));
    String command = request.breaker().command();
    BreakerCommand breaker = null;
    long start = clock.nanos();
    long unacknowledged = 0;
    long beforeBreaker = 0;
    try {
      for (long settledAt = 0; ; clock.sleep(LOOK_INTERVAL)) {
        Reply.Progress now = sends.progress();
        boolean disturbed = now.failed() + now.indeterminate() > unacknowledged;
        unacknowledged = now.failed() + now.indeterminate();
        settledAt = disturbed ? now.acknowledged() : settledAt;
        Duration elapsed = Duration.ofNanos(clock.nanos() - start);
        Audit.tick(progress, elapsed, load.time(), now, disturbed);
        if (command != null && breaker == null && now.acknowledged() >= ENOUGH) {
          progress.say("run " + command);
          beforeBreaker = faulted.get();
          breaker =
              BreakerCommand.start(
                  command, run.file("during.log"), run.file("faults.log"), System.getenv());
        }
        boolean over =
            elapsed.compareTo(load.time()) >= 0 && (breaker == null || !breaker.running());
        if (over && now.acknowledged() - settledAt >= ENOUGH) {
          break;
        }
        if (elapsed.compareTo(longest) >= 0) {
          String why =
              "The endpoint did not take sends again, or the command of --during did not end, within --recovery.";
          doubts.add(new Doubt(Doubt.Kind.NOT_SERVING, why));
          break;
        }
      }
      sends.stop(2 * order.sendTimeoutMillis());
      unshown(faulted.get(), beforeBreaker, breaker == null ? Optional.empty() : breaker.failure())
          .ifPresent(why -> doubts.add(new Doubt(Doubt.Kind.NOTHING_AT_STAKE, why)));
    } finally {
      progress.end();
      if (breaker != null) {
        breaker.close();
      }
      sends.end();
    }
  }

  /**
   * Returns why the failed sends show no fault. A failed send does not vouch for a breaker command
   * that began later, or that failed.
   */
  static Optional<String> unshown(
      long failed, long beforeBreaker, Optional<String> breakerFailure) {
    String none =
        "No send failed%s, other than by throttling, so nothing shows that anything happened behind the endpoint. %s"
            .formatted(failed > 0 ? " after --during began" : "", breakerFailure.orElse(""));
    return failed > beforeBreaker ? breakerFailure : Optional.of(none.strip());
  }

  private final class Sends extends QueueTraffic {
    private final ClientLibrary library;

    Sends(ClientLibrary library, Request.Load order) {
      super(order, new SplittableRandom(order.seed()));
      this.library = library;
    }

    @Override
    public ClientProgram.Draw next() {
      return new ClientProgram.Draw(0, this::send);
    }

    private void send(RecordedProcess process) {
      WholeMessage message = sizes().message(mark + process.uniqueValue());
      process.invoke(LogOperations.SEND, queue().topic(), null, message.value());
      Sender.Sent sent = library.send(queue(), List.of(message));
      if (Operations.complete(process, message.value(), sent) != null) {
        acknowledged.add(message.value());
      } else if (!sent.outcome().reason().startsWith(THROTTLED)) {
        faulted.incrementAndGet();
      }
    }
  }

  private void drain(Receivers receivers, RecordedProcess process) throws InterruptedException {
    progress.phase("drain");
    String topic = queue().topic();
    Consumer<List<String>> record =
        messages -> {
          process.invoke(LogOperations.DRAIN, topic, endpoint, null);
          process.ok(
              endpoint,
              messages.stream()
                  .filter(one -> !one.startsWith(mark + "probe-"))
                  .map(one -> List.<Object>of(-1L, one))
                  .toList());
        };
    @Nullable String failure = receivers.await(acknowledged, request.load().recovery(), record);
    if (failure == null && !acknowledged.isEmpty()) {
      failure = absentBrokers(receivers, record);
    }
    process.invoke(LogOperations.DRAIN_END, topic, endpoint, null);
    if (failure == null) {
      process.ok(endpoint, null);
    } else {
      process.fail(endpoint, null, failure);
    }
  }

  /**
   * Says which brokers served earlier and serve no new message; null if all do. A proxy passes over
   * a group that is down without an error, and its messages are not lost.
   */
  private @Nullable String absentBrokers(Receivers receivers, Consumer<List<String>> record)
      throws InterruptedException {
    Set<String> absent = new TreeSet<>(receivers.sources());
    if (absent.size() < 2) {
      return null; // Without its only group, a proxy answers with errors.
    }
    receivers.sources().clear();
    long until = clock.nanos() + PROBE_PATIENCE.toNanos();
    for (int i = 0; i < PROBES && clock.nanos() < until; i++) {
      WholeMessage probe = new WholeMessage(mark + "probe-end-" + i, 1);
      var _ = receivers.library().send(queue(), List.of(probe));
    }
    Duration patience = Collections.min(List.of(PROBE_PATIENCE, request.load().recovery()));
    String failure = receivers.await(acknowledged, patience, record);
    absent.removeAll(receivers.sources());
    return absent.isEmpty() || acknowledged.isEmpty()
        ? failure
        : "the brokers %s serve no messages".formatted(String.join(", ", absent));
  }

  /** Topology and flush mode are not known; the document must name some, and names the weakest. */
  private RunInfo info() {
    return AuditDescription.info(
        request,
        clock.startMillis(),
        SystemTraits.undeclared("a cluster behind a gRPC endpoint"),
        new Configuration(Topology.SINGLE, Flush.ASYNC, Map.of()),
        RunInfo.Criteria.of(
            Promises.required(request.require(), new Promise(true, PROMISE)),
            List.of(LedgerCheck.NAME, "availability")),
        new AuditInfo(endpoint, List.of(), queue().topic(), group, Map.of(), 0L, null));
  }
}
