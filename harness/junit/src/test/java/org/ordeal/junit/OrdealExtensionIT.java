package org.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;
import org.ordeal.history.Verdict;
import org.ordeal.launcher.Installation;
import org.ordeal.model.store.FileTree;

class OrdealExtensionIT {

  private static final List<String> PROPERTIES = List.of("ordeal.home", "ordeal.store");

  private final List<String> before = PROPERTIES.stream().map(System::getProperty).toList();
  @TempDir private Path home;
  private FakeRelease release;

  @BeforeEach
  void install() throws IOException {
    release = new FakeRelease(home);
    PROPERTIES.forEach(name -> System.setProperty(name, home.toString()));
  }

  @AfterEach
  void restore() {
    release.close();
    for (int i = 0; i < before.size(); i++) {
      if (before.get(i) == null) {
        System.clearProperty(PROPERTIES.get(i));
      } else {
        System.setProperty(PROPERTIES.get(i), before.get(i));
      }
    }
  }

  private static Events tests(Class<?> example) {
    return EngineTestKit.engine("junit-jupiter")
        .selectors(selectClass(example))
        .execute()
        .testEvents();
  }

  private static List<String> failures(Class<?> example) {
    return tests(example).failed().stream()
        .map(event -> event.getRequiredPayload(TestExecutionResult.class))
        .map(result -> result.getThrowable().orElseThrow().getMessage())
        .toList();
  }

  @Cluster(topology = "single", nodes = 1, properties = "flushIntervalCommitLog=10")
  static class SharesACluster {
    @Test
    void kill(TestCluster cluster) {
      cluster.kill("leader");
      assertThat(cluster.nameServer()).isEqualTo("127.0.0.1:9876");
    }

    @Test
    void read(TestCluster cluster) {
      assertThat(cluster.messages("orders")).containsExactly("a", "b", "b");
    }
  }

  @Test
  void shouldStartOneClusterForAClassAndHealItAfterEachTest() throws IOException {
    tests(SharesACluster.class).assertStatistics(counts -> counts.succeeded(2));

    assertThat(release.asked())
        .singleElement()
        .asString()
        .startsWith("cluster keep --attached")
        .contains("--topology=single", "--nodes=1", " @");
    assertThat(release.commands)
        .anyMatch(command -> command.equals("inject {\"fault\":\"kill:leader\"}"))
        .contains("forget {}", "messages {\"topic\":\"orders\"}")
        .filteredOn("heal {}"::equals)
        .hasSize(2);
  }

  @Cluster
  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class HasTwoClusters {
    @Test
    void first(TestCluster cluster) {
      cluster.kill("leader");
    }

    @Test
    @Cluster(topology = "single")
    void second(TestCluster cluster) {
      cluster.kill("leader");
    }

    @Test
    void third(TestCluster cluster) {
      cluster.kill("leader");
    }
  }

  @Test
  void shouldStartAnotherClusterForAMethodThatDeclaresOne() throws IOException {
    tests(HasTwoClusters.class).assertStatistics(counts -> counts.succeeded(3));

    assertThat(release.asked())
        .satisfiesExactly(
            first -> assertThat(first).contains("--topology=dledger"),
            second -> assertThat(second).contains("--topology=single"));
  }

  @Retention(RetentionPolicy.RUNTIME)
  @Cluster(topology = "single")
  @interface SingleBroker {}

  @Retention(RetentionPolicy.RUNTIME)
  @Faults("kill:leader")
  @interface LeaderKilled {}

  @SingleBroker
  abstract static class OnASingleBroker {}

  static class HasNestedClasses extends OnASingleBroker {
    @Test
    void outer(TestCluster cluster) {
      cluster.kill("leader");
    }

    @Nested
    class Shares {
      @Nested
      class Deeper {
        @RepeatedTest(2)
        void inner(TestCluster cluster) {
          cluster.kill("leader");
        }
      }
    }

    @Nested
    @Cluster(topology = "controller")
    class HasItsOwn {
      @Test
      void inner(TestCluster cluster) {
        cluster.kill("leader");
      }
    }
  }

  @Test
  void shouldShareAComposedAndInheritedClusterWithNestedClasses() throws IOException {
    tests(HasNestedClasses.class).assertStatistics(counts -> counts.succeeded(4));

    assertThat(release.asked())
        .satisfiesExactly(
            outer -> assertThat(outer).contains("--topology=single"),
            own -> assertThat(own).contains("--topology=controller"));
    assertThat(release.commands).filteredOn("heal {}"::equals).hasSize(4);
  }

  @SingleBroker
  static class HasComposedFaults {
    @Nested
    class Inner {
      @Test
      @LeaderKilled
      void run(TestRun run) {}

      @Test
      @LeaderKilled
      void injectsNothing() {}
    }
  }

  @Test
  void shouldFindComposedFaults() throws IOException {
    assertThat(failures(HasComposedFaults.class)).anyMatch(why -> why.contains("injects nothing"));
    assertThat(release.asked()).singleElement().asString().contains("--topology=single");
    assertThat(home.resolve("spec.json")).content().contains("kill:leader");
  }

  @Test
  void shouldFailEachAssertionByItsOwnCount() {
    try (TestCluster cluster = TestCluster.builder().start()) {
      cluster.assertNoneRepeated("orders", "shop");
      cluster.assertAllConsumed("repeated", "shop");
      cluster.assertNoneLost("missed");
      cluster.powerLoss("all");
      assertThatThrownBy(() -> cluster.assertNoneLost("lost"))
          .hasMessage("After power-loss all: The counts.");
      assertThatThrownBy(() -> cluster.assertAllConsumed("missed", "shop"))
          .isInstanceOf(AssertionError.class);
      assertThatThrownBy(() -> cluster.assertNoneRepeated("repeated", "shop"))
          .isInstanceOf(AssertionError.class);
    }
  }

  @Test
  void shouldNotPassWhatWasNotTested() {
    try (TestCluster cluster = TestCluster.builder().start()) {
      assertThatThrownBy(() -> cluster.assertNoneLost("idle")).isInstanceOf(AssertionError.class);
      assertThatThrownBy(() -> cluster.assertAllConsumed("orders", "absent"))
          .hasMessageContaining("No member of absent");
    }
  }

  @Test
  void shouldBuildWhatTheAnnotationSays() throws IOException {
    try (TestCluster cluster = TestCluster.builder().flush("async").groups(2).start()) {
      assertThatThrownBy(cluster::grpcEndpoints).hasMessageContaining("proxies = 1");
    }

    assertThat(release.asked().getFirst())
        .endsWith("--system=reference --topology=dledger --flush=async --groups=2 --nameservers=3");
  }

  static class AsksForWhatThereIsNot {
    @Test
    @Cluster
    void pause(TestCluster cluster) {
      cluster.pause("leader");
    }

    @Test
    @Cluster(topology = "ring")
    void start(TestCluster cluster) {
      cluster.heal();
    }
  }

  @Test
  void shouldSayWhyACommandOrAClusterWasRefused() {
    assertThat(failures(AsksForWhatThereIsNot.class))
        .hasSize(2)
        .anyMatch("It cannot be paused."::equals)
        .anyMatch(message -> message.contains("There is no topology called 'ring'."));
  }

  @Cluster(flush = "async")
  static class Runs {
    @Test
    @Faults(
        value = {"kill:leader", "partition"},
        workload = "durability")
    void run(TestRun run) {
      run.assertPassed();
    }
  }

  @Test
  void shouldPassOnlyOnAPass() throws IOException {
    for (Verdict verdict : Verdict.values()) {
      new ObjectMapper()
          .writeValue(
              home.resolve("results.json").toFile(),
              Map.of("verdict", verdict, "reason", "because"));

      List<String> failures = failures(Runs.class);

      if (verdict == Verdict.PASS) {
        assertThat(failures).isEmpty();
      } else {
        assertThat(failures)
            .singleElement()
            .asString()
            .contains(verdict.label() + ": because", "report.html");
      }
    }
    assertThat(release.asked().getFirst())
        .startsWith("run ")
        .contains("--time=30s", "--flush=async");
    assertThat(home.resolve("spec.json")).content().contains("durability", "kill:leader");
  }

  @Cluster(like = "conf", nameServers = 1, properties = "secretKey=made-up")
  static class IsLikeFiles {
    @Test
    void start(TestCluster cluster) {
      cluster.heal();
    }

    @Test
    @Faults("kill")
    void run(TestRun run) {
      assertThat(run.verdict()).isEqualTo("pass");
    }
  }

  @Test
  void shouldLayNoDefaultOverTheUsersFilesAndKeepNoPassword() throws IOException {
    Files.writeString(home.resolve("results.json"), "{\"verdict\": \"pass\"}");

    tests(IsLikeFiles.class).assertStatistics(counts -> counts.succeeded(2));

    assertThat(release.asked())
        .hasSize(2)
        .allSatisfy(
            command ->
                assertThat(command)
                    .contains("--like=" + Path.of("conf").toAbsolutePath(), "--nameservers=1")
                    .doesNotContain("--topology", "--flush", "--system", "--groups"));
    for (Path file : FileTree.files(home)) {
      assertThat(file).content().doesNotContain("made-up");
    }
  }

  @Test
  void shouldSayWhereAReleaseIsLookedFor(@TempDir Path empty) {
    assertThatThrownBy(() -> Harness.packed(null))
        .hasMessageContaining("ordeal-distribution")
        .hasMessageContaining("ORDEAL_HOME");
    assertThatThrownBy(() -> Installation.at(empty))
        .hasMessageContaining(empty + " is no release of Ordeal");
  }

  static class HasFaultsAndNoRun {
    @Test
    @Faults("kill:leader")
    void send() {}
  }

  @Test
  void shouldRefuseFaultsThatNothingWouldInject() {
    assertThat(failures(HasFaultsAndNoRun.class))
        .singleElement()
        .asString()
        .contains("injects nothing");
  }
}
