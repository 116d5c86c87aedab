package org.ordeal.cli.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.console.SummaryOutput;
import org.ordeal.cli.kubernetes.ShardOptions;
import org.ordeal.cli.kubernetes.ShardOptions.PodWork;
import org.ordeal.cli.kubernetes.ShardOptions.ShardResult;
import org.ordeal.cli.options.LikeOption;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.cli.options.SystemOptions;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.Machine;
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
import org.ordeal.runner.run.Invocation;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.gate.Build.Provenance;
import org.ordeal.suite.gate.FirstPolicy;
import org.ordeal.suite.gate.Gate;
import org.ordeal.suite.gate.Gate.GateResult;
import org.ordeal.suite.gate.Policy;
import org.ordeal.suite.gate.Work;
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
          + " policy or a run is missing or corrupt."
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
          "An earlier release, or its results. A failure that it has too, and no less, leaves the gate open. With a release, the summary lists the changed lines that never ran.")
  @Nullable String baseline;

  @Mixin StoreOption store;

  @Mixin LikeOption like;

  @Option(
      names = "--only",
      paramLabel = "RULE",
      split = ",",
      description =
          "Only these rules: names, such as 'acks-*', stage-N or nightly. Default: all but the nightly rules; '*' is all.")
  List<String> only = List.of();

  @Option(
      names = "--topology",
      paramLabel = "TOPOLOGY",
      description =
          "With --init: write a policy for this topology. Otherwise: leave out the clusters of other topologies.")
  @Nullable Topology topology;

  @Option(names = "--keep-going", description = "With --run: do not stop at the first failure.")
  boolean keepGoing;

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

  @Override
  public Integer call() {
    Console console = Console.of(spec, json);
    SummaryOutput output = new SummaryOutput(console, store.path(), summary);
    return init || kubernetes.prints()
        ? execute(console, output)
        : output.around(() -> execute(console, output));
  }

  private int execute(Console console, SummaryOutput output) {
    if (system == null && (run || (init && like.files.isEmpty()))) {
      throw new UsageException(
          "Name the build to test, as in --system dist:DIR or --system reference.");
    }
    if ((shard != null && !run) || (init && run)) {
      throw new UsageException("--shard needs --run; --init excludes --run.");
    }
    if ((keepGoing && !run) || (init ? !only.isEmpty() : !like.files.isEmpty())) {
      throw new UsageException(
          "--keep-going needs --run; --like needs --init; --init excludes --only.");
    }
    boolean asJob = kubernetes.asked();
    if (asJob && (!run || !storedBaseline().isEmpty())) {
      throw new UsageException("--kubernetes needs --run, and a system as --baseline, if any.");
    }
    if (init) {
      return init();
    }
    Policy rules = Policy.read(policy); // A mistake in it is reported before any download.
    Map<String, SystemUnderTest> systems = new HashMap<>();
    Function<String, SystemUnderTest> build =
        name -> systems.computeIfAbsent(name, _ -> Systems.resolve(name, console::log));
    String earlier = storedBaseline().isEmpty() ? baseline : null;
    Gate gate =
        new Gate(new Gate.Named(system, earlier, name -> build.apply(name).digest()))
            .only(only)
            .only(topology);
    Optional<ChangedLines> changes =
        system == null || earlier == null
            ? Optional.empty()
            : ChangedLines.of(build.apply(system), build.apply(earlier));
    changes.ifPresent(lines -> gate.measureCoverage(lines::coverage));
    if (!run) {
      return print(decide(gate), output).number();
    }
    if (asJob) {
      return inPods(gate, console, output);
    }
    Shard share = Shard.parse(shard == null ? "1/1" : shard);
    String tested = Objects.requireNonNull(system);
    var candidate =
        new Provenance(tested, build.apply(tested).digest(), Instant.now().toString(), 0);
    Documents.save(store.path().resolve(Provenance.FILE), candidate);
    FuseSupport fuse = FuseSupport.probe();
    if (!fuse.available() && decide(gate).lacking().stream().anyMatch(Work::needsFaultDisks)) {
      throw new EnvironmentException(
          "The policy has disk faults, which need FUSE. %s For a weaker test, choose the rules without disk faults by --only."
              .formatted(fuse.reason()));
    }
    // With a baseline, the gate can accept a defect that the policy does not list.
    Testbed testbed =
        output
            .testbed()
            .failingFast(one -> !keepGoing && (baseline == null ? !rules.lists(one) : one.isNew()))
            .sideBySide(
                Runtime.getRuntime().availableProcessors(),
                Machine.availableMebibytes().orElse(0L));
    changes.ifPresent(
        lines -> testbed.recordCoverage(lines.instrumented(Machine.cache("coverage"))));
    return output.run(
        () -> decide(gate),
        keepGoing ? GateResult::lacking : GateResult::useful,
        share,
        testbed,
        new Invocation(commandLine(), store.path()),
        decision -> {
          if (shard == null) {
            return print(decision, output);
          }
          String done =
              "Shard %s is done, and decides nothing: run 'ordeal gate' on the stores of all shards."
                  .formatted(shard);
          output.print(decision.summary(GateCommand::headline).unfinished(done));
          return ExitCode.PASS;
        });
  }

  /** Lets pods make the results, and judges them here. */
  private int inPods(Gate gate, Console console, SummaryOutput output) {
    // Pods know nothing of the results that are here, so they may make any that the policy demands.
    List<Work> all = gate.decide(policy, List.of(), List.of()).lacking();
    return kubernetes.run(
        console,
        new PodWork(
            Stream.of(system, baseline).filter(Objects::nonNull).toList(),
            all.stream().anyMatch(Work::needsFaultDisks),
            store.path().resolve("shards"),
            true,
            List.of(kubernetes.share(), "--store=" + PodMain.RESULTS)),
        shards -> {
          ExitCode made = ShardOptions.worst(shards.stream().map(ShardResult::exitCode));
          if (made == ExitCode.PASS) {
            return print(decide(gate), output);
          }
          output.print(
              decide(gate)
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
    String tested = options.system;
    like.messages().forEach(out()::println);
    Documents.saveText(
        policy,
        like.files.isEmpty()
            ? FirstPolicy.of(tested, topology)
            : FirstPolicy.like(tested, cluster, like.caveats(tested)));
    out()
        .printf(
            "Wrote %s. Next: ordeal gate --run --system %s --policy %s%n",
            policy, ShellWords.quoted(tested), ShellWords.quoted(policy.toString()));
    return ExitCode.PASS.number();
  }

  /** Returns the directory of the baseline; none if the baseline is a system. */
  private List<Path> storedBaseline() {
    return baseline == null || Gate.isSystem(baseline) ? List.of() : List.of(Path.of(baseline));
  }

  private GateResult decide(Gate gate) {
    List<Path> paths = new ArrayList<>(results);
    if ((run || results.isEmpty()) && Gate.hasResults(store.path())) {
      paths.add(store.path());
    }
    return gate.decide(policy, paths, storedBaseline());
  }

  private ExitCode print(GateResult decision, SummaryOutput output) {
    ExitCode code = output.print(decision.summary(GateCommand::headline));
    if (json) {
      out().println(Documents.tree(decision));
    }
    return code == ExitCode.PASS ? code : ExitCode.VIOLATED;
  }

  private static String headline(Verdict verdict) {
    return switch (verdict) {
      case PASS -> "The gate is open: every rule that was asked for passed.";
      case FAIL -> "The gate is closed: this build has a failure.";
      case UNKNOWN -> "The gate is closed: the results do not show that every rule is met.";
    };
  }
}
