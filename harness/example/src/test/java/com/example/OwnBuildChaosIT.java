package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds projects outside this checkout with Maven on JDK 8, which {@code JAVA_HOME_8_X64} names.
 * They get the artifacts that were built here; with {@code -Dordeal.clone=URL}, those of a clone.
 */
class OwnBuildChaosIT {
  private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
  private static final String VERSION = "2.0.0";
  private static final String JDK_8 = System.getenv().getOrDefault("JAVA_HOME_8_X64", "");

  @TempDir static Path shared;
  @TempDir Path project;

  private record Build(int exitCode, String output) {
    String errors() {
      return String.join("\n", output.lines().filter(line -> line.contains("[ERROR]")).toList());
    }
  }

  @BeforeAll
  static void installOrdeal() throws Exception {
    assumeThat(Path.of(JDK_8, "bin", "javac")).as("JAVA_HOME_8_X64 names no JDK 8").exists();
    String url = System.getProperty("ordeal.clone", "");
    if (url.isEmpty()) {
      install(".", "ordeal");
      for (String module : List.of("bom", "launcher", "junit", "maven-plugin", "distribution")) {
        install("harness/" + module, "ordeal-" + module);
      }
    } else {
      assertPasses(run(shared, List.of("git", "clone", "--", url, "clone")));
      assertPasses(maven(shared.resolve("clone"), "install", "-DskipTests"));
    }
  }

  private static void install(String module, String artifact) throws IOException {
    Path folder = shared.resolve("repository/org/ordeal").resolve(artifact).resolve(VERSION);
    String name = artifact + "-" + VERSION;
    Files.copy(
        CHECKOUT.resolve(module).resolve("pom.xml"),
        Files.createDirectories(folder).resolve(name + ".pom"));
    for (String jar :
        List.of(name + ".jar", name + "-linux-" + System.getProperty("os.arch") + ".jar")) {
      Path built = CHECKOUT.resolve(module).resolve("target").resolve(jar);
      if (Files.exists(built)) {
        Files.copy(built, folder.resolve(jar));
      }
    }
  }

  private void copy(String example) throws Exception {
    Path sources = CHECKOUT.resolve("harness/example").resolve(example);
    assertPasses(run(project, List.of("cp", "-r", sources + "/.", ".")));
  }

  private static Build maven(Path folder, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("mvn", "-B", "-ntp"));
    command.add("-Dmaven.repo.local=" + shared.resolve("repository"));
    // The user's repository lends its libraries, and gets nothing of Ordeal's.
    command.add(
        "-Dmaven.repo.local.tail="
            + System.getProperty(
                "localRepository", System.getProperty("user.home") + "/.m2/repository"));
    command.addAll(List.of(arguments));
    return run(folder, command);
  }

  private static Build run(Path folder, List<String> command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder
        .environment()
        .keySet()
        .removeIf(
            name ->
                name.matches(
                    "MAVEN_(BASEDIR|PROJECTBASEDIR|CMD_LINE_ARGS)|ORDEAL_(JAVA_)?HOME|GITHUB_STEP_SUMMARY"));
    builder.environment().put("JAVA_HOME", JDK_8);
    builder.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");
    builder.environment().put("XDG_CACHE_HOME", shared.resolve("cache").toString());
    builder.environment().put("ORDEAL_BUILD", "never"); // no training in the background
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    System.out.println(output);
    return new Build(process.waitFor(), output);
  }

  private static void assertPasses(Build build) {
    assertThat(build.exitCode()).as(build.output()).isZero();
  }

  private Path report() {
    return project.resolve("target/failsafe-reports/TEST-ordeal.xml");
  }

  @Test
  void shouldOpenForTheReference() throws Exception {
    copy("fork");
    assertPasses(maven(project, "verify", "-Dordeal.system=reference"));

    assertThat(report()).content().contains("<testcase").doesNotContain("<failure", "<error");
    assertThat(project.resolve("target/ordeal/index.html")).exists();
  }

  @Test
  void shouldNameTheGuaranteeThatTheForkBreaksOnItsOwnJdk() throws Exception {
    copy("fork");
    Build build =
        maven(
            project,
            "verify",
            "-DskipTests",
            "-Dordeal.brokerJavaHome=" + JDK_8,
            "-Dordeal.brokerJavaOptions=-XX:+UseG1GC");

    assertThat(build.exitCode()).isOne();
    assertThat(build.errors())
        .contains("The gate is closed", "sync-flush-survives-power-loss", "Lost");
    assertThat(build.output()).doesNotContain("\tat ", "    at ");
    assertThat(report()).content().contains("<failure");
    assertThat(project.resolve("target/ordeal/index.html"))
        .content()
        .contains("The brokers ran on JDK 1.8", "-XX:+UseG1GC");
  }

  @Test
  void shouldAskForAPolicyAndThenWriteOne() throws Exception {
    copy("fork");
    Path policy = project.resolve("ordeal-policy.yaml");
    Files.delete(policy);

    assertThat(maven(project, "verify").errors()).contains("mvn package ordeal:init");
    assertThat(report()).content().contains("<error", "There is no policy");

    assertPasses(maven(project, "package", "ordeal:init", "-Dordeal.topology=single"));
    assertThat(policy).content().contains("single");
  }

  /** Runs the command that a build has printed after some words. Its paths have no blanks. */
  private static Build follow(Build advising, String words, Path folder) throws Exception {
    String start = words + " mvn ";
    assertThat(advising.output()).contains(start);
    String rest = advising.output().substring(advising.output().lastIndexOf(start));
    return maven(folder, rest.lines().findFirst().orElseThrow().replace(start, "").split(" "));
  }

  @Test
  void shouldAdviseCommandsThatWorkAtTheRootOfABuildWithModules() throws Exception {
    copy("reactor");
    Files.delete(project.resolve("distribution/ordeal-policy.yaml"));

    Build noPolicy = maven(project, "-Prelease-all,chaos", "-Dordeal.only=stage-1", "verify");
    Build written = follow(noPolicy, "Write a first one:", project);
    assertPasses(written);
    assertThat(written.output()).doesNotContain("ordeal gate");

    Build preview = follow(written, "Preview it:", project);
    assertPasses(preview);
    assertThat(preview.output()).contains("SYNC_FLUSH");
    assertThat(project.resolve("distribution/target/ordeal")).doesNotExist();
  }

  /** Adds the bug of the small fork to the reactor, and returns its source file. */
  private Path skipTheSync() throws IOException {
    String watcher = "src/main/java/org/apache/rocketmq/store/FlushDiskWatcher.java";
    return Files.copy(
        CHECKOUT.resolve("harness/example/fork").resolve(watcher),
        project.resolve("store").resolve(watcher));
  }

  @Test
  void shouldGateOnlyTheDistributionThatTheReactorHasBuilt() throws Exception {
    copy("reactor");
    assertPasses(maven(project, "-Prelease-all,chaos", "verify"));
    skipTheSync();

    assertThat(maven(project, "-Pchaos", "-pl", "distribution", "verify").errors())
        .contains("does not package com.example:store");
    assertThat(maven(project, "-Pchaos", "verify").errors())
        .contains("lib/0-store.jar is not the jar that this reactor has built");
    assertThat(project.resolve("distribution/target/failsafe-reports/TEST-ordeal.xml"))
        .content()
        .contains("<error", "0-store.jar");
  }

  @Test
  void shouldRepeatAFailureFromAnyFolderUntilItIsRepaired() throws Exception {
    copy("reactor");
    Path bug = skipTheSync();

    Build closed = maven(project, "-Prelease-all,chaos", "verify");
    assertThat(closed.errors()).contains("The gate is closed", "durability");
    assertThat(follow(closed, "Repeat it:", shared).errors()).contains("trial has failed");

    Files.delete(bug);
    assertPasses(follow(closed, "Repeat it:", shared));
  }

  @Test
  void shouldRunTheJunitExtensionWithTheUsersFiles() throws Exception {
    copy("fork");
    String dependency =
        "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>%s<scope>test</scope></dependency>";
    String platform = "<classifier>linux-%s</classifier>".formatted(System.getProperty("os.arch"));
    Path pom = project.resolve("pom.xml");
    Files.writeString(
        pom,
        Files.readString(pom)
            .replace(
                "<dependencies>",
                "<dependencies>"
                    + dependency.formatted("org.junit.jupiter", "junit-jupiter", "5.10.2", "")
                    + dependency.formatted("org.ordeal", "ordeal-junit", VERSION, "")
                    + dependency.formatted("org.ordeal", "ordeal-distribution", VERSION, "")
                    + dependency.formatted("org.ordeal", "ordeal-distribution", VERSION, platform))
            .replace(
                "<plugins>",
                "<plugins><plugin><artifactId>maven-surefire-plugin</artifactId><version>3.2.5</version></plugin>"));
    Files.writeString(
        project.resolve("broker.conf"), "brokerName=shop\nbrokerId=0\nflushDiskType=SYNC_FLUSH\n");
    Files.writeString(
        Files.createDirectories(project.resolve("src/test/java")).resolve("OrdersTest.java"),
        """
        import org.junit.jupiter.api.*;
        import org.ordeal.junit.*;

        @Cluster(like = "broker.conf", system = "reference", nameServers = 1)
        class OrdersTest {
          @Test
          void cluster(TestCluster cluster) {
            cluster.createTopic("orders");
            Assertions.assertEquals(0, cluster.messages("orders").size());
            Exception refusal = Assertions.assertThrows(IllegalStateException.class, () -> cluster.kill("n1"));
            Assertions.assertTrue(refusal.getMessage().contains("n1"), refusal.getMessage());
          }

          @Test
          @Faults(workload = "durability", rate = 50, time = "5s")
          void run(TestRun run) {
            Assertions.assertNotEquals("fail", run.verdict());
          }
        }
        """);

    Build build = maven(project, "test");

    assertPasses(build);
    assertThat(build.output()).contains("Tests run: 2,", "single");
  }
}
