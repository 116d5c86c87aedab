package org.ordeal.explore.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.explore.check.Ledger;
import org.ordeal.explore.check.Ledger.LedgerEntry;
import org.ordeal.explore.check.Ledger.LoadRequest;
import org.ordeal.explore.check.Ledger.RequestType;
import org.ordeal.explore.check.Ledger.SendReceipt;
import org.ordeal.explore.results.ExplorationResults.AimStatus;
import org.ordeal.explore.search.CrashTargets.CrashTarget;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.StoreLayout;
import org.ordeal.faults.disk.crash.CrashPoint;
import org.ordeal.faults.disk.crash.DiskRecord;
import org.ordeal.faults.disk.trace.DiskOp;
import org.ordeal.faults.disk.trace.TraceWriter;
import org.ordeal.faults.disk.volume.Volume;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.anomaly.LostWrite;
import org.ordeal.history.anomaly.LostWrite.WriteDamage;
import org.ordeal.workloads.client.WholeMessage;

/** The record of a broker that syncs the old file of its log for the first message of a new one. */
class CrashTargetsTest {
  private final List<LedgerEntry> entries = new ArrayList<>();
  private Recording load;
  private RecordedSyncs syncs;

  @BeforeEach
  void record(@TempDir Path directory) throws Exception {
    TraceWriter disk = diskWith("commitlog", directory.resolve("record"));
    for (int file = 0; file < 2; file++) {
      disk.add(new DiskOp.Make(2, "" + file, 3 + file, 0100644, null));
      disk.add(new DiskOp.SetAttributes(3 + file, 65_536L));
      disk.write(3 + file, 0, encoded("m" + file));
      disk.add(new DiskOp.Sync(3, false));
      disk.add(new DiskOp.Mark("SEND m" + file));
    }
    disk.add(new DiskOp.Mark("SEND m2"));
    disk.end();
    load = new Recording(DiskRecord.read(directory.resolve("record")), StoreLayout.ROCKETMQ, null);
    for (int point : load.acknowledgements(RequestType.SEND)) {
      var send = new LoadRequest(RequestType.SEND, "m" + entries.size(), 0, 9000, 0);
      entries.add(new LedgerEntry(send, SendReceipt.NONE, 0, point, 0));
    }
    syncs = RecordedSyncs.of(load, new Ledger(entries, Set.of()));
  }

  /** Begins the record of a disk with one folder, whose inode is 2. */
  private static TraceWriter diskWith(String folder, Path record) throws Exception {
    TraceWriter disk = new TraceWriter(record);
    disk.add(new DiskOp.Mount(MetadataMode.EXT4, true));
    disk.add(new DiskOp.Begin());
    disk.add(new DiskOp.Make(Volume.ROOT, folder, 2, 040755, null));
    return disk;
  }

  private static MemorySegment encoded(String name) throws Exception {
    WholeMessage sent = new WholeMessage(name, 9000);
    MessageExt message = new MessageExt();
    message.setTopic(Ledger.TOPIC);
    message.setBody(sent.body());
    message.setBodyCRC(UtilAll.crc32(sent.body()));
    message.setBornHost(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
    message.setStoreHost(message.getBornHost());
    MessageAccessor.setProperties(message, sent.properties());
    return MemorySegment.ofArray(MessageDecoder.encode(message, false));
  }

  @Test
  void shouldAskOfEveryAcknowledgementWhetherItsMessageWasDurable() {
    assertThat(syncs.early()).containsExactly(entries.get(1));
    assertThat(syncs.anomaly()).isPresent();
    assertThat(syncs.obligations().counts())
        .extracting(Obligations.Count::state)
        .containsExactly(
            ObligationState.SATISFIED, ObligationState.UNTESTED, ObligationState.VIOLATED);
    assertThat(RecordedSyncs.of(load, new Ledger(entries.subList(0, 1), Set.of())).anomaly())
        .isEmpty();
  }

  @Test
  void shouldTryTheStatesOfFilesFirst() {
    assertThat(new CrashTargets(load, syncs).forStore.stream().map(CrashTarget::state).distinct())
        .containsExactly(
            "a state of a file",
            "an acknowledged message that is not durable",
            "only synced writes at an acknowledgement",
            "a roll of the commit log",
            "a hole in the log");
  }

  @Test
  void shouldMakeTheLastFileEmptyAndMissing() {
    List<CrashTarget> targets = new CrashTargets(load, syncs).forStore;

    assertThat(imageOf(targets, "commit-log: empty").sizeOf("commitlog/1")).isZero();
    assertThat(imageOf(targets, "commit-log: missing").sizeOf("commitlog/1")).isNegative();
    assertThat(imageOf(targets, "commit-log: missing").sizeOf("commitlog/0")).isPositive();
  }

  @Test
  void shouldMakeAFileNewerOnlyIfItIsWrittenBeforeTheOtherIsSynced(@TempDir Path directory)
      throws Exception {
    String newer = "timer-wheel: newer than timer-log";
    CrashTargets careless = timers(directory.resolve("careless"), false);

    assertThat(imageOf(careless.forBroker, newer).evidence().writes())
        .extracting(LostWrite::path)
        .containsOnly("timerlog/0");
    assertThat(imageOf(careless.forBroker, "timer-wheel: older").evidence().writes())
        .extracting(LostWrite::path)
        .containsOnly("timerwheel");
    assertThat(imageOf(careless.forBroker, "timer-log: older"))
        .isSameAs(imageOf(careless.forBroker, newer));
    assertThat(timers(directory.resolve("careful"), true).statuses)
        .containsEntry(newer, AimStatus.IMPOSSIBLE)
        .containsEntry("topics: missing", AimStatus.IMPOSSIBLE)
        .containsEntry("timer-wheel: older", AimStatus.NOT_TRIED);
  }

  private static CrashTargets timers(Path record, boolean syncsLogFirst) throws Exception {
    TraceWriter disk = diskWith("timerlog", record);
    disk.add(new DiskOp.Make(2, "0", 3, 0100644, null));
    disk.add(new DiskOp.SetAttributes(3, 65_536L));
    disk.add(new DiskOp.Make(Volume.ROOT, "timerwheel", 4, 0100644, null));
    disk.add(new DiskOp.SetAttributes(4, 65_536L));
    disk.add(new DiskOp.SyncAll());
    disk.write(3, 0, encoded("entry"));
    if (syncsLogFirst) {
      disk.add(new DiskOp.Sync(3, false));
    }
    disk.write(4, 0, encoded("slot"));
    disk.add(new DiskOp.Mark("TIMER t"));
    disk.end();
    return plan(record);
  }

  @Test
  void shouldLoseAnUnsyncedFileAfterItsAcknowledgement(@TempDir Path directory) throws Exception {
    TraceWriter disk = diskWith("config", directory.resolve("topics"));
    disk.add(new DiskOp.Make(2, "topics.json", 3, 0100644, null));
    disk.write(3, 0, encoded("old"));
    disk.add(new DiskOp.SyncAll());
    disk.add(new DiskOp.SetAttributes(3, 0L));
    disk.write(3, 0, encoded("new"));
    disk.add(new DiskOp.Close(3));
    disk.add(new DiskOp.Mark("TOPIC t"));
    disk.end();

    Crash older = imageOf(plan(directory.resolve("topics")).forBroker, "topics: older");

    assertThat(older.recording().acknowledgements(RequestType.TOPIC))
        .containsExactly(older.image().point());
  }

  private static CrashTargets plan(Path record) throws Exception {
    return new CrashTargets(
        new Recording(DiskRecord.read(record), StoreLayout.ROCKETMQ, null), RecordedSyncs.NOT_OWED);
  }

  private static Crash imageOf(List<CrashTarget> targets, String aim) {
    return targets.stream()
        .filter(target -> target.aims().stream().anyMatch(each -> each.name().equals(aim)))
        .findFirst()
        .orElseThrow()
        .crash();
  }

  @Test
  void shouldCallAWriteSkippedOnlyAfterASyncOfTheFileBefore() {
    int acknowledged = entries.get(1).acknowledged();

    assertThat(damage(acknowledged)).contains(WriteDamage.SKIPPED_BY_FLUSH);
    assertThat(damage(acknowledged - 2)).isNotEmpty().doesNotContain(WriteDamage.SKIPPED_BY_FLUSH);
  }

  @Test
  void shouldCallAStartBlankOnlyIfTheFileHasLostItsFirstPage() {
    CrashPoint point = load.record.at(entries.get(1).acknowledged());

    assertThat(damage(entries.get(1).acknowledged()))
        .as("the file itself is gone")
        .doesNotContain(WriteDamage.BLANK_START);
    assertThat(damageWithout(point, 0)).contains(WriteDamage.BLANK_START);
    assertThat(damageWithout(point, 1)).contains(WriteDamage.LOST);
    assertThat(damageWithout(point, 1)).doesNotContain(WriteDamage.BLANK_START);
  }

  private List<WriteDamage> damageWithout(CrashPoint point, long page) {
    List<Integer> lost =
        IntStream.range(0, point.writes().size())
            .filter(write -> point.writes().get(write).page() == page)
            .boxed()
            .toList();
    return new Crash(load, point, point.losing(lost))
        .evidence().writes().stream().map(LostWrite::damage).toList();
  }

  private List<WriteDamage> damage(int at) {
    CrashPoint point = load.record.at(at);
    return new Crash(load, point, point.losingAll())
        .evidence().writes().stream().map(LostWrite::damage).toList();
  }
}
