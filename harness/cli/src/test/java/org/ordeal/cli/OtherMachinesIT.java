package org.ordeal.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cluster.systems.ReferenceProvider;

/** The command line in a JVM that is told another operating system or account. */
class OtherMachinesIT {

  @TempDir private Path home;

  private String ordeal(String property, String command) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            property,
            "-Dordeal.home=" + ReferenceProvider.home(),
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName());
    builder.command().addAll(List.of(command.split(" ", -1)));
    builder.environment().put("HOME", home.toString());
    builder.environment().remove("XDG_CACHE_HOME");
    Process process = builder.directory(home.toFile()).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8) + "exit " + process.waitFor();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster keep", "run durability", "test --store=target/store", "explore"})
  void shouldNameACommandThatWorksOnAMac(String command) throws Exception {
    assertThat(ordeal("-Dos.name=Mac OS X", command))
        .contains("docker run")
        .doesNotContain("--runtime container")
        .endsWith("exit 75");
  }

  @Test
  void shouldTestTheCacheBelowHome() throws Exception {
    Path notAFolder = Files.createFile(home.resolve(".cache"));

    assertThat(ordeal("-Duser.home=/nonexistent", "doctor"))
        .contains(notAFolder.toString(), "XDG_CACHE_HOME");
  }
}
