package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.findings.KnownDefect;
import org.ordeal.findings.KnownDefects;
import org.ordeal.model.store.RunDirectory;

/**
 * Each finding that the simulation has shown stays reproducible. {@code -Dordeal.findings=PATTERN}
 * tries the findings with such ids instead, to learn which of them deserve {@code simulated: true}.
 */
class SimulatedFindingsIT {
  /** Any change of the harness moves the interleavings, so no single seed is kept. */
  private static final int SEEDS = 6;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path store;

  static Stream<String> findings() {
    String pattern = System.getProperty("ordeal.findings");
    return KnownDefects.all().stream()
        .filter(one -> one.analysis().run() != null)
        .filter(one -> pattern == null ? one.analysis().simulated() : one.id().matches(pattern))
        .map(KnownDefect::id);
  }

  @ParameterizedTest
  @MethodSource("findings")
  @Timeout(1_800)
  void shouldShowTheFinding(String id) {
    assertThat(IntStream.rangeClosed(1, SEEDS).anyMatch(seed -> shows(id, seed)))
        .as("%s shows with one of the seeds 1 to %d; see %s", id, SEEDS, store)
        .isTrue();
  }

  private boolean shows(String id, int seed) {
    CommandRun run =
        CommandRun.of(
            "run",
            "--spec=" + KnownDefects.SCHEME + id,
            "--runtime=simulation",
            "--seed=" + seed,
            "--store=" + store);
    assertThat(run.code()).as(run.output()).isLessThanOrEqualTo(2);
    return RunDirectory.existing(store.resolve("latest")).readResults().failures().stream()
        .flatMap(failure -> Stream.ofNullable(failure.known()))
        .anyMatch(label -> label.id().equals(id));
  }
}
