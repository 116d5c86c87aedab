package org.ordeal.cli.run;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.console.SummaryOutput;
import org.ordeal.cli.options.LikeOption;
import org.ordeal.cli.options.SizeOptions;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.cli.options.SystemOptions;
import org.ordeal.cli.options.TrialOptions;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Note;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.history.text.Plurals;
import org.ordeal.lint.DefectList;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.deployment.Deployment.Component;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Values;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.ProgramSpec;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ShellWords;
import org.ordeal.model.store.Documents;
import org.ordeal.reports.summary.Summary;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.program.SampleSender;
import org.ordeal.runner.run.Invocation;
import org.ordeal.suite.PropertyCheck;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.events.ClusterVariant;
import org.ordeal.suite.events.ComparisonResults;
import org.ordeal.suite.events.EventSuite;
import org.ordeal.suite.events.EventSuite.SuiteResult;
import org.ordeal.suite.events.Fix;
import org.ordeal.suite.events.TestEvent;
import org.ordeal.suite.events.TestReport;
import org.ordeal.suite.events.TestReport.TestedCluster;
import org.ordeal.suite.events.VariantComparison;
import org.ordeal.workloads.RehearsalWorkload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code ordeal test}: the one command for an operator. */
@Command(
    name = "test",
    preprocessor = VariantOptions.FlushModes.class,
    description = {
      "Says what a cluster like yours loses when things go wrong.",
      "Lints the files, and starts a cluster like them on Apache RocketMQ: the version that they"
          + " name, else the newest. It shows what an OK waits for. Then it kills the master, cuts it off, restarts all brokers in"
          + " turn, stalls a disk, cuts the power of the master and of all, and empties the master's disk.",
      "After --, a command runs your own program, with NAMESRV_ADDR set. Its messages are judged too.",
      "Exit code, for the settings as they are: 0 no guarantee was violated (they may still allow"
          + " losses), 1 one was, 2 an event is unknown or was not run, or the files have errors."
    },
    footer = {
      "  ordeal test conf/",
      "  ordeal test conf/ --flush sync,async",
      "  ordeal test conf/ --fix",
      "  ordeal test conf/ --instances 2 -- java -jar shop.jar",
      "  ordeal test conf/ --to new-conf/",
      "  ordeal test --system 5.5.1 --topology controller --flush async"
    })
public final class TestCommand extends Subcommand {

  private static final String WORKLOAD = RehearsalWorkload.NAME;

  /** A broker keeps a dead member in its group for up to 130 s; a rebalance follows in 20 s. */
  private static final Duration PROGRAM_RECOVERY = Duration.ofSeconds(150);

  @Parameters(
      paramLabel = "CONF",
      description =
          "Property files or manifests of one cluster, or their folder. Default: the cluster of"
              + " --system and --topology.")
  private List<Path> conf = List.of();

  @Option(
      names = "--fix",
      description =
          "Also test the settings that keep more, and show the change and its cost. Your files are"
              + " never written.")
  private boolean tryFix;

  @Option(
      names = "--events",
      paramLabel = "FAULT",
      split = ",",
      description =
          "Faults (see 'ordeal help faults'), each once, and acks for the table of acknowledgements. Default: ${DEFAULT-VALUE}.")
  private List<TestEvent> events = TestEvent.DEFAULT;

  @Option(
      names = "--instances",
      paramLabel = "N",
      description = "Processes of the program after --. Default: 1.")
  int instances = 1;

  @Option(
      names = "--topic",
      paramLabel = "NAME[:TYPE]",
      description =
          "Create a topic before the program starts, as gRPC clients need. Default: on demand.")
  List<String> topics = List.of();

  @Option(
      names = "--processed",
      paramLabel = "REGEX",
      description =
          "Finds the key of a finished message in a line of the program's output: 'shipped (\\S+)'.")
  @Nullable String processed;

  @Option(
      names = "--accepted",
      paramLabel = "REGEX",
      description =
          "The same for a key that the program has accepted: these keys must be processed, and no other.")
  @Nullable String accepted;

  @Option(
      names = "--check",
      paramLabel = "COMMAND",
      description = "Checks the program's data after each event; must end with 0.")
  @Nullable String check;

  @Option(
      names = "--spec",
      paramLabel = "FILE",
      description = "Your services as load.program, in JSON. Options override it.")
  private @Nullable Path file;

  @Mixin private VariantOptions vary;
  @Mixin private RolloutOption to;
  @Mixin private SystemOptions tested;
  @Mixin private LikeOption like;
  @Mixin private SizeOptions size;
  @Mixin private TrialOptions trial;
  @Mixin private StoreOption store;

  @Option(names = "--seed", paramLabel = "N", description = "Seed of the runs. Default: 1.")
  private long seed = 1;

  @Option(names = "--json", description = "Print the results as JSON to standard output.")
  private boolean json;

  @Option(names = "--dry-run", description = "Only print the cluster, changes and expected time.")
  private boolean dryRun;

  @Override
  public Integer call() {
    refuseRepeatedProperties();
    Console console = Console.of(spec, json);
    SummaryOutput output = new SummaryOutput(console, store.path(), null);
    return dryRun ? execute(console, output) : output.around(() -> execute(console, output));
  }

  private int execute(Console console, SummaryOutput output) {
    if (vary.compares()) {
      return compare(console, output);
    }
    refuse("needs --flush sync,async or --vary", "--trials");
    ProgramSpec program = program();
    if (program != null && program.samples() != null) {
      SampleSender.read(program.samples(), 0); // Refuses a wrong file before a cluster starts.
    }
    like.files = Stream.concat(conf.stream(), like.files.stream()).toList();
    tested.defaults = true;
    Servers servers = like.adopt(tested, size, WORKLOAD).withRuntime(trial.runtime);
    tested.single.forEach(new PropertyCheck(tested.system)::require);
    TestedFiles files = TestedFiles.read(like.files);
    RunSpec present = cluster(WORKLOAD, servers, program);
    RunSpec cluster =
        to.addTo(
            present, like.files, given("--nodes") ? servers.groupSize() : 0, given("--groups"));
    if (cluster.rollout() != null) {
      events =
          Stream.concat(events.stream().filter(_ -> given("--events")), Stream.of(TestEvent.CHANGE))
              .distinct()
              .toList();
    } else if (events.contains(TestEvent.CHANGE)) {
      throw new UsageException("The event upgrade needs --to, with the new files or release.");
    }
    if (trial.warmUp != null) {
      TestEvent.planSpeed(cluster); // Refuses a wrong warm-up before a cluster starts.
    }
    RunPlan plan = Testbed.planHere(cluster.withWarmUp(null));
    console.naming(servers.names());
    Testbed testbed = output.testbed();
    TestedCluster subject = subject(List.of(plan), testbed, tested.flush.property());
    Consumer<String> preview = dryRun ? console::summary : console::log;
    preview.accept(subject.title());
    Stream.concat(like.messages().stream(), subject.caveats().stream()).forEach(preview);
    // On two processors, a cluster's start, ageing and final read take as long as three events. A
    // change restarts every server twice.
    long seconds =
        (events.size() + (program == null ? 3L : 1L) + (cluster.rollout() == null ? 0 : 2))
                * (30 + 6L * size.groups * servers.groupSize())
            + (trial.warmUp == null ? 0 : TestEvent.speedTime(cluster).toSeconds());
    if (trial.warmUp != null) {
      events = Stream.concat(events.stream(), Stream.of(TestEvent.SPEED)).toList();
    }
    preview.accept(
        "Events: %s. Expect about %d min on two processors%s."
            .formatted(
                events.stream().map(TestEvent::title).collect(joining(", ")),
                Math.ceilDiv(seconds, 60),
                tryFix ? ", and as much for a fix" : ""));
    if (dryRun) {
      return (subject.broken() ? ExitCode.INCONCLUSIVE : ExitCode.PASS).number();
    }
    output.update(Summary.empty(subject.title()));
    EventSuite runs = new EventSuite(testbed, new Invocation(commandLine(), store.path()));
    boolean volumes =
        like.files.isEmpty()
            || !Deployment.read(like.files, plan.traits().release(), 0)
                .features()
                .contains(Component.PASSING_STORE);
    Function<RunSpec, SuiteResult> test =
        one -> volumes ? runs.run(one, events) : runs.run(one, events).withoutVolumes();
    return console.interruptible(
        "The test was interrupted.",
        () -> {
          SuiteResult before = test.apply(cluster);
          Fix fix = Fix.of(cluster, before.events());
          TestReport report = new TestReport(subject, before, fix, files.diff(fix), null);
          if (tryFix && !fix.settings().isEmpty() && !testbed.interrupted()) {
            output.update(report.summary(store.path()));
            console.progress().end();
            console.summary("Testing this change; your files stay as they are:");
            report.diff().forEach(console::summary);
            SuiteResult after = EventSuite.orNotTried(before, () -> test.apply(fix.apply(cluster)));
            report = new TestReport(subject, before, fix, report.diff(), after);
          }
          if (json) {
            console.result(Documents.text(report));
          }
          var settings = TestReport.settings(List.of(cluster));
          return output.print(report.summary(store.path()).withSettings(settings));
        });
  }

  private RunSpec cluster(String workload, Servers servers, @Nullable ProgramSpec program) {
    return RunSpec.of(workload)
        .withSystem(tested.system)
        .withCluster(servers)
        .withProgram(program)
        .withClients(clients(servers, program))
        .withRate(trial.rate)
        .withFullLoad(trial.fullLoad)
        .withWarmUp(trial.warmUp)
        .withRecovery(program == null || given("--recovery") ? trial.recovery : PROGRAM_RECOVERY)
        .withSeed(seed);
  }

  private int compare(Console console, SummaryOutput output) {
    refuse("cannot be part of a comparison", "--fix", "--to", "--spec", "--full-load");
    if (commandLine().contains("--") || program() != null) {
      throw new UsageException("A comparison runs no program: test each variant on its own.");
    }
    events = given("--events") ? events : TestEvent.COMPARED;
    if (events.contains(TestEvent.ACKS) || events.contains(TestEvent.CHANGE)) {
      throw new UsageException("The events acks and upgrade cannot be part of a comparison.");
    }
    List<ClusterVariant> variants = variants();
    List<RunPlan> plans =
        variants.stream().map(VariantComparison::forEvents).map(Testbed::planHere).toList();
    variants.forEach(variant -> TestEvent.planSpeed(variant.cluster()));
    console.naming(variants.getFirst().cluster().cluster().names());
    Testbed testbed = output.wholeMachine();
    List<String> names = variants.stream().map(ClusterVariant::name).toList();
    TestedCluster subject = subject(plans, testbed, String.join(" against ", names));
    var comparison =
        new VariantComparison(
            testbed, new Invocation(commandLine(), store.path()), variants, events, vary.trials());
    Consumer<String> preview = dryRun ? console::summary : console::log;
    preview.accept(subject.title());
    Stream.concat(like.messages().stream(), subject.caveats().stream()).forEach(preview);
    preview.accept(
        "Events: %s; each once on a real cluster%s. Then speed. Expect about %d min on two processors."
            .formatted(
                events.stream().map(TestEvent::title).collect(joining(", ")),
                comparison.simulates() ? ", and many times simulated" : "",
                Math.ceilDiv(comparison.expectedTime().toSeconds(), 60)));
    if (dryRun) {
      return (subject.broken() ? ExitCode.INCONCLUSIVE : ExitCode.PASS).number();
    }
    output.update(Summary.empty(subject.title()));
    return console.interruptible(
        "The comparison was interrupted.",
        () -> {
          ComparisonResults results = comparison.run(part -> output.update(part.summary(subject)));
          if (json) {
            console.result(Documents.text(results.document(subject)));
          }
          return output.print(results.summary(subject));
        });
  }

  /** Reads the files once for each variant, as if its values were given as options. */
  private List<ClusterVariant> variants() {
    like.files = Stream.concat(conf.stream(), like.files.stream()).toList();
    tested.defaults = true;
    Map<String, String> common = tested.single;
    Map<String, String> fixed = new HashMap<>(KnownKeys.spelling("", common));
    if (given("--flush")) {
      fixed.put(VariantOptions.FLUSH, tested.flush.property());
    }
    List<ClusterVariant> variants = new ArrayList<>();
    for (Map<String, String> values : vary.variants(fixed)) {
      tested.single = new HashMap<>(common);
      tested.single.putAll(values);
      String mode = values.get(VariantOptions.FLUSH);
      if (mode != null) {
        tested.flush = Values.flush(mode);
      }
      Servers servers =
          like.adopt(tested, size, VariantComparison.WORKLOAD).withRuntime(trial.runtime);
      tested.single.forEach(new PropertyCheck(tested.system)::require);
      if (servers.simulated()) {
        throw new UsageException(
            "A comparison needs real runs, and adds simulated ones by itself: drop --runtime.");
      }
      variants.add(
          new ClusterVariant(
              VariantOptions.name(values), cluster(VariantComparison.WORKLOAD, servers, null)));
    }
    return variants;
  }

  /** Counts the program's client nodes, and one of Ordeal's on each side of a partition. */
  private static int clients(Servers servers, @Nullable ProgramSpec program) {
    return program == null ? 2 : Math.min(2, servers.brokers().size()) + program.nodeCount();
  }

  /**
   * Takes the words after {@code --} out of the files, and returns their program; null for none.
   */
  private @Nullable ProgramSpec program() {
    List<String> words = commandLine();
    if (!words.contains("--") && file == null) {
      refuse(
          "needs a program: end the command with -- and the program's command",
          "--instances",
          "--topic",
          "--processed",
          "--accepted",
          "--check");
      if (events.stream().anyMatch(TestEvent::hitsProgram)) {
        throw new UsageException("The events of a program need -- and the program's command.");
      }
      return null;
    }
    ObjectNode fields = programFields();
    if (words.contains("--")) {
      // An argument such as @options belongs to the program as it was written.
      List<String> expanded = spec.root().commandLine().getParseResult().expandedArgs();
      conf = conf.subList(0, conf.size() - (expanded.size() - expanded.indexOf("--") - 1));
      fields.set("command", Documents.tree(words.subList(words.indexOf("--") + 1, words.size())));
    }
    events = given("--events") ? events : TestEvent.WITH_PROGRAM;
    if (events.stream().allMatch(TestEvent.ACKS::equals)) {
      throw new UsageException("The event acks does not run the program: add another.");
    }
    return Documents.strict(Objects.toString(file, "The program"), fields, ProgramSpec.class);
  }

  /** Returns the program of {@code --spec}, with the options laid over it. */
  private ObjectNode programFields() {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    if (file != null) {
      ObjectNode all = Documents.read(file, ObjectNode.class).without("$schema");
      if (all.size() > 1 || all.path("load").size() > 1 || !all.at("/load/program").isObject()) {
        throw new UsageException(
            "%s must have load.program and nothing else: 'ordeal test' takes the cluster from your files and options."
                .formatted(file));
      }
      fields = all.withObject("/load/program");
    }
    for (String name : List.of("instances", "topic", "accepted", "processed", "check")) {
      if (given("--" + name)) {
        fields.set(
            name.replace("topic", "topics"), Documents.tree(spec.findOption(name).getValue()));
      }
    }
    return fields;
  }

  private TestedCluster subject(List<RunPlan> plans, Testbed testbed, String variant) {
    RunPlan plan = plans.getFirst();
    String release = plan.traits().release();
    RunPlan next = Testbed.plan(plan.request().rolledOut());
    List<LintIssue> mistakes =
        Stream.concat(
                LikeOption.lint(like.files, release),
                LikeOption.lint(to.files(like.files), next.traits().release()))
            .distinct()
            .filter(issue -> issue.severity() != Severity.NOTE)
            .sorted(Comparator.comparing(LintIssue::severity))
            .toList();
    var linted = mistakes.stream().map(one -> new Note(Note.NoteKind.LINT, one.text()));
    testbed.noting(Stream.concat(linted, like.notes().stream()).toList());
    List<String> caveats =
        new ArrayList<>(testbed.notes(plan).stream().map(Note::message).toList());
    Stream.of(plans, List.of(next))
        .limit(plan.request().rollout() == null ? 1 : 2)
        .flatMap(TestCommand::defects)
        .distinct()
        .forEach(caveats::add);
    caveats.addAll(changes(plans, next, testbed));
    caveats.addAll(limits(plan));
    int brokers = plan.spec().brokers().size();
    return new TestedCluster(
        "%s, %s mode, %s%s, %s%s"
            .formatted(
                plan.traits().title(),
                tested.topology,
                Plurals.counted(brokers, "broker"),
                size.groups == 1 ? "" : " in %d groups".formatted(size.groups),
                variant,
                like.files.isEmpty()
                    ? ""
                    : like.files.stream().map(Path::toString).collect(joining(" ", " (", ")"))),
        Secrets.hidden(commandLine()).stream()
            .filter(word -> !word.equals("--fix"))
            .map(ShellWords::quoted)
            .collect(joining(" ")),
        mistakes.stream().anyMatch(issue -> issue.severity() == Severity.ERROR),
        caveats);
  }

  /** Returns the changes that the test makes to the settings of all variants, a sentence each. */
  private List<String> changes(List<RunPlan> plans, RunPlan next, Testbed testbed) {
    RunPlan plan = plans.getFirst();
    List<String> common = testbed.changes(plan);
    List<String> changes = new ArrayList<>(common);
    plans.forEach(variant -> changes.retainAll(testbed.changes(variant)));
    if (events.contains(TestEvent.ACKS)) {
      HarnessSetting row = HarnessSetting.UNDER_HOLDS;
      changes.add(
          "Changed for the acknowledgements, unless you set it, since %s: %s=%s."
              .formatted(row.reason(), row.key(), row.value()));
    }
    if (trial.warmUp != null || vary.compares()) {
      testbed.changes(TestEvent.planSpeed(plan.request())).stream()
          .filter(one -> !common.contains(one))
          .forEach(one -> changes.add("For the speed only: " + one));
    }
    if (plan.request().rollout() != null) {
      changes.add(
          "The change leads to %s, %s mode, %s."
              .formatted(
                  next.traits().title(), next.spec().topology(), next.spec().flush().property()));
      testbed.changes(next).stream().filter(one -> !common.contains(one)).forEach(changes::add);
    }
    return changes;
  }

  /** Returns the limits of the test, a sentence each. */
  private List<String> limits(RunPlan plan) {
    if (vary.compares()) {
      return List.of(
          "Only plain sends and reads are compared. Test your choice with 'ordeal test' too.");
    }
    List<String> limits = new ArrayList<>();
    if (plan.spec().proxies() > 0) {
      limits.add("The table, the speed and the producer with Apache's defaults go past the proxy.");
    }
    limits.add(
        !plan.instances().isEmpty()
            ? programCaveat(plan)
            : "Only these features are tested: %s. For the others, use 'ordeal run' with --like."
                .formatted(String.join(", ", plan.workload().features())));
    if (plan.store().pastBytes(plan.configuration()) == 0 && plan.instances().isEmpty()) {
      limits.add(
          "No file expires in this test: the load is too heavy for small files, or the settings of the store forbid them.");
    }
    limits.add("Each event is tried once, so a rare failure may not show.");
    return limits;
  }

  /** Returns the known defects of plans that have one release. */
  private static Stream<String> defects(List<RunPlan> plans) {
    List<Configuration> all = new ArrayList<>();
    for (RunPlan plan : plans) {
      all.add(plan.configuration());
      for (var node : plan.spec().members(NodeKind.BROKER)) {
        all.add(Configuration.of(plan.spec().topology(), plan.spec().properties(node)));
      }
    }
    RunPlan first = plans.getFirst();
    return DefectList.of(first.traits(), all, first.spec().proxies() > 0).stream()
        .map(LintIssue::text);
  }

  private static String programCaveat(RunPlan plan) {
    return "Ordeal changes its own client nodes, not your program. Before each event, Ordeal loses an answer to each producer, refuses its sends for 5 s, stores some twice, and loses the ends of some transactions. No file expires, and the brokers get no closing restart. "
        + (Objects.requireNonNull(plan.request().load().program()).processed() == null
            ? "Without --processed, a message counts as consumed once it is committed or acknowledged."
            : "A message counts as consumed once a line of the program's output names it.")
        + (plan.spec().proxies() == 0
            ? ""
            : " gRPC clients are seen between proxy and brokers. That does not show their ids, whether an answer reached them, or a delivery that they did not acknowledge.");
  }
}
