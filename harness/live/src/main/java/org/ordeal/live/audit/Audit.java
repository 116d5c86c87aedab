package org.ordeal.live.audit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultRecord;
import org.ordeal.model.configuration.Topology;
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
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.ServingNode;

/**
 * One audit, from the first look at a cluster to the report. For one use, by one thread.
 *
 * <p>The load goes on until its time is over, the cluster is whole again, and enough was sent since
 * then. An unreadable message is in doubt, never lost: the cluster's operators may not have
 * repaired it yet.
 */
public final class Audit {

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
  private final LiveCluster cluster;
  private final Progress progress;
  private final RunClock clock;
  private final long startMillis;
  private final Disturbances watch = new Disturbances();
  private final Set<String> toDrain = new HashSet<>();
  private final List<Doubt> doubts = new ArrayList<>();
  private final Set<FaultRecord.Evidence> told = new HashSet<>();

  /** Description of the breaker command's failure, if it failed. */
  private String breakerFailure = "";

  private long atRiskBeforeNanos;

  Audit(AuditRequest request, AuditContext context) {
    this.request = request;
    this.context = context;
    this.cluster = context.cluster();
    this.progress = context.progress();
    this.clock = context.clock();
    this.startMillis = clock.startMillis();
  }

  /**
   * Runs the audit.
   *
   * @throws UsageException where the cluster cannot be audited in this way
   * @throws EnvironmentException where it does not work to begin with, or refuses the audit
   */
  RunOutcome execute() throws InterruptedException {
    ClusterSnapshot first = awaitWhole();
    Properties controllers = cluster.controllers();
    LivePromise promise = LivePromise.of(first, controllers);
    if (controllers.isEmpty() && promise.weakest().topology() == Topology.CONTROLLER) {
      progress.say(
          "no controller told its settings: the promise assumes enableElectUncleanMaster=false");
    }
    if (request.load().time().compareTo(promise.reserved()) >= 0) {
      throw new UsageException(
          "The brokers delete messages after %d h (fileReservedTime), and an audit reads them at its end: give a shorter --time."
              .formatted(promise.reserved().toHours()));
    }
    TopicPlan topics = TopicPlan.prepare(cluster, first, request.load(), clock);
    RunDirectory run = RunDirectory.create(request.store(), "audit");
    AuditDescription description =
        new AuditDescription(request, cluster.name(), topics, promise, startMillis);
    progress.say(description.words(first));
    try (ProcessLog.AutoClosing _ = ProcessLog.to(run.file("harness.log"))) {
      run.write(description.info(promise.under(List.of()), List.of()));
      return onCluster(run, topics, promise, description);
    } catch (IOException ours) {
      throw new EnvironmentException(
          "The audit broke off: %s. What was acknowledged is in %s; 'ordeal audit resume' reads it back."
              .formatted(ours.getMessage(), run.path()),
          ours);
    }
  }

  private ClusterSnapshot awaitWhole() throws InterruptedException {
    ClusterSnapshot look = context.awaitWhole(WHOLE_BOUND);
    if (!look.whole()) {
      throw new EnvironmentException(
          "An audit begins with a cluster that works: %s"
              .formatted(
                  look.brokers().isEmpty()
                      ? "no broker is registered."
                      : String.join(" ", look.problems())));
    }
    return look;
  }

  private RunOutcome onCluster(
      RunDirectory run, TopicPlan topics, LivePromise atFirst, AuditDescription description)
      throws IOException {
    long acknowledged = 0;
    long endNanos = Long.MAX_VALUE;
    Path directory = run.node("c0");
    try (AuditClient client =
        context
            .clients()
            .open(directory, topics.access(request.target()), 0, clock.originNanos())) {
      try {
        acknowledged = load(run, client, description);
        endNanos = clock.nanos();
        drain(run, client, topics);
      } catch (InterruptedException ended) {
        doubts.add(
            new Doubt(
                Doubt.Kind.NOT_DRAINED,
                "The audit was interrupted before the messages were read back: 'ordeal audit resume %s' does so."
                    .formatted(run.path())));
      }
      context.interruption().done(Thread.currentThread());
      // Files cannot be written by a thread that is interrupted.
      Thread.interrupted();
      LivePromise promise = atFirst.withNames(watch.names());
      List<FaultRecord> faults = faults(run, promise, this::unusable);
      untested(faults, promise, topics.layout().groups())
          .ifPresent(why -> doubts.add(new Doubt(Doubt.Kind.NOTHING_AT_STAKE, why)));
      Promise documented = promise.under(faults);
      Promise wanted = Promises.required(request.require(), documented);
      run.write(description.info(wanted, faults));
      // A broker that came back under another name was read under that name.
      List<String> withoutMessages =
          watch.names().values().stream()
              .flatMap(List::stream)
              .filter(broker -> !toDrain.contains(broker))
              .sorted()
              .toList();
      return RunResults.of(run, progress)
          .conclude(
              new HistoryFile(
                  List.of(directory),
                  ClusterEvents.of(faults, watch.roles(), promise::longerFlushInterval),
                  Phases.of(faults, endNanos),
                  endNanos,
                  startMillis),
              new RunEvidence(
                  faults,
                  new RunEvidence.Nodes(List.of(), List.of(), withoutMessages),
                  acknowledged,
                  List.of(),
                  doubts,
                  List.of()));
    }
  }

  /** Returns why the disturbances did not test the groups that hold the messages. */
  private Optional<String> untested(
      List<FaultRecord> faults, LivePromise promise, List<String> groups) {
    // The log of a command that failed may tell what it only meant to do.
    if (faults.isEmpty() || (!breakerFailure.isEmpty() && watch.disturbances().isEmpty())) {
      return Optional.of((NOTHING + " " + breakerFailure).strip());
    }
    List<String> brokers =
        groups.stream()
            .flatMap(group -> promise.names().getOrDefault(group, List.of()).stream())
            .toList();
    return faults.stream()
            .map(FaultRecord::nodes)
            .anyMatch(hit -> hit.isEmpty() || !Collections.disjoint(hit, brokers))
        ? Optional.empty()
        : Optional.of(
            "Nothing happened to the brokers that have the messages (%s), only to others."
                .formatted(String.join(", ", groups)));
  }

  /** Sends until the time is over and the cluster is whole; returns the acknowledgements. */
  private long load(RunDirectory run, AuditClient client, AuditDescription description)
      throws IOException, InterruptedException {
    progress.phase("load");
    AuditRequest.Load load = request.load();
    context.interruption().runBy(Thread.currentThread());
    client.start(
        new AuditClient.Order(
            description.topics().layout(),
            load.ratePerSecond(),
            "a" + Long.toString(startMillis, 36) + "-",
            load.time().plus(load.recovery())));
    long start = clock.nanos();
    BreakerCommand breaker = null;
    boolean wasQuiet = true;
    long settledAt = 0;
    try {
      while (true) {
        watch.take(cluster.look());
        printDisturbances();
        noteRisk(run, description);
        Reply.Progress now = client.progress();
        Duration elapsed = Duration.ofNanos(clock.nanos() - start);
        tick(elapsed, now);
        boolean quiet = watch.quiet();
        // Some of the acknowledgements at the first quiet look are from before it.
        settledAt = quiet && wasQuiet ? settledAt : now.acknowledged();
        wasQuiet = quiet;
        String command = request.breaker().command();
        if (command != null && breaker == null && now.acknowledged() >= ENOUGH) {
          progress.say("run " + command);
          breaker =
              BreakerCommand.start(command, run.file("during.log"), log(run), System.getenv());
        }
        boolean last = elapsed.compareTo(load.time().plus(load.recovery())) >= 0;
        // A command that is ended too early may leave brokers stopped.
        boolean busy = breaker != null && breaker.running() && !last;
        boolean over = elapsed.compareTo(load.time()) >= 0 && !busy;
        boolean settled = quiet && now.acknowledged() - settledAt >= ENOUGH;
        if (over && (settled || last)) {
          breakerFailure = breaker == null ? "" : breaker.failure().orElse("");
          return client.stop(STOP_GRACE).acknowledged();
        }
        clock.sleep(LOOK_INTERVAL);
      }
    } finally {
      progress.end();
      if (breaker != null) {
        breaker.close();
      }
    }
  }

  /** Records in the ledger what may have been lost so far, in case the audit is killed. */
  private void noteRisk(RunDirectory run, AuditDescription description) throws IOException {
    LivePromise promise = description.promise().withNames(watch.names());
    List<FaultRecord> faults = faults(run, promise, _ -> {});
    Promise wanted = Promises.required(request.require(), promise.under(faults));
    long before = LivePromise.atRiskBefore(wanted, faults);
    if (before != atRiskBeforeNanos) {
      run.write(description.info(wanted, faults));
      atRiskBeforeNanos = before;
    }
  }

  private void tick(Duration elapsed, Reply.Progress now) {
    double seconds = elapsed.toMillis() / 1e3;
    progress.tick(
        seconds,
        Math.max(seconds, request.load().time().toMillis() / 1e3),
        now.attempted(),
        now.ok(),
        now.attempted() / Math.max(1, seconds),
        watch.quiet() ? "" : "cluster disturbed");
  }

  /** Prints each new observation once. */
  private void printDisturbances() {
    for (FaultRecord fault : watch.disturbances()) {
      for (FaultRecord.Evidence seen : fault.evidence()) {
        if (told.add(seen)) {
          progress.say("%s %s".formatted(seen.node(), seen.observation()));
        }
      }
    }
  }

  private void drain(RunDirectory run, AuditClient client, TopicPlan topics)
      throws IOException, InterruptedException {
    progress.phase("drain");
    ClusterSnapshot look = cluster.look();
    watch.take(look);
    for (String sentence : look.problems(topics.layout().groups())) {
      notRead(run, sentence);
    }
    try {
      Set<String> lacking = new HashSet<>(topics.layout().groups());
      lacking.removeAll(cluster.queues(topics.layout().topics().getFirst()).keySet());
      if (!lacking.isEmpty()) {
        notRead(
            run,
            "The topic %s is gone from %s: somebody deleted it, or the brokers forgot it."
                .formatted(topics.layout().topics().getFirst(), String.join(", ", lacking)));
      }
    } catch (IOException silent) {
      notRead(run, String.valueOf(silent.getMessage()));
    }
    List<ServingNode> nodes = look.serving(topics.layout().groups());
    nodes.forEach(node -> toDrain.add(node.node()));
    if (nodes.isEmpty()) {
      notRead(run, "No broker answers.");
      return;
    }
    Duration bound = request.load().recovery();
    Reply.Drained drained =
        client.drain(
            topics.layout(), nodes, bound.compareTo(LONGEST_DRAIN) > 0 ? LONGEST_DRAIN : bound);
    for (Reply.NodeDrain node : drained.nodes()) {
      if (node.outcome() != Reply.Outcome.COMPLETE) {
        notRead(run, "%s was not read to its end: %s".formatted(node.node(), node.reason()));
      }
    }
  }

  private void notRead(RunDirectory run, String sentence) {
    doubts.add(
        new Doubt(
            Doubt.Kind.NOT_DRAINED,
            "%s Once that is mended, 'ordeal audit resume %s' reads the messages back."
                .formatted(sentence, run.path())));
  }

  /** Returns the faults, from the observed disturbances and the fault logs. */
  private List<FaultRecord> faults(
      RunDirectory run, LivePromise promise, Consumer<String> unusable) {
    List<FaultLog.Entry> entries = new ArrayList<>();
    for (@Nullable Path log : new Path[] {request.breaker().log(), log(run)}) {
      if (log == null || (!log.equals(request.breaker().log()) && !Files.exists(log))) {
        continue;
      }
      try {
        entries.addAll(FaultLog.read(log, startMillis, context.faultTraits(), unusable).entries());
      } catch (IOException unreadable) {
        unusable.accept("%s cannot be read: %s".formatted(log, unreadable.getMessage()));
      }
    }
    return new FaultLog(entries).explain(watch.disturbances(), promise.names(), unusable);
  }

  private void unusable(String why) {
    doubts.add(new Doubt(Doubt.Kind.HARNESS, "The log of faults cannot be used in full: " + why));
  }

  private static Path log(RunDirectory run) {
    return run.file("faults.log");
  }
}
