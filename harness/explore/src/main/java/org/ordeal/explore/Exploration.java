package org.ordeal.explore;

import static org.ordeal.history.InconclusiveReason.Kind.HARNESS;
import static org.ordeal.history.InconclusiveReason.Kind.NOTHING_AT_STAKE;
import static org.ordeal.history.InconclusiveReason.Kind.NOT_SERVING;
import static org.ordeal.history.InconclusiveReason.Kind.TOO_SHORT;
import static org.ordeal.history.InconclusiveReason.Kind.UNDECIDED_CHECK;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.process.ProcessRuntime;
import org.ordeal.cluster.runtime.MountTrial;
import org.ordeal.cluster.runtime.ServerDirectory;
import org.ordeal.explore.check.CrashGuarantee;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.check.ImageCheck;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.check.Ledger;
import org.ordeal.explore.check.Ledger.LedgerEntry;
import org.ordeal.explore.check.Ledger.RequestType;
import org.ordeal.explore.check.Moment;
import org.ordeal.explore.check.RecordedLoad;
import org.ordeal.explore.recovery.BrokerProcess;
import org.ordeal.explore.recovery.HelperJvm;
import org.ordeal.explore.recovery.HelperMain.HelperSetup;
import org.ordeal.explore.results.ExplorationPage;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.ExplorationResults.Effort;
import org.ordeal.explore.results.ExplorationResults.ExploredBroker;
import org.ordeal.explore.results.ExplorationSpec;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.explore.search.FailingImages;
import org.ordeal.explore.search.Image;
import org.ordeal.explore.search.ImageGenerator;
import org.ordeal.explore.search.RecordedSyncs;
import org.ordeal.explore.search.Recording;
import org.ordeal.explore.search.Search;
import org.ordeal.explore.search.Search.RecordedStart;
import org.ordeal.explore.search.Search.RecoveryRecorder;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.crash.DiskEvent.EventType;
import org.ordeal.faults.disk.crash.DiskRecord;
import org.ordeal.findings.KnownDefects;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Obligations;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.ImageEvidence;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.ShellWords;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.PrivateDirectory;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.run.Progress;

/**
 * One exploration, or the repetition of one of its images. For one use, by one thread; an interrupt
 * ends it with the results so far.
 *
 * <pre>
 *   store/explore/TIME/exploration.json   the results
 *                      disk.record        every write and sync of the load
 *                      ledger.json        its requests and acknowledgements
 *                      images/NAME/       the smallest image of a group: store/ and crash.json
 *                      repetitions.json   in a gate: the failures, repeated on its baseline
 *                      nodes/             properties and last logs
 * </pre>
 */
public final class Exploration {

  static final String RECORD = "disk.record";
  private static final String LEDGER = "ledger.json";

  /** Brokers write their checkpoints and offsets 10 s after their start for the first time. */
  private static final Duration LOAD_TIME = Duration.ofSeconds(11);

  private final ExplorationSpec spec;
  private final Progress progress;
  private final SystemTraits traits;
  private final ClusterSpec cluster;
  private final CrashGuarantee waivers;
  private final Path directory;
  private final String startedAt = Instant.now().toString();
  private final List<String> notes = new ArrayList<>();
  private final List<InconclusiveReason> inconclusive = new ArrayList<>();
  private final List<FailureGroup> withoutCrash = new ArrayList<>();
  private SystemUnderTest system;
  private @Nullable Search search;
  private boolean compared;
  private boolean endsAfterLoad;
  private boolean interrupted;

  /**
   * Checks a request, obtains the system, and makes a directory in the store.
   *
   * @param recording whether a load will be recorded, which needs FUSE
   * @throws UsageException if the system cannot run like this
   * @throws EnvironmentException if this machine lacks something
   */
  public Exploration(ExplorationSpec spec, Path store, boolean recording, Progress progress) {
    Configuration group = spec.configuration();
    GivenProperties.check(
        group.properties(), group.topology(), group.flush(), Map.of(), Duration.ZERO);
    this.spec = spec;
    this.progress = progress;
    this.traits = Systems.traits(spec.system());
    new ProcessRuntime().requireAvailable();
    FuseSupport fuse = MountTrial.fuse();
    if (recording && !fuse.available()) {
      throw new EnvironmentException(
          "An exploration records the broker on a fault disk, and none can be mounted here. "
              + fuse.reason());
    }
    this.system = Systems.resolve(spec.system(), progress::log);
    this.cluster = IsolatedMember.cluster(group);
    Systems.requireSupport(system, cluster);
    this.waivers = new CrashGuarantee(group, traits, spec.require());
    this.directory = RunDirectory.create(store, recording ? "explore" : "explore-again").path();
    if (!owesSyncs()) {
      notes.add(
          "The load is shorter than a flush interval, so it is not tested whether the broker syncs in time.");
    }
    if (group.topology() != Topology.SINGLE) {
      notes.add(
          "One member of the %s group ran alone. The result shows what it keeps on its own, not what the others would repair."
              .formatted(group.topology()));
    }
    progress.log(
        "Settings of the broker: " + new TreeMap<>(Secrets.hidden(system.settings(cluster))));
  }

  /**
   * Returns the disk's rules for a system: only the reference broker claims to survive the strict
   * ones.
   */
  public static MetadataMode defaultMetadata(String system) {
    return Systems.traits(system).lineage() == Lineage.REFERENCE
        ? MetadataMode.STRICT
        : MetadataMode.EXT4;
  }

  /** Returns the shell command that repeats the kept image of a group. */
  public String command(FailureGroup group) {
    return "ordeal explore --image "
        + ShellWords.quoted(directory.resolve(group.directory()).toString());
  }

  /** Replaces the system by a copy that records coverage, before {@link #run}. */
  public void instrument(UnaryOperator<SystemUnderTest> copy) {
    system = copy.apply(system);
  }

  /**
   * Prepares a comparison with another build, before {@link #run}. No failure then ends the search
   * early: the other build may have it too, and it must not hide a further one.
   */
  public void prepareComparison() {
    compared = true;
  }

  /**
   * Records the load in place of {@link #run}, and tries no image.
   *
   * @return the anomalies that need no crash; empty if the load could not be judged
   */
  Optional<List<ImageAnomaly>> loadAlone()
      throws IOException, ClusterException, InterruptedException {
    endsAfterLoad = true;
    try (ExplorationFixture fixture =
        new ExplorationFixture(system, cluster, spec.metadata(), directory)) {
      try {
        explore(fixture, null);
      } finally {
        interrupted = Thread.interrupted(); // The fixture must still unmount its disks.
      }
    }
    if (interrupted) {
      throw new InterruptedException("The load was interrupted.");
    }
    return inconclusive.isEmpty()
        ? Optional.of(withoutCrash.stream().map(FailureGroup::anomaly).toList())
        : Optional.empty();
  }

  /** Returns whether an interrupt has ended {@link #run}. */
  public boolean wasInterrupted() {
    return interrupted;
  }

  /** Returns the directory of the results. */
  public Path directory() {
    return directory;
  }

  /**
   * Explores, and writes the results.
   *
   * @param earlier the directory of an exploration whose record is used; null to record a load
   * @param caveats further notes for the results
   */
  public ExplorationResults run(@Nullable Path earlier, List<String> caveats) throws IOException {
    notes.addAll(caveats);
    try (ExplorationFixture fixture =
        new ExplorationFixture(system, cluster, spec.metadata(), directory)) {
      try {
        explore(fixture, earlier);
      } catch (InterruptedException | ClosedByInterruptException asked) {
        interrupted = true;
        ruleOutPass(HARNESS, "The exploration was interrupted.");
      } catch (ClusterException e) {
        ruleOutPass(NOT_SERVING, String.valueOf(e.getMessage()));
      } finally {
        interrupted |= Thread.interrupted();
      }
    }
    if (Files.exists(directory.resolve(LEDGER)) && Files.notExists(directory.resolve(RECORD))) {
      notes.add(
          "The broker wrote a secret property into its store. So the record was not kept, and the kept images have asterisks in its place.");
    }
    return conclude();
  }

  private void explore(ExplorationFixture fixture, @Nullable Path earlier)
      throws IOException, ClusterException, InterruptedException {
    progress.phase(earlier == null ? "record" : "start");
    Path file = fixture.record();
    Ledger ledger = null;
    if (earlier != null) {
      if (Files.notExists(earlier.resolve(RECORD))) {
        throw new UsageException(
            "%s has no %s. Explore again without --record.".formatted(earlier, RECORD));
      }
      ledger = Ledger.read(earlier.resolve(LEDGER));
      Files.copy(earlier.resolve(RECORD), file);
    }
    ClusterNode broker = fixture.launch(earlier == null ? file : null);
    List<RecordedLoad.Call> calls = List.of();
    if (earlier == null) {
      try {
        calls = fixture.load(broker, LOAD_TIME, spec.seed());
      } catch (IOException e) {
        ruleOutPass(
            e.getCause() instanceof DiskException ? HARNESS : NOT_SERVING,
            "The load could not be recorded: " + e.getMessage());
        return;
      }
    }
    DiskRecord record = DiskRecord.read(file);
    if (ledger == null) {
      ledger = calibrated(ExplorationFixture.ledger(calls, record.events()), broker, fixture);
    }
    Documents.write(directory.resolve(LEDGER), ledger);
    assess(record, ledger);
    // Another broker's broken feature is a failure, and must not hide what crashes do to messages.
    boolean foreign = traits.lineage() == Lineage.UNDECLARED;
    Set<AnomalyKind> broken = new HashSet<>(ledger.untested());
    withoutCrash.forEach(group -> broken.add(group.anomaly().kind()));
    ledger = new Ledger(ledger.entries(), broken);
    if (!inconclusive.isEmpty()
        || withoutCrash.stream().anyMatch(one -> !foreign || one.anomaly().breaksPlainMessages())) {
      return;
    }
    Recording load = new Recording(record, system.layout(), null);
    BrokerProcess process = process(broker, ledger, waivers, fixture);
    process.kill();
    RecordedSyncs syncs = owesSyncs() ? RecordedSyncs.of(load, ledger) : RecordedSyncs.NOT_OWED;
    syncs
        .anomaly()
        .ifPresent(
            early -> {
              var noImage = new ImageEvidence(List.of(), List.of(), List.of());
              withoutCrash.add(
                  FailureGroup.withoutCrash(
                      early, recognise(early.kind(), early.details(), noImage)));
              progress.log(early.describe());
            });
    if (endsAfterLoad) {
      return;
    }
    NodeProgram program = IsolatedMember.program(system, cluster, fixture.scratch());
    HelperSetup setup =
        new HelperSetup(
            traits,
            program.classPath().stream().map(Path::toString).toList(),
            IsolatedMember.properties(program),
            ledger,
            spec.configuration(),
            spec.require());
    Path log = fixture.helperLog();
    try (HelperJvm helper =
        new HelperJvm(setup, program.jvmFlags(), fixture.scratch().resolve("helper"), log)) {
      int lanes = setup.lanes().orElse(0);
      boolean fast = lanes > 0 && works(helper, ImageGenerator.intact(load));
      RecoveryRecorder recorder =
          MountTrial.fuse().available()
              ? first -> fixture.recordRecovery(process, first)
              : first -> new RecordedStart(process.recover(first, first.moment()), null);
      progress.phase("explore");
      search = new Search(load, syncs, process, recorder, spec.time(), spec.seed(), progress);
      if (fast && traits.lineage() == Lineage.REFERENCE) {
        search.useHelperAsBroker();
      }
      // Each release of Apache fails on some images, so its first failure says little.
      if (compared || traits.lineage() == Lineage.APACHE) {
        search.goOnAfterFailures();
      }
      search.run(fast ? helper : null, lanes).ifPresent(why -> ruleOutPass(UNDECIDED_CHECK, why));
      String left =
          "There was no time for %d targeted images. Give more --time."
              .formatted(search.targetsLeft());
      if (search.targetsLeft() > 0 && lanes > 0) {
        ruleOutPass(TOO_SHORT, left);
      } else if (search.targetsLeft() > 0) {
        notes.add(left);
      }
    }
  }

  private boolean owesSyncs() {
    return !waivers.mayLose(0, true);
  }

  private void ruleOutPass(InconclusiveReason.Kind kind, String why) {
    inconclusive.add(new InconclusiveReason(kind, why));
  }

  private @Nullable DefectMatch recognise(
      AnomalyKind kind, AnomalyDetails details, ImageEvidence image) {
    return KnownDefects.recognise(
        KnownDefects.of(traits, spec.configuration()), kind, details, image);
  }

  private BrokerProcess process(
      ClusterNode broker, Ledger ledger, CrashGuarantee guarantee, ExplorationFixture fixture) {
    ImageCheck check = new ImageCheck(ledger, guarantee);
    return new BrokerProcess(broker, check, fixture.scratch().resolve("image"), traits.lineage());
  }

  /**
   * Inspects the broker that took the load: without a crash, nothing is waived and no defect of
   * recovery is to blame.
   */
  private Ledger calibrated(Ledger ledger, ClusterNode broker, ExplorationFixture fixture)
      throws InterruptedException {
    ImageResult intact = process(broker, ledger, waivers.strict(), fixture).inspect(Moment.END);
    Set<AnomalyKind> lacking = intact.lackingFeatures();
    for (ImageAnomaly anomaly : intact.anomalies()) {
      if (!lacking.contains(anomaly.kind())) {
        withoutCrash.add(FailureGroup.withoutCrash(anomaly, null));
      }
    }

    return new Ledger(ledger.entries(), lacking);
  }

  /** Adds the failures, inconclusive reasons and notes about a record. */
  private void assess(DiskRecord record, Ledger ledger) {
    List<LedgerEntry> acknowledged = ledger.acknowledged(Ledger.NEVER);
    long sends =
        acknowledged.stream().filter(e -> e.request().action() == RequestType.SEND).count();
    progress.log(
        "%d requests acknowledged, %d events of the disk"
            .formatted(acknowledged.size(), record.events().size()));
    if (!record.complete()) {
      ruleOutPass(HARNESS, "The broker wrote more than a record holds.");
    } else if (sends < RecordedLoad.SENDS / 2) {
      ruleOutPass(
          NOT_SERVING,
          "The broker acknowledged only %d of %d messages.".formatted(sends, RecordedLoad.SENDS));
    } else if (record.events().stream().noneMatch(event -> event.kind() == EventType.WRITE)) {
      ruleOutPass(
          NOTHING_AT_STAKE,
          "The broker wrote nothing below storePathRootDir, so there is no store to explore.");
    }
    Set<RequestType> refused = EnumSet.noneOf(RequestType.class);
    ledger.entries().forEach(entry -> refused.add(entry.request().action()));
    acknowledged.forEach(entry -> refused.remove(entry.request().action()));
    // A broker that is overloaded refuses requests of any kind.
    withoutCrash.addAll(
        inconclusive.isEmpty()
            ? spec.missingFeatures(ledger.untested()::contains, refused::contains)
            : List.of());
    Stream.concat(
            ledger.untested().stream().sorted().map(ImageAnomaly::clause),
            refused.stream().map("it refuses every %s"::formatted))
        .map("Not tested, since the broker lacks the feature: %s."::formatted)
        .forEach(notes::add);
  }

  /**
   * Returns whether the helper gets on with this system: it must pass a store that lost nothing.
   */
  private boolean works(HelperJvm helper, Image intact) throws IOException, InterruptedException {
    List<ImageAnomaly> anomalies = helper.recover(intact, intact.moment()).anomalies();
    Optional<ImageAnomaly> violation =
        anomalies.stream().filter(ImageAnomaly::breaksPlainMessages).findFirst();
    violation.ifPresent(
        anomaly -> {
          notes.add(
              "Every image went to a process, since in the helper JVM, with no write lost, %s. %s"
                  .formatted(anomaly.clause(), anomaly.example()));
          progress.log(notes.getLast());
        });
    return violation.isEmpty();
  }

  /** Writes the smallest image of each group, and returns the groups. */
  private List<FailureGroup> keepImages(List<FailingImages.Kept> images) throws IOException {
    List<FailureGroup> groups = new ArrayList<>();
    try (PrivateDirectory files = ServerDirectory.open(directory, cluster.brokerProperties())) {
      for (FailingImages.Kept kept : images) {
        Path home = files.path().resolve(kept.group().directory());
        kept.image().writeTo(Files.createDirectories(home.resolve("store")));
        Documents.write(home.resolve(KeptImages.MOMENT), kept.image().moment());
        ImageAnomaly shown = kept.group().anomaly();
        groups.add(
            shown.waived()
                ? kept.group()
                : kept.group()
                    .as(recognise(shown.kind(), shown.details(), kept.image().evidence())));
      }
      files.publishAll();
    }
    return groups;
  }

  private ExplorationResults conclude() throws IOException {
    Effort effort =
        search == null
            ? new Effort(0, 0, 0, List.of(), Obligations.NONE, Map.of())
            : search.effort();
    List<FailureGroup> groups = keepImages(search == null ? List.of() : search.groups());
    groups.addAll((int) groups.stream().filter(FailureGroup::fails).count(), withoutCrash);
    notes.addAll(effort.hardlyTested());
    ExplorationSpec shown = spec.with(Secrets.hidden(spec.configuration().properties()));
    ExplorationResults results =
        ExplorationResults.of(
            new ExploredBroker(shown, system.digest(), startedAt),
            effort,
            groups,
            inconclusive,
            notes);
    Documents.write(directory.resolve(ExplorationResults.FILE), results);
    ExplorationPage.write(directory.resolve("report.html"), results, this::command);
    return results;
  }

  /**
   * Returns the directory of the exploration that kept an image.
   *
   * @throws UsageException if it is no such image
   */
  public static Path origin(Path image) {
    if (!Files.isRegularFile(image.resolve(KeptImages.MOMENT))) {
      throw new UsageException(
          "%s is no kept image: it has no %s.".formatted(image, KeptImages.MOMENT));
    }
    return image.resolve("../..");
  }

  /** Starts the broker's process on a copy of a kept image, and returns the outcome. */
  public ImageResult repeat(Path image) throws IOException, ClusterException, InterruptedException {
    try (KeptImages images = open(origin(image))) {
      return images.recover(image);
    }
  }

  /** Starts a cluster for the images that an earlier exploration has kept. */
  KeptImages open(Path earlier) throws IOException, ClusterException, InterruptedException {
    Ledger ledger = Ledger.read(earlier.resolve(LEDGER));
    ExplorationFixture fixture =
        new ExplorationFixture(system, cluster, spec.metadata(), directory);
    KeptImages images = null;
    try {
      images = new KeptImages(fixture, process(fixture.launch(null), ledger, waivers, fixture));
      return images;
    } finally {
      if (images == null) {
        fixture.close();
      }
    }
  }
}
