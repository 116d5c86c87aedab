package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.systems.ReferenceProvider;

/** The script {@code ordeal}, on a build without a class in it. */
class LauncherIT {

  @TempDir Path home;

  private record Ended(int code, String said) {}

  @BeforeEach
  void layOutABuild() throws IOException {
    Files.copy(ReferenceProvider.home().resolve("ordeal"), home.resolve("ordeal"));
    Files.createFile(home.resolve("pom.xml"));
    Path lib = Files.createDirectories(home.resolve("harness/cli/target/lib"));
    Files.createFile(lib.resolve("ordeal-cli-0.jar"));
  }

  private Ended ordeal(String javaOptions) throws IOException, InterruptedException {
    return ordeal(javaOptions, home.resolve("no-plugins"));
  }

  /**
   * Runs {@code ordeal help} for a user whose home is that folder, on a machine without a locale.
   */
  private Ended ordeal(String javaOptions, Path user) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("bash", home.resolve("ordeal").toString(), "help")
            .redirectErrorStream(true);
    builder.environment().put("LC_ALL", "POSIX");
    builder.environment().put("ORDEAL_BUILD", "never");
    builder.environment().put("ORDEAL_JAVA_OPTIONS", javaOptions);
    builder.environment().put("HOME", user.toString());
    builder.environment().remove("ORDEAL_PLUGINS");
    builder.environment().put("ORDEAL_JAVA_HOME", home.resolve("jdk").toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Ended(process.waitFor(), output);
  }

  @Test
  void shouldNotTellAJvmThatCannotStartAsABrokenGuarantee() throws Exception {
    Ended ended = ordeal("-XX:NoSuchOption=1");

    assertThat(ended.code()).as(ended.said()).isEqualTo(75);
    assertThat(ended.said())
        .startsWith("ordeal: the JVM does not start with ORDEAL_JAVA_OPTIONS=-XX:NoSuchOption=1");
  }

  @Test
  void shouldNotTellAnIncompleteBuildAsABrokenGuarantee() throws Exception {
    Files.delete(home.resolve("harness/cli/target/lib/ordeal-cli-0.jar"));
    Ended ended = ordeal("-Xmx64m");

    assertThat(ended.code()).as(ended.said()).isEqualTo(75);
    assertThat(ended.said()).startsWith("ordeal: there is no build");
  }

  @ParameterizedTest
  @CsvSource({"21.0.5, false", "25, true", "25.0.3, true", "26, false"})
  void shouldTakeOnlyTheReleaseThatCanSimulate(String version, boolean taken) throws Exception {
    Path bin = Files.createDirectories(home.resolve("jdk/bin"));
    Files.writeString(bin.resolveSibling("release"), "JAVA_VERSION=\"" + version + "\"\n");
    for (String program : List.of("java", "javac")) {
      Path script = Files.writeString(bin.resolve(program), "#!/bin/sh\necho the named JDK\n");
      assertThat(script.toFile().setExecutable(true)).isTrue();
    }

    assertThat(ordeal("").said().contains("the named JDK")).isEqualTo(taken);
  }

  @Test
  void shouldGoOnWhereTheJvmStarts() throws Exception {
    assertThat(ordeal("-Xmx64m").said())
        .contains("org.ordeal.cli.Main") // which is not in that build
        .doesNotContain("does not start");
  }

  /** The build has no class in it, so that what runs is the plug-in's. */
  @Test
  void shouldPutTheJarsOfPluginsOnTheClassPath() throws Exception {
    Path user = home.resolve("user");
    Path source = Files.createDirectories(home.resolve("source")).resolve("Main.java");
    Files.writeString(
        source,
        """
        package org.ordeal.cli;

        class Main {
          public static void main(String[] args) {
            System.out.println("a plug-in runs");
          }
        }
        """);
    Path classes = home.resolve("classes");
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
        .isZero();
    Path jar = Files.createDirectories(user.resolve(".ordeal/plugins")).resolve("a plug-in 插件.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("org/ordeal/cli/Main.class"));
      Files.copy(classes.resolve("org/ordeal/cli/Main.class"), out);
    }

    assertThat(ordeal("-Xmx64m", user).said()).contains("a plug-in runs");
  }
}
