package org.ordeal.live.audit;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.Fault;
import org.ordeal.faults.NodeClaims;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.Schedule;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.live.audit.Injector.ActiveFault;
import org.ordeal.live.audit.Injector.HitLog;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.nemesis.FaultStatus;
import org.ordeal.runner.nemesis.Nemesis;
import org.ordeal.runner.nemesis.NemesisJournal;
import org.ordeal.runner.nemesis.RunEvents;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.FaultRound;

/**
 * The faults that an audit injects itself, with their evidence. The {@link Nemesis} executes each
 * as a round. None begins before its time in the timetable, or before the cluster is healthy. Used
 * by the audit's thread.
 */
final class PlatformFaults implements AutoCloseable {

  private final Injector injector;
  private final List<Schedule.Entry> faults;
  private final RunClock clock;
  private final Consumer<String> log;
  private final List<Injected> hits = new CopyOnWriteArrayList<>();
  private final Nemesis nemesis;
  private volatile int begun;
  private volatile @Nullable ClusterSnapshot lastHealthy;
  private volatile @Nullable Thread thread;

  PlatformFaults(Injector injector, Duration load, RunClock clock, Consumer<String> log) {
    Schedule schedule = injector.timetable(load).schedule();
    this.injector = injector;
    this.faults = schedule.faults();
    this.clock = clock;
    this.log = log;
    this.nemesis =
        new Nemesis(
            new PlatformStep.RemoteCluster(clock, Set.of(), List.of(), new NodeClaims()),
            new FaultCatalogue(
                faults.stream()
                    .<Fault>map(step -> new PlatformStep(step.fault(), this::inject))
                    .toList()),
            schedule,
            new NemesisJournal(clock::nanos),
            new RunEvents(clock),
            log);
  }

  static List<Injector.Member> members(ClusterSnapshot look) {
    return look.brokers().stream()
        .map(one -> new Injector.Member(one.name(), one.address(), one.leads()))
        .toList();
  }

  /** Returns whether a fault is active. */
  boolean injecting() {
    return nemesis.busy();
  }

  /** Returns whether a fault is active or still to come. None follows one that has failed. */
  boolean unfinished() {
    return injecting() || (begun < faults.size() && at(Stage.HEALED).size() == begun);
  }

  private List<FaultStatus> at(Stage stage) {
    return nemesis.progress().stream().filter(fault -> fault.stage() == stage).toList();
  }

  /** Begins the next fault if it is due. The cluster must be healthy. */
  void advance(ClusterSnapshot healthy, Duration elapsed) {
    if (!injecting() && unfinished() && elapsed.toMillis() >= faults.get(begun).atMillis()) {
      int next = begun;
      begun = next + 1;
      lastHealthy = healthy;
      nemesis.startRound(next, new FaultRound(List.of(faults.get(next))));
    }
  }

  private void inject() throws InterruptedException {
    thread = Thread.currentThread();
    ClusterSnapshot before = Objects.requireNonNull(lastHealthy, "the audit has ended");
    injector.inject(faults.get(begun - 1), members(before), log(before));
  }

  private HitLog log(ClusterSnapshot before) {
    return (name, traits, target, nodes) -> {
      long now = clock.nanos();
      FaultRecord start =
          new FaultRecord(name, traits, target, nodes, Map.of(), now, null, false, List.of());
      hits.add(new Injected(before, start));
      return hits.getLast();
    };
  }

  private static String describe(Schedule.Entry step) {
    return new FaultRequest(step.fault(), step.target()).toString();
  }

  /** Returns a sentence for each reason why the audit is not the one that was asked for. */
  List<String> shortcomings() {
    List<String> messages = new ArrayList<>();
    for (FaultStatus failed : at(Stage.REFUSED)) {
      messages.add(
          "The fault %s failed: %s"
              .formatted(describe(faults.get(failed.number())), failed.trouble()));
    }
    // A fault that hangs before it hits a node has left no record.
    int done = at(Stage.HEALED).size() + messages.size();
    List<String> rest = faults.stream().skip(done).map(PlatformFaults::describe).toList();
    if (!rest.isEmpty()) {
      messages.add("The audit ended before %s could be injected and healed.".formatted(rest));
    }
    return messages;
  }

  /**
   * Returns the injected faults with what was observed of them as evidence, and the disturbances
   * that they do not explain, in order of their beginning.
   */
  List<ObservedFault> with(List<ObservedFault> observed) {
    List<ObservedFault> injected = hits.stream().flatMap(hit -> hit.parts().stream()).toList();
    List<ObservedFault> all = new ArrayList<>();
    for (ObservedFault fault : injected) {
      long next =
          injected.stream()
              .filter(other -> other.group().equals(fault.group()))
              .mapToLong(other -> other.record().startNanos())
              .filter(start -> start >= end(fault))
              .min()
              .orElse(Long.MAX_VALUE);
      all.add(confirmed(fault, observed.stream().filter(o -> overlap(fault, o)).toList(), next));
    }
    observed.stream().filter(seen -> !explained(seen, injected)).forEach(all::add);
    all.sort(Comparator.comparingLong(fault -> fault.record().startNanos()));
    return all;
  }

  /** Returns whether injected faults explain a disturbance, and every restart that it has. */
  private static boolean explained(ObservedFault seen, List<ObservedFault> injected) {
    List<FaultRecord> causes =
        injected.stream().filter(one -> overlap(one, seen)).map(ObservedFault::record).toList();
    return !causes.isEmpty()
        && causes.stream()
            .filter(cause -> cause.traits().has(ENDS_PROCESS))
            .flatMap(cause -> cause.nodes().stream())
            .toList()
            .containsAll(Disturbances.restarted(seen.record()));
  }

  /**
   * Adds the audit's observations to a fault. It lasts until its group is healthy or the next
   * begins. The end of a broker's process counts only if the audit has seen the new process.
   */
  private static ObservedFault confirmed(ObservedFault fault, List<ObservedFault> seen, long next) {
    FaultRecord told = fault.record();
    long healthy = seen.stream().mapToLong(PlatformFaults::end).max().orElse(0);
    long end = Math.max(end(fault), Math.min(healthy, next));
    List<Evidence> evidence = new ArrayList<>(told.evidence());
    seen.stream()
        .flatMap(one -> one.record().evidence().stream())
        .filter(one -> told.nodes().contains(one.node()))
        .forEach(evidence::add);
    evidence.sort(Comparator.comparingLong(Evidence::timeNanos));
    // A successor may have another name, but not that of another member.
    List<String> restarted =
        seen.stream()
            .flatMap(one -> Disturbances.restarted(one.record()).stream())
            .filter(
                node ->
                    told.nodes().contains(node)
                        || fault.before().brokers().stream().noneMatch(b -> b.name().equals(node)))
            .toList();
    boolean shown =
        !told.traits().has(ENDS_PROCESS)
            || fault.group().equals(Disturbances.NAMESERVERS)
            || restarted.size() >= told.nodes().size();
    return fault.ended(
        told.nodes(), end == Long.MAX_VALUE ? null : end, told.tookEffect() && shown, evidence);
  }

  private static boolean overlap(ObservedFault one, ObservedFault other) {
    return one.group().equals(other.group())
        && one.record().startNanos() <= end(other)
        && other.record().startNanos() <= end(one);
  }

  private static long end(ObservedFault fault) {
    return fault.record().lastNanos();
  }

  /** Stops waiting for the fault that is active; the platform ends it by itself. */
  @Override
  public void close() {
    nemesis.stop();
    lastHealthy = null;
    Thread running = thread;
    if (injecting() && running != null) {
      running.interrupt();
    }
  }

  private final class Injected implements ActiveFault {
    private final ClusterSnapshot before;

    /** The fault at its beginning. */
    private final FaultRecord start;

    private final List<Evidence> evidence = new CopyOnWriteArrayList<>();
    private volatile @Nullable Long endNanos;

    Injected(ClusterSnapshot before, FaultRecord start) {
      this.before = before;
      this.start = start;
    }

    @Override
    public void saw(String node, String observation) {
      evidence.add(new Evidence(clock.nanos(), node, observation));
      log.accept(node + " " + observation);
    }

    @Override
    public void end() {
      endNanos = clock.nanos();
    }

    /** Returns one fault for each group that was hit. */
    List<ObservedFault> parts() {
      Long end = endNanos;
      List<ObservedFault> parts = new ArrayList<>();
      for (String group : start.nodes().stream().map(this::groupOf).distinct().sorted().toList()) {
        List<String> hit =
            start.nodes().stream().filter(node -> groupOf(node).equals(group)).toList();
        List<Evidence> seen = evidence.stream().filter(one -> hit.contains(one.node())).toList();
        parts.add(new ObservedFault(group, before, start).ended(hit, end, end != null, seen));
      }
      return parts;
    }

    private String groupOf(String node) {
      return before.brokers().stream()
          .filter(broker -> broker.name().equals(node))
          .map(Broker::group)
          .findAny()
          .orElse(Disturbances.NAMESERVERS);
    }
  }
}
