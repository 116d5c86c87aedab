package org.ordeal.campaigns.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.campaigns.Lines;
import org.ordeal.campaigns.matrix.MatrixDirectory.DirectoryLock;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;

class MatrixSessionTest {

  private static final MatrixCell KEEPS =
      new MatrixCell(Topology.DLEDGER, Flush.SYNC, "power-loss:all");
  private static final String SYSTEM = "rocketmq:5.1.0";

  private final Lines lines = new Lines();

  @TempDir private Path store;
  private Path directory = Path.of("");

  @BeforeEach
  void namesItsDirectory() {
    directory = store.resolve("matrix");
  }

  @Test
  void shouldHaveItsDirectoryToItself() {
    try (DirectoryLock _ = new MatrixDirectory(directory).hold()) {
      assertThatThrownBy(() -> session().run(FakeCell.jobs(MatrixSessionTest::held), plan(1), 1))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("is at work in " + directory);
      assertThat(directory.resolve("plan.json")).doesNotExist();
    }
    assertThat(session().run(FakeCell.jobs(MatrixSessionTest::held), plan(1), 1))
        .isEqualTo(ExitCode.PASS);
    assertThat(session().run(FakeCell.jobs(MatrixSessionTest::held), plan(1), 1))
        .isEqualTo(ExitCode.PASS);
  }

  @Test
  void shouldHoldItsDirectoryWhileItRuns() {
    FakeCell another =
        (cell, seed) -> {
          assertThatThrownBy(
                  () -> session().run(FakeCell.jobs(MatrixSessionTest::held), plan(2), 1))
              .isInstanceOf(UsageException.class);
          return held(cell, seed);
        };
    assertThat(session().run(FakeCell.jobs(another), plan(1), 1)).isEqualTo(ExitCode.PASS);
  }

  @Test
  void shouldSayOfAMergeWhichSystemItIsOf() {
    session().run(FakeCell.jobs(MatrixSessionTest::held), plan(1), 1);
    Path whole = store.resolve("whole");
    assertThat(session(whole).merge(List.of(directory))).isEqualTo(ExitCode.PASS);
    assertThat(whole.resolve("matrix.json")).content().contains("\"rocketmq:5.1.0\"");
  }

  @Test
  void shouldTellOfABrokenGuaranteeThoughALaterRunCannotBeCarriedOut() {
    for (Throwable ended :
        List.of(new EnvironmentException("The disk is full."), new AssertionError("a defect"))) {
      Path place = store.resolve(ended.getClass().getSimpleName());
      MatrixSession session = session(place);
      assertThat(session.run(FakeCell.jobs(endingAtTwo(Verdict.FAIL, ended)), plan(1, 2), 1))
          .isEqualTo(ExitCode.VIOLATED);
      assertThat(lines.toString()).contains(Objects.requireNonNull(ended.getMessage()));
      assertThat(place.resolve("matrix.json")).content().contains("\"BROKEN\"");
      assertThat(place.resolve("junit.xml")).content().contains("<failure");
      assertThat(place.resolve("matrix.html")).exists();
    }
  }

  @Test
  void shouldEndWithWhatEndedItWhereNoGuaranteeWasBroken() {
    EnvironmentException full = new EnvironmentException("The disk is full.");
    assertThatThrownBy(
            () -> session().run(FakeCell.jobs(endingAtTwo(Verdict.PASS, full)), plan(1, 2), 1))
        .isSameAs(full);
    assertThat(directory.resolve("matrix.json"))
        .content()
        .contains("1 of 2 planned runs have not been carried out.");
  }

  @Test
  void shouldNotLeaveWhatAnEarlierCallSaidWhileItRuns() {
    session().run(FakeCell.jobs(MatrixSessionTest::held), plan(1), 1);
    List<Path> said =
        List.of(
            directory.resolve("matrix.json"),
            directory.resolve("junit.xml"),
            directory.resolve("matrix.html"));
    assertThat(said).allSatisfy(file -> assertThat(file).exists());
    FakeCell looking =
        (cell, seed) -> {
          assertThat(said).allSatisfy(file -> assertThat(file).doesNotExist());
          return held(cell, seed);
        };
    assertThat(session().run(FakeCell.jobs(looking), plan(1, 2), 1)).isEqualTo(ExitCode.PASS);
    assertThat(said).allSatisfy(file -> assertThat(file).exists());
  }

  private static FakeCell endingAtTwo(Verdict before, Throwable ended) {
    return (cell, seed) -> {
      if (seed < 2) {
        return entry(cell, seed, before);
      }
      switch (ended) {
        case Error error -> throw error;
        case RuntimeException unchecked -> throw unchecked;
        default -> throw new IllegalArgumentException(ended);
      }
    };
  }

  private static MatrixEntry held(MatrixCell cell, long seed) {
    return entry(cell, seed, Verdict.PASS);
  }

  private static MatrixEntry entry(MatrixCell cell, long seed, Verdict verdict) {
    return new MatrixEntry(
        SYSTEM, "same", "default", cell, seed, true, verdict, "because", 100, 0, 0L, 0, null, null,
        List.of());
  }

  private static MatrixPlan plan(long... seeds) {
    List<MatrixRun> runs = LongStream.of(seeds).mapToObj(s -> new MatrixRun(KEEPS, s)).toList();
    return new MatrixPlan(SYSTEM, "same", runs, 1, 1);
  }

  private MatrixSession session() {
    return session(directory);
  }

  private MatrixSession session(Path place) {
    return new MatrixSession(lines.testbed(), new MatrixDirectory(place), false, Instant.EPOCH);
  }
}
