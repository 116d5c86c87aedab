package org.ordeal.runner.run;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.NodeState;
import org.ordeal.history.CheckResult;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Operation;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.LogFacts;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.store.LogFiles;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.clock.RunClock.ClusterQuery;
import org.ordeal.runner.load.Fleet;
import org.ordeal.runner.load.StoreSearch;
import org.ordeal.runner.plan.FaultRound;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Recovery.RecoveryResult;
import org.ordeal.stores.StoreCheck;
import org.ordeal.verdict.Judge;
import org.ordeal.verdict.RunStage;
import org.ordeal.verdict.WorkloadChecks;
import org.ordeal.verdict.evidence.MissingMessages;
import org.ordeal.verdict.guarantee.RuledCheck;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply.ReadResult;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.control.Request.Inspect.Part;
import org.ordeal.workloads.control.Request.RoundRead;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.HistoryMerge;

/**
 * Reads every queue from every broker: what is new after each round of a series, and everything in
 * the last stage of a run, which also looks for what is missing.
 */
record FinalReadStage(
    RunPlan plan,
    RunContext context,
    Progress progress,
    RunFacts facts,
    RunClock clock,
    RunDirectory run,
    RunningCluster cluster,
    Fleet fleet,
    Layout layout) {

  /**
   * Time for the ends of the queues to hold still, where a per-round read has waited in vain
   * already.
   */
  private static final Duration SECOND_WAIT = Duration.ofSeconds(10);

  /** The slave of a fixed master copies offsets so often; Apache's BrokerController fixes it. */
  private static final Duration SLAVE_COPY_INTERVAL = Duration.ofSeconds(63);

  /**
   * Reads what is new, and returns whether all replicas of each group ended alike.
   *
   * @param old whether to read the older messages again, too
   */
  boolean roundRead(boolean old) throws IOException, InterruptedException {
    ReadResult read = read(still(), old);
    facts.roundReadEnded(read);
    return read.complete();
  }

  /** Leaves out messages that brokers hold back: they go on arriving until the final read. */
  private Layout still() {
    List<String> topics =
        layout.topics().stream().filter(t -> !MessageType.of(t).isHeld()).toList();
    return topics.isEmpty() ? layout : new Layout(topics, layout.groups(), layout.queuesPerGroup());
  }

  private ReadResult read(Layout some, boolean old) throws IOException, InterruptedException {
    FinalRead finalRead = new FinalRead(plan.program(), some, brokers(), timeout(false).toMillis());
    return onEveryReplica(() -> fleet.roundRead(new RoundRead(finalRead, old)));
  }

  private ReadResult onEveryReplica(ClusterQuery<ReadResult, IOException> read)
      throws IOException, InterruptedException {
    cluster.openSlaves(true);
    try {
      return read.ask();
    } finally {
      cluster.openSlaves(false);
    }
  }

  /** Returns whether every NameServer has every route within the time of a recovery. */
  boolean routes() throws IOException, InterruptedException {
    ReadResult routes = inspect(Set.of(Part.ROUTES));
    facts.roundReadEnded(routes);
    return routes.complete();
  }

  /** Records the state that every fault must leave, if the brokers get the time to write it. */
  void beforeFaults() throws IOException, InterruptedException {
    if (new FaultRound(plan.schedule().faults()).startMillis() > timeToStore().toMillis()) {
      inspect(Set.of(Part.IDLE_STATE));
    }
  }

  private ReadResult inspect(Set<Part> parts) throws IOException, InterruptedException {
    return inspect(parts, timeout(facts.timedOut()));
  }

  private ReadResult inspect(Set<Part> parts, Duration timeout)
      throws IOException, InterruptedException {
    FinalRead everything = new FinalRead(plan.program(), layout, brokers(), timeout.toMillis());
    return fleet.inspect(new Request.Inspect(everything, parts));
  }

  /**
   * Returns the time for replicas to agree, or to begin to gain on each other. It is short after a
   * wait in vain, and if a slave is ahead of its fixed master, which copies from nobody.
   */
  private Duration timeout(boolean waitedInVain) {
    Duration whole = plan.request().faults().recovery();
    boolean stopped =
        waitedInVain
            || (plan.spec().topology().hasFixedMaster()
                && cluster.groups().stream().allMatch(group -> cluster.replicationLag(group) < 0));
    return stopped ? Collections.min(List.of(SECOND_WAIT, whole)) : whole;
  }

  /**
   * Returns what the last read has shown, if the workload has a check of logs. A round that is
   * flawless by the records of the last two rounds needs no older ones. The final verdict uses all.
   */
  Optional<RuledCheck> judgeLastRound() throws IOException {
    Queue<HistoryMerge.Tail> roundEnds = facts.recentRoundEnds;
    HistoryFile all = facts.history(clock.startMillis());
    // No check of a round reads the operations of consumer groups, which are most of a history.
    Predicate<Operation> wanted = line -> Subscription.groupOf(line.key()).isEmpty();
    roundEnds.add(HistoryMerge.fromNow(all.clients()));
    if (roundEnds.size() > 2) {
      Optional<RuledCheck> recent = judgeLastRound(all.only(roundEnds.remove(), wanted));
      if (recent.stream().allMatch(round -> round.rulings().isEmpty())) {
        return recent;
      }
    }
    return judgeLastRound(all.only(wanted));
  }

  private Optional<RuledCheck> judgeLastRound(History history) throws IOException {
    return Judge.lastRead(run.info(), facts.evidence(), history);
  }

  /** Reads and inspects the cluster, restarts all brokers, and reads once more. */
  void finalRead(Recovery recovery) throws IOException, InterruptedException {
    Duration timeout = plan.request().faults().recovery();
    progress.phase("final read");
    ReadResult first = readOnce(facts.unrecovered(), facts.timedOut());
    facts.finalReadEnded(first);
    // The table of acknowledgements needs neither the inspection nor the closing restart.
    boolean inspects = !plan.testsAcknowledgements() && isWhole(first);
    if (inspects) {
      onEveryReplica(() -> inspect(Set.of(Part.ROUTES, Part.MESSAGES, Part.IDLE_STATE)));
    }
    WorkloadChecks checks = new WorkloadChecks(plan.workload().checks(), context.checks());
    History history = facts.history(clock.startMillis()).only(_ -> true);
    Set<String> missing = MissingMessages.in(history).values();

    Collection<CheckResult> results =
        missing.isEmpty() ? List.of() : checks.judge(history, CheckBudget.standard()).values();
    boolean lacks = results.stream().anyMatch(WorkloadChecks::missesMessages);
    boolean inLogs = searchFiles(missing);
    boolean closes =
        inspects && RunStage.planned(run.info(), facts.faults()).contains(RunStage.CLOSING_RESTART);
    // If no log has them, the closing restart suffices to show that they stay missing.
    if (lacks && (inLogs || !closes || !canSearchFiles())) {
      closes &= repeatAfterRestart(recovery, timeout);
    }
    if (closes) {
      killAndReadAgain(recovery, timeout);
    }
  }

  private boolean canSearchFiles() {
    return cluster.brokerNodes().stream()
        .allMatch(node -> StoreSearch.firstWith(node.store(), Request.Probe.VALUE).isPresent());
  }

  private boolean isWhole(@Nullable ReadResult read) {
    return read != null && read.complete() && facts.unrecovered().isEmpty();
  }

  /** Repeats the final read, and returns whether every broker served it to the end. */
  private boolean repeatAfterRestart(Recovery recovery, Duration timeout)
      throws IOException, InterruptedException {
    progress.detail(
        "Acknowledged messages are missing: restarting the brokers and reading once more, since what"
            + " is on disk and not readable is not lost.");
    recovery.restartBrokers(false); // consumers still run, and a kill would be a fault to them
    RecoveryResult back = recovery.await(timeout);
    facts.recovered(back);
    ReadResult second = readOnce(back.unrecovered(), false);
    facts.finalReadEnded(second);
    return isWhole(second);
  }

  /**
   * Shows what brokers have in their memory only. The reading is a per-round read, which the checks
   * of the workload do not see: to them, a timer that fires again now would be a duplicate without
   * a fault. Brokers that may lose messages to a kill are stopped in an orderly way.
   */
  private void killAndReadAgain(Recovery recovery, Duration timeout)
      throws IOException, InterruptedException {
    progress.phase("read again");
    fleet.end();
    boolean idled = plan.workload().holdsMessages() && idle(timeout);
    recovery.restartBrokers(!plan.configuration().forgetsWhenKilled());
    facts.recovered(recovery.await(timeout));
    if (facts.unrecovered().isEmpty()) {
      facts.finalReadEnded(read(layout, true));
      searchFiles(goneAfterRestart());
    }
    if (facts.unrecovered().isEmpty()) {
      inspect(idled ? Set.of(Part.IDLE_STATE, Part.PROGRESS) : Set.of(Part.IDLE_STATE));
    }
    facts.unrecoveredSince("This showed when all brokers were restarted after the final read.");
  }

  /** Returns the messages that a broker no longer serves. */
  private Set<String> goneAfterRestart() throws IOException {
    return MissingMessages.afterRestart(facts.history(clock.startMillis()).only(_ -> true))
        .values();
  }

  /**
   * Lets the brokers store and copy their progress, and records it. Returns false if that takes too
   * long.
   */
  private boolean idle(Duration timeout) throws IOException, InterruptedException {
    Duration longest =
        Collections.max(List.of(timeout, SECOND_WAIT)).multipliedBy(FinalRead.MAX_TIMEOUTS);
    if (timeToStore().compareTo(longest) > 0) {
      facts.addInconclusive(
          InconclusiveReason.Kind.TOO_SHORT,
          "The brokers need %d s to store their progress. To test that, give a longer --recovery."
              .formatted(timeToStore().toSeconds()));
      return false;
    }
    progress.detail("waiting for the brokers to store their progress");
    inspect(Set.of(Part.LAST_COMMIT));
    clock.sleep(timeToStore());
    boolean fixed = plan.spec().topology().hasFixedMaster();
    inspect(Set.of(Part.COPIED_PROGRESS), fixed ? timeout.plus(SLAVE_COPY_INTERVAL) : timeout);
    return true;
  }

  private Duration timeToStore() {
    return plan.spec().members(NodeKind.BROKER).stream()
        .map(broker -> plan.traits().timeToStoreProgress(plan.spec().properties(broker)))
        .max(Duration::compareTo)
        .orElseThrow();
  }

  /**
   * Records the missing messages that the brokers' logs have, and returns whether there are any.
   */
  private boolean searchFiles(Set<String> missing) {
    if (missing.isEmpty()) {
      return false;
    }
    Map<String, Set<String>> found = new ConcurrentSkipListMap<>();
    cluster.brokerNodes().parallelStream()
        .forEach(node -> found.put(node.name(), held(node.store(), missing)));
    found.forEach(
        (node, values) -> {
          if (!values.isEmpty()) {
            progress.detail(
                "%d of %d missing messages are in the log of %s."
                    .formatted(values.size(), missing.size(), node));
            facts.found(layout.queues().getFirst().key(), node, values);
          }
        });
    return !found.values().stream().allMatch(Set::isEmpty);
  }

  /** Reads the records of Apache's log; the formats of other brokers can only be searched. */
  private Set<String> held(Path store, Set<String> missing) {
    return plan.traits().lineage() == Lineage.APACHE
        ? StoreCheck.held(store, missing, ClusterAccess.OWN.probeTopic())
        : StoreSearch.find(store, missing, Request.Probe.VALUE);
  }

  private List<ServingNode> brokers() {
    List<ServingNode> nodes = new ArrayList<>();
    for (ClusterNode node : cluster.brokerNodes()) {
      String address = cluster.namedAddress(node.member());
      nodes.add(
          new ServingNode(
              node.name(), node.member().group(), address, node.state() == NodeState.GONE));
    }
    return nodes;
  }

  private Set<String> droppedMessages() {
    LogFacts declared = plan.traits().logFacts();
    return declared.droppedMessages(
        cluster.brokerNodes().stream()
            .flatMap(node -> new LogFiles(node.directory()).find(declared.dropsMessage()).stream())
            .toList());
  }

  private @Nullable ReadResult readOnce(List<String> unrecovered, boolean waitedInVain)
      throws InterruptedException {
    List<ServingNode> nodes = brokers();
    // Nothing comes from a cluster that has taken no message for as long as a recovery may take.
    boolean dead = unrecovered.containsAll(cluster.groups());
    Duration timeout = timeout(dead || waitedInVain);
    // What is missing in a second read has had its full time before the first.
    Duration ofHeld = facts.hasFinalRead() ? timeout(true) : plan.request().faults().recovery();
    try {
      facts.toRead(nodes.stream().map(ServingNode::node).toList());
      if (!dead && plan.workload().holdsMessages()) {
        fleet.awaitHeld(
            layout, facts.history(clock.startMillis()).events(), droppedMessages(), ofHeld);
      }
      return onEveryReplica(() -> fleet.finalRead(plan.program(), layout, nodes, timeout));
    } catch (IOException ours) {
      facts.addInconclusive("The final read was aborted: %s".formatted(ours.getMessage()));
      return null;
    }
  }
}
