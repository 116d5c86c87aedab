package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.campaigns.matrix.MatrixDirectory;
import org.ordeal.campaigns.matrix.MatrixDirectory.DirectoryLock;

class MatrixMergeIT {

  @TempDir private Path store;

  @Test
  void shouldNotMergeIntoADirectoryWhereAnotherProcessIsAtWork() throws Exception {
    Path shard = store.resolve("shard");
    // The reference broker has no controllers, so the one cell is left out and nothing runs.
    CommandRun.of("matrix", "--topology=controller", "--faults=kill", "--dir=" + shard);
    Path whole = store.resolve("whole");
    String[] merge = {"matrix", "--merge", shard.toString(), "--dir", whole.toString()};
    try (DirectoryLock _ = new MatrixDirectory(whole).hold()) {
      assertThat(inAnotherProcess(merge)).isEqualTo(64);
      assertThat(store.resolve("console")).content().contains("is at work in " + whole);
      assertThat(whole.resolve("plan.json")).doesNotExist();
    }
    assertThat(CommandRun.of(merge).output()).contains("matrix " + whole.resolve("matrix.html"));
  }

  private int inAnotherProcess(String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(store.resolve("console").toFile())
        .start()
        .waitFor();
  }
}
