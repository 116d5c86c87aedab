package org.ordeal.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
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
import java.util.regex.MatchResult;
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
import org.ordeal.suite.policy.Policy;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The pages for users: their commands and their translations. */
class DocumentationTest {

  private static final Path HOME = ReferenceProvider.home();

  /** Leaves out 'dev detect', which only a checkout has. */
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^(?:\\./)?ordeal (?!dev detect)([a-z][^#|>\\n]*)");

  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|\\S+");
  private static final Pattern COMMIT =
      Pattern.compile("(?<![\\w/#-])(?<!CRC-32 )(?=\\w*\\d)(?=\\w*[a-f])[0-9a-f]{7,10}\\b");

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
    assertThat(first).as("the first run is of real processes").doesNotContain("--runtime");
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

  @ParameterizedTest
  @MethodSource("org.ordeal.cli.ManualLinksTest#pages")
  void shouldNameNoCommit(Path page) throws IOException {
    assertThat(commits(Files.readString(HOME.resolve(page)))).isEmpty();
  }

  @Test
  void shouldTellACommitFromWordsNumbersAndCode() {
    assertThat(commits("At 5bcf04a, defaced 1234567 times: `0a1b2c3d`, CRC-32 2128ddff."))
        .containsExactly("5bcf04a");
  }

  private static List<String> commits(String page) {
    return COMMIT.matcher(ManualLinksTest.prose(page)).results().map(MatchResult::group).toList();
  }

  /** A later block of a page adds keys to the policy of the first block. */
  @ParameterizedTest
  @ValueSource(
      strings = {"docs/tutorials/gate.md", "docs/how-to/policy.md", "docs/how-to/maven.md"})
  void shouldShowAValidPolicy(String page) throws IOException {
    String policy =
        Pattern.compile("(?s)```yaml\n(.*?)```")
            .matcher(Files.readString(HOME.resolve(page)))
            .results()
            .map(block -> block.group(1))
            .collect(joining());

    assertThat(Policy.parse(page, policy).warnings()).isEmpty();
    assertThat(policy).contains("guarantees:");
  }

  @Test
  void shouldNoticeAnOptionThatDoesNotExist() {
    assertThatThrownBy(() -> parse("run --no-such-option")).isInstanceOf(ParameterException.class);
  }

  static Stream<String> translated() throws IOException {
    return ManualLinksTest.pages().stream()
        .map(Path::toString)
        .filter(page -> page.endsWith(".zh.md"))
        .map(page -> page.replace(".zh.md", ""));
  }

  @ParameterizedTest
  @MethodSource("translated")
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
