package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.Results;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.RunFormat;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.verdict.Judge;
import tools.jackson.databind.JsonNode;

/** Opens the directories that earlier releases have written. */
class StoredFormatsTest {
  private static final Path FORMATS = Path.of("../verdict/src/test/formats");

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "1/loss, 1, true",
    "1/application, 0, false",
    "2/loss, 1, true",
    "2/application, 0, true"
  })
  void shouldJudgeARunAsItsReleaseDid(String name, int code, boolean testedFlush)
      throws IOException {
    RunDirectory run = copy(name);
    Results stored = run.readResults();

    Results judged = Judge.of(run).judge(CheckBudget.standard());
    CommandRun check = CommandRun.of("check", run.path().toString());

    assertThat(check.code()).as(check.output()).isEqualTo(code).isEqualTo(stored.exitCode());
    assertThat(judged.messages()).isEqualTo(stored.messages());
    assertThat(judged.violations()).isSubsetOf(stored.violations());
    assertThat(judged.tested(GuaranteeKind.SYNCED))
        .isEqualTo(stored.tested(GuaranteeKind.SYNCED))
        .isEqualTo(testedFlush);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1/loss", "1/application", "2/loss", "2/application"})
  void shouldReadEveryValueOfARun(String name) throws IOException {
    RunDirectory run = new RunDirectory(FORMATS.resolve(name));

    assertWhole(run.file("run.json"), run.info());
    assertWhole(run.file("evidence.json"), run.evidence().orElseThrow());
    assertWhole(run.results(), run.readResults());
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "2"})
  void shouldReadEveryValueOfTheOtherTries(String format) throws IOException {
    Path explored = FORMATS.resolve(format).resolve("exploration");
    Path compared = FORMATS.resolve(format).resolve("conformance").resolve(ConformanceReport.FILE);

    assertWhole(explored.resolve(ExplorationResults.FILE), ExplorationResults.read(explored));
    assertWhole(compared, Documents.read(compared, ConformanceReport.class));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1/loss", "1/application", "2/loss", "2/application"})
  void shouldWriteTheReportAndLeaveTheEvidenceAlone(String name) throws IOException {
    RunDirectory run = copy(name);

    CommandRun show = CommandRun.of("show", run.path().toString(), "--rewrite");

    assertThat(show.code()).as(show.output()).isZero();
    assertThat(run.report()).content().contains(run.readResults().proven().getFirst().fault());
    Path original = FORMATS.resolve(name);
    for (Path file : FileTree.files(original)) {
      assertThat(run.path().resolve(original.relativize(file))).hasSameBinaryContentAs(file);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1/application",
        "1/application/spec.json",
        "1/application/executed.json",
        "2/application",
        "2/application/spec.json"
      })
  void shouldRepeatARunWithItsPreconditions(String name) {
    CommandRun plan =
        CommandRun.of(
            "run",
            "application",
            "--topology=single",
            "--spec",
            FORMATS.resolve(name).toString(),
            "--dry-run");

    assertThat(plan.code()).as(plan.output()).isZero();
    assertThat(plan.output()).contains("work-due");
  }

  @Test
  void shouldRefuseARunOfALaterRelease() throws IOException {
    RunDirectory run = copy("2/application");
    Files.writeString(
        run.file(RunFormat.FILE), "{\"format\": %d}".formatted(RunFormat.CURRENT + 1));
    String path = run.path().toString();

    assertThat(
            new CommandRun[] {
              CommandRun.of("check", path),
              CommandRun.of("show", path, "--rewrite"),
              CommandRun.of("run", "--spec", path, "--dry-run")
            })
        .allSatisfy(
            command -> {
              assertThat(command.output()).contains("Use the release that wrote it");
              assertThat(command.code()).isEqualTo(ExitCode.USAGE.number());
            });
  }

  @Test
  void shouldDecideAGateAndReadItsRunAsItsReleaseDid() throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(FORMATS.resolve("3/gate.zip"));
        Stream<Path> entries = Files.walk(zip.getPath(""))) {
      for (Path entry : entries.filter(Files::isRegularFile).toList()) {
        Path file = directory.resolve(entry.toString());
        Files.createDirectories(file.getParent());
        Files.copy(entry, file);
      }
    }
    String gate = "gate --policy=%1$s/ordeal-policy.yaml --store=%1$s/cand".formatted(directory);
    RunDirectory run =
        RunDirectory.existing(
            directory.resolve("cand/tries/8f3ac68d-6d6f3c1f-0/durability/20270110T035543.409"));

    CommandRun alone = CommandRun.of(gate.split(" "));
    CommandRun compared = CommandRun.of((gate + " --baseline=" + directory + "/base").split(" "));

    assertThat(alone.code()).as(alone.output()).isOne();
    assertThat(compared.code()).as(compared.output()).isZero();
    assertThat(Judge.of(run).judge(CheckBudget.standard()).messages())
        .isEqualTo(run.readResults().messages());
    assertWhole(run.file("run.json"), run.info());
    assertWhole(run.file("evidence.json"), run.evidence().orElseThrow());
    assertWhole(run.results(), run.readResults());
  }

  /** Asserts that a document would be written with each value of its file. */
  private static void assertWhole(Path file, Object document) throws IOException {
    String stored =
        Files.readString(file)
            .replace("\"stakes\"", "\"preconditions\"")
            .replace("\"pop-acknowledgement\"", "\"offset-commit\"");
    Map<String, String> lost = values(stored);

    lost.entrySet().removeAll(values(Documents.text(document)).entrySet());

    assertThat(lost).as("%s", file).isEmpty();
  }

  /** Returns the values of a JSON text by their paths. */
  private static Map<String, String> values(String json) throws IOException {
    Map<String, String> values = new TreeMap<>();
    collect("", StableJson.mapper().build().readTree(json), values);
    return values;
  }

  private static void collect(String path, JsonNode node, Map<String, String> values) {
    if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        collect(path + "/" + i, node.get(i), values);
      }
    } else if (node.isObject()) {
      node.forEachEntry((name, child) -> collect(path + "/" + name, child, values));
    } else if (!node.isNull()) {
      values.put(path, node.asString());
    }
  }

  private RunDirectory copy(String name) throws IOException {
    FileTree.copy(FORMATS.resolve(name), directory);
    return new RunDirectory(directory);
  }
}
