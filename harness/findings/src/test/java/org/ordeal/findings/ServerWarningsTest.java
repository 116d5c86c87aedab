package org.ordeal.findings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Results.LoggedWarning;

/** In these logs, the run starts at 20:00:00 and the load 5 s later. */
class ServerWarningsTest {
  private static final long SECOND = 1_000_000_000L;

  @TempDir private Path nodes;

  private void log(String node, String file, String... lines) throws IOException {
    Files.write(
        Files.createDirectories(nodes.resolve(node + "/logs")).resolve(file), List.of(lines));
  }

  private static String at(int second, String text) {
    return "2026-01-01 20:00:%02d.500 %s".formatted(second, text);
  }

  private List<LoggedWarning> before(int fault, int failure) {
    return ServerWarnings.read(nodes, Instant.parse("2026-01-01T12:00:00Z"))
        .before(5 * SECOND, fault * SECOND, failure * SECOND);
  }

  @Test
  void shouldCountARepeatedExceptionOnceInTwoFiles() throws IOException {
    String[] lines = {
      at(7, "ERROR TimerEnqueueGetService - Unknown exception in enqueuing"),
      "java.lang.IllegalArgumentException: newLimit > capacity: (65946 > 65636)",
      "\tat java.base/java.nio.Buffer.limit(Buffer.java:1)",
      at(8, "ERROR TimerEnqueueGetService - Unknown exception in enqueuing"),
      "java.lang.IllegalArgumentException: newLimit > capacity: (65950 > 65636)"
    };
    log("n0", "store.log", lines);
    log("n0", "storeerror.log", lines);
    log("n1", "store.log", lines);

    assertThat(before(0, 30))
        .containsExactly(
            new LoggedWarning(
                "ERROR Unknown exception in enqueuing: IllegalArgumentException: newLimit > capacity: (65946 > 65636)",
                4,
                List.of("n0", "n1")));
  }

  @Test
  void shouldLeaveOutWhatIsOldLaterHarmlessOrOfAClient() throws IOException {
    log(
        "n0",
        "broker.log",
        at(1, "WARN main - No resource file found"),
        at(9, "INFO main - fine, no ERROR here"),
        at(40, "WARN main - after the failure"));
    log("n1", "broker.log", at(20, "WARN main - No resource file found"));
    log("c0", "client.log", at(20, "WARN main - of a client"));

    assertThat(before(10, 30)).isEmpty();
  }

  @Test
  void shouldPreferARareLineAtTheFaultToTheNoiseOfConnections() throws IOException {
    List<String> lines = new ArrayList<>();
    for (char name = 'g'; name <= 'z'; name++) {
      lines.add(at(6, "WARN worker - earlier trouble " + name));
      lines.add(at(20, "WARN worker - " + name + ": connect remote host failed"));
    }
    lines.add(at(22, "WARN main - DupInfo in properties check failed. dupInfo=null"));
    log("n0", "store.log", lines.toArray(String[]::new));

    assertThat(before(20, 30))
        .hasSize(ServerWarnings.MAX_SHOWN)
        .extracting(LoggedWarning::line)
        .endsWith("WARN DupInfo in properties check failed. dupInfo=null");
  }

  @Test
  void shouldReadZonedTimesAndKeepControlCharactersFromTheTerminal() throws IOException {
    log(
        "n0",
        "broker.log",
        "2026-01-01T12:00:09.000Z WARN  node=n0 term=1 Store - caf\u00e9\u001b[2J");

    assertThat(before(0, 30)).extracting(LoggedWarning::line).containsExactly("WARN caf\u00e9 [2J");
  }
}
