package org.ordeal.suite.draw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.cluster.systems.JavaBuild;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.explore.walk.WalkStep;
import org.ordeal.explore.walk.WalkStep.WalkAction;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.store.Documents;
import org.ordeal.runner.plan.CompoundFault;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.suite.draw.DrawnTrial.DrawnRun;
import org.ordeal.suite.draw.DrawnTrial.DrawnWalk;
import org.ordeal.suite.draw.TrialSpace.SpaceLimits;

class TrialSpaceTest {
  private static final String APACHE = "rocketmq:5.5.1";
  private static final List<Setting> SETTINGS =
      List.of(
          new Setting("enableAcceleratedRecovery", true, List.of("true")),
          new Setting("enableSlaveActingMaster", true, List.of("true")),
          new Setting("writeWithoutMmap", true, List.of("true")));

  @TempDir private Path directory;

  private static List<RunSpec> draw(TrialSpace space, int count) {
    return IntStream.range(0, count)
        .mapToObj(number -> ((DrawnRun) space.draw(1, number)).spec())
        .toList();
  }

  private static TrialSpace space(CodeChanges changes) {
    return new TrialSpace(APACHE, SETTINGS, changes, SpaceLimits.NONE);
  }

  private static CodeChanges changed(String owner, String... read) {
    return new CodeChanges(
        List.of(
            new ChangedMethod(
                "org/apache/rocketmq/" + owner,
                "run",
                false,
                Set.of(),
                Set.of(read),
                Set.of(),
                List.of())));
  }

  private static Stream<String> faults(RunSpec run) {
    return Objects.requireNonNull(run.faults().script()).rounds().stream()
        .flatMap(List::stream)
        .map(ScriptStep::fault);
  }

  private static long setting(List<RunSpec> trials, String name) {
    return trials.stream().filter(run -> run.cluster().properties().containsKey(name)).count();
  }

  @Test
  void shouldReadSettingsFromTheClassesAndLeaveOutThoseThatGiveUpAGuarantee() throws IOException {
    assertThat(BuildSettings.of(Builds.with("1", directory)))
        .containsExactly(
            new Setting("batch", false, List.of("16", "64")),
            new Setting("flushInterval", false, List.of("500", "200")),
            new Setting("nearSwitch", true, List.of("true")),
            new Setting("newSwitch", true, List.of("true")),
            new Setting("onByDefault", true, List.of("false")),
            new Setting("sendThreadPoolNums", false, List.of("1", "2")),
            new Setting("storeType", true, List.of("defaultRocksDB")));
  }

  @Test
  void shouldFindTheSettingsBehindWhichCodeHasChanged() throws IOException {
    BuildClasses baseline = Builds.with("1", directory);
    // The new lambda and constant move those of the method that has not changed.
    BuildClasses fork = Builds.with("((Runnable) () -> {}).hashCode() + 100_000", directory);

    CodeChanges changes = CodeChanges.between(fork, baseline);

    assertThat(changes.methods())
        .contains(
            new ChangedMethod(
                "org/apache/rocketmq/store/CommitLog",
                "recover",
                false,
                Set.of("guardSwitch"),
                Set.of("newSwitch", "storeType", "guardSwitch"),
                Set.of("nearSwitch"),
                List.of(
                    "org/apache/rocketmq/store/CommitLog.load",
                    "org/apache/rocketmq/store/Timer.start")))
        .noneMatch(one -> one.name().contains("flush"))
        .filteredOn(ChangedMethod::isNew)
        .isNotEmpty()
        .allMatch(one -> one.name().startsWith("lambda$recover"));
    assertThat(CodeChanges.between(baseline, baseline)).isEqualTo(CodeChanges.NONE);
    assertThat(
            new TrialSpace(APACHE, BuildSettings.of(fork), changes, SpaceLimits.NONE)
                .unsetSwitches(Set.of("storeType")))
        .containsExactly("newSwitch");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          switch (0) { default -> { int n = 0; if (load() > 0) { n++; n++; } yield n; } } | { n++; n++; } | { n++; } n++;
          switch (0) { default -> { int a = 1, b = 2, c = 3, d = 4, e = 5; yield d; } }   | yield d       | yield e
          """)
  void shouldSeeAMovedBraceAndAnotherVariable(String expression, String old, String changed)
      throws IOException {
    CodeChanges changes =
        CodeChanges.between(
            Builds.with(expression.replace(old, changed), directory),
            Builds.with(expression, directory));

    assertThat(changes.methods()).extracting(ChangedMethod::name).containsExactly("recover");
  }

  @Test
  void shouldVaryATrialInItsSettingsOrByOneRound() {
    TrialSpace space = space(changed("store/CommitLog", "writeWithoutMmap"));
    var place = new CodePlace("org/apache/rocketmq/store/CommitLog", "run", 1, 0);
    int otherSettings = 0;
    int otherRounds = 0;

    for (RunSpec parent : draw(space, 20)) {
      RunSpec varied = space.vary(parent, place, 1, (int) parent.seed()).orElseThrow();

      assertThat(varied.load()).isEqualTo(parent.load());
      assertThat(varied.cluster().withProperties(Map.of()))
          .isEqualTo(parent.cluster().withProperties(Map.of()));
      List<List<ScriptStep>> before = Objects.requireNonNull(parent.faults().script()).rounds();
      assertThat(Objects.requireNonNull(varied.faults().script()).rounds())
          .hasSizeLessThanOrEqualTo(Math.max(5, before.size()))
          .filteredOn(round -> !before.contains(round))
          .hasSizeLessThanOrEqualTo(1);
      otherSettings += varied.cluster().equals(parent.cluster()) ? 0 : 1;
      otherRounds += varied.faults().equals(parent.faults()) ? 0 : 1;
    }

    assertThat(otherSettings).isPositive();
    assertThat(otherRounds).isGreaterThan(10);
  }

  @Test
  void shouldDrawTheSameTrialForASeedAndANumber() {
    DrawnTrial trial = space(CodeChanges.NONE).draw(7, 3);

    assertThat(space(CodeChanges.NONE).draw(7, 3)).isEqualTo(trial);
    assertThat(space(CodeChanges.NONE).draw(7, 4)).isNotEqualTo(trial);
    assertThat(space(CodeChanges.NONE).draw(8, 3)).isNotEqualTo(trial);
    assertThat(Documents.strict("trial", Documents.text(trial), DrawnTrial.class)).isEqualTo(trial);
  }

  @Test
  void shouldReachEveryPartOfTheSpaceAndChangedSwitchesMoreOften() {
    var changes = changed("store/Other", "enableAcceleratedRecovery");
    List<RunSpec> trials = draw(space(changes), 60);
    List<List<ScriptStep>> rounds =
        trials.stream()
            .flatMap(run -> Objects.requireNonNull(run.faults().script()).rounds().stream())
            .toList();

    assertThat(trials).extracting(run -> run.cluster().groups()).contains(1, 2);
    assertThat(trials)
        .extracting(run -> run.load().workload())
        .contains("application", "durability");
    assertThat(trials).allMatch(run -> run.cluster().simulated());
    assertThat(rounds.stream().flatMap(round -> round.stream().skip(1)).map(ScriptStep::after))
        .contains(Event.ACTIVE, Event.HEALED);
    assertThat(rounds.stream().flatMap(List::stream).map(step -> step.request().fault()))
        .contains("kill", "restart", "power-loss", "partition", "clock", "idle", "thread-error")
        .doesNotContain("bit-flip", "hold-syncs", "upgrade");
    assertThat(setting(trials, "mappedFileSizeCommitLog")).isBetween(20L, 55L);
    assertThat(trials)
        .filteredOn(run -> run.cluster().properties().containsKey("enableSlaveActingMaster"))
        .allMatch(
            run -> run.cluster().topology().hasFixedMaster() && run.cluster().groupSize() > 1);
    assertThat(trials).anyMatch(run -> run.cluster().logStart() > Integer.MAX_VALUE);
    assertThat(setting(trials, "enableAcceleratedRecovery"))
        .isGreaterThan(2 * setting(trials, "writeWithoutMmap"));
  }

  private static List<StoreWalk> walks(TrialSpace space, int count) {
    return IntStream.range(0, count)
        .mapToObj(number -> space.withWalks().draw(1, number))
        .flatMap(one -> one instanceof DrawnWalk(StoreWalk walk) ? Stream.of(walk) : Stream.empty())
        .toList();
  }

  @Test
  void shouldWalkWhereTheStoreHasChangedWithAllOrSomeKindsOfStep() {
    List<StoreWalk> walks = walks(space(changed("store/CommitLog", "writeWithoutMmap")), 16);

    assertThat(walks)
        .hasSizeBetween(9, 15)
        .anyMatch(walk -> walk.properties().containsKey("writeWithoutMmap"))
        .anyMatch(walk -> walk.steps().stream().noneMatch(one -> one.action() == WalkAction.KILL))
        .allMatch(walk -> "4096".equals(walk.properties().get("mappedFileSizeCommitLog")));
    assertThat(walks.stream().flatMap(walk -> walk.steps().stream()).map(WalkStep::action))
        .contains(WalkAction.values());
    DrawnTrial first = new DrawnWalk(walks.getFirst());
    assertThat(Documents.strict("walk", Documents.text(first), DrawnTrial.class)).isEqualTo(first);
  }

  @Test
  void shouldWalkSeldomForOtherCodeAndNeverWithoutASingleBroker() {
    var replicated = new SpaceLimits(List.of(Topology.DLEDGER), Map.of());

    assertThat(walks(space(changed("broker/schedule/Service")), 16)).hasSizeBetween(1, 8);
    assertThat(walks(new TrialSpace(APACHE, SETTINGS, CodeChanges.NONE, replicated), 6)).isEmpty();
  }

  @Test
  void shouldNotHealWhatAnErrorInAMethodHasLeft() {
    List<RunSpec> inMethod =
        draw(space(changed("store/Log")), 40).stream()
            .filter(run -> faults(run).filter(one -> one.endsWith("@in=Log.run")).count() >= 6)
            .toList();

    assertThat(inMethod)
        .hasSizeGreaterThan(5)
        .noneMatch(run -> faults(run).anyMatch(fault -> fault.startsWith("restart")))
        .filteredOn(run -> faults(run).filter(one -> one.contains("@in=")).count() >= 12)
        .isNotEmpty()
        .allMatch(run -> Objects.equals(run.load().clients(), 1))
        .allMatch(run -> run.load().workload().equals("durability"));
  }

  @Test
  void shouldInjectACompoundFaultWhosePreconditionTheLoadCannotMeet() {
    assertThat(draw(space(changed("broker/transaction/Service")), 30))
        .filteredOn(run -> "transactions".equals(run.load().shape().features()))
        .anyMatch(run -> faults(run).anyMatch(fault -> fault.startsWith("disk-nearly-full")));
  }

  @Test
  void shouldFindTheSwitchesOfALambdaAndOfTheImplementationsThatItCalls() throws IOException {
    String lambda = "((java.util.function.IntSupplier) () -> queues.size() + N).getAsInt()";

    CodeChanges changes =
        CodeChanges.between(
            Builds.with(lambda.replace("N", "2"), directory),
            Builds.with(lambda.replace("N", "1"), directory));

    assertThat(changes.methods())
        .singleElement()
        .matches(method -> method.name().startsWith("lambda$recover"))
        .extracting(ChangedMethod::near)
        .isEqualTo(Set.of("newSwitch", "storeType", "selectingSwitch", "deepSwitch"));
  }

  @Test
  void shouldDrawEveryTopologyAndASingleBrokerMostOften() {
    List<Topology> topologies =
        draw(space(CodeChanges.NONE), 40).stream().map(run -> run.cluster().topology()).toList();

    assertThat(topologies).contains(Topology.values());
    assertThat(topologies).filteredOn(Topology.SINGLE::equals).hasSizeBetween(15, 28);
  }

  @ParameterizedTest
  @CsvSource({"broker/schedule/Service, delay-levels", "broker/transaction/Service, transactions"})
  void shouldAimFeaturesAndFaultsAtChangedCode(String owner, String feature) {
    List<RunSpec> trials = draw(space(changed(owner)), 30);

    assertThat(trials)
        .filteredOn(run -> String.valueOf(run.load().shape().features()).contains(feature))
        .hasSizeBetween(18, 29);
    assertThat(trials)
        .filteredOn(run -> faults(run).anyMatch(fault -> fault.endsWith("@in=Service.run")))
        .hasSizeGreaterThan(3);
  }

  @ParameterizedTest
  @CsvSource({
    "store/Log, broker/Processor.sendBatchMessage, batches, 9",
    "store/Log, broker/schedule/Service.deliver, delay-levels, 9",
    "broker/transaction/Service, broker/Processor.sendBatchMessage, transactions, 15"
  })
  void shouldTakeTheFeatureOfACallerUnlessTheMethodHasItsOwn(
      String owner, String caller, String feature, int least) {
    var method =
        new ChangedMethod(owner, "run", false, Set.of(), Set.of(), Set.of(), List.of(caller));

    assertThat(draw(space(new CodeChanges(List.of(method))), 24))
        .filteredOn(run -> String.valueOf(run.load().shape().features()).contains(feature))
        .hasSizeGreaterThanOrEqualTo(least);
  }

  /** The baseline would escape such a fault, and its own defects would look like regressions. */
  @Test
  void shouldAimNoFaultIntoAMethodThatTheBaselineLacks() {
    var method =
        new ChangedMethod("broker/Service", "run", true, Set.of(), Set.of(), Set.of(), List.of());

    assertThat(draw(space(new CodeChanges(List.of(method))), 24))
        .noneMatch(run -> faults(run).anyMatch(fault -> fault.contains("in=Service.run")));
  }

  @Test
  void shouldAimAtATopologyOnlyWithinTheLimitsOfTheUser() {
    CodeChanges changes = changed("store/ha/autoswitch/Client");
    var single = new SpaceLimits(List.of(Topology.SINGLE), Map.of());

    assertThat(draw(space(changes), 12))
        .filteredOn(run -> run.cluster().topology() == Topology.CONTROLLER)
        .hasSizeGreaterThan(7);
    assertThat(draw(new TrialSpace(APACHE, SETTINGS, changes, single), 5))
        .allMatch(run -> run.cluster().topology() == Topology.SINGLE);
  }

  @Test
  void shouldAimAtTheTopologyWhoseSwitchAMethodReads() {
    assertThat(draw(space(changed("broker/Service", "enableControllerMode")), 16))
        .filteredOn(run -> run.cluster().topology() == Topology.CONTROLLER)
        .hasSizeGreaterThan(5);
  }

  @Test
  void shouldGiveASlaveThatActsAsMasterASecondGroup() {
    var limits = new SpaceLimits(List.of(Topology.SYNC_MASTER), Map.of());

    assertThat(draw(new TrialSpace(APACHE, SETTINGS, CodeChanges.NONE, limits), 10))
        .filteredOn(run -> run.cluster().properties().containsKey("enableSlaveActingMaster"))
        .allMatch(run -> run.cluster().properties().containsKey("enableRemoteEscape"))
        .anyMatch(run -> run.cluster().groups() == 2);
  }

  @Test
  void shouldNameOnlyFaultsThatExistInTheTableOfSubsystems() {
    List<String> words = Focus.SUBSYSTEMS.stream().flatMap(one -> one.words().stream()).toList();

    assertThat(Focus.faultsAmong(words))
        .allMatch(
            name ->
                Labeled.find(CompoundFault.values(), name).isPresent()
                    || FaultCatalogue.ofClassPath().traits().containsKey(name));
  }

  @Test
  void shouldSetASwitchWithItsCompanions() {
    String name = "popConsumerKVServiceEnable";
    var space =
        new TrialSpace(
            APACHE,
            List.of(new Setting(name, true, List.of("true"))),
            changed("broker/pop/Service", name),
            SpaceLimits.NONE);
    List<RunSpec> trials = draw(space, 12);

    assertThat(setting(trials, name))
        .isPositive()
        .isEqualTo(setting(trials, "popConsumerKVServiceInit"));
  }

  @Test
  void shouldNearlyAlwaysSetTheOnlySwitchBehindWhichAClassIsUsed() {
    Set<String> guard = Set.of("writeWithoutMmap");
    var method =
        new ChangedMethod("broker/Service", "run", false, guard, guard, Set.of(), List.of());

    assertThat(setting(draw(space(new CodeChanges(List.of(method))), 24), "writeWithoutMmap"))
        .isGreaterThan(13);
  }

  @Test
  void shouldRestartForAChangedRecoveryInsteadOfWaitingForAThreadInIt() {
    var method =
        new ChangedMethod("store/Log", "recover", false, Set.of(), Set.of(), Set.of(), List.of());
    List<RunSpec> trials = draw(space(new CodeChanges(List.of(method))), 30);

    assertThat(trials)
        .noneMatch(run -> faults(run).filter(one -> one.contains("@in=")).count() >= 6)
        .anyMatch(run -> faults(run).anyMatch(one -> one.contains("path=commitlog/")))
        .filteredOn(run -> faults(run).anyMatch(one -> one.startsWith("restart")))
        .hasSizeGreaterThan(15);
  }

  @Test
  void shouldKeepToTheLimitsOfTheUser() {
    var limits = new SpaceLimits(List.of(Topology.DLEDGER), Map.of("writeWithoutMmap", "false"));

    assertThat(draw(new TrialSpace(APACHE, SETTINGS, CodeChanges.NONE, limits), 5))
        .allMatch(run -> run.cluster().topology() == Topology.DLEDGER)
        .allMatch(run -> "false".equals(run.cluster().properties().get("writeWithoutMmap")));
  }

  @Test
  void shouldSayWhyLimitsLeaveNoTrial() {
    var limits = new SpaceLimits(List.of(), Map.of("listenPort", "1"));

    assertThatThrownBy(() -> new TrialSpace(APACHE, SETTINGS, CodeChanges.NONE, limits).draw(1, 0))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("listenPort=1");
  }

  @ParameterizedTest
  @CsvSource({"container, 0", "example, 0", "broker, 1"})
  void shouldTakeOnlyCodeThatTrialsRunForAChange(String folder, int classes) throws IOException {
    Path build = directory.resolve("dist");
    Path file = build.resolve("org/apache/rocketmq/%s/Added.class".formatted(folder));
    Files.createDirectories(file.resolveSibling(""));
    Files.createFile(file);
    var system = new JavaBuild("fork", "1", true, List.of(build.toString()), Map.of()).system();

    assertThat(BuildClasses.of(system).names()).hasSize(classes);
  }
}
