package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.ClientPrograms;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Provisions;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.StoreDisks;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.process.ProcessRuntime;
import org.ordeal.faults.FaultRegistry;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NetworkLink.ProbeResult.Outcome;
import org.ordeal.faults.NodeState;
import org.ordeal.history.FaultTarget;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.workloads.control.HostPort;

/** The connections to a broker without power, in both runtimes that have real sockets. */
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SilentPowerLossIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Longer than the 3 s in which Linux gives up on an address that has left its network. */
  private static final Duration SILENCE = Duration.ofSeconds(4);

  @TempDir Path directory;

  @Test
  void shouldSilenceAProcess() throws Exception {
    cutThePowerTwice(new ProcessRuntime());
  }

  @Test
  void shouldSilenceAContainer() throws Exception {
    assumeThat(Engine.missing()).as(Engine.missing().orElse("")).isEmpty();
    cutThePowerTwice(new ContainerRuntime());
  }

  private void cutThePowerTwice(ClusterRuntime runtime) throws Exception {
    assumeThat(runtime.offers()).contains(FaultRequirement.DISK);
    try (RunningCluster cluster = launch(runtime);
        Socket old = new Socket()) {
      NetworkLink link = cluster.links("n1", "n0").getFirst();
      InetSocketAddress proxy = HostPort.parse(link.proxy().getListen());
      old.connect(proxy);
      assertThat(link.probe(0, TIMEOUT).answered()).isTrue();

      Injection first = inject(cluster, "power-loss", "first");
      Injection second = inject(cluster, "power-loss", "second");
      Injection kill = inject(cluster, "kill", "kill");
      first.heal();

      assertThat(first.tookEffect()).isTrue();
      old.getOutputStream().write(0);
      assertThat(link.probe(0, SILENCE).outcome()).isEqualTo(Outcome.SILENT);
      assertThat(link.probe(0, TIMEOUT).outcome()).isIn(Outcome.CLOSED, Outcome.RESET);
      old.setSoTimeout(1);
      assertThatThrownBy(old.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);

      second.heal();

      assertThat(cluster.node("n0").state()).isEqualTo(NodeState.GONE);
      old.setSoTimeout((int) TIMEOUT.toMillis());
      assertThat(catchThrowable(old.getInputStream()::read) instanceof SocketTimeoutException)
          .as("the connection is still open")
          .isFalse();

      kill.heal();

      assertThat(link.probe(0, TIMEOUT).answered()).isTrue();
    }
  }

  private static Injection inject(RunningCluster cluster, String fault, String id)
      throws Exception {
    var request =
        new InjectionRequest(id, FaultTarget.ONE, List.of("n0"), Map.of(), 1, List.of(), 0);
    return FaultRegistry.named(fault).orElseThrow().inject(cluster, request);
  }

  private RunningCluster launch(ClusterRuntime runtime) throws Exception {
    return runtime.launch(
        new Launch(
            Systems.resolve("reference", line -> {}),
            new ClusterSpec(Topology.DLEDGER, Flush.SYNC, 1, 3, 1, 0, 0, Map.of(), Map.of(), false),
            ClientPrograms.ofTheUser(),
            directory,
            System.nanoTime(),
            new Provisions(StoreDisks.PLAIN, false, null),
            line -> {}));
  }
}
