package org.ordeal.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;

class OutsideClientTest {
  @TempDir private Path directory;

  private OutsideClient run(String script) throws Exception {
    OutsideClient client =
        new OutsideClient(new PlannedNode("c2", NodeKind.CLIENT, "client"), directory);
    client.run(List.of("sh", "-c", script), Map.of());
    assertThat(Polling.until(Duration.ofMinutes(1), () -> !client.lastLogLines(1).isEmpty()))
        .isTrue();
    return client;
  }

  @ParameterizedTest
  @CsvSource({"TERM, 1, true", "HUP, 60000, false"})
  void shouldTellOfAShutdownThatHangs(String ignored, long graceMillis, boolean hangs)
      throws Exception {
    OutsideClient client = run("trap '' %s; echo up; exec tail -f /dev/null".formatted(ignored));
    List<Boolean> told = new ArrayList<>();
    client.setHooks(
        new OutsideClient.ProgramHooks() {
          @Override
          public void ended(boolean hung) {
            told.add(hung);
          }
        });
    client.stop(Duration.ofMillis(graceMillis));
    assertThat(told).containsExactly(hangs);
  }

  @Test
  void shouldLetTheChildOfAScriptShutDown() throws Exception {
    OutsideClient client =
        run("(trap 'seq 99999; exit' TERM; echo up; while :; do :; done) & wait");
    client.stop();
    assertThat(client.lastLogLines(1)).containsExactly("99999");
    assertThat(client.endedEarly()).isFalse();
  }

  @Test
  void shouldKillTheOrphanOfAProgramThatEndedEarly() throws Exception {
    OutsideClient client = run("timeout 1h tail -f /dev/null & echo $!; exit 3");
    long orphan = Long.parseLong(client.lastLogLines(1).getFirst());
    assertThat(Polling.until(Duration.ofMinutes(1), client::endedEarly)).isTrue();
    client.release();
    assertThat(
            Polling.until(
                Duration.ofMinutes(1),
                () ->
                    ProcStat.read(orphan).stream()
                        .allMatch(one -> one.nodeState() == NodeState.GONE)))
        .isTrue();
  }
}
