package org.ordeal.live.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;

class PageClientTest {
  private static final String QUEUE = "t-g0-0";
  @TempDir private Path directory;
  private Recorder recorder;
  private RecordedProcess process;

  @BeforeEach
  void sendTwo() throws IOException {
    recorder = Recorder.open(directory, 0, 100, new AtomicLong()::incrementAndGet);
    process = recorder.newProcess();
    send(QUEUE, 1, "a");
    send(QUEUE, 2, "b");
  }

  @AfterEach
  void close() throws IOException {
    recorder.close();
  }

  private void send(String queue, long offset, String value) {
    process.invoke("send", queue, null, value);
    process.ok("127.0.0.1", List.of(offset, value));
  }

  /** Reads the queue, which begins with a message from before the cluster's last start. */
  private long read(String... values) {
    long start = recorder.now();
    List<Object> pairs = new ArrayList<>(List.of(List.of(0L, "old")));
    for (String value : values) {
      pairs.add(List.of((long) pairs.size(), value));
    }
    process.invoke("drain", QUEUE, "g0", 0L);
    process.ok("g0", pairs);
    process.invoke("drain-end", QUEUE, "g0", null);
    process.ok("g0", List.of(0L, (long) pairs.size()));
    return start;
  }

  private String check(long readNanos) throws IOException {
    return PageClient.check(directory, readNanos).describe();
  }

  @Test
  void shouldFindTheLossOfAMessageThatAnEarlierReadReturned() throws IOException {
    assertThat(check(read("a", "b"))).isEqualTo("All 2 acknowledged messages are there.");
    assertThat(check(read("a"))).isEqualTo("1 of 2 acknowledged messages are lost.");
  }

  @Test
  void shouldNotExpectWhatWasSentAfterTheRead() throws IOException {
    long start = read("a", "b");
    send(QUEUE, 3, "c");
    assertThat(check(start)).isEqualTo("All 2 acknowledged messages are there.");
  }

  @Test
  void shouldCountDuplicatesAndUnacknowledgedMessages() throws IOException {
    process.invoke("send", QUEUE, null, "c");
    process.info(null, "c", "timeout");
    assertThat(check(read("a", "b", "c", "b")))
        .contains("without an acknowledgement: 1.", "more than once: 1.");
  }

  @Test
  void shouldClaimNothingAboutAGroupThatWasNotRead() throws IOException {
    send("t-g1-0", 0, "c");
    assertThat(check(read("a", "b"))).isNotEmpty().doesNotContain("are there", "are lost");
    assertThat(check(recorder.now())).isNotEmpty().doesNotContain("are there", "are lost");
  }
}
