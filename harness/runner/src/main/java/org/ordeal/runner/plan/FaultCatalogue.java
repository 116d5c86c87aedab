package org.ordeal.runner.plan;

import static java.util.stream.Collectors.toMap;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRegistry;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.Schedule.Event;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.ProgramSpec;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.run.ScriptStep.HoldCondition;

/**
 * The one list of fault names, for every command and for policies: the single faults, and the
 * {@link CompoundFault compound faults} that are made of them. Immutable.
 *
 * @param faults the single faults, by name
 */
public record FaultCatalogue(List<Fault> faults) {

  /** Targets that leave enough brokers to replace a leader among those that they hit. */
  public static final Set<FaultTarget> AT_LEADER =
      Set.of(
          FaultTarget.ONE,
          FaultTarget.MINORITY,
          FaultTarget.LEADER,
          FaultTarget.NEW_LEADER,
          FaultTarget.LEADERS,
          FaultTarget.LEADER_SITE);

  public FaultCatalogue {
    faults = List.copyOf(faults);
  }

  public static FaultCatalogue ofClassPath() {
    return new FaultCatalogue(FaultRegistry.all());
  }

  /** Returns all names: the single faults, then the compound faults. */
  public List<String> names() {
    return Stream.concat(
            faults.stream().map(Fault::name),
            Stream.of(CompoundFault.values()).map(CompoundFault::label))
        .toList();
  }

  /**
   * Returns the single fault of that name.
   *
   * @throws UsageException if there is none
   */
  public Fault named(String name) {
    return faults.stream()
        .filter(fault -> fault.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                names().contains(name)
                    ? new UsageException(
                        "The fault %1$s is a round of steps, and cannot be one step: copy its steps from 'ordeal help faults %1$s'."
                            .formatted(name))
                    : UsageException.unknownName("fault", name, names()));
  }

  /**
   * Returns the steps of one trial of a fault. A single fault without a target hits the leader if
   * it can, and lasts until a silenced leader was replaced.
   *
   * @param replicas whether a group has more than one broker
   * @throws UsageException for an unknown fault or target
   */
  public List<ScriptStep> trial(FaultRequest request, boolean replicas) {
    return CompoundFault.of(request)
        .map(compound -> compound.steps(replicas))
        .orElseGet(() -> List.of(step(request)));
  }

  private ScriptStep step(FaultRequest request) {
    Fault fault = named(request.fault());
    FaultTarget target =
        request.target() == null && fault.targets().contains(FaultTarget.LEADER)
            ? FaultTarget.LEADER
            : request.targetAmong(fault.targets());
    boolean deposes =
        AT_LEADER.contains(target)
            && !fault.momentary()
            && fault
                .traits(FaultValidator.complete(fault, request.attributes()))
                .has(ENDS_PROCESS, SILENCES);
    return new ScriptStep(
        new FaultRequest(fault.name(), target, request.attributes()).toString(),
        List.of(),
        Event.ACTIVE,
        "0",
        fault.momentary() ? "0" : "long",
        deposes ? HoldCondition.FAIL_OVER : null,
        List.of());
  }

  /**
   * Returns one trial of a fault as a round of a run.
   *
   * @throws UsageException if the fault cannot begin a round
   * @throws ImpossibleException if the run lacks the brokers or the program for it
   */
  public List<ScriptStep> round(FaultRequest request, RunSpec run) {
    if (request.equals(FaultRequest.MIXED)
        || (request.target() != null && request.target().isRelative())) {
      throw new UsageException(
          "%s cannot be a round of its own, and here each fault is one.".formatted(request));
    }
    int brokers = run.cluster().groupSize();
    List<ScriptStep> steps = trial(request, brokers > 1);
    CompoundFault compound = CompoundFault.of(request).orElse(null);
    if (compound != null && !compound.script().fits(brokers, run.cluster().topology())) {
      throw new ImpossibleException(
          "The fault %s needs %d brokers in a group, and this cluster has %d."
              .formatted(request, compound.script().minBrokers(), brokers));
    }
    if (compound == null || !compound.hitsProgram()) {
      return steps;
    }
    if (run.load().program() == null || run.load().clients() == null) {
      throw new ImpossibleException(
          "The fault %1$s needs your program: ordeal test --events %1$s -- COMMAND."
              .formatted(request));
    }
    ProgramSpec program = run.load().program();
    List<String> nodes = RunPlan.instances(run, run.load().clients());
    int passes = compound == CompoundFault.PROGRAM_KILL ? program.kills() : 1;
    return IntStream.range(0, passes * program.nodes().size())
        .map(i -> i % program.nodes().size())
        .filter(i -> !program.nodes().get(i).driver())
        .mapToObj(i -> steps.getFirst().on(List.of(nodes.get(i)), 0, 0))
        .toList();
  }

  /**
   * Returns a run that names a compound fault as a script of trials, each fault in turn; any other
   * run as it is.
   */
  RunSpec expand(RunSpec run) {
    FaultSpec asked = run.faults();
    List<FaultRequest> requests = asked.requests();
    if (asked.schedule() != null
        || requests.stream().allMatch(one -> CompoundFault.of(one).isEmpty())) {
      return run;
    }
    List<List<ScriptStep>> each = requests.stream().map(one -> round(one, run)).toList();
    // A trial waits for its preconditions and for a fail-over: about twice the usual round.
    long room = run.load().time().toMillis() / (2 * NamedFaults.ROUND_MILLIS);
    int count = asked.count() != null ? asked.count() : (int) Math.max(room, each.size());
    if (count < each.size()) {
      throw new UsageException(
          "--rounds %d would leave out some of the %d faults.".formatted(count, each.size()));
    }
    var rounds = IntStream.range(0, count).mapToObj(i -> each.get(i % each.size())).toList();
    return run.withFaults(
        FaultSpec.of(new FaultScript(null, null, List.of(), rounds), asked.recovery(), Pace.EAGER));
  }

  /** Returns the single faults that a request injects. */
  public static Stream<FaultRequest> parts(FaultRequest request) {
    return CompoundFault.of(request)
        .map(compound -> compound.steps(true).stream().map(ScriptStep::request))
        .orElse(Stream.of(request));
  }

  /** Returns the traits of each fault with its default attributes, by name. */
  public Map<String, FaultTraits> traits() {
    return faults.stream().collect(toMap(Fault::name, FaultCatalogue::defaultTraits));
  }

  private static FaultTraits defaultTraits(Fault fault) {
    try {
      return fault.traits(Map.of());
    } catch (IllegalArgumentException needsAnAttribute) {
      return FaultTraits.UNKNOWN;
    }
  }
}
