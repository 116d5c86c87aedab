package org.ordeal.suite.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.cluster.systems.ExecutedCode;
import org.ordeal.cluster.systems.LineCoverage;
import org.ordeal.explore.WalkResult;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.explore.walk.StoreWalk.WalkDemand;
import org.ordeal.explore.walk.WalkOutcome;
import org.ordeal.explore.walk.WalkOutcome.WalkFailed;
import org.ordeal.explore.walk.WalkOutcome.WalkPassed;
import org.ordeal.explore.walk.WalkStep;
import org.ordeal.explore.walk.WalkStep.WalkAction;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.FaultTrials;
import org.ordeal.gate.Harm;
import org.ordeal.gate.LossPlace;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.store.Documents;
import org.ordeal.runner.run.Interruption;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.draw.DrawnTrial;
import org.ordeal.suite.draw.DrawnTrial.DrawnRun;
import org.ordeal.suite.draw.DrawnTrial.DrawnWalk;
import org.ordeal.suite.draw.TrialSpace;
import org.ordeal.suite.draw.TrialSpace.SpaceLimits;
import org.ordeal.suite.ledger.StoredTry;
import org.ordeal.suite.trial.BuildName;
import org.ordeal.suite.trial.JudgedRun;
import org.ordeal.suite.trial.JudgedRuns;
import org.ordeal.suite.trial.RunScenario;
import org.ordeal.suite.trial.Scenario;
import org.ordeal.suite.trial.SearchScenario;
import org.ordeal.suite.trial.WalkScenario;

/** The clusters are replaced by a rule that says which trials lose a message. */
class BugSearchTest {
  private static final BuildName FORK = new BuildName("rocketmq:5.5.1", "fork");
  private static final BuildName OLD = new BuildName("rocketmq:5.5.0", "old");
  private static final Symptom LOST =
      new Symptom(RunScenario.ANY_FAULT, "lost", "", LossPlace.NONE, Harm.PLAIN_LOSS);

  private static final Symptom NOT_DURABLE =
      new Symptom(RunScenario.ANY_FAULT, "not-durable", "", LossPlace.NONE, Harm.VIOLATION);

  private static final LineCoverage CHANGED =
      new LineCoverage(0, Map.of("store.Log", List.of(1, 2, 3, 4)), 0);

  private static final StoreWalk WALK =
      new StoreWalk(
          Map.of("writeWithoutMmap", "true", "useABSLock", "true", "maxIndexNum", "20"),
          List.of(
              WalkStep.send(2, 0, 100),
              WalkStep.of(WalkAction.EXPIRE, 1),
              WalkStep.of(WalkAction.KILL, 0),
              WalkStep.of(WalkAction.TRUNCATE, 2),
              WalkStep.send(1, 1, 100)),
          WalkDemand.MESSAGES);

  @TempDir private Path store;

  private boolean baselineBreaksDown;
  private int jobs = 3;
  private int numberOfWalk = -1;
  private int failingStepOfBaseline = WALK.steps().size();

  private final List<RunSpec> made = new CopyOnWriteArrayList<>();
  private final Interruption interruption = new Interruption();
  private BiPredicate<String, RunSpec> loses = (_, run) -> hasBug(run);
  private Symptom shown = LOST;
  private ToIntFunction<RunSpec> size = _ -> 1;
  private List<Occurrence> besideTheLoss = List.of();
  private BiPredicate<String, TryId> hasItBeside = (_, id) -> id.number() % 3 == 0;
  private ToIntFunction<RunSpec> judgedMessages = _ -> 100;
  private @Nullable BuildName baseline;
  private Shard shard = new Shard(1, 1);
  private IntFunction<RunSpec> drawn = BugSearchTest::trial;

  /** The number of the first changed lines that a run passes. */
  private ToIntFunction<RunSpec> depth = _ -> 1;

  /** A variation adds one group. */
  private final TrialSource trials =
      new TrialSource() {
        @Override
        public DrawnTrial draw(int number) {
          return number == numberOfWalk ? new DrawnWalk(WALK) : new DrawnRun(drawn.apply(number));
        }

        @Override
        public Optional<RunSpec> vary(RunSpec parent, CodePlace place, int number) {
          return Optional.of(withGroups(number, parent.cluster().groups() + 1));
        }

        @Override
        public boolean isChanged(CodePlace place) {
          return true;
        }
      };

  private static RunSpec withGroups(int number, int groups) {
    return trial(number).withCluster(trial(number).cluster().withGroups(groups));
  }

  /** The bug needs a switch, a feature and a restart. */
  private static boolean hasBug(RunSpec run) {
    FaultScript script = run.faults().script();
    return run.cluster().properties().containsKey("writeWithoutMmap")
        && String.valueOf(run.load().shape().features()).contains("fifo")
        && script != null
        && script.rounds().stream()
            .flatMap(List::stream)
            .anyMatch(step -> step.fault().startsWith("restart"));
  }

  private static ScriptStep step(String fault, Event after, int millis) {
    return new ScriptStep(fault, List.of(), after, "0", "" + millis, null, List.of());
  }

  /** Every third trial has the bug. */
  private static RunSpec trial(int number) {
    Map<String, String> properties = new TreeMap<>();
    List.of("appendAckAsync", "appendCkAsync", "enableBatchPush", "messageIndexSafe")
        .forEach(name -> properties.put(name, "true"));
    properties.put(number % 3 == 1 ? "writeWithoutMmap" : "useABSLock", "true");
    var rounds =
        List.of(
            List.of(
                step("kill:all", Event.ACTIVE, 500),
                step("restart:all@clean_ms=9000", Event.HEALED, 0)),
            List.of(step("pause:leader", Event.ACTIVE, 500)));
    var shape = new LoadShape(null, 2, null, "transactions,fifo,push");
    return RunSpec.of("application")
        .withSystem(FORK.system())
        .withSeed(1_000L * number + 1)
        .withCluster(
            Servers.of(Topology.SINGLE, Flush.SYNC)
                .withRuntime(Servers.SIMULATION)
                .withGroups(2)
                .withProperties(properties))
        .withLoad(
            new LoadSpec("application", Duration.ofSeconds(16), 20, null, shape, false, null, null))
        .withFaults(
            FaultSpec.of(
                new FaultScript(null, null, List.of(), rounds), Duration.ofMinutes(1), Pace.EAGER));
  }

  private TryResult make(Scenario scenario, String system, TryId id, Path folder)
      throws IOException {
    if (scenario instanceof WalkScenario(StoreWalk walk)) {
      Path directory = Files.createDirectory(folder.resolve("run"));
      Documents.write(
          directory.resolve(WalkResult.FILE), new WalkResult(system, walk, outcome(system, walk)));
      return scenario.read(id.in(directory), new JudgedRuns(JudgedRun::of));
    }
    RunSpec run = ((SearchScenario) scenario).run().spec().withSystem(system).withSeed(id.seed());
    made.add(run);
    Path directory = Files.createDirectory(folder.resolve("run"));
    ExecutedCode.write(
        directory,
        IntStream.rangeClosed(1, depth.applyAsInt(run))
            .mapToObj(line -> new CodePlace("org/apache/rocketmq/store/Log", "append", line, 0))
            .toList());
    if (baselineBreaksDown && system.equals(OLD.system())) {
      var down =
          new Symptom(RunScenario.ANY_FAULT, "unrecovered", "", LossPlace.NONE, Harm.VIOLATION);
      return new TryResult(
          id.in(directory),
          TryState.COMPLETE,
          "",
          "",
          List.of(FaultTrials.of(RunScenario.ANY_FAULT, 100, Optional.empty())),
          List.of(new Occurrence(down, 1, "n0 stays down.")));
    }
    return new TryResult(
        id.in(directory),
        TryState.COMPLETE,
        "",
        "",
        List.of(
            FaultTrials.of(RunScenario.ANY_FAULT, judgedMessages.applyAsInt(run), Optional.empty()),
            FaultTrials.of("kill", 0, Optional.empty())),
        loses.test(system, run)
            ? Stream.concat(
                    Stream.of(new Occurrence(shown, size.applyAsInt(run), "1 is lost.")),
                    besideTheLoss.stream().filter(_ -> hasItBeside.test(system, id)))
                .toList()
            : List.of());
  }

  /** The fork needs a switch, an expiry and a truncation. */
  private WalkOutcome outcome(String system, StoreWalk walk) {
    if (!system.equals(FORK.system())) {
      return walk.steps().size() < failingStepOfBaseline
          ? new WalkPassed(5)
          : new WalkFailed(
              2, failingStepOfBaseline, WalkAction.KILL, AnomalyKind.DOES_NOT_START, "Down.");
    }
    List<WalkAction> actions = walk.steps().stream().map(WalkStep::action).toList();
    return walk.properties().containsKey("writeWithoutMmap")
            && actions.containsAll(List.of(WalkAction.EXPIRE, WalkAction.TRUNCATE))
        ? new WalkFailed(
            5,
            actions.indexOf(WalkAction.TRUNCATE) + 1,
            WalkAction.TRUNCATE,
            AnomalyKind.UNREADABLE,
            "Hidden.")
        : new WalkPassed(5);
  }

  private BugSearch open() {
    var request = new SearchRequest(FORK, baseline, 1, SpaceLimits.NONE, shard, "harness");
    Testbed testbed = new Testbed(_ -> {}, interruption).sideBySide(jobs, 8_192);
    var subject =
        new SearchSubject(request.commonId(), shard, List.of("useABSLock", "neverSet"), false);
    return new BugSearch(request, subject, trials, CHANGED, testbed, store, this::make);
  }

  private SearchProgress search(int trials, boolean shrinks) throws InterruptedException {
    try (BugSearch search = open()) {
      search.run(new SearchBudget(Instant.MAX, trials, shrinks), (_, _) -> {});
      return search.state();
    }
  }

  private List<Path> keptRuns() throws IOException {
    try (Stream<Path> all = Files.walk(store)) {
      return all.filter(path -> path.endsWith("run")).toList();
    }
  }

  @Test
  void shouldSpendNoTryOnARareSymptomBesideARegression() throws Exception {
    baseline = OLD;
    loses = (system, run) -> system.equals(FORK.system()) && hasBug(run);
    var rare = new Symptom(RunScenario.ANY_FAULT, "divergence", "", LossPlace.NONE, Harm.VIOLATION);
    besideTheLoss = List.of(new Occurrence(rare, 1, "Replicas differ."));

    SearchProgress state = search(2, false);

    assertThat(state.rows())
        .singleElement()
        .returns(Attribution.REGRESSION, row -> row.key().attribution());
    assertThat(made).hasSizeLessThan(20);
  }

  /** The first trial fails with every third seed on the build, and every ninth on the baseline. */
  @Test
  void shouldNotLetAnIntermittentSymptomHoldUpLaterTrials() throws Exception {
    baseline = OLD;
    jobs = 1;
    loses =
        (system, run) ->
            hasBug(run)
                ? system.equals(FORK.system())
                : system.equals(FORK.system())
                    ? triesOfFirstTrial(system) % 3 == 1
                    : triesOfFirstTrial(system) % 9 == 0;
    List<Attribution> answers = new ArrayList<>();

    try (BugSearch search = open()) {
      search.run(
          new SearchBudget(Instant.MAX, 2, false),
          (_, news) -> news.forEach(row -> answers.add(row.key().attribution())));

      assertThat(search.state().numbers().begun()).isEmpty();
    }

    assertThat(answers).containsExactly(Attribution.REGRESSION, Attribution.INHERITED);
    assertThat(keptRuns()).hasSize(2);
  }

  /** The baseline shows the first symptom in its third try, and the build is repeated before. */
  @Test
  void shouldCompareASymptomThatOnlyALaterTryShows() throws Exception {
    baseline = OLD;
    shown = NOT_DURABLE;
    loses = (system, _) -> system.equals(FORK.system()) || triesOfFirstTrial(system) > 2;
    besideTheLoss = List.of(new Occurrence(LOST, 1, "1 is lost."));
    hasItBeside = (system, id) -> system.equals(FORK.system()) && id.number() > 0;

    SearchProgress state = search(1, false);

    assertThat(state.verdict()).isEqualTo(Verdict.FAIL);
    SymptomRow row = state.rows().getFirst();
    assertThat(row.key().symptom()).isEqualTo(LOST);
    assertThat(row.witness().drawn()).isEqualTo(new DrawnRun(trial(0).withSeed(3)));
    assertThat(keptRuns())
        .hasSize(state.witnesses().size())
        .anyMatch(run -> run.endsWith(row.witness().directory()));
  }

  /** One symptom is alike in the first tries. The repetitions for a rare one show it larger. */
  @Test
  void shouldReopenASettledSymptomThatTriesForAnotherShowAgain() throws Exception {
    baseline = OLD;
    shown = NOT_DURABLE;
    loses = (_, _) -> true;
    size = run -> run.system().equals(FORK.system()) && run.seed() > 1 ? 100 : 1;
    besideTheLoss = List.of(new Occurrence(LOST, 1, "1 is lost."));
    hasItBeside = (system, id) -> system.equals(FORK.system()) && id.number() == 0;

    assertThat(search(1, false).rows())
        .anyMatch(row -> row.key().attribution() == Attribution.LARGER);
  }

  @ParameterizedTest
  @CsvSource({"0, UNKNOWN", "1, UNKNOWN", "2, PASS"})
  void shouldNotPassIfMostClustersBreakDownOnBothBuilds(int judged, Verdict verdict)
      throws Exception {
    baseline = OLD;
    shown = new Symptom(RunScenario.ANY_FAULT, Symptom.BROKE_OFF, "", LossPlace.NONE, Harm.GAP);
    loses = (_, run) -> run.seed() / 1_000 >= judged;
    judgedMessages = run -> loses.test("", run) ? 0 : 100;

    assertThat(search(6, false).verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldGiveATrialOneTryOfTheBaselineAfterTheDeadline() throws Exception {
    baseline = OLD;
    jobs = 1;
    Instant deadline = Instant.now().plusSeconds(3);
    loses =
        (_, _) -> {
          await().forever().until(() -> Instant.now().isAfter(deadline));
          return true;
        };

    try (BugSearch search = open()) {
      search.run(new SearchBudget(deadline, 9, false), (_, _) -> {});

      assertThat(search.state().numbers().begun()).isEmpty();
      assertThat(made).hasSize(2 * search.state().effort().trials());
    }
  }

  @Test
  void shouldKeepASymptomThatDoesNotRecurAfterAnInterrupt() throws Exception {
    baseline = OLD;
    loses =
        (system, _) -> {
          if (system.equals(OLD.system())) {
            throw new IllegalStateException("killed");
          }
          return true;
        };
    assertThatThrownBy(() -> search(1, false)).hasMessage("killed");
    loses = (_, _) -> false;

    SearchProgress state = search(1, false);

    assertThat(state.rows())
        .singleElement()
        .returns(Attribution.NEW_LOSS, row -> row.key().attribution());
    assertThat(state.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(keptRuns())
        .singleElement()
        .matches(run -> run.endsWith(state.rows().getFirst().witness().directory()));
  }

  private long triesOfFirstTrial(String system) {
    return made.stream()
        .filter(
            run ->
                run.system().equals(system) && run.cluster().properties().containsKey("useABSLock"))
        .count();
  }

  @Test
  void shouldCompareAndShrinkAWalkAndReadItInALaterCall() throws Exception {
    baseline = OLD;
    numberOfWalk = 0;

    assertThat(search(1, false).effort().walks()).isEqualTo(1);
    SymptomRow row = search(1, true).rows().getFirst();

    assertThat(row.key().attribution()).isEqualTo(Attribution.REGRESSION);
    assertThat(row.key().subject()).isEqualTo("one store (unreadable after truncate)");
    assertThat(TrialStory.of(row.witness().drawn()))
        .containsExactly(
            "Start one store with tiny files, without its broker.",
            "Set writeWithoutMmap=true.",
            "Let up to 1 file of the log expire.",
            "Truncate the log by up to 2 messages.");
    assertThat(row.witness().drawn().properties()).containsKey("maxIndexNum");
  }

  @Test
  void shouldNotBlameAWalkThatTheBaselineFailsEarlierInAnotherWay() throws Exception {
    baseline = OLD;
    numberOfWalk = 0;
    failingStepOfBaseline = 3;

    assertThat(search(1, false).rows())
        .singleElement()
        .returns(Attribution.INHERITED, row -> row.key().attribution());
  }

  @Test
  void shouldNeitherBlameNorPassASymptomThatABrokenBaselineCannotShow() throws Exception {
    baseline = OLD;
    baselineBreaksDown = true;

    SearchProgress state = search(3, false);

    assertThat(state.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(state.effort().trials()).isEqualTo(3);
    assertThat(made).filteredOn(run -> run.system().equals(OLD.system())).hasSize(7);
  }

  @Test
  void shouldNotPassOnWalksAlone() throws Exception {
    baseline = OLD;
    numberOfWalk = 0;
    failingStepOfBaseline = 1;

    SearchProgress state = search(1, false);

    assertThat(state.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(state.settings()).isEmpty();
  }

  @Test
  void shouldMergeTheRowsOfShardsAndCountEachOnce() throws Exception {
    shard = new Shard(1, 2);
    var _ = search(12, false);
    assertThat(SearchResults.merged(List.of(store)).missingShards()).containsExactly(2);
    shard = new Shard(2, 2);
    open().close(); // as a killed call leaves it
    assertThat(SearchResults.merged(List.of(store)).missingShards()).containsExactly(2);
    var _ = search(12, true);

    SearchResults merged = SearchResults.merged(List.of(store, store));

    assertThat(merged.state().verdict()).isEqualTo(Verdict.FAIL);
    assertThat(merged.state().effort().trials()).isEqualTo(12);
    assertThat(merged.missingShards()).isEmpty();
    assertThat(merged.unsetSwitches()).containsExactly("neverSet");
    assertThat(merged.state().rows()).hasSize(1);
    SymptomRow row = merged.state().rows().getFirst();
    assertThat(row.trials()).isEqualTo(4);
    assertThat(row.shrunk()).isTrue();
    assertThat(Path.of(row.witness().directory())).isAbsolute().isDirectory();
  }

  @Test
  void shouldReachInStepsAStateThatNoDrawnTrialHas() throws Exception {
    drawn = number -> withGroups(number, number == 2 ? 2 : 1);
    depth = run -> run.cluster().groups();
    loses = (_, run) -> run.cluster().groups() == 4;

    assertThat(search(3, false).coverage().missed()).isEqualTo(Map.of("store.Log", List.of(3, 4)));
    SearchProgress state = search(24, false);

    assertThat(state.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(state.coverage().percent()).isEqualTo(100);
    assertThat(made).filteredOn(run -> run.cluster().groups() == 1).hasSizeGreaterThan(8);
  }

  @Test
  void shouldCountALineThatRanInAnyShard() throws Exception {
    depth = run -> run.seed() == trial(1).seed() ? 3 : 1;
    for (int number = 1; number <= 2; number++) {
      shard = new Shard(number, 2);
      var _ = search(2, false);
    }

    assertThat(SearchResults.merged(List.of(store)).state().coverage())
        .isEqualTo(new LineCoverage(3, Map.of("store.Log", List.of(4)), 0));
  }

  @Test
  void shouldMergeNeitherAnEmptyStoreNorOtherBuilds() throws Exception {
    assertThatThrownBy(() -> SearchResults.merged(List.of(store)))
        .hasMessageContaining("no results");
    var _ = search(1, false);
    SearchSubject alone = SearchResults.merged(List.of(store)).subject();
    baseline = OLD;
    var _ = search(2, false);

    assertThatThrownBy(() -> SearchResults.merged(List.of(store)))
        .hasMessageContaining("differ in a build");
    assertThat(
            SearchResults.mergedFor(alone, List.of(store, store.resolve("lost"))).state().verdict())
        .isEqualTo(Verdict.PASS);
    assertThat(SearchResults.mergedFor(alone, List.of()).state().verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldPassAndKeepNoRunIfNothingFails() throws Exception {
    loses = (_, _) -> false;

    SearchProgress state = search(9, true);

    assertThat(state.verdict()).isEqualTo(Verdict.PASS);
    assertThat(state.effort().trials()).isEqualTo(9);
    assertThat(state.effort().faults()).isEqualTo(9);
    assertThat(keptRuns()).isEmpty();
    assertThat(StoredTry.below(List.of(store))).as("what a gate reads").isEmpty();
  }

  @Test
  void shouldGiveEqualSymptomsOneRowWithTheSmallestTrial() throws Exception {
    SearchProgress state = search(9, true);

    assertThat(state.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(state.rows()).hasSize(1).allMatch(row -> row.trials() == 3 && row.shrunk());
    assertThat(TrialStory.of(state.rows().getFirst().witness().drawn()))
        .containsExactly(
            "Start a group of one broker with SYNC_FLUSH: topology single.",
            "Set writeWithoutMmap=true.",
            "Send 20 messages a second, and use fifo.",
            "Inject restart:all.");
    assertThat(keptRuns())
        .singleElement()
        .matches(run -> run.endsWith(state.rows().getFirst().witness().directory()));
  }

  @Test
  void shouldKeepTheSettingsOfTinyFilesTogetherAndThoseOfTheUser() throws Exception {
    Map<String, String> needed =
        Map.of(
            "mappedFileSizeCommitLog",
            "65536",
            "commitLogRecoverMaxNum",
            "100000",
            "useABSLock",
            "true");
    Map<String, String> all = new TreeMap<>(trial(0).cluster().properties());
    all.putAll(needed);
    List<DrawnTrial> failing = new ArrayList<>();
    TrialShrinker.ShrinkTest test =
        run -> run.properties().containsKey("mappedFileSizeCommitLog") && failing.add(run);
    var large = new DrawnRun(trial(0).withCluster(trial(0).cluster().withProperties(all)));

    assertThat(new TrialShrinker(large, Set.of("useABSLock"), test, () -> true).shrink()).isTrue();
    assertThat(failing.getLast().properties()).isEqualTo(needed);
  }

  @Test
  void shouldTellTheSettingsOfASmallStoreInOneSentence() {
    RunSpec run = trial(0).withSystem("rocketmq:5.5.1");
    Map<String, String> all = new TreeMap<>(TrialSpace.smallestStore(Systems.traits(run.system())));
    all.put("mappedFileSizeCommitLog", "65536");

    assertThat(TrialStory.of(new DrawnRun(run.withCluster(run.cluster().withProperties(all)))))
        .containsSequence("Give the store small files.", "Set mappedFileSizeCommitLog=65536.");
  }

  @Test
  void shouldContinueWithoutRepeatingATrialAndShrinkLater() throws Exception {
    assertThat(search(4, false).rows()).singleElement().matches(row -> !row.shrunk());
    SearchProgress state = search(6, false);

    assertThat(made).hasSize(6).doesNotHaveDuplicates();
    assertThat(state.rows()).singleElement().matches(row -> row.trials() == 2);
    assertThat(search(6, true).rows()).singleElement().matches(SymptomRow::shrunk);
    made.clear();
    assertThat(search(6, true).verdict()).isEqualTo(Verdict.FAIL);
    assertThat(made).isEmpty();
  }

  @Test
  void shouldShareTrialsAmongShards() throws Exception {
    for (int number = 1; number <= 3; number++) {
      shard = new Shard(number, 3);
      assertThat(search(8, false).effort().trials()).isEqualTo(number == 3 ? 2 : 3);
    }

    assertThat(made).hasSize(8).doesNotHaveDuplicates();
  }

  @Test
  void shouldNotPassWithoutATrial() throws Exception {
    try (BugSearch search = open()) {
      search.run(new SearchBudget(Instant.MIN, 9, true), (_, _) -> {});

      assertThat(search.state().verdict()).isEqualTo(Verdict.UNKNOWN);
    }
  }

  @Test
  void shouldNeitherFailNorShrinkForWhatTheBaselineHasToo() throws Exception {
    baseline = OLD;

    SearchProgress state = search(3, true);

    assertThat(state.verdict()).isEqualTo(Verdict.PASS);
    assertThat(state.rows())
        .singleElement()
        .matches(row -> row.key().attribution() == Attribution.INHERITED);
    assertThat(made).hasSize(4);
  }

  @Test
  void shouldRunTheBaselineForEachTrialThatFails() throws Exception {
    baseline = OLD;
    loses = (_, _) -> true;
    shown = NOT_DURABLE;
    assertThat(search(12, false).verdict()).isEqualTo(Verdict.PASS);
    assertThat(made).filteredOn(run -> run.system().equals(OLD.system())).hasSize(12);
  }

  @Test
  void shouldFindThatTheBaselineLacksASymptomThatEveryTrialHas() throws Exception {
    baseline = OLD;
    shown = NOT_DURABLE;
    loses = (system, run) -> system.equals(FORK.system()) || run.seed() < 5_000;

    assertThat(search(18, false).verdict()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldCompareASymptomThatEveryTrialHasIfItIsLarger() throws Exception {
    baseline = OLD;
    shown = NOT_DURABLE;
    loses = (_, _) -> true;
    size = run -> run.system().equals(FORK.system()) && run.seed() / 1_000 == 7 ? 100 : 1;

    assertThat(search(9, false).rows())
        .anyMatch(row -> row.key().attribution() == Attribution.LARGER);
  }

  @Test
  void shouldKeepTheSymptomOfAShorterCopyOfAShard() throws Exception {
    Path both = store;
    store = both.resolve("short");
    var _ = search(2, false);
    store = both.resolve("long");
    loses = (_, _) -> false;
    var _ = search(5, false);

    SearchProgress merged = SearchResults.merged(List.of(both)).state();

    assertThat(merged.effort().trials()).isEqualTo(5);
    assertThat(merged.verdict()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldNotLetAnInheritedSymptomHideTheSameSymptomOfARegression() throws Exception {
    baseline = OLD;
    loses = (system, run) -> run.seed() < 1_000 || (system.equals(FORK.system()) && hasBug(run));

    SearchProgress state = search(3, false);

    assertThat(state.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(state.rows())
        .extracting(row -> row.key().attribution())
        .containsExactly(Attribution.REGRESSION, Attribution.INHERITED);
    assertThat(keptRuns()).hasSize(2);
  }

  @Test
  void shouldShowAnInterruptedComparisonAndFinishItLater() throws Exception {
    baseline = OLD;
    shard = new Shard(2, 3);
    loses = (system, run) -> system.equals(FORK.system()) && hasBug(run);
    var request = new SearchRequest(FORK, OLD, 1, SpaceLimits.NONE, shard, "harness");
    SearchStore.TryMaker interrupted =
        (scenario, system, id, folder) -> {
          if (made.size() == 3) {
            throw new InterruptedException();
          }
          return make(scenario, system, id, folder);
        };
    Testbed testbed = new Testbed(_ -> {}, interruption);
    try (BugSearch search =
        new BugSearch(
            request,
            new SearchSubject("", shard, List.of(), false),
            trials,
            CHANGED,
            testbed,
            store,
            interrupted)) {
      assertThatThrownBy(() -> search.run(new SearchBudget(Instant.MAX, 3, false), (_, _) -> {}))
          .isInstanceOf(InterruptedException.class);
      assertThat(search.state().verdict()).isEqualTo(Verdict.UNKNOWN);
      assertThat(search.state().rows()).hasSize(1);
    }

    try (BugSearch idle = open()) {
      idle.run(new SearchBudget(Instant.MIN, 3, false), (_, _) -> {});
      SearchProgress judged = idle.state().plus(new SearchProgress.SearchEffort(1, 0, 1, 1, 1, 0));
      assertThat(judged.verdict()).as("with a trial only begun").isEqualTo(Verdict.UNKNOWN);
    }
    drawn = _ -> trial(0); // A later call may vary other parents.
    SearchProgress state = search(3, false);

    assertThat(state.rows())
        .singleElement()
        .matches(row -> row.trials() == 1 && row.key().attribution() == Attribution.REGRESSION);
    assertThat(made.stream().filter(run -> run.system().equals(OLD.system())))
        .doesNotHaveDuplicates();
    assertThat(keptRuns()).hasSize(1);
  }
}
