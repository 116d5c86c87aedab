package org.ordeal.runner.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.TargetOption;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;

/**
 * Checks faults against a cluster. Immutable.
 *
 * @param members every node of the cluster
 * @param offers what the runtime can do to them
 */
public record FaultValidator(
    FaultCatalogue catalogue, List<PlannedNode> members, Set<FaultRequirement> offers) {

  public FaultValidator {
    members = List.copyOf(members);
    offers = Set.copyOf(offers);
  }

  /** Returns the names of the brokers, by group. */
  List<List<String>> groups() {
    return RunPlan.groups(members);
  }

  /**
   * Returns a schedule with the traits that its faults declare.
   *
   * @throws UsageException if it cannot be executed on this cluster
   */
  public Schedule declare(Schedule schedule) {
    ScheduleRules.check(schedule);
    return schedule.with(schedule.faults().stream().map(this::declare).toList());
  }

  Entry declare(Entry step) {
    ValidRequest valid = validate(new FaultRequest(step.fault(), step.target(), step.attributes()));
    List<String> names = members.stream().map(PlannedNode::name).toList();
    for (String node : step.nodes()) {
      if (!names.contains(node)) {
        throw new UsageException(
            "The schedule hits the node '%s' with %s, and this cluster has only %s."
                .formatted(node, step.fault(), String.join(", ", names)));
      }
    }
    for (Precondition precondition : step.preconditions()) {
      boolean replicas =
          !Set.of(Precondition.QUIET_QUEUE, Precondition.FILE_ROLLED, Precondition.WORK_DUE)
              .contains(precondition);
      if (!step.target().hitsBrokers() || (replicas && groups().getFirst().size() < 2)) {
        throw new ImpossibleException(
            "The precondition %s needs a fault that hits a broker%s."
                .formatted(precondition.label(), replicas ? " with replicas" : ""));
      }
    }
    return step.declaring(valid.traits());
  }

  /**
   * A request that passed validation.
   *
   * @param target null if each round picks one of the candidates
   * @param attributes the value of every attribute
   */
  public record ValidRequest(
      Fault fault,
      @Nullable FaultTarget target,
      List<FaultTarget> candidates,
      Map<String, Object> attributes) {

    boolean isRelative() {
      return target != null && target.isRelative();
    }

    FaultTraits traits() {
      return fault.traits(attributes);
    }

    ValidRequest at(FaultTarget wanted) {
      return fault.targets().contains(wanted)
          ? new ValidRequest(fault, wanted, List.of(wanted), attributes)
          : this;
    }
  }

  /**
   * Checks a request.
   *
   * @throws UsageException for an unknown fault, target or attribute
   * @throws ImpossibleException if the cluster cannot take the fault
   * @throws EnvironmentException if this machine cannot inject it
   */
  public ValidRequest validate(FaultRequest request) {
    Fault fault = catalogue.named(request.fault());
    Map<String, Object> attributes = complete(fault, request.attributes());
    for (FaultRequirement need : fault.needs(attributes)) {
      if (!offers.contains(need)) {
        String message =
            "The fault %s needs %s, which this run cannot have here. %s"
                .formatted(request, need.describe(), remedy(need));
        throw switch (need) {
          // The machine lacks it: nothing is quietly replaced by a milder fault.
          case DISK, DISK_LINK, CLOCK -> new EnvironmentException(message);
          case PROCESS, NETWORK, COMMANDS, THREADS, LOAD, UPGRADE ->
              new ImpossibleException(message);
        };
      }
    }
    List<FaultTarget> targets = fault.targets();
    if (request.target() != null) {
      Optional<String> refusal = fault.refusal(members, request.targetAmong(targets));
      if (fault.needs(attributes).contains(FaultRequirement.DISK)
          && request.target().kind() != NodeKind.BROKER) {
        refusal = Optional.of("Only brokers have fault disks.");
      }
      if (refusal.isPresent()) {
        throw new ImpossibleException(
            "The fault %s cannot be: %s".formatted(request, refusal.get()));
      }
      return new ValidRequest(fault, request.target(), List.of(request.target()), attributes);
    }
    List<FaultTarget> candidates =
        fault.options().stream()
            .filter(option -> !option.onRequest())
            .map(TargetOption::target)
            .filter(n -> fault.refusal(members, n).isEmpty())
            .toList();
    if (candidates.isEmpty()) {
      candidates = targets.stream().filter(n -> fault.refusal(members, n).isEmpty()).toList();
    }
    if (candidates.isEmpty()) {
      throw new ImpossibleException(
          "The fault %s cannot be: %s"
              .formatted(request, fault.refusal(members, targets.getFirst()).orElse("no target.")));
    }
    return new ValidRequest(fault, null, candidates, attributes);
  }

  private static String remedy(FaultRequirement need) {
    return switch (need) {
      case DISK -> "'ordeal doctor' says whether this machine can mount one (FUSE).";
      case DISK_LINK ->
          "The simulation has none. 'ordeal doctor' says whether this machine can mount one (FUSE).";
      case CLOCK ->
          "This build has no library that shifts a clock on this processor; install GCC 16"
              + " and build Ordeal here.";
      default -> "See 'ordeal help faults' for the others.";
    };
  }

  static Map<String, Object> complete(Fault fault, Map<String, Object> given) {
    try {
      return fault.complete(given);
    } catch (IllegalArgumentException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()), refused);
    }
  }
}
