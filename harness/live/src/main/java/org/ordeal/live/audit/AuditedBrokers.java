package org.ordeal.live.audit;

import static org.ordeal.history.InconclusiveReason.Kind.HARNESS;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_READ;
import static org.ordeal.history.InconclusiveReason.Kind.NOTHING_AT_STAKE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent.LogsUnread;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.live.audit.FaultLog.FaultLine;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.configuration.UntestedFeature;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.run.HistoryFile;
import org.ordeal.runner.run.Progress;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.verdict.guarantee.Guarantees;
import org.ordeal.workloads.MarkedSends;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.NodeRead;
import org.ordeal.workloads.control.Reply.ReadStatus;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.HistoryMerge;

/**
 * A cluster whose brokers an audit can reach. Their settings give the guarantee, their answers show
 * the faults, and every replica is read at the end.
 */
final class AuditedBrokers implements Closeable {
  /** Age of what a fault is assumed to take: Apache syncs a quiet log only every 10 s. */
  private static final Duration ASSUMED_AT_RISK = Duration.ofSeconds(11);

  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration END_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration MAX_READ_TIME = Duration.ofMinutes(2);

  private static final String NOTHING =
      "Nothing happened to this cluster: no broker restarted, lost the leadership of its group, or"
          + " was silent for long.";

  private final AuditRequest request;
  private final AuditContext context;
  private final AuditDescription description;
  private final TopicPlan topics;
  private final Progress progress;
  private final RunClock clock;
  private final RunDirectory run;
  private final Disturbances watch;
  private final Set<String> readToEnd = new HashSet<>();
  private final List<InconclusiveReason> inconclusive = new ArrayList<>();
  private final List<Note> notes = new ArrayList<>();

  private @Nullable AuditClient client;

  /** The faults that {@code run.json} was last written with. */
  private List<FaultRecord> stored = List.of();

  /** The state of the cluster at one observation. */
  enum AuditedState {
    HEALTHY,
    DISTURBED,
    /** Every broker answers, but a master is back without the topic: sends cannot succeed. */
    EMPTIED
  }

  /**
   * The end of the load.
   *
   * @param nanos since the start of the audit
   * @param acknowledged sends that the client counted as acknowledged
   * @param breakerFailure the message of a breaker command that failed; else empty
   */
  record LoadEnd(long nanos, long acknowledged, String breakerFailure) {
    static final LoadEnd INTERRUPTED = new LoadEnd(Long.MAX_VALUE, 0, "");
  }

  /** The input of the judge. */
  record AuditRecord(HistoryFile history, RunEvidence evidence) {}

  private AuditedBrokers(
      AuditContext context, AuditDescription description, ClusterSnapshot first) {
    this.request = description.request();
    this.context = context;
    this.description = description;
    this.topics = description.topics();
    this.progress = context.progress();
    this.clock = context.clock();
    this.run = RunDirectory.create(request.store(), "audit");
    this.watch = new Disturbances(first, topics::isLackedBy, progress::log);
  }

  /**
   * Waits until the cluster is healthy, and creates the topic.
   *
   * @throws UsageException where the cluster cannot be audited in this way
   * @throws EnvironmentException where it does not work to begin with, or refuses the audit
   */
  static AuditedBrokers of(AuditRequest request, AuditContext context) throws InterruptedException {
    String topic = TopicPlan.topic(request.load(), context.clock());
    ClusterSnapshot first = awaitHealthy(context, topic);
    LiveGuarantee guarantee = LiveGuarantee.of(first);
    if (guarantee.weakest().topology() == Topology.CONTROLLER
        && !guarantee.weakest().properties().containsKey(Configuration.UNCLEAN_ELECTION)) {
      context
          .progress()
          .log("no controller told its settings: the guarantee assumes clean elections");
    }
    if (request.load().time().compareTo(guarantee.reserved()) >= 0) {
      throw new UsageException(
          "The brokers delete messages after %d h (fileReservedTime), and an audit reads them at its end: give a shorter --time."
              .formatted(guarantee.reserved().toHours()));
    }
    TopicPlan topics = TopicPlan.prepare(context, first, request.load());
    long startMillis = context.clock().startMillis();
    return new AuditedBrokers(
        context,
        new AuditDescription(request, context.cluster().name(), topics, guarantee, startMillis),
        awaitHealthy(context, topic));
  }

  private static ClusterSnapshot awaitHealthy(AuditContext context, String topic)
      throws InterruptedException {
    ClusterSnapshot look = context.awaitHealthy(topic, START_TIMEOUT);
    if (!look.ready()) {
      throw new EnvironmentException(
          "An audit begins with a cluster that works: %s"
              .formatted(
                  look.problems().isEmpty()
                      ? "no broker is registered, or one does not tell its queues of " + topic + "."
                      : String.join(" ", look.problems())));
    }
    return look;
  }

  RunDirectory directory() {
    return run;
  }

  /** Writes {@code run.json}, opens the client and starts the load. */
  AuditClient start() throws IOException, InterruptedException {
    progress.log(description.describe());
    store(List.of());
    ClusterAccess access =
        request.target().access(topics.group(), topics.topic(), topics.layout().queuesPerGroup());
    client = context.clients().open(run.node(MarkedSends.NODE), access, 0, clock.originNanos());
    client.ask(request.load().sends(topics.layout(), clock.startMillis()), Reply.Done.class);
    return client;
  }

  /** Observes the cluster once. */
  AuditedState observe() throws IOException, InterruptedException {
    watch.take(context.cluster().look(topics.topic()));
    // In case the audit is killed, its ledger says what may have been lost so far.
    List<ObservedFault> faults = explain(watch.faults(), _ -> {}, _ -> {});
    if (!faults.stream().map(ObservedFault::record).toList().equals(stored)) {
      store(faults);
    }
    if (!watch.quiet()) {
      return AuditedState.DISTURBED;
    }
    return watch.forgetful().isEmpty() ? AuditedState.HEALTHY : AuditedState.EMPTIED;
  }

  /** Returns everything that was observed. */
  AuditRecord conclude(LoadEnd end) throws IOException {
    Path operations = run.node(MarkedSends.NODE);
    List<ObservedFault> faults = explain(dated(operations), this::unusable, this::unseen);
    store(faults);
    if (faults.stream().noneMatch(fault -> topics.layout().groups().contains(fault.group()))) {
      String why =
          faults.isEmpty()
              ? (NOTHING + " " + end.breakerFailure()).strip()
              : "Nothing happened to the brokers that have the messages (%s), only to others."
                  .formatted(String.join(", ", topics.layout().groups()));
      inconclusive.add(new InconclusiveReason(NOTHING_AT_STAKE, why));
    }
    List<Operation> events = new ArrayList<>(watch.roles());
    events.addFirst(new LogsUnread(ASSUMED_AT_RISK).at(0, 0));
    for (int number = 0; number < faults.size(); number++) {
      events.addAll(faults.get(number).events(number));
    }
    events.sort(Comparator.comparingLong(Operation::time)); // stable
    // A broker that came back under another name was read under that name.
    List<String> withoutMessages =
        watch.names().values().stream()
            .flatMap(Set::stream)
            .filter(broker -> !readToEnd.contains(broker))
            .toList();
    return new AuditRecord(
        new HistoryFile(
            List.of(operations),
            events,
            Phases.of(stored, end.nanos()),
            end.nanos(),
            clock.startMillis(),
            context.cluster()::brokerAt),
        new RunEvidence(
            stored,
            new RunEvidence.Nodes(List.of(), List.of(), withoutMessages, Map.of(), Map.of()),
            end.acknowledged(),
            List.of(),
            inconclusive,
            notes,
            List.of(),
            List.of()));
  }

  /** Writes {@code run.json} with the guarantee under these faults. */
  private void store(List<ObservedFault> faults) throws IOException {
    stored = faults.stream().map(ObservedFault::record).toList();
    Guarantee documented = description.guarantee().under(faults);
    run.write(description.info(Guarantees.required(request.require(), documented), stored));
  }

  /** Reads the messages back into the client's operation log. */
  void finalRead() throws IOException, InterruptedException {
    List<String> groups = topics.layout().groups();
    ClusterSnapshot look = context.awaitHealthy(topics.topic(), END_TIMEOUT);
    watch.take(look);
    look.problems(groups).forEach(this::notRead);
    LiveGuarantee now = LiveGuarantee.of(look);
    groups.stream()
        .flatMap(now::of)
        .flatMap(master -> UntestedFeature.notes(master.properties()).values().stream())
        .distinct()
        .forEach(output -> notes.add(new Note(NoteKind.SETTING, output)));
    for (String group : groups) {
      description
          .change(group, now)
          .ifPresent(output -> notes.add(new Note(NoteKind.SETTING, output)));
      Broker master = look.leader(group).filter(topics::isLackedBy).orElse(null);
      if (master != null && watch.forgetful().contains(master)) {
        createAgain(master, look);
      } else if (master != null) {
        notRead(
            "The topic %s is gone from %s: somebody deleted it, or a new master never knew it."
                .formatted(topics.topic(), group));
      }
    }
    List<ServingNode> nodes =
        look.brokers().stream()
            .filter(broker -> groups.contains(broker.group()) && broker.serves())
            .map(Broker::node)
            .toList();
    nodes.forEach(node -> readToEnd.add(node.node()));
    Duration timeout = Collections.min(List.of(request.load().recovery(), MAX_READ_TIME));
    for (NodeRead node :
        Objects.requireNonNull(client).finalRead(topics.layout(), nodes, timeout).nodes()) {
      if (node.outcome() != ReadStatus.COMPLETE) {
        notRead("%s was not read to its end: %s".formatted(node.node(), node.reason()));
      }
    }
  }

  /** Creates the topic on a master that forgot it: only then can its queues be read and counted. */
  private void createAgain(Broker master, ClusterSnapshot look) throws InterruptedException {
    String forgot =
        "%s restarted and came back without the topic %s.".formatted(master.name(), topics.topic());
    progress.log(forgot + " Creating it again, to read what is left.");
    try {
      topics.create(context, look, List.of(master.group()));
      notes.add(new Note(NoteKind.TOPIC_FORGOTTEN, forgot + " Is its store on a volume?"));
      inconclusive.add(
          new InconclusiveReason(HARNESS, forgot + " The audit had to create it again."));
    } catch (IOException refused) {
      notRead(forgot + " " + refused.getMessage());
    }
  }

  /** Records why messages were not read back, which makes the audit inconclusive. */
  void notRead(String message) {
    inconclusive.add(
        new InconclusiveReason(
            INCOMPLETE_READ,
            "%s Once the cluster is in order, 'ordeal audit resume %s' reads the messages back."
                .formatted(message, run.path())));
  }

  /** Returns the disturbances, dated by the acknowledgements in the client's operation log. */
  private List<ObservedFault> dated(Path client) throws IOException {
    List<ObservedFault> faults = watch.faults();
    Map<String, NavigableSet<Long>> acknowledged = new HashMap<>();
    HistoryMerge merge = HistoryMerge.open(List.of(client), Collections.emptyIterator());
    while (merge.hasNext()) {
      Operation send = merge.next();
      if (send.type() == OperationType.OK
          && LogOperations.appends(send.f())
          && faults.stream().anyMatch(fault -> fault.mayBeginNear(send.time()))) {
        LogOperations.groupOf(String.valueOf(send.key()), topics.layout().groups())
            .ifPresent(
                group ->
                    acknowledged.computeIfAbsent(group, _ -> new TreeSet<>()).add(send.time()));
      }
    }
    return faults.stream()
        .map(fault -> fault.dated(acknowledged.getOrDefault(fault.group(), new TreeSet<>())))
        .toList();
  }

  /** Gives disturbances the names that the logs of faults have for them. */
  private List<ObservedFault> explain(
      List<ObservedFault> seen, Consumer<String> unusable, Consumer<FaultLine> unseen) {
    List<FaultLine> entries = new ArrayList<>();
    for (Path log :
        Stream.of(request.breaker().log(), Files.exists(log()) ? log() : null)
            .filter(Objects::nonNull)
            .toList()) {
      try {
        entries.addAll(
            FaultLog.read(log, clock.startMillis(), context.faultTraits(), unusable).entries());
      } catch (IOException unreadable) {
        unusable.accept("%s cannot be read: %s".formatted(log, unreadable.getMessage()));
      }
    }
    return new FaultLog(entries).explain(seen, watch.names(), unusable, unseen);
  }

  private void unusable(String why) {
    inconclusive.add(
        new InconclusiveReason(HARNESS, "The log of faults cannot be used in full: " + why));
  }

  private void unseen(FaultLine line) {
    notes.add(
        new Note(
            NoteKind.UNSEEN_FAULT,
            "Nothing was seen of the %s that the log of faults has at %d s: it waives no loss and counts as no test."
                .formatted(line.fault(), line.nanos() / 1_000_000_000)));
  }

  private Path log() {
    return run.file(Audit.FAULT_LOG);
  }

  @Override
  public void close() throws IOException {
    if (client != null) {
      client.close();
    }
  }
}
