package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.model.failure.UsageException;

class ForkBuildTest {
  /** Compiled as Apache's jars are: for Java 8, with the names of local variables. */
  private static final String SOURCE =
      """
      package sample;
      public class Log implements java.util.function.IntUnaryOperator {
        private int end = 100;
        public int applyAsInt(int size) {
          int first = twice(size);
          end = end + first;
          java.util.function.IntSupplier later = () -> twice(end);
          return later.getAsInt() + new Tail().bytes();
        }
        private int twice(int value) { return 2 * value; }
        class Tail { int bytes() { return 0; } }
        void reset() { end = 0; }
      }
      """;

  @TempDir private static Path release;
  @TempDir private Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Path source = Files.writeString(release.resolve("Log.java"), SOURCE);
    tool(
        "javac",
        "-g",
        "-proc:none",
        "-Xlint:-options",
        "--release=8",
        "-d",
        release.toString(),
        source.toString());
    tool("jar", "cf", release.resolve("log.jar").toString(), "-C", release.toString(), "sample");
  }

  private static void tool(String name, String... arguments) {
    assertThat(
            java.util.spi.ToolProvider.findFirst(name)
                .orElseThrow()
                .run(System.out, System.err, arguments))
        .isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      204 | Log, method: applyAsInt, at: entry, code: ""
      208 | Log, method: applyAsInt, at: entry, code: "$1 = 2;"
      205 | Log, method: applyAsInt, at: exit, code: "$_ += 1;"
      212 | Log, method: applyAsInt, at: call twice, line: 5, code: "$_ = $proceed(3);"
      102 | Log, method: applyAsInt, at: call twice, line: 7, code: "$_ = $1;"
      8   | Log, method: applyAsInt, at: read end, line: 6, code: "$_ = first;"
      200 | Log, method: applyAsInt, at: write end, code: ""
      210 | Log, method: applyAsInt, at: line, line: 6, code: "first = 5; // a comment"
      101 | Log, method: twice, at: body, code: "return $1;"
      4   | Log, method: Log, at: exit, code: "end = 0;"
      306 | Log$Tail, method: bytes, at: body, code: "return this$0.end;"
      7   | Log, at: new-field, code: "int n = 7;"}, {class: sample.Log, method: twice, at: body, code: "return n;"
      """)
  void shouldChangeWhatARuleNamesOnlyWhileItsForkIsOn(int result, String rule) throws Exception {
    build(rule);

    assertThat(runWith("")).isEqualTo(204);
    assertThat(directory.resolve(ForkSwitch.RAN)).doesNotExist();
    assertThat(runWith("a")).isEqualTo(result);
    assertThat(directory.resolve(ForkSwitch.RAN).toFile().list()).containsExactly("a");
  }

  @Test
  void shouldSwitchForksOfOnePlaceAndRecordOnlyThoseThatRan() throws Exception {
    String place = "Log, method: applyAsInt, at: write end, code: ";
    build(
        place + "'$proceed($1 + 1);'",
        place + "'$proceed($1 + 10);'",
        "Log, method: reset, at: body, code: ''");

    assertThat(runWith("b c")).isEqualTo(224);
    assertThat(directory.resolve(ForkSwitch.RAN).toFile().list()).containsExactly("b");
    assertThat(runWith("a")).isEqualTo(206);
    assertThat(runWith("a b")).isEqualTo(226);
  }

  @Test
  void shouldReplaceTheWholeBodyOfAMethodWithoutAResult() throws Exception {
    build(
        "Log, method: applyAsInt, at: entry, code: 'reset();'",
        "Log, method: reset, at: body, code: 'end = 5;'");

    assertThat(runWith("a")).isEqualTo(4);
    assertThat(runWith("a b")).isEqualTo(14);
  }

  private int runWith(String on) throws Exception {
    Files.writeString(directory.resolve(ForkSwitch.ON), on + "\n");
    URL[] jars = {
      directory.resolve(ForkBuild.JAR).toUri().toURL(),
      directory.resolve("lib/log.jar").toUri().toURL()
    };
    try (var loader = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
      var log = (IntUnaryOperator) loader.loadClass("sample.Log").getConstructor().newInstance();
      return log.applyAsInt(1);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      release does not have | Gone, method: twice, at: entry, code: ""
      no method             | Log, method: thrice, at: entry, code: ""
      no method             | Log, method: twice, at: call force, code: ""
      in line 6             | Log, method: applyAsInt, at: call twice, line: 6, code: ""
      in line 9             | Log, method: applyAsInt, at: line, line: 9, code: ""
      lines [5, 7]          | Log, method: applyAsInt, at: call twice, code: "$_ = 0;"
      not stored in $_      | Log, method: applyAsInt, at: call bytes, code: ""
      needs the field       | Log, method: twice, at: line, code: ""
      Did you mean entry    | Log, method: twice, at: entyr, code: ""
      no such field         | Log, method: twice, at: entry, code: "gone = 1;"
      Bad                   | Log, method: twice, at: body, code: "return this;"
      is unknown            | Log, method: twice, at: entry, lien: 3, code: ""
      code is missing       | Log, method: twice, at: entry
      """)
  void shouldRefuseARuleThatDoesNotFit(String words, String rule) {
    assertThatThrownBy(() -> build(rule))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(words);
  }

  @Test
  void shouldWriteTheSameBytesAgain() throws IOException {
    String rule = "Log, method: twice, at: exit, code: '$_ = 0;'";
    byte[] first = Files.readAllBytes(build(rule));
    Path jar = build(rule);

    assertThat(jar).hasBinaryContent(first);
    assertThat(Files.getLastModifiedTime(jar).toMillis())
        .isEqualTo(release.resolve("log.jar").toFile().lastModified());
  }

  /** Builds a fork for each rule, with the names a, b and so on. */
  private Path build(String... rules) throws IOException {
    StringBuilder set = new StringBuilder("{release: 1.0.0, forks: [");
    for (int i = 0; i < rules.length; i++) {
      set.append(
          "{name: %c, summary: A bug., rules: [{class: sample.%s}]},".formatted('a' + i, rules[i]));
    }
    Path file = Files.writeString(directory.resolve("set.yaml"), set + "]}");
    ForkBuild.of(ForkSet.read(file).forks(), List.of(release.resolve("log.jar")))
        .writeTo(directory, List.of());
    return directory.resolve(ForkBuild.JAR);
  }
}
