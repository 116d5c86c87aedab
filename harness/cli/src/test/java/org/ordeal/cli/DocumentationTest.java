package org.ordeal.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.options.RunOptions;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.model.run.RunSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The pages for users: their commands, their links and their translations. */
class DocumentationTest {

  private static final Path HOME = ReferenceProvider.home();
  private static final Pattern COMMAND = Pattern.compile("(?m)^(?:\\./)?ordeal ([a-z][^#|>\\n]*)");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|\\S+");

  private static final Pattern LOCAL_LINK = Pattern.compile("]\\(([\\w./-]+)(?:#[^)]*)?\\)");

  /** Returns the written pages; the reference is generated from the code. */
  static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(HOME.resolve("docs"))) {
      return Stream.concat(Stream.of(HOME.resolve("README.md")), files)
          .map(HOME::relativize)
          .filter(file -> file.toString().endsWith(".md") && !file.toString().endsWith(".zh.md"))
          .filter(file -> !file.startsWith("docs/developers") && !file.startsWith("docs/reference"))
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void shouldShowOnlyCommandsAndOptionsThatExist(Path page) throws IOException {
    COMMAND
        .matcher(Files.readString(HOME.resolve(page)).replace("\\\n", " "))
        .results()
        .forEach(
            line ->
                assertThatCode(() -> parse(line.group(1)))
                    .as(line.group())
                    .doesNotThrowAnyException());
  }

  /** A stated SYNC_FLUSH would make the run unknown on a machine without FUSE. */
  @ParameterizedTest
  @CsvSource({"'', false", "' --flush sync', true"})
  void shouldBeginTheReadmeWithARunThatNeedsNoFaultDisks(String added, boolean demandsSync)
      throws IOException {
    String first =
        COMMAND
            .matcher(Files.readString(HOME.resolve("README.md")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);

    RunSpec run = request(first + added);

    assertThat(run.mustTest().contains(GuaranteeKind.SYNCED)).isEqualTo(demandsSync);
  }

  private static RunSpec request(String line) {
    CommandSpec command = parse(line).subcommand().commandSpec();
    return command.mixins().values().stream()
        .map(CommandSpec::userObject)
        .filter(RunOptions.class::isInstance)
        .map(options -> ((RunOptions) options).request("durability"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void shouldLinkOnlyToFilesThatACloneHas() throws IOException {
    try (Stream<Path> top = Files.list(HOME);
        Stream<Path> docs = Files.walk(HOME.resolve("docs"));
        Stream<Path> benchmarks = Files.walk(HOME.resolve("benchmarks"))) {
      for (Path page : Stream.concat(top, Stream.concat(docs, benchmarks)).toList()) {
        if (page.toString().endsWith(".md") && isInClone(page)) {
          assertThat(brokenLinks(page, Files.readString(page))).as("%s", page).isEmpty();
        }
      }
    }
  }

  @Test
  void shouldNoticeALinkToAMissingOrGeneratedPage() {
    String text = "[a](verdicts.md#top) [b](gone.md#top) [c](reference/faults.md)";

    assertThat(brokenLinks(HOME.resolve("docs/index.md"), text))
        .containsExactly("gone.md", "reference/faults.md");
  }

  private static List<String> brokenLinks(Path page, String text) {
    return LOCAL_LINK
        .matcher(text)
        .results()
        .map(link -> link.group(1))
        .filter(target -> !isInClone(page.resolveSibling(target)))
        .toList();
  }

  /** Returns whether a file exists, and was not written by {@code docs/build}. */
  private static boolean isInClone(Path file) {
    return Files.exists(file)
        && Stream.of("docs/reference", "docs/findings")
            .noneMatch(
                generated -> file.normalize().startsWith(HOME.resolve(generated).normalize()));
  }

  @Test
  void shouldNoticeAnOptionThatDoesNotExist() {
    assertThatThrownBy(() -> parse("run --no-such-option")).isInstanceOf(ParameterException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "README",
        "docs/index",
        "docs/choosing",
        "docs/findings",
        "docs/verdicts",
        "docs/tutorials/program",
        "docs/tutorials/test",
        "docs/tutorials/gate",
        "docs/tutorials/junit",
      })
  void shouldHaveTranslatedThePresentText(String page) throws IOException {
    CRC32 sum = new CRC32();
    sum.update(Files.readString(HOME.resolve(page + ".md")).getBytes(UTF_8));
    assertThat(Files.readAllLines(HOME.resolve(page + ".zh.md")).getLast())
        .as("%s.md has changed: update %s.zh.md, and then its last line", page, page)
        .isEqualTo(
            "<!-- Translation of the English page with the CRC-32 %08x. -->"
                .formatted(sum.getValue()));
  }

  private static ParseResult parse(String line) {
    List<String> args = new ArrayList<>();
    WORD.matcher(line).results().forEach(w -> args.add(w.group().replaceAll("^['\"]|['\"]$", "")));
    String[] arguments = args.toArray(String[]::new);
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    return Main.commandLine(nowhere, nowhere, arguments).parseArgs(arguments);
  }
}
