package org.ordeal.live.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.Selection;
import org.ordeal.faults.storage.NodeCrash;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultRequest.AimedRequest;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.runner.nemesis.FaultAction;
import org.ordeal.runner.nemesis.FaultStatus;
import org.ordeal.runner.plan.CompoundFault;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.FaultValidator;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.verdict.guarantee.Guarantees;
import org.ordeal.verdict.program.ProgramCheck.FaultSpan;

/** Faults that users inject into a cluster for manual tests, and heal. Thread-safe. */
final class ManualFaults {

  private static final int MAX_REMEMBERED = 100;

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
   * Returns the faults since a time; those that overlap are one, since a client may wait in the
   * first.
   */
  List<FaultSpan> spans(long sinceNanos) {
    List<FaultSpan> spans = new ArrayList<>();
    for (FaultAction action : actions) {
      FaultSpan next = action.span();
      if (next != null && next.fromNanos() >= sinceNanos) {
        FaultSpan last =
            !spans.isEmpty() && spans.getLast().toNanos() > next.fromNanos()
                ? spans.removeLast()
                : next;
        spans.add(
            new FaultSpan(
                next.name(),
                last.fromNanos(),
                next.activeNanos(),
                Math.max(last.toNanos(), next.toNanos())));
      }
    }
    return spans;
  }

  /** Names the faults so far, and says what the settings guarantee under them. */
  String guarantee() {
    List<Schedule.Entry> entries = new ArrayList<>();
    for (FaultAction action : actions) {
      FaultSpan span = action.span();
      if (span != null) {
        long millis = (Math.min(span.toNanos(), cluster.nanos()) - span.fromNanos()) / 1_000_000;
        entries.add(
            action
                .entry
                .at(span.fromNanos() / 1_000_000)
                .lasting(millis)
                .declaring(
                    catalogue.named(action.entry.fault()).traits(action.entry.attributes())));
      }
    }
    ClusterSpec spec = cluster.spec();
    Configuration settings =
        new Configuration(spec.topology(), spec.flush(), RunPlan.settings(spec));
    return "Faults so far: %s. %s"
        .formatted(
            entries.stream().map(Schedule.Entry::fault).toList(),
            Guarantees.documented(settings, new Schedule(0, 0, entries), RunPlan.groups(spec))
                .message());
  }

  /**
   * Injects a fault and returns once it is active.
   *
   * @param text as {@link FaultRequest#parse(String, List)} reads it; without a target or a node,
   *     it hits the fault's first target
   * @return a sentence that names the nodes
   * @throws UsageException where there is no such fault, target, node or setting
   * @throws EnvironmentException where it could not be injected
   */
  String inject(String text) throws InterruptedException {
    List<String> known = cluster.nodes().stream().map(ClusterNode::name).toList();
    AimedRequest aimed = FaultRequest.parse(text, known);
    String name = aimed.request().fault();
    Optional<CompoundFault> compound = CompoundFault.of(aimed.request());
    if (compound.isPresent()) {
      return inject(onlyStep(compound.get(), aimed.nodes()));
    }
    Fault fault = catalogue.named(name);
    List<String> nodes = aimed.nodes();
    Map<String, Object> settings = aimed.request().attributes();
    FaultTarget target = aimed.request().targetAmong(fault.targets());
    Optional<String> refusal = refusal(fault, settings);
    if (refusal.isPresent()) {
      throw new ImpossibleException(refusal.get());
    }
    new FaultValidator(catalogue, Selection.members(cluster), cluster.offers())
        .validate(new FaultRequest(name, nodes.isEmpty() ? target : null, settings));
    int number = next.getAndIncrement();
    long seed = random.nextLong();
    FaultAction action =
        new FaultAction(number, new Schedule.Entry(0, 0, name, target, nodes, settings), seed);
    List<String> others = FaultAction.displacedBy(actions);
    action.begin(cluster.nanos());
    remember(action);
    try {
      Injection injection =
          fault.inject(
              cluster,
              new InjectionRequest("m" + number, target, nodes, settings, seed, others, 0));
      action.injected(injection);
      action.activeNanos = cluster.nanos();
      // Other faults may show later, when traffic comes.
      if (fault.momentary() || (injection instanceof NodeCrash && !injection.tookEffect())) {
        Optional<String> failure = action.heal(cluster);
        if (failure.isPresent() || !injection.tookEffect()) {
          throw new FaultException(failure.orElse("nothing shows that it acted."));
        }
        return "%s of %s is done.".formatted(name, String.join(", ", injection.nodes()));
      }
      return "%s of %s is active%s. 'ordeal cluster heal' ends it."
          .formatted(
              name,
              String.join(", ", injection.nodes()),
              injection.tookEffect() ? "" : ", but nothing shows it yet");
    } catch (FaultException | RuntimeException failed) {
      action.refused(failed);
      if (failed instanceof IllegalArgumentException) {
        throw new UsageException(String.valueOf(failed.getMessage()), failed);
      }
      throw new EnvironmentException(
          "%s was not injected: %s".formatted(name, failed.getMessage()), failed);
    }
  }

  /** Returns the fault of a compound fault that needs none of the clients of a run. */
  private String onlyStep(CompoundFault compound, List<String> nodes) {
    List<ScriptStep> steps =
        compound.steps(
            Selection.groups(Selection.members(cluster)).values().stream()
                .anyMatch(group -> group.size() > 1));
    if (!nodes.isEmpty()) {
      throw new UsageException("The fault %s chooses its own nodes.".formatted(compound.label()));
    }
    if (compound.hitsProgram() || steps.size() > 1 || !steps.getFirst().preconditions().isEmpty()) {
      throw new ImpossibleException(
          "The fault %s needs the clients of 'ordeal run' or 'ordeal test'. Here you can inject its steps: %s."
              .formatted(
                  compound.label(),
                  String.join(", ", steps.stream().map(ScriptStep::fault).toList())));
    }
    return steps.getFirst().fault();
  }

  /** Returns why this cluster cannot have a fault at all, as a sentence; empty where it can. */
  Optional<String> refusal(Fault fault, Map<String, Object> settings) {
    return fault.needs(settings).stream()
        .filter(need -> !cluster.offers().contains(need))
        .findFirst()
        .map(
            need ->
                "The fault %s needs %s, which this cluster does not have."
                    .formatted(fault.name(), need.describe()));
  }

  private void remember(FaultAction action) {
    actions.add(action);
    if (actions.size() > MAX_REMEMBERED) {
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
      if (action.active() && (number == null || action.number == number)) {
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
    return healed.isEmpty() ? "No fault is active." : "Healed: " + String.join("; ", healed) + ".";
  }
}
