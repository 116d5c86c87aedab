package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRegistry;

/** Fails if main code outside the module {@code faults} keeps a table of the names of faults. */
class FaultNamesTest {

  /** Classes that say which faults to inject, or which of those a policy has left out. */
  private static final Set<String> SCENARIOS =
      Set.of(
          "CacheTraining",
          "FaultClass",
          "FaultDraw",
          "GuaranteePlanner",
          "Omissions",
          "RequiredFault",
          "FirstPolicy",
          "MatrixCell",
          "SuggestedFault",
          "TestCluster",
          "TestEvent",
          "Variants");

  /**
   * Words that mean something else there: a system call, a step, a file, a chart, an observation.
   */
  private static final Set<String> HOMONYMS =
      Set.of(
          "Signals kill",
          "CaseRun restart",
          "Offsets reset",
          "NodeClock clock",
          "Policy upgrade",
          "SummaryOverview latency",
          "RunTimeline latency",
          "Disturbances restart");

  /** Matches comments too, so that a quotation mark in one starts no literal. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "//[^\n]*|/\\*.*?\\*/|\"\"\".*?\"\"\"|'\\\\?.'|\"((?:[^\"\\\\]++|\\\\.)*+)\"",
          Pattern.DOTALL);

  private final Set<String> names =
      FaultRegistry.all().stream().map(Fault::name).collect(Collectors.toSet());

  @Test
  void shouldSpellNoFaultOutsideItsModuleAndTheScenarios() throws IOException {
    Path home = Path.of(System.getProperty("ordeal.home"));
    List<Path> sources = new ArrayList<>();
    for (String folder : List.of("harness", "reports", "workloads")) {
      try (Stream<Path> files = Files.walk(home.resolve(folder))) {
        files
            .filter(file -> home.relativize(file).toString().matches(".*/src/main/java/.*\\.java"))
            .forEach(sources::add);
      }
    }
    List<String> found = new ArrayList<>();
    for (Path source : sources) {
      String type = source.getFileName().toString().replace(".java", "");
      if (!SCENARIOS.contains(type)) {
        spelledIn(Files.readString(source)).forEach(fault -> found.add(type + " " + fault));
      }
    }

    assertThat(sources).hasSizeGreaterThan(400);
    assertThat(found).as("ask the fault's traits instead of its name").isSubsetOf(HOMONYMS);
  }

  @Test
  void shouldFindANameInALiteralAndNoneInACommentOrASentence() {
    assertThat(spelledIn("c == '\"' || Set.of(\"kill\", \"pause:leader\", \"power-loss@keep=1\")"))
        .containsExactly("kill", "pause", "power-loss");
    assertThat(spelledIn("/* \"kill\" */ say(\"Try kill:leader.\"); // \"pause\"")).isEmpty();
  }

  /** Returns the faults that string literals spell as a command line does. */
  private List<String> spelledIn(String source) {
    return TOKEN
        .matcher(source)
        .results()
        .filter(token -> token.group(1) != null && !token.group(1).contains(" "))
        .flatMap(token -> Stream.of(token.group(1).split("[:@,+|]")))
        .filter(names::contains)
        .toList();
  }
}
