package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.model.store.RunDirectory;

/** The evidence to which {@code docs/findings.md} links. */
class StoredFindingsTest {
  private static final Path RUNS = Path.of("../verdict/src/test/findings");

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "separated-master",
        "dledger-unsynced",
        "failed-sync",
        "other-queues",
        "short-queues"
      })
  void shouldJudgeEachFindingOfTheReadmeAgain(String id) throws IOException {
    RunDirectory run = copy(id);

    CommandRun check = CommandRun.of("check", run.path().toString());
    CommandRun show = CommandRun.of("show", run.path().toString(), "--rewrite");

    assertThat(run.info().system()).isEqualTo("rocketmq:5.5.1");
    assertThat(check.code()).as(check.output()).isOne();
    assertThat(check.output()).contains("(" + id + ")").doesNotContain("New: ", "Not recognised");
    assertThat(show.code()).as(show.output()).isZero();
    assertThat(run.report())
        .content()
        .contains("ordeal help findings " + id, "span role leader")
        .doesNotContain("New:", "Excerpt:");
  }

  static List<String> excerpts() throws IOException {
    try (Stream<Path> runs = Files.list(RUNS)) {
      return runs.filter(run -> !Files.exists(new RunDirectory(run).history()))
          .map(run -> run.getFileName().toString())
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("excerpts")
  void shouldCallARunWithoutAHistoryAnExcerpt(String name) throws IOException {
    RunDirectory run = copy(name);

    CommandRun check = CommandRun.of("check", run.path().toString());
    CommandRun show = CommandRun.of("show", run.path().toString(), "--rewrite");

    assertThat(check.code()).isEqualTo(64);
    assertThat(check.output()).contains("an excerpt");
    assertThat(show.output()).contains("an excerpt");
    assertThat(run.report()).content().contains("Excerpt:").doesNotContain("New:", " New.");
  }

  private RunDirectory copy(String name) throws IOException {
    Path stored = RUNS.resolve(name);
    Path run = directory.resolve("run");
    try (Stream<Path> files = Files.walk(stored)) {
      for (Path file : files.toList()) {
        Files.copy(file, run.resolve(stored.relativize(file)));
      }
    }
    return new RunDirectory(run);
  }
}
