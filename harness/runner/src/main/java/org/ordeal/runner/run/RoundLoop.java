package org.ordeal.runner.run;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.ordeal.history.FaultTraits.Trait.CUTS_NETWORK;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.LOSES_DISK;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.LossCause;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.history.messaging.Feature;
import org.ordeal.model.configuration.SystemTraits.Behaviour;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.run.RunInfo.Criteria;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.store.RunCost;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.load.Fleet;
import org.ordeal.runner.load.Stalls;
import org.ordeal.runner.nemesis.Nemesis;
import org.ordeal.runner.plan.FaultRound;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.Timetable;
import org.ordeal.runner.program.RunningProgram;
import org.ordeal.runner.run.Recovery.RecoveryResult;
import org.ordeal.verdict.evidence.FaultText;
import org.ordeal.verdict.guarantee.RuledCheck;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.recorder.HistoryMerge;

/**
 * Executes a {@link Timetable} under a running load. Each round waits for acknowledgements,
 * injects, heals, waits for the recovery, holds the load, reads what is new from every replica,
 * sees the cluster {@link CatchUp catch up}, and says its verdict. A round that does not get so far
 * is the cluster's last, and the final read decides it.
 *
 * @param startNanos when the load starts
 * @param limitNanos no round but the first begins that would end after it, if it took as long as
 *     the average round
 * @param program of the user; null for none
 */
record RoundLoop(
    RunPlan plan,
    RunClock clock,
    Fleet fleet,
    Nemesis nemesis,
    LoadWatch watch,
    Recovery recovery,
    CatchUp catchUp,
    RunFacts facts,
    Progress progress,
    long startNanos,
    long limitNanos,
    @Nullable RunningProgram program) {

  /** Time for which messages must have been acknowledged: before a fault, and after it. */
  private static final long FLOW_NANOS = 1_000_000_000L;

  private static final List<String> ON_DEMAND =
      List.of("autoCreateTopicEnable", "autoCreateSubscriptionGroup");
  private static final long LOOK_MILLIS = 100;

  private static final String TIME_IS_UP = "its time was used up (with --time, a run skips none)";

  /** Shortest outage of a leader that is meant to end in a fail-over. */
  private static final long FAIL_OVER_MILLIS = 5_000;

  /** Anomalies that stay in the brokers' stores, and would count against every later fault. */
  private static final Set<AnomalyKind> LASTING =
      Set.of(
          AnomalyKind.OFFSET_GAP,
          AnomalyKind.DIVERGENCE,
          AnomalyKind.UNEXPECTED,
          AnomalyKind.DUPLICATE);

  /** Runs rounds until all are done, or the cluster is unfit for another. */
  void run(FinalReadStage reader) throws IOException, InterruptedException {

    boolean eager = plan.request().faults().pace() == Pace.EAGER;
    // Mixed faults fill no given time, so nothing is gained by keeping theirs.
    boolean hurried = eager || plan.request().faults().mixed();
    if (hurried && plan.canFailOver()) {
      long reaction =
          plan.traits().reactionToSilence(plan.configuration()).orElse(Duration.ZERO).toMillis();
      nemesis.holdUntilFailOver(Math.max(FAIL_OVER_MILLIS, reaction));
    }
    Flow flow = flow();
    long busyNanos = 0;
    nemesis.expectRound();
    for (int round = 0; round < rounds(); round++) {
      int first = plan.timetable().starts().get(round);
      FaultRound steps = plan.timetable().rounds().get(round);
      List<Schedule.Entry> faults = steps.steps();
      long planned = startNanos + steps.startMillis() * 1_000_000;
      long due = eager && round > 0 ? 0 : planned;
      if (!awaitFlow(round, flow, Math.max(due, busyNanos))) {
        facts.recovered(recovery.await(timeout()));
        facts.endsBefore(first, NoteKind.SERIES_ENDED, "no messages were acknowledged");
        return;
      }
      if (round == 0) {
        awaitPercentile(flow);
        reader.beforeFaults();
      }
      if (program != null) {
        program.beforeFault();
      }
      sleepUntil(new StartTimes(plan).ofRound(clock.nanos(), planned));
      facts.roundBegins(first, faults.size(), plan.guarantee(plan.timetable().alone(round)));
      // Lost disks keep their whole distance, or a guarantee would take two of them for one.
      if (plan.request().faults().mixed()
          && faults.stream().noneMatch(fault -> fault.traits().has(LOSES_DISK))) {
        nemesis.recoveredBefore(first);
      }
      nemesis.startRound(first, steps);
      awaitHealed(round, hurried);
      boolean last = steps.hidesDamage() || round + 1 == Timetable.MAX_ROUNDS;
      boolean late = false;
      String unfit = recover(first);
      HistoryMerge.Tail sinceBack = catchUp.begin();
      unfit = unfit == null ? read(round, faults, reader) : unfit;
      if (unfit == null) {
        if (round + 1 < rounds()) {
          sleepUntil(new StartTimes(plan).ofResumption(clock.nanos(), startNanos));
        }
        busyNanos = resume();
        Optional<RuledCheck> early = judgeDuringCatchUp(reader);
        unfit = awaitCaughtUp(round + 1, sinceBack);
        late = clock.nanos() + (clock.nanos() - firstRoundNanos()) / (round + 1) > limitNanos;
        if (unfit == null && (last || late || round + 1 == rounds())) {
          unfit = sendFresh();
        }
        if (unfit == null) {
          flow = flow(); // The next fault waits for messages that the recovered cluster has taken.
          if (late || (hurried && round + 1 == rounds() && clock.nanos() > plannedEnd())) {
            fleet.hold(true); // The load is over, and would only slow down the judge.
          }
          unfit = judge(round, reader, early);
        } else {
          facts.reopenRound();
        }
      }
      if (unfit == null && late) {
        facts.endsBefore(first + faults.size(), NoteKind.OUT_OF_TIME, TIME_IS_UP);
        return;
      }
      String broken = program == null ? null : program.afterFault();
      unfit = unfit == null ? broken : unfit;
      if (unfit != null || last) {
        facts.endsBefore(first + faults.size(), NoteKind.SERIES_ENDED, unfit);
        return;
      }
    }
    if (!eager && clock.nanos() < plannedEnd()) {
      awaitPlannedEnd();
      facts.recovered(recovery.await(timeout())); // a node may have ended meanwhile
    }
  }

  private void sleepUntil(long nanos) throws InterruptedException {
    clock.await(() -> false, nanos);
  }

  private void awaitHealed(int round, boolean hurried) throws InterruptedException {
    FaultRound steps = plan.timetable().rounds().get(round);
    List<Schedule.Entry> outage = steps.untilFailBack();
    int last = plan.timetable().starts().get(round) + outage.size() - 1;
    // Before a fail-back, the successor takes messages while the former leader starts.
    long acknowledgements = outage.equals(steps.steps()) ? Criteria.MIN_SAMPLES : 0;
    while (nemesis.busy()) {
      watch.look(LOOK_MILLIS, expectedEnd(round));
      if (hurried && !outage.isEmpty() && endsWithFailOver(outage)) {
        nemesis.healAfterFailOver(last, acknowledgements, FLOW_NANOS);
      }
    }
  }

  /** Resumes the load, and returns the time from which every feature has work pending again. */
  private long resume() throws InterruptedException {
    nemesis.expectRound();
    fleet.hold(false);
    long cycle = Math.clamp(3 * watch.sweepNanos(), 5 * FLOW_NANOS, 8 * FLOW_NANOS);
    return plan.workload().features().isEmpty() ? 0 : clock.nanos() + cycle;
  }

  /** Keeps the load going for its planned time, and beyond it while a fault is not over. */
  void awaitPlannedEnd() throws InterruptedException {
    long end = plannedEnd();
    while (clock.nanos() < end || nemesis.busy()) {
      watch.look(clock.nanos() < end ? (end - clock.nanos()) / 1_000_000 : LOOK_MILLIS, end);
    }
  }

  /** Gives a run that measures speed enough sends for a percentile before its first fault. */
  private void awaitPercentile(Flow since) throws InterruptedException {
    while (plan.request().load().measuresSpeed()
        && fleet.progress().acknowledged() - since.begin().acknowledged() < 2 * RunCost.MIN_SENDS
        && awaitFlow(0, flow(), 0)) {}
  }

  private long firstRoundNanos() {
    return startNanos + plan.timetable().rounds().getFirst().startMillis() * 1_000_000;
  }

  private int rounds() {
    return plan.timetable().rounds().size();
  }

  /**
   * Creates the topics and groups again, as an operator must when a master that has no successor
   * has lost its disk, and creates none on demand. No other fault may take them.
   */
  private void restoreTopics(int firstFault) throws InterruptedException {
    Set<String> emptied =
        nemesis.records().stream()
            .skip(firstFault)
            .filter(fault -> fault.acted() && fault.traits().has(LOSES_DISK))
            .flatMap(fault -> fault.nodes().stream())
            .collect(toSet());
    List<String> groups =
        plan.spec().members(NodeKind.BROKER).stream()
            .collect(groupingBy(PlannedNode::group))
            .values()
            .stream()
            .map(List::getFirst)
            .filter(master -> emptied.contains(master.name()))
            .filter(
                master ->
                    ON_DEMAND.stream()
                        .map(plan.spec().properties(master)::get)
                        .anyMatch("false"::equalsIgnoreCase))
            .map(PlannedNode::group)
            .toList();
    if (plan.canFailOver() || groups.isEmpty()) {
      return;
    }
    progress.log("The master has lost its topics and groups with its disk: creating them again.");
    try {
      fleet.setUp(plan.program(), plan.layout(Run.TOPICS, groups), timeout());
      if (program != null) {
        program.restoreTopics();
      }
    } catch (IOException | EnvironmentException refused) {
      if (!recovery.nodeEnded()) { // The recovery reports a master that has ended.
        facts.cannotJudgeRecovery("The topics could not be created again: " + refused.getMessage());
      }
    }
  }

  /**
   * Returns why the cluster is unfit for another round; null if it is fit.
   *
   * @param firstFault the number of the first fault since the last recovery
   */
  private @Nullable String recover(int firstFault) throws IOException, InterruptedException {
    boolean late = !nemesis.active().isEmpty();
    if (late || plan.keepsTimes()) {
      facts.unhealed(nemesis.healAll(Run.HEAL_TIMEOUT.toNanos()), nemesis.leftActive());
    }
    restoreTopics(firstFault);
    if (plan.spec().proxies() > 0 && !plan.spec().tuned()) {
      // The recovery's probe goes past the proxies, which cache a missing route and a missing
      // topic.
      HistoryMerge.Tail since = catchUp.begin();
      long deadline = clock.nanos() + timeout().toNanos();
      while (awaitFlow(rounds(), flow(), 0)
          && clock.nanos() < deadline
          && !new Stalls(since.read(), List.of()).ofBrokers().isEmpty()) {}
    }
    RecoveryResult back = recovery.await(timeout());
    facts.recovered(back);
    String unfit = back.unrecovered().isEmpty() ? null : "the cluster did not recover";
    return late && !plan.keepsTimes() ? "a fault was not healed in time" : unfit;
  }

  /** Sees the replicas agree, and ends the round; returns why that failed, if it did. */
  private @Nullable String read(int round, List<Schedule.Entry> faults, FinalReadStage reader)
      throws IOException, InterruptedException {
    // A held load would drop the rest of the sweep.
    if (!awaitFlow(round, flow(), clock.nanos() + watch.sweepNanos())) {
      return "the cluster did not recover";
    }
    fleet.hold(true);
    LoadProgress held =
        clock.poll(plan.longTimeout().plusSeconds(3), fleet::progress, p -> p.outstanding() == 0);
    facts.progress(held);
    // A replica that has lost synced data must have fetched the old messages, too.
    boolean old = faults.stream().anyMatch(fault -> fault.traits().takes(LossCause.DAMAGED));
    if (!reader.roundRead(old)) {
      FailureAnalysis.dumpThreads(recovery.cluster(), recovery.journal());
      String why = "the replicas did not converge";
      return facts.timedOut() ? why : catchUp.giveUp(why, false);
    }
    // A later election would fix the routes, and hide that they were missing.
    boolean thorough = !plan.workload().features().isEmpty();
    if ((thorough
            || faults.stream().anyMatch(fault -> fault.target().kind() == NodeKind.NAMESERVER))
        && !reader.routes()) {
      return "a NameServer lacks routes";
    }
    return facts.roundEnds(clock.nanos()) ? null : "the verdict is already unknown";
  }

  /** Ends a load whose faults kept their times as the last round of a series ends. */
  void afterLastFault() throws IOException, InterruptedException {
    if (recover(0) != null || rounds() == 0) {
      return;
    }
    HistoryMerge.Tail sinceBack = catchUp.begin();
    if (awaitFlow(rounds(), flow(), clock.nanos() + watch.sweepNanos())
        && awaitCaughtUp(rounds(), sinceBack) == null) {
      var _ = sendFresh();
    }
  }

  private @Nullable String awaitCaughtUp(int round, HistoryMerge.Tail sinceBack)
      throws IOException, InterruptedException {
    return catchUp.await(sinceBack, () -> watch.look(LOOK_MILLIS, expectedEnd(round)));
  }

  /** Sends the messages that are judged as if there had been no fault. */
  private @Nullable String sendFresh() throws InterruptedException {
    fleet.sweep();
    long due = clock.nanos() + Math.max(2 * FLOW_NANOS, watch.sweepNanos());
    return awaitFlow(rounds(), flow(), due) ? null : "the cluster did not recover";
  }

  /** Uses the time in which the longest delay passes. Any other load catches up at once. */
  private Optional<RuledCheck> judgeDuringCatchUp(FinalReadStage reader) throws IOException {
    boolean delays = plan.workload().features().contains(Feature.DELAY_LEVELS.label());
    return delays ? reader.judgeLastRound() : Optional.empty();
  }

  /** Says the verdict of a round, and returns why the cluster is unfit for another, if it is. */
  private @Nullable String judge(int round, FinalReadStage reader, Optional<RuledCheck> early)
      throws IOException {
    Optional<RuledCheck> judged = early.isPresent() ? early : reader.judgeLastRound();
    boolean damaged = judged.filter(RoundLoop::leavesDamage).isPresent();
    progress.proved(
        "%d/%d %s%s"
            .formatted(
                round + 1,
                rounds(),
                program == null ? "" : "the brokers: ",
                judged
                    .map(read -> describe(round, read))
                    .orElse("recovered; its verdict comes at the end")));
    return damaged ? "the brokers' stores are damaged" : null;
  }

  private String describe(int round, RuledCheck read) {
    long missing =
        read.found().count(AnomalyKind.LOST) + read.found().count(AnomalyKind.UNREADABLE);
    List<FaultRecord> faults = facts.evidence().rounds().get(round).of(nemesis.records());
    Verdict verdict =
        Verdict.of(
            read.fails(),
            !read.undecided().isEmpty() || !faults.stream().allMatch(FaultRecord::tookEffect));
    return "%s%s: %s %s"
        .formatted(
            verdict.label(),
            missing == 0 ? "" : " (%d missing, not yet confirmed)".formatted(missing),
            faults.stream().map(FaultText::message).collect(joining(" ")),
            read.found().found().stream()
                .map(Anomaly::summary)
                .findFirst()
                .orElse("Every replica serves what was acknowledged."));
  }

  private static boolean leavesDamage(RuledCheck read) {
    return !Collections.disjoint(LASTING, read.found().violations());
  }

  /**
   * Returns whether a round has shown its effect once a new leader acknowledges. A master that is
   * cut off keeps running, and may act on time-outs that are longer than a fail-over.
   */
  private boolean endsWithFailOver(List<Schedule.Entry> faults) {
    FaultTraits traits = faults.getLast().traits();
    boolean ownTimeouts =
        plan.spec().topology() == Topology.CONTROLLER
            && plan.traits().has(Behaviour.CONTROLLER_TIMEOUTS);
    return (faults.size() == 1
            || faults.getLast().preconditions().contains(Schedule.Precondition.LEADER_AHEAD))
        && faults.getFirst().roles().isEmpty()
        && plan.spec().groups() == 1
        && (plan.spec().tuned() || faults.getLast().durationMillis() < RunPlan.LONG_OUTAGE_MILLIS)
        && traits.has(ENDS_PROCESS, SILENCES)
        && !(ownTimeouts && traits.has(CUTS_NETWORK));
  }

  /** The counters of the load at a moment from which it flows. */
  private record Flow(LoadProgress begin, long nanos) {}

  private Flow flow() throws InterruptedException {
    return new Flow(fleet.progress(), clock.nanos());
  }

  /**
   * Waits until a time has come, enough messages were acknowledged, and some of them just now.
   *
   * @return false if that took longer than a recovery may
   */
  private boolean awaitFlow(int round, Flow flow, long dueNanos) throws InterruptedException {
    long deadline = Math.max(clock.nanos(), dueNanos) + timeout().toNanos() + 2 * FLOW_NANOS;
    LoadProgress begin = flow.begin();
    long before = fleet.progress().ok();
    boolean flowed = before - begin.ok() >= Criteria.MIN_SAMPLES;
    long flowsSince = flowed ? flow.nanos() : Long.MAX_VALUE;
    while (clock.nanos() < deadline) {
      long lookedNanos = clock.nanos();
      LoadProgress now = watch.look(LOOK_MILLIS, expectedEnd(round));
      if (now.ok() > before) {
        flowsSince = Math.min(flowsSince, lookedNanos);
        if (now.acknowledged() - begin.acknowledged() >= Criteria.MIN_SAMPLES
            && clock.nanos() >= Math.max(dueNanos, flowsSince + FLOW_NANOS)) {
          return true;
        }
      }
      before = now.ok();
    }
    return false;
  }

  private Duration timeout() {
    return plan.request().faults().recovery();
  }

  private long plannedEnd() {
    return startNanos + plan.timetable().durationMillis() * 1_000_000;
  }

  /**
   * Estimates the end of the load: each round takes its planned time, and as much more as those
   * that are done, or as the present one if that is slower.
   */
  private long expectedEnd(int done) {
    List<FaultRound> all = plan.timetable().rounds();
    if (done == all.size()) {
      return plan.request().faults().pace() == Pace.EAGER ? clock.nanos() : plannedEnd();
    }
    long first = firstRoundNanos();
    long since = Math.max(first, facts.lastRoundNanos());
    // The usual time of a recovery counts as one more round. Apache's timers catch up slowly.
    int seconds = plan.traits().lineage() == Lineage.REFERENCE ? 15 : 60;
    long usual = (plan.workload().holdsMessages() ? seconds : 5) * FLOW_NANOS;
    long more = (since - first - nanos(all.subList(0, done)) + usual) / (done + 1);
    long overrun = clock.nanos() - first - nanos(all.subList(0, done + 1));
    more = Math.max(more, (overrun + usual) / (done + 2));
    long end =
        Math.max(clock.nanos(), since + nanos(all.subList(done, done + 1)) + more)
            + nanos(all.subList(done + 1, all.size()))
            + more * (all.size() - done - 1);
    end = Math.min(end, Math.max(clock.nanos() + more / 4, limitNanos - more / 2));
    return plan.request().faults().pace() == Pace.EAGER ? end : Math.max(end, plannedEnd());
  }

  private static long nanos(List<FaultRound> rounds) {
    return rounds.stream().mapToLong(one -> one.endMillis() - one.startMillis()).sum() * 1_000_000;
  }
}
