package org.ordeal.runner.nemesis;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;
import static org.ordeal.history.FaultTraits.Trait.SLOWS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.SLOWS_SYNCS;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.Selection;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.nemesis.PreconditionWatch.FaultPreconditions;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.FaultRound;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.SeededRandom;

/**
 * Executes a schedule of faults, each entry on its own thread, and records what happened.
 *
 * <p>An entry waits for its time and until every earlier entry is active, is injected, waits for
 * its end, and is healed. So a power loss within slow syncs comes after a sync was held back, on a
 * busy machine too. A failure to inject or heal is not thrown: it stays in the records, where the
 * verdict finds it. Thread-safe.
 */
public final class Nemesis {

  /**
   * Time by which an election of a recorded run may be late before its fault goes on without it.
   */
  private static final long ELECTION_GRACE_MILLIS = 3_000;

  private final FaultEnvironment environment;
  private final FaultCatalogue catalogue;
  private final Schedule schedule;
  private final NemesisJournal journal;
  private final Consumer<String> log;
  private final RunEvents events;
  private final RoleBinding binding;
  private final List<FaultAction> actions = new ArrayList<>();
  private final RunClock clock;

  /** The moment from which the times of the entries count, and the elections before it. */
  private volatile long originNanos;

  private volatile int earlierElections;
  private volatile @Nullable PreconditionWatch preconditions;
  private volatile boolean inRounds;
  private volatile int promptEntry = -1;
  private volatile long failOverMillis = Long.MAX_VALUE;

  private volatile @Nullable HoldClients holdClients;
  private volatile long loadStartNanos;
  private volatile Duration eventTimeout = Duration.ZERO;
  private volatile @Nullable Duration flushInterval;
  private volatile Duration retention = Configuration.RETENTION;

  public Nemesis(
      FaultEnvironment environment,
      FaultCatalogue catalogue,
      Schedule schedule,
      NemesisJournal journal,
      RunEvents events,
      Consumer<String> log) {
    this.environment = environment;
    this.catalogue = catalogue;
    this.schedule = schedule;
    this.journal = journal;
    this.events = events;
    this.clock = events.clock();
    this.binding = new RoleBinding(environment, events);
    this.log = log;
    SeededRandom seeds = new SeededRandom(schedule.seed()).split("injections");
    for (int i = 0; i < schedule.faults().size(); i++) {
      Schedule.Entry entry = schedule.faults().get(i);
      Trigger when = entry.when();
      // The seed chooses the group: a leader that is hit under another fault is of that one's
      // group.
      boolean alike =
          entry.target() == FaultTarget.LEADER
              && when != null
              && when.event() == Event.ACTIVE
              && when.number() < i;
      long seed =
          alike && when != null
              ? actions.get(when.number()).seed
              : seeds.split("injection " + i).nextLong();
      actions.add(new FaultAction(i, entry, seed));
    }
  }

  /**
   * Records when the load starts, and begins no fault.
   *
   * @param startNanos in nanoseconds since the start of the run
   * @param timeout time by which an event may be late before the fault that waits for it is given
   *     up
   */
  public void loadStarts(long startNanos, Duration timeout) {
    loadStartNanos = startNanos;
    eventTimeout = timeout;
    events.loadStarted(startNanos);
  }

  /**
   * Lets the first fault prepare the cluster; call it before the load. If that fails, its injection
   * will.
   */
  public void prepare() throws InterruptedException {
    try {
      if (!actions.isEmpty()) {
        catalogue.named(actions.getFirst().entry.fault()).prepare(environment);
      }
    } catch (FaultException failed) {
      log.accept(String.valueOf(failed.getMessage()));
    }
  }

  /** Takes the clients that make the requests of holds; without them a hold is a plain fault. */
  public void useClients(HoldClients clients) {
    holdClients = clients;
  }

  /** Starts all entries at their times since the start of the load, and returns at once. */
  public void startAll() {
    expectRound();
    launch(actions, loadStartNanos);
  }

  /**
   * Starts the earliest step of a round now, and the others at their distances from it.
   *
   * @param first position of its first step in the schedule
   */
  public void startRound(int first, FaultRound round) {
    inRounds = true;
    earlierElections = events.elections();
    long origin = clock.nanos() - round.startMillis() * 1_000_000;
    launch(actions.subList(first, first + round.steps().size()), origin);
  }

  /** Lets only later messages count for preconditions. Call it when all replicas agree. */
  public void expectRound() {
    if (preconditions != null) {
      preconditions.beginRound();
    }
  }

  /** Counts an entry's delay from its event: the caller has seen the recovery since then. */
  public void recoveredBefore(int number) {
    promptEntry = number;
  }

  private void launch(List<FaultAction> some, long origin) {
    originNanos = origin;
    some.forEach(action -> action.launched = true);
    for (FaultAction action : some) {
      clock.start(
          "fault-%d-%s".formatted(action.number, action.entry.fault()), () -> carryOut(action));
    }
  }

  /** Has an entry healed if a leader was elected under it, and has acknowledged for a while. */
  public void healAfterFailOver(int number, long acknowledgements, long nanos) {
    FaultAction action = actions.get(number);
    if (action.active()
        && events.servesSinceElection(action.outageNanos(), acknowledgements, nanos)) {
      action.enough = true;
      clock.signal();
    }
  }

  /** Returns whether an entry that was started has anything left to do. */
  public boolean busy() {
    return actions.stream().anyMatch(action -> action.launched && !action.finished);
  }

  /** Waits until every started entry was executed or {@link #stop} was called. */
  public void await() throws InterruptedException {
    clock.await(() -> !busy());
  }

  /** Heals what is active and begins nothing more; entries that were not begun stay undone. */
  public void stop() {
    events.stop();
  }

  /**
   * Heals everything that still is active, trying again until it is healed or the time is over.
   *
   * @return a sentence for each fault that could not be healed
   */
  public List<String> healAll(long timeoutNanos) throws InterruptedException {
    stop();
    await();
    long deadline = clock.nanos() + timeoutNanos;
    List<String> unhealed = new ArrayList<>();
    for (FaultAction action : actions.reversed()) {
      Duration left = Duration.ofNanos(deadline - clock.nanos());
      // A fault that is lifted has left a node down, which is for the recovery to wait for.
      if (action.active()
          && !clock.poll(left, () -> heal(action), healed -> healed || action.lifted)) {
        unhealed.add("%s could not be healed: %s".formatted(action.describe(), action.trouble));
      }
    }
    return unhealed;
  }

  /**
   * Returns whether a fault could not be lifted. A node that it keeps down is the harness's
   * failure.
   */
  public boolean leftActive() {
    return actions.stream().anyMatch(action -> action.active() && !action.lifted);
  }

  /** Describes the faults that are active now. */
  public String active() {
    return String.join(
        ", ", actions.stream().filter(FaultAction::active).map(FaultAction::describe).toList());
  }

  /** Returns the progress of every fault that has begun, in the order of the schedule. */
  public List<FaultStatus> progress() {
    return actions.stream().flatMap(action -> action.status().stream()).toList();
  }

  /** Returns every planned fault with its evidence, also those that never took effect. */
  public List<FaultRecord> records() {
    return actions.stream().map(FaultAction::record).toList();
  }

  /**
   * Returns what was really done, to be replayed: each fault with the nearest event before it, and
   * with the role of each node that it hit.
   */
  public Schedule executed() {
    return new ExecutedSchedule(events, loadStartNanos, clock.nanos())
        .of(schedule, actions, inRounds);
  }

  private void carryOut(FaultAction action) throws InterruptedException {
    HoldClients clients =
        action.entry.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS) ? holdClients : null;
    HoldClients idle = action.entry.traits().has(Trait.PAUSES_LOAD) ? holdClients : null;
    try {
      try {
        if (awaitStart(action)
            && awaitPreconditions(action)
            && (clients == null || clients.before(action))) {
          if (idle != null) {
            idle.pause();
          }
          inject(action);
        }
      } finally {
        action.tried = true;
        clock.signal();
      }
      Injection injection = action.injection;
      if (injection != null) {
        if (clients != null && !events.stopped()) {
          clients.during(action);
        }
        clock.await(
            () -> events.stopped() || action.enough,
            injection.completeNanos() + action.entry.durationMillis() * 1_000_000);
        awaitSuccessor(action);
        awaitTried(other -> within(other, action));
        healWhenMet(action, injection);
      }
      if (clients != null && (action.stage != null || action.trouble != null)) {
        clients.after();
      }
      if (idle != null) {
        idle.after();
      }
    } finally {
      action.finished = true;
      clock.signal();
    }
  }

  /** Heals a fault. One that spares the leader is held until that leader is back, if it must be. */
  private void healWhenMet(FaultAction action, Injection injection) throws InterruptedException {
    FaultPreconditions watched = action.watched;
    boolean hitLeader = watched != null && injection.nodes().contains(watched.leader());
    if (watched != null) {
      watched.awaitMet(injection);
      if (!hitLeader) {
        watched.awaitNextLeader();
      }
    }
    if (heal(action) && watched != null && hitLeader) {
      watched.awaitNextLeader();
    }
  }

  /** Has each outage of a leader that is planned to last so long wait for a successor. */
  public void holdUntilFailOver(long millis) {
    failOverMillis = millis;
  }

  /**
   * Waits as long again as was planned; after a long outage, for one more fail-over. Starved time
   * does not count, up to the timeout of events.
   */
  private void awaitSuccessor(FaultAction action) throws InterruptedException {
    Schedule.Entry entry = action.entry;
    boolean deposes = entry.target().aimsAtLeader() && entry.traits().has(ENDS_PROCESS, SILENCES);
    long left = deposes && entry.durationMillis() >= failOverMillis ? entry.durationMillis() : 0;
    left = left < RunPlan.LONG_OUTAGE_MILLIS ? left : failOverMillis;
    long deadline = clock.nanos() + eventTimeout.toNanos();
    while (left > 0
        && clock.nanos() < deadline
        && !clock.await(
            () -> events.stopped() || events.servesSinceElection(action.outageNanos(), 0, 0),
            clock.nanos() + 1_000_000_000L)) {
      left -= events.starved() ? 0 : 1_000;
    }
  }

  /** Waits for an entry's time or event; returns false if the entry must not begin any more. */
  private boolean awaitStart(FaultAction action) throws InterruptedException {
    Trigger when = action.entry.when();
    if (when != null && when.event() == Event.LEADER_ELECTED) {
      when = when.ofEntry(earlierElections + when.number());
    }
    if (when == null) {
      clock.await(events::stopped, originNanos + action.entry.atMillis() * 1_000_000);
      awaitTried(
          other -> other.entry.when() == null && other.entry.atMillis() < action.entry.atMillis());
    } else if (when.inferred()) {
      awaitRecordedElection(action, when);
    } else if (!awaitEvent(action, when) && !events.stopped()) {
      action.trouble = "%s did not happen.".formatted(when.describe());
      return false;
    }
    return !events.stopped();
  }

  /** Waits for an entry's preconditions; returns false if the entry must not begin any more. */
  private boolean awaitPreconditions(FaultAction action) throws InterruptedException {
    PreconditionWatch watch = preconditions;
    if (watch == null || action.entry.preconditions().isEmpty()) {
      return true;
    }
    Trigger when = action.entry.when();
    FaultAction outer =
        when != null && when.event() == Event.ACTIVE ? actions.get(when.number()) : null;
    try {
      List<String> hit = binding.named(action.entry);
      String leader;
      if (outer != null && outer.entry.target() == FaultTarget.LEADER) {
        leader = outer.nodes().getFirst(); // also if it has stepped down under that fault
      } else if (hit.isEmpty()) {
        leader = Selection.leader(environment, new Random(action.seed)); // as the fault chooses
      } else {
        leader =
            Selection.leaderOf(environment, environment.target(hit.getFirst()).member().group());
      }
      // The backlog of a replica is older than the step that slows its copying.
      boolean backlog =
          action.entry.preconditions().contains(Schedule.Precondition.REPLICA_CATCHING_UP);
      long since = outer == null || backlog ? 0 : outer.startNanos().orElse(0);
      FaultPreconditions watched =
          watch.new FaultPreconditions(action, leader, since, eventTimeout.multipliedBy(2));
      action.watched = watched;
      watched.awaitReady(hit);
    } catch (FaultException leaderless) {
      log.accept(
          "%s cannot wait for its preconditions: %s"
              .formatted(action.describe(), leaderless.getMessage()));
    }
    return !events.stopped();
  }

  /** Waits for the moment of a trigger; returns false if it does not come. */
  private boolean awaitEvent(FaultAction action, Trigger when) throws InterruptedException {
    if (when.event().ofEntry()) {
      // A rolling restart may take minutes, so the timeout counts only from its end.
      FaultAction before = actions.get(when.number());
      boolean healing = when.event() == Event.HEALED;
      clock.await(() -> (healing ? before.finished : before.tried) || !before.launched);
      if (healing ? before.endNanos == null : before.injection == null) {
        // A fault that failed must not cost the later rounds.
        return inRounds && when.followsRecovery();
      }
    }
    long due = Math.max(clock.nanos(), originNanos + action.entry.atMillis() * 1_000_000);
    long late = due + eventTimeout.plusMillis(when.delayMillis()).toNanos();
    long loadEnd = inRounds ? 0 : originNanos + schedule.durationMillis() * 1_000_000;
    Trigger moment = action.number == promptEntry ? when.after(0, when.delayMillis()) : when;
    boolean came = events.await(moment, Math.max(late, loadEnd));
    if (came && when.followsRecovery()) {
      clock.await(
          () -> actions.stream().allMatch(other -> other.healBegunNanos == 0 || other.finished));
    }
    return came;
  }

  /**
   * Waits for an election of a recorded run, but not much longer than that run did. The election
   * may have been chance, and counting only the replays that repeat it would overstate a failure's
   * frequency.
   */
  private void awaitRecordedElection(FaultAction action, Trigger when) throws InterruptedException {
    awaitTried(other -> other.number < action.number);
    long before = action.number == 0 ? 0 : actions.get(action.number - 1).entry.atMillis();
    long millis = Math.max(0, action.entry.atMillis() - before) + ELECTION_GRACE_MILLIS;
    if (!events.await(when, clock.nanos() + millis * 1_000_000) && !events.stopped()) {
      log.accept("%s did not happen again: going on without it".formatted(when.describe()));
    }
  }

  /** Returns whether an entry begins while another is active, which must then wait for it. */
  private boolean within(FaultAction inner, FaultAction outer) {
    Trigger when = inner.entry.when();
    if (when != null) {
      long delay = 0;
      while (when != null && when.event() == Event.ACTIVE && when.acknowledgements() == 0) {
        delay += when.delayMillis();
        if (when.number() == outer.number) {
          return delay < outer.entry.durationMillis();
        }
        FaultAction between = actions.get(when.number());
        // A refused entry never starts the entries that wait for it.
        when = between.trouble == null ? between.entry.when() : null;
      }
      return false;
    }
    long at = outer.entry.atMillis();
    return outer.entry.when() == null
        && at < inner.entry.atMillis()
        && inner.entry.atMillis() < at + outer.entry.durationMillis();
  }

  private void awaitTried(Predicate<FaultAction> which) throws InterruptedException {
    for (FaultAction action : actions) {
      if (action.launched && which.test(action)) {
        clock.await(() -> action.tried);
      }
    }
  }

  private void inject(FaultAction action) throws InterruptedException {
    Schedule.Entry entry = action.entry;
    action.begin(clock.nanos());
    record(action, Stage.BEGINNING, null);
    log.accept("inject " + action.describe());
    try {
      Fault fault = catalogue.named(entry.fault());
      List<String> hitByOthers = hitByOthers(action);
      InjectionRequest request =
          new InjectionRequest(
              action.id(),
              entry.target(),
              action.watched != null && entry.target() == FaultTarget.LEADER
                  ? List.of(action.watched.leader())
                  : binding.bind(entry, hitByOthers),
              entry.attributes(),
              action.seed,
              hitByOthers,
              action.watched == null ? 0 : action.watched.dueNanos);
      // Asked now: a restart or a transfer returns only when another node leads.
      Set<String> leaders = binding.leaders();
      action.witness(environment);
      Injection injection = fault.inject(environment, request);
      action.injected(injection);
      action.roles = binding.roles(entry, injection.nodes(), leaders);
      events.entry(Event.ACTIVE, action.number, injection.startNanos());
      record(action, Stage.ACTIVE, null);
      if (action.watched != null) {
        action.watched.confirm(injection);
      }
    } catch (FaultException | RuntimeException failed) {
      action.refused(failed);
      record(action, Stage.REFUSED, action.trouble);
      log.accept("%s was not injected: %s".formatted(action.describe(), action.trouble));
    }
  }

  /**
   * Returns the nodes that other faults have displaced. If the target depends on them, first waits
   * for earlier entries that are being injected.
   */
  private List<String> hitByOthers(FaultAction action) throws InterruptedException {
    if (action.entry.target().isRelative()) {
      awaitTried(other -> other.number < action.number && other.stage != null);
    }
    boolean recorded = !action.entry.roles().isEmpty();
    return FaultAction.displacedBy(
        actions.stream()
            .filter(other -> other != action)
            // A slowdown of all brokers singles out none of them.
            .filter(
                other ->
                    !(other.entry.target() == FaultTarget.ALL
                        && other.entry.traits().has(Trait.SLOWS_NETWORK)))
            .filter(other -> !recorded || !amplifies(other.entry, action.entry))
            .toList());
  }

  /** Returns whether a search may have added a fault: to all brokers, or to an entry's own. */
  private static boolean amplifies(Schedule.Entry fault, Schedule.Entry entry) {
    return fault.traits().has(SLOWS_PROCESS, SLOWS_SYNCS)
        && (fault.target() == FaultTarget.ALL || fault.target() == entry.target());
  }

  /** Tries once, and returns whether the fault is over. */
  private boolean heal(FaultAction action) throws InterruptedException {
    if (action.healBegunNanos == 0) {
      log.accept("heal " + action.describe());
    }
    record(action, Stage.HEALING, null);
    Optional<String> failure = action.heal(environment);
    if (failure.isEmpty()) {
      events.entry(Event.HEALED, action.number, Objects.requireNonNull(action.endNanos));
    }
    record(action, failure.isEmpty() ? Stage.HEALED : Stage.NOT_HEALED, failure.orElse(null));
    return !action.active();
  }

  /** Returns a watch of the logs that these faults may harm; it is not started yet. */
  public LogWatch logs(RunningCluster cluster) {
    return new LogWatch(cluster, journal, clock, actions, catalogue);
  }

  /**
   * Lets faults wait for their preconditions. Without this call, no precondition is seen.
   *
   * @param clients the directories of the client nodes
   */
  public void watchPreconditions(RunningCluster cluster, List<Path> clients, LogWatch logs) {
    if (schedule.preconditions(Precondition.values())) {
      preconditions = new PreconditionWatch(cluster, clients, events, logs);
    }
  }

  /** Takes the brokers' flush interval and retention time, which bound what a fault waives. */
  public void recordSettings(SystemTraits system, Configuration configuration) {
    flushInterval = system.longerFlushInterval(configuration).orElse(null);
    retention = configuration.retention();
  }

  private void record(FaultAction action, Stage stage, @Nullable String error) {
    journal.write(new FaultChanged(described(action), stage, error, action.spared));
    if (stage == Stage.HEALED) {
      action.expiry(retention).ifPresent(journal::write);
    }
  }

  private FaultInfo described(FaultAction action) {
    Schedule.Entry entry = action.entry;
    return new FaultInfo(
        entry.fault(),
        action.number,
        entry.traits(),
        entry.target(),
        action.nodes(),
        entry.attributes(),
        flushInterval);
  }
}
