package org.ordeal.cli.run;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.options.RunOptions;
import org.ordeal.cluster.Systems;
import org.ordeal.history.Note;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.suite.Campaign;
import org.ordeal.suite.Job;
import org.ordeal.suite.JobOutcome;
import org.ordeal.suite.PropertyCheck;
import org.ordeal.suite.Testbed;
import org.ordeal.verdict.guarantee.Guarantees;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal run}: one workload on one cluster under faults, to a verdict. */
@Command(
    name = "run",
    description = "Runs a workload under faults, and checks the guarantees.",
    footer = {
      "  ordeal run durability --faults kill,partition --time 60s --seed 1",
      "  ordeal run --system 5.5.1 --like conf/ --faults mixed",
      "  ordeal run --spec store/latest"
    })
public final class RunCommand extends Subcommand {

  @Parameters(
      paramLabel = "WORKLOAD",
      arity = "0..1",
      description = "See 'ordeal help workloads'. Default: application.")
  private @Nullable String workload;

  @Mixin private RunOptions options;

  @Option(
      names = "--dry-run",
      description = "Print the schedule as JSON, in the format that --spec reads, and exit.")
  private boolean dryRun;

  @Option(names = "--json", description = "Print results.json to standard output at the end.")
  private boolean json;

  @Option(
      names = {"-v", "--verbose"},
      description = "Print every step, the settings, and the evidence for the verdict.")
  private boolean verbose;

  /**
   * Lets a run whose faults and time the user has left to us end after three minutes, or after five
   * with a broker that recovers more slowly. The last retries, the final reads and the judge take
   * the rest.
   */
  private @Nullable Instant roundsUntil(RunSpec request) {
    boolean chosen = Stream.of("--time", "--faults", "--spec").anyMatch(this::given);
    boolean reference = Systems.traits(request.system()).lineage() == Lineage.REFERENCE;
    return chosen ? null : Instant.now().plusSeconds(reference ? 135 : 200);
  }

  /**
   * Returns whether a default run must do with one controller. Each takes 10 to 15 % of a processor
   * even when idle; a NameServer without a controller takes 2 %.
   */
  private boolean needsFewerControllers(RunSpec request) {
    return request.cluster().topology() == Topology.CONTROLLER
        && Runtime.getRuntime().availableProcessors() < 4
        && Stream.of("--nameservers", "--like", "--faults", "--spec").noneMatch(this::given);
  }

  @Override
  public Integer call() {

    RunSpec request = options.request(workload);
    // A schedule on standard output is one that --spec reads: nothing else goes there.
    Console console = Console.of(spec, json || dryRun).verbose(verbose);
    options.like.messages().forEach(console::log);
    if (request.cluster().simulated() && options.repeatsAnotherSimulator()) {
      console.log(
          "Another build of Ordeal has simulated that run. The faults are the same, but the history will differ.");
    }
    if (needsFewerControllers(request)) {
      console.log(
          "This machine has few processors: starting one controller. --nameservers 3 starts three.");
      request = request.withCluster(request.cluster().withNameServers(1));
    }
    refuseIgnoredProperties(request);
    Invocation invocation =
        new Invocation(commandLine(), options.store.path(), null, roundsUntil(request));
    return dryRun
        ? dryRun(console, request, options.notes())
        : run(console, request, invocation, options.notes());
  }

  /**
   * Refuses a {@code --property} that the build, or the one it is upgraded to, would ignore. A
   * secret is given only because a stored run lacks its value.
   */
  private void refuseIgnoredProperties(RunSpec request) {
    if (given("--property")) {
      String system = Testbed.plan(request).needs().upgradeTo().orElse(request.system());
      PropertyCheck check = new PropertyCheck(system);
      options.tested.single.entrySet().stream()
          .filter(line -> !Secrets.isSecret(line.getKey(), line.getValue()))
          .forEach(line -> check.require(line.getKey(), line.getValue()));
    }
  }

  /** Prints the schedule in the format that {@code --spec} reads, and returns the exit code. */
  private static int dryRun(Console console, RunSpec spec, List<Note> notes) {
    RunPlan plan = Testbed.planHere(spec);
    console.testbed().noting(notes).notes(plan).forEach(note -> console.log(note.message()));
    console.seed(plan.request().seed(), plan.traits());
    if (!plan.spec().tuned()) {
      console.testbed().changes(plan).forEach(console::log);
    }
    console.result(ScheduleFile.text(plan.schedule()).stripTrailing());
    return ExitCode.PASS.number();
  }

  /** Executes the run, and returns its exit code. */
  private static int run(Console console, RunSpec spec, Invocation invocation, List<Note> notes) {
    Progress progress = console.progress();
    RunPlan plan = Testbed.planHere(spec);
    console.seed(plan.request().seed(), plan.traits());
    console.naming(spec.cluster().names());
    Guarantee tested =
        plan.needs().disks() == null
            ? Guarantees.withoutSyncFlush(plan.guarantee())
            : plan.guarantee();
    if (spec.cluster().simulated()) {
      console.log("The cluster is simulated: times are virtual, and say nothing about speed.");
    }
    console.paragraph("Testing: " + tested.message());
    Testbed testbed = console.testbed().showing(progress).noting(notes);
    Map<String, String> settings = new TreeMap<>(plan.spec().nameServerProperties());
    settings.putAll(testbed.system(spec).settings(plan.spec()));
    String owner = spec.cluster().files().isEmpty() ? "the servers" : "n0";
    progress.detail("Settings of %s: %s".formatted(owner, Secrets.hidden(settings)));
    GivenProperties.unknown(plan.request().cluster().properties()).forEach(console::log);
    testbed.notes(plan).forEach(note -> progress.detail(note.message()));
    List<Job<RunOutcome>> job = List.of(Job.ofRun("", spec, invocation, JobOutcome::run));
    return console.interruptible(
        "The run was interrupted.",
        () -> console.outcome(new Campaign<RunOutcome>(testbed).run(job).getFirst()));
  }
}
