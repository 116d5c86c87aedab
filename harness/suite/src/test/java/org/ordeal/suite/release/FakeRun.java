package org.ordeal.suite.release;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultProof.Hit;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Obligations.Count;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Results;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.FailureEvidence;
import org.ordeal.history.Results.Unavailability;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.holds.AckTable.AckCell;
import org.ordeal.history.holds.AckTable.Waits;
import org.ordeal.history.holds.Awaited;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.holds.RequestKind;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messages.MessageExposure.TimeToDurable;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.Criteria;
import org.ordeal.model.run.RunInfo.JobLink;
import org.ordeal.model.run.RunInfo.Origin;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.SampleRuns;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.SpecFile;
import org.ordeal.suite.trial.JudgedRun;
import tools.jackson.databind.ObjectMapper;

/**
 * A run directory to be written: a passing run of {@code durability} on {@code dledger} with
 * SYNC_FLUSH whose leader was killed and replaced, unless it is told otherwise.
 */
final class FakeRun {
  /** Believes the results of a run that this class has written, and judges any other. */
  static JudgedRun judge(Path path) {
    RunDirectory run = new RunDirectory(path);
    return run.file("history.jsonl").toFile().length() == 0
            && Files.exists(run.file("history.jsonl"))
        ? new JudgedRun(run, run.info(), run.evidence().orElseThrow(), run.readResults(), List.of())
        : JudgedRun.of(path);
  }

  static final Hit LEADER = new Hit("n0", "g0", NodeRole.LEADER);
  static final Hit FOLLOWER = new Hit("n1", "g0", NodeRole.FOLLOWER);
  static final Hit NAMESERVER = new Hit("ns0", "", NodeRole.NO_BROKER);

  /** Start of every fault. */
  static final long FAULT_NANOS = 30_000_000_000L;

  private String system = "reference";
  private String digest = "aa11";
  private String topology = "dledger";
  private String flush = "sync";
  private String started = "2026-12-01T00:00:00Z";
  private long seed = 1;
  private boolean keeps = true;
  private List<Integer> mayLoseTo = List.of();
  private String require = "documented";
  private Verdict verdict = Verdict.PASS;
  private long lost;
  private long undecided;
  private List<String> faults = List.of("kill");
  private FaultTarget target = FaultTarget.ONE;
  private List<Hit> hits = List.of(LEADER);
  private boolean replaced = true;
  private @Nullable Integer nodes;
  private boolean atStake = true;
  private String taker = "";
  private long taken;

  private final List<Note> notes = new ArrayList<>();
  private long rate = 1_000;
  private long seconds = 60;
  private double outageMillis = 900;
  private long latencyMillis;
  private long quietMillis = 5;
  private long carried = 2_000;
  private boolean steady = true;
  private final Map<String, CheckResult> checks = new TreeMap<>();
  private final List<Failure> failures = new ArrayList<>();
  private final List<InconclusiveReason> inconclusive = new ArrayList<>();
  private List<String> unrecovered = List.of();

  private AckTable table = AckTable.NONE;
  private MessageExposure exposure = MessageExposure.NONE;
  private boolean mixed;
  private @Nullable JobLink job;

  private Map<String, String> properties = Map.of();

  FakeRun with(Map<String, String> settings) {
    properties = settings;
    return this;
  }

  /** Makes it the result of a run of a matrix. */
  FakeRun of(RunSpec spec) {
    job = new JobLink(SpecFile.digest(spec), false);
    return seed(spec.seed());
  }

  FakeRun system(String name, String ofDigest, String startedAt) {
    system = name;
    digest = ofDigest;
    started = startedAt;
    return this;
  }

  FakeRun cluster(String ofTopology, String ofFlush) {
    topology = ofTopology;
    flush = ofFlush;
    return this;
  }

  /** Makes it a run of the workload application, with faults that Ordeal has chosen. */
  FakeRun mixed() {
    mixed = true;
    return this;
  }

  FakeRun seed(long number) {
    seed = number;
    return this;
  }

  FakeRun require(String guarantee, boolean promiseKeeps) {
    require = guarantee;
    keeps = promiseKeeps;
    return this;
  }

  /** Names the faults to which the configuration may lose messages, by their positions. */
  FakeRun mayLoseTo(Integer... positions) {
    mayLoseTo = List.of(positions);
    return this;
  }

  FakeRun verdict(Verdict reached, long messagesLost) {
    verdict = reached;
    lost = messagesLost;
    return this;
  }

  /** Makes it a run that the harness has left inconclusive. */
  FakeRun spoiled() {
    return verdict(Verdict.UNKNOWN, 0)
        .inconclusive(InconclusiveReason.Kind.HARNESS, "The host's disk is full.");
  }

  /** Makes it a run of the workload acknowledgements, with one cell. */
  FakeRun waits(Waits waits, boolean required) {
    table =
        new AckTable(
            List.of(
                new AckCell(
                    RequestKind.SEND_BACK,
                    Awaited.OWN_DISK,
                    waits,
                    required,
                    1,
                    0,
                    waits == Waits.NOT_TESTED ? "no FUSE" : "")));
    return this;
  }

  FakeRun exposed(long toOneMillis, long toQuorumMillis, long never) {
    Histogram one = new Histogram(3);
    Histogram quorum = new Histogram(3);
    one.recordValue(toOneMillis * 1_000_000);
    quorum.recordValue(toQuorumMillis * 1_000_000);
    exposure =
        new MessageExposure(
            List.of(
                TimeToDurable.of(1, never, never * 1_000_000_000, one),
                TimeToDurable.of(2, never, 0, quorum)),
            "",
            30_000_000_000L);
    return this;
  }

  FakeRun unmeasured() {
    exposure = new MessageExposure(List.of(), "no key was found", 0);
    return this;
  }

  FakeRun undecided(long messages) {
    undecided = messages;
    return this;
  }

  FakeRun faults(String... names) {
    faults = List.of(names);
    return this;
  }

  FakeRun withNothingAtStake() {
    atStake = false;
    return this;
  }

  FakeRun replacingNobody() {
    replaced = false;
    return this;
  }

  FakeRun nodes(int inGroup) {
    nodes = inGroup;
    return this;
  }

  FakeRun note(NoteKind kind) {
    notes.add(new Note(kind, "It was so."));
    return this;
  }

  /** Attributes lost messages to the first fault of a name. */
  FakeRun takenBy(String fault, long messages) {
    taker = fault;
    taken = messages;
    return this;
  }

  /** Fails the run by messages that were acknowledged from some time before the faults on. */
  FakeRun lost(long messages, long sinceMillis) {
    verdict(Verdict.FAIL, messages);
    Failure.Span span = new Failure.Span(FAULT_NANOS - sinceMillis * 1_000_000, FAULT_NANOS);
    failures.add(
        new Failure(
            "Gone.",
            Map.of(AnomalyKind.LOST, messages),
            List.of(),
            span,
            null,
            null,
            null,
            new Results.FailureEvidence(List.of(), List.of("the newest"), null, List.of(), null)));
    return this;
  }

  /** Marks the last failure as one that only {@code --require keeps} makes. */
  FakeRun allowed() {
    failures.add(failures.removeLast().allowed("Allowed."));
    return this;
  }

  /** Has the last failure recognised as a known finding. */
  FakeRun known(String id) {
    Failure last = failures.removeLast();
    DefectMatch defect = new DefectMatch(id, "", "", Map.of());
    failures.add(
        new Failure(
            last.message(),
            last.anomalies(),
            last.unrecovered(),
            last.acknowledged(),
            defect,
            null,
            null,
            FailureEvidence.NONE));
    return this;
  }

  FakeRun outage(double millis) {
    outageMillis = millis;
    return this;
  }

  FakeRun beforeFaults(long millis, long perSecond) {
    quietMillis = millis;
    carried = perSecond;
    return this;
  }

  FakeRun cold() {
    steady = false;
    return this;
  }

  FakeRun latency(long millis) {
    latencyMillis = millis;
    return this;
  }

  FakeRun hitting(FaultTarget aim, Hit... hit) {
    target = aim;
    hits = List.of(hit);
    return this;
  }

  FakeRun seconds(long ofLoad) {
    seconds = ofLoad;
    return this;
  }

  FakeRun rate(long perSecond) {
    rate = perSecond;
    return this;
  }

  FakeRun inconclusive(String message) {
    return inconclusive(InconclusiveReason.Kind.SATURATED, message);
  }

  FakeRun inconclusive(InconclusiveReason.Kind kind, String message) {
    inconclusive.add(new InconclusiveReason(kind, message));
    return this;
  }

  /** Adds a check that found nothing. */
  FakeRun passed(String check) {
    return checked(check, Verdict.PASS);
  }

  /** Adds a check, whatever the verdict of the run is. */
  FakeRun checked(String check, Verdict reached) {
    checks.put(
        check, new CheckResult(check, reached, "because", 10, 0.1, Map.of(), List.of(), Map.of()));
    return this;
  }

  FakeRun failed(AnomalyKind kind, long count) {
    verdict = Verdict.FAIL;
    failures.add(new Failure("Wrong.", Map.of(kind, count)));
    return this;
  }

  FakeRun failedWithoutAnAnomaly() {
    verdict = Verdict.FAIL;
    failures.add(new Failure("log: because.", Map.of()));
    return this;
  }

  FakeRun checked(CheckResult result) {
    checks.put(result.check(), result);
    return this;
  }

  FakeRun unrecovered(String... down) {
    verdict = Verdict.FAIL;
    unrecovered = List.of(down);
    failures.add(
        new Failure("Down.", Map.of(), unrecovered, null, null, null, null, FailureEvidence.NONE));
    return this;
  }

  /** Writes it to a new directory of a store. */
  Path writeTo(Path store) throws IOException {
    Path run;
    try (Stream<Path> runs = Files.list(Files.createDirectories(store))) {
      run = Files.createDirectory(store.resolve("run%04d".formatted(runs.count())));
    }
    ObjectMapper json = StableJson.mapper().build();
    new RunDirectory(run).write(info());
    json.writeValue(run.resolve("results.json").toFile(), results());
    RunEvidence evidence = RunEvidence.of(List.of(), inconclusive);
    for (Note note : notes) {
      evidence = evidence.with(note);
    }
    json.writeValue(run.resolve("evidence.json").toFile(), evidence);
    Files.createFile(run.resolve("history.jsonl"));
    if (latencyMillis > 0) {
      writeLatency(run);
    }
    return run;
  }

  private RunInfo info() {
    Requirement requirement = UsageException.parse("requirement", Requirement.class, require);
    return new RunInfo(
        new Origin(List.of("ordeal", "run"), "1", "25", started, Map.of("processors", "2"), job),
        RunSpec.of(mixed ? "application" : table.cells().isEmpty() ? "durability" : HoldTrial.NAME)
            .withSystem(system)
            .withCluster(
                Servers.of(
                        UsageException.parse("topology", Topology.class, topology),
                        UsageException.parse("flush mode", Flush.class, flush))
                    .withNodes(nodes)
                    .withProperties(properties))
            .withFaults(
                mixed ? List.of(FaultRequest.MIXED) : FaultRequest.parse(faults),
                Duration.ofSeconds(seconds))
            .withRate((int) rate)
            .withWarmUp(latencyMillis > 0 ? Duration.ofMinutes(10) : null)
            .withRequirement(requirement)
            .withSeed(seed),
        digest,
        SampleRuns.traits(system),
        new RunInfo.Setup(
            Map.of(),
            List.of(),
            List.of(),
            null,
            null,
            latencyMillis > 0 && steady ? Long.valueOf(carried) : null),
        new Criteria(
            new Guarantee(
                keeps,
                requirement == Requirement.NONE,
                Set.copyOf(mayLoseTo),
                keeps ? "It keeps them." : "Waived by --require %s.".formatted(require)),
            List.of("durability"),
            Criteria.MIN_SAMPLES,
            List.of()),
        null);
  }

  private Obligations lost(long messages) {
    ObligationState state =
        verdict == Verdict.FAIL ? ObligationState.VIOLATED : ObligationState.WAIVED;
    return new Obligations(List.of(new Count(Category.SEND, state, "lost", messages)));
  }

  private Results results() {
    List<FaultRecord> records = new ArrayList<>();
    List<FaultProof> proofs = new ArrayList<>();
    int size = nodes == null ? info().topology().defaultNodes() : nodes;
    for (String fault : faults) {
      var traits = SampleFaults.traits(fault, Map.of());
      List<String> names = hits.stream().map(Hit::node).toList();
      long took = records.size() == faults.indexOf(taker) ? taken : 0;
      Verdict own = took > 0 ? verdict : atStake ? Verdict.PASS : Verdict.UNKNOWN;
      proofs.add(
          new FaultProof(
              fault,
              records.size(),
              traits,
              hits,
              size,
              replaced,
              lost(took),
              own,
              "",
              own != Verdict.UNKNOWN));
      records.add(
          new FaultRecord(
              fault,
              traits,
              target,
              names,
              Map.of(),
              FAULT_NANOS,
              FAULT_NANOS + 1,
              true,
              List.of(),
              Map.of()));
    }
    return results(records, proofs, Set.of());
  }

  Results results(List<FaultRecord> records, List<FaultProof> proofs, Set<Feature> pending) {
    return new Results(
        verdict,
        verdict.exitCode(),
        "because",
        MessageCounts.of(
            Map.of("attempted", 600L, "acknowledged", 600L, "lost", lost, "undecided", undecided)),
        lost(lost),
        proofs,
        unrecovered,
        List.of(new Unavailability("*", outageMillis, outageMillis, List.of())),
        checks,
        records,
        failures,
        inconclusive,
        notes,
        table,
        exposure,
        DeliveryFigures.NONE,
        List.of(),
        pending);
  }

  private void writeLatency(Path run) throws IOException {
    Histogram histogram = new Histogram(3);
    histogram.setTag("send-during");
    histogram.setStartTimeStamp(0);
    histogram.setEndTimeStamp(1);
    histogram.recordValueWithCount(latencyMillis * 1_000_000, 100);
    try (PrintStream out =
        new PrintStream(run.resolve("latency.hlog").toFile(), StandardCharsets.UTF_8)) {
      new HistogramLogWriter(out).outputIntervalHistogram(histogram);
      histogram.reset();
      histogram.setTag("send-before");
      histogram.setStartTimeStamp(0);
      histogram.setEndTimeStamp(1);
      histogram.recordValueWithCount(quietMillis * 1_000_000, Math.min(100, rate));
      new HistogramLogWriter(out).outputIntervalHistogram(histogram);
    }
  }
}
