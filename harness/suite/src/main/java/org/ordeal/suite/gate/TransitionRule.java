package org.ordeal.suite.gate;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Systems;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.messaging.Feature;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.store.SpecFile;
import org.ordeal.reports.summary.SummarySection;
import org.ordeal.reports.summary.SummarySection.SectionStyle;
import org.ordeal.runner.plan.Swarm;
import org.ordeal.runner.plan.Transition;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.workloads.ApplicationWorkload;
import org.ordeal.workloads.Workloads;

/**
 * One cluster on which every feature must meet every transition, with work pending. Pairs count
 * round by round, so the rounds of a damaged cluster and of its replacement add up. But a cluster
 * must live to its closing inspection. A further run gets only the transitions that still have
 * holes.
 *
 * @param base gives the cluster, and the harm with which a round counts
 * @param from the system from which the cluster is upgraded; empty for none
 */
record TransitionRule(GuaranteeRule base, String from, String fromDigest) implements RunRule {
  static final List<String> KEYS =
      List.of(
          "name stage system topology flush profile runtime properties nodes nameservers rate clients hardened tolerate regression"
              .split(" "));

  /** Operations a second. Each message goes to ten groups, and a DLedger write costs most. */
  private static final int RATE = 10;

  private static final int RAFT_RATE = 7;

  /** The reason why a pair did not count, and whether the rule demands the pair. */
  private record Hole(String reason, boolean demanded) {}

  static TransitionRule of(PolicyEntry entry) {
    return new TransitionRule(
        GuaranteeRule.of(Scope.of(entry).with(ApplicationWorkload.NAME, List.of())), "", "");
  }

  @Override
  public TransitionRule on(String system, @Nullable String baseline, String baselineDigest) {
    GuaranteeRule own = GuaranteeRule.of(scope().on(system));
    Servers cluster = own.spec().cluster();
    boolean upgrades =
        baseline != null
            && !system.equals(Gate.ANY_SYSTEM)
            && cluster.runtime().equals("process")
            && Systems.traits(baseline).lineage() == Systems.traits(system).lineage()
            && scope().switches(baseline).equals(scope().switches(system))
            && Systems.traits(baseline).hasTimers(Map.of())
                == Systems.traits(system).hasTimers(Map.of())
            && FirstPolicy.has(baseline, cluster);
    return new TransitionRule(own, upgrades ? String.valueOf(baseline) : "", baselineDigest);
  }

  @Override
  public Scope scope() {
    return base.scope();
  }

  @Override
  public Optional<Double> regression() {
    return base.regression();
  }

  @Override
  public int planned() {
    return 1;
  }

  @Override
  public RunSpec spec() {
    return specAfter(List.of());
  }

  @Override
  public RunSpec specAfter(List<JudgedRun> earlier) {
    RunSpec run = base.spec();
    boolean raft = run.cluster().topology() == Topology.DLEDGER;
    var open = Transition.series(run.cluster(), open(missing(earlier) == 0 ? List.of() : earlier));
    var rounds = open.stream().map(one -> new ArrayList<>(one.round(run.cluster(), from))).toList();
    // On a busy machine, consumers are slow to start. Each further run gives them 15 s more.
    if (!earlier.isEmpty()) {
      ScriptStep first = rounds.getFirst().getFirst();
      rounds.getFirst().set(0, first.on(first.nodes(), 15_000L * earlier.size(), 0));
    }
    return Scope.inRounds(run, List.copyOf(rounds))
        .withRate(scope().size().rate().orElse(raft ? RAFT_RATE : RATE))
        .withClients(scope().size().clients().orElse(1));
  }

  /** Further properties may be another profile, and an even seed leaves features out. */
  @Override
  public List<JudgedRun> runs(BuildResults build) {
    Servers cluster = SpecFile.withoutSecrets(base.spec()).cluster();
    return build.runs(scope()).stream().filter(run -> isLike(cluster, run.info().spec())).toList();
  }

  private static boolean isLike(Servers cluster, RunSpec run) {
    return run.seed() % 2 != 0
        && run.load().shape().features() == null
        && run.cluster().topology() == cluster.topology()
        && run.cluster().groupSize() == cluster.groupSize()
        && run.cluster().settings().equals(cluster.properties());
  }

  @Override
  public Stream<JudgedRun> ownRuns(BuildResults release) {
    return runs(release).stream();
  }

  @Override
  public long missing(List<JudgedRun> runs) {
    return open(runs).isEmpty() ? 0 : 1;
  }

  private List<Transition> open(List<JudgedRun> runs) {
    return Stream.of(Transition.values())
        .filter(one -> column(one, runs).values().stream().anyMatch(Hole::demanded))
        .toList();
  }

  /** Returns the holes of a transition. */
  private Map<Feature, Hole> column(Transition transition, List<JudgedRun> all) {
    boolean upgrade = transition == Transition.UPGRADE;
    var runs = all.stream().filter(run -> !upgrade || hadBaseline(run.info().setup())).toList();
    Servers cluster = base.spec().cluster();
    Optional<String> refusal =
        upgrade && from.isEmpty()
            ? Optional.of(
                "an upgrade needs the process runtime, and a system as --baseline that can run this cluster")
            : transition.refusal(cluster);
    String reason = "no run has made this transition";
    Set<Feature> lacking = EnumSet.allOf(Feature.class);
    for (JudgedRun run : refusal.isPresent() ? List.<JudgedRun>of() : runs) {
      for (Results round : run.rounds()) {
        if (transition.isOf(cluster, round.faults())) {
          Optional<String> why = whyUncounted(run, round);
          lacking.removeIf(one -> why.isEmpty() && round.pending().contains(one));
          reason = why.orElse("the feature had no work pending");
        }
      }
    }
    Hole hole = new Hole(refusal.orElse(reason), refusal.isEmpty());
    Hole off = new Hole("the load of this cluster does not have the feature", false);
    var used = runs.stream().flatMap(run -> features(run.info(), upgrade).stream()).toList();
    return Maps.toMap(lacking, one -> used.isEmpty() || used.contains(one.label()) ? hole : off);
  }

  private boolean hadBaseline(RunInfo.Setup run) {
    return run.upgrade() != null && run.upgrade().digest().equals(fromDigest);
  }

  /** A run leaves out what its baseline lacks, but only the upgrade can do without that. */
  private static List<String> features(RunInfo run, boolean ofUpgrade) {
    return ofUpgrade || run.setup().upgrade() == null
        ? run.criteria().features()
        : Swarm.of(Workloads.named(run.workload()), run.spec()).features();
  }

  private Optional<String> whyUncounted(JudgedRun run, Results round) {
    if (!Transition.happened(round.faults())) {
      return Optional.of("a fault took no effect, or did not meet its precondition");
    }
    if (!run.results().unrecovered().isEmpty()) {
      return Optional.of("a node did not recover, so the progress of groups was not compared");
    }
    // A failure that belongs to no round, such as a damaged store, may come from any of them.
    boolean sound =
        run.is(Verdict.PASS)
            || (run.needed().filter(base.tolerated()::contains).isPresent() && !run.spoiled());
    return (sound ? run.during(round) : run).whyUnproven(base.tolerated());
  }

  @Override
  public List<RuleResult> evaluate(BuildResults release, BuildResults baseline) {
    var open = open(runs(release)).stream().map(Transition::label).collect(joining(", "));
    String missing = "pairs are missing for %s; the grid says why.".formatted(open);
    return List.of(
        scope().result("name", open.isEmpty(), open.isEmpty() ? "no pair is missing." : missing));
  }

  /** Returns the pairs as a table, with a numbered reason for each hole. */
  SummarySection grid(BuildResults release) {
    var columns = Stream.of(Transition.values()).map(one -> column(one, runs(release))).toList();
    List<Hole> holes = columns.stream().flatMap(one -> one.values().stream()).toList();
    List<Hole> kinds = holes.stream().distinct().toList();
    Function<Hole, String> mark =
        hole -> (hole.demanded ? "MISSING " : "n/a ") + (kinds.indexOf(hole) + 1);
    List<List<String>> table = new ArrayList<>();
    table.add(
        Stream.concat(Stream.of("feature"), Stream.of(Transition.values()).map(Transition::label))
            .toList());
    for (Feature one : Feature.values()) {
      var cells =
          columns.stream().map(own -> Optional.ofNullable(own.get(one)).map(mark).orElse("yes"));
      table.add(Stream.concat(Stream.of(one.label()), cells).toList());
    }
    int all = columns.size() * Feature.values().length;
    List<String> lines = new ArrayList<>();
    lines.add("Tested with work pending: %d of %d pairs.".formatted(all - holes.size(), all));
    lines.add("Settings: " + Secrets.hidden(base.spec().cluster().properties()).entrySet());
    kinds.forEach(hole -> lines.add(mark.apply(hole) + ": " + hole.reason));
    return new SummarySection("Pairs of " + scope().id(), SectionStyle.LIST, lines, table);
  }
}
