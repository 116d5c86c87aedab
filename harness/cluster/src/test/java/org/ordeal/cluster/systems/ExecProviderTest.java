package org.ordeal.cluster.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.model.failure.UsageException;

/** A matrix and a gate take runs of one digest for runs of one build. */
class ExecProviderTest {

  @TempDir private Path directory;
  private final List<String> said = new ArrayList<>();

  @BeforeEach
  void writeAStartScriptAndTwoBuildsBehindALink() throws IOException {
    Path script = Files.writeString(directory.resolve("start"), "exec build/broker");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    for (String build : List.of("one", "two")) {
      Files.writeString(Files.createDirectory(directory.resolve(build)).resolve("broker"), build);
    }
    Files.createSymbolicLink(directory.resolve("build"), Path.of("one"));
  }

  private String digest(String command) {
    return new ExecProvider().resolve(command.replace("@", directory + "/"), said::add).digest();
  }

  @Test
  void shouldNeverTakeTwoBuildsForOneIfTheirFilesAreNotNamed() {
    String digest = digest("@start");

    assertThat(Digests.identifies(digest)).isFalse();
    assertThat(digest.substring(0, 16)).isNotEqualTo(digest("@start").substring(0, 16));
    assertThat(said.getFirst()).contains("exec:build=DIR");
  }

  @Test
  void shouldSeeAnotherBuildBehindTheSameLink() throws IOException {
    String digest = digest("build=@build @start");
    assertThat(Digests.identifies(digest)).isTrue();
    assertThat(digest("build=@build @start")).isEqualTo(digest);
    assertThat(said).isEmpty();

    Files.delete(directory.resolve("build"));
    Files.createSymbolicLink(directory.resolve("build"), Path.of("two"));
    assertThat(digest("build=@build @start")).isNotEqualTo(digest);
  }

  @Test
  void shouldCoverTheProgramItsArgumentsAndEveryNamedFile() throws IOException {
    Path jar = Files.writeString(directory.resolve("broker.jar"), "1");
    String command = "build=@one build=@broker.jar @start -cp @two/*";
    List<String> digests = new ArrayList<>(List.of(digest(command), digest(command + " --fast")));
    for (Path file : List.of(jar, directory.resolve("start"), directory.resolve("two/broker"))) {
      Files.writeString(file, "changed");
      digests.add(digest(command));
    }
    assertThat(digests).doesNotHaveDuplicates();
  }

  @Test
  void shouldRefuseAPasswordInTheCommandWithoutShowingIt() {
    for (String argument :
        List.of("-Dssl.password=hunter2", "--token hunter2", "--store=db?password=hunter2")) {
      assertThatThrownBy(() -> digest("@start " + argument))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("seems to contain a password")
          .hasMessageNotContaining("hunter2");
    }
    assertThat(digest("drop=secretKey @start --quiet -Dport=1")).isNotEmpty();
  }

  @Test
  void shouldRefuseABuildWithoutFiles() throws IOException {
    Files.createDirectory(directory.resolve("empty"));
    for (String build : List.of("@empty", "@absent", "")) {
      assertThatThrownBy(() -> digest("build=" + build + " @start"))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("There is no file of the build");
    }
    assertThatThrownBy(() -> digest("build=@one")).hasMessageContaining("needs a command");
  }
}
