package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Apache's client for Go, whose driver is {@code src/test/go}. */
@ResourceLock(Peers.PROCESSORS)
class GoClientIT {

  @Test
  void shouldServeTheClientForGo(@TempDir Path directory) throws Exception {
    var driver = build(directory);
    var settings =
        "messageDelayLevel=1s 1s 1s 1s 1s\ntransactionCheckInterval=1000\ntransactionTimeOut=1000\n";
    try (var cluster = TestCluster.start(directory, 1, 1, settings)) {
      Peers.createTopics(cluster);
      Peers.awaitEnd(
          directory,
          start(directory, List.of(driver.toString(), cluster.nameServerAddresses()), directory));
    }
  }

  private static Path build(Path directory) throws Exception {
    assumeTrue(onThePath("go"), "There is no 'go' on the path to build the client for Go with.");
    var sources = Path.of("src", "test", "go").toAbsolutePath();
    var driver = directory.resolve("godriver");
    var download = start(sources, List.of("go", "mod", "download"), directory);
    assumeTrue(
        download.waitFor(5, TimeUnit.MINUTES) && download.exitValue() == 0,
        () -> "The client for Go could not be fetched: " + output(directory));
    var build = start(sources, List.of("go", "build", "-o", driver.toString(), "."), directory);
    assertThat(build.waitFor(10, TimeUnit.MINUTES)).isTrue();
    assertThat(build.exitValue()).as(output(directory)).isZero();
    return driver;
  }

  private static boolean onThePath(String program) {
    return List.of(System.getenv("PATH").split(java.io.File.pathSeparator)).stream()
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
  }

  private static Process start(Path where, List<String> command, Path output) throws IOException {
    return new ProcessBuilder(command)
        .directory(where.toFile())
        .redirectErrorStream(true)
        .redirectOutput(output.resolve("output").toFile())
        .start();
  }

  private static String output(Path directory) {
    try {
      return Files.readString(directory.resolve("output"));
    } catch (IOException unreadable) {
      return unreadable.toString();
    }
  }
}
