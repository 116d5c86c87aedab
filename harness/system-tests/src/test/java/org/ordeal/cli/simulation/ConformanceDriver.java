package org.ordeal.cli.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.simulation.worker.WorkerMain;
import org.ordeal.cluster.systems.JavaBuild;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.conformance.Targets;
import org.ordeal.model.store.Documents;

/** Runs conformance cases inside a simulation. Each event is a case and its outcome. */
public final class ConformanceDriver implements BiConsumer<String, BiConsumer<String, String>> {

  record Comparing(JavaBuild build, List<String> areas) {}

  @Override
  public void accept(String text, BiConsumer<String, String> events) {
    Comparing order = Documents.strict("The order", text, Comparing.class);
    ConformanceSuite suite =
        ConformanceSuite.of(order.areas()).possibleFor(order.build().name(), true);
    try (RunningCluster cluster =
        Targets.launch(order.build().system(), Map.of(), WorkerMain.ROOT, _ -> {})) {
      Thread.sleep(Duration.ofSeconds(5)); // The recorded broker had taken seconds to start.
      suite.run(
          Targets.of(cluster),
          each ->
              events.accept(
                  each.id(),
                  each.outcome().word()
                      + each.essentials().stream()
                          .map(difference -> " " + difference)
                          .collect(Collectors.joining())));
    } catch (ClusterException | InterruptedException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
