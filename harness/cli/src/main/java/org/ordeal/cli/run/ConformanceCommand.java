package org.ordeal.cli.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.conformance.Targets;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.suite.AcceptedDifferences;
import org.ordeal.suite.ConformanceSession;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.policy.Policy;
import org.ordeal.workloads.control.HostPort;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordeal conformance}. */
@Command(
    name = "conformance",
    description = {
      "Compares a broker's answers with those of Apache RocketMQ.",
      "Sends raw requests of the remoting protocol to one broker and its NameServer. Each answer"
          + " must be like the recorded one of one release: 5.1.0, 5.5.0 or 5.5.1.",
      "Exit code: 0 all alike; 1 a difference; 2 a case that was late in some tries, or has no"
          + " recorded answers, or an interrupt; 64 wrong usage; 75 no broker."
    },
    footer = {
      "  ordeal conformance --system rocketmq:5.5.0",
      "  ordeal conformance --namesrv 10.0.0.5:9876 --area sending,pulling",
      "  ordeal conformance --system 'exec:./my-broker --quiet'"
    })
public sealed class ConformanceCommand extends Subcommand permits RecordCommand {

  @Option(
      names = "--system",
      paramLabel = "SYSTEM",
      description =
          "reference, rocketmq:VERSION, dist:DIR or exec:COMMAND. Default: reference, or the system"
              + " behind --namesrv.")
  @Nullable String system;

  @Option(
      names = "--namesrv",
      paramLabel = "HOST:PORT",
      description =
          "Compare the broker that this NameServer knows. The cases create hundreds of topics"
              + " there.")
  @Nullable String nameServer;

  @Option(
      names = "--broker",
      paramLabel = "HOST:PORT",
      description =
          "Where the broker is, if the address that the NameServer tells is not reachable.")
  @Nullable String broker;

  @Option(
      names = "--area",
      paramLabel = "AREA",
      split = ",",
      description = "Only the cases of these areas, such as sending. Default: all.")
  List<String> areas = List.of();

  @Option(
      names = "--case",
      paramLabel = "AREA/NAME",
      split = ",",
      description = "Only these cases, such as sending/first.")
  public List<String> cases = List.of();

  @Option(
      names = "--property",
      paramLabel = "NAME=VALUE",
      description = "A property of the broker that is started; may be given several times.")
  public Map<String, String> properties = Map.of();

  @Option(
      names = "--baseline",
      paramLabel = "SYSTEM|DIR",
      description =
          "An earlier build, or the directory of its result. Only differences that it does not have"
              + " count.")
  @Nullable String baseline;

  @Option(
      names = "--accept",
      paramLabel = "FILE",
      description = "Differences that you have chosen, in YAML: \"CASE DIFFERENCE\": REASON.")
  @Nullable Path accept;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Draws other requests in the area sequences. Default: 0.")
  int seed;

  @Option(names = "--json", description = "Print one JSON object for each case, one a line.")
  boolean json;

  @Mixin private StoreOption store;

  @SuppressWarnings("NullAway.Init") // set by call
  private Testbed testbed;

  @Override
  public Integer call() {
    Console console = Console.of(spec, json);
    testbed = console.testbed();
    return console.interruptible(
        "Interrupted before the first case.", () -> testbed.interrupting(this::execute));
  }

  ExitCode execute() throws InterruptedException {

    ConformanceSuite suite = suite();
    var accepted =
        accept == null ? new AcceptedDifferences(Map.of()) : AcceptedDifferences.read(accept);
    ConformanceReport before = baseline(suite);
    testbed.stopIfAsked();
    UnaryOperator<Case> waived = each -> accepted.apply(each.since(before));

    if (!before.build().isEmpty() && before.build().equals(tested().build())) {
      throw new UsageException(
          "The baseline is the very build that is tested, so it would waive every difference.");
    }
    Path directory = directory();
    ConformanceReport answered =
        tested()
            .compare(
                suite,
                directory,
                each -> {
                  Case shown = waived.apply(each);
                  if (each.outcome().decided()) {
                    print(shown);
                  } else if (!shown.passed()) {
                    testbed.log(shown.text());
                  }
                })
            .map(waived);
    ConformanceReport report =
        suite.heldToOneRelease(answered, tested().system(), before.cases()).map(accepted::apply);
    report.cases().stream().filter(each -> !answered.cases().contains(each)).forEach(this::print);
    write(report, directory);
    if (baseline != null) {
      long all = report.cases().stream().filter(each -> !each.passed()).count();
      (json ? err() : out())
          .printf(
              "New since %s: %s. Its own differences count as chosen.%n",
              before.system(), Plurals.counted(all, "differing case"));
    }
    return ExitCode.of(report.verdict());
  }

  /** Returns the result of the baseline, for which it may be started; without one, no cases. */
  private ConformanceReport baseline(ConformanceSuite suite) throws InterruptedException {
    String name = baseline;
    if (name == null) {
      return new ConformanceReport("", "", "", 0, List.of(), List.of());
    }
    if (!Policy.isSystem(name)) {
      return Documents.read(Path.of(name, ConformanceReport.FILE), ConformanceReport.class);
    }
    if (nameServer != null) {
      throw new UsageException("With --namesrv, --baseline is the directory of an earlier result.");
    }
    err().printf("Comparing the baseline, %s, first.%n", name);
    return session(name).compare(tested().possible(suite), directory(), _ -> {});
  }

  /** Returns a new directory for one result, named by the present time. */
  Path directory() {
    String now = Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
    return store.directory("conformance").resolve(now.replaceAll("[-:Z]", ""));
  }

  ConformanceSuite suite() {
    if (!areas.isEmpty() && !cases.isEmpty()) {
      throw new UsageException("--area and --case cannot be combined.");
    }
    ConformanceSuite wanted =
        cases.isEmpty() ? ConformanceSuite.of(areas) : ConformanceSuite.ofCases(cases);
    Optional<String> impossible = tested().impossibleAreas(wanted);
    if (impossible.isPresent() && !(areas.isEmpty() && cases.isEmpty())) {
      throw new UsageException(impossible.get());
    }
    return wanted.withSeed(seed);
  }

  private ConformanceSession tested() {
    return session(system != null ? system : nameServer == null ? "reference" : "");
  }

  /**
   * Returns the session with the broker behind {@code --namesrv}, or with a newly started broker.
   */
  ConformanceSession session(String name) {
    String server = nameServer;
    if (server != null && !properties.isEmpty()) {
      throw new UsageException("--property is for a broker that is started, not for --namesrv.");
    }
    return new ConformanceSession(
        testbed,
        name,
        properties,
        server == null
            ? null
            : () ->
                Targets.discover(name, address(server), broker == null ? null : address(broker)),
        testbed::log);
  }

  private void print(Case result) {
    out().println(json ? Documents.tree(result).toString() : result.text());
  }

  private void write(ConformanceReport report, Path directory) {
    try {
      Path page = report.write(directory);
      PrintWriter summary = json ? err() : out();
      for (var impact : report.ranked().entrySet()) {
        summary.printf("%n%s%n", impact.getKey().title());
        for (var cause : impact.getValue().entrySet()) {
          String ids = String.join(", ", cause.getValue().stream().map(Case::id).toList());
          summary.printf("  %s%n      %s%n", cause.getKey(), ids);
        }
      }
      summary.println();
      summary.println(report.headline() + " " + report.versions());
      report.untested().forEach(summary::println);
      summary.println("report " + page);
    } catch (IOException e) {
      throw new EnvironmentException(
          "The report could not be written to %s: %s.".formatted(directory, e), e);
    }
  }

  private static InetSocketAddress address(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 1 || !text.substring(colon + 1).matches("\\d{1,5}")) {
      throw new UsageException("An address is HOST:PORT, not '%s'.".formatted(text));
    }
    return HostPort.parse(text);
  }
}
