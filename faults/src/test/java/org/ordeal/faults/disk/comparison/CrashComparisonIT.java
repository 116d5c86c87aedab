package org.ordeal.faults.disk.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.faults.disk.FuseSupport;

/**
 * Cuts the power of the fault disk and of a real file system after the same system calls: what is
 * left must be the same, but for the {@linkplain KnownDifference known differences}.
 *
 * <p>{@code -Dordeal.comparison.sequences=500} adds so many random sequences, {@code
 * -Dordeal.comparison.seed=N} begins with another one, whose number a failure names.
 */
@Timeout(value = 3_600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CrashComparisonIT {
  private static final int SEQUENCES = Integer.getInteger("ordeal.comparison.sequences", 20);
  private static final long SEED = Long.getLong("ordeal.comparison.seed", 1);

  /** The kernel may write something on its own; it does not do so in each of several trials. */
  private static final int TRIALS = 3;

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource
  void shouldLeaveWhatARealFileSystemLeaves(RealFileSystem kind) throws IOException {
    List<CrashCase> cases = new ArrayList<>(WrittenCases.all());
    LongStream.range(SEED, SEED + SEQUENCES).mapToObj(RandomCases::of).forEach(cases::add);
    Path uncut = Files.createDirectory(directory.resolve("uncut"));
    List<String> unexplained = new ArrayList<>();
    try (LoopDisk real = mountOrSkip(kind);
        FaultDisk fault = new FaultDisk(directory, kind.resembling())) {
      for (CrashCase run : cases) {
        unexplained.addAll(compare(kind, run, real, fault, uncut));
      }
    }
    assertThat(unexplained).isEmpty();
  }

  private static LoopDisk mountOrSkip(RealFileSystem kind) {
    FuseSupport support = FuseSupport.probe();
    assumeTrue(support.available(), () -> "Needs FUSE: " + support.reason());
    assumeTrue("root".equals(System.getProperty("user.name")), "Needs root, to mount loop devices");
    try {
      return LoopDisk.mount(kind);
    } catch (IOException e) {
      return abort("Needs loop devices and mkfs." + kind.type() + ": " + e.getMessage());
    }
  }

  /** Returns what differs without a known reason, in each of several trials. */
  private static List<String> compare(
      RealFileSystem kind, CrashCase run, LoopDisk real, FaultDisk fault, Path uncut)
      throws IOException {
    List<String> unexplained = List.of();
    for (int trial = 0; trial < TRIALS; trial++) {
      Trial onReal = Trial.run(run, real);
      Trial onFault = Trial.run(run, fault);
      unexplained = new ArrayList<>();
      if (!onReal.errors().equals(onFault.errors())) {
        unexplained.add(
            "%s %s: errors %s, on the fault disk %s"
                .formatted(run, run.steps(), onReal.errors(), onFault.errors()));
      }
      List<String> names = onReal.left().differences(onFault.left());
      TreeState made = names.isEmpty() ? onReal.left() : Trial.uncut(run, uncut);
      for (String name : names) {
        Difference difference = Difference.of(name, onReal.left(), onFault.left(), made);
        if (KnownDifference.of(kind, run, difference).isEmpty()) {
          unexplained.add("%s %s: %s".formatted(run, run.steps(), difference));
        }
      }
      if (unexplained.isEmpty()) {
        break;
      }
    }
    return unexplained;
  }
}
