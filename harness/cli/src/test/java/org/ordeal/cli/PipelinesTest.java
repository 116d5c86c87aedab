package org.ordeal.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cluster.systems.ReferenceProvider;

/** Runs the shell steps of the pipelines in a checkout that is laid out as RocketMQ's is. */
@EnabledOnOs(OS.LINUX)
class PipelinesTest {

  /** Stand-ins for the programs of the steps. Like Ordeal, the first one writes to its store. */
  private static final String CHECKOUT =
      """
      mkdir -p bin release checkout/store/src
      cat >release/ordeal <<'END'
      #!/bin/sh
      [ "$1" = gate ] || exit 0
      store=store
      while [ $# -gt 0 ]; do [ "$1" != --store ] || store=$2; shift; done
      mkdir -p "$store" && touch "$store/junit.xml"
      END
      echo '#!/bin/sh' >bin/mvn
      chmod +x bin/* release/ordeal
      cp release/ordeal checkout
      mkdir -p checkout/ordeal-store/gate-baseline && touch checkout/ordeal-store/stale
      touch checkout/store/pom.xml checkout/store/src/CommitLog.java
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"Jenkinsfile", "docs/ci/Jenkinsfile"})
  void shouldWorkInAFirstBuildAndLeaveTheSourcesAlone(String name) throws Exception {
    String pipeline = read(name);
    Map<String, String> defaults = new HashMap<>();
    matches("string\\(name: '(\\w+)', defaultValue: '(.*?)'", pipeline)
        .forEach(found -> defaults.put(found.group(1), found.group(2)));
    // A first build exports what the block 'environment' names, and no parameter.
    Map<String, String> environment = new HashMap<>();
    matches("(\\w+) = \"\\$\\{params\\.(\\w+)}\"", pipeline)
        .forEach(found -> environment.put(found.group(1), defaults.get(found.group(2))));
    environment.put("SHARD", "1");
    environment.put("PATH", directory.resolve("bin") + ":/usr/bin:/bin");
    shell(CHECKOUT, directory, Map.of());
    Path checkout = directory.resolve("checkout");

    List<MatchResult> steps = matches("(?s)\\bsh ('''|')(.+?)\\1", pipeline);
    for (MatchResult step : steps) {
      shell(step.group(2), checkout, environment);
    }

    assertThat(steps).isNotEmpty();
    assertThat(defaults).as("nobody gives parameters to a first build").doesNotContainValue("");
    assertThat(checkout.resolve("ordeal-store/stale")).doesNotExist();
    assertThat(checkout.resolve("store").toFile().list()).containsOnly("pom.xml", "src");
    assertThat(checkout.resolve("store/src/CommitLog.java")).exists();
    assertThat(checkout.resolve("ordeal")).isRegularFile();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Jenkinsfile", "docs/ci/Jenkinsfile", "docs/ci/ordeal.yml", "action.yml"})
  void shouldNeitherPublishNorDefaultToTheStoreModule(String name) throws IOException {
    assertThat(read(name)).doesNotContainPattern("(?m)(['\"!]|^ +|default: )store(/|['\"]|$)");
  }

  @Test
  void shouldLeaveTheJdkAndTheSettingsOfTheRunnerAlone() throws IOException {
    String action = read("action.yml");

    assertThat(action).contains("set-default: false", "settings-path: ${{ runner.temp }}");
    assertThat(action).doesNotContain("GITHUB_ENV", "GITHUB_PATH", ".m2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/ci/ordeal.yml", "action.yml"})
  void shouldKeepTheBaselineAfterAClosedGate(String name) throws IOException {
    assertThat(read(name).split("\n +- "))
        .noneMatch(step -> step.contains("uses: actions/cache@"))
        .filteredOn(step -> step.contains("uses: actions/cache/save@"))
        .singleElement()
        .asString()
        .contains("if: always()", "gate-baseline");
  }

  private static String read(String name) throws IOException {
    return Files.readString(ReferenceProvider.home().resolve(name));
  }

  private static List<MatchResult> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().toList();
  }

  /** Runs a script, in which a variable without a value is an error. */
  private static void shell(String script, Path folder, Map<String, String> environment)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-euc", script).directory(folder.toFile());
    builder.environment().putAll(environment);
    Process shell = builder.redirectErrorStream(true).start();
    String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertThat(shell.waitFor()).as("%s%n%s", script, output).isZero();
  }
}
