package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PruneTest {

  @TempDir Path store;

  private Path run(String folder, int day, String verdict) throws IOException {
    Path run = store.resolve("%s/202612%02dT120000.000".formatted(folder, day));
    Files.createDirectories(run.resolve("nodes/n0"));
    Files.writeString(run.resolve("run.json"), "{}");
    Files.writeString(run.resolve("results.json"), "{\"verdict\": \"%s\"}".formatted(verdict));
    return run;
  }

  private String prune(int keep) {
    CommandRun pruned = CommandRun.of("show", "--store=" + store, "--prune=" + keep);
    assertThat(pruned.code()).as(pruned.output()).isZero();
    return pruned.output();
  }

  @Test
  void shouldDeleteTheOldestPassedRunsFirstAndFailedRunsLast() throws IOException {
    Path failed = run("log", 1, "fail");
    Path unknown = run("log", 2, "unknown");
    Path old = run("pop", 3, "pass");
    Path recent = run("log", 4, "pass");

    assertThat(prune(4)).contains("nothing to delete");
    assertThat(CommandRun.of("show", "--store=" + store, "--prune=0", "--dry-run").output())
        .contains("would delete " + failed);
    assertThat(prune(3)).doesNotContain("gate");
    assertThat(old).doesNotExist();
    assertThat(recent).exists();
    assertThat(prune(1)).contains("A gate does not see");
    assertThat(unknown).doesNotExist();
    assertThat(failed).exists();
  }

  @Test
  void shouldKeepTheResultsOfAnotherTool() throws IOException {
    Path foreign = run("benchmarks", 1, "pass");
    Files.delete(foreign.resolve("run.json"));

    assertThat(prune(0)).contains("nothing to delete");
    assertThat(foreign).exists();
  }

  @Test
  void shouldKeepAnAuditHoweverItsFolderIsNamed() throws IOException {
    Path audit = run("audit", 1, "pass");

    assertThat(CommandRun.of("show", "--store=" + store + "/audit/.", "--prune=0").code()).isZero();
    assertThat(audit).exists();
  }

  @Test
  void shouldKeepWhatIsStillNeeded(@TempDir Path elsewhere) throws IOException {
    Path unfinished = run("log", 1, "pass");
    Files.delete(unfinished.resolve("results.json"));
    Path audit = run("audit", 2, "pass");
    Path renamed = Files.move(run("log", 3, "pass"), store.resolve("log/mine"));
    Path ofMatrix = run("matrix/runs/log", 4, "pass");
    Files.createDirectory(store.resolve("matrix/entries"));
    Path linked = Files.move(run("log", 5, "pass"), elsewhere.resolve("20261205T120000.000"));
    Files.createSymbolicLink(store.resolve("link"), elsewhere);

    prune(0);

    for (Path kept : new Path[] {unfinished, audit, renamed, linked}) {
      assertThat(kept.resolve("nodes/n0")).exists();
    }
    assertThat(ofMatrix.resolve("results.json")).exists();
    assertThat(ofMatrix.resolve("nodes")).doesNotExist();
  }
}
