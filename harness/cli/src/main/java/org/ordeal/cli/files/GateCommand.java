package org.ordeal.cli.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.console.SummaryOutput;
import org.ordeal.cli.kubernetes.ShardOptions;
import org.ordeal.cli.kubernetes.ShardOptions.PodWork;
import org.ordeal.cli.kubernetes.ShardOptions.ShardResult;
import org.ordeal.cli.options.LikeOption;
import org.ordeal.cli.options.PolicyFiles;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.cli.options.SystemOptions;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.runtime.MountTrial;
import org.ordeal.cluster.systems.ChangedLines;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.history.Verdict;
import org.ordeal.kubernetes.job.PodMain;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ShellWords;
import org.ordeal.model.store.Documents;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.policy.FirstPolicy;
import org.ordeal.suite.policy.Policy;
import org.ordeal.suite.release.GateEnvironment;
import org.ordeal.suite.release.GateReport;
import org.ordeal.suite.release.GateRequest;
import org.ordeal.suite.release.GateRequest.ResultPlaces;
import org.ordeal.suite.release.ReleaseGate;
import org.ordeal.suite.release.ReleaseGate.Persistence;
import org.ordeal.suite.release.TimeLimit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal gate}. */
@Command(
    name = "gate",
    description = {
      "Decides by a policy whether a build may be released.",
      "Writes index.html, junit.xml and summary.md into the store, whatever the outcome.",
      "Exit code: 0 the gate is open; 1 it is closed, and the output says why; 2 interrupted; 64 the"
          + " policy is missing or wrong."
    },
    footer = {
      "  ordeal gate --init --system dist:build/rocketmq",
      "  ordeal gate --run --system dist:build/rocketmq --baseline rocketmq:5.5.1"
    })
public final class GateCommand extends Subcommand {

  @Parameters(paramLabel = "DIR", description = "Directories with results. Default: the store.")
  List<Path> results = List.of();

  @Option(names = "--init", description = "Write a first policy for --system, and exit.")
  boolean init;

  @Option(
      names = "--run",
      description =
          "Make the results that the policy lacks, then judge. Continues where it was interrupted.")
  boolean run;

  @Option(
      names = "--dry-run",
      description =
          "Print the missing tries and expected minutes of each rule, and start nothing. For one rule, also its settings and faults.")
  boolean dryRun;

  @Option(
      names = "--system",
      paramLabel = "SYSTEM",
      description = "The build to judge. Default: the build tested last.")
  @Nullable String system;

  @Option(names = "--policy", paramLabel = "FILE", description = "Default: ${DEFAULT-VALUE}.")
  Path policy = Path.of("ordeal-policy.yaml");

  @Option(
      names = "--baseline",
      paramLabel = "SYSTEM|DIR",
      description =
          "An earlier release, or its results. A failure that it has too leaves the gate open. With a release, the summary lists the changed lines that never ran. Default: 'baseline' of the policy.")
  @Nullable String baseline;

  @Mixin StoreOption store;

  @Mixin LikeOption like;

  @Option(
      names = "--only",
      paramLabel = "RULE",
      split = ",",
      description =
          "Only these rules: names, such as 'features-*', stage-N or nightly. Default: all but the nightly rules; '*' is all.")
  List<String> only = List.of();

  @Option(
      names = "--topology",
      paramLabel = "TOPOLOGY",
      description =
          "With --init: write a policy for this topology. Otherwise: leave out the clusters of other topologies.")
  @Nullable Topology topology;

  @Option(
      names = "--runtime",
      paramLabel = "RUNTIME",
      description =
          "For the guarantees that name none; see 'ordeal help runtimes'. Default: the policy's, or else simulations beside one real cluster.")
  @Nullable String runtime;

  @Option(names = "--keep-going", description = "With --run: do not stop at the first failure.")
  boolean keepGoing;

  @Option(
      names = "--time",
      paramLabel = "DURATION",
      description =
          "With --run: begin no try that would end later. Time that is left goes to further seeds. Default: 'time' of the policy, or no limit.")
  @Nullable Duration time;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description = "With --run: make only this share of the results, and do not judge.")
  @Nullable String shard;

  @Option(
      names = "--summary",
      paramLabel = "FILE",
      description = "Also append the summary to this Markdown file.")
  @Nullable Path summary;

  @Mixin ShardOptions kubernetes;

  @Option(names = "--json", description = "Print the decision as one JSON object.")
  boolean json;

  private final Map<String, SystemUnderTest> builds = new HashMap<>();

  @Override
  public Integer call() {
    Console console = Console.of(spec, json);
    SummaryOutput output = new SummaryOutput(console, store.path(), summary);
    return init || dryRun || kubernetes.prints()
        ? execute(console, output)
        : output.around(() -> execute(console, output));
  }

  private int execute(Console console, SummaryOutput output) {
    if (system == null && (run || (init && like.files.isEmpty()))) {
      throw new UsageException(
          "Name the build to test, as in --system dist:DIR or --system reference.");
    }
    if ((shard != null && !run) || (init && (run || dryRun))) {
      throw new UsageException("--shard needs --run; --init excludes --run and --dry-run.");
    }
    if ((keepGoing && !run) || (init ? !only.isEmpty() : !like.files.isEmpty())) {
      throw new UsageException(
          "--keep-going needs --run; --like needs --init; --init excludes --only.");
    }
    if (!run) {
      refuse("needs --run", "--time");
    }
    boolean asJob = kubernetes.asked();
    if (asJob && !run) {
      throw new UsageException("--kubernetes needs --run.");
    }
    if (init) {
      refuse("has no effect with --init", "--runtime");
      return init();
    }
    Map<String, String> defaults =
        runtime == null ? Map.of() : Map.of("runtime", Runtimes.named(runtime).name());
    Policy rules =
        Policy.read(policy, defaults); // A mistake in it is reported before any download.
    if (asJob && !dryRun) {
      return inPods(rules, console, output);
    }
    Optional<TimeLimit> limit = Optional.ofNullable(time).or(rules::time).map(TimeLimit::fromNow);
    Testbed testbed = output.wholeMachine();
    ReleaseGate gate = gate(rules, stored(), console);
    if (dryRun) {
      rules.warnings().forEach(console::log);
      gate.preview(testbed).forEach(console::summary);
      return printJson(gate.report(), ExitCode.PASS).number();
    }
    Optional<ChangedLines> changes = measureCoverage(gate, rules, console);
    if (!run) {
      return print(gate.report(), output).number();
    }
    Shard share = Shard.parse(shard == null ? "1/1" : shard);
    FuseSupport fuse = MountTrial.fuse();
    if (!fuse.available() && gate.needsFaultDisks()) {
      throw new EnvironmentException(
          "The policy states SYNC_FLUSH or has disk faults, and a real cluster needs FUSE for both. %s For a weaker test, add 'allow-untested: synced' or 'runtime: simulation' to its defaults, or choose other rules by --only."
              .formatted(fuse.reason()));
    }
    limit.ifPresent(gate::limitTime);
    changes.ifPresent(
        lines -> {
          testbed.recordCoverage(lines.instrumented(Machine.cache("coverage")));
          testbed.watch(lines.build().digest(), lines.classNames());
        });
    return output.run(
        gate,
        keepGoing ? Persistence.KEEP_GOING : Persistence.STOP_AT_FAILURE,
        share,
        testbed,
        commandLine(),
        report -> shard == null ? print(report, output) : printShard(report, output));
  }

  private ExitCode printShard(GateReport report, SummaryOutput output) {
    String done =
        "Shard %s %s, and decides nothing: run 'ordeal gate' on the stores of all shards."
            .formatted(shard, report.ranOutOfTime() ? "has run out of time" : "is done");
    output.print(report.summary(GateCommand::headline).unfinished(done));
    return ExitCode.PASS;
  }

  /** Lets pods make the results, and judges them here. */
  private int inPods(Policy rules, Console console, SummaryOutput output) {
    String earlier = baseline(rules);
    if (earlier != null && !Policy.isSystem(earlier)) {
      throw new UsageException("--kubernetes needs a system as the baseline, if any.");
    }
    // Pods know nothing of the results that are here, so they may make any that the policy demands.
    boolean disks = gate(rules, List.of(), console).needsFaultDisks();
    return kubernetes.run(
        console,
        new PodWork(
            Stream.of(system, earlier).filter(Objects::nonNull).toList(),
            disks,
            store.path().resolve("shards"),
            true,
            List.of(kubernetes.share(), "--store=" + PodMain.RESULTS)),
        shards -> {
          ReleaseGate gate = gate(rules, stored(), console);
          var _ = measureCoverage(gate, rules, console);
          ExitCode made = ShardOptions.worst(shards.stream().map(ShardResult::exitCode));
          if (made == ExitCode.PASS) {
            return print(gate.report(), output);
          }
          output.print(
              gate.report()
                  .summary(GateCommand::headline)
                  .unfinished("Not finished: a pod did not complete its share."));
          return made;
        });
  }

  private int init() {
    if (Files.exists(policy)) {
      throw new UsageException("%s exists. Delete it, or give another --policy.".formatted(policy));
    }
    SystemOptions options = new SystemOptions();
    options.system = Objects.requireNonNullElse(system, "");
    options.topology = Objects.requireNonNullElse(topology, options.topology);
    Servers cluster = like.adoptOne(options);
    Path folder = policy.toAbsolutePath().normalize().resolveSibling("");
    List<Path> files =
        like.files.stream()
            .map(file -> folder.relativize(file.toAbsolutePath().normalize()))
            .toList();
    String tested = options.system;
    like.messages().forEach(out()::println);
    Documents.saveText(
        policy,
        like.files.isEmpty()
            ? FirstPolicy.of(tested, topology)
            : FirstPolicy.like(tested, cluster, files));
    out()
        .printf(
            "Wrote %s. Preview it with --dry-run, or run it: ordeal gate --run --system %s --policy %s%n",
            policy, ShellWords.quoted(tested), ShellWords.quoted(policy.toString()));
    return ExitCode.PASS.number();
  }

  private @Nullable String baseline(Policy rules) {
    return baseline == null ? rules.baseline() : baseline;
  }

  /** Returns the directories whose results count. */
  private List<Path> stored() {
    List<Path> paths = new ArrayList<>(results);
    if ((run || results.isEmpty()) && ReleaseGate.hasResults(store.path())) {
      paths.add(store.path());
    }
    return paths;
  }

  private ReleaseGate gate(Policy rules, List<Path> stored, Console console) {
    // A digest only finds stored results, so a preview without any needs no download.
    UnaryOperator<String> digests =
        name ->
            dryRun && stored.isEmpty() && Systems.outline(name).isPresent()
                ? Documents.digest(name)
                : build(name, console).digest();
    return new ReleaseGate(
        new GateRequest(
            rules,
            rules.only(only, topology),
            system,
            baseline(rules),
            new ResultPlaces(stored, store.path(), false)),
        GateEnvironment.of(digests, PolicyFiles::read));
  }

  private SystemUnderTest build(String name, Console console) {
    return builds.computeIfAbsent(name, _ -> Systems.resolve(name, console::log));
  }

  private Optional<ChangedLines> measureCoverage(ReleaseGate gate, Policy rules, Console console) {
    String earlier = baseline(rules);
    Optional<ChangedLines> changes =
        system == null || earlier == null || !Policy.isSystem(earlier)
            ? Optional.empty()
            : ChangedLines.of(build(system, console), build(earlier, console));
    changes.ifPresent(lines -> gate.measureCoverage(lines::coverage));
    return changes;
  }

  private ExitCode print(GateReport report, SummaryOutput output) {
    ExitCode code = output.print(report.summary(GateCommand::headline));
    return printJson(report, code == ExitCode.PASS ? code : ExitCode.VIOLATED);
  }

  private ExitCode printJson(GateReport report, ExitCode code) {
    if (json) {
      out().println(Documents.tree(report.json()));
    }
    return code;
  }

  private static String headline(Verdict verdict) {
    return switch (verdict) {
      case PASS -> "The gate is open.";
      case FAIL -> "The gate is closed: this build has a failure.";
      case UNKNOWN -> "The gate is closed: the results do not show that every rule is met.";
    };
  }
}
