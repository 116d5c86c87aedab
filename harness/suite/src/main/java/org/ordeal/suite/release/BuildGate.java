package org.ordeal.suite.release;

import static java.util.stream.Collectors.toSet;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.Acceptance;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.Demand;
import org.ordeal.gate.Gate;
import org.ordeal.gate.GateDecision;
import org.ordeal.gate.GatePlan;
import org.ordeal.gate.GatePlan.BaselineSource;
import org.ordeal.gate.Harm;
import org.ordeal.gate.KindSymptom;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryRequest;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryRequest.Purpose;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.RunFormat;
import org.ordeal.model.store.Seal;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.ledger.ResultScan;
import org.ordeal.suite.ledger.StoredTry;
import org.ordeal.suite.ledger.StoredTry.Listed;
import org.ordeal.suite.ledger.TryEntry;
import org.ordeal.suite.ledger.TryEntry.LossClosing;
import org.ordeal.suite.ledger.TryEntry.TryEnd;
import org.ordeal.suite.ledger.TryLedger;
import org.ordeal.suite.policy.Policy.Tolerances;
import org.ordeal.suite.trial.BuildName;
import org.ordeal.suite.trial.JudgedRuns;
import org.ordeal.suite.trial.RunScenario;
import org.ordeal.suite.trial.Scenario;
import org.ordeal.suite.trial.Scenario.TryOrder;

/** The plan and the tries of one build and its baseline. Thread-safe once it is loaded. */
final class BuildGate {

  /**
   * The build that the candidate is compared with.
   *
   * @param source never {@code NONE}
   */
  record BaselineBuild(BuildName name, BaselineSource source) {}

  private static final int CHANGED_CODE_FACTOR = 4;

  final BuildName build;
  final @Nullable BaselineBuild baseline;
  final TrialPlan plan;
  final JudgedRuns runs;

  private final GateRequest request;
  private final GateEnvironment environment;
  private final List<TryResult> candidateTries = new CopyOnWriteArrayList<>();
  private final List<TryResult> baselineTries = new CopyOnWriteArrayList<>();
  private final Set<KindSymptom> newLosses = ConcurrentHashMap.newKeySet();
  private List<TryResult> reused = List.of();
  private final Map<String, ShownRun> shown = new ConcurrentHashMap<>();
  private final Supplier<GatePlan> gatePlan = Suppliers.memoize(this::gatePlan);

  BuildGate(
      BuildName build,
      @Nullable BaselineBuild baseline,
      TrialPlan plan,
      GateRequest request,
      GateEnvironment environment) {
    this.build = build;
    this.baseline = baseline;
    this.plan = plan;
    this.request = request;
    this.environment = environment;
    runs = new JudgedRuns(environment.judge());
  }

  /** Returns whether a try is of a build; by the name of its system if it has no digest. */
  static boolean isOf(StoredTry stored, BuildName name) {
    return name.digest().equals(stored.build())
        && (!name.digest().isEmpty() || name.system().equals(stored.system()));
  }

  /**
   * Reads the stored tries of both builds. A try whose build is not known may be the candidate's.
   */
  void load(List<StoredTry> stored) {
    // The repetitions of an adopted result are listed under its kind, so that must be known first.
    List<StoredTry> ordered =
        stored.stream()
            .sorted(
                Comparator.comparing(
                    one -> one.listed() != null && one.listed().entry().id().number() >= 0))
            .toList();
    Set<TryResult> seen = new HashSet<>();
    for (StoredTry one : ordered) {
      boolean candidate = one.build() == null || isOf(one, build);
      if (candidate || (baseline != null && isOf(one, baseline.name))) {
        read(one)
            // A copy counts once, but a copy that is judged otherwise cannot hide behind its
            // original.
            .filter(
                result ->
                    result.state() == TryState.DAMAGED
                        || seen.add(
                            result.with(result.id().in(Path.of(String.valueOf(one.build()))))))
            .ifPresent(
                result -> {
                  (candidate ? candidateTries : baselineTries).add(result);
                  remember(one, result);
                  recallClosings(one, result);
                });
      }
    }
    reused =
        candidateTries.stream()
            .filter(result -> result.state() != TryState.DAMAGED)
            .sorted(Comparator.comparing(result -> result.id().start()))
            .toList();
  }

  List<TryResult> tries(BuildRole role) {
    return List.copyOf(role == BuildRole.CANDIDATE ? candidateTries : baselineTries);
  }

  private Optional<TryResult> read(StoredTry stored) {
    Listed listed = stored.listed();
    TryId id =
        listed != null
            ? listed.entry().id().in(stored.directory())
            : new TryId(
                "", "", -1, 0, stored.startedAt().toString(), stored.directory().toString());
    TryEnd end = listed == null ? null : listed.entry().end();
    Optional<String> damage = stored.verify();
    if (damage.isPresent()) {
      String known =
          end == null || end.result().occurrences().isEmpty()
              ? ""
              : " It had shown: " + end.result().occurrences().getFirst().example();
      return Optional.of(TryResult.empty(id, TryState.DAMAGED, damage.get() + known));
    }
    Optional<Scenario> planned = plan.find(id.kind()).filter(_ -> id.number() >= 0);
    if (end != null && id.number() >= 0) {
      boolean blank = end.seal().isEmpty() && end.result().occurrences().isEmpty();
      if (blank || (planned.isPresent() && end.harness().equals(environment.harness().get()))) {
        return Optional.of(end.result().with(id));
      }
    }
    // Only a ledger can tell a try that was killed from one that has lost its seal.
    boolean killed =
        listed != null && id.number() >= 0 && !Files.exists(stored.directory().resolve(Seal.NAME));
    try {
      Optional<TryResult> result =
          planned.isPresent()
              ? Optional.of(planned.get().read(id, runs))
              : plan.adopt(stored.directory(), request.places().onlyPlanned())
                  .map(scenario -> readAdopted(scenario, id));
      if (end != null && planned.isPresent()) {
        result = result.map(TryResult::ofOtherRelease); // Else the ledger's reading was returned.
      }
      return result.map(
          one ->
              killed
                  ? new TryResult(
                      one.id(),
                      TryState.ABORTED,
                      "The try did not end.",
                      "",
                      List.of(),
                      one.occurrences())
                  : one);
    } catch (UsageException unreadable) {
      return Optional.of(
          killed
              ? TryResult.empty(id, TryState.ABORTED, "The try did not end.")
              : TryResult.empty(id, TryState.DAMAGED, String.valueOf(unreadable.getMessage())));
    }
  }

  private TryResult readAdopted(Scenario scenario, TryId found) {
    Path directory = Path.of(found.directory());
    long seed = scenario instanceof RunScenario ? runs.of(directory).info().seed() : 0;
    TryId id =
        new TryId(
            scenario.id(), scenario.cluster(), -1, seed, found.startedAt(), found.directory());
    TryResult result = scenario.read(id, runs);
    // Only a gate seals explorations and conformance results.
    boolean unsealed =
        scenario instanceof RunScenario
            && RunFormat.needsSeal(directory)
            && !Files.exists(directory.resolve(Seal.NAME));
    return unsealed && result.state() == TryState.COMPLETE
        ? new TryResult(
            id, TryState.DAMAGED, "Its seal is gone.", "", List.of(), result.occurrences())
        : result;
  }

  /**
   * Lists a failure that another command has left in the store, so that it cannot be deleted
   * unnoticed; and keeps a new reading of a listed try, so that the next gate need not judge it.
   */
  private void remember(StoredTry stored, TryResult result) {
    Listed listed = stored.listed();
    Path store = real(request.places().store());
    // Several stores may share the tries of a baseline by a link.
    boolean writable =
        stored.directory().startsWith(store)
            || (listed != null
                && stored.directory().startsWith(real(store.resolve(ResultScan.BASELINE))));
    if (result.state() == TryState.DAMAGED || !writable) {
      return;
    }
    if (listed == null) {
      if (result.occurrences().stream()
          .anyMatch(one -> one.symptom().harm().compareTo(Harm.VIOLATION) <= 0)) {
        Path folder = store.relativize(stored.directory());
        var entry =
            new TryEntry(
                folder.toString(),
                stored.system(),
                String.valueOf(stored.build()),
                result.id().in(folder),
                null,
                null);
        end(new TryLedger(store), entry, result);
      }
    } else if (result.id().number() >= 0) {
      TryEnd end = listed.entry().end();
      // A try without an end may still be running in another process.
      if (end != null && !end.harness().equals(environment.harness().get())) {
        end(listed.ledger(), listed.entry(), result);
      }
    }
  }

  private void end(TryLedger ledger, TryEntry entry, TryResult result) {
    Path directory = Path.of(result.id().directory());
    TryResult portable = result.with(result.id().in(ledger.directory().relativize(directory)));
    ledger.append(
        entry.ended(
            new TryEnd(StoredTry.sealOf(directory), environment.harness().get(), portable)));
  }

  /** Returns the real path of a directory, or the absolute path of one that is missing. */
  static Path real(Path directory) {
    try {
      return directory.toRealPath();
    } catch (IOException absent) {
      return directory.toAbsolutePath().normalize();
    }
  }

  private GatePlan gatePlan() {
    BaselineSource source = baseline == null ? BaselineSource.NONE : baseline.source;
    Tolerances tolerances = request.policy().tolerances();
    List<Acceptance> accepted = new ArrayList<>(tolerances.accepted());
    String reason = "it is among the policy's notes";
    for (NoteKind note : tolerances.notes()) {
      if (note.isSymptom()) {
        accepted.add(new Acceptance("", "", note.label(), "", reason, LocalDate.MAX));
      }
    }
    return plan.forGate(accepted, environment.today(), source);
  }

  GateDecision decide() {
    String other = baseline == null ? "" : baseline.name.digest();
    List<TryResult> own = candidateTries.stream().map(one -> one.against(other)).toList();
    GateDecision decision =
        Gate.decide(gatePlan.get().withNewLosses(newLosses), own, tries(BuildRole.BASELINE));
    decision.rows().stream()
        .flatMap(row -> row.findings().stream())
        .filter(finding -> finding.attribution() == Attribution.NEW_LOSS)
        .forEach(
            finding -> listClosing(finding.witness(), new LossClosing(other, finding.symptom())));
    return decision;
  }

  /** Adds a closing to the line of its try, if the ledger of the store has that try. */
  private void listClosing(TryId witness, LossClosing closing) {
    TryLedger ledger = new TryLedger(real(request.places().store()));
    if (newLosses.add(new KindSymptom(witness.kind(), closing.symptom()))
        && Files.exists(ledger.file())) {
      ledger.read().entries().stream()
          .filter(
              entry ->
                  StoredTry.listed(ledger, entry).directory().equals(Path.of(witness.directory())))
          .forEach(entry -> ledger.append(entry.closing(closing)));
    }
  }

  private void recallClosings(StoredTry stored, TryResult result) {
    Stream.ofNullable(stored.listed())
        .flatMap(listed -> listed.entry().allClosings())
        .filter(closing -> baseline != null && closing.baseline().equals(baseline.name.digest()))
        .forEach(closing -> newLosses.add(new KindSymptom(result.id().kind(), closing.symptom())));
  }

  /** Returns whether the policy accepts a symptom under every rule, or under this one. */
  boolean accepts(String rule, Symptom symptom) {
    return gatePlan.get().accepts(rule, symptom);
  }

  /** Returns the candidate's tries that this command has found in the store, oldest first. */
  List<TryResult> reused() {
    return reused;
  }

  /** Returns the name of the first rule that has tries of a kind. */
  String ruleOf(String kind) {
    return gatePlan.get().demands().stream()
        .filter(demand -> demand.kinds().contains(kind))
        .map(Demand::rule)
        .findFirst()
        .orElse(Gate.OTHER_RESULTS);
  }

  /** Returns the kinds of all rows of a rule. */
  Set<String> kindsOf(String rule) {
    return gatePlan.get().demands().stream()
        .filter(demand -> demand.rule().equals(rule))
        .flatMap(demand -> demand.kinds().stream())
        .collect(toSet());
  }

  /** Returns the candidate's runs that have a trial or a failure, for the figures of a summary. */
  List<SummaryRun> summaryRuns() {
    return shownRuns()
        .map(one -> shown.computeIfAbsent(one.id().directory(), _ -> show(one)).run)
        .toList();
  }

  /** Returns a sentence for each Toxiproxy server and JVM that these runs have recorded. */
  List<String> tools() {
    return shownRuns()
        .flatMap(one -> shown.computeIfAbsent(one.id().directory(), _ -> show(one)).tools.stream())
        .toList();
  }

  private Stream<TryResult> shownRuns() {
    Set<String> histories = new HashSet<>();
    return candidateTries.stream()
        .filter(
            one ->
                one.state() == TryState.COMPLETE
                    || (one.state() == TryState.SPOILED && !one.occurrences().isEmpty()))
        .filter(one -> plan.find(one.id().kind()).orElse(null) instanceof RunScenario)
        .filter(one -> one.history().isEmpty() || histories.add(one.history()));
  }

  private record ShownRun(SummaryRun run, List<String> tools) {}

  private ShownRun show(TryResult one) {
    RunDirectory directory = new RunDirectory(Path.of(one.id().directory()));
    RunInfo info = directory.info();
    Results results;
    try {
      // Figures decide nothing, so those of the gate's own tries need not be derived again.
      results =
          one.id().number() >= 0 ? directory.readResults() : runs.of(directory.path()).results();
    } catch (UsageException noResults) {
      results = runs.of(directory.path()).results();
    }
    Map<String, String> machine =
        info.runtime().equals(Servers.SIMULATION) ? Map.of() : info.origin().machine();
    List<String> tools = new ArrayList<>();
    Optional.ofNullable(machine.get(RunInfo.Origin.TOXIPROXY))
        .map("The network went through %s."::formatted)
        .ifPresent(tools::add);
    Optional.ofNullable(info.origin().machine().get(RunInfo.Origin.BROKER_JVM))
        .map("The brokers ran on %s."::formatted)
        .ifPresent(tools::add);
    if (!machine.isEmpty() && info.setup().disks() != null && info.setup().disks().linked()) {
      tools.add("The disks went through Ordeal's embedded Toxiproxy.");
    }
    String cluster = build.system() + ", " + info.topology();
    return new ShownRun(
        new SummaryRun(directory.path(), cluster, info.flush().property(), info.runtime(), results),
        tools);
  }

  BuildName name(BuildRole role) {
    return role == BuildRole.CANDIDATE ? build : Objects.requireNonNull(baseline).name;
  }

  long seed(TryRequest wanted) {
    return wanted
        .seed()
        .orElseGet(
            () ->
                plan.scenario(wanted.kind()).seed(name(wanted.build()).digest(), wanted.number()));
  }

  /**
   * Asks for one more seed of each simulated fault of the policy, the least tried first.
   *
   * @param runsChangedCode tells it of a try; such kinds get several times as many seeds
   */
  List<TryRequest> furtherSeeds(Predicate<TryResult> runsChangedCode) {
    Map<TryRequest, Integer> effort = new LinkedHashMap<>();
    for (String kind : plan.simulatedFaults()) {
      List<TryResult> made =
          candidateTries.stream().filter(result -> result.id().kind().equals(kind)).toList();
      if (!made.isEmpty()) {
        int next = made.stream().mapToInt(result -> result.id().number()).max().orElseThrow() + 1;
        effort.put(
            new TryRequest(
                BuildRole.CANDIDATE, kind, next, OptionalLong.empty(), Purpose.SPARE_TIME),
            made.size() * (runsChangedCode.test(made.getFirst()) ? 1 : CHANGED_CODE_FACTOR));
      }
    }
    return effort.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the number of tries that were made for a request with a seed. */
  int attempts(TryRequest wanted) {
    return (int)
        tries(wanted.build()).stream()
            .map(TryResult::id)
            .filter(id -> id.kind().equals(wanted.kind()) && id.seed() == seed(wanted))
            .count();
  }

  /** Lists a try, makes it, and lists its end, whatever ends it. */
  TryResult make(TryRequest wanted, Testbed testbed, List<String> command, Progress progress)
      throws InterruptedException {
    Scenario scenario = plan.scenario(wanted.kind());
    BuildName name = name(wanted.build());
    boolean candidate = wanted.build() == BuildRole.CANDIDATE;
    long spoiled =
        tries(wanted.build()).stream()
            .filter(one -> one.id().kind().equals(wanted.kind()) && one.state() == TryState.SPOILED)
            .count();
    TryLedger ledger =
        TryLedger.open(
            candidate
                ? request.places().store()
                : request.places().store().resolve(ResultScan.BASELINE));
    TryId id =
        new TryId(
            wanted.kind(),
            scenario.cluster(),
            wanted.number(),
            seed(wanted),
            Instant.now().toString(),
            "");
    TryEntry entry = ledger.begin(name.system(), name.digest(), id);
    Invocation invocation = new Invocation(command, ledger.directory().resolve(entry.folder()));
    TryResult result;
    try {
      BuildName other =
          candidate && baseline != null && baseline.source == BaselineSource.RUNNABLE
              ? baseline.name
              : null;
      Path made =
          scenario.execute(
              testbed,
              new TryOrder(name.system(), other, id.seed(), spoiled, invocation, progress));
      if (candidate) {
        new RunDirectory(made).makeLatest(ledger.directory());
      }
    } catch (IOException | UncheckedIOException broken) {
      throw new EnvironmentException(
          "The try %s broke off: %s".formatted(invocation.store(), broken), broken);
    } finally {
      boolean _ = Thread.interrupted(); // An interrupted thread can neither read nor write files.
      result = read(StoredTry.listed(ledger, entry)).orElseThrow();
      end(ledger, entry, result);
      (candidate ? candidateTries : baselineTries).add(result);
    }
    if (result.state() == TryState.COMPLETE) {
      discardLargeFiles(wanted.build(), result);
    }
    return result;
  }

  /** Keeps the files of the nodes only where somebody may have to look for a cause in them. */
  private static void discardLargeFiles(BuildRole role, TryResult result) {
    RunDirectory run = new RunDirectory(Path.of(result.id().directory()));
    if (role == BuildRole.BASELINE) {
      FileTree.discard(run.file("nodes"));
    } else if (result.occurrences().stream()
        .allMatch(one -> one.symptom().harm() == Harm.BEHAVIOUR)) {
      run.discardStores();
    }
  }
}
