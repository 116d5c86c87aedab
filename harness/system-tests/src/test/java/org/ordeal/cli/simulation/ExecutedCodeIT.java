package org.ordeal.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.cluster.systems.ExecutedCode;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;
import org.ordeal.suite.Testbed;

/** The coverage of a simulated run of Apache RocketMQ. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "The simulation needs Linux.")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ExecutedCodeIT {
  private static final String STORE = "org/apache/rocketmq/store/";
  private static final RunSpec KILL =
      RunSpec.of("durability")
          .withSystem("rocketmq:5.5.1")
          .withCluster(Servers.of(Topology.SINGLE, Flush.SYNC).withRuntime(Servers.SIMULATION))
          .withRate(20)
          .withFaults(FaultRequest.parse(List.of("kill")), Duration.ofSeconds(20));

  @TempDir private Path store;

  private RunDirectory run(Set<String> watched) {
    Testbed testbed = new Testbed(_ -> {}, new Interruption());
    testbed.watch(testbed.system(KILL).digest(), watched);
    return testbed
        .execute(Testbed.plan(KILL), new Invocation(List.of("test"), store), testbed.progress())
        .directory();
  }

  @Test
  void shouldRecordTheWatchedClassesAndLeaveTheHistoryAsItIs() {
    RunDirectory plain = run(Set.of());
    RunDirectory watched =
        run(Set.of(STORE + "CommitLog", STORE + "DefaultMessageStore$ReputMessageService"));

    assertThat(watched.history())
        .isNotEqualTo(plain.history())
        .hasSameBinaryContentAs(plain.history());
    assertThat(ExecutedCode.of(plain.path())).isEmpty();
    assertThat(ExecutedCode.of(watched.path()).orElseThrow())
        .extracting(CodePlace::method)
        .contains("asyncPutMessage", "recoverAbnormally", "doReput")
        .doesNotContain("truncateDirtyFiles", "putMessagePositionInfo");
  }
}
