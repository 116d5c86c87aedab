package org.ordeal.cluster.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangedLinesTest {
  private static final String SOURCE =
      """
      public class Log {
        private int end, flushed;
        int append(int size, int limit) {
          if (size > limit) {
            end = 0;
          }
          end += size;
          flush();
          return end;
        }
        void flush() {
          Runnable first = () -> System.out.println("$1");
          new Thread() {
            public void run() {
              System.out.println(flushed + 1);
            }
          }.start();
          try {
            first.run();
          } catch (IllegalStateException e) {
            end--;
          }
          switch (end) {
            case 7: end = 1000;
          }
        }
      }
      """;

  @TempDir Path scratch;

  /** Compiles a class Log for Java 8, as Apache does. */
  static ApacheSystem build(Path scratch, String module, String source, String debug)
      throws IOException {
    Path directory = Files.createTempDirectory(scratch, "build");
    Path file =
        Files.writeString(
            directory.resolve("Log.java"),
            "package org.apache.rocketmq.%s; %s".formatted(module, source));
    String[] arguments = {
      "--release=8",
      "-Xlint:-options",
      "-proc:none",
      "-cp",
      directory.toString(),
      debug,
      file.toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    Map<String, byte[]> classes = new TreeMap<>();
    try (var files = Files.newDirectoryStream(directory, "*.class")) {
      for (Path each : files) {
        classes.put(
            "org/apache/rocketmq/%s/%s".formatted(module, each.getFileName()),
            Files.readAllBytes(each));
      }
    }
    return new ApacheSystem("dist:test", "aa11", List.of(ClassJar.cached(directory, classes)));
  }

  private LineCoverage compare(String module, String source, String debug) throws IOException {
    return ChangedLines.of(
            build(scratch, module, source, debug), build(scratch, module, SOURCE, debug))
        .orElseThrow()
        .coverage(List.of(scratch));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      size > limit          | size >= limit           | 4
      size > limit          | limit > size            | 4
      }(\\s+end .= size;)   | $1 }                    | 4
      end .= size           | flushed += size         | 7
      flush\\(\\);          | ;                       | 9
      void flush            | synchronized void flush | 12
      1"                    | 2"                      | 12
      flushed . 1           | end + 1                 | 15
      first.run             | first.notify            | 19
      IllegalStateException | RuntimeException        | 20
      case 7                | case 8                  | 23
      1000                  | 1001                    | 24
      """)
  void shouldFindTheChangedLine(String regex, String replacement, int line) throws IOException {
    assertThat(compare("store", SOURCE.replaceFirst(regex, replacement), "-g"))
        .isEqualTo(new LineCoverage(0, Map.of("store.Log", List.of(line)), 1));
  }

  @Test
  void shouldIgnoreTheNumbersThatTheCompilerAssigns() throws IOException {
    String constants =
        IntStream.range(0, 300).mapToObj("\"%d\","::formatted).collect(Collectors.joining());
    String added =
        "Object[] more = {%s (Runnable) () -> {}, new Object() { int i = end; }};\n\n"
            .formatted(constants);

    assertThat(
            compare("broker", SOURCE.replace("Runnable first", added + "Runnable first"), "-g")
                .missed())
        .isEqualTo(Map.of("broker.Log", List.of(12)));
    assertThat(compare("broker", SOURCE.replace("\n", "\n\n"), "-g").percent()).isEqualTo(100);
  }

  @Test
  void shouldCountTheLinesOfASimulatedRun(@TempDir Path run) throws IOException {
    String source = SOURCE.replace("size > limit", "size >= limit").replace("1000", "1001");
    ChangedLines changes =
        ChangedLines.of(
                build(scratch, "store", source, "-g"), build(scratch, "store", SOURCE, "-g"))
            .orElseThrow();
    String log = "org/apache/rocketmq/store/Log";
    ExecutedCode.write(
        run,
        List.of(new CodePlace(log + "$1", "run", 4, 1), new CodePlace(log + "ger", "run", 24, 0)));

    assertThat(changes.classNames()).contains(log);
    assertThat(changes.coverage(List.of(run)))
        .isEqualTo(new LineCoverage(1, Map.of("store.Log", List.of(24)), 0));

    Files.writeString(run.resolve("executed-code.txt.gz"), "cut short");
    assertThat(changes.coverage(List.of(run)))
        .isEqualTo(new LineCoverage(0, Map.of("store.Log", List.of(4, 24)), 1));
  }

  @Test
  void shouldCompareOnlyStoreBrokerAndController() throws IOException {
    assertThat(compare("controller", SOURCE.replace("1000", "1"), "-g").missed()).hasSize(1);
    assertThat(compare("client", SOURCE.replace("1000", "1"), "-g").missed()).isEmpty();
  }

  @Test
  void shouldNotHideAChangeInAClassWithoutLineNumbers() throws IOException {
    assertThat(compare("store", SOURCE.replace("1000", "1"), "-g:none").missed())
        .isEqualTo(Map.of("store.Log", List.of(0)));
  }

  @Test
  void shouldPrintRangesAndRoundTheShareDown() {
    var missed = Map.of("store.A", List.of(4), "store.B", List.of(1, 2, 3, 5, 8, 9));

    assertThat(new LineCoverage(9_993, missed, 0).describe())
        .containsExactly(
            "9993 of 10000 changed lines of store, broker and controller ran (99 %)",
            "never ran in store.B: 1-3, 5, 8-9", "never ran in store.A: 4");
  }
}
