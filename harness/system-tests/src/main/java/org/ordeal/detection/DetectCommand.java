package org.ordeal.detection;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.PluginCommand;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.options.PolicyFiles;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.systems.DistributionProvider;
import org.ordeal.cluster.systems.RocketmqProvider;
import org.ordeal.detection.ForkSet.Fork;
import org.ordeal.detection.Scoreboard.ClosingRow;
import org.ordeal.detection.Scoreboard.ForkOutcome;
import org.ordeal.detection.Scoreboard.ForkTry;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.ledger.ResultScan;
import org.ordeal.suite.policy.FirstPolicy;
import org.ordeal.suite.policy.Policy;
import org.ordeal.suite.release.GateEnvironment;
import org.ordeal.suite.release.GateRequest;
import org.ordeal.suite.release.GateRequest.ResultPlaces;
import org.ordeal.suite.release.ReleaseGate;
import org.ordeal.suite.release.ReleaseGate.Persistence;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal dev detect}: scores the gate on forks of Apache RocketMQ. */
@Command(
    name = "detect",
    hidden = true,
    description = {
      "Scores the gate on forks of Apache RocketMQ that have one bug each, in one shared build.",
      "Needs a checkout of the repository. The same command continues an interrupted set.",
      "Exit code: 0 every bug was caught; 1 a bug was missed, or an unchanged release failed; 2 the gate"
          + " lacked results; 64 a rule does not match."
    },
    footer = {
      "  ordeal dev detect benchmarks/forks/six.yaml",
      "  ordeal dev detect my-forks.yaml my-bug --build dist"
    })
public final class DetectCommand extends Subcommand implements PluginCommand {
  private static final String POLICY = "ordeal-policy.yaml";

  @Parameters(
      index = "0",
      paramLabel = "FILE",
      arity = "1",
      split = ",",
      description = "Sets of forks.")
  private List<Path> files = new ArrayList<>();

  @Parameters(index = "1..*", paramLabel = "NAME", description = "Forks that are on. Default: all.")
  private List<String> names = List.of();

  @Option(
      names = "--build",
      paramLabel = "DIR",
      description =
          "Only write the build, for --system dist:DIR. DIR/conf/forks names the forks that are on.")
  private @Nullable Path target;

  @Mixin private StoreOption store;

  @Override
  public Integer call() {
    ForkSet set = files.stream().map(ForkSet::read).reduce(ForkSet::and).orElseThrow();
    List<Fork> forks =
        names.isEmpty()
            ? set.forks()
            : names.stream()
                .distinct()
                .map(name -> UsageException.named("fork", name, set.forks(), Fork::name))
                .toList();
    Console console = Console.of(spec, false);
    List<Path> jars = new RocketmqProvider().serverJars(set.release(), console::log);
    return console.interruptible(
        "The scoring was interrupted. The same command continues.",
        () -> {
          try {
            // A search aims at all changed code, so a build for users has no fork that is off.
            ForkBuild build = ForkBuild.of(target == null ? set.forks() : forks, jars);
            if (target == null) {
              build.writeTo(dist(), List.of());
              return score(set.release(), forks, console);
            }
            build.writeTo(target, forks);
            console.result("Wrote %s. On: %s.".formatted(target, names(forks)));
            return ExitCode.PASS;
          } catch (IOException e) {
            throw new EnvironmentException("The forks cannot be written: %s.".formatted(e), e);
          }
        });
  }

  private Path dist() {
    return store.directory(RunDirectory.DETECTION).resolve("rocketmq").toAbsolutePath();
  }

  private String system() {
    return new DistributionProvider().scheme() + ":" + dist();
  }

  private ExitCode score(String release, List<Fork> forks, Console console)
      throws IOException, InterruptedException {
    Documents.saveText(dist().resolveSibling(POLICY), FirstPolicy.of(system(), null));
    List<String> rules =
        Policy.read(dist().resolveSibling(POLICY)).rules().stream()
            .map(rule -> rule.scope().id())
            .toList();
    List<Fork> scored = forks.stream().filter(fork -> fork.notScored() == null).toList();
    String harness = Testbed.harnessDigest();
    // By the folder trials, a gate on the whole store knows that these runs are broken on purpose.
    var board =
        new Scoreboard(dist().resolveSibling("trials/" + release + ".json"), harness, rules);
    var _ = Systems.resolve(system(), console::log).trained(console::log); // while no fork is on
    console.log("The rules, in order: " + String.join(", ", rules));
    board.search(
        scored,
        (rule, on) -> {
          long caught =
              scored.stream().map(board::outcome).filter(ForkOutcome.CAUGHT::equals).count();
          console.log("%d caught so far. Next: %s; on: %s".formatted(caught, rule, names(on)));
          return attempt(harness, rule, on, console);
        });
    rules.stream()
        .flatMap(rule -> board.unexplained(rule).stream())
        .forEach(done -> console.result("No single fork explains " + describe(done)));
    for (Fork fork : forks) {
      String outcome =
          scored.contains(fork) ? board.outcome(fork).label() : "not scored. " + fork.notScored();
      var evidence = board.caught(fork.id(), harness).map(done -> " by " + describe(done));
      console.result(fork.name() + ": " + outcome + evidence.orElse(""));
    }
    List<ForkOutcome> outcomes = scored.stream().map(board::outcome).toList();
    console.result(
        "Caught %d of %d; at the first try %d. Not scored: %d."
            .formatted(
                Collections.frequency(outcomes, ForkOutcome.CAUGHT),
                scored.stream().filter(fork -> !fork.rules().isEmpty()).count(),
                scored.stream().filter(board::caughtAtFirstTry).count(),
                forks.size() - scored.size()));
    return Stream.of(ExitCode.VIOLATED, ExitCode.INCONCLUSIVE)
        .filter(code -> outcomes.stream().anyMatch(outcome -> outcome.exitCode == code))
        .findFirst()
        .orElse(ExitCode.PASS);
  }

  /** Does what {@code gate --run --only RULE} does, in a store of its own. */
  private ForkTry attempt(String harness, String rule, List<Fork> on, Console console)
      throws IOException, InterruptedException {
    String key = Documents.digest(List.of(harness, names(on), ids(on)));
    Path runs = dist().resolveSibling("runs/%s-%.12s".formatted(rule, key));
    // The records stay with their runs, which an interrupted try takes up again.
    Path records = Files.createDirectories(runs.resolve(ForkSwitch.RAN));
    Files.deleteIfExists(dist().resolve(ForkSwitch.RAN));
    Files.createSymbolicLink(dist().resolve(ForkSwitch.RAN), records);
    ForkBuild.switchOn(dist(), on);
    // All tries share the results of the baseline.
    Path baseline = runs.resolve(ResultScan.BASELINE);
    Files.deleteIfExists(baseline);
    Files.createSymbolicLink(
        baseline, Files.createDirectories(dist().resolveSibling(ResultScan.BASELINE)));
    ReleaseGate gate = gate(rule, runs);
    // A testbed remembers the digest of a system, so each try needs a new one.
    Testbed testbed =
        console
            .testbed()
            .sideBySide(
                Runtime.getRuntime().availableProcessors(),
                Machine.availableMebibytes().orElse(0L));
    try {
      gate.complete(
          Persistence.STOP_AT_FAILURE,
          new Shard(1, 1),
          testbed,
          List.of("ordeal", "dev", "detect"),
          _ -> {});
    } catch (EnvironmentException e) {
      testbed.stopIfAsked();
      if (FileTree.directories(records).isEmpty()) {
        throw e;
      }
      console.log("The rule broke off, perhaps because of a fork: " + e.getMessage());
    }
    List<Fork> ran = on.stream().filter(one -> Files.exists(records.resolve(one.name()))).toList();
    List<ClosingRow> reasons =
        gate.report().rows().stream()
            .filter(row -> row.verdict() != Verdict.PASS)
            .map(
                row ->
                    new ClosingRow(
                        row.verdict() == Verdict.FAIL,
                        "%s: %s %s"
                            .formatted(
                                row.name(), row.text(), row.evidence().stream().limit(1).toList())))
            .toList();
    ForkTry done = new ForkTry(harness, rule, ids(on), ids(ran), reasons);
    console.log("ran: %s; %s".formatted(names(ran), describe(done)));
    return done;
  }

  /** Returns the gate of the build as it is switched now. It knows nothing of forks. */
  private ReleaseGate gate(String rule, Path runs) {
    Policy policy = Policy.read(dist().resolveSibling(POLICY));
    ResultPlaces places =
        new ResultPlaces(Stream.of(runs).filter(ReleaseGate::hasResults).toList(), runs, false);
    return new ReleaseGate(
        new GateRequest(
            policy, policy.only(List.of(rule), null), system(), policy.baseline(), places),
        GateEnvironment.of(name -> Systems.resolve(name, _ -> {}).digest(), PolicyFiles::read));
  }

  private static List<String> ids(List<Fork> forks) {
    return forks.stream().map(Fork::id).distinct().toList();
  }

  private static String names(List<Fork> forks) {
    return forks.isEmpty() ? "none" : forks.stream().map(Fork::name).collect(joining(", "));
  }

  private static String describe(ForkTry done) {
    String verdict = done.passed() ? "pass" : done.failed() ? "fail" : "unknown";
    return done.reasons().stream()
        .filter(reason -> reason.failed() || !done.failed())
        .map(one -> "\n  " + one.text())
        .collect(joining("", "%s (%s)".formatted(done.rule(), verdict), ""));
  }
}
