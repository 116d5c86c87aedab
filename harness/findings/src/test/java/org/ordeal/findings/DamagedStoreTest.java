package org.ordeal.findings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.Judge;

/** Real runs, judged with damage in the stores that they have left. */
class DamagedStoreTest {
  @TempDir private Path directory;

  private RunDirectory damaged(String stored, DamageKind kind) throws IOException {
    return damaged(stored, kind, "n1", 1);
  }

  private RunDirectory damaged(String stored, DamageKind kind, String node, int queues)
      throws IOException {
    return damaged(stored, AnomalyDetails.NONE.node(node).with("damage", kind), queues);
  }

  private static AnomalyDetails queue(DamageKind kind, long messages, long position) {
    var details = AnomalyDetails.NONE.node("n1").with("damage", kind);
    return details.with("messages", messages).with("logPosition", position);
  }

  private RunDirectory damaged(String stored, AnomalyDetails details, int queues)
      throws IOException {
    RunDirectory run = new RunDirectory(Files.createTempDirectory(directory, "run"));
    FileTree.copy(Path.of("../verdict/src/test", stored), run.path());
    var anomaly = new Anomaly(AnomalyKind.DAMAGED_STORE, null, "Damaged.", List.of(), details);
    Documents.write(
        run.stores(),
        new CheckResult(
            "stores",
            Verdict.FAIL,
            "",
            1,
            0,
            Map.of("damaged-store", (long) queues),
            Collections.nCopies(queues, anomaly),
            Map.of()));
    return run;
  }

  private static List<String> labels(RunDirectory run) {
    return LabelledRuns.inParts(run).failures().stream()
        .map(one -> one.known() == null ? "new" : one.known().id())
        .toList();
  }

  @Test
  void shouldNotBlameASkippedEntryForAnotherQueue() throws IOException {
    assertThat(labels(damaged("signatures/controller-restarts", DamageKind.REUSED_OFFSET)))
        .doesNotContain("skipped-entry", "reused-epoch");
  }

  @Test
  void shouldNotLetMissingRetriesAnswerForAQueueWithoutASkippedEntry() throws IOException {
    assertThat(labels(damaged("signatures/skipped-retries", DamageKind.HIDDEN_MESSAGE)))
        .containsOnlyOnce("new", "skipped-entry");
  }

  /** In the real run, n1 has skipped one retry of ordeal-sql-filters, and became the master. */
  @ParameterizedTest
  @CsvSource({"RETRY%ordeal-sql-filters QID, RETRY%ordeal-push QID", "Diff: 20, Diff: 40"})
  void shouldCallMissingRetriesNewWithoutOneSkippedEntryOfTheirGroup(String logged, String other)
      throws IOException {
    RunDirectory run = new RunDirectory(directory);
    FileTree.copy(Path.of("../verdict/src/test/signatures/skipped-retries"), directory);
    Path evidence = run.file("evidence.json");
    Files.writeString(evidence, Files.readString(evidence).replace(logged, other));

    assertThat(LabelledRuns.inParts(run).failures())
        .filteredOn(one -> one.anomalies().containsKey(AnomalyKind.NEVER_DELIVERED))
        .anyMatch(Failure::isNew);
  }

  /** In the real run, n0 and n1 have skipped an entry of queue 0, and n2 shows the used offset. */
  @ParameterizedTest
  @CsvSource({"n0, n0, 5", "n0, n2, 3", "HALF_TOPIC/0:, HALF_TOPIC/3:, 1"})
  void shouldBlameASkippedEntryOnlyInItsOwnStoreAndQueue(String real, String other, long blamed)
      throws IOException {
    RunDirectory run = new RunDirectory(directory);
    FileTree.copy(Path.of("../verdict/src/test/signatures/controller-restarts"), directory);
    Files.writeString(run.stores(), Files.readString(run.stores()).replace(real, other));

    assertThat(
            LabelledRuns.inParts(run).failures().stream()
                .filter(failure -> failure.word().equals("Known as skipped-entry"))
                .mapToLong(Failure::count)
                .sum())
        .isEqualTo(blamed);
  }

  @ParameterizedTest
  @CsvSource({"HIDDEN_MESSAGE, 11", "REUSED_OFFSET, 11", "MOVED_MESSAGE, 1"})
  void shouldCountTheMessagesThatAQueueDoesNotServe(DamageKind kind, long counted) {
    assertThat(queue(kind, 11, 0).occurrences()).isEqualTo(counted);
  }

  @Test
  void shouldCallBrokenEpochsNewIfNoControllerWasKilled() throws IOException {
    assertThat(labels(damaged("findings/separated-master", DamageKind.BROKEN_EPOCHS)))
        .contains("new");
  }

  /** In the first run, n1 has dropped a tail of its log. In the second, no broker has. */
  @Test
  void shouldBlameOtherQueuesOnlyForTheStoreOfABrokerThatDroppedATail() throws IOException {
    assertThat(labels(damaged("signatures/stale-route", DamageKind.WRONG_ENTRY)))
        .contains("other-queues");
    assertThat(labels(damaged("signatures/held-messages", DamageKind.WRONG_ENTRY))).contains("new");
  }

  @Test
  void shouldBlameOtherQueuesForHiddenMessagesOnlyAfterAFailedDispatch() throws IOException {
    RunDirectory run = damaged("findings/other-queues", DamageKind.HIDDEN_MESSAGE);
    assertThat(labels(run)).contains("new");
    Path evidence = run.file("evidence.json");
    String traced = "old leader\",\"[BUG]dispatch message to consume queue error";
    Files.writeString(evidence, Files.readString(evidence).replace("old leader", traced));
    assertThat(labels(run)).containsOnly("other-queues");
  }

  @Test
  void shouldNotHideOtherDamageBehindAKnownDefect() throws IOException {
    assertThat(labels(damaged("findings/short-queues", DamageKind.REUSED_OFFSET)))
        .containsOnly("short-queues");
    assertThat(labels(damaged("findings/short-queues", DamageKind.BROKEN_LOG)))
        .containsExactly("short-queues", "new");
  }

  @Test
  void shouldNotBlameADefectForMoreQueuesThanItHitMessages() throws IOException {
    String run = "signatures/early-master";
    assertThat(labels(damaged(run, DamageKind.REUSED_OFFSET, "n1", 1))).doesNotContain("new");
    assertThat(labels(damaged(run, DamageKind.REUSED_OFFSET, "n1", 100))).contains("new");
  }

  /** In the real run, clients have missed one message. */
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 2", "5000, 5000"})
  void shouldLabelTheDamageThatADefectLeavesAndKeepItsAmount(long messages, long charged)
      throws IOException {
    var damage = queue(DamageKind.REUSED_OFFSET, messages, 0);
    List<Failure> failures =
        LabelledRuns.inParts(damaged("signatures/held-messages", damage, 1)).failures();

    assertThat(
            failures.stream()
                .filter(one -> one.word().equals("Known as early-master"))
                .mapToLong(one -> one.anomalies().getOrDefault(AnomalyKind.DAMAGED_STORE, 0L))
                .sum())
        .isEqualTo(charged);
  }

  /** The defect keeps only n1 down. */
  @Test
  void shouldNotBlameADefectForTheWholeStoreOfAnotherNode() throws IOException {
    String run = "signatures/truncated-follower";
    assertThat(labels(damaged(run, DamageKind.BROKEN_LOG, "n1", 20))).doesNotContain("new");
    assertThat(labels(damaged(run, DamageKind.BROKEN_LOG, "n2", 20))).contains("new");
  }

  @Test
  void shouldCallAWrongEntryRevivedOnlyOnABrokerThatTruncatedItsLog() throws IOException {
    String run = "findings/separated-master";
    var damage = queue(DamageKind.WRONG_ENTRY, 1, 5_000_000);
    assertThat(labels(damaged(run, damage, 1))).contains("revived-queue-entries");
    assertThat(labels(damaged(run, damage.node("n2"), 1))).contains("new");
  }

  /** In the real run, n1 has truncated its log to position 4,876,895. */
  @ParameterizedTest
  @CsvSource({"4876894, new", "4876895, revived-queue-entries"})
  void shouldCallAWrongEntryRevivedOnlyFromTheTruncationOn(long position, String label)
      throws IOException {
    var damage = queue(DamageKind.WRONG_ENTRY, 1, position);

    assertThat(labels(damaged("findings/separated-master", damage, 1))).contains(label);
  }

  @ParameterizedTest
  @CsvSource({"440269, new", "440270, revived-queue-entries"})
  void shouldCallAWrongEntryRevivedOnlyBehindTheCutOfAStart(long position, String label)
      throws IOException {
    var damage = queue(DamageKind.WRONG_ENTRY, 1, position);
    RunDirectory run = damaged("findings/separated-master", damage, 1);
    Path evidence = run.file("evidence.json");
    String line = "main - maxPhyOffsetOfConsumeQueue(621110) >= processOffset(440270";
    Files.writeString(
        evidence,
        Files.readString(evidence)
            .replace("AutoSwitchHAClient - truncate dirty files to 4876895", line));

    assertThat(labels(run)).contains(label);
  }

  @Test
  void shouldWaiveDamageAfterFailedSyncsButNotAfterAPowerLoss() throws IOException {
    RunDirectory run = damaged("runs/waived-power-loss", DamageKind.BROKEN_LOG);
    assertThat(labels(run)).hasSize(1);
    Path evidence = run.file("evidence.json");
    Files.writeString(
        evidence,
        Files.readString(evidence)
            .replace("\"drops-unsynced\"", "\"drops-unsynced\",\"fails-syncs\""));
    assertThat(labels(run)).isEmpty();
  }

  @Test
  void shouldNotPassOnceTheCheckOfTheStoresIsDeleted() throws IOException {
    RunDirectory run = damaged("runs/waived-power-loss", DamageKind.BROKEN_LOG);
    Documents.write(run.results(), Judge.of(run).judge(CheckBudget.standard()));
    Files.delete(run.stores());

    assertThat(LabelledRuns.inParts(run).verdict()).isEqualTo(Verdict.UNKNOWN);
  }
}
