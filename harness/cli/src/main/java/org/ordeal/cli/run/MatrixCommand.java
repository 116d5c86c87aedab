package org.ordeal.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.console.SummaryOutput;
import org.ordeal.cli.kubernetes.ShardOptions;
import org.ordeal.cli.kubernetes.ShardOptions.PodWork;
import org.ordeal.cli.options.BuildOptions;
import org.ordeal.cli.options.LikeOption;
import org.ordeal.cli.options.PolicyFiles;
import org.ordeal.cli.options.SizeOptions;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.cli.options.SystemOptions;
import org.ordeal.cli.options.TrialOptions;
import org.ordeal.cluster.Systems;
import org.ordeal.history.Verdict;
import org.ordeal.kubernetes.job.PodMain;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.Documents;
import org.ordeal.suite.PropertyCheck;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.matrix.MatrixCell;
import org.ordeal.suite.matrix.MatrixSpecs;
import org.ordeal.suite.matrix.MatrixSpecs.MatrixPolicy;
import org.ordeal.suite.policy.Policy;
import org.ordeal.suite.release.GateEnvironment;
import org.ordeal.suite.release.GateReport;
import org.ordeal.suite.release.GateRequest;
import org.ordeal.suite.release.GateRequest.ResultPlaces;
import org.ordeal.suite.release.ReleaseGate;
import org.ordeal.suite.release.ReleaseGate.Persistence;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal matrix}: topology x flush x fault, guaranteed and measured. */
@Command(
    name = "matrix",
    description = {
      "Measures losses for every topology, flush mode and fault.",
      "Writes a policy with one rule for each cell, and runs it as the gate does. An interrupted matrix continues when the same command is called again.",
      "Exit code: 0 pass; 1 fail; 2 a cell is unknown, saw no loss although one is permitted, or was not run."
    },
    footer = {
      "  ordeal matrix --system reference --seeds 3",
      "  ordeal matrix --system rocketmq:5.5.1 --kubernetes ordeal --shards 8",
      "  ordeal matrix --shard 2/4 --store shard2",
      "  ordeal matrix --merge shard1,shard2,shard3,shard4 --store whole"
    })
public final class MatrixCommand extends Subcommand {

  private static final String MATRIX = "matrix";

  @Parameters(
      paramLabel = "WORKLOAD",
      arity = "0..1",
      defaultValue = "durability",
      description = "See 'ordeal help workloads'. Default: ${DEFAULT-VALUE}.")
  private String workload;

  @Mixin private BuildOptions build;

  @Option(
      names = "--topology",
      paramLabel = "TOPOLOGY",
      split = ",",
      description = "Rows. Default: all; those that the system does not have are skipped.")
  private List<Topology> topologies = List.of(Topology.values());

  @Option(
      names = "--flush",
      paramLabel = "MODE",
      split = ",",
      defaultValue = "sync,async",
      description = "Flush modes. Default: sync,async; with --like, that of the files.")
  private List<Flush> flushes = List.of(Flush.values());

  @Option(
      names = "--faults",
      paramLabel = "FAULT",
      split = ",",
      description =
          "Columns; '+' joins faults of one run. Default: kills, power losses and disk faults.")
  private List<String> faults = MatrixCell.FAULTS;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      defaultValue = "3",
      description = "Runs of each cell. Default: ${DEFAULT-VALUE}.")
  private int seeds;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "The first seed. Default: ${DEFAULT-VALUE}.")
  private long firstSeed;

  @Option(
      names = "--time",
      paramLabel = "DURATION",
      defaultValue = "30s",
      description =
          "Time for which the faults of each run are generated. Default: ${DEFAULT-VALUE}.")
  private Duration time;

  @Mixin private TrialOptions trial;
  @Mixin private LikeOption like;

  @Mixin private StoreOption store;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      defaultValue = "1/1",
      description =
          "This machine's share of the runs. A shard exits with 0 unless a run fails; --merge decides. Default: ${DEFAULT-VALUE}.")
  private String shard;

  @Option(
      names = "--merge",
      paramLabel = "DIR",
      split = ",",
      description =
          "Run nothing: merge the results of these stores and report. Of a run that several"
              + " have, the worst outcome counts.")
  private List<Path> merge = List.of();

  @Option(
      names = "--dry-run",
      description = "Print the missing runs and expected minutes of each cell, and start nothing.")
  private boolean dryRun;

  @Mixin private ShardOptions kubernetes;

  @Option(names = "--json", description = "Print the results as one JSON object, as the gate does.")
  private boolean json;

  @Override
  public Integer call() {
    refuseRepeatedProperties();
    Path directory = store.directory(MATRIX);
    Console console = Console.of(spec, json || kubernetes.prints());
    SummaryOutput output = new SummaryOutput(console, directory, null);
    return dryRun || kubernetes.prints()
        ? execute(directory, console, output)
        : output.around(() -> execute(directory, console, output));
  }

  private int execute(Path directory, Console console, SummaryOutput output) {
    boolean asJob = kubernetes.asked();
    if (!merge.isEmpty()) {
      if (dryRun) {
        throw new UsageException("--merge runs nothing, so it has no --dry-run.");
      }
      return print(merged(directory), output).number();
    }
    if (seeds < 1) {
      throw new UsageException("--seeds must be at least 1.");
    }
    Shard share = Shard.parse(shard);
    RunSpec usual = RunSpec.of(workload).withSeed(firstSeed);
    Servers cluster =
        like.files.isEmpty() ? usual.cluster().withProperties(build.single) : adopt(console);
    build.single.forEach(new PropertyCheck(build.system)::require);
    console.seed(firstSeed, Systems.traits(build.system));
    RunSpec common =
        usual
            .withSystem(build.system)
            .withCluster(cluster.withRuntime(trial.runtime))
            .withTime(time)
            .withRate(trial.rate)
            .withFullLoad(trial.fullLoad)
            .withWarmUp(trial.warmUp)
            .withRecovery(trial.recovery);
    if (kubernetes.prints()) { // It writes no file, and so no policy.
      return kubernetes.run(console, podWork(directory), _ -> ExitCode.INCONCLUSIVE);
    }
    // Clusters that run side by side would distort each other's times.
    Testbed testbed = common.cluster().simulated() ? output.wholeMachine() : output.testbed();
    MatrixPolicy planned =
        new MatrixSpecs(common, build.hardened, !like.files.isEmpty())
            .plan(
                cells(),
                seeds,
                () -> Systems.outline(build.system).orElseGet(() -> testbed.system(common)));
    Supplier<ReleaseGate> measured =
        () -> {
          List<Path> stored = Stream.of(directory).filter(ReleaseGate::hasResults).toList();
          // A digest only finds stored runs, so a preview without any needs no download.
          return gate(
              planned.policy(),
              build.system,
              stored,
              directory,
              name ->
                  dryRun && stored.isEmpty()
                      ? Documents.digest(name)
                      : testbed.system(common).digest());
        };
    if (dryRun) {
      measured.get().preview(testbed).forEach(console::summary);
      planned.policy().omitted().forEach(cell -> console.summary("Left out: " + cell));
      return ExitCode.PASS.number();
    }
    planned.write(directory);
    if (asJob) {
      return inPods(directory, console, output, () -> measured.get().report());
    }
    return output.run(
        measured.get(),
        Persistence.KEEP_GOING,
        share,
        testbed,
        commandLine(),
        report -> {
          ExitCode code = print(report, output);
          // A shard lacks the runs of the others, so only the merge can tell unknown from pass.
          return share.of() > 1 && code == ExitCode.INCONCLUSIVE ? ExitCode.PASS : code;
        });
  }

  /** Judges the runs of all shards where they are, by the policy that they share. */
  private GateReport merged(Path directory) {
    List<Path> shards = merge.stream().map(MatrixCommand::matrixIn).toList();
    Path policy = shards.getFirst().resolve(MatrixSpecs.POLICY);
    for (Path folder : shards) {
      try {
        if (!Files.readString(policy)
            .equals(Files.readString(folder.resolve(MatrixSpecs.POLICY)))) {
          throw new UsageException(
              "%s cannot be merged: it was run with other options than %s."
                  .formatted(folder, shards.getFirst()));
        }
      } catch (IOException e) {
        throw new UsageException(
            "%s is no directory of a matrix: it has no readable policy.yaml.".formatted(folder), e);
      }
    }
    List<Path> stored = shards.stream().filter(ReleaseGate::hasResults).toList();
    return gate(Policy.read(policy), null, stored, directory, _ -> "").report();
  }

  private static ReleaseGate gate(
      Policy policy,
      @Nullable String system,
      List<Path> stored,
      Path directory,
      UnaryOperator<String> digests) {
    return new ReleaseGate(
        new GateRequest(
            policy, policy.rules(), system, null, new ResultPlaces(stored, directory, true)),
        GateEnvironment.of(digests, PolicyFiles::read));
  }

  private PodWork podWork(Path directory) {
    boolean disks =
        cells().stream()
            .anyMatch(cell -> Testbed.needsFaultDisks(FaultRequest.parse(cell.faultArgs())));
    List<String> arguments = List.of(kubernetes.share(), "--dir=" + PodMain.RESULTS);
    return new PodWork(List.of(build.system), disks, directory.resolve("shards"), true, arguments);
  }

  private int inPods(
      Path directory, Console console, SummaryOutput output, Supplier<GateReport> measured) {
    // Only runs of this build count, so the share of a failed pod shows as not run.
    return kubernetes.run(
        console,
        podWork(directory),
        shards ->
            ShardOptions.merged(
                shards, print(measured.get(), output), console.interruption().asked()));
  }

  private ExitCode print(GateReport decision, SummaryOutput output) {
    if (json) {
      out().println(Documents.tree(decision.json()));
    }
    return output.print(decision.summary(MatrixCommand::headline));
  }

  private static String headline(Verdict verdict) {
    return switch (verdict) {
      case PASS -> "Every cell of the matrix passed.";
      case FAIL -> "A guarantee was violated.";
      case UNKNOWN -> "No failure was found, but some cells are unknown or were not run.";
    };
  }

  /** Returns the matrix of a store, or the path itself if it is not a store with a matrix. */
  private static Path matrixIn(Path path) {
    return Files.isDirectory(path.resolve(MATRIX)) ? path.resolve(MATRIX) : path;
  }

  /** Returns the cluster of {@code --like}, and makes it the only topology. */
  private Servers adopt(Console console) {
    SystemOptions tested = new SystemOptions();
    tested.system = build.system;
    tested.single = build.single;
    tested.flush = flushes.getFirst();
    if (flushes.size() > 1
        && given("--flush")
        && tested.properties().containsKey("flushDiskType")) {
      throw new UsageException("flushDiskType is given twice: drop --flush, or the property.");
    }
    Servers adopted = like.adopt(tested, new SizeOptions(), workload);
    build.system = tested.system;
    like.messages().forEach(console::log);
    like.caveats(build.system).forEach(console::log);
    topologies = List.of(tested.topology);
    flushes = given("--flush") ? flushes : List.of(tested.flush);
    return adopted;
  }

  private List<MatrixCell> cells() {
    List<MatrixCell> cells = new ArrayList<>();
    for (Topology topology : topologies) {
      for (Flush flush : flushes) {
        faults.forEach(fault -> cells.add(new MatrixCell(topology, flush, fault)));
      }
    }
    return cells;
  }
}
