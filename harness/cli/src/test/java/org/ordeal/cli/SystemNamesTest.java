package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cluster.systems.ReferenceProvider;

/** A system declares its traits; no other code decides anything by the name of a system. */
class SystemNamesTest {

  private static final String NAME =
      "\"\\(?(reference|rocketmq|dist|image|exec|mutant)([:|][^\"]*)?\"";
  private static final String TEST =
      "(equals|equalsIgnoreCase|startsWith|endsWith|matches|contains|indexOf|replace\\w*|compile)";

  /** A name in a comparison, a {@code case}, a set, or a constant that can stand in for it. */
  private static final Pattern TESTED =
      Pattern.compile(
          String.join(
              "|",
              TEST + "\\(\\s*([\\w.()]+,\\s*)?" + NAME,
              NAME + "\\s*(\\.|::)(" + TEST + "|length)",
              "case [^>;]*" + NAME,
              "Set\\.of\\([^)]*" + NAME,
              "static final String (?!DEFAULT)\\w+ =\\s*" + NAME));

  private static final Pattern EXEMPT =
      Pattern.compile(
          String.join(
              "|",
              "Provider\\.java$",
              // These read container images and shell commands, which have the same words.
              "/lint/(container|deployment)/",
              // It runs on Java 8 in the user's build, and cannot load a provider.
              "/maven/PolicyMojo\\.java$",
              // The key under which the reference broker's answers are recorded.
              "/conformance/AnswerComparison\\.java$"));

  @Test
  void shouldFindNoTestOfASystemsNameOutsideItsProvider() throws IOException {
    List<String> found = new ArrayList<>();
    List<Path> sources = mainSources();
    for (Path source : sources) {
      if (!EXEMPT.matcher(source.toString()).find()) {
        TESTED
            .matcher(Files.readString(source))
            .results()
            .forEach(match -> found.add(source.getFileName() + ": " + match.group()));
      }
    }

    assertThat(sources).hasSizeGreaterThan(500);
    assertThat(found).as("ask the system's SystemTraits instead").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "!system.startsWith(\"rocketmq:\")",
        "system.matches(\"(rocketmq|dist|image):.*\")",
        "\"reference\".equals(system)",
        "Objects.equals(info.system(), \"reference\")",
        "case \"exec\" -> true;",
        "Set.of(\"dist\", \"image\")",
        "private static final String ROCKETMQ = \"rocketmq:\";"
      })
  void shouldRecognizeATestOfAName(String code) {
    assertThat(code).containsPattern(TESTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"defaultValue = \"reference\"", "\"A system such as rocketmq:5.5.0\""})
  void shouldAllowDefaultsAndHelpTexts(String code) {
    assertThat(code).doesNotContainPattern(TESTED);
  }

  private static List<Path> mainSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> modules = Files.list(ReferenceProvider.home().resolve("harness"))) {
      for (Path main :
          modules.map(m -> m.resolve("src/main/java")).filter(Files::exists).toList()) {
        try (Stream<Path> files = Files.walk(main)) {
          files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
        }
      }
    }
    return sources;
  }
}
