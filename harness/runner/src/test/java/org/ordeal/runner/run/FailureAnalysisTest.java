package org.ordeal.runner.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Provisions;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.runner.load.ClientLaunch;
import org.ordeal.runner.nemesis.NemesisJournal;

class FailureAnalysisTest {

  @TempDir private Path directory;

  @Test
  void shouldBlameTheMachineWhoseDiskIsSoFullThatBrokersRefuseToStore() throws Exception {
    assertThat(blamed(0.91))
        .singleElement()
        .asString()
        .startsWith("The machine's own disk is 91 % full");
    assertThat(blamed(0.89)).isEmpty();
  }

  /** A disk of which a tenth is kept for root, as on ext4 with its defaults. */
  private static HostDisk.Room room(double used) {
    long forAll = 900L << 30;
    long usable = Math.round(forAll * (1 - used));
    return new HostDisk.Room(1_000L << 30, usable + (100L << 30), usable);
  }

  @Test
  void shouldBlameTheHeapOnlyForABrokerThatEndedForWantOfIt() throws Exception {
    assertThat(blamed(0.1, "Terminating due to java.lang.OutOfMemoryError: Java heap space"))
        .singleElement()
        .asString()
        .contains("ORDEAL_BROKER_JAVA_OPTIONS");
    assertThat(blamed(0.2, "java.lang.NumberFormatException")).isEmpty();
  }

  private List<String> blamed(double used) throws Exception {
    return blamed(used, "");
  }

  private List<String> blamed(double used, String lastWords) throws Exception {
    FakeWorld world = new FakeWorld(FakeWorld.Flaw.NEVER_COMES_BACK);
    ClusterSpec spec =
        new ClusterSpec(Topology.SINGLE, Flush.SYNC, 1, 1, 1, 0, 1, Map.of(), Map.of(), false);
    ClusterRuntime.Launch launch =
        new ClusterRuntime.Launch(
            world.system(),
            spec,
            new ClientLaunch(world.system(), spec, 0, List.of(), List.of()),
            directory,
            0,
            Provisions.NONE,
            line -> {});
    try (FakeCluster cluster = new FakeCluster(world, launch);
        NemesisJournal journal =
            new NemesisJournal(directory.resolve(used + ".jsonl"), System::nanoTime)) {
      ((FakeNode) cluster.node("n0")).lastWords = lastWords;
      cluster.node("n0").kill();
      return new FailureAnalysis(
              cluster,
              journal,
              new HostDisk(() -> room(used)),
              SystemTraits.apache("Apache", "").logFacts())
          .of(List.of("n0"));
    }
  }
}
