package org.ordeal.runner.run;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Provisions;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.faults.Fault;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.workloads.Workload;

/** The example of the page on plug-ins, compiled and used. */
class ExamplePluginIT {

  @TempDir private Path directory;
  private URLClassLoader plugin;

  @BeforeEach
  void compileTheExample() throws IOException {
    Path example = ReferenceProvider.home().resolve("harness/example/plugin/src");
    Path classes = Files.createDirectories(directory.resolve("out"));
    try (Stream<Path> sources = Files.list(example.resolve("com/example/ordeal"))) {
      JavaSources.compile(sources.toList(), classes);
    }
    URL[] classPath = {classes.toUri().toURL(), example.toUri().toURL()};
    plugin = new URLClassLoader(classPath, getClass().getClassLoader());
  }

  @AfterEach
  void close() throws IOException {
    plugin.close();
  }

  private <T> T only(Class<T> service) {
    List<T> found =
        ServiceLoader.load(service, plugin).stream()
            .filter(provider -> provider.type().getName().startsWith("com.example"))
            .map(ServiceLoader.Provider::get)
            .toList();
    assertThat(found).hasSize(1);
    return found.getFirst();
  }

  @Test
  void shouldAddAWorkloadWhoseChecksAreThere() {
    Workload workload = only(Workload.class);

    assertThat(workload.name()).isEqualTo("read-back");
    assertThat(workload.checks())
        .contains(only(HistoryCheck.class).name())
        .allMatch(
            name ->
                ServiceLoader.load(HistoryCheck.class, plugin).stream()
                    .anyMatch(check -> check.get().name().equals(name)));
  }

  @Test
  void shouldAddACheckThatFindsAnotherMessageAndIsQuietOtherwise() throws IOException {
    HistoryCheck check = only(HistoryCheck.class);

    assertThat(check.check(readBack("1.0"), CheckBudget.standard()).verdict())
        .isEqualTo(Verdict.PASS);
    assertThat(check.check(readBack("2.0"), CheckBudget.standard()).counts())
        .containsEntry("inconsistent-offset", 1L);
    assertThat(check.check(history(), CheckBudget.standard()).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  private static HistorySource readBack(String value) {
    return history(
        operation(0, OperationType.INVOKE, "send", "1.0"),
        operation(1, OperationType.OK, "send", List.of(7L, "1.0")),
        operation(2, OperationType.INVOKE, "read", List.of(7L)),
        operation(3, OperationType.OK, "read", List.of(7L, value)));
  }

  private static HistorySource history(Operation... operations) {
    return HistorySource.of("test", List.of(operations));
  }

  private static Operation operation(int index, OperationType type, String f, Object value) {
    return new Operation(index, index, 0, type, f, value, "t0-g0-0", "n0", null);
  }

  @Test
  void shouldAddAFaultThatActsOnItsTargetAndLeavesNothing() throws Exception {
    FakeWorld world = new FakeWorld(FakeWorld.Flaw.NONE);
    ClusterSpec spec =
        new ClusterSpec(Topology.DLEDGER, Flush.SYNC, 1, 3, 1, 0, 1, Map.of(), Map.of(), false);
    try (RunningCluster cluster =
        world
            .runtime()
            .launch(
                new ClusterRuntime.Launch(
                    world.system(),
                    spec,
                    (_, _) -> {
                      throw new UnsupportedOperationException();
                    },
                    directory,
                    System.nanoTime(),
                    Provisions.NONE,
                    _ -> {}))) {
      Injection injection =
          only(Fault.class)
              .inject(
                  cluster,
                  new InjectionRequest(
                      "f0",
                      FaultTarget.LEADER,
                      List.of(),
                      Map.of("pause_ms", 10L),
                      1,
                      List.of(),
                      0));
      injection.heal();

      assertThat(injection.tookEffect()).isTrue();
      assertThat(injection.nodes()).containsExactly("n0");
      assertThat(injection.evidence()).extracting(e -> e.node()).containsOnly("n0");
      assertThat(cluster.nodes().stream().map(node -> node.state().name()).collect(joining(" ")))
          .doesNotContain("PAUSED");
    }
  }
}
