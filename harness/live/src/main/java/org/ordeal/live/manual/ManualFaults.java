package org.ordeal.live.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.Order;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.faults.storage.Crash;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.nemesis.FaultAction;
import org.ordeal.runner.nemesis.FaultStatus;
import org.ordeal.runner.plan.FaultCatalogue;

/** Faults that users inject into a cluster for manual tests, and heal. Thread-safe. */
final class ManualFaults {

  private static final int MOST_REMEMBERED = 100;

  private final RunningCluster cluster;
  private final FaultCatalogue catalogue;
  private final Random random = new Random();
  private final AtomicInteger next = new AtomicInteger();
  private final List<FaultAction> actions = new CopyOnWriteArrayList<>();

  ManualFaults(RunningCluster cluster, FaultCatalogue catalogue) {
    this.cluster = cluster;
    this.catalogue = catalogue;
  }

  /** Returns the progress of every fault that is remembered, oldest first. */
  List<FaultStatus> progress() {
    return actions.stream().flatMap(action -> action.status().stream()).toList();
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
    long seed = random.nextLong();
    FaultAction action =
        new FaultAction(number, new Schedule.Entry(0, 0, name, target, nodes, settings), seed);
    List<String> others = FaultAction.displacedBy(actions);
    action.begin(cluster.nanos());
    remember(action);
    try {
      Injection injection =
          fault.inject(cluster, new Order("m" + number, target, nodes, settings, seed, others));
      action.injected(injection);
      // Other faults may show later, when traffic comes.
      if (fault.momentary() || (injection instanceof Crash && !injection.took())) {
        Optional<String> failure = action.heal(cluster);
        if (failure.isPresent() || !injection.took()) {
          throw new FaultException(failure.orElse("nothing shows that it acted."));
        }
        return "%s of %s is done.".formatted(name, String.join(", ", injection.nodes()));
      }
      return "%s of %s is in force%s. 'ordeal cluster heal' ends it."
          .formatted(
              name,
              String.join(", ", injection.nodes()),
              injection.took() ? "" : ", but nothing shows it yet");
    } catch (FaultException | RuntimeException failed) {
      action.refused(failed);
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
        new TreeSet<>(Selection.members(cluster).stream().map(PlannedNode::name).toList());
    List<String> targets = fault.targets().stream().map(FaultTarget::toString).toList();
    boolean aimed = false;
    for (String word : words) {
      int equals = word.indexOf('=');
      Optional<FaultTarget> named = FaultTarget.named(word).filter(fault.targets()::contains);
      if (equals > 0) {
        settings.put(word.substring(0, equals), word.substring(equals + 1));
      } else if (names.contains(word)) {
        nodes.add(word);
      } else if (named.isPresent() && !aimed) {
        target = named.get();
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
    Optional<String> refused =
        refusal(fault, settings)
            .or(
                () ->
                    target == null
                        ? Optional.empty()
                        : fault.refusal(Selection.members(cluster), target));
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
  Optional<String> refusal(Fault fault, Map<String, Object> settings) {
    return fault.needs(settings).stream()
        .filter(need -> !cluster.offers().contains(need))
        .findFirst()
        .map(
            need ->
                "The fault %s needs %s, which this cluster does not have."
                    .formatted(fault.name(), need.words()));
  }

  private void remember(FaultAction action) {
    actions.add(action);
    if (actions.size() > MOST_REMEMBERED) {
      actions.stream()
          .filter(old -> old.status().orElseThrow().stage().over())
          .findFirst()
          .ifPresent(actions::remove);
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
    for (FaultAction action : actions.reversed()) {
      if (action.inForce() && (number == null || action.number == number)) {
        String name = action.entry.fault();
        action
            .heal(cluster)
            .ifPresentOrElse(
                failure -> troubles.add(name + " could not be healed: " + failure),
                () -> healed.add(name + " of " + String.join(", ", action.nodes())));
      }
    }
    if (!troubles.isEmpty()) {
      throw new EnvironmentException(String.join(" ", troubles));
    }
    return healed.isEmpty()
        ? "No fault is in force."
        : "Healed: " + String.join("; ", healed) + ".";
  }
}
