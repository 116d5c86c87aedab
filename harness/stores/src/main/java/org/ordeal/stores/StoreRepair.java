package org.ordeal.stores;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.configuration.Topology;
import org.ordeal.stores.RepairPlan.PlanStatus;
import org.ordeal.stores.StoreReport.StoreDamage;
import org.ordeal.stores.TrialOutcome.Started;
import org.ordeal.stores.TrialOutcome.Untried;

/**
 * Plans the repair of a damaged group, and tries it on an overlay. The stores are never written. It
 * keeps temporary files until it is closed. For one thread.
 */
public final class StoreRepair implements AutoCloseable {
  /** Makes a start of 5.x add to the queues what the log has behind their last entry. */
  private static final String RECHECK = "recheckReputOffsetFromCq";

  /** Damage with which a broker must not start, or does not. */
  private static final Set<DamageKind> UNSAFE =
      Set.of(
          DamageKind.BROKEN_LOG,
          DamageKind.DIVERGED_LOG,
          DamageKind.LONGER_REPLICA,
          DamageKind.DOUBLE_FILE,
          DamageKind.WRONG_FILE_SIZE,
          DamageKind.WRONG_FILE_TYPE,
          DamageKind.STRAY_FILE,
          DamageKind.EMPTY_FILE);

  /** Damage with which a broker does not start, or cannot save its state. */
  private static final Set<DamageKind> FATAL =
      Set.of(
          DamageKind.FAILED_START,
          DamageKind.WRONG_FILE_SIZE,
          DamageKind.WRONG_FILE_TYPE,
          DamageKind.STRAY_FILE,
          DamageKind.EMPTY_FILE);

  private final StoreCheck before;
  private final Consumer<String> progress;
  private final StoreTrial trial;
  private final ScratchDirectory scratch;
  private List<StoreOverlay> repaired = List.of();

  /** The stores as a plan leaves them. */
  private record Candidate(List<String> steps, List<StoreSource> stores, boolean changesFiles) {}

  /** Takes the check of a group, its trial, and a receiver of lines for whoever waits. */
  public StoreRepair(StoreCheck before, StoreTrial trial, Consumer<String> progress)
      throws IOException {
    this.before = before;
    this.trial = trial;
    this.progress = progress;
    scratch = new ScratchDirectory("ordeal-repair");
  }

  /** Returns the plan. Call it once. */
  public RepairPlan plan() throws IOException {
    for (StoreScan store : before.stores) {
      if (store.running) {
        return RepairPlan.none(
            "the broker of %s is running. Stop it, or check a copy."
                .formatted(store.source.name()));
      } else if (store.isPartial()) {
        return RepairPlan.none("only a part of %s was read.".formatted(store.source.name()));
      }
    }
    try {
      RepairPlanner planner = new RepairPlanner(before, scratch.path, progress);
      Optional<String> objection = objection(planner);
      RepairPlan plan = objection.map(RepairPlan::none).orElse(null);
      for (Candidate candidate : candidates(planner, objection.isEmpty())) {
        RepairPlan tried = tryOut(candidate, planner);
        if (tried.status() != PlanStatus.NONE) {
          repaired = candidate.changesFiles ? planner.overlays : List.of();
          return tried;
        }
        plan = plan == null ? tried : plan;
      }
      return Objects.requireNonNull(plan);
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }

  /** Returns whether the plan changes files, and not only a setting. */
  public boolean hasFiles() {
    return !repaired.isEmpty();
  }

  /**
   * Writes the new files of the plan, and a script that puts them into the stores.
   *
   * @param target an empty folder outside of the stores
   * @return the script
   */
  public Path export(Path target) throws IOException {
    return RepairScript.write(repaired, target);
  }

  /** Returns why the computed outcome forbids a plan. */
  private Optional<String> objection(RepairPlanner planner) {
    if (planner.steps.isEmpty()) {
      return Optional.of(
          "none is known that needs only the given stores. Other replicas of the group, or a backup, may have what is missing.");
    }
    for (int i = 0; i < planner.overlays.size(); i++) {
      StoreReport old = before.reports().get(i);
      StoreReport now = planner.state.reports().get(i);
      Set<DamageKind> unsafe = kinds(now);
      unsafe.retainAll(UNSAFE);
      if (planner.overlays.get(i).isChanged() && !unsafe.isEmpty()) {
        return Optional.of(
            "%s would still have %s, and its start could lose more. Give all replicas of the group, or restore a backup."
                .formatted(old.store(), labels(unsafe)));
      }
      if (now.messages() < old.messages()) {
        return Optional.of("each plan would drop messages of %s.".formatted(old.store()));
      }
    }
    return Optional.empty();
  }

  /** Returns the plans to try, in their order: new files, a setting, and both. */
  private List<Candidate> candidates(RepairPlanner planner, boolean filesHelp) {
    List<StoreSource> views = planner.overlays.stream().map(overlay -> overlay.view).toList();
    Candidate files = new Candidate(List.copyOf(planner.steps), views, true);
    List<Candidate> candidates = new ArrayList<>(filesHelp ? List.of(files) : List.of());
    StoreScan first = before.stores.getFirst();
    if (first.metadata.before5
        || Boolean.parseBoolean(first.source.properties().get(RECHECK))
        || before.stores.stream().anyMatch(store -> store.trial instanceof Untried)) {
      return candidates;
    }
    Set<DamageKind> found = EnumSet.noneOf(DamageKind.class);
    before.reports().forEach(report -> found.addAll(kinds(report)));
    boolean dledger = first.topology() == Topology.DLEDGER;
    if (found.equals(Set.of(DamageKind.HIDDEN_MESSAGE))) {
      List<StoreSource> originals = before.stores.stream().map(store -> store.source).toList();
      // With DLedger the start itself cuts the queues, and would do so again after the next crash.
      candidates.add(
          dledger ? 0 : candidates.size(), rechecking(new Candidate(List.of(), originals, false)));
    }
    if (filesHelp && dledger) {
      candidates.add(rechecking(files));
    }
    return candidates;
  }

  private static Candidate rechecking(Candidate candidate) {
    List<String> steps = new ArrayList<>(candidate.steps);
    steps.add("Set %s=true in each broker's property file.".formatted(RECHECK));
    return new Candidate(
        steps,
        candidate.stores.stream().map(store -> store.with(RECHECK, "true")).toList(),
        candidate.changesFiles);
  }

  private RepairPlan tryOut(Candidate candidate, RepairPlanner planner) throws IOException {
    if (!(before.stores.getFirst().trial instanceof Untried)) {
      progress.accept("Trying a repair.");
    }
    StoreCheck after =
        StoreCheck.of(
            candidate.stores,
            true,
            store -> {
              int i = candidate.stores.indexOf(store.source);
              StoreOverlay overlay = planner.overlays.get(i);
              boolean same = !overlay.isChanged() && store.source.equals(overlay.view);
              return same ? before.stores.get(i).trial : trial.run(store);
            },
            progress);
    String version = "RocketMQ " + before.stores.getFirst().source.version();
    Optional<String> untried = Optional.empty();
    for (int i = 0; i < after.stores.size(); i++) {
      StoreScan store = after.stores.get(i);
      boolean changed =
          planner.overlays.get(i).isChanged() || !store.source.equals(planner.overlays.get(i).view);
      Optional<StoreDamage> surprise =
          surprise(
              candidate.changesFiles ? planner.state.reports().get(i).damages() : List.of(),
              after.reports().get(i));
      if (changed && surprise.isPresent()) {
        return RepairPlan.none(
            "a plan was tried with %s, and failed. %s would have %s: %s"
                .formatted(
                    version,
                    store.source.name(),
                    surprise.get().kind().label(),
                    surprise.get().describe()));
      } else if (changed && store.trial instanceof Untried(String reason)) {
        untried = Optional.of(reason);
      }
    }
    return untried.isPresent()
        ? plan(candidate, after, PlanStatus.UNTRIED, "the effects are computed. " + untried.get())
        : plan(
            candidate,
            after,
            PlanStatus.TRIED,
            "%s started on a repaired overlay, and served each queue as stated here."
                .formatted(version));
  }

  /**
   * Returns damage that only the start has brought to light. No plan deals with undelivered timers
   * and delays, so they are no objection to one.
   */
  private static Optional<StoreDamage> surprise(List<StoreDamage> expected, StoreReport actual) {
    return actual.damages().stream()
        .filter(damage -> damage.kind() != DamageKind.UNDELIVERED_MESSAGE)
        .filter(damage -> expected.stream().noneMatch(known -> covers(known, damage)))
        .findFirst();
  }

  private static boolean covers(StoreDamage known, StoreDamage damage) {
    return known.kind() == damage.kind()
        && known.count() >= damage.count()
        && (damage.count() == 0 || known.subject().equals(damage.subject()));
  }

  private RepairPlan plan(
      Candidate candidate, StoreCheck after, PlanStatus status, String evidence) {
    List<String> effects = new ArrayList<>();
    List<String> remaining = new ArrayList<>();
    for (int i = 0; i < after.stores.size(); i++) {
      StoreReport old = before.reports().get(i);
      StoreReport now = after.reports().get(i);
      if (!old.damages().equals(now.damages())
          || candidate.steps.stream().anyMatch(step -> step.startsWith(now.store() + ": "))) {
        effects.addAll(effects(before.stores.get(i), old, after.stores.get(i), now));
      }
      if (!now.damages().isEmpty()) {
        remaining.add("%s: %s.".formatted(now.store(), labels(kinds(now))));
      }
    }
    return new RepairPlan(status, evidence, candidate.steps, effects, remaining);
  }

  private static List<String> effects(
      StoreScan oldScan, StoreReport old, StoreScan nowScan, StoreReport now) {
    Map<String, List<Backlog>> was = old.byConsumer();
    Map<String, List<Backlog>> is = now.byConsumer();
    Set<String> consumers = new LinkedHashSet<>(was.keySet());
    consumers.addAll(is.keySet());
    List<String> effects = new ArrayList<>();
    for (String consumer : consumers) {
      List<Backlog> queues = is.getOrDefault(consumer, List.of());
      String from = was.containsKey(consumer) ? Backlog.describe(was.get(consumer)) : "no progress";
      String to = Backlog.describe(queues);
      // The wheel keeps the timers that it has taken from its queue, so they are not passed.
      long passed =
          Backlog.sum(
              queues.stream().filter(one -> !one.queue().startsWith(TimerScan.TOPIC)).toList(),
              one -> passed(oldScan, one) - passed(nowScan, one));
      if (!from.equals(to) || passed > 0) {
        String rewind =
            passed > 0
                ? " Its offset is beyond %s: if it skipped them, set it back to get them."
                    .formatted(Plurals.counted(passed, "restored message"))
                : "";
        effects.add(
            "%s: %s: %s (before: %s).%s".formatted(now.store(), consumer, to, from, rewind));
      }
    }
    effects.add(
        "%s: its queues serve %s (before: %s). Each %sconsumer goes on at its offset."
            .formatted(
                now.store(),
                Plurals.counted(served(nowScan), "message"),
                servedBefore(oldScan, kinds(old)),
                effects.isEmpty() ? "" : "other "));
    return effects;
  }

  private static String servedBefore(StoreScan store, Set<DamageKind> damage) {
    boolean refused =
        store.metadata.configs.values().stream()
            .anyMatch(file -> file.state() == ConfigFile.ConfigState.REFUSED);
    if (refused || !Collections.disjoint(damage, FATAL)) {
      return "the broker could not run";
    }
    boolean certain = store.trial instanceof Started || Collections.disjoint(damage, UNSAFE);
    return served(store) + (certain ? "" : ", or fewer after a start");
  }

  private static long served(StoreScan store) {
    return store.queues.values().stream().mapToLong(queue -> served(store, queue)).sum();
  }

  private static long served(StoreScan store, QueueScan queue) {
    return queue.checked
        ? Math.max(0, queue.nextOffset - queue.firstOffset - store.found.blockedFrom(queue.name, 0))
        : 0;
  }

  /** Counts the damaged messages before a consumer's offset. */
  private static long passed(StoreScan store, Backlog one) {
    return store.found.blockedFrom(one.queue(), 0)
        - store.found.blockedFrom(one.queue(), one.offset());
  }

  private static Set<DamageKind> kinds(StoreReport report) {
    return report.damages().stream()
        .map(StoreDamage::kind)
        .collect(toCollection(() -> EnumSet.noneOf(DamageKind.class)));
  }

  private static String labels(Set<DamageKind> kinds) {
    return kinds.stream().map(DamageKind::label).collect(joining(", "));
  }

  @Override
  public void close() {
    scratch.close();
  }
}
