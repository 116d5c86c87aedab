package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.faults.disk.daemon.StaleMounts;
import org.ordeal.faults.disk.daemon.StaleMounts.OwnMount;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.RunDirectory;

/**
 * A harness that is told to stop, or killed, in the midst of its work: nothing of it stays behind.
 */
class EndedHarnessIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** Long after these tests have ended the run; but for it the nodes stand on fault disks. */
  private static final String POWER_LOSS =
      """
      {"seed": 1, "durationMillis": 600000, "faults": [
        {"atMillis": 590000, "durationMillis": 5000, "fault": "power-loss", "target": "all",
         "nodes": [], "attributes": {}}]}
      """;

  @TempDir private Path directory;
  private @Nullable Process harness;

  private void beginARun() throws IOException {
    List<String> args =
        new ArrayList<>(
            List.of(
                "run",
                "durability",
                "--verbose",
                "--topology",
                "single",
                "--nameservers",
                "1",
                "--clients",
                "1",
                "--rate",
                "50",
                "--store",
                directory.resolve("store").toString()));
    boolean onDisks = FuseSupport.probe().available();
    if (onDisks) {
      Path schedule = Files.writeString(directory.resolve("schedule.json"), POWER_LOSS);
      args.addAll(List.of("--spec", schedule.toString()));
    } else {
      args.addAll(List.of("--faults", "none", "--time", "10m"));
    }
    begin(args, "[load]");
    assertThat(nodes()).hasSize(3);
    assertThat(mounts()).hasSize(onDisks ? 1 : 0);
  }

  /** Starts a harness and waits until it has said something, or ended. */
  private void begin(List<String> args, String sign) throws IOException {
    harness =
        new ProcessBuilder(CommandRun.inOwnJvm(args))
            .redirectErrorStream(true)
            .redirectOutput(console().toFile())
            .start();
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(said()).matches(s -> !harness().isAlive() || s.contains(sign)));
    assertThat(said()).contains(sign);
  }

  @AfterEach
  void leavesNothing() {
    if (harness != null) {
      harness.destroyForcibly();
      nodes().forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Test
  void shouldStopEverythingAndKeepWhatIsKnownWhenToldToStop() throws Exception {
    beginARun();
    harness().destroy();
    assertThat(harness().waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as(said()).isTrue();

    assertThat(harness().exitValue()).as(said()).isEqualTo(2);
    assertThat(said()).contains("exit code 2").doesNotContain("SLF4J");
    assertThat(nodes()).isEmpty();
    assertThat(mounts()).isEmpty();
    RunDirectory run = RunDirectory.existing(directory.resolve("store/latest"));
    Results results = run.readResults();
    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("interrupted before it was complete");
    assertThat(run.history()).exists();
    assertThat(run.report()).exists();
    assertThat(run.file("harness.log")).exists();
    assertThat(Files.readString(run.node("c0").resolve("console.log"))).doesNotContain("SLF4J");
  }

  @Test
  void shouldLeaveNoNodeWhenKilled() throws Exception {
    beginARun();
    harness().destroyForcibly();
    assertThat(harness().waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();

    await().atMost(TIMEOUT).until(() -> nodes().isEmpty() && mounts().isEmpty());
    RunDirectory run = RunDirectory.existing(directory.resolve("store/latest"));
    assertThat(run.info().workload()).isEqualTo("durability");
    assertThat(run.schedule()).exists();
  }

  @Test
  void shouldKeepThePlanOfAMatrixThatIsToldToStop() throws Exception {
    Path matrix = directory.resolve("matrix");
    begin(
        List.of(
            "matrix",
            "--topology",
            "single",
            "--flush",
            "sync",
            "--faults",
            "kill:all",
            "--seeds",
            "2",
            "--time",
            "10m",
            "--dir",
            matrix.toString()),
        "to go");
    await().atMost(TIMEOUT).until(() -> nodes().size() > 1 || !harness().isAlive());
    harness().destroy();
    assertThat(harness().waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as(said()).isTrue();

    assertThat(harness().exitValue()).as(said()).isEqualTo(2);
    assertThat(nodes()).isEmpty();
    assertThat(matrix.resolve("policy.yaml")).exists();
    assertThat(matrix.resolve("index.html")).content().contains("was interrupted");
    assertThat(matrix.resolve("junit.xml")).content().contains("<error");
  }

  private Process harness() {
    return Objects.requireNonNull(harness);
  }

  private Path console() {
    return directory.resolve("console");
  }

  private String said() {
    try {
      return Files.readString(console());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The fault disks of this run, as the kernel knows them. */
  private List<OwnMount> mounts() {
    return StaleMounts.list().stream()
        .filter(mount -> mount.mountPoint().startsWith(directory.toAbsolutePath()))
        .toList();
  }

  /** The nodes of this run: each has its directory among its arguments. */
  private List<ProcessHandle> nodes() {
    String store = directory.toString();
    try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
      return all.filter(one -> one.pid() != harness().pid())
          .filter(one -> one.info().commandLine().orElse("").contains(store))
          .toList();
    }
  }
}
