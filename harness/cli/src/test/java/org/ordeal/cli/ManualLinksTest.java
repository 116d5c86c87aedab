package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cluster.systems.ReferenceProvider;

/**
 * The links of the manual, in a clone, in the release archive and on the site. {@code docs/build}
 * checks the generated pages too.
 */
class ManualLinksTest {

  private static final Path HOME = ReferenceProvider.home();
  private static final Pattern LINK = Pattern.compile("]\\(([^:)\\s]+)\\)");
  private static final Pattern FENCE = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

  /** Returns the Markdown files of a clone, relative to its root, except those of modules. */
  static List<Path> pages() throws IOException {
    try (Stream<Path> top = Files.list(HOME);
        Stream<Path> docs = Files.walk(HOME.resolve("docs"));
        Stream<Path> benchmarks = Files.walk(HOME.resolve("benchmarks"))) {
      return Stream.concat(top, Stream.concat(docs, benchmarks))
          .map(HOME::relativize)
          .filter(file -> file.toString().endsWith(".md") && isInClone(file))
          .toList();
    }
  }

  /** Returns a page without its code. */
  static String prose(String page) {
    return FENCE.matcher(page).replaceAll("").replaceAll("`[^`\n]*`", "");
  }

  @ParameterizedTest
  @MethodSource("pages")
  void shouldLinkToFilesAndHeadingsOfAClone(Path page) {
    assertThat(deadLinks(page, read(page), ManualLinksTest::isInClone)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void shouldLinkOnlyToFilesOfTheArchive(Path page) {
    assertThat(deadLinks(page, read(page), isInArchive()))
        .as("name such a file without a link, or add it to release.xml")
        .isEmpty();
  }

  @Test
  void shouldListEachPageOnTheSite() throws IOException {
    List<Path> listed =
        Pattern.compile("[\\w./-]+\\.md")
            .matcher(read(Path.of("mkdocs.yml")))
            .results()
            .map(entry -> Path.of("docs", entry.group()))
            .filter(page -> !isGenerated(page))
            .toList();

    assertThat(listed).allMatch(ManualLinksTest::isInClone);
    assertThat(pages())
        .filteredOn(page -> page.startsWith("docs") && !page.startsWith("docs/protocol/cases"))
        .isSubsetOf(listed);
  }

  @Test
  void shouldNoticeEachKindOfDeadLink() {
    Path page = Path.of("docs/index.md");
    String text =
        """
        [a](verdicts.md#the-report) [b](findings.md#failed-sync) [c](https://example.org/x.md)
        `[d](code.md)` [e](gone.md) [f](reference/faults.md) [g](verdicts.md#gone) [h](#gone)
        [i](../pom.xml) [j](../harness/policies/chaos.yaml)
        """;

    assertThat(deadLinks(page, text, ManualLinksTest::isInClone))
        .containsExactly("gone.md", "reference/faults.md", "verdicts.md#gone", "#gone");
    assertThat(deadLinks(page, text, isInArchive()))
        .containsExactly(
            "gone.md", "reference/faults.md", "verdicts.md#gone", "#gone", "../pom.xml");
  }

  private static List<String> deadLinks(Path page, String text, Predicate<Path> exists) {
    return LINK.matcher(prose(text))
        .results()
        .map(link -> link.group(1))
        .distinct()
        .filter(link -> !resolves(page, link, exists))
        .toList();
  }

  private static boolean resolves(Path page, String link, Predicate<Path> exists) {
    String[] fileAndAnchor = link.split("#", 2);
    Path file =
        fileAndAnchor[0].isEmpty() ? page : page.resolveSibling(fileAndAnchor[0]).normalize();
    return exists.test(file)
        && (fileAndAnchor.length == 1 || hasAnchor(read(file), fileAndAnchor[1]));
  }

  /** Accepts only anchors on which GitHub and MkDocs agree: ASCII, without repeated hyphens. */
  private static boolean hasAnchor(String page, String anchor) {
    return page.contains("<a id=\"%s\">".formatted(anchor))
        || (anchor.matches("\\w+(-\\w+)*")
            && HEADING
                .matcher(FENCE.matcher(page).replaceAll(""))
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(title -> title.replaceAll("(?U)[^\\w -]", "").replace(' ', '-'))
                .anyMatch(anchor::equals));
  }

  private static boolean isInClone(Path file) {
    return Files.exists(HOME.resolve(file)) && !isGenerated(file);
  }

  private static boolean isGenerated(Path file) {
    return file.startsWith("docs/reference") || file.startsWith("docs/findings");
  }

  /** Reads the patterns of the files that the assembly copies to their paths in a clone. */
  private static Predicate<Path> isInArchive() {
    List<String> globs =
        Pattern.compile("<include>(.*)</include>")
            .matcher(read(Path.of("harness/distribution/src/assembly/release.xml")))
            .results()
            .map(include -> include.group(1).replace("/**", "{,/**}"))
            .toList();
    return file ->
        isInClone(file)
            && globs.stream()
                .anyMatch(
                    glob -> HOME.getFileSystem().getPathMatcher("glob:" + glob).matches(file));
  }

  private static String read(Path file) {
    try {
      return Files.readString(HOME.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
