package org.ordeal.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.model.run.RunInfo.Origin;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import tools.jackson.databind.node.ObjectNode;

class StoredBuildTest {
  private static final Path STORED = Path.of("../verdict/src/test/formats/2/loss/run.json");
  private static final String SYSTEM = "dist:target/rocketmq";

  @TempDir private Path root;

  private String build(String module) throws IOException {
    Path build = root.toRealPath().resolve(module).resolve("target/rocketmq");
    Files.createFile(Files.createDirectories(build.resolve("lib")).resolve("namesrv-broker.jar"));
    return "dist:" + build;
  }

  /** Stores a run that names the folder of its command; with an empty name, a run that does not. */
  private Path run(String folder, String madeIn) throws IOException {
    Path run = Files.createDirectories(root.resolve(folder));
    ObjectNode info = Documents.read(STORED, ObjectNode.class);
    if (!madeIn.isEmpty()) {
      String directory = root.toRealPath().resolve(madeIn).toString();
      info.withObject("/machine").put(Origin.DIRECTORY, directory);
    }
    Documents.save(run.resolve("run.json"), info);
    SpecFile.write(run.resolve(SpecFile.NAME), RunSpec.of("durability").withSystem(SYSTEM));
    return run;
  }

  @Test
  void shouldPreferTheFolderInWhichTheRunWasMade() throws IOException {
    String tested = build("distribution");
    build("other");

    assertThat(StoredBuild.located(SYSTEM, run("other/store/1", "distribution"))).isEqualTo(tested);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "gone"})
  void shouldFindTheBuildAboveAnOlderOrCopiedRun(String madeIn) throws IOException {
    String tested = build("distribution");
    Path run = run("distribution/target/ordeal/tries/1", madeIn);

    assertThat(StoredBuild.located(SYSTEM, run)).isEqualTo(tested);
    CommandRun command = CommandRun.of("run", "--spec=" + run.resolve(SpecFile.NAME), "--dry-run");
    assertThat(command.code()).as(command.output()).isZero();
  }

  @Test
  void shouldNotSearchForTheBuildOfAFileThatAPersonWrote() throws IOException {
    build(".");
    RunSpec spec = RunSpec.of("durability").withSystem(SYSTEM);

    assertThat(StoredBuild.located(spec, root.resolve("mine.json"))).isEqualTo(spec);
  }
}
