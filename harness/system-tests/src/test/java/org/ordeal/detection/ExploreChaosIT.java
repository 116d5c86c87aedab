package org.ordeal.detection;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.Main;
import org.ordeal.explore.BaselineComparison;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.RepeatedFailures;
import org.ordeal.explore.results.RepeatedFailures.Turns;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Obligations.ObligationState;

class ExploreChaosIT {

  @TempDir private Path store;

  private void explore(int exitCode, String... options) {
    List<String> words = new ArrayList<>(List.of("explore", "--store", store.toString()));
    words.addAll(List.of(options));
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    int code = Main.execute(out, out, words.toArray(String[]::new));
    assertThat(code).as(output.toString()).isEqualTo(exitCode);
  }

  @Test
  void shouldPassTheReferenceAndCatchAnEarlyAcknowledgement() throws Exception {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
    explore(0, "--time", "8s", "--seed", "1");

    explore(1, "--time", "1s", "--seed", "1", "--system", "mutant:ack-before-fsync");
    Path failed = store.resolve("latest").toRealPath();
    String image = ExplorationResults.read(failed).groups().getFirst().directory();
    assertThat(ExplorationResults.read(failed).groups())
        .anyMatch(group -> group.anomaly().kind() == AnomalyKind.NOT_DURABLE);
    explore(1, "--image", failed.resolve(image).toString());
  }

  /** The image lacks a sync of the mutant, so only the load can tell the builds apart. */
  @Test
  void shouldRepeatAnEarlyAcknowledgementOnABaselineThatHasNone() throws Exception {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
    explore(1, "--time", "1s", "--seed", "1", "--system", "mutant:ack-before-fsync");
    Path failed = store.resolve("latest").toRealPath();
    ExplorationResults results = ExplorationResults.read(failed);

    BaselineComparison.write(failed, results.subject().spec(), "reference", "digest");

    Map<AnomalyKind, Turns> turns = new HashMap<>();
    RepeatedFailures.read(failed)
        .orElseThrow()
        .groups()
        .forEach((group, own) -> turns.put(results.groups().get(group).anomaly().kind(), own));
    assertThat(turns)
        .containsEntry(AnomalyKind.LOST, new Turns(List.of(), List.of(true), true))
        .containsEntry(
            AnomalyKind.NOT_DURABLE, new Turns(nCopies(5, true), nCopies(7, false), false));
  }

  /** The fast way uses Apache's classes by reflection; if it breaks, no gate can open. */
  @ParameterizedTest
  @ValueSource(strings = {"rocketmq", "rocketmq:5.3.3"})
  void shouldRecoverApachesStoreInTheHelper(String system) throws Exception {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();

    // The verdict depends on how far the search gets.
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    var _ =
        Main.execute(
            out, out, "explore", "--store=" + store, "--time=1s", "--seed=1", "--system=" + system);

    ExplorationResults results = ExplorationResults.read(store.resolve("latest").toRealPath());
    assertThat(results.effort().classes())
        .as(output.toString())
        .anyMatch(each -> each.images() > each.byProcess());
    assertThat(
            results
                .effort()
                .obligations()
                .only(count -> count.state() == ObligationState.SATISFIED)
                .counts())
        .extracting(Obligations.Count::kind)
        .contains(Category.SYNCED_SEND, Category.HALF_MESSAGE, Category.DELAYED_SEND);
  }
}
