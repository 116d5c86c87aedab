package org.ordeal.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.stores.StoreReport.StoreDamage;

class StoreCheckTest {
  @TempDir Path directory;

  private WrittenStore sound(String name, boolean dledger) throws IOException {
    return new WrittenStore(directory.resolve(name).resolve("store"), dledger)
        .send(60, true)
        .checkpoint();
  }

  private static List<StoreReport> reports(WrittenStore... stores) throws IOException {
    return RealStores.check(Stream.of(stores).map(store -> StoreSource.of(store.root, "")).toList())
        .reports();
  }

  private static Verdict afterRun(WrittenStore store) {
    return StoreVerdict.of(List.of(List.of(store.root))).verdict();
  }

  private static List<StoreDamage> damages(WrittenStore... stores) throws IOException {
    return reports(stores).stream().flatMap(one -> one.damages().stream()).toList();
  }

  private static List<String> counts(WrittenStore... stores) throws IOException {
    return damages(stores).stream().map(one -> one.kind().label() + " " + one.count()).toList();
  }

  private static List<Verdict> verdicts(WrittenStore... stores) throws IOException {
    return reports(stores).stream().map(StoreReport::verdict).toList();
  }

  private WrittenStore sent(String name, int count) throws IOException {
    return new WrittenStore(directory.resolve(name), false).send(count, true).checkpoint();
  }

  @Test
  void shouldBlameAMasterThatWasEmptiedOrCut() throws IOException {
    WrittenStore slave = sent("slave", 4);
    WrittenStore cut = sent("cut", 4);
    Files.write(cut.logFile(0), Arrays.copyOf(Files.readAllBytes(cut.logFile(0)), 1024));
    for (WrittenStore master : List.of(sent("empty", 0), cut)) {
      assertThat(verdicts(master, slave)).containsExactly(Verdict.FAIL, Verdict.UNKNOWN);
    }
  }

  @Test
  void shouldPassNoStoreThatNoBrokerHasTried() throws IOException {
    WrittenStore store = sent("n0", 4);
    StoreReport report = reports(store).getFirst();
    assertThat(report).matches(RealStores::isClean);
    assertThat(report.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(report.trial().evidence()).contains("--system");
    assertThat(afterRun(store)).isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"epochFileCheckpoint", "abort", "epochFileCheckpoint abort"})
  void shouldCountMessagesBehindAHoleWhateverTheCheckpointSays(String files) throws IOException {
    WrittenStore store = sent("n0", 60).text("checkpoint", "");
    for (String file : files.split(" ", -1)) {
      store.text(file, "1\n0\n1-0\n");
    }
    store.overwrite(store.positions.get(57), new byte[100]);
    assertThat(counts(store)).containsExactly("broken-log 0", "broken-log 1");
    assertThat(reports(store).getFirst().messages()).isEqualTo(59);
  }

  @Test
  void shouldCountTheLostEndOfALogThatAControllerNeverConfirmed() throws IOException {
    WrittenStore store = sent("n0", 60).text("epochFileCheckpoint", "1\n0\n1-0\n");
    store.overwrite(store.positions.getLast(), new byte[100]);
    assertThat(counts(store)).containsExactly("broken-log 0", "broken-log 1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldDoubtMessagesBehindAHoleThatNoQueueKnows(boolean dledger) throws IOException {
    WrittenStore store = sound("n0", dledger).send(4, false).text("abort", "");
    store.overwrite(store.positions.get(61) - (dledger ? 48 : 0), new byte[100]);
    assertThat(counts(store)).isEmpty();
    assertThat(reports(store).getFirst().doubts()).singleElement().asString().contains("a hole");
  }

  @Test
  void shouldTryNoLogThatTheSettingsLeaveOut() throws IOException {
    StoreSource store = StoreSource.of(sound("n0", true).root, "5.5.1");
    assertThat(TrialSettings.objection(store.with("dLegerSelfId", "n0"))).isEmpty();
    assertThat(TrialSettings.objection(store.with("dLegerSelfId", "n1"))).isPresent();
    assertThat(TrialSettings.objection(store.with("enableDLegerCommitLog", "true"))).isEmpty();
    assertThat(TrialSettings.objection(store.with("enableDLegerCommitLog", "false"))).isPresent();
  }

  @Test
  void shouldKnowTheSizeOfDledgersIndex() throws IOException {
    WrittenStore store = sound("n0", true);
    store.write("dledger-n0/index", 100 << 20, 0, new byte[1]);
    assertThat(counts(store)).containsExactly("wrong-file-size 0");
    store.write("dledger-n0/index", 167_772_160, 0, new byte[1]);
    assertThat(counts(store)).isEmpty();
  }

  @Test
  void shouldNameTheQueuesThatACrashHasLeftShort() throws IOException {
    WrittenStore store = sent("n0", 4).text("abort", "");
    assertThat(reports(store).getFirst().notes()).noneMatch(note -> note.contains("queues lack"));

    assertThat(reports(store.send(3, false)).getFirst().notes())
        .contains("The queues lack 3 messages of the log, which a start may add: T/0, T/1.");
  }

  @Test
  void shouldRefuseStoresOfDifferentGroups() throws IOException {
    WrittenStore store = sent("store", 60);
    assertThatThrownBy(() -> reports(store, sound("dledger", true)))
        .isInstanceOf(UsageException.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 30})
  void shouldNameUnconsumedMessagesOfDeletedFilesAndClosedQueues(int offset) throws IOException {
    WrittenStore store =
        sent("n0", 60)
            .text(
                "config/consumerOffset.json",
                "{\"offsetTable\":{\"T@G\":{0:30,1:%d}}}".formatted(offset));
    Files.delete(store.logFile(0));
    assertThat(damages(store, sent("n1", 60)))
        .hasSize(offset < 30 ? 1 : 0)
        .allMatch(one -> one.subject().matches("group G: 4 messages of T/1 .* still in .*n1"));
    store.text("config/topics.json", WrittenStore.TOPICS.replace("{}", "{\"readQueueNums\":2}"));
    assertThat(counts(store)).doesNotContain("closed-queue 0");
    store.text("config/topics.json", WrittenStore.TOPICS.replace("{}", "{\"readQueueNums\":1}"));
    assertThat(counts(store))
        .isEqualTo(offset < 30 ? List.of("closed-queue 0", "expired-message 0") : List.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"commitlog", "consumequeue/T/0", "dledger-n0/data", "dledger-n0/index"})
  void shouldNameAStrayFile(String folder) throws IOException {
    WrittenStore store = sound("n0", folder.startsWith("dledger")).text("index/20270101", "x");
    assertThat(counts(store.text(folder + "/0.bak", "x"))).containsExactly("stray-file 0");
  }

  @Test
  void shouldMissTopicsAndEpochsOnlyOfAStoreWithMessages() throws IOException {
    WrittenStore store = sent("n0", 0).text("brokerIdentity", "c#g#1");
    Files.delete(store.root.resolve("config/topics.json"));
    assertThat(counts(store)).isEmpty();
    assertThat(counts(store.send(2, true))).containsExactly("missing-epochs 0", "missing-topic 0");
  }

  @ParameterizedTest
  @ValueSource(longs = {4, 6})
  void shouldMissTheTimerLogOnlyWhileATimerIsPending(long delivered) throws IOException {
    WrittenStore store = sent("n0", 0).text("abort", "");
    byte[] tail = ("\23" + TimerScan.TOPIC + "\0\17TIMER_OUT_MS\1" + "5\2").getBytes(UTF_8);
    ByteBuffer timer = ByteBuffer.allocate(88 + tail.length);
    store.overwrite(0, timer.putInt(timer.capacity()).putInt(0xDAA320A7).put(88, tail).array());
    Files.write(
        store.root.resolve("config/timercheck"),
        ByteBuffer.allocate(24).putLong(delivered).putLong(52).putLong(1).array());
    assertThat(counts(store)).isEqualTo(delivered < 5 ? List.of("broken-timers 0") : List.of());
  }

  @Test
  void shouldListTopicsOfUsersFirst() throws IOException {
    WrittenStore store =
        sent("n0", 2)
            .text(
                "config/consumerOffset.json",
                "{\"offsetTable\":{\"RMQ_SYS_A@G\":{0:9},\"T@G\":{0:9}}}");
    assertThat(damages(store))
        .map(one -> one.subject().contains("of T/0"))
        .containsExactly(true, false);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldPassSoundReplicasOfWhichOneLagsAndOneHasExpiredFiles(boolean dledger)
      throws IOException {
    WrittenStore master = sound("n0", dledger).send(5, true);
    Files.delete(master.logFile(0));
    WrittenStore slave = sound("n1", dledger);
    assertThat(counts(master, slave)).isEmpty();
    assertThat(reports(slave).getFirst().messages()).isEqualTo(60);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldLeaveUndispatchedMessagesToTheTrialAndTruncatedPagesToTheRun(boolean dledger)
      throws IOException {
    WrittenStore store = sound("n0", dledger).send(4, true).send(6, false).text("abort", "");
    assertThat(counts(store)).isEmpty();
    store.entry(0, 30, 0, new byte[20]);
    store.overwrite(store.positions.get(62) - (dledger ? 48 : 0), new byte[100]);
    assertThat(counts(store)).contains("broken-log 0");
    assertThat(afterRun(store)).as("its broker has truncated the log").isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNameTheReplicaThatHasABrokenRecord(boolean dledger) throws IOException {
    for (int number : List.of(3, 58, 59)) {
      WrittenStore store = sound("a" + number, dledger).text("abort", "");
      WrittenStore replica = sound("b" + number, dledger);
      store.overwrite(store.positions.get(number) + 90, new byte[1]);
      assertThat(counts(replica, store)).containsExactly("broken-log 0", "broken-log 1");
      assertThat(damages(replica, store).getLast().intactIn())
          .containsExactly(replica.root.toString());
      assertThat(Documents.text(reports(store))).contains("intactIn").doesNotContain("secret");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldFindMissingAndShortFiles(boolean dledger) throws IOException {
    WrittenStore store = sound("n0", dledger);
    Files.delete(store.logFile(1));
    assertThat(damages(store)).hasSize(3).allMatch(one -> one.kind() == DamageKind.BROKEN_LOG);
    Files.write(store.logFile(1), new byte[7]);
    assertThat(counts(store)).contains("wrong-file-size 0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldRefuseAnEmptyLastFileOnlyOfDledger(boolean dledger) throws IOException {
    WrittenStore store = sound("n0", dledger);
    Files.createFile(store.logFile((int) store.end / WrittenStore.FILE_BYTES + 1));
    assertThat(counts(store)).isEqualTo(dledger ? List.of("empty-file 0") : List.of());
  }

  @Test
  void shouldMissTheEndOfALogAfterACleanShutdownWhateverTheCheckpointSays() throws IOException {
    WrittenStore store = sound("n0", false).send(1, true);
    store.overwrite(store.positions.getLast(), new byte[100]);
    assertThat(counts(store)).containsExactly("broken-log 0", "broken-log 1");
    assertThat(counts(store.text("abort", ""))).isEmpty();
  }

  @Test
  void shouldMissAFileInTheMiddleOfAQueueAfterACrash() throws IOException {
    WrittenStore store = sound("n0", false).text("abort", "").text("checkpoint", "");
    Files.delete(store.root.resolve("consumequeue/T/0/00000000000000000200"));
    assertThat(counts(store)).containsExactly("hidden-message 10");
  }

  @Test
  void shouldNameTornEntriesAndMessages() throws IOException {
    WrittenStore store = sound("n0", false);
    store.entry(0, 4, 12, new byte[8]);
    store.entry(0, 9, 0, new byte[8]);
    store.overwrite(store.end - 20, new byte[20]);
    assertThat(counts(store)).containsExactly("torn-message 1", "torn-entry 2");
  }

  @Test
  void shouldNameAnEntryOfAnotherQueue() throws IOException {
    WrittenStore store = sound("n0", true);
    store.entry(0, 10, 0, ByteBuffer.allocate(8).putLong(store.positions.get(21)).array());
    assertThat(counts(store)).containsExactly("wrong-entry 1");
  }

  @ParameterizedTest
  @ValueSource(ints = {21, 63})
  void shouldBlameAWrongEntryOnlyForHiddenMessagesBeforeItsTarget(int target) throws IOException {
    WrittenStore store =
        sound("n0", true).send(1, true).send(1, false).send(1, true).send(1, false).checkpoint();
    store.entry(0, 31, 0, ByteBuffer.allocate(8).putLong(store.positions.get(target)).array());

    assertThat(damages(store))
        .filteredOn(one -> one.subject().equals("T/1"))
        .extracting(StoreDamage::cause)
        .containsExactly(target == 63 ? DamageKind.WRONG_ENTRY : DamageKind.HIDDEN_MESSAGE);
  }

  @Test
  void shouldTellTheJudgeOfEachMessageThatAWrongEntryHides() throws IOException {
    WrittenStore store = sound("n0", true).send(6, false).send(2, true).checkpoint();
    store.entry(0, 29, 0, ByteBuffer.allocate(8).putLong(store.positions.get(67)).array());
    List<StoreDamage> damages = damages(store);

    assertThat(damages).extracting(StoreDamage::kind).contains(DamageKind.HIDDEN_MESSAGE);
    assertThat(damages).extracting(StoreDamage::cause).containsOnly(DamageKind.WRONG_ENTRY);
    assertThat(StoreVerdict.of(List.of(List.of(store.root))).found())
        .extracting(one -> one.details().occurrences())
        .containsExactly(9L);
  }

  /** A known defect explains damage only from a certain position on. */
  @Test
  void shouldPlaceAWrongEntryAtTheFirstMessageThatItHides() throws IOException {
    WrittenStore store =
        sound("n0", true).send(1, true).send(1, false).send(1, true).send(1, false).checkpoint();
    store.entry(0, 31, 0, ByteBuffer.allocate(8).putLong(store.positions.get(63)).array());

    assertThat(StoreVerdict.of(List.of(List.of(store.root))).found())
        .extracting(one -> one.details().logPosition())
        .containsExactly(store.positions.get(61));
  }

  @Test
  void shouldNameQueuesThatWereCutAndOffsetsThatWereGivenOutAgain() throws IOException {
    WrittenStore store = sound("n0", true).send(4, false).checkpoint();
    assertThat(counts(store)).containsExactly("hidden-message 2", "hidden-message 2");
    assertThat(StoreVerdict.of(List.of(List.of(store.root))).found())
        .extracting(one -> one.details().logPosition())
        .containsExactlyInAnyOrderElementsOf(store.positions.subList(60, 62));
    Arrays.fill(store.offsets, 30);
    assertThat(counts(store.send(4, true))).containsExactly("reused-offset 2", "reused-offset 2");
  }

  @Test
  void shouldTellDeletedQueuesFromADeletedTopic() throws IOException {
    WrittenStore store = sound("n0", false);
    FileTree.delete(store.root.resolve("consumequeue/T"));
    assertThat(counts(store)).containsExactly("hidden-message 30", "hidden-message 30");
    assertThat(
            counts(store.text("config/topics.json", WrittenStore.TOPICS.replace("\"T\"", "\"U\""))))
        .isEmpty();
    Arrays.fill(store.offsets, 0);
    assertThat(counts(store.text("config/topics.json", WrittenStore.TOPICS).send(2, true)))
        .as("created again")
        .isEmpty();
  }

  @Test
  void shouldNameASlaveThatIsOrWasAhead() throws IOException {
    WrittenStore master = sound("n0", false);
    WrittenStore slave = sound("n1", false).send(1, true);
    assertThat(counts(master, slave)).containsExactly("longer-replica 1");
    master.body = "another";
    assertThat(counts(master.send(3, true), slave)).containsExactly("diverged-log 1");
    assertThat(damages(master, slave).getFirst().intactIn()).containsExactly(slave.root.toString());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldLeaveTheTailOfAFormerLeaderToItsSuccessor(boolean dledger) throws IOException {
    WrittenStore former =
        sound("n0", dledger).send(1, false).text("epochFileCheckpoint", "1\n0\n1-0\n");
    WrittenStore leader = sound("n1", dledger);
    leader.text("epochFileCheckpoint", "2\n0\n1-0\n2-" + leader.end + "\n");
    leader.term++;
    leader.body = "another";
    assertThat(counts(former, leader.send(3, true).checkpoint())).isEmpty();
    former.checkpoint().text("epochFileCheckpoint", "2\n0\n1-0\n2-1\n");
    assertThat(counts(former, leader)).contains("diverged-log 1", "broken-epochs 0");
  }

  @Test
  void shouldCompareProgressWithTheLongestReplica() throws IOException {
    WrittenStore slave =
        sound("n1", false)
            .text("config/consumerOffset.json", "{\"offsetTable\":{\"T@G\":{0:31,1:30}}}");
    slave.text("config/delayOffset.json", "{\"offsetTable\":{3:5}}");
    assertThat(counts(slave)).containsExactly("progress-ahead 0");
    assertThat(counts(sound("n0", false).send(1, true), slave)).isEmpty();
    assertThat(
            counts(
                slave.text(
                    "config/topics.json", WrittenStore.TOPICS.replace("stateVersion", "counter"))))
        .hasSize(2);
  }

  @Test
  void shouldTakeBackupsAsABrokerDoes() throws IOException {
    WrittenStore store = sound("n0", false).text("config/topics.json", "[".repeat(100_000));
    assertThat(counts(store)).containsExactly("broken-config 0", "missing-topic 0");
    assertThat(counts(sound("master", false), store)).as("a slave copies topics").hasSize(1);
    store
        .text("config/topics.json.bak", WrittenStore.TOPICS)
        .text("epochFileCheckpoint.bak", "1\n0\n1-0\n");
    assertThat(counts(store.text("epochFileCheckpoint", "1\n7\n1-0\n"))).isEmpty();
    assertThat(counts(store.text("epochFileCheckpoint", ""))).containsExactly("broken-epochs 0");
  }

  @Test
  void shouldFindTimersThatLoopOrLackTheirEntries() throws IOException {
    WrittenStore store = sound("n0", false);
    Path wheel = store.root.resolve("timerwheel");
    Files.write(wheel, ByteBuffer.allocate(32).putLong(9).putInt(24, 1).array());
    assertThat(counts(store)).contains("wrong-file-size 0");
    try (RandomAccessFile out = new RandomAccessFile(wheel.toFile(), "rw")) {
      out.setLength(FileInventory.WHEEL_BYTES);
    }
    assertThat(counts(store)).containsExactly("broken-timers 0");
    store.write(
        "timerlog",
        520,
        0,
        ByteBuffer.allocate(24).putInt(52).putLong(-1).putLong(16, 1L << 40).array());
    assertThat(counts(store)).isEmpty();
    store.write(
        "timerlog",
        520,
        52,
        ByteBuffer.allocate(24).putInt(52).putLong(52).putLong(16, 1L << 40).array());
    assertThat(counts(store)).containsExactly("broken-timers 0");
  }

  @Test
  void shouldLeaveOutTheEndOfARunningBroker() throws IOException {
    WrittenStore store = sound("n0", false).send(2, false).text("lock", "").text("abort", "");
    store.overwrite(store.end - 20, new byte[20]);
    try (FileChannel lock = FileChannel.open(store.root.resolve("lock"), StandardOpenOption.WRITE);
        var _ = lock.lock()) {
      assertThat(counts(store)).isEmpty();
    }
    assertThat(counts(store)).containsExactly("torn-message 1");
  }

  @Test
  void shouldNameWhatItDoesNotRead() throws IOException {
    WrittenStore store =
        new WrittenStore(directory, false).send(9, false).text("consumequeue_rocksdb/CURRENT", "");
    assertThat(counts(store)).isEmpty();
    assertThat(reports(store).getFirst().unread())
        .containsExactly("consumequeue_rocksdb (RocksDB)");
    assertThat(verdicts(store)).containsExactly(Verdict.UNKNOWN);
    assertThat(StoreVerdict.of(List.of(List.of(store.root))).verdict()).isEqualTo(Verdict.PASS);
    assertThat(reports(sound("a", false).text("config/topics/CURRENT", "")))
        .noneMatch(RealStores::isClean);
    assertThat(reports(sound("b", true).text("rocksdbstore/CURRENT", "").text("index/1", "")))
        .allMatch(RealStores::isClean);
  }

  @Test
  void shouldNotPassAStoreWithoutItsLog() throws IOException {
    WrittenStore store = sound("n0", false);
    FileTree.delete(store.root.resolve("commitlog"));
    assertThatThrownBy(() -> reports(store)).isInstanceOf(UsageException.class);
    assertThat(StoreVerdict.of(List.of(List.of(store.root))).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldTellWhichMessagesALogHolds(boolean dledger) throws IOException {
    WrittenStore store = sound("n0", dledger);
    store.overwrite(store.positions.get(3) + 90, new byte[1]);
    assertThat(StoreCheck.held(store.root, Set.of("m3", "m4", "m59", "m60"), "T"))
        .containsExactly("m4", "m59");
    assertThat(StoreCheck.held(store.root, Set.of("m4"), "no probe")).isEmpty();
  }

  @Test
  void shouldSurviveRandomChanges() throws IOException {
    StoreFuzzer fuzzer = new StoreFuzzer(directory);
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      byte[] input = new byte[400];
      random.nextBytes(input);
      assertThat(fuzzer.check(input)).hasSize(4);
    }
  }
}
