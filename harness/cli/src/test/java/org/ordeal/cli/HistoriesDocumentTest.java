package org.ordeal.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.runner.run.JavaSources;

/** The page on histories of other tools, with its examples carried out. */
class HistoriesDocumentTest {

  private static final Pattern EXAMPLE =
      Pattern.compile("```\n([^`]*)```\n\n```\nordeal check (\\S+) (.*)\n```");
  private static final Pattern SOURCE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

  private static List<MatchResult> find(Pattern pattern) throws IOException {
    String page = Files.readString(ReferenceProvider.home().resolve("docs/how-to/histories.md"));
    return pattern.matcher(page).results().toList();
  }

  static List<MatchResult> examples() throws IOException {
    return find(EXAMPLE);
  }

  @ParameterizedTest
  @MethodSource("examples")
  void shouldCheckTheHistory(MatchResult example, @TempDir Path directory) throws IOException {
    Path input = directory.resolve(example.group(2));
    Path file = example.group(2).contains(".") ? input : input.resolve("history.edn");
    Files.createDirectories(file.getParent());
    Files.writeString(file, example.group(1));

    CommandRun run =
        CommandRun.of(
            Stream.concat(
                    Stream.of("check", input.toString()), Stream.of(example.group(3).split(" ")))
                .toArray(String[]::new));

    assertThat(run.code()).as(run.output()).isZero();
  }

  @Test
  void shouldCheckACompressedStore(@TempDir Path store) throws IOException {
    MatchResult edn =
        examples().stream().filter(one -> one.group(1).startsWith("{:")).findFirst().orElseThrow();
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(store.resolve("history.edn.gz")))) {
      out.write(edn.group(1).getBytes(UTF_8));
    }

    CommandRun run = CommandRun.of("check", store.toString(), "--model", "register");

    assertThat(run.code()).as(run.output()).isZero();
  }

  @Test
  void shouldHaveAnExampleForEachFormat() throws IOException {
    assertThat(examples()).hasSize(3);
  }

  @Test
  void shouldCompileTheLibraryExample(@TempDir Path directory) throws IOException {
    String program =
        """
        import java.io.IOException;
        import java.nio.file.Path;
        import org.ordeal.checks.CheckBudget;
        import org.ordeal.checks.linearizability.LinearizabilityCheck;
        import org.ordeal.history.*;
        import org.ordeal.history.format.HistorySource;

        class Example {
          void run() throws IOException {
            %s
          }
        }
        """
            .formatted(find(SOURCE).getFirst().group(1));

    JavaSources.compile(
        List.of(Files.writeString(directory.resolve("Example.java"), program)), directory);

    assertThat(directory.resolve("Example.class")).exists();
  }
}
