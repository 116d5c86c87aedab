package org.ordeal.live.audit;

import static java.util.Objects.requireNonNull;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_READ;
import static org.ordeal.history.InconclusiveReason.Kind.NOTHING_AT_STAKE;
import static org.ordeal.history.InconclusiveReason.Kind.NOT_SERVING;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.LedgerCheck;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.live.audit.AuditRequest.AuditLoad;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.Criteria;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.run.HistoryFile;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.verdict.guarantee.Guarantees;
import org.ordeal.workloads.MarkedSends;
import org.ordeal.workloads.MarkedSends.SendPath;
import org.ordeal.workloads.application.ClientLibrary;
import org.ordeal.workloads.client.LoadGenerator;
import org.ordeal.workloads.client.SendOutcome.Certainty;
import org.ordeal.workloads.client.Sender.Sent;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.RunningLoad;
import org.ordeal.workloads.recorder.Recorder;

/**
 * A cluster of which an audit has nothing but a gRPC endpoint, as the customer of a cloud service
 * has.
 *
 * <p>No broker is visible, so no setting is known and no loss is waived, and the only sign of a
 * fault is a send that fails and was not throttled. The consumer group receives only after the
 * load: what was received earlier could be lost afterwards, unseen.
 */
final class AuditedEndpoint implements AuditSubject {
  private static final String GUARANTEE =
      "Each acknowledged message is delivered to the consumer group. An endpoint does not tell the"
          + " brokers' settings, so no loss is waived.";

  /** The code with which a proxy throttles, as in the table of {@code Outcomes}. */
  private static final String THROTTLED = "42900";

  private final Audit audit;
  private final String endpoint;
  private final EndpointClient client;
  private final RunDirectory run;
  private final Layout layout;
  private final String group;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final List<InconclusiveReason> inconclusive = new ArrayList<>();

  /** Sends that failed, other than by throttling. */
  private final AtomicLong faulted = new AtomicLong();

  private long faultedBeforeBreaker;
  private long unacknowledged;
  private @Nullable EndpointReader reader;
  private @Nullable RunningLoad sends;

  /** The client of the endpoint. */
  interface EndpointClient {
    /** Opens the client's library, which writes its own log into a directory. */
    ClientLibrary open(Layout layout, Path directory) throws IOException;

    /** Starts a load, paced by the machine's clock. */
    default RunningLoad start(Recorder recorder, Request.Load load, MarkedSends traffic) {
      return LoadGenerator.start(recorder, load, traffic);
    }
  }

  /** Creates the run directory. The audit's request must name a topic and a consumer group. */
  AuditedEndpoint(Audit audit, String endpoint, EndpointClient client) {
    AuditLoad load = audit.request().load();
    this.audit = audit;
    this.endpoint = endpoint;
    this.client = client;
    this.run = RunDirectory.create(audit.request().store(), "audit");
    this.layout = new Layout(List.of(requireNonNull(load.topic())), List.of("proxy"), 1);
    this.group = requireNonNull(load.group());
  }

  @Override
  public RunDirectory directory() {
    return run;
  }

  @Override
  public RunningLoad start() throws IOException, InterruptedException {
    audit.progress().phase("set up");
    run.write(info());
    RunClock clock = audit.clock();
    Path directory = run.node(MarkedSends.NODE);
    ClientLibrary library = client.open(layout, directory);
    Recorder recorder = Recorder.open(directory, 0, MarkedSends.PROCESSES, clock::nanos);
    Layout.Queue topic = layout.queues().getFirst();
    Set<String> sources = ConcurrentHashMap.newKeySet();
    reader = new EndpointReader(endpoint, library, recorder, topic, group, clock, sources);
    reader.join();
    Request.Load load = audit.request().load().sends(layout, clock.startMillis());
    SendPath counting = (queue, message) -> count(message, library.send(queue, List.of(message)));
    sends = client.start(recorder, load, new MarkedSends(load, counting));
    return sends;
  }

  private Sent count(WholeMessage message, Sent sent) {
    if (sent.outcome().kind() == Certainty.ACKNOWLEDGED) {
      acknowledged.add(message.value());
    } else if (!sent.outcome().reason().startsWith(THROTTLED)) {
      faulted.incrementAndGet();
    }
    return sent;
  }

  @Override
  public AuditedState observe(LoadProgress counts) {
    long before = unacknowledged;
    unacknowledged = counts.failed() + counts.indeterminate();
    return unacknowledged > before ? AuditedState.DISTURBED : AuditedState.HEALTHY;
  }

  @Override
  public void breakerStarts() {
    faultedBeforeBreaker = faulted.get();
  }

  @Override
  public void finalRead() throws InterruptedException {
    requireNonNull(reader).read(acknowledged, audit.request().load().recovery());
  }

  @Override
  public void notRead(String reason) {
    inconclusive.add(new InconclusiveReason(INCOMPLETE_READ, reason));
  }

  @Override
  public AuditRecord conclude(LoadEnd end) {
    if (end.timedOut()) {
      String why =
          "The endpoint did not take sends again, or the command of --during did not end, within --recovery.";
      inconclusive.add(new InconclusiveReason(NOT_SERVING, why));
    }
    whyNoFault(faulted.get(), faultedBeforeBreaker, end.breakerFailure())
        .ifPresent(why -> inconclusive.add(new InconclusiveReason(NOTHING_AT_STAKE, why)));
    List<Path> clients = List.of(run.node(MarkedSends.NODE));
    Phases phases = Phases.of(List.of(), end.nanos());
    return new AuditRecord(
        new HistoryFile(clients, List.of(), phases, end.nanos(), audit.clock().startMillis()),
        RunEvidence.of(List.of(), inconclusive));
  }

  /**
   * Returns why the failed sends show no fault. A failed send does not vouch for a breaker command
   * that began later, or that failed.
   */
  static Optional<String> whyNoFault(long failed, long beforeBreaker, String breakerFailure) {
    String none =
        "No send failed%s, other than by throttling, so nothing shows that anything happened behind the endpoint. %s"
            .formatted(failed > 0 ? " after --during began" : "", breakerFailure);
    return Optional.of(failed > beforeBreaker ? breakerFailure : none.strip())
        .filter(why -> !why.isEmpty());
  }

  /** Topology and flush mode are not known; the document must name some, and names the weakest. */
  private RunInfo info() {
    return AuditDescription.info(
        audit.request(),
        audit.clock().startMillis(),
        SystemTraits.undeclared("a cluster behind a gRPC endpoint"),
        new Configuration(Topology.SINGLE, Flush.ASYNC, Map.of()),
        Criteria.of(
            Guarantees.required(audit.request().require(), new Guarantee(true, GUARANTEE)),
            List.of(LedgerCheck.NAME, "availability")),
        new AuditInfo(endpoint, List.of(), layout.topics().getFirst(), group, Map.of(), 0L, null));
  }

  @Override
  public void close() throws IOException {
    try (EndpointReader _ = reader) {
      if (sends != null) {
        sends.stop(0);
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }
}
