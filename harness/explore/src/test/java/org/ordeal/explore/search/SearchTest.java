package org.ordeal.explore.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.check.Ledger;
import org.ordeal.explore.recovery.Recoverer;
import org.ordeal.explore.results.ExplorationResults.AimStatus;
import org.ordeal.explore.search.Search.RecordedStart;
import org.ordeal.explore.search.Search.RecoveryRecorder;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.StoreLayout;
import org.ordeal.faults.disk.crash.CrashImage;
import org.ordeal.faults.disk.crash.CrashPoint;
import org.ordeal.faults.disk.crash.DiskRecord;
import org.ordeal.faults.disk.trace.DiskOp;
import org.ordeal.faults.disk.trace.TraceWriter;
import org.ordeal.faults.disk.volume.Volume;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.anomaly.AnomalyDetails;

/** Searches the record of a synced log, one unsynced write to it, and an unsynced new file. */
class SearchTest {

  private static final ImageResult SOUND = new ImageResult(List.of(), Obligations.NONE);

  private Recording load;
  private CrashPoint end;

  @BeforeEach
  void record(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("record");
    TraceWriter disk = new TraceWriter(file);
    disk.add(new DiskOp.Mount(MetadataMode.EXT4, true));
    disk.add(new DiskOp.Begin());
    disk.add(new DiskOp.Make(Volume.ROOT, "commitlog", 2, 040755, null));
    disk.add(new DiskOp.Make(2, "0", 3, 0100644, null));
    disk.write(3, 0, MemorySegment.ofArray("a".repeat(1024).getBytes(UTF_8)));
    disk.add(new DiskOp.SyncAll());
    disk.write(3, 0, MemorySegment.ofArray("b".repeat(1024).getBytes(UTF_8)));
    disk.add(new DiskOp.Make(Volume.ROOT, "abort", 4, 0100644, null));
    disk.end();
    load = new Recording(DiskRecord.read(file), StoreLayout.ROCKETMQ, null);
    end = load.record.at(load.events().size());
  }

  private int lastWriteTo(String path) {
    return IntStream.range(0, end.writes().size())
        .filter(i -> end.writes().get(i).path().equals(path))
        .max()
        .orElseThrow();
  }

  private Search search(Recoverer process, RecoveryRecorder recorder) {
    return new Search(
        load, RecordedSyncs.NOT_OWED, process, recorder, Duration.ofHours(1), 1, _ -> {});
  }

  @Test
  void shouldWaiveNoLostMessageWhileTheLogIsIntact() {
    Crash name = new Crash(load, end, end.losing(List.of(lastWriteTo("abort"))));
    Crash page = new Crash(load, end, end.losing(List.of(lastWriteTo("commitlog/0"))));

    assertThat(name.moment().firstLost()).isNotEqualTo(Ledger.NEVER);
    assertThat(name.moment().firstLostOfLog()).isEqualTo(Ledger.NEVER);
    assertThat(page.moment().firstLostOfLog()).isNotEqualTo(Ledger.NEVER);
  }

  @Test
  void shouldCallAPageTornOnlyIfPartOfItsDataWasWritten() {
    assertThat(writtenFrom(512)).contains("was torn");
    assertThat(writtenFrom(2048)).contains("was lost");
  }

  private String writtenFrom(int from) {
    var tear = new CrashImage.Tear(lastWriteTo("commitlog/0"), from, 4096);
    return new Crash(load, end, new CrashImage(load.events().size(), List.of(), List.of(tear)))
        .story(new ImageAnomaly(AnomalyKind.LOST, false, "", -1, AnomalyDetails.NONE))
        .losses()
        .getFirst();
  }

  @Test
  void shouldKeepTheFailureOfARecordedRecovery() throws InterruptedException {
    AtomicBoolean recorded = new AtomicBoolean();
    Search search =
        search(
            (_, _) -> {
              if (recorded.get()) {
                throw new IOException("ends the search");
              }
              return SOUND;
            },
            _ -> {
              recorded.set(true);
              return new RecordedStart(ImageResult.failure(AnomalyKind.LOST, ""), null);
            });

    assertThat(search.run(null, 0)).contains("An image was not judged: ends the search");
    assertThat(search.groups()).singleElement().matches(kept -> kept.group().fails());
  }

  @Test
  void shouldCallAnAimReachedOnlyAfterItsRecovery() throws InterruptedException {
    Search search =
        search(
            (_, _) -> SOUND,
            _ -> {
              throw new IOException("ends the search");
            });

    assertThat(search.run(null, 0)).contains("An image was not judged: ends the search");
    assertThat(search.effort().aims())
        .containsEntry("commit-log: older", AimStatus.REACHED)
        .containsEntry("commit-log: empty", AimStatus.NOT_TRIED)
        .containsEntry("queue: empty", AimStatus.IMPOSSIBLE);
    assertThat(search.effort().hardlyTested()).hasSize(1);
  }

  @Test
  void shouldNotGoOnWithoutAThreadThatAnErrorHasEnded() {
    Search search = search((_, _) -> SOUND, _ -> new RecordedStart(SOUND, null));
    Recoverer helper =
        (_, _) -> {
          throw new StackOverflowError();
        };

    assertThatThrownBy(() -> search.run(helper, 1)).hasCauseInstanceOf(StackOverflowError.class);
  }

  @Test
  void shouldBlameOnlyABrokerThatAlsoHangsWithTheMachineToItself() throws InterruptedException {
    ImageResult hangs = ImageResult.failure(AnomalyKind.HANGS, "");
    for (ImageResult alone : List.of(SOUND, hangs)) {
      var outcomes = List.of(hangs, alone).iterator();
      Search search =
          search(
              (_, _) -> outcomes.hasNext() ? outcomes.next() : alone,
              _ -> {
                throw new IOException("ends the search");
              });

      assertThat(search.run(null, 0)).contains("An image was not judged: ends the search");
      assertThat(search.groups()).hasSameSizeAs(alone.anomalies());
    }
  }
}
