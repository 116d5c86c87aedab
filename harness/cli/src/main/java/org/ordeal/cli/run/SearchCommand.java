package org.ordeal.cli.run;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.kubernetes.ShardOptions;
import org.ordeal.cli.kubernetes.ShardOptions.PodWork;
import org.ordeal.cli.kubernetes.ShardOptions.ShardResult;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.systems.ChangedLines;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Plurals;
import org.ordeal.kubernetes.job.PodMain;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import org.ordeal.suite.PropertyCheck;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.draw.TrialSpace;
import org.ordeal.suite.draw.TrialSpace.SpaceLimits;
import org.ordeal.suite.release.ReleaseGate;
import org.ordeal.suite.search.BugSearch;
import org.ordeal.suite.search.SearchBudget;
import org.ordeal.suite.search.SearchProgress;
import org.ordeal.suite.search.SearchRequest;
import org.ordeal.suite.search.SearchResults;
import org.ordeal.suite.search.SearchSubject;
import org.ordeal.suite.search.SymptomRow;
import org.ordeal.suite.trial.BuildName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code ordeal search}: random simulated trials, for as long as the user likes. */
@Command(
    name = "search",
    description = {
      "Searches for bugs with random trials.",
      "A seed draws each trial: a simulated cluster with its settings, features and faults, or a walk on one store. Failures are shrunk, and equal symptoms are one row. The same command continues an earlier search.",
      "Exit code: 0 nothing found, or nothing that the baseline lacks; 1 a violation; 2 a symptom is undecided."
    },
    footer = {
      "  ordeal search --system 5.5.1 --time 10m",
      "  ordeal search --system dist:build --baseline 5.5.1 --time 8h",
      "  ordeal search --system dist:build --time 8h --shard 2/4 --store shard2",
      "  ordeal search --merge shard1,shard2,shard3,shard4",
      "  ordeal search --system dist:build --time 8h --kubernetes ordeal --shards 8"
    })
public final class SearchCommand extends Subcommand {
  /** The system property that leaves all shrinking to a later call. */
  private static final String NO_SHRINKING = "ordeal.search.noShrinking";

  private static final int PREVIEWED_TRIALS = 5;
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(30);

  @Option(
      names = "--system",
      paramLabel = "SYSTEM",
      defaultValue = "reference",
      description =
          "System under test: reference, a version of Apache RocketMQ such as 5.5.0, or dist:DIR. Default: ${DEFAULT-VALUE}.")
  private String system;

  @Option(
      names = "--baseline",
      paramLabel = "SYSTEM",
      description =
          "Your last release. Changed code gets more trials, and failures that it has too do not count. Default: none.")
  private @Nullable String baseline;

  @Option(
      names = "--time",
      paramLabel = "DURATION",
      defaultValue = "10m",
      description = "Time after which no further trial begins. Default: ${DEFAULT-VALUE}.")
  private Duration time;

  @Option(
      names = "--trials",
      paramLabel = "N",
      description =
          "End after the first N trials of the seed, all shards together. Default: no limit.")
  private int trials = Integer.MAX_VALUE;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Seed of all trials. Default: ${DEFAULT-VALUE}.")
  private long seed;

  @Option(
      names = "--topology",
      paramLabel = "TOPOLOGY",
      split = ",",
      description = "Topologies to draw from. Default: all that the system has.")
  private List<Topology> topologies = List.of();

  @Option(
      names = "--property",
      paramLabel = "NAME=VALUE",
      description = "A property that every trial has; may be given several times.")
  private Map<String, String> properties = Map.of();

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      defaultValue = "1/1",
      description = "This machine's share of the trials. Default: ${DEFAULT-VALUE}.")
  private String shard;

  @Option(
      names = "--merge",
      paramLabel = "DIR",
      split = ",",
      description = "Run nothing: report the searches in these stores as one.")
  private List<Path> merge = List.of();

  @Mixin private ShardOptions kubernetes;

  @Option(names = "--dry-run", description = "Print the first trials, and start nothing.")
  private boolean dryRun;

  @Option(names = "--json", description = "Print the results as one JSON object.")
  private boolean json;

  @Mixin private StoreOption store;

  private Instant nextLine = Instant.MIN;

  @Override
  public Integer call() {
    refuseRepeatedProperties();
    if (trials < 1) {
      throw new UsageException("--trials must be at least 1.");
    }
    if (dryRun) {
      refuse("has no effect with --dry-run", "--json", "--kubernetes");
    }
    boolean asJob = kubernetes.asked();
    Shard share = Shard.parse(shard);
    Console console = Console.of(spec, json || kubernetes.prints());
    if (!merge.isEmpty()) {
      refuse(
          "has no effect with --merge",
          "--system",
          "--baseline",
          "--time",
          "--trials",
          "--seed",
          "--topology",
          "--property",
          "--shard",
          "--dry-run",
          "--kubernetes",
          "--store");
      return print(SearchResults.merged(merge), false, null, console).number();
    }
    int processors = Runtime.getRuntime().availableProcessors();
    Testbed testbed =
        console.testbed().sideBySide(processors, Machine.availableMebibytes().orElse(0L));
    String name = SpecFile.systemName(system);
    SystemUnderTest build = resolve(testbed, name);
    properties.forEach(new PropertyCheck(name)::require);
    String oldName = baseline == null ? "" : SpecFile.systemName(baseline);
    SystemUnderTest old = baseline == null ? null : resolve(testbed, oldName);
    if (old != null && old.digest().equals(build.digest())) {
      console.summary(ReleaseGate.ignoredBaseline(oldName));
      old = null;
    }
    SpaceLimits limits = new SpaceLimits(topologies, KnownKeys.spelling("", properties));
    TrialSpace space = TrialSpace.of(name, build, old, limits);
    var _ = space.draw(seed, 0); // A wrong command line creates no directory.
    console.seed(seed, Systems.traits(name));
    console.summary(SearchText.space(space, old != null));
    if (dryRun) {
      IntStream.range(0, given("--trials") ? trials : Integer.MAX_VALUE)
          .filter(share::has)
          .limit(given("--trials") ? trials : PREVIEWED_TRIALS)
          .forEach(
              number ->
                  SearchText.trial(number, space.draw(seed, number)).forEach(console::summary));
      return ExitCode.PASS.number();
    }
    SearchRequest request =
        new SearchRequest(
            new BuildName(name, build.digest()),
            old == null ? null : new BuildName(oldName, old.digest()),
            seed,
            limits,
            share,
            Testbed.harnessDigest());
    if (asJob) {
      return inPods(request, space, console);
    }
    Optional<ChangedLines> changes = old == null ? Optional.empty() : ChangedLines.of(build, old);
    try (BugSearch search =
        BugSearch.open(
            request, space, changes, testbed, store.directory("search"), commandLine())) {
      return console.interruptible("The search was interrupted.", () -> run(search, console));
    }
  }

  private int inPods(SearchRequest request, TrialSpace space, Console console) {
    Path folder = store.directory("search").resolve("shards");
    List<String> systems =
        Stream.concat(Stream.of(system), Stream.ofNullable(baseline))
            .map(SpecFile::systemName)
            .distinct()
            .toList();
    List<String> arguments = List.of(kubernetes.share(), "--store=" + PodMain.RESULTS);
    return kubernetes.run(
        console,
        new PodWork(systems, false, folder, true, arguments),
        shards -> {
          List<Path> folders = shards.stream().map(ShardResult::folder).toList();
          SearchResults results =
              SearchResults.mergedFor(
                  SearchSubject.of(request.of(new Shard(1, shards.size())), space), folders);
          // The results of a pod that has failed may be those of an earlier call.
          ExitCode pods = ShardOptions.worst(shards.stream().map(ShardResult::exitCode));
          return ShardOptions.worst(
              Stream.of(pods, print(results, pods != ExitCode.PASS, folder, console)));
        });
  }

  private static SystemUnderTest resolve(Testbed testbed, String name) {
    RunSpec run = SpecFile.defaults().withSystem(name);
    return testbed.system(run.withCluster(run.cluster().withRuntime(Servers.SIMULATION)));
  }

  private ExitCode run(BugSearch search, Console console) {
    int before = search.state().effort().trials();
    if (before > 0 || !search.state().numbers().begun().isEmpty()) {
      console.log("Continuing after %s.".formatted(Plurals.counted(before, "trial")));
    }
    boolean interrupted = false;
    try {
      search.run(
          new SearchBudget(Instant.now().plus(time), trials, !Boolean.getBoolean(NO_SHRINKING)),
          (state, news) -> progress(console, state, news));
    } catch (InterruptedException asked) {
      interrupted = true;
      console.log("The search was interrupted. The same command continues it.");
    }
    return print(search.results(), interrupted, search.directory(), console);
  }

  private ExitCode print(
      SearchResults found, boolean unfinished, @Nullable Path directory, Console console) {
    SearchProgress state = found.state();
    boolean partial = unfinished || !found.missingShards().isEmpty();
    SearchText.report(found).forEach(console::summary);
    Verdict verdict =
        partial && state.verdict() == Verdict.PASS ? Verdict.UNKNOWN : state.verdict();
    console.verdict(
        verdict,
        verdict == state.verdict() ? SearchText.headline(state) : "The search did not finish.");
    if (directory != null) {
      console.summary("results " + directory);
    }
    if (json) {
      ObjectNode results = (ObjectNode) Documents.tree(state);
      results.remove(List.of("numbers", "reach")); // only for the next call
      results.put("verdict", verdict.label()).put("directory", Objects.toString(directory, null));
      results.set("unsetSwitches", Documents.tree(found.unsetSwitches()));
      console.result(results.toString());
    }
    return ExitCode.of(verdict);
  }

  private void progress(Console console, SearchProgress state, List<SymptomRow> news) {
    news.forEach(
        row -> console.log("trial %d: %s".formatted(row.witness().trial(), SearchText.title(row))));
    if (Instant.now().isAfter(nextLine)) {
      console.log(SearchText.effort(state));
      nextLine = Instant.now().plus(BETWEEN_LINES);
    }
  }
}
