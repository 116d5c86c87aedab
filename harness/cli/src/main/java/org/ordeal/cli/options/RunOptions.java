package org.ordeal.cli.options;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.simulation.SimulationRuntime;
import org.ordeal.findings.KnownDefects;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Schedule;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.plan.OldStore;
import org.ordeal.runner.plan.ScheduleFile;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The options that say what a run is made of; shared by the commands that make runs. */
public final class RunOptions {

  /** The field of the specification that each plain option sets. */
  private static final Map<String, String> FIELDS =
      Map.ofEntries(
          Map.entry("--system", "/system"),
          Map.entry("--topology", "/cluster/topology"),
          Map.entry("--flush", "/cluster/flush"),
          Map.entry("--nodes", "/cluster/nodes"),
          Map.entry("--groups", "/cluster/groups"),
          Map.entry("--nameservers", "/cluster/nameServers"),
          Map.entry("--proxies", "/cluster/proxies"),
          Map.entry("--runtime", "/cluster/runtime"),
          Map.entry("--defaults", "/cluster/defaults"),
          Map.entry("--time", "/load/timeMillis"),
          Map.entry("--rate", "/load/rate"),
          Map.entry("--clients", "/load/clients"),
          Map.entry("--full-load", "/load/full"),
          Map.entry("--warm-up", "/load/warmUpMillis"),
          Map.entry("--features", "/load/shape/features"),
          Map.entry("--rounds", "/faults/count"),
          Map.entry("--recovery", "/faults/recoveryMillis"),
          Map.entry("--require", "/requirement"),
          Map.entry("--seed", "/seed"));

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin public SystemOptions tested;

  @Mixin private SizeOptions size;

  @Mixin public TrialOptions trial;

  @Mixin public LikeOption like;

  @Option(
      names = "--faults",
      paramLabel = "FAULT",
      split = ",",
      description =
          "NAME[:TARGET][@ATTRIBUTE=VALUE],... (see 'ordeal help faults'), none, or mixed (the default).")
  @Nullable List<String> faults;

  @Option(
      names = "--spec",
      paramLabel = "FILE",
      description =
          "A run or a schedule as JSON, a run directory, or defect:ID. Options override it.")
  @Nullable String file;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed of faults and messages. Default: random.")
  @Nullable Long seed;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Inject N faults in a row, each as soon as the cluster has recovered, in place of --time.")
  @Nullable Integer rounds;

  @Option(
      names = "--time",
      paramLabel = "DURATION",
      defaultValue = "60s",
      description =
          "Planned time of the load; faults and recoveries may add minutes. Default: ${DEFAULT-VALUE}.")
  Duration time;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Client nodes (a JVM each). Default: the workload's own.")
  @Nullable Integer clients;

  @Option(
      names = "--features",
      paramLabel = "LIST",
      description =
          "Features of the workload application: only these (pop,timers), or more and fewer"
              + " (+pop,-churn). Default: all that the system has; even seeds leave some out.")
  @Nullable String features;

  @Option(
      names = "--require",
      paramLabel = "LOSSES",
      description =
          "Which losses of acknowledged messages fail the run: documented (those that the"
              + " configuration guarantees to prevent), keeps (all), none. Default:"
              + " ${DEFAULT-VALUE}.")
  Requirement require = Requirement.DOCUMENTED;

  @Option(
      names = "--defaults",
      description = "Keep Apache's defaults in brokers, proxies and clients.")
  boolean defaults;

  @Option(
      names = "--allow-untested",
      paramLabel = "GUARANTEE",
      split = ",",
      description =
          "Pass although a guarantee was not tested, such as synced: a stated SYNC_FLUSH without fault disks.")
  List<String> allowUntested = List.of();

  @Mixin public StoreOption store;

  /**
   * Returns the run of {@code --spec}, or the default run, with the given options laid over it.
   *
   * @param workload null to keep that of the specification
   * @throws UsageException where a file is missing or corrupt, or options exclude each other
   */
  public RunSpec request(@Nullable String workload) {
    RunSpec run = stated(workload);
    if (!like.files.isEmpty() || tested.properties().containsKey("flushDiskType")) {
      run = run.withStatedFlush();
    }
    Set<GuaranteeKind> mustTest = new TreeSet<>(run.mustTest());
    allowUntested.forEach(
        name ->
            mustTest.remove(
                UsageException.named(
                    "guarantee",
                    Labeled.spelling(name),
                    List.of(GuaranteeKind.values()),
                    GuaranteeKind::label)));
    return run.withMustTest(mustTest);
  }

  private RunSpec stated(@Nullable String workload) {
    ParseResult given = spec.commandLine().getParseResult();
    ObjectNode changes = JsonNodeFactory.instance.objectNode();
    FIELDS.forEach((option, field) -> set(changes, field, given.matchedOptionValue(option, null)));
    set(changes, "/load/workload", workload);
    set(changes, "/faults/requests", faults == null ? null : FaultRequest.parse(faults));
    if (faults != null && faults.isEmpty()) {
      throw new UsageException("--faults is empty; write --faults none for a run without faults.");
    }
    RunSpec base = base();
    if (faults != null && (base.faults().schedule() != null || base.faults().script() != null)) {
      throw new UsageException(
          "--faults cannot be combined with this --spec: its schedule already names the faults.");
    }
    if ((rounds != null && (faults == null ? file == null : faults.contains("none")))
        || ((rounds != null || base.faults().count() != null)
            && given.hasMatchedOption("--time"))) {
      throw new UsageException(
          "--rounds (faults.count in a specification) needs --faults, and cannot be combined with --time or a schedule.");
    }
    RunSpec run = SpecFile.parse("The options", changes, base);
    tested.topology = run.cluster().topology(); // decides what --hardened stands for
    tested.defaults = defaults;
    if (!like.files.isEmpty()) {
      Servers adopted = like.adopt(tested, size, run.load().workload());
      return run.withSystem(SpecFile.systemName(tested.system))
          .withCluster(adopted.withRuntime(trial.runtime));
    }
    Map<String, String> properties = new TreeMap<>(run.cluster().properties());
    properties.putAll(tested.properties());
    return run.withCluster(run.cluster().withProperties(properties));
  }

  /** Returns how the cluster differs from the user's files, or how that of a repeated run did. */
  public List<Note> notes() {
    RunDirectory stored = file == null ? null : new RunDirectory(Path.of(file));
    return stored != null && Files.exists(stored.results())
        ? stored.readResults().notes().stream()
            .filter(note -> note.kind() == NoteKind.UNLIKE_FILES)
            .toList()
        : like.notes();
  }

  /** Returns whether {@code --spec} names a run that another build of Ordeal has simulated. */
  public boolean repeatsAnotherSimulator() {
    if (file == null || !Files.isDirectory(Path.of(file))) {
      return false;
    }
    RunInfo stored = RunDirectory.existing(Path.of(file)).info();
    return stored.spec().cluster().simulated()
        && !SimulationRuntime.digest()
            .equals(stored.origin().machine().get(RunInfo.Origin.SIMULATOR));
  }

  private RunSpec base() {
    RunSpec plain = SpecFile.defaults().withSeed(new SecureRandom().nextLong(1L << 48));
    if (file == null) {
      return plain;
    }
    Path path = Path.of(file);
    RunSpec whole;
    if (file.startsWith(KnownDefects.SCHEME)) {
      whole = KnownDefects.run(file.substring(KnownDefects.SCHEME.length()));
    } else if (Files.isDirectory(path)) {
      whole = repeated(RunDirectory.existing(path));
    } else {
      ObjectNode document = Documents.read(path, ObjectNode.class);
      if (document.has("rounds") || document.has("durationMillis")) {
        FaultSpec only = ScheduleFile.faults(file, document, trial.recovery, Pace.EAGER);
        return plain
            .withFaults(only)
            .withSeed(only.schedule() == null ? plain.seed() : only.schedule().seed());
      }
      whole = SpecFile.parse(file, document, SpecFile.defaults());
      if (!document.has("cluster") && !document.has("system")) {
        return whole;
      }
    }
    if (!like.files.isEmpty()) {
      throw new UsageException(
          "--like cannot be combined with this --spec, which has its own cluster.");
    }
    return file.startsWith(KnownDefects.SCHEME) ? whole : StoredBuild.located(whole, path);
  }

  /** A simulation repeats a run from its seed. A real cluster gets the faults as they came. */
  private RunSpec repeated(RunDirectory stored) {
    String runtime =
        spec.commandLine().getParseResult().matchedOptionValue("--runtime", Servers.SIMULATION);
    if (stored.info().spec().cluster().simulated() && runtime.equals(Servers.SIMULATION)) {
      return SpecFile.read(stored.file(SpecFile.NAME));
    }
    Schedule executed = ScheduleFile.read(stored.executed());
    return OldStore.asIn(stored.info(), stored.info().spec().withSchedule(executed), executed);
  }

  private static void set(ObjectNode document, String field, @Nullable Object value) {
    if (value != null) {
      JsonPointer path = JsonPointer.compile(field);
      document
          .withObject(path.head())
          .set(path.last().getMatchingProperty(), Documents.tree(value));
    }
  }
}
