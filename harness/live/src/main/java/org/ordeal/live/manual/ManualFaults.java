package org.ordeal.live.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.Order;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.history.FaultTarget;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.nemesis.FaultStatus;
import org.ordeal.runner.nemesis.FaultStatus.Stage;
import org.ordeal.runner.plan.FaultCatalogue;

/** Faults that people inject into a cluster for manual tests, and heal. Thread-safe. */
final class ManualFaults {

  private static final int MOST_REMEMBERED = 100;

  private final RunningCluster cluster;
  private final FaultCatalogue catalogue;
  private final Random random = new Random();
  private final AtomicInteger next = new AtomicInteger();
  private final List<Entry> entries = new CopyOnWriteArrayList<>();

  ManualFaults(RunningCluster cluster, FaultCatalogue catalogue) {
    this.cluster = cluster;
    this.catalogue = catalogue;
  }

  /** One fault and what became of it. */
  private static final class Entry {
    private final int number;
    private final String fault;
    private final String target;
    private final List<String> planned;
    private final long orderedNanos;
    private volatile @Nullable Injection injection;
    private volatile boolean healing;
    private volatile @Nullable Long endNanos;
    private volatile @Nullable String trouble;

    Entry(int number, String fault, String target, List<String> planned, long orderedNanos) {
      this.number = number;
      this.fault = fault;
      this.target = target;
      this.planned = planned;
      this.orderedNanos = orderedNanos;
    }

    FaultStatus status() {
      Injection present = injection;
      Stage stage;
      if (present == null) {
        stage = trouble == null ? Stage.BEGINNING : Stage.REFUSED;
      } else if (present.healed()) {
        stage = Stage.HEALED;
      } else {
        stage = healing ? Stage.HEALING : Stage.IN_FORCE;
      }
      return new FaultStatus(
          number,
          fault,
          target,
          present == null ? planned : present.nodes(),
          stage,
          present == null ? orderedNanos : present.startNanos(),
          endNanos,
          trouble);
    }
  }

  /** Progress of every fault that is remembered, oldest first. */
  List<FaultStatus> progress() {
    return entries.stream().map(Entry::status).toList();
  }

  /**
   * Injects a fault and returns once it is in force.
   *
   * @param name of the fault
   * @param words a target or names of nodes, and settings such as {@code latency_ms=500}; without a
   *     target or a node, the fault's first target
   * @return a sentence that names the nodes
   * @throws UsageException where there is no such fault, target, node or setting
   * @throws EnvironmentException where it could not be injected
   */
  String inject(String name, List<String> words) throws InterruptedException {
    Fault fault = catalogue.named(name);
    List<String> nodes = new ArrayList<>();
    Map<String, Object> settings = new TreeMap<>();
    FaultTarget target = target(fault, words, nodes, settings);
    check(fault, nodes.isEmpty() ? target : null, settings);
    int number = next.getAndIncrement();
    Entry entry = new Entry(number, name, String.join(" ", nodes), nodes, cluster.nanos());
    if (nodes.isEmpty()) {
      entry = new Entry(number, name, target.toString(), nodes, cluster.nanos());
    }
    List<String> others = hitByOthers();
    remember(entry);
    try {
      Injection injection =
          fault.inject(
              cluster, new Order("m" + number, target, nodes, settings, random.nextLong(), others));
      entry.injection = injection;
      if (fault.momentary()) {
        heal(entry);
        return "%s of %s is done.".formatted(name, String.join(", ", injection.nodes()));
      }
      return "%s of %s is in force%s. 'ordeal cluster heal' ends it."
          .formatted(
              name,
              String.join(", ", injection.nodes()),
              injection.took() ? "" : ", but nothing shows it yet");
    } catch (FaultException | RuntimeException failed) {
      entry.trouble = String.valueOf(failed.getMessage());
      entry.endNanos = cluster.nanos();
      if (failed instanceof IllegalArgumentException) {
        throw new UsageException(String.valueOf(failed.getMessage()), failed);
      }
      throw new EnvironmentException(
          "%s was not injected: %s".formatted(name, failed.getMessage()), failed);
    }
  }

  private FaultTarget target(
      Fault fault, List<String> words, List<String> nodes, Map<String, Object> settings) {
    FaultTarget target = fault.targets().getFirst();
    Set<String> names =
        new java.util.TreeSet<>(
            Selection.members(cluster).stream().map(PlannedNode::name).toList());
    List<String> targets = fault.targets().stream().map(FaultTarget::toString).toList();
    boolean aimed = false;
    for (String word : words) {
      int equals = word.indexOf('=');
      if (equals > 0) {
        settings.put(word.substring(0, equals), word.substring(equals + 1));
      } else if (names.contains(word)) {
        nodes.add(word);
      } else if (targets.contains(word) && !aimed) {
        target = fault.targets().get(targets.indexOf(word));
        aimed = true;
      } else {
        List<String> known = new ArrayList<>(targets);
        known.addAll(names);
        throw UsageException.unknownName("target of " + fault.name(), word, known);
      }
    }
    return target;
  }

  private void check(Fault fault, @Nullable FaultTarget target, Map<String, Object> settings) {
    refusal(fault)
        .ifPresent(
            sentence -> {
              throw new ImpossibleException(sentence);
            });
    Optional<String> refused =
        target == null ? Optional.empty() : fault.refusal(Selection.members(cluster), target);
    if (refused.isPresent()) {
      throw new ImpossibleException(refused.get());
    }
    try {
      fault.complete(settings);
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Returns why this cluster cannot have a fault at all, as a sentence; empty where it can. */
  Optional<String> refusal(Fault fault) {
    for (FaultRequirement need : fault.needs()) {
      if (!cluster.offers().contains(need)) {
        return Optional.of(
            "The fault %s needs %s, which this cluster does not have."
                .formatted(
                    fault.name(),
                    switch (need) {
                      case PROCESS -> "nodes that can be killed";
                      case NETWORK -> "proxies on its links";
                      case DISK -> "fault disks";
                      case DISK_LINK -> "proxies between fault disks and their storage";
                      case CLOCK -> "a clock for every node";
                      case COMMANDS -> "broker groups that take commands";
                      case UPGRADE -> "a version to change to";
                    }));
      }
    }
    return Optional.empty();
  }

  private List<String> hitByOthers() {
    List<FaultStatus> all = progress();
    List<FaultStatus> present = all.stream().filter(FaultStatus::active).toList();
    if (present.isEmpty() && !all.isEmpty()) {
      present = List.of(all.getLast());
    }
    return present.stream().flatMap(status -> status.nodes().stream()).distinct().toList();
  }

  private void remember(Entry entry) {
    entries.add(entry);
    if (entries.size() > MOST_REMEMBERED) {
      entries.stream().filter(old -> !old.status().active()).findFirst().ifPresent(entries::remove);
    }
  }

  /**
   * Heals faults, the last first, and waits until the nodes are back.
   *
   * @param number which one; null for all
   * @return a sentence with their names
   * @throws EnvironmentException where one could not be healed; the others are
   */
  String heal(@Nullable Integer number) throws InterruptedException {
    List<String> healed = new ArrayList<>();
    List<String> troubles = new ArrayList<>();
    for (Entry entry : entries.reversed()) {
      if (entry.injection == null
          || !entry.status().active()
          || (number != null && entry.number != number)) {
        continue;
      }
      try {
        heal(entry);
        healed.add(entry.fault + " of " + String.join(", ", entry.status().nodes()));
      } catch (FaultException | RuntimeException failed) {
        entry.trouble = String.valueOf(failed.getMessage());
        troubles.add(entry.fault + " could not be healed: " + failed.getMessage());
      }
    }
    if (!troubles.isEmpty()) {
      throw new EnvironmentException(String.join(" ", troubles));
    }
    return healed.isEmpty()
        ? "No fault is in force."
        : "Healed: " + String.join("; ", healed) + ".";
  }

  private void heal(Entry entry) throws FaultException, InterruptedException {
    Injection injection = entry.injection;
    if (injection == null) {
      return;
    }
    synchronized (injection) {
      if (injection.healed()) {
        return;
      }
      entry.healing = true;
      injection.heal();
      entry.endNanos = cluster.nanos();
      entry.trouble = null;
    }
  }
}
