package org.ordeal.live.audit;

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
import org.ordeal.history.ClusterEvent.LogsUnread;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Note;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.configuration.UntestedFeature;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.Promise;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.run.HistoryFile;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.runner.run.RunResults;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.verdict.promise.Promises;
import org.ordeal.workloads.ProcessLog;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.HistoryMerge;

/**
 * One audit, from the first look at a cluster to the report. For one use, by one thread.
 *
 * <p>The load goes on until its time is over, the cluster is whole again, and enough was sent since
 * then. An unreadable message is in doubt, never lost: the cluster's operators may not have
 * repaired it yet.
 */
public final class Audit {

  /** Age of what a fault is assumed to take: Apache syncs a quiet log only every 10 s. */
  private static final Duration ASSUMED_AT_RISK = Duration.ofSeconds(11);

  private static final Duration WHOLE_BOUND = Duration.ofSeconds(60);
  private static final Duration LOOK_INTERVAL = Duration.ofMillis(500);
  private static final Duration STOP_GRACE = Duration.ofSeconds(5);
  private static final Duration LONGEST_DRAIN = Duration.ofMinutes(2);

  /** Acknowledgements needed before the breaker command starts, and after the last disturbance. */
  private static final long ENOUGH = 40;

  private static final String NOTHING =
      "Nothing happened to this cluster: no broker began anew, lost the leadership of its group, or"
          + " was silent for long.";

  private final AuditRequest request;
  private final AuditContext context;
  private final AuditDescription description;
  private final TopicPlan topics;
  private final Progress progress;
  private final RunClock clock;
  private final RunDirectory run;
  private final Disturbances watch;
  private final Injections injections;
  private final Set<String> drained = new HashSet<>();
  private final List<Doubt> doubts = new ArrayList<>();
  private final List<Note> notes = new ArrayList<>();

  /** Description of the breaker command's failure, if it failed. */
  private String breakerFailure = "";

  /** The faults that {@code run.json} was last written with. */
  private List<FaultRecord> stored = List.of();

  private Audit(AuditContext context, AuditDescription description, ClusterSnapshot first) {
    this.request = description.request();
    this.context = context;
    this.description = description;
    this.topics = description.topics();
    this.progress = context.progress();
    this.clock = context.clock();
    this.run = RunDirectory.create(request.store(), "audit");
    this.watch = new Disturbances(first, topics::isLackedBy, progress::say);
    this.injections = new Injections(request.breaker().injector(), clock, progress::say);
  }

  /**
   * Waits until the cluster is whole, and creates the topic.
   *
   * @throws UsageException where the cluster cannot be audited in this way
   * @throws EnvironmentException where it does not work to begin with, or refuses the audit
   */
  static Audit of(AuditRequest request, AuditContext context) throws InterruptedException {
    String topic = TopicPlan.topic(request.load(), context.clock());
    ClusterSnapshot first = awaitWhole(context, topic);
    request.breaker().injector().faults().forEach(fault -> fault.check(Injections.members(first)));
    LivePromise promise = LivePromise.of(first);
    if (promise.weakest().topology() == Topology.CONTROLLER
        && !promise.weakest().properties().containsKey(Configuration.UNCLEAN_ELECTION)) {
      context
          .progress()
          .say("no controller told its settings: the promise assumes clean elections");
    }
    if (request.load().time().compareTo(promise.reserved()) >= 0) {
      throw new UsageException(
          "The brokers delete messages after %d h (fileReservedTime), and an audit reads them at its end: give a shorter --time."
              .formatted(promise.reserved().toHours()));
    }
    TopicPlan topics = TopicPlan.prepare(context, first, request.load());
    long startMillis = context.clock().startMillis();
    return new Audit(
        context,
        new AuditDescription(request, context.cluster().name(), topics, promise, startMillis),
        awaitWhole(context, topic));
  }

  private static ClusterSnapshot awaitWhole(AuditContext context, String topic)
      throws InterruptedException {
    ClusterSnapshot look = context.awaitWhole(topic, WHOLE_BOUND);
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

  /**
   * Runs the audit.
   *
   * @throws EnvironmentException where its own client or directory fails
   */
  RunOutcome execute() {
    progress.say(description.words());
    Path directory = run.node(AuditClient.NAME);
    ClusterAccess access =
        request.target().access(topics.group(), topics.topic(), topics.layout().queuesPerGroup());
    long acknowledged = 0;
    long endNanos = Long.MAX_VALUE;
    try (ProcessLog.AutoClosing _ = ProcessLog.to(run.file("harness.log"));
        AuditClient client = context.clients().open(directory, access, 0, clock.originNanos())) {
      store(List.of());
      try {
        acknowledged = load(client);
        endNanos = clock.nanos();
        drain(client);
      } catch (InterruptedException ended) {
        notRead("The audit was interrupted before the messages were read back.");
      }
      context.interruption().done(Thread.currentThread());
      Thread.interrupted(); // files cannot be written by a thread that is interrupted
      return conclude(directory, acknowledged, endNanos);
    } catch (IOException ours) {
      throw new EnvironmentException(
          "The audit broke off: %s. What was acknowledged is in %s; 'ordeal audit resume' reads it back."
              .formatted(ours.getMessage(), run.path()),
          ours);
    }
  }

  private RunOutcome conclude(Path client, long acknowledged, long endNanos) throws IOException {
    List<ObservedFault> faults = explain(dated(client), this::unusable, this::unseen);
    store(faults);
    injections.shortcomings().forEach(why -> doubts.add(new Doubt(Doubt.Kind.HARNESS, why)));
    if (faults.stream().noneMatch(fault -> topics.layout().groups().contains(fault.group()))) {
      String why =
          faults.isEmpty()
              ? (NOTHING + " " + breakerFailure).strip()
              : "Nothing happened to the brokers that have the messages (%s), only to others."
                  .formatted(String.join(", ", topics.layout().groups()));
      doubts.add(new Doubt(Doubt.Kind.NOTHING_AT_STAKE, why));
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
            .filter(broker -> !drained.contains(broker))
            .toList();
    return RunResults.of(run, progress)
        .conclude(
            new HistoryFile(
                List.of(client),
                events,
                Phases.of(stored, endNanos),
                endNanos,
                clock.startMillis(),
                request.breaker().injector()::name),
            new RunEvidence(
                stored,
                new RunEvidence.Nodes(List.of(), List.of(), withoutMessages),
                acknowledged,
                List.of(),
                doubts,
                notes));
  }

  /** Sends until the time is over and the cluster is whole; returns the acknowledgements. */
  private long load(AuditClient client) throws IOException, InterruptedException {
    progress.phase("load");
    AuditRequest.Load load = request.load();
    context.interruption().runBy(Thread.currentThread());
    client.start(topics.layout(), load, "a" + Long.toString(clock.startMillis(), 36) + "-");
    long start = clock.nanos();
    BreakerCommand breaker = null;
    boolean wasQuiet = true;
    long settledAt = 0;
    try {
      while (true) {
        // Before the look: the command must not start until a look has followed enough messages.
        Reply.Progress now = client.ask(new Request.Progress(), Reply.Progress.class);
        boolean injecting = injections.injecting();
        ClusterSnapshot look = context.cluster().look(topics.topic());
        watch.take(look);
        // In case the audit is killed, its ledger says what may have been lost so far.
        List<ObservedFault> faults = explain(watch.faults(), _ -> {}, _ -> {});
        if (!faults.stream().map(ObservedFault::record).toList().equals(stored)) {
          store(faults);
        }
        Duration elapsed = Duration.ofNanos(clock.nanos() - start);
        tick(progress, elapsed, load.time(), now, !watch.quiet());
        boolean quiet = watch.quiet() && !injecting;
        // Some of the acknowledgements at the first quiet look are from before it.
        settledAt = quiet && wasQuiet ? settledAt : now.acknowledged();
        wasQuiet = quiet;
        String command = request.breaker().command();
        if (command != null && breaker == null && now.acknowledged() >= ENOUGH) {
          progress.say("run " + command);
          breaker = BreakerCommand.start(command, run.file("during.log"), log(), System.getenv());
        }
        boolean last = elapsed.compareTo(load.time().plus(load.recovery())) >= 0;
        // A command that is ended too early may leave brokers stopped.
        boolean busy = breaker != null && breaker.running() && !last;
        boolean emptied = quiet && !watch.forgetful().isEmpty();
        boolean settled = emptied || (quiet && now.acknowledged() - settledAt >= ENOUGH);
        if (settled && !emptied && !last) {
          injections.advance(look, elapsed, load.time());
        }
        busy |= injections.unfinished() && !emptied && !last;
        boolean over = elapsed.compareTo(load.time()) >= 0 && !busy;
        if (over && (settled || last)) {
          breakerFailure = breaker == null ? "" : breaker.failure().orElse("");
          return client
              .ask(new Request.Stop(STOP_GRACE.toMillis()), Reply.Progress.class)
              .acknowledged();
        }
        clock.sleep(LOOK_INTERVAL);
      }
    } finally {
      progress.end();
      injections.close();
      if (breaker != null) {
        breaker.close();
      }
    }
  }

  /** Writes {@code run.json} with the promise under these faults. */
  private void store(List<ObservedFault> faults) throws IOException {
    stored = faults.stream().map(ObservedFault::record).toList();
    Promise documented = description.promise().under(faults);
    run.write(description.info(Promises.required(request.require(), documented), stored));
  }

  static void tick(
      Progress progress,
      Duration elapsed,
      Duration planned,
      Reply.Progress now,
      boolean disturbed) {
    double seconds = elapsed.toMillis() / 1e3;
    progress.tick(
        seconds,
        Math.max(seconds, planned.toMillis() / 1e3),
        now.attempted(),
        now.ok(),
        now.attempted() / Math.max(1, seconds),
        disturbed ? "cluster disturbed" : "");
  }

  private void drain(AuditClient client) throws IOException, InterruptedException {
    progress.phase("drain");
    List<String> groups = topics.layout().groups();
    ClusterSnapshot look = context.awaitWhole(topics.topic(), STOP_GRACE);
    watch.take(look);
    look.problems(groups).forEach(this::notRead);
    LivePromise now = LivePromise.of(look);
    groups.stream()
        .flatMap(now::of)
        .flatMap(master -> UntestedFeature.notes(master.properties()).stream())
        .distinct()
        .forEach(said -> notes.add(new Note(Note.Kind.SETTING, said)));
    for (String group : groups) {
      description
          .change(group, now)
          .ifPresent(said -> notes.add(new Note(Note.Kind.SETTING, said)));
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
    nodes.forEach(node -> drained.add(node.node()));
    Duration bound = Collections.min(List.of(request.load().recovery(), LONGEST_DRAIN));
    for (Reply.NodeDrain node : client.drain(topics.layout(), nodes, bound).nodes()) {
      if (node.outcome() != Reply.Outcome.COMPLETE) {
        notRead("%s was not read to its end: %s".formatted(node.node(), node.reason()));
      }
    }
  }

  /** Creates the topic on a master that forgot it: only then can its queues be read and counted. */
  private void createAgain(Broker master, ClusterSnapshot look) throws InterruptedException {
    String forgot =
        "%s began anew and came back without the topic %s."
            .formatted(master.name(), topics.topic());
    progress.say(forgot + " Creating it again, to read what is left.");
    try {
      topics.create(context, look, List.of(master.group()));
      notes.add(new Note(Note.Kind.TOPIC_FORGOTTEN, forgot + " Is its store on a volume?"));
      doubts.add(new Doubt(Doubt.Kind.HARNESS, forgot + " The audit had to create it again."));
    } catch (IOException refused) {
      notRead(forgot + " " + refused.getMessage());
    }
  }

  private void notRead(String sentence) {
    doubts.add(
        new Doubt(
            Doubt.Kind.NOT_DRAINED,
            "%s Once the cluster is in order, 'ordeal audit resume %s' reads the messages back."
                .formatted(sentence, run.path())));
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
      List<ObservedFault> seen, Consumer<String> unusable, Consumer<FaultLog.Entry> unseen) {
    List<FaultLog.Entry> entries = new ArrayList<>();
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
    return injections.with(new FaultLog(entries).explain(seen, watch.names(), unusable, unseen));
  }

  private void unusable(String why) {
    doubts.add(new Doubt(Doubt.Kind.HARNESS, "The log of faults cannot be used in full: " + why));
  }

  private void unseen(FaultLog.Entry line) {
    notes.add(
        new Note(
            Note.Kind.UNSEEN_FAULT,
            "Nothing was seen of the %s that the log of faults has at %d s: it excuses no loss and counts as no test."
                .formatted(line.fault(), line.nanos() / 1_000_000_000)));
  }

  private Path log() {
    return run.file("faults.log");
  }
}
