package org.ordeal.stores;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.FileTree;
import org.ordeal.stores.ApacheLoader.LoadedStore;
import org.ordeal.stores.RepairPlan.PlanStatus;
import org.ordeal.stores.StoreReport.StoreDamage;

/**
 * Plans the repair of a damaged group, and tries it on a copy. The stores are never written. It
 * keeps temporary files until it is closed. For one thread.
 */
public final class StoreRepair implements AutoCloseable {
  /** The size of the largest group that is copied for a trial, with the unused ends of files. */
  private static final long MAX_COPY_BYTES = 16L << 30;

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
          DamageKind.WRONG_FILE_SIZE,
          DamageKind.WRONG_FILE_TYPE,
          DamageKind.STRAY_FILE,
          DamageKind.EMPTY_FILE);

  private final StoreCheck before;
  private final Consumer<String> progress;
  private final Path directory;
  private final Thread cleaner;
  private List<StoreOverlay> repaired = List.of();

  /** Takes the check of a group, and a receiver of lines for whoever waits. */
  public StoreRepair(StoreCheck before, Consumer<String> progress) throws IOException {
    this.before = before;
    this.progress = progress;
    Path temporary = Files.createTempDirectory("ordeal-repair");
    directory = temporary;
    cleaner = new Thread(() -> FileTree.discard(temporary));
    Runtime.getRuntime().addShutdownHook(cleaner);
  }

  /**
   * Returns the plan. Call it once.
   *
   * @param release gives the jars of the stores' release, or throws an {@link
   *     EnvironmentException}; null if the release is not known
   */
  public RepairPlan plan(@Nullable Supplier<List<Path>> release)
      throws IOException, InterruptedException {
    for (StoreScan store : before.stores) {
      if (store.running) {
        return RepairPlan.none(
            "the broker of %s is running. Stop it, or check a copy."
                .formatted(store.source.name()));
      } else if (store.found.unread.stream().anyMatch(DamageTally::isEssential)) {
        return RepairPlan.none("only a part of %s was read.".formatted(store.source.name()));
      }
    }
    try {
      RepairPlanner planner = new RepairPlanner(before, directory, progress);
      Optional<String> objection = objection(planner);
      RepairPlan plan =
          objection.isPresent() ? RepairPlan.none(objection.get()) : tryOut(planner, release);
      repaired = plan.status() == PlanStatus.NONE ? List.of() : planner.overlays;
      return plan;
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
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

  private RepairPlan tryOut(RepairPlanner planner, @Nullable Supplier<List<Path>> release)
      throws IOException, InterruptedException {
    if (release == null) {
      return plan(
          planner,
          PlanStatus.UNTRIED,
          "the effects are computed. Add --system VERSION to try it on a copy.");
    }
    long bytes = 0;
    for (StoreOverlay overlay : planner.overlays) {
      bytes += overlay.bytes();
    }
    if (bytes > Math.min(MAX_COPY_BYTES, Files.getFileStore(directory).getUsableSpace() / 2)) {
      return plan(
          planner,
          PlanStatus.UNTRIED,
          "the stores are too large to copy (%d MiB), so the effects are computed."
              .formatted(bytes >> 20));
    }
    List<StoreSource> after = new ArrayList<>();
    List<LoadedStore> loaded;
    String version = "RocketMQ " + before.stores.getFirst().source.version();
    List<StoreScan> changed = new ArrayList<>();
    try {
      ApacheLoader loader = new ApacheLoader(release.get(), directory.resolve("loader"));
      progress.accept("Trying a repair on a copy, with %s.".formatted(version));
      for (int i = 0; i < planner.overlays.size(); i++) {
        StoreOverlay overlay = planner.overlays.get(i);
        after.add(
            overlay.isChanged() ? overlay.copyTo(directory.resolve("copy" + i)) : overlay.view);
        if (overlay.isChanged()) {
          changed.add(planner.state.stores.get(i));
          loader.add(after.getLast(), changed.getLast().inventory.sizes);
        }
      }
      loaded = loader.run();
    } catch (EnvironmentException absent) {
      return plan(planner, PlanStatus.UNTRIED, "the effects are computed. " + absent.getMessage());
    }
    Optional<String> failure = Optional.empty();
    for (int i = 0; i < changed.size() && failure.isEmpty(); i++) {
      failure = shortfall(changed.get(i), loaded.get(i));
    }
    if (failure.isEmpty()) {
      failure = newDamage(planner.state, StoreCheck.of(after, before.masterFirst, progress));
    }
    return failure.isPresent()
        ? RepairPlan.none(
            "a plan was tried on a copy with %s, and failed: %s.".formatted(version, failure.get()))
        : plan(
            planner,
            PlanStatus.TRIED,
            "%s loaded a repaired copy, and served each queue as stated here.".formatted(version));
  }

  /** Returns the first way in which the broker has served less than the check promised. */
  private static Optional<String> shortfall(StoreScan promised, LoadedStore loaded) {
    String name = promised.source.name();
    if (!loaded.refusal().isEmpty()) {
      return Optional.of("it does not load %s (%s)".formatted(name, loaded.refusal()));
    }
    for (QueueScan queue : promised.queues.values()) {
      // A member of DLedger dispatches its newest entries only after an election.
      long end = promised.log.header > 0 ? Math.min(queue.end, queue.nextOffset) : queue.nextOffset;
      long messages = served(promised, queue) - (queue.nextOffset - end);
      var served = loaded.queues().getOrDefault(queue.name, new ApacheLoader.ServedQueue(0, 0));
      if (queue.checked && (served.messages() < messages || served.end() < end)) {
        return Optional.of(
            "%s serves %d messages of %s up to offset %d, not %d up to %d"
                .formatted(name, served.messages(), queue.name, served.end(), messages, end));
      }
    }
    return promised.metadata.progress.stream()
        .filter(
            one ->
                one.isGroup()
                    && loaded.offsets().getOrDefault(one.group() + "@" + one.queueName(), -1L)
                        != one.offset())
        .findFirst()
        .map(
            one ->
                "%s has another offset for %s in %s"
                    .formatted(name, one.consumer(), one.queueName()));
  }

  private static Optional<String> newDamage(StoreCheck expected, StoreCheck actual) {
    for (int i = 0; i < expected.stores.size(); i++) {
      Set<DamageKind> added = kinds(actual.reports().get(i));
      added.removeAll(kinds(expected.reports().get(i)));
      if (!added.isEmpty()) {
        return Optional.of(
            "after the start, %s has %s".formatted(actual.reports().get(i).store(), labels(added)));
      }
    }
    return Optional.empty();
  }

  private RepairPlan plan(RepairPlanner planner, PlanStatus status, String evidence) {
    List<String> effects = new ArrayList<>();
    List<String> remaining = new ArrayList<>();
    for (int i = 0; i < planner.overlays.size(); i++) {
      StoreReport now = planner.state.reports().get(i);
      if (planner.overlays.get(i).isChanged()) {
        effects.addAll(
            effects(
                before.stores.get(i), before.reports().get(i), planner.state.stores.get(i), now));
      }
      if (!now.damages().isEmpty()) {
        remaining.add("%s: %s.".formatted(now.store(), labels(kinds(now))));
      }
    }
    return new RepairPlan(status, evidence, List.copyOf(planner.steps), effects, remaining);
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
    boolean certain = Collections.disjoint(damage, UNSAFE);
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
    FileTree.discard(directory);
    try {
      Runtime.getRuntime().removeShutdownHook(cleaner);
    } catch (IllegalStateException endingAnyway) {
      // The hook runs, and finds nothing left.
    }
  }
}
