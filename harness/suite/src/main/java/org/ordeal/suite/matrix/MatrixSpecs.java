package org.ordeal.suite.matrix;

import static org.ordeal.history.FaultTraits.Trait.FILLS_DISK;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.SystemTraits.Behaviour;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.plan.Timetable;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.policy.Policy;
import org.yaml.snakeyaml.Yaml;

/**
 * The specifications of the cells of a matrix, and the policy that asks for them.
 *
 * @param common what all runs share; a cell replaces its topology, flush mode, faults and seed
 * @param hardened whether brokers acknowledge only what two of them have
 * @param ownCluster whether the cluster of {@code common} is the user's, and keeps its size
 */
public record MatrixSpecs(RunSpec common, boolean hardened, boolean ownCluster) {
  /** Name of the policy in the directory of a matrix. */
  public static final String POLICY = "policy.yaml";

  /**
   * Returns a policy with a scenario for each cell, and the specifications that it names. A cell
   * that may lose messages must lose some: otherwise nothing shows that its faults were strong
   * enough.
   *
   * @param seeds runs of each cell, at least 1
   * @param system is asked once the first cell is planned
   * @throws UsageException for an unknown name, or if the system can have no cell
   */
  public MatrixPolicy plan(List<MatrixCell> cells, int seeds, Supplier<SystemUnderTest> system) {
    Map<String, RunSpec> files = new HashMap<>();
    List<Object> rules = new ArrayList<>();
    Set<String> omitted = new LinkedHashSet<>();
    for (MatrixCell cell : new LinkedHashSet<>(cells)) {
      try {
        List<RunPlan> plans =
            LongStream.range(0, seeds).mapToObj(i -> plan(cell, common.seed() + i)).toList();
        plans.forEach(plan -> plan.check(system.get()));
        rules.add(rule(cell, plans, files));
      } catch (ImpossibleException leftOut) {
        omitted.add(cell.topology() + ": " + leftOut.getMessage());
      }
    }
    if (rules.isEmpty()) {
      throw new UsageException("No cell of this matrix can run. " + String.join(" ", omitted));
    }
    Map<String, Object> policy = new LinkedHashMap<>();
    policy.put("name", "matrix of " + common.load().workload() + (hardened ? ", hardened" : ""));
    policy.put("scenarios", rules);
    policy.put("notes", Stream.of(NoteKind.values()).map(NoteKind::label).toList());
    policy.put("omitted", List.copyOf(omitted));
    return new MatrixPolicy(new Yaml().dump(policy), files);
  }

  /**
   * The policy of a matrix.
   *
   * @param specs by the names that the text gives them
   */
  public record MatrixPolicy(String text, Map<String, RunSpec> specs) {

    /** Returns the rules, with the secrets that the files do not have. */
    public Policy policy() {
      return Policy.parse(POLICY, text, name -> Objects.requireNonNull(specs.get(name)));
    }

    public void write(Path directory) {
      specs.forEach((name, spec) -> SpecFile.write(directory.resolve(name), spec));
      Documents.saveText(directory.resolve(POLICY), text);
    }
  }

  /** Returns the entry of a cell in the policy, and adds the files that it names. */
  private static Map<String, Object> rule(
      MatrixCell cell, List<RunPlan> plans, Map<String, RunSpec> files) {
    List<String> names = new ArrayList<>();
    for (RunPlan plan : plans) {
      // As one round, so that one cluster meets all faults of the cell.
      RunSpec spec =
          plan.schedule().faults().isEmpty()
              ? plan.request()
              : Timetable.join(List.of(plan.schedule())).in(plan.request());
      names.add("specs/%.16s.json".formatted(SpecFile.digest(spec)));
      files.put(names.getLast(), spec);
    }
    Map<String, Object> rule = new LinkedHashMap<>();
    rule.put("name", cell.fault());
    rule.put("topology", cell.topology().label());
    rule.put("flush", cell.flush().label());
    rule.put("specs", names);
    if (!plans.stream().allMatch(plan -> plan.guarantee().keeps())) {
      rule.put("lost", 1);
    }
    return rule;
  }

  /**
   * Returns the plan of a cell's run. Faults that would count as one stand apart, or the cell would
   * be judged by another's guarantee; and a group that agrees by majorities shows what its disks
   * have lost only if others lag.
   *
   * @throws ImpossibleException where the system cannot have the cell, or it could give no verdict
   */
  RunPlan plan(MatrixCell cell, long seed) {
    String system = common.system();
    RunSpec request = request(cell, seed);
    for (FaultRequest fault : request.faults().requests()) {
      if (Systems.traits(system).has(Behaviour.MAPPED_LOG)
          && FaultCatalogue.ofClassPath()
              .traits()
              .getOrDefault(fault.fault(), FaultTraits.UNKNOWN)
              .has(FILLS_DISK)) {
        throw new ImpossibleException(
            "%s is left out for %s: it writes its log through memory maps, and a fault disk cannot answer a store to a map with SIGBUS, as a full local disk does."
                .formatted(fault.fault(), system));
      }
    }
    if (request.faults().requests().contains(FaultRequest.MIXED)) {
      throw new UsageException(
          "mixed is no column of a matrix, since its guarantee differs from seed to seed: use 'ordeal run --faults mixed'.");
    }
    RunPlan plan = Testbed.plan(request);
    if (plan.request().faults().script() != null) {
      return plan; // A compound fault arranges its own rounds.
    }
    Timetable apart = plan.timetable().withDiskFaultsApart();
    Schedule schedule = apart.schedule();
    if (plan.spec().topology() == Topology.DLEDGER) {
      schedule =
          ScheduleFile.withReplicasBehind(apart, RunPlan.groups(plan.spec()).getFirst())
              .map(script -> Testbed.schedule(request, script))
              .orElse(schedule);
    }
    return schedule.equals(plan.schedule()) ? plan : Testbed.plan(request.withSchedule(schedule));
  }

  private RunSpec request(MatrixCell cell, long seed) {
    // One controller alone could not fail over.
    int nameServers = cell.topology() == Topology.CONTROLLER ? 3 : 1;
    Map<String, String> given = new HashMap<>(common.cluster().properties());
    if (ownCluster && cell.flush() != common.cluster().flush()) {
      given.put("flushDiskType", cell.flush().property()); // overrides every broker's file
    }
    Servers cluster =
        !ownCluster
            ? Servers.of(cell.topology(), cell.flush()).withNameServers(nameServers)
            : common.cluster().withMode(cell.topology(), cell.flush());
    return common
        .withCluster(
            cluster
                .withRuntime(common.cluster().runtime())
                .withProperties(
                    hardened ? GivenProperties.hardened(cell.topology(), given) : given))
        .withFaults(FaultRequest.parse(cell.faultArgs()), common.load().time())
        .withSeed(seed);
  }
}
