package org.ordeal.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.kubernetes.ShardOptions;
import org.ordeal.cli.kubernetes.ShardOptions.PodWork;
import org.ordeal.cli.kubernetes.ShardOptions.ShardResult;
import org.ordeal.cli.options.LikeOption;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.cli.options.StoredBuild;
import org.ordeal.cli.options.SystemOptions;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.Systems;
import org.ordeal.explore.Exploration;
import org.ordeal.explore.IsolatedMember;
import org.ordeal.explore.WalkResult;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.ExplorationSpec;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.history.Verdict;
import org.ordeal.kubernetes.job.PodMain;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordeal explore}: thousands of power losses of one broker, from one recorded load. */
@Command(
    name = "explore",
    description = {
      "Recovers thousands of stores that a power loss could leave.",
      "Records the disk of one broker under load, and starts the broker on crash images of it."
    },
    footer = {"  ordeal explore --system rocketmq:5.5.1 --flush sync --time 60s"})
public final class ExploreCommand extends Subcommand {

  @Mixin private SystemOptions tested = new SystemOptions();
  @Mixin private LikeOption like;

  @Option(
      names = "--time",
      paramLabel = "DURATION",
      defaultValue = "60s",
      description = "How long images are tried, after the recording. Default: ${DEFAULT-VALUE}.")
  private Duration time;

  @Option(
      names = "--metadata",
      paramLabel = "RULES",
      description =
          "What a power loss does to names and sizes: ext4, xfs, or strict (POSIX and no more)."
              + " Default: strict for the reference broker, else ext4.")
  private @Nullable MetadataMode metadata;

  @Option(
      names = "--require",
      paramLabel = "GUARANTEE",
      description = "Which losses fail: documented, keeps (all), none. Default: ${DEFAULT-VALUE}.")
  private Requirement require = Requirement.DOCUMENTED;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Default: a random one, which is printed.")
  private long seed = new SecureRandom().nextLong(1L << 48);

  @Option(
      names = "--record",
      paramLabel = "DIR",
      description = "Draw images from the record of this exploration, with its settings.")
  private @Nullable Path record;

  @Option(
      names = "--image",
      paramLabel = "DIR",
      description =
          "Start a broker on one kept image, or repeat a walk of a search. --system may name another build.")
  private @Nullable Path image;

  @Mixin private StoreOption store;

  @Mixin private ShardOptions kubernetes;

  @Option(names = "--json", description = "Print exploration.json to standard output at the end.")
  private boolean json;

  ExploreCommand() {
    tested.topology = Topology.SINGLE;
  }

  @Override
  public Integer call() {
    Console console = Console.of(spec, json || kubernetes.prints());
    if (image != null && Files.exists(image.resolve(WalkResult.FILE))) {
      return repeatWalk(console, image);
    }
    Path earlier = image == null ? record : Exploration.origin(image);
    ExplorationSpec request = earlier == null ? fresh() : stored(earlier);
    console.seed(seed, Systems.traits(request.system()));
    if (!like.files.isEmpty()) {
      console.log(
          "From your files: %s with %s.".formatted(tested.topology, tested.flush.property()));
    }
    if (kubernetes.asked()) {
      return inPods(console, request.system());
    }
    return console.interruptible(
        "The exploration was interrupted.",
        () -> console.testbed().interrupting(() -> here(console, request)));
  }

  private int repeatWalk(Console console, Path directory) {
    refuse(
        "has no effect on a walk",
        "--topology",
        "--flush",
        "--like",
        "--metadata",
        "--hardened",
        "--property",
        "--time",
        "--require",
        "--seed",
        "--record",
        "--store",
        "--kubernetes");
    WalkResult before = WalkResult.read(directory);
    String system =
        given("--system") ? tested.system : StoredBuild.located(before.system(), directory);
    return new WalkReplay(console, json).run(system, before.walk());
  }

  private ExitCode here(Console console, ExplorationSpec request) throws InterruptedException {
    try {
      boolean records = image == null && record == null;
      Exploration exploration = new Exploration(request, store.path(), records, console.progress());
      return ExitCode.of(
          image == null ? explore(console, exploration) : repeat(console, exploration, image));
    } catch (IOException | ClusterException e) {
      throw new EnvironmentException("The exploration broke off: " + e.getMessage(), e);
    }
  }

  /** Each shard records a load of its own, with the next seed, and explores it for all the time. */
  private int inPods(Console console, String system) {
    return kubernetes.run(
        console,
        new PodWork(
            List.of(system),
            true,
            store.path().resolve("explore-shards").resolve("seed-" + seed),
            false,
            List.of("--seed={shard+%d}".formatted(seed - 1), "--store=" + PodMain.RESULTS)),
        shards -> {
          for (ShardResult one : shards) {
            console.summary("exit code %d: %s".formatted(one.exitCode().number(), one.folder()));
          }
          return ShardOptions.worst(shards.stream().map(ShardResult::exitCode));
        });
  }

  private ExplorationSpec fresh() {
    Map<String, String> properties = new TreeMap<>(like.adoptOne(tested).properties());
    properties.keySet().removeAll(IsolatedMember.SMALL_STORE.keySet());
    properties.putAll(tested.properties());
    Configuration group = new Configuration(tested.topology, tested.flush, properties);
    MetadataMode rules = metadata != null ? metadata : Exploration.defaultMetadata(tested.system);
    return new ExplorationSpec(tested.system, group, rules, require, time, seed);
  }

  private ExplorationSpec stored(Path earlier) {
    if (record != null && image != null) {
      throw new UsageException("--record and --image cannot be combined.");
    }
    refuse(
        "cannot be changed: the record was made with its own",
        "--topology",
        "--flush",
        "--like",
        "--metadata",
        "--hardened");
    if (!Files.isRegularFile(earlier.resolve("ledger.json"))) {
      throw new UsageException("%s is no exploration with a record.".formatted(earlier));
    }
    ExplorationSpec before = ExplorationResults.read(earlier).subject().spec();
    Map<String, String> properties = new TreeMap<>(before.configuration().properties());
    properties.putAll(tested.properties());
    return new ExplorationSpec(
            given("--system") ? tested.system : StoredBuild.located(before.system(), earlier),
            before.configuration(),
            before.metadata(),
            given("--require") ? require : before.require(),
            time,
            seed)
        .with(properties);
  }

  private Verdict explore(Console console, Exploration exploration) throws IOException {
    List<String> caveats = new ArrayList<>(like.caveats(tested.system));
    if (!like.files.isEmpty()) {
      caveats.add(
          "An exploration then sets %s.".formatted(new TreeMap<>(IsolatedMember.SMALL_STORE)));
    }
    ExplorationResults results = exploration.run(record, caveats);
    Path directory = exploration.directory();
    Path page = directory.resolve("report.html");

    console.verdict(results.verdict(), results.reason());
    for (FailureGroup group : results.groups()) {
      console.summary(
          "%n%s (images: %d): %s".formatted(group.status(), group.images(), group.message()));
      console.summary("  " + group.anomaly().example());
      group.story().losses().stream()
          .limit(group.shrunk() ? 3 : 0)
          .forEach(loss -> console.summary("  " + loss));
      if (group.fails()) {
        console.summary("  " + group.recognition());
      }
      if (group.images() > 0) {
        console.summary("  " + exploration.command(group));
      }
    }
    results.effort().obligations().lines().forEach(console::summary);
    results.notes().forEach(note -> console.summary("note: " + note));
    console.summary(
        "distinct images %d in %d s, starts of a broker process %d"
            .formatted(
                results.effort().images(),
                results.effort().millis() / 1000,
                results.effort().byProcess()));
    console.summary("report " + page);
    if (json) {
      console.result(Documents.text(results));
    }
    return results.verdict();
  }

  private Verdict repeat(Console console, Exploration exploration, Path kept)
      throws IOException, ClusterException, InterruptedException {
    ImageResult outcome = exploration.repeat(kept);
    Verdict verdict = outcome.passed() ? Verdict.PASS : Verdict.FAIL;
    console.verdict(
        verdict,
        "The broker %s on this image."
            .formatted(outcome.passed() ? "keeps its guarantees" : "violates a guarantee"));
    outcome.anomalies().forEach(anomaly -> console.summary(anomaly.describe()));
    console.summary("logs " + exploration.directory().resolve("nodes"));
    if (json) {
      console.result(Documents.text(outcome));
    }
    return verdict;
  }
}
