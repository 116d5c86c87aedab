package org.ordeal.findings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.Judge;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Labels the stored runs, and compares the results with those of an empty catalogue. */
class LabellerTest {
  private static final Path CORPUS = Path.of("../verdict/src/test");

  @TempDir private Path directory;

  /** A row of the table of verdicts. */
  record StoredRun(String name, Verdict verdict, String violation, String defects) {}

  /** Returns the real runs of Apache's defects, which {@code CorpusTest} leaves to this test. */
  static Stream<StoredRun> storedRuns() throws IOException {
    return Files.readAllLines(CORPUS.resolve("verdicts.csv")).stream()
        .filter(row -> row.matches("(findings|signatures|holds)/.*"))
        .map(row -> row.split("\\s*\\|\\s*", -1))
        .map(row -> new StoredRun(row[0], Verdict.valueOf(row[1]), row[2], row[3]));
  }

  @ParameterizedTest
  @MethodSource("storedRuns")
  void shouldGiveTheVerdictAndSymptomsOfAnEmptyCatalogue(StoredRun stored) {
    Judge judge = LabelledRuns.judge(RunDirectory.existing(CORPUS.resolve(stored.name())));
    Results judged = judge.judge(CheckBudget.standard());

    Results labelled = Labeller.of(judge).label(judged);
    Results unlabelled = new Labeller(judge, List.of()).label(judged);

    assertThat(judged.verdict()).as(judged.reason()).isEqualTo(stored.verdict());
    if (stored.verdict() == Verdict.FAIL) {
      assertThat(judged.violations()).as(judged.reason()).contains(stored.violation());
    }
    assertThat(withoutLabels(labelled))
        .isEqualTo(withoutLabels(unlabelled))
        .isEqualTo(withoutLabels(judged));
    assertThat(labelled.reason()).startsWith(judged.reason());
    assertThat(labelled.failures().stream().map(failure -> failure.evidence().incidents()).toList())
        .isEqualTo(
            judged.failures().stream().map(failure -> failure.evidence().incidents()).toList());
    assertThat(unlabelled.failures()).allMatch(failure -> failure.defects().isEmpty());
    if (!stored.defects().isEmpty()) {
      assertThat(ids(labelled)).containsOnly(stored.defects().split(" "));
    }
  }

  private static JsonNode withoutLabels(Results results) {
    var tree = (ObjectNode) Documents.tree(results);
    tree.remove(List.of("reason", "loggedDefects", "notes"));
    for (JsonNode failure : tree.get("failures")) {
      ((ObjectNode) failure).remove(List.of("known", "resembles", "suspect", "clues"));
    }
    return tree;
  }

  private static List<String> ids(Results results) {
    return results.failures().stream()
        .flatMap(
            failure ->
                Stream.concat(
                    failure.defects().stream().map(DefectMatch::id),
                    failure.known() == null ? Stream.of("new") : Stream.empty()))
        .toList();
  }

  /** Judges and labels a run after an edit of each line of its files. */
  private Results edited(String name, UnaryOperator<String> edit) throws IOException {
    Path stored = CORPUS.resolve(name);
    for (String file : List.of("run.json", "evidence.json")) {
      Files.write(
          directory.resolve(file),
          Files.readString(stored.resolve(file)).lines().map(edit).toList());
    }
    try (var in = new GZIPInputStream(Files.newInputStream(stored.resolve("history.jsonl.gz")))) {
      Files.write(
          directory.resolve("history.jsonl"),
          new String(in.readAllBytes(), UTF_8).lines().map(edit).toList());
    }
    Judge judge = LabelledRuns.judge(new RunDirectory(directory));
    return Labeller.of(judge).label(judge.judge(CheckBudget.standard()));
  }

  /** The edit makes one of the timers that came too late an old one. */
  @Test
  void shouldCallAFailureNewIfKnownDefectsExplainOnlyAPart() throws IOException {
    Results results =
        edited("signatures/rocksdb-timers", line -> line.replace("1979ms-30#3", "6979ms-30#3"));

    assertThat(results.failures())
        .filteredOn(failure -> failure.isNew() && !failure.defects().isEmpty())
        .singleElement()
        .extracting(Failure::recognition)
        .asString()
        .startsWith("New: known findings explain only ")
        .contains("Known: ");
  }

  @ParameterizedTest
  @CsvSource({
    "batch, FLUSH_SLAVE_TIMEOUT, 5.5.1, new",
    "half-message, FLUSH_DISK_TIMEOUT, 5.5.1, new",
    "send, FLUSH_DISK_TIMEOUT, 5.5.1, new",
    "send, FLUSH_DISK_TIMEOUT, 5.1.0, new failed-sync"
  })
  void shouldKnowThatAnOldReleaseIgnoresAFailedSyncButNotATimeout(
      String request, String error, String release, String labels) throws IOException {
    Results results =
        edited(
            "holds/sync-master",
            line ->
                line.contains('"' + request + '"') && line.contains(error)
                    ? line.replace("\"info\"", "\"ok\"")
                    : line.replace("5.5.1", release));

    assertThat(ids(results)).containsOnly(labels.split(" "));
  }

  @ParameterizedTest
  @CsvSource({"2, false", "3, false", "1, true"})
  void shouldGiveNoAdviceThatTheClusterAlreadyFollows(String replicas, boolean advised) {
    var cluster =
        new Configuration(Topology.CONTROLLER, Flush.SYNC, Map.of("minInSyncReplicas", replicas));

    DefectMatch label = KnownDefects.named("separated-master").orElseThrow().knownIn(cluster);

    assertThat(label.remedy().contains("minInSyncReplicas=2")).isEqualTo(advised);
    assertThat(label.properties().isEmpty()).isNotEqualTo(advised);
  }

  private static Results labelled(Path run) {
    Judge judge = LabelledRuns.judge(RunDirectory.existing(run));
    return Labeller.of(judge).label(judge.judge(CheckBudget.standard()));
  }

  /** The real run had minInSyncReplicas=2. */
  @Test
  void shouldNotRepeatASettingOfTheRunAndQuoteNoLogForAKnownDefect() {
    assertThat(labelled(CORPUS.resolve("findings/separated-master")).failures())
        .isNotEmpty()
        .allMatch(failure -> failure.known() != null && failure.warnings().isEmpty())
        .noneMatch(failure -> failure.recognition().contains("minInSyncReplicas"));
  }

  @Test
  void shouldQuoteTheLogsUnderAFailureThatNoDefectExplains() {
    Judge judge =
        LabelledRuns.judge(RunDirectory.existing(CORPUS.resolve("findings/other-queues")));

    Results results = new Labeller(judge, List.of()).label(judge.judge(CheckBudget.standard()));

    assertThat(results.failures().getFirst().warnings())
        .anyMatch(warning -> warning.line().contains("logic queue order maybe wrong"));
  }

  @ParameterizedTest
  @CsvSource({
    "runs/waived-power-loss, flushDiskType=SYNC_FLUSH",
    "runs/waived-fail-over, allAckInSyncStateSet=true",
    "runs/log,"
  })
  void shouldNameTheRemedyOfAPermittedLoss(String run, @Nullable String setting) {
    Results results = labelled(CORPUS.resolve(run));

    assertThat(results.exitCode()).isZero();
    assertThat(results.notes())
        .filteredOn(note -> note.kind() == NoteKind.REMEDY)
        .hasSize(setting == null ? 0 : 1)
        .allMatch(note -> note.message().contains(String.valueOf(setting)));
  }

  @Test
  void shouldGiveTheFailuresOfARoundTheLabelsOfTheRun() {
    Judge judge =
        LabelledRuns.judge(RunDirectory.existing(CORPUS.resolve("signatures/skipped-retries")));

    assertThat(Labeller.of(judge).rounds(CheckBudget.standard()))
        .hasSameSizeAs(judge.evidence().rounds())
        .flatMap(Results::failures)
        .isNotEmpty()
        .allMatch(failure -> failure.known() != null);
  }
}
