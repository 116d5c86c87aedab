package org.ordeal.cluster.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExecProviderTest {

  @TempDir private Path directory;

  /** A gate takes runs of one digest for runs of one build. */
  @Test
  void shouldTellBuildsApartByTheFilesThatTheCommandNames() throws IOException {
    Path program = Files.writeString(directory.resolve("java"), "java");
    Path jar = Files.writeString(directory.resolve("broker.jar"), "1");
    Path library = Files.createDirectory(directory.resolve("lib"));
    Path other = Files.writeString(library.resolve("store.jar"), "1");
    List<String> command =
        List.of(program.toString(), "-cp", jar + ":" + library + "/*", "-Xmx1g", "Main");

    String first = Digests.of(ExecProvider.files(command));
    assertThat(Digests.of(ExecProvider.files(command))).isEqualTo(first);
    Files.writeString(jar, "2");
    String second = Digests.of(ExecProvider.files(command));
    assertThat(second).isNotEqualTo(first);
    Files.writeString(other, "2");
    assertThat(Digests.of(ExecProvider.files(command))).isNotEqualTo(second);
  }
}
