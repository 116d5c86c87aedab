package org.ordeal.suite.release;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.simulation.worker.WorkerPool;
import org.ordeal.gate.Harm;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.runner.run.Progress;
import org.ordeal.suite.Campaign;
import org.ordeal.suite.Job;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.release.ReleaseGate.Persistence;

/** Gives the missing tries of a gate to the executor, and shows the progress. For one use. */
final class GateRun {

  /** Tries of one kind that the machine may spoil in one command. The next command tries again. */
  private static final int MAX_ABORTS = 3;

  /** The executor needs only the next few jobs. */
  private static final int LOOK_AHEAD = 256;

  private static final Duration BETWEEN_LINES = Duration.ofSeconds(30);
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(10);

  /** Tries that a further seed leaves time for: the first pairs of a symptom that it may show. */
  private static final int TRIES_FOR_A_SYMPTOM = 14;

  private final ReleaseGate gate;
  private final @Nullable TimeLimit limit;
  private final Testbed testbed;
  private final List<String> command;
  private final Consumer<GateReport> interim;
  private final Map<List<String>, Integer> aborts = new ConcurrentHashMap<>();
  private volatile List<MissingTry> missing = List.of();
  private Instant nextReport = Instant.MIN;

  // Guarded by this.
  private Instant nextLine = Instant.MIN;
  private final Set<String> announced = new HashSet<>();
  private final Set<String> failing = new HashSet<>();
  private boolean begun;

  GateRun(
      ReleaseGate gate,
      Testbed testbed,
      List<String> command,
      Consumer<GateReport> interim,
      @Nullable TimeLimit limit) {
    this.limit = limit;
    this.gate = gate;
    this.testbed = testbed.withoutRepeats(); // The gate asks for its own, which its ledger lists.

    this.command = command;
    this.interim = interim;
  }

  /** Returns false if the time has ended before the plan. */
  boolean run(Persistence persistence, Shard share) throws InterruptedException {
    new Campaign<TryState>(testbed).run(_ -> jobs(persistence, share));
    testbed.stopIfAsked();
    return limit == null || missing.isEmpty();
  }

  private List<Job<TryState>> jobs(Persistence persistence, Shard share) {
    if (Instant.now().isAfter(nextReport)) {
      interim.accept(gate.report(false));
      nextReport = Instant.now().plus(BETWEEN_REPORTS);
    }
    missing = ofShare(gate.missing(persistence), share);
    WorkerPool.shared().expect((int) missing.stream().filter(GateRun::isSimulated).count());
    return inTime(share).limit(LOOK_AHEAD).map(this::job).toList();
  }

  private static boolean isSimulated(MissingTry wanted) {
    return wanted.scenario().repetition() == Repetition.EXACT;
  }

  private List<MissingTry> ofShare(List<MissingTry> tries, Shard share) {
    return tries.stream()
        .filter(wanted -> wanted.gate().plan.belongsTo(share, wanted.request().kind()))
        .filter(wanted -> aborts.getOrDefault(wanted.series(), 0) < MAX_ABORTS)
        .toList();
  }

  /** Each call makes at least one try, so that calls with little time still come to an end. */
  private synchronized Stream<MissingTry> inTime(Shard share) {
    TimeLimit time = limit;
    if (time == null) {
      return missing.stream();
    }
    List<MissingTry> fitting =
        missing.isEmpty()
            ? fitting(ofShare(gate.furtherSeeds(), share), time, TRIES_FOR_A_SYMPTOM)
            : fitting(missing, time, 1);
    Stream<MissingTry> next =
        fitting.isEmpty() && !begun ? missing.stream().limit(1) : fitting.stream();
    begun = true;
    return next;
  }

  private static List<MissingTry> fitting(List<MissingTry> tries, TimeLimit time, int times) {
    return tries.stream()
        .filter(wanted -> time.allows(wanted.scenario().expectedTime().multipliedBy(times)))
        .toList();
  }

  private Job<TryState> job(MissingTry wanted) {
    Job.Interruptible<TryState> work =
        () -> {
          announce(wanted);
          Progress counters = isSimulated(wanted) ? _ -> {} : counters(testbed.progress());
          TryResult result = wanted.gate().make(wanted.request(), testbed, command, counters);
          if (result.state() != TryState.COMPLETE) {
            aborts.merge(wanted.series(), result.state() == TryState.SPOILED ? 0 : 1, Integer::sum);
            testbed.log("  no trial: %s [%s]".formatted(result.problem(), result.id().directory()));
          }
          if (!wanted.ofBaseline()) {
            tellFailure(wanted, result);
          }
          return result.state();
        };
    // The baseline's half of a pair keeps its number when it is made again after an abort.
    OptionalLong seed = wanted.request().seed();
    int attempt = seed.isPresent() ? wanted.gate().attempts(wanted.request()) : 0;
    return new Job<>(
        wanted.request().number(),
        "",
        "%s %s %d".formatted(wanted.series(), seed, attempt),
        wanted.scenario().footprint(),
        work);
  }

  /** Prints a line for each real try, and for the simulated tries of a rule only now and then. */
  private synchronized void announce(MissingTry wanted) {
    boolean real = wanted.scenario().repetition() != Repetition.EXACT;
    if (announced.add(wanted.rule()) || real || Instant.now().isAfter(nextLine)) {
      List<MissingTry> left = missing;
      testbed.log(
          left.isEmpty()
              ? wanted.describe()
              : "%d to go, about %d min: %s"
                  .formatted(
                      left.size(),
                      (long) Math.ceil(MissingTry.minutes(left, testbed)),
                      wanted.describe()));
      nextLine = Instant.now().plus(BETWEEN_LINES);
    }
  }

  /** Prints the gravest violation of a kind when it is first seen, long before the summary. */
  private synchronized void tellFailure(MissingTry wanted, TryResult result) {
    Optional<Occurrence> gravest =
        result.occurrences().stream()
            .filter(shown -> shown.symptom().harm().compareTo(Harm.VIOLATION) <= 0)
            .filter(shown -> !wanted.gate().accepts(wanted.rule(), shown.symptom()))
            .min(Comparator.comparing(shown -> shown.symptom().harm()));
    if (gravest.isPresent() && failing.add(result.id().kind() + gravest.get().symptom())) {
      testbed.log(
          "  %s in %s: %s [%s]"
              .formatted(
                  wanted.gate().baseline == null
                      ? "failure"
                      : "failure, to be compared with the baseline,",
                  GateReport.rowName(wanted.rule(), gravest.get().symptom().fault()),
                  gravest.get().example().lines().findFirst().orElse(""),
                  result.id().directory()));
    }
  }

  /** A run's own verdicts would mislead: the baseline or the policy may excuse its failure. */
  private static Progress counters(Progress terminal) {
    return new Progress() {
      @Override
      public void log(String line) {}

      @Override
      public void tick(
          double elapsed, double total, long attempted, long ok, double perSecond, String active) {
        terminal.tick(elapsed, total, attempted, ok, perSecond, active);
      }

      @Override
      public void end() {
        terminal.end();
      }
    };
  }
}
