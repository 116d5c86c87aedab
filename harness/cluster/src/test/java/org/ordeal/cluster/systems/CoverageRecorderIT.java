package org.ordeal.cluster.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.runtime.Machine;

class CoverageRecorderIT {
  private static final String SOURCE =
      """
      public class Log {
        public static void main(String[] arguments) throws Exception {
          if (arguments[0].equals("a"))
            System.setProperty("a", "OLD");
          if (arguments[0].equals("b"))
            System.setProperty("b", "OLD");
          if (arguments[0].equals("c"))
            System.setProperty("c", "OLD");
          System.in.read();
        }
      }
      """;

  @TempDir Path scratch;

  private ChangedLines changes(String word) throws IOException {
    return ChangedLines.of(
            ChangedLinesTest.build(scratch, "store", SOURCE.replace("OLD", word), "-g"),
            ChangedLinesTest.build(scratch, "store", SOURCE, "-g"))
        .orElseThrow();
  }

  private Path runAndKill(ChangedLines changes, String argument) throws IOException {
    Path home = Files.createDirectories(scratch.resolve(argument, "area/nodes/n0"));
    String jars = Machine.classPath(((ApacheSystem) changes.instrumented(scratch)).jars());
    Process server =
        new ProcessBuilder(
                Machine.java(),
                "-Duser.home=" + home,
                "-cp",
                jars,
                "org.apache.rocketmq.store.Log",
                argument)
            .start();
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> changes.coverage(List.of(home)).executed() > 0);
    } finally {
      server.destroyForcibly().onExit().join();
    }
    try (Stream<Path> files = Files.list(home)) {
      byte[] tornRecord = {0x11, 0, 0};
      Files.write(files.findAny().orElseThrow(), tornRecord, StandardOpenOption.APPEND);
    }
    return scratch.resolve(argument);
  }

  @Test
  void shouldAddUpTheLinesOfKilledServersOfTheSameBuild() throws IOException {
    ChangedLines changes = changes("NEW");
    List<Path> results = List.of(runAndKill(changes, "a"), runAndKill(changes, "c"));

    assertThat(changes.coverage(results))
        .isEqualTo(new LineCoverage(2, Map.of("store.Log", List.of(6)), 0));
    assertThat(changes("OTHER").coverage(results).executed()).isZero();
    assertThat(changes.instrumented(scratch)).isEqualTo(changes.instrumented(scratch));
  }
}
