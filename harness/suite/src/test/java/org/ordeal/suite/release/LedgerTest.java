package org.ordeal.suite.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.gate.Harm;
import org.ordeal.gate.LossPlace;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.Seal;
import org.ordeal.reports.summary.SummaryAnswer;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.ledger.ResultScan;
import org.ordeal.suite.ledger.StoredTry;
import org.ordeal.suite.ledger.TryEntry;
import org.ordeal.suite.ledger.TryEntry.TryEnd;
import org.ordeal.suite.ledger.TryLedger;
import org.ordeal.suite.release.ReleaseGate.Persistence;
import org.ordeal.suite.trial.JudgedRun;

/** The gate makes its tries, which are copies of real runs, and the judge reads them. */
class LedgerTest {
  private static final Path LOSING = GateSetup.CASES.resolve("all-lost");
  private static final Path SOUND = GateSetup.CASES.resolve("sound");

  @TempDir private Path scratch;

  private final Interruption interruption = new Interruption();
  private final List<Long> seeds = new CopyOnWriteArrayList<>();
  private final List<RunPlan> plans = new CopyOnWriteArrayList<>();
  private Consumer<Path> beforeSeal = _ -> {};
  private final List<String> printed = new CopyOnWriteArrayList<>();

  /** The time of a call, on a clock on which each try takes {@link #TRY_TIME}. */
  private @Nullable Duration time;

  private static final Duration TRY_TIME = Duration.ofMinutes(10);

  private static GateSetup setup() {
    return GateSetup.rule("name: two, runs: 2").testing("reference");
  }

  /** Lets the gate make its missing tries: first the given runs, and then the last one again. */
  private GateReport complete(GateSetup setup, Path store, Path... runs)
      throws InterruptedException {
    seeds.clear();
    Testbed testbed =
        new Testbed(printed::add, interruption) {
          @Override
          public RunOutcome execute(RunPlan plan, Invocation invocation, Progress listener) {
            Path source = runs[Math.min(seeds.size(), runs.length - 1)];
            plans.add(plan);
            seeds.add(plan.request().seed());
            try {
              return sealedCopy(source, plan.request(), invocation.store());
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }
        };
    ReleaseGate gate = setup.gate(store);
    if (time != null) {
      InstantSource clock = () -> Instant.EPOCH.plus(TRY_TIME.multipliedBy(seeds.size()));
      gate.limitTime(new TimeLimit(clock, Instant.EPOCH.plus(time)));
    }
    gate.complete(Persistence.KEEP_GOING, new Shard(1, 1), testbed, List.of(), _ -> {});
    return gate.report();
  }

  private RunOutcome sealedCopy(Path source, RunSpec spec, Path store) throws IOException {
    RunDirectory run = RunDirectory.create(store, "durability");
    List<String> files = List.of("run.json", "evidence.json", "history.jsonl");
    Files.copy(source.resolve("history.jsonl.gz"), run.file("history.jsonl.gz"));
    RunDirectory stored = new RunDirectory(source);
    String digest = spec.system().equals("reference") ? "aa11" : "bb22";
    // A sealed run is not migrated, so its documents must have the present format.
    Files.writeString(
        run.file("run.json"),
        Documents.text(stored.info()).replace(stored.info().systemDigest(), digest));
    Documents.write(run.file("evidence.json"), stored.evidence().orElseThrow());
    beforeSeal.accept(run.path());
    Results results = JudgedRun.of(run.path()).results();
    if (spec.cluster().simulated()) {
      Documents.write(run.file("results.json"), results);
    }
    var _ = Seal.write(run.path(), results.verdict(), List.of(), files);
    return new RunOutcome(run, results, ExitCode.of(results.verdict()));
  }

  @Test
  void shouldSampleLatencyWithoutFaultsAndWithoutASteadyState() throws Exception {
    GateSetup sample = GateSetup.rule("flush: sync, warm-up: 40s").testing("reference");
    Path unsteady = scratch.resolve("unsteady");
    Files.createDirectories(unsteady);
    for (String name : List.of("run.json", "evidence.json", "history.jsonl.gz")) {
      Files.copy(SOUND.resolve(name), unsteady.resolve(name));
    }
    RunDirectory run = new RunDirectory(unsteady);
    RunSpec warm = run.info().spec().withWarmUp(Duration.ofSeconds(40));
    run.write(run.info().with(warm, run.info().criteria()));

    GateReport report = complete(sample, scratch.resolve("store"), unsteady);

    assertThat(report.rows()).extracting(SummaryRow::status).containsExactly(RowStatus.PASS);
    assertThat(plans).singleElement().matches(RunPlan::dialsDirectly);
    assertThat(plans.getFirst().schedule().faults()).isEmpty();
    assertThat(plans.getFirst().needs().disks()).isNull();
  }

  @Test
  void shouldLetNoLatencySampleStandForFaultsOrLimits() {
    for (String key : List.of("faults: [kill]", "p99: 1s")) {
      assertThatThrownBy(() -> GateSetup.rule("warm-up: 40s, " + key))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("neither faults nor limits");
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .sorted()
          .toList();
    }
  }

  private static Path firstTry(Path store) {
    return store.resolve(new TryLedger(store).read().entries().getFirst().folder());
  }

  @Test
  void shouldKeepTheBrokersStoresOnlyOfATryThatFailed() throws Exception {
    List<Path> nodes = new CopyOnWriteArrayList<>();
    beforeSeal =
        run -> {
          nodes.add(run.resolve("nodes/n0"));
          Documents.saveText(run.resolve("nodes/n0/store/checkpoint"), "");
          Documents.saveText(run.resolve("nodes/n0/console.log"), "");
        };
    complete(setup(), scratch, LOSING, SOUND);
    assertThat(nodes)
        .extracting(node -> Files.exists(node.resolve("store")))
        .containsExactly(true, false);
    assertThat(nodes).allMatch(node -> Files.exists(node.resolve("console.log")));
  }

  @Test
  void shouldOpenAfterItsTriesAndMakeNoneAgain() throws Exception {
    assertThat(complete(setup(), scratch, SOUND).open()).isTrue();
    assertThat(seeds).hasSize(2).doesNotHaveDuplicates();

    assertThat(complete(setup(), scratch, SOUND).open()).isTrue();
    assertThat(seeds).isEmpty();
  }

  @Test
  void shouldNeverOpenWhateverHappensToTheFilesOfAFailedTry() throws Exception {
    Random random = new Random(97);
    Path original = scratch.resolve("original");
    assertThat(complete(setup(), original, LOSING, SOUND).rows())
        .extracting(SummaryRow::status)
        .containsExactly(RowStatus.FAIL);
    for (int round = 0; round < 40; round++) {
      Path store = scratch.resolve("store" + round);
      for (Path file : files(original)) {
        Path copy = store.resolve(original.relativize(file));
        Files.createDirectories(copy.resolveSibling(""));
        Files.copy(file, copy);
      }
      List<Path> files = new ArrayList<>(files(firstTry(store)));
      Collections.shuffle(files, random);
      List<Path> victims =
          switch (round % 4) {
            case 0 -> List.of(store.resolve(TryLedger.FILE));
            case 1 -> files.subList(0, 1 + random.nextInt(files.size()));
            default -> files.subList(0, 1);
          };
      for (Path victim : victims) {
        damage(victim, random);
      }
      GateSetup later = setup();
      later.harness = random.nextInt(4) > 0 ? later.harness : "a later release";

      assertThat(opens(later, store)).as("round %d: %s", round, victims).isFalse();
    }
  }

  private boolean opens(GateSetup setup, Path store) throws InterruptedException {
    try {
      return complete(setup, store, SOUND).open() || setup.decide(store).open();
    } catch (UsageException refused) {
      return false;
    }
  }

  private static void damage(Path file, Random random) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int position = random.nextInt(bytes.length);
    switch (random.nextInt(3)) {
      case 0 -> Files.delete(file);
      case 1 -> Files.write(file, Arrays.copyOf(bytes, position));
      default -> {
        bytes[position] = (byte) (bytes[position] ^ (1 << random.nextInt(7)));
        Files.write(file, bytes);
      }
    }
  }

  @Test
  void shouldNameATryWhoseDirectoryIsGone() throws Exception {
    complete(setup(), scratch, LOSING, SOUND);
    FileTree.delete(firstTry(scratch));

    assertThat(opens(setup(), scratch)).isFalse();
    assertThat(setup().refusals(scratch))
        .singleElement()
        .asString()
        .contains("its directory is gone", "It had shown");
  }

  @Test
  void shouldNotTrustATryThatWasSealedAgain() throws Exception {
    complete(setup(), scratch, LOSING, SOUND);
    Path run = files(firstTry(scratch)).getFirst().resolveSibling("");
    var _ = Seal.write(run, Verdict.PASS, List.of(), List.of("run.json"));

    assertThat(setup().refusals(scratch)).anyMatch(row -> row.contains("sealed again"));
  }

  @Test
  void shouldRememberTheFailedRunOfAnotherCommand() throws Exception {
    complete(setup(), scratch, SOUND);
    RunOutcome failed =
        sealedCopy(LOSING, RunSpec.of("durability").withSystem("reference"), scratch);
    assertThat(setup().decide(scratch).open()).isFalse();

    FileTree.delete(failed.directory().path());

    assertThat(setup().refusals(scratch))
        .singleElement()
        .asString()
        .contains("its directory is gone");
  }

  @Test
  void shouldFollowALinkToAFailedRunAndNameALinkThatLeadsNowhere() throws Exception {
    Path store = scratch.resolve("store");
    complete(setup(), store, SOUND);
    RunOutcome failed =
        sealedCopy(
            LOSING, RunSpec.of("durability").withSystem("reference"), scratch.resolve("big"));
    Files.createSymbolicLink(store.resolve("moved"), failed.directory().path());
    assertThat(setup().refusals(store)).singleElement().asString().startsWith("fail");

    FileTree.delete(failed.directory().path());

    assertThat(setup().refusals(store)).singleElement().asString().contains("leads nowhere");
  }

  @Test
  void shouldSeeTheTriesBelowTheFilesOfAnotherRun() throws Exception {
    complete(setup(), scratch, LOSING, SOUND);
    Path last = scratch.resolve(new TryLedger(scratch).read().entries().getLast().folder());
    for (Path file : files(last)) {
      Files.copy(file, scratch.resolve(file.getFileName()));
    }

    assertThat(setup().refusals(scratch)).anyMatch(row -> row.contains("Lost 116 messages"));
  }

  @Test
  void shouldContinueAfterATryThatWasKilled() throws Exception {
    complete(setup(), scratch, SOUND);
    Path ledger = scratch.resolve(TryLedger.FILE);
    List<String> lines = Files.readAllLines(ledger);
    Path last = scratch.resolve(new TryLedger(scratch).read().entries().getLast().folder());
    FileTree.delete(last);
    Files.createDirectory(last);
    Files.writeString(ledger, String.join("\n", lines.subList(0, 3)) + "\n{\"format\":1,\"sha");
    assertThat(setup().decide(scratch).open()).isFalse();

    assertThat(complete(setup(), scratch, SOUND).open()).isTrue();
    assertThat(seeds).hasSize(1);
  }

  @Test
  void shouldContinueAfterTheUserAskedToStop() throws Exception {
    beforeSeal = _ -> interruption.stop();

    assertThatThrownBy(() -> complete(setup(), scratch, SOUND))
        .isInstanceOf(InterruptedException.class);

    assertThat(setup().decide(scratch).json().lacking()).hasSize(1);
  }

  @Test
  void shouldRefuseTheLedgerOfALaterRelease() throws Exception {
    complete(setup(), scratch, SOUND);
    Path ledger = scratch.resolve(TryLedger.FILE);
    Files.writeString(ledger, Files.readString(ledger).replace("{\"format\":1", "{\"format\":2"));

    assertThatThrownBy(() -> setup().decide(scratch))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("format 2");
  }

  @Test
  void shouldUseTheBaselinesTriesForTheNextCandidate() throws Exception {
    GateSetup setup = setup();
    setup.baseline = "rocketmq:5.5.1";
    setup.digests = name -> name.equals("reference") ? "aa11" : "bb22";
    GateReport first = complete(setup, scratch, LOSING);
    assertThat(first.open()).isTrue();
    assertThat(first.json().answers())
        .extracting(SummaryAnswer::status)
        .containsExactly(RowStatus.FAIL, RowStatus.PASS);
    assertThat(first.rows()).extracting(SummaryRow::status).containsExactly(RowStatus.INHERITED);
    assertThat(seeds).hasSizeGreaterThan(2);

    // A pipeline keeps only this folder.
    Path next = Files.createDirectory(scratch.resolve("next"));
    Files.move(scratch.resolve(ResultScan.BASELINE), next.resolve(ResultScan.BASELINE));

    assertThat(complete(setup, next, LOSING).open()).isTrue();
    assertThat(seeds).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"lost, 2026-12-18, true", "lost, 2026-12-17, false", "duplicate, 2027-01-01, false"})
  void shouldAcceptOneAnomalyUntilItsDate(String anomaly, String until, boolean open)
      throws Exception {
    String policy =
        "guarantees: [{}]\naccept: [{fault: any-fault, anomaly: %s, reason: seen, until: %s}]"
            .formatted(anomaly, until);

    GateReport report = complete(GateSetup.of(policy).testing("reference"), scratch, LOSING);

    assertThat(report.open()).as("%s", report.rows()).isEqualTo(open);
  }

  @Test
  void shouldCountEachTryOnceInACopyThatHasFollowedTheLinks() throws Exception {
    Path store = scratch.resolve("store");
    complete(setup(), store, LOSING, SOUND);
    Path copy = scratch.resolve("copy");
    try (Stream<Path> all = Files.walk(store, FileVisitOption.FOLLOW_LINKS)) {
      for (Path path : all.toList()) {
        Files.copy(path, copy.resolve(store.relativize(path)));
      }
    }

    assertThat(copy.resolve("latest/run.json")).isRegularFile();
    assertThat(StoredTry.below(List.of(copy))).hasSize(2);
    assertThat(setup().refusals(copy)).isEqualTo(setup().refusals(store));
  }

  @Test
  void shouldSayWhenTheTriesWereMadeThatItReuses() throws Exception {
    assertThat(complete(setup(), scratch, SOUND).summary(_ -> "").sections())
        .noneMatch(section -> section.title().equals("Reused results"));

    String minute = new TryLedger(scratch).read().entries().getFirst().id().startedAt();
    assertThat(complete(setup(), scratch, SOUND).summary(_ -> "").sections())
        .filteredOn(section -> section.title().equals("Reused results"))
        .singleElement()
        .asString()
        .contains("2 tries", minute.substring(0, 16).replace('T', ' '));
  }

  @ParameterizedTest
  @CsvSource({
    "aa11, regression, '', false",
    "aa11, larger, '', false",
    "aa11, inherited, '', true",
    "aa11, needs-trials, '', false",
    "bb22, regression, '', true",
    "aa11, regression, 'accept: [{fault: any-fault, anomaly: lost, reason: seen, until: 2030-01-01}]', true"
  })
  void shouldCloseForARegressionThatASearchHasProven(
      String build, String answer, String accept, boolean open) throws Exception {
    GateSetup setup = GateSetup.of("guarantees: [{}]\n" + accept).testing("reference");
    TryLedger search = TryLedger.open(scratch.resolve("search/1234"));
    var _ =
        search.begin("reference", build, new TryId("kind", "", 0, 1, "2027-01-01T00:00:00Z", ""));
    var lost = new Symptom(Symptom.ANY_FAULT, "lost", "", LossPlace.NONE, Harm.PLAIN_LOSS);
    Files.writeString(
        search.directory().resolve(ResultScan.SEARCH),
        """
        {"rows": [{"key": {"symptom": %s, "attribution": "%s"},
                   "witness": {"directory": "tries/a", "example": "7 are lost."}}]}
        """
            .formatted(Documents.text(lost), answer));

    assertThat(complete(setup, scratch, SOUND).open()).isEqualTo(open);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT1S", "PT10M"})
  void shouldStayClosedIfItsTimeEndsAndContinueAtTheNextCall(Duration limit) throws Exception {
    time = limit;

    GateReport first = complete(setup(), scratch, SOUND);

    assertThat(first.summary(_ -> "").verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(first.ranOutOfTime()).isTrue();
    assertThat(first.json().lacking()).hasSize(1);
    GateReport second = complete(setup(), scratch, SOUND);
    assertThat(second.open()).isTrue();
    assertThat(second.ranOutOfTime()).isFalse();
  }

  private static GateSetup simulated() {
    return GateSetup.rule("runtime: simulation").testing("reference");
  }

  @Test
  void shouldSpendTheTimeThatIsLeftOnFurtherSeedsUntilOneFails() throws Exception {
    time = TRY_TIME.multipliedBy(4);
    assertThat(complete(simulated(), scratch, SOUND).open()).isTrue();
    assertThat(Set.copyOf(seeds)).as("one seed twice").hasSize(3);

    assertThat(complete(simulated(), scratch, LOSING).open()).isFalse();
    assertThat(seeds).hasSize(1);
    assertThat(printed).anyMatch(line -> line.startsWith("  failure in line-1: "));
  }

  /** The first call has time for one try, and the second gives its seed another history. */
  @ParameterizedTest
  @CsvSource({"harness, false", "a later release, true"})
  void shouldExpectEqualHistoriesOnlyOfOneReleaseOfOrdeal(String harness, boolean open)
      throws Exception {
    time = Duration.ofSeconds(1);
    complete(simulated(), scratch, SOUND);
    time = null;
    GateSetup later = simulated();
    later.harness = harness;
    beforeSeal = LedgerTest::indentHistory;

    assertThat(complete(later, scratch, SOUND).open()).isEqualTo(open);
    assertThat(later.decide(scratch).open()).isEqualTo(open);
  }

  private static void indentHistory(Path run) {
    Path file = run.resolve("history.jsonl.gz");
    try (var in = new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(file)));
        var out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(in.read());
      out.write(' ');
      in.transferTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, UNKNOWN", "false, PASS"})
  void shouldStayClosedForALossThatASearchHasNotCompared(boolean waiting, Verdict verdict)
      throws Exception {
    TryLedger search = TryLedger.open(scratch.resolve("search/1234"));
    TryEntry entry =
        search.begin("reference", "aa11", new TryId("kind", "", 0, 1, "2027-01-01T00:00:00Z", ""));
    var lost = new Symptom(Symptom.ANY_FAULT, "lost", "", LossPlace.NONE, Harm.PLAIN_LOSS);
    var result =
        new TryResult(
            entry.id(), TryState.COMPLETE, "", "", List.of(), List.of(new Occurrence(lost, 7, "")));
    search.append(entry.ended(new TryEnd("", "harness", result)));
    Files.writeString(search.directory().resolve(ResultScan.SEARCH), "{\"rows\": []}");
    if (!waiting) {
      FileTree.delete(search.directory().resolve(entry.folder()));
    }

    GateSetup setup = GateSetup.rule("").testing("reference");
    assertThat(complete(setup, scratch, SOUND).summary(_ -> "").verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldStayClosedForANewLossThatTheBaselineShowsInALaterGate() throws Exception {
    GateSetup setup = GateSetup.rule("").testing("reference");
    setup.baseline = "rocketmq:5.5.1";
    setup.digests = name -> name.equals("reference") ? "aa11" : "bb22";
    assertThat(complete(setup, scratch, LOSING, SOUND).open()).isFalse();

    // The gate of another build adds a loss of the baseline.
    GateSetup other = GateSetup.rule("").testing("reference");
    other.baseline = setup.baseline;
    other.digests = name -> name.equals("reference") ? "cc33" : "bb22";
    assertThat(complete(other, scratch, LOSING).open()).isTrue();

    assertThat(setup.refusals(scratch)).singleElement().asString().startsWith("fail");
    setup.harness = "a later release";
    assertThat(setup.decide(scratch).open()).isFalse();
    assertThat(setup.decide(scratch).open()).as("read from the ledger again").isFalse();
  }
}
