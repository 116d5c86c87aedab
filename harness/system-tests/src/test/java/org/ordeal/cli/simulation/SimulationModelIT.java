package org.ordeal.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.MountTrial;
import org.ordeal.cluster.simulation.worker.TrialEnd;
import org.ordeal.cluster.simulation.worker.TrialOrder;
import org.ordeal.cluster.simulation.worker.WorkerPool;
import org.ordeal.cluster.systems.JavaBuild;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.history.holds.AckTable;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;

/** Holds the model of the simulation to what real clusters of Apache RocketMQ do. */
class SimulationModelIT {
  private static final String SYSTEM = "rocketmq:5.5.1";

  @TempDir private Path directory;

  @Test
  void shouldAnswerConformanceCasesAsARealBrokerDid() throws InterruptedException {
    JavaBuild build = JavaBuild.of(Systems.resolve(SYSTEM, _ -> {})).orElseThrow();
    List<String> areas = new ArrayList<>(ConformanceSuite.areaNames());

    areas.remove("sequences"); // generated, and held to a model instead of recorded answers
    areas.remove("mqadmin"); // Apache's tool is a child process
    String request = Documents.text(new ConformanceDriver.Comparing(build, areas));
    var order =
        new TrialOrder(
            1,
            1_000,
            directory.toString(),
            List.of(new TrialOrder.OrderedBuild(build.classPath(), build.digest(), Set.of())),
            ConformanceDriver.class.getName(),
            request);
    Map<String, String> outcomes = new TreeMap<>();

    TrialEnd end = WorkerPool.shared().run(order, outcomes::put);
    assertThat(end.doubts()).isEmpty();
    assertThat(outcomes)
        .hasSameSizeAs(ConformanceSuite.of(areas).possibleFor(SYSTEM, true).cases());
    outcomes.values().removeIf("same"::equals);
    assertThat(outcomes).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "sync-master --hardened", "dledger", "controller --hardened"})
  void shouldWaitForWhatARealClusterWaitsFor(String topology) throws IOException {
    assumeTrue(MountTrial.fuse().available(), "The real cluster needs FUSE.");
    String options =
        "acknowledgements --system=%s --flush=sync --seed=1 --topology=%s"
            .formatted(SYSTEM, topology);
    Path store = directory.resolve("real");
    CommandRun.of(("run --store=" + store + " " + options).split(" "));
    AckTable real = RunDirectory.existing(store.resolve("latest")).readResults().acknowledgements();

    assertThat(waits(SimulatedTrial.of(directory, options).results().acknowledgements()))
        .isNotEmpty()
        .isEqualTo(waits(real));
  }

  /** Leaves out whether a yes is weak, which differs between two runs of a real cluster. */
  private static List<String> waits(AckTable table) {
    return table.cells().stream()
        .map(cell -> "%s, %s: %s".formatted(cell.request(), cell.awaited(), cell.describe()))
        .toList();
  }
}
