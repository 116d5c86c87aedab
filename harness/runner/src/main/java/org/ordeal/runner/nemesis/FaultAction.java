package org.ordeal.runner.nemesis;

import static org.ordeal.history.FaultTraits.Trait.DROPS_UNSYNCED;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.EXPIRES_LOG;
import static org.ordeal.history.FaultTraits.Trait.SHIFTS_CLOCK;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.NotRecoveredException;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.runner.nemesis.PreconditionWatch.FaultPreconditions;
import org.ordeal.verdict.program.ProgramCheck.FaultSpan;

/** One fault of a schedule, or one that a user ordered, and its state. Thread-safe. */
public final class FaultAction {
  public final int number;
  public final Schedule.Entry entry;
  final long seed;

  /** True once its thread was started. */
  volatile boolean launched;

  /** True where it is to be healed before its planned end. */
  volatile boolean enough;

  /** True once it is active, was refused, or will not be begun. */
  volatile boolean tried;

  /** True once its own thread has nothing more to do. */
  volatile boolean finished;

  /** Null until its injection begins. */
  volatile @Nullable Stage stage;

  /** When the injection that a user has ordered was complete. */
  public volatile long activeNanos;

  volatile long begunNanos;
  volatile long healBegunNanos;
  volatile @Nullable Injection injection;
  volatile @Nullable Long endNanos;
  volatile @Nullable String trouble;

  /** The role of each affected node at the time of the injection. */
  volatile List<Schedule.Role> roles = List.of();

  /** True once the fault is removed, even if the system has not recovered yet. */
  volatile boolean lifted;

  /** True where the system failed under it before the injection was complete. */
  volatile boolean brokeSystem;

  /** Null until it waits for preconditions. */
  volatile @Nullable FaultPreconditions watched;

  /** For each precondition of the entry, whether it was seen. */
  final Map<Precondition, Boolean> preconditions = new ConcurrentHashMap<>();

  private final Map<Trait, Map<String, Long>> before = new ConcurrentHashMap<>();

  /** A declared effect that processes or disks contradict. */
  private volatile @Nullable String unshown;

  /** Once it is healed: the nodes that it may have ended, and has not. */
  volatile List<String> spared = List.of();

  public FaultAction(int number, Schedule.Entry entry, long seed) {
    this.number = number;
    this.entry = entry;
    this.seed = seed;
    entry.preconditions().forEach(precondition -> preconditions.put(precondition, false));
  }

  /** Records that the injection begins, at a time since the start of the run. */
  public void begin(long nanos) {
    begunNanos = nanos;
    stage = Stage.BEGINNING;
  }

  /** Notes the processes and disks as they are before the injection. */
  void witness(FaultEnvironment environment) {
    for (Trait claim : List.of(ENDS_PROCESS, DROPS_UNSYNCED)) {
      if (entry.traits().has(claim)) {
        before.put(claim, lives(environment, claim));
      }
    }
  }

  /** Returns by node the id of its process, or how often its disk has lost power, where known. */
  private static Map<String, Long> lives(FaultEnvironment environment, Trait claim) {
    Map<String, Long> lives = new HashMap<>();
    for (TargetNode node : environment.targets()) {
      Optional<DiskControl> disks = environment.disks();
      try {
        if (claim == ENDS_PROCESS) {
          node.pid().ifPresent(pid -> lives.put(node.name(), pid));
        } else if (disks.isPresent() && node.member().kind() == NodeKind.BROKER) {
          lives.put(node.name(), disks.get().statistics(node.name()).epoch());
        } else if (node.pid().isPresent()) {
          lives.put(node.name(), 0L); // without a fault disk, nothing drops its data
        }
      } catch (DiskException gone) {
        lives.remove(node.name());
      }
    }
    return lives;
  }

  /** Compares what the fault declares with the processes and disks of the nodes that it hit. */
  private void verify(FaultEnvironment environment) {
    before.forEach(
        (claim, then) -> {
          Map<String, Long> now = lives(environment, claim);
          Collection<String> hit = nodes().isEmpty() ? then.keySet() : nodes();
          List<String> unchanged =
              hit.stream()
                  .filter(node -> then.containsKey(node) && then.get(node).equals(now.get(node)))
                  .sorted()
                  .toList();
          if (claim == ENDS_PROCESS && entry.traits().mayLeaveRunning()) {
            spared = unchanged;
          } else if (!hit.isEmpty() && unchanged.size() == hit.size()) {
            unshown =
                "It declares %s, and its nodes show nothing of that.".formatted(claim.label());
          }
        });
  }

  /** Records that the fault is active. */
  public void injected(Injection result) {
    injection = result;
    stage = Stage.ACTIVE;
  }

  /** Records that the fault could not be injected. */
  public void refused(Exception failure) {
    brokeSystem =
        failure instanceof NotRecoveredException
            || failure.getCause() instanceof NotRecoveredException;
    trouble = String.valueOf(failure.getMessage());
    stage = injection == null ? Stage.REFUSED : stage;
  }

  /** Tries once to heal the injected fault; returns why that failed, if it did. */
  public synchronized Optional<String> heal(FaultEnvironment environment)
      throws InterruptedException {
    if (healBegunNanos == 0) {
      healBegunNanos = environment.nanos();
    }
    stage = Stage.HEALING;
    try {
      Objects.requireNonNull(injection).heal();
      endNanos = environment.nanos();
      verify(environment);
      trouble = null;
      stage = Stage.HEALED;
    } catch (FaultException | RuntimeException failed) {
      lifted = failed instanceof NotRecoveredException;
      trouble = String.valueOf(failed.getMessage());
      stage = Stage.NOT_HEALED;
    }
    return Optional.ofNullable(trouble);
  }

  /**
   * Returns the nodes that a target such as {@code others} leaves out: those of the faults in
   * force, or else those of the fault that was injected last.
   */
  public static List<String> displacedBy(List<FaultAction> actions) {
    List<FaultAction> injected =
        actions.stream()
            .filter(action -> action.startNanos().isPresent())
            .sorted(Comparator.comparingLong(action -> action.startNanos().orElseThrow()))
            .toList();
    List<FaultAction> present = injected.stream().filter(FaultAction::active).toList();
    if (present.isEmpty() && !injected.isEmpty()) {
      present = List.of(injected.getLast());
    }
    return present.stream()
        .flatMap(action -> Objects.requireNonNull(action.injection).displaced().stream())
        .distinct()
        .toList();
  }

  /**
   * Returns since when an election is its effect; the step that arranges its preconditions may
   * cause it.
   */
  long outageNanos() {
    FaultPreconditions present = watched;
    return present == null || present.sinceNanos == 0 ? begunNanos : present.sinceNanos;
  }

  /** Returns the times of a fault that a user has ordered; null unless it was injected. */
  public @Nullable FaultSpan span() {
    return activeNanos == 0
        ? null
        : new FaultSpan(
            entry.fault() + " " + String.join(", ", nodes()),
            begunNanos,
            activeNanos,
            Objects.requireNonNullElse(endNanos, Long.MAX_VALUE));
  }

  /** Returns the id of its order. */
  String id() {
    return "f" + number;
  }

  public boolean active() {
    Injection present = injection;
    return present != null && !present.healed();
  }

  /** Returns the time of its injection, in nanoseconds since the start of the run, if any. */
  OptionalLong startNanos() {
    Injection present = injection;
    return present == null ? OptionalLong.empty() : OptionalLong.of(present.startNanos());
  }

  /** Returns when it began to act on the system, if it did, also without a complete injection. */
  OptionalLong actedNanos() {
    Injection present = injection;
    if (brokeSystem) {
      return OptionalLong.of(begunNanos);
    }
    return present == null ? OptionalLong.empty() : OptionalLong.of(present.orderedNanos());
  }

  /** Returns the nodes that it hits, or is planned to hit. */
  public List<String> nodes() {
    Injection present = injection;
    return present == null ? entry.nodes() : present.nodes();
  }

  /** Returns the messages that it made older than the retention time, by a date or a clock. */
  Optional<MessagesExpired> expiry(Duration retention) {
    Long end = endNanos;
    if (end != null && entry.traits().has(EXPIRES_LOG)) {
      return Optional.of(new MessagesExpired(end, ""));
    }
    if (end == null || !entry.traits().has(SHIFTS_CLOCK)) {
      return Optional.empty();
    }
    // A schedule may give the number as a text.
    long offset =
        (long) Double.parseDouble(entry.attributes().getOrDefault("offset_ms", 0).toString());
    long leftMillis = Math.max(0, retention.toMillis() - Math.abs(offset));
    return leftMillis < end / 1_000_000
        ? Optional.of(new MessagesExpired(end - leftMillis * 1_000_000, ""))
        : Optional.empty();
  }

  String describe() {
    List<String> nodes = nodes();
    return "%s:%s%s"
        .formatted(
            entry.fault(),
            entry.target(),
            nodes.isEmpty() ? "" : " (" + String.join(" ", nodes) + ")");
  }

  /** Returns its progress; empty before its injection begins. */
  public Optional<FaultStatus> status() {
    Stage now = stage;
    if (now == null) {
      return Optional.empty();
    }
    Long end = now == Stage.REFUSED ? (Long) begunNanos : endNanos;
    long from = startNanos().orElse(begunNanos) / 1_000_000;
    Long to = end == null ? null : (Long) (end / 1_000_000);
    return Optional.of(new FaultStatus(number, entry.fault(), nodes(), now, from, to, trouble));
  }

  FaultRecord record() {
    Injection present = injection;
    String what = trouble;
    List<Evidence> evidence = new ArrayList<>();
    if (present != null) {
      evidence.addAll(present.evidence());
      if (healBegunNanos > 0 && present.tookEffect()) {
        int earlier =
            (int) evidence.stream().filter(one -> one.timeNanos() < healBegunNanos).count();
        String nodes = String.join(" ", present.nodes());
        evidence.add(
            earlier,
            new Evidence(healBegunNanos, nodes, "the healing begins", FaultRecord.Fact.HEALING));
      }
    } else {
      evidence.add(
          new Evidence(
              begunNanos,
              String.join(" ", entry.nodes()),
              stage != null || what != null
                  ? "Not injected: " + (what == null ? "no reason is known." : what)
                  : "Not started: the run ended before the fault was due."));
    }
    if (present != null && what != null && !present.healed()) {
      evidence.add(new Evidence(healBegunNanos, String.join(" ", present.nodes()), what));
    }
    String contradicted = unshown;
    if (contradicted != null) {
      evidence.add(new Evidence(healBegunNanos, String.join(" ", nodes()), contradicted));
    }
    return new FaultRecord(
        entry.fault(),
        entry.traits(),
        entry.target(),
        nodes(),
        present == null ? entry.attributes() : present.attributes(),
        startNanos().orElse(begunNanos),
        endNanos,
        present != null && present.tookEffect() && contradicted == null,
        evidence,
        preconditions);
  }
}
