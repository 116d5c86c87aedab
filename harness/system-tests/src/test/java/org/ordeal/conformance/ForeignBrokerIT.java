package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.NodeState;

/** A broker that Ordeal knows only as a command: the reference broker's own start script. */
class ForeignBrokerIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path directory;

  @Test
  void shouldStartKillAndAskABrokerThatIsAnyProgram() throws Exception {
    String system = ForeignProgram.write(directory);
    try (RunningCluster cluster =
        Targets.launch(
            Systems.resolve(system, line -> {}), Map.of(), directory.resolve("run"), line -> {})) {
      ClusterNode broker = cluster.node("n0");
      assertThat(Files.readString(broker.directory().resolve("broker.conf")))
          .containsPattern("namesrvAddr=127\\.[0-9.]+:")
          .contains("brokerIP1=n0");
      Target target = Targets.of(cluster);
      broker.kill();
      assertThat(broker.state()).isEqualTo(NodeState.GONE);
      broker.start();
      assertThat(broker.awaitServing(TIMEOUT)).isTrue();
      ConformanceSuite suite = ConformanceSuite.of(List.of("reply"));
      List<Transcript> transcripts = new ArrayList<>();
      suite
          .retries(target, _ -> {})
          .run(suite.cases().subList(0, 1), tried -> transcripts.add(tried.transcript()));
      assertThat(transcripts)
          .singleElement()
          .satisfies(transcript -> assertThat(transcript.problem()).isEmpty());
    }
  }
}
