package org.ordeal.runner.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;

class SaturationTest {

  private static final long SECOND = 1_000_000_000L;

  @TempDir private Path directory;

  /** The saturation in a run whose sends completed so long after they were due. */
  private Saturation after(double seconds, Phases phases) throws Exception {
    return after(seconds, phases, 0);
  }

  /** The same where further sends got no answer in 4 s. */
  private Saturation after(double seconds, Phases phases, int timedOut) throws Exception {
    Path client = directory.resolve("client" + seconds);
    try (Recorder recorder = Recorder.open(client, 0, 10, System.nanoTime() - 100 * SECOND)) {
      RecordedProcess process = recorder.newProcess();
      for (int i = 0; i < 5; i++) {
        process.due(recorder.now() - (long) (seconds * SECOND));
        process.invoke("send", "q0", null, "v" + i);
        process.ok("n0", List.of(i, "v" + i));
      }
      for (int i = 0; i < timedOut; i++) {
        process.due(recorder.now() - 4 * SECOND);
        process.invoke("send", "q0", null, "lost" + i);
        process.info("n0", "lost" + i, "timeout");
      }
    }
    return new HistoryFile(List.of(client), List.of(), phases, Long.MAX_VALUE, 0, host -> host)
        .write(RunDirectory.create(directory.resolve("store"), "durability"), false);
  }

  @Test
  void shouldSayThatTheClusterWasSaturatedBeforeTheFirstFault() throws Exception {
    Phases noFault = new Phases(Long.MAX_VALUE, 0);
    Saturation slow = after(5.2, noFault);
    assertThat(slow.inconclusive()).isTrue();
    assertThat(slow.medianMillis()).isGreaterThan(5_100);
    assertThat(new Saturation(5_200).message()).contains("saturated", "5.2 s", "--rate");
    assertThat(after(1.5, noFault)).matches(s -> s.noted() && !s.inconclusive());
  }

  @Test
  void shouldCountSendsThatTimedOut() throws Exception {
    assertThat(after(0.5, new Phases(Long.MAX_VALUE, 0), 6).inconclusive()).isTrue();
  }

  @Test
  void shouldStayQuietWhereOnlyAFaultMadeSendsWait() throws Exception {
    assertThat(after(0.05, new Phases(Long.MAX_VALUE, 0)).noted()).isFalse();
    assertThat(after(5.2, new Phases(0, Long.MAX_VALUE)).noted()).isFalse();
  }
}
