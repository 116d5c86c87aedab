package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.systems.ReferenceProvider;

/** Runs {@code doctor} where a prerequisite seems to be there, and fails only when it is used. */
class PrerequisitesIT {
  private static final String NO_ENGINE = "DOCKER_HOST=unix:///nonexistent";
  private static final String NO_FUSE = "ORDEAL_FUSE=off";

  @TempDir Path workspace;
  @TempDir Path programs;

  @AfterEach
  void shouldLeaveNothingInTheWorkspace() {
    assertThat(workspace).isEmptyDirectory();
  }

  private Process start(List<String> command) throws IOException {
    return new ProcessBuilder(command)
        .directory(workspace.toFile())
        .redirectErrorStream(true)
        .start();
  }

  private boolean succeeds(String command) throws Exception {
    Process process = start(List.of("sh", "-c", command + " >/dev/null"));
    return process.waitFor() == 0;
  }

  /** Returns the line of one subject. The prefix has variables, and then programs that wrap. */
  private String doctor(String subject, String... prefix) throws Exception {
    List<String> command = new ArrayList<>(List.of("env"));
    command.addAll(List.of(prefix));
    command.addAll(
        List.of(
            Machine.java(),
            "-XX:TieredStopAtLevel=1",
            "-Dordeal.home=" + ReferenceProvider.home(),
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            "doctor"));
    String output = start(command).inputReader().readAllAsString();
    return output
        .lines()
        .filter(line -> line.matches("\\w+ +" + subject + " .*"))
        .findFirst()
        .orElse(output);
  }

  private void assumeEngine() throws Exception {
    assumeThat(succeeds("docker info")).as("no container engine answers").isTrue();
  }

  private void assumeRootAndFuse() throws Exception {
    assumeThat(succeeds("[ -w /dev/fuse ] && unshare -m fusermount3 -V"))
        .as("needs root and the package fuse3")
        .isTrue();
  }

  @Test
  void shouldTryTheSimulation() throws Exception {
    assertThat(doctor("simulation")).startsWith("ok");
    assertThat(doctor("simulation", "ORDEAL_SIMULATION_JAVA_OPTIONS=-XX:+NoSuchFlag"))
        .startsWith("missing")
        .contains("NoSuchFlag");
  }

  @Test
  void shouldQuoteASetprivThatIsTooOld() throws Exception {
    Path old = programs.resolve("setpriv");
    Files.writeString(old, "#!/bin/sh\necho \"setpriv: unrecognized option '$1'\" >&2\nexit 1\n");
    assertThat(old.toFile().setExecutable(true)).isTrue();

    assertThat(doctor("setpriv", NO_ENGINE, NO_FUSE, "PATH=" + programs + ":/usr/bin:/bin"))
        .startsWith("tight")
        .contains("unrecognized option '--pdeathsig'", "2.33");
  }

  @Test
  void shouldMountADisk() throws Exception {
    assumeRootAndFuse();

    assertThat(doctor("fault disk", NO_ENGINE)).startsWith("ok");
  }

  @Test
  void shouldQuoteTheHelperIfTheMountIsRefused() throws Exception {
    assumeRootAndFuse();

    assertThat(
            doctor(
                "fault disk",
                NO_ENGINE,
                "setpriv",
                "--bounding-set=-sys_admin",
                "--inh-caps=-sys_admin"))
        .startsWith("missing")
        .contains("fusermount3: mount failed", "SYS_ADMIN");
  }

  @Test
  void shouldStartAContainerDespiteATakenRangeAndAPrefixForImages() throws Exception {
    assumeEngine();
    String other = "ordeal-of-a-test-" + UUID.randomUUID();
    // If this fails, the range is taken already.
    boolean _ = succeeds("docker network create --internal --subnet 172.28.0.0/16 " + other);
    try {
      assertThat(
              doctor(
                  "container runtime",
                  NO_FUSE,
                  "TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX=localhost:1/mirror/"))
          .startsWith("ok");
    } finally {
      boolean _ = succeeds("docker network rm " + other);
    }
  }

  @Test
  void shouldNoticeAnEngineOfWhichItHasOnlyTheSocket() throws Exception {
    assumeEngine();
    assumeThat(succeeds("unshare -n ip link set lo up")).as("needs root and iproute2").isTrue();

    assertThat(
            doctor(
                "container runtime",
                NO_FUSE,
                "unshare",
                "-n",
                "sh",
                "-c",
                "ip link set lo up && exec \"$@\"",
                "sh"))
        .startsWith("missing")
        .contains("not its networks", "--network host");
  }

  @Test
  void shouldNoticeAnEngineThatHasOtherFiles() throws Exception {
    assumeEngine();
    assumeThat(succeeds("unshare -m true")).as("needs root").isTrue();
    String hide = "mount -t tmpfs none \"$0\" && cd \"$0\" && exec \"$@\"";

    assertThat(
            doctor(
                "container runtime",
                NO_FUSE,
                "unshare",
                "-m",
                "sh",
                "-c",
                hide,
                programs.toString()))
        .startsWith("missing")
        .contains("through a bind mount", "NoSuchFileException");
  }
}
