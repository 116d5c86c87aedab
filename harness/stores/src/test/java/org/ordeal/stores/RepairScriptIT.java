package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.model.store.FileTree;

/** Fails each step of a repair's script by turns, as a full disk does, and runs it again. */
class RepairScriptIT {
  private static final String FAILING =
      """
      #!/bin/sh
      echo >>"$0.calls"
      [ $(wc -l <"$0.calls") -lt "$FULL_AT" ] || exit 1
      PATH=${PATH#*:} exec "${0##*/}" "$@"
      """;

  @TempDir Path root;
  @TempDir Path export;
  @TempDir Path tools;

  @ParameterizedTest
  @ValueSource(strings = {"cp", "mkdir", "mv"})
  void shouldContinueAfterAnyFailedStep(String command) throws Exception {
    install(command, FAILING);
    install("sync", "#!/bin/sh\n");
    for (int fullAt = 1; ; fullAt++) {
      Files.deleteIfExists(tools.resolve(command + ".calls"));
      damageAndPlan();
      Map<Path, String> before = RealStores.fingerprint(root);
      if (runScript(fullAt) == 0) {
        assertThat(fullAt).as("steps").isGreaterThan(4);
        return;
      }
      if (!command.equals("mv")) {
        assertThat(RealStores.fingerprint(root)).as("unchanged").isEqualTo(before);
      }
      assertThat(runScript(Integer.MAX_VALUE)).isZero();
      assertThat(check().reports().getFirst().damages()).isEmpty();
      assertThat(FileTree.files(root)).noneMatch(file -> file.toString().contains(".ordeal"));
      assertThat(export.resolve("old/0/store/commitlog/notes")).hasContent("x");
    }
  }

  private void install(String command, String script) throws IOException {
    assertThat(Files.writeString(tools.resolve(command), script).toFile().setExecutable(true))
        .isTrue();
  }

  private StoreCheck check() throws IOException {
    return RealStores.check(List.of(StoreSource.whole("n0", root)));
  }

  /** Leaves a file to move away, a queue to replace and a queue to add. */
  private void damageAndPlan() throws IOException {
    FileTree.empty(root);
    FileTree.empty(export);
    WrittenStore store = new WrittenStore(root, false).send(30, true).checkpoint();
    store.text("commitlog/notes", "x").entry(0, 4, 12, new byte[8]);
    FileTree.delete(root.resolve("consumequeue/T/1"));
    try (StoreRepair repair = new StoreRepair(check(), StoreTrial.none(), _ -> {})) {
      repair.plan();
      repair.export(export);
    }
  }

  private int runScript(int fullAt) throws IOException, InterruptedException {
    ProcessBuilder script = new ProcessBuilder("sh", export.resolve("repair.sh").toString());
    script.environment().put("PATH", tools + ":" + System.getenv("PATH"));
    script.environment().put("FULL_AT", String.valueOf(fullAt));
    return script.start().waitFor();
  }
}
