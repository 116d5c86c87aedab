package org.ordeal.findings;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Incident;
import org.ordeal.history.LossCause;
import org.ordeal.history.Operation;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.FailureEvidence;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunEvidence.Nodes;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.LogFiles;
import org.ordeal.model.store.RunDirectory;
import tools.jackson.databind.node.ObjectNode;

/** Recognises the excerpts of real runs in {@code src/test/findings}. */
class RecognitionTest {

  private static final Path RUNS = Path.of("../verdict/src/test/findings");

  /** An excerpt whose logs were not kept. */
  private static final String WITHOUT_TRACE = "other-queues.excerpt";

  @TempDir private Path directory;

  static List<String> runs() throws IOException {
    try (Stream<Path> runs = Files.list(RUNS)) {
      return runs.filter(
              run -> !Files.exists(run.resolve("evidence.json")) || run.endsWith("deleted-group"))
          .map(run -> run.getFileName().toString())
          .filter(run -> !run.equals(WITHOUT_TRACE))
          .sorted()
          .toList();
    }
  }

  @Test
  void shouldBlameOtherQueuesForAbsentMessagesOnlyIfTheBrokerHasDroppedATail() throws IOException {
    assertThat(ids(WITHOUT_TRACE, "At offset", "At the offset")).containsExactly("new");
    log("[TRUNCATE] truncatePos=7 != maxPos=9, this is usually happened on the old leader");

    assertThat(changedIds()).containsExactly("other-queues");
  }

  /** A second run of a finding is named {@code ID.WORD}. */
  private static String id(String run) {
    return run.split("\\.")[0];
  }

  private static Results results(String run) {
    return Documents.read(RUNS.resolve(run).resolve("results.json"), Results.class);
  }

  /** Recognises results by the description and the log of n0 that a folder has. */
  private static Results recognise(Path run, Results results) {
    RunInfo info = Documents.read(run.resolve("run.json"), RunInfo.class);
    // The part "nodes" of an evidence.json.
    Path stored = run.resolve("nodes.json");
    Map<String, String> logs =
        Files.exists(stored) ? Documents.read(stored, Nodes.class).lastLogs() : Map.of();
    Nodes nodes =
        new Nodes(
            List.of(),
            List.of(),
            List.of(),
            Map.of("n0", new LogFiles(run).find(Traces.patterns())),
            logs);
    return Recognizer.of(
            KnownDefects.all(),
            info,
            results.faults(),
            results.proven(),
            nodes,
            new FaultTimeline())
        .label(
            results.withFailures(
                results.failures().stream().map(one -> withIncidents(one, results)).toList()));
  }

  /**
   * These runs have no history, so their stored examples stand for all occurrences. An example
   * without witnesses is put at the last fault that failed, and every fault explains a dated loss.
   */
  private static Failure withIncidents(Failure failure, Results results) {
    AnomalyKind kind = failure.kind().orElse(null);
    if (kind == null) {
      return failure;
    }
    List<Explanation.Suspect> all =
        results.proven().stream()
            .map(
                one ->
                    new Explanation.Suspect(
                        LossCause.UNSYNCED,
                        one.fault(),
                        one.number(),
                        // A run that may lose nothing reads no logs.
                        new Explanation.Copies("n0", List.of(), List.of(), false)))
            .toList();
    long atFault =
        results.proven().stream()
            .filter(one -> one.verdict() == Verdict.FAIL)
            .mapToLong(one -> results.faults().get(one.number()).startNanos())
            .max()
            .orElse(0);
    Map<Anomaly, String> examples = new HashMap<>();
    results
        .checks()
        .values()
        .forEach(
            check ->
                check.anomalies().stream()
                    .filter(one -> one.kind() == kind)
                    .forEach(one -> examples.put(one, check.check())));
    if (examples.isEmpty()) {
      examples.put(new Anomaly(kind, null, "", List.of(), AnomalyDetails.NONE), "");
    }
    List<Incident> incidents = new ArrayList<>();
    Failure.Span lost = failure.acknowledged();
    examples.forEach(
        (one, check) -> {
          if (lost == null) {
            long from = one.operations().stream().mapToLong(Operation::time).min().orElse(atFault);
            // Of these, only the last read was stored.
            from =
                one.operations().size() == 1 && !one.operations().getFirst().f().equals("send")
                    ? results.faults().stream()
                        .filter(
                            fault ->
                                fault.traits().dropsUnsynced()
                                    && fault.startNanos() < one.shownNanos())
                        .mapToLong(FaultRecord::startNanos)
                        .max()
                        .orElse(from)
                    : from;
            boolean undated =
                kind == AnomalyKind.NEVER_DELIVERED || kind == AnomalyKind.CONSUMED_THEN_LOST;
            incidents.add(
                new Incident(
                    check, one, from, undated ? Long.MAX_VALUE : one.shownNanos(), Map.of(), null));
          } else {
            Anomaly explained = one.explainedBy(new Explanation(kind, 1, all, List.of()));
            List.of(lost.fromNanos(), lost.toNanos())
                .forEach(
                    from ->
                        incidents.add(
                            new Incident(check, explained, from, Long.MAX_VALUE, Map.of(), null)));
          }
        });
    var evidence = new Results.FailureEvidence(List.of(), List.of("stored"), null, incidents, null);
    return new Failure(
        failure.message(), failure.anomalies(), List.of(), lost, null, null, null, evidence);
  }

  private static List<String> ids(Path run, Results results) {
    return recognise(run, results).failures().stream()
        .map(failure -> failure.known() == null ? "new" : failure.known().id())
        .distinct()
        .toList();
  }

  /** Recognises a run in whose documents a regular expression has been replaced. */
  private List<String> ids(String run, String pattern, String replacement) throws IOException {
    boolean changed = false;
    Files.createDirectories(directory.resolve("logs"));
    for (String name : List.of("run.json", "results.json", "nodes.json", "logs/store.log")) {
      Path file = RUNS.resolve(run).resolve(name);
      if (!Files.exists(file)) {
        continue;
      }
      String text = Files.readString(file);
      String other = text.replaceAll(pattern, replacement);
      changed |= !other.equals(text);
      Files.writeString(directory.resolve(name), other);
    }
    assertThat(changed).as("%s has %s", run, pattern).isTrue();
    return changedIds();
  }

  @ParameterizedTest
  @CsvSource({"5.5.0, ~largest, true", "5.5.0, ~untagged, false", "5.5.1, ~largest, false"})
  void shouldBlameTheTimerBufferOnlyForTheLargestTimers(String release, String mark, boolean known)
      throws IOException {
    assertThat(ids("dropped-timers", "\\d+ms-[\\d.]+", "$0" + mark)).doesNotContain("timer-buffer");
    replaceInRun("5.5.1", release);
    // Without an effect of its fault, the run is no case of dropped-timers.
    Path results = directory.resolve("results.json");
    Files.writeString(
        results, Files.readString(results).replaceAll("(\"effects\":)\\[.*?]", "$1[]"));
    log("TimerEnqueueGetService - getMessage error, sizePy: 162898, error: newLimit > capacity");

    assertThat(changedIds()).containsExactly(known ? "timer-buffer" : "new");
  }

  @ParameterizedTest
  @CsvSource({
    "defaultRocksDB, logics, stays-full",
    "defaultRocksDB, physic, new",
    "default, logics, new"
  })
  void shouldKnowAnOutageByTheMarkOfRocksDb(String store, String disk, String id)
      throws IOException {
    assertThat(ids("slow-demotion", "join thread", "")).containsExactly("new");
    replaceInRun("storeType", "formerStoreType");
    replaceInRun("\"minInSyncReplicas\":\"2\"", "\"storeType\":\"%s\"".formatted(store));
    log(
        "StoreCleanQueueScheduledThread1 - %s disk maybe full soon 0.97, so mark disk full"
            .formatted(disk));

    assertThat(changedIds()).containsExactly(id);
  }

  @Test
  void shouldNotLetAFrequentTraceHideAnother() throws IOException {
    String recall = "Trying do put delete timer msg UNIQ_KEY=";
    String retry = "revive error, msg is %RETRY%group ordeal:";
    Files.createDirectories(directory.resolve("logs"));
    log(
        IntStream.range(0, 1500)
            .mapToObj(i -> retry + i + ":\n")
            .collect(joining("", "", recall + "a\n" + recall + "b")));

    assertThat(new LogFiles(directory).find(Traces.patterns()))
        .hasSize(1002)
        .contains(recall + "a", recall + "b");
  }

  private void replaceInRun(String text, String other) throws IOException {
    Path file = directory.resolve("run.json");
    Files.writeString(file, Files.readString(file).replace(text, other));
  }

  private void log(String line) throws IOException {
    Files.writeString(directory.resolve("logs/store.log"), line);
  }

  private List<String> changedIds() {
    return ids(directory, Documents.read(directory.resolve("results.json"), Results.class));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldNameARealRunAndLeaveItFailed(String run) throws IOException {
    Results known = recognise(RUNS.resolve(run), results(run));
    Documents.write(directory.resolve("results.json"), known);

    assertThat(ids(RUNS.resolve(run), results(run))).containsExactly(id(run));
    assertThat(known.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(known.exitCode()).isOne();
    assertThat(Documents.read(directory.resolve("results.json"), Results.class).recognition())
        .singleElement()
        .asString()
        .startsWith("Known: ")
        .contains("(" + id(run) + "). What to do: ");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldCallTheSameFailureOfAnotherSystemNew(String run) throws IOException {
    for (String lineage : List.of("REFERENCE", "OTHER", "UNDECLARED")) {
      assertThat(ids(run, "\"APACHE\"", '"' + lineage + '"')).containsExactly("new");
    }
    assertThat(ids(run, "\"release\":\"[^\"]*", "\"release\":\"4.0.0")).containsExactly("new");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldRecogniseARunWhoseMessagesAreAllReworded(String run) throws IOException {
    String message = "\"(summary|reason|sentence|doubt)\":\"(?:[^\"\\\\]++|\\\\.)*+\"";

    assertThat(ids(run, message, "\"$1\":\"Reworded.\"")).containsExactly(id(run));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldHideNoOtherFailure(String run) {
    for (Failure other :
        List.of(
            new Failure("Twice.", Map.of(AnomalyKind.DUPLICATE, 1L)),
            new Failure("Gone, nobody knows when.", Map.of(AnomalyKind.LOST, 1L)),
            new Failure("A check failed.", Map.of()))) {
      List<Failure> both = new ArrayList<>(results(run).failures());
      both.add(other);
      Results results = results(run).withFailures(both);

      assertThat(ids(RUNS.resolve(run), results)).containsExactly(id(run), "new");
      assertThat(recognise(RUNS.resolve(run), results).recognition().getFirst())
          .matches("(New:|Not recognised).*");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          unsynced-retries | "time":195 | "time":295
          unsynced-retries | "consumer":"push" | "consumer":"push-pop"
          unsynced-retries | "stage":"retry" | "stage":"first-delivery"
          unsynced-retries.fail-over | truncate dirty | keep
          unsynced-retries.fail-over | "leaderChanged":true | "leaderChanged":false
          early-timers     | "earlyMillis" | "other"
          early-timers     | Millis":1207 | Millis":2000
          early-timers     | RocksDBEnable":"true | RocksDBEnable":"false
          separated-master.delivers | Set:\\[3] | Set:[1, 3]
          separated-master.delivers | "leaderChanged":true | "leaderChanged":false
          moved-offset     | newOffset=127 | newOffset=129
          moved-offset     | groupId=ordeal-push | groupId=ordeal-resets
          moved-offset     | 19:26:43 | 19:27:43
          slow-demotion    | 59686ms | 596ms
          slow-demotion    | ReplicasManager_ScheduledService_3 | Thread-19
          dropped-pops     | ordeal:426#62 | ordeal:426#6
          dropped-pops     | %ordeal-push-pop | %ordeal-push
          dropped-pops     | "effects":\\[[^\\]]*] | "effects":["slows-network"]
          torn-message     | differs in KEYS | differs in body, KEYS
          torn-message     | ,"drops-unsynced" | ''
          emptied-config   | "time":59 | "time":99
          emptied-config | AdminBrokerThread_11 | TransactionFlushService
          separated-master.excerpt | 5\\.5\\.1                   | 5.3.3
          separated-master.excerpt | "topology":"controller"     | "topology":"dledger"
          separated-master.excerpt | SyncStateSet":"true"        | SyncStateSet":"false"
          separated-master.excerpt | Error happen                | Nothing
          separated-master.excerpt | cuts-network                | ends-process
          separated-master.excerpt | "leaderChanged":true        | "leaderChanged":false
          separated-master.excerpt | "took":true                 | "took":false
          separated-master.excerpt | "fromNanos":\\d+            | "fromNanos":1
          separated-master.excerpt | "toNanos":\\d+              | "toNanos":999000000000
          separated-master.excerpt | "setup":\\{                 | "setup":{"upgrade":{"system":"x","digest":""},
          separated-master.excerpt | "fromNanos":42              | "fromNanos":23
          separated-master.excerpt | "fromNanos":42              | "fromNanos":25
          slave-ahead      | -g0-                        | -g1-
          slave-ahead      | "loses-disk"                | "drops-unsynced"
          failed-sync.excerpt      | "flush":"sync"              | "flush":"async"
          failed-sync.excerpt      | dropped-by-failed-sync      | ended
          failed-sync.excerpt      | "role":"leader"             | "role":"follower"
          slave-ahead      | "topology":"sync-master"    | "topology":"controller"
          slave-ahead      | ,"loses-disk"               | ''
          slave-ahead      | "role":"leader"             | "role":"follower"
          revived-queue-entries | "absent"               | "different"
          revived-queue-entries | "absent"               | "once-served"
          revived-queue-entries | "nothing","node":"n0"  | "nothing","node":"n2"
          revived-queue-entries | ends-process           | silences
          revived-queue-entries | queue repeatedly       | queue
          unsynced-queues  | ,"drops-unsynced"           | ''
          unsynced-queues  | "ends-process"]             | "ends-process","drops-unsynced"]
          unsynced-queues  | "ends-process"]             | "ends-process","stops-cleanly"]
          last-copy        | cuts-network                | slows-network
          epoch-file       | CheckpointFile              | MappedFile
          epoch-file       | ("n2":.*?)Number            | $1Other
          epoch-file       | "node":"n1"                 | "node":"n7"
          epoch-file       | ,"drops-unsynced"           | ''
          dropped-timers   | "check":"delay"             | "check":"pops"
          dropped-timers   | only-in-log                 | absent
          dropped-timers   | 5\\.5\\.1                   | 5.3.1
          deleted-group    | 5\\.5\\.0                   | 5.5.1
          deleted-group    | "name":"resurrected"        | "name":"duplicate"
          deleted-group    | "metadata":"group"          | "metadata":"topic"
          deleted-group    | "brokerSettings":\\{        | "brokerSettings":{"autoCreateSubscriptionGroup":"false",
          """)
  void shouldCallANearMissNew(String run, String pattern, String replacement) throws IOException {
    assertThat(ids(run, pattern, replacement)).containsExactly("new");
  }

  @Test
  void shouldBlameAKillForADroppedRetryOnlyWithTheMemoryPool() throws IOException {
    assertThat(ids("unsynced-retries", ",\"drops-unsynced\"", "")).containsExactly("new");
    replaceInRun(
        "\"brokerSettings\":{", "\"brokerSettings\":{\"transientStorePoolEnable\":\"true\",");
    assertThat(changedIds()).containsExactly("pooled-retries");
  }

  @Test
  void shouldBlameTheTimerLoopOnlyForTheEndOfTheNodeThatLoggedIt() throws IOException {
    assertThat(ids("timer-loop", "(ended\",\"node\":\")n0", "$1n1")).contains("new");
    assertThat(ids("timer-loop", "process-ended", "absent")).contains("new");
  }

  @ParameterizedTest
  @CsvSource({"ends-process, slows-process", "loses-disk, silences"})
  void shouldBlameAnEmptyDiskOnlyWhileTheLeaderIsDown(String trait, String other)
      throws IOException {
    assertThat(ids("emptied-voter", trait, other)).containsExactly("new");
  }

  @Test
  void shouldKnowThatOnlyAFailOverUndoesDeletions() {
    List<Failure> back = List.of(new Failure("Back.", Map.of(AnomalyKind.RESURRECTED, 1L)));

    assertThat(
            ids(
                RUNS.resolve("separated-master.excerpt"),
                results("separated-master.excerpt").withFailures(back)))
        .containsExactly("vanished-topic");
    assertThat(ids(RUNS.resolve("emptied-config"), results("emptied-config").withFailures(back)))
        .containsExactly("new");
  }

  @ParameterizedTest
  @CsvSource({
    "in-turn, true, 3, vanished-topic",
    "in-turn, false, 3, new",
    "in-turn, true, 5, new",
    "silences, true, 3, new"
  })
  void shouldSeeAFailOverInARollingRestartThatBeganWithoutALeader(
      String trait, boolean changed, int groupSize, String id) throws IOException {
    List<Failure> back = List.of(new Failure("Back.", Map.of(AnomalyKind.RESURRECTED, 1L)));
    Files.copy(RUNS.resolve("epoch-file/run.json"), directory.resolve("run.json"));
    Files.writeString(
        directory.resolve("results.json"),
        Documents.text(results("epoch-file").withFailures(back))
            .replace("drops-unsynced", trait)
            .replace("\"role\" : \"leader", "\"role\" : \"follower")
            .replace("\"groupSize\" : 3", "\"groupSize\" : " + groupSize)
            .replaceAll("(\"leaderChanged\" : )\\w+", "$1" + changed));

    assertThat(changedIds()).containsExactly(id);
  }

  @Test
  void shouldBlamePopForTheGroupsThatTheLogNames() throws IOException {
    Results dropped =
        results("torn-message")
            .withFailures(List.of(new Failure("Never.", Map.of(AnomalyKind.NEVER_DELIVERED, 9L))));
    assertThat(ids("torn-message", "%ordeal-push_", "%ordeal-other_"))
        .containsExactly("torn-message");

    assertThat(ids(RUNS.resolve("torn-message"), dropped)).containsExactly("dropped-pops");
    assertThat(ids(directory, dropped)).containsExactly("new");
  }

  @ParameterizedTest
  @CsvSource({"ordeal-pop, dropped-pops", "ordeal-push, new"})
  void shouldKnowADroppedRetryOfAPopWhoseAnswerWasLost(String group, String id) throws IOException {
    String fields = "\"stage\":\"%s\",\"group\":\"%s\"";
    assertThat(
            ids(
                "dropped-pops",
                fields.formatted("retry", "ordeal-pop"),
                fields.formatted("first-delivery", group)))
        .containsExactly(id);
  }

  @Test
  void shouldExplainAReusedOffsetOnlyBesideAnErasedMessage() {
    Failure reused = new Failure("Reused.", Map.of(AnomalyKind.INCONSISTENT_OFFSET, 1L));
    Failure erased = new Failure("Erased.", Map.of(AnomalyKind.CONSUMED_THEN_LOST, 1L));
    Path run = RUNS.resolve("torn-message");

    assertThat(ids(run, results("torn-message").withFailures(List.of(reused, erased))))
        .containsExactly("delivered-unsynced");
    assertThat(ids(RUNS.resolve("epoch-file"), results("epoch-file").withFailures(List.of(reused))))
        .containsExactly("new");
  }

  @Test
  void shouldLabelAJudgedRun() {
    Results judged = LabelledRuns.inParts(new RunDirectory(RUNS.resolve("deleted-group")));

    assertThat(judged.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(judged.recognition()).singleElement().asString().contains("(deleted-group)");
  }

  /**
   * In this run, n1 never starts again. Its log has the trace of early-master, and gets that of
   * another defect in place of its own. None of them keeps a broker from starting.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "AdminBroker - join thread[TransactionalMessageCheckService], elapsed time: 60039"
      })
  void shouldNotExplainAFailedStartByADefectOfARunningBroker(String trace) throws IOException {
    Path stored = Path.of("../verdict/src/test/signatures/truncated-follower");
    for (String name : List.of("run.json", "stores.json", "history.jsonl.gz")) {
      Files.copy(stored.resolve(name), directory.resolve(name));
    }
    String evidence = Files.readString(stored.resolve("evidence.json"));
    Files.writeString(
        directory.resolve("evidence.json"),
        evidence.replaceAll("main - \\[BUG]The mappedFile[^\"]*", trace));

    assertThat(LabelledRuns.inParts(new RunDirectory(directory)).failures())
        .filteredOn(failure -> !failure.unrecovered().isEmpty())
        .singleElement()
        .matches(failure -> failure.known() == null);
  }

  /** No run of these is stored: the loss of another run is moved to their circumstances. */
  @ParameterizedTest
  @CsvSource({
    "dledger, 3, false, dledger-unsynced",
    "dledger, 5, false, last-copy",
    "dledger, 6, false, new",
    "controller, 3, true, truncated-synced",
    "controller, 3, false, new",
    "controller, 5, false, new",
    "single, 3, false, new"
  })
  void shouldTellLossesOfPowerApart(String topology, int groupSize, boolean newLeader, String id)
      throws IOException {
    Results cut = results("epoch-file");
    long start = cut.faults().getFirst().startNanos();
    Failure.Span lastSecond = new Failure.Span(start - 1_000_000_000, start);
    Failure lost =
        new Failure(
            "Gone.",
            Map.of(AnomalyKind.LOST, 5L),
            List.of(),
            lastSecond,
            null,
            null,
            null,
            FailureEvidence.NONE);
    String info = Files.readString(RUNS.resolve("epoch-file/run.json"));
    String results = Documents.text(cut.withFailures(List.of(lost)));
    Files.writeString(
        directory.resolve("run.json"), info.replace("\"controller\"", '"' + topology + '"'));
    Files.writeString(
        directory.resolve("results.json"),
        results
            .replace("\"groupSize\" : 3", "\"groupSize\" : " + groupSize)
            .replace("\"leaderChanged\" : false", "\"leaderChanged\" : " + newLeader));

    assertThat(changedIds()).containsExactly(id);
  }

  @ParameterizedTest
  @CsvSource({
    "other-queues, 5.1.4, DLEDGER, false",
    "other-queues, 5.2.0, DLEDGER, true",
    "other-queues, 5.2, DLEDGER, true",
    "other-queues, 5.10.0, DLEDGER, true",
    "other-queues, '', DLEDGER, true",
    "other-queues, 5.5.0, CONTROLLER, false",
    "delivered-unsynced, 4.9.7, ASYNC_MASTER, true",
    "delivered-unsynced, 5.5.1, ASYNC_MASTER, false",
    "delivered-unsynced, '', SINGLE, false",
    "delivered-unsynced, '', CONTROLLER, true",
    "slow-demotion, 5.5.1, DLEDGER, true",
    "deleted-group, 5.5.0, SINGLE, true",
    "deleted-group, 5.5.1, SINGLE, false",
    "deleted-group, '', SINGLE, false"
  })
  void shouldKnowWhichReleaseHasADefect(String id, String release, Topology topology, boolean has) {
    Configuration cluster = new Configuration(topology, Flush.SYNC, Map.of());
    assertThat(
            KnownDefects.of(SystemTraits.apache("Apache", release), cluster)
                .contains(KnownDefects.named(id).orElseThrow()))
        .isEqualTo(has);
  }

  @Test
  void shouldHaveRunEachRemedyOrSayThatNoneIsKnown() {
    assertThat(KnownDefects.all()).extracting(KnownDefect::id).doesNotHaveDuplicates();
    for (KnownDefect defect : KnownDefects.all()) {
      KnownDefect.Remedy remedy = defect.remedy();
      assertThat(
              !defect.isOurs()
                  || remedy.trial() != null
                  || remedy.text().startsWith("No remedy is known"))
          .as(defect.id())
          .isTrue();
      assertThat(remedy.prevents() && remedy.properties().isEmpty()).as(defect.id()).isFalse();
      remedy
          .properties()
          .forEach((key, value) -> assertThat(remedy.text()).contains(key + "=" + value));
      assertThat(defect.releases().seen()).allMatch(defect.releases()::contain);
      assertThat(defect.isOurs() || defect.releases().repaired() != null).isTrue();
    }
  }

  @Test
  void shouldCallNewWhatShowedBeforeTheFault() throws IOException {
    String none = "\"operations\":\\[]";
    String one =
        "\"operations\":[{\"index\":0,\"time\":%d000000000,\"process\":0,\"type\":\"ok\",\"f\":\"send\"}]";

    assertThat(ids("slave-ahead", none, one.formatted(19))).contains("new");
    assertThat(ids("slave-ahead", none, one.formatted(22))).containsExactly("slave-ahead");
  }

  @Test
  void shouldNameASlowDemotionOfDledgerThatFailedNothing() {
    RunInfo info = Documents.read(RUNS.resolve("other-queues.excerpt/run.json"), RunInfo.class);
    String line =
        "DLegerRoleChangeHandler_1 - join thread[TransactionalMessageCheckService], elapsed time: ";
    var traces = Map.of("n0", List.of(line + "12ms"), "n1", List.of(line + "60100ms"));
    Nodes nodes = new Nodes(List.of(), List.of(), List.of(), traces, Map.of());

    assertThat(
            new Recognizer(
                    info, KnownDefects.all(), List.of(), List.of(), nodes, new FaultTimeline())
                .logged(false))
        .singleElement()
        .asString()
        .contains("n1", "(slow-demotion)");
  }

  /** The entry at offset 25 has the bytes 500 to 519, and so its tag in the next sector. */
  @ParameterizedTest
  @CsvSource({"25, n0, true", "24, n0, false", "51, n0, false", "25, n1, false"})
  void shouldKnowATornEntryOnlyAtTheBoundaryOfASector(long offset, String node, boolean known) {
    Results cut = results("unsynced-queues");
    RunInfo info = Documents.read(RUNS.resolve("unsynced-queues/run.json"), RunInfo.class);
    var skipped =
        new Anomaly(
            AnomalyKind.SKIPPED_BY_TAG,
            null,
            "",
            List.of(),
            AnomalyDetails.NONE.offset(offset).node(node));
    Recognizer run =
        Recognizer.of(
            KnownDefects.all(),
            info,
            cut.faults(),
            cut.proven(),
            new Nodes(List.of(), List.of(), List.of(), Map.of(), Map.of()),
            new FaultTimeline());

    assertThat(
            run.match(new Incident("tags", skipped, 0, Long.MAX_VALUE, Map.of(), null)).isPresent())
        .isEqualTo(known);
  }

  private static Recognizer onRelease(String release, Path node) throws IOException {
    String stored = Files.readString(RUNS.resolve("other-queues.excerpt/run.json"));
    Path file =
        Files.writeString(node.resolve("run.json"), stored.replaceAll("5\\.5\\.[01]", release));
    Nodes nodes =
        new Nodes(
            List.of(),
            List.of(),
            List.of(),
            Map.of("n1", new LogFiles(node).find(Traces.patterns())),
            Map.of());
    return Recognizer.of(
        KnownDefects.all(),
        Documents.read(file, RunInfo.class),
        List.of(),
        List.of(),
        nodes,
        new FaultTimeline());
  }

  @ParameterizedTest
  @CsvSource({
    "5.5.1, setting, New:",
    "4.9.7, setting, --system 5.5.1",
    "5.5.0, setting, --system 5.5.1",
    "5.5.1, lint brokerName, a mistake",
    "5.5.1, lint deleteWhen, New:",
    "5.5.1, lint flushDiskType, New:"
  })
  void shouldCallNewOnlyWhatNeitherAgeNorLintMayExplain(
      String release, String note, String said, @TempDir Path node) throws IOException {
    var stored = (ObjectNode) Documents.tree(results("unsynced-queues"));
    stored
        .putArray("notes")
        .addObject()
        .put("kind", note.split(" ")[0])
        .put("sentence", "b.conf:1: warning: %s: a mistake".formatted(note.replace("lint ", "")));
    Results results =
        Documents.read(
                Files.writeString(node.resolve("results.json"), stored.toString()), Results.class)
            .withFailures(List.of(new Failure("", Map.of())));

    String label = onRelease(release, node).label(results).recognition().getFirst();

    assertThat(label).contains(said);
    assertThat(label.contains("New")).isEqualTo(said.equals("New:"));
  }

  @Test
  void shouldQuoteEachKindOfBugLineOnceAfterAFailure(@TempDir Path node) throws IOException {
    Files.write(
        Files.createDirectory(node.resolve("logs")).resolve("store.log"),
        List.of(
            "WARN - [BUG]first kind, offset: 1",
            "WARN - [BUG]first kind, offset: 2",
            "INFO - [BUG] ConsumerGroup: g The consumerId: c not in cidAll: []",
            "DEBUG - fine",
            "ERROR - [BUG]second kind"));

    assertThat(onRelease("5.5.1", node).logged(true))
        .hasSize(2)
        .allMatch(line -> line.contains("n1") && line.contains("[BUG]"));
    assertThat(onRelease("5.5.1", node).logged(false)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', dropped-timers", "other, new"})
  void shouldKnowADroppedTimerWithoutAFullDiskOnlyByItsOwnLogLine(String prefix, String id)
      throws IOException {
    Path run = RUNS.resolve("dropped-timers");
    Files.copy(run.resolve("run.json"), directory.resolve("run.json"));
    String text =
        Files.readString(run.resolve("results.json")).replace("stops-writes", "slows-network");
    Results results =
        Documents.read(Files.writeString(directory.resolve("results.json"), text), Results.class);
    Files.write(
        Files.createDirectory(directory.resolve("logs")).resolve("store.log"),
        results.checks().values().stream()
            .flatMap(check -> check.anomalies().stream())
            .map(one -> prefix + one.details().message())
            .map("Message processing failed after 3 retries. KEYS=ordeal:%s:"::formatted)
            .toList());

    assertThat(recognise(directory, results).failures())
        .map(one -> one.known() == null ? "new" : one.known().id())
        .containsExactly(id);
  }
}
