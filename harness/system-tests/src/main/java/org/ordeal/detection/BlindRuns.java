package org.ordeal.detection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ordeal.campaigns.Testbed;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.Documents;

/**
 * The commands that a user would try on a broker of which nothing is known, each with its defaults
 * and in a process of its own. They get the name of a mutant and nothing else of it.
 *
 * @param store where their directories go
 */
record BlindRuns(Path store, Testbed testbed) implements Benchmark.Steps {

  /**
   * Returns the command of a step from 1 on. The quickest comes first; runs go on with the next
   * faults from seed to seed. Only the workload {@code log} checks that reads are linearizable.
   */
  static List<String> command(long step) {
    if (step == 1 || step == 3) {
      return step == 1 ? List.of("conformance", "--fail-fast") : List.of("explore", "--seed", "1");
    }
    String seed = String.valueOf(step / 2);
    return step > 2 && step % 2 == 0
        ? List.of("run", "log", "--seed", seed)
        : List.of("run", "--seed", seed);
  }

  @Override
  public Trial run(Subject subject, long step, String build, Duration max)
      throws InterruptedException {
    testbed.stopIfAsked();
    List<String> command = new ArrayList<>(command(step));
    command.addFirst(ReferenceProvider.home().resolve("ordeal").toString());
    try {
      Path directory =
          Files.createTempDirectory(Files.createDirectories(store), subject.id() + "-");
      command.addAll(
          List.of("--system", "mutant:" + subject.id(), "--store", directory.toString()));
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.redirectOutput(directory.resolve("output.txt").toFile());
      builder.environment().put("ORDEAL_BUILD", "never");
      long begun = System.nanoTime();
      Verdict verdict = await(builder.start(), max, directory);
      double seconds = (System.nanoTime() - begun) / 1e9;
      Set<String> found = new TreeSet<>();
      try (Stream<Path> files = Files.find(directory, 3, (f, _) -> f.endsWith("results.json"))) {
        files.forEach(file -> found.addAll(Documents.read(file, Results.class).violations()));
      }
      if (verdict == Verdict.FAIL && found.isEmpty()) {
        found.add(command(step).getFirst());
      }
      long reached = MutantSystem.reached(directory);
      // A failure of a run that does not name the bug may be a false alarm: somebody has to look.
      boolean named =
          found.contains(command(step).getFirst())
              || subject.anomalies().stream().anyMatch(found::contains);
      DetectionOutcome outcome = DetectionOutcome.of(subject, verdict, named, reached);
      return new Trial(
          subject.id(),
          Mode.BLIND,
          step,
          build,
          outcome,
          List.copyOf(found),
          reached,
          seconds,
          directory.toString());
    } catch (IOException failed) {
      throw new EnvironmentException("%s did not run: %s.".formatted(command, failed), failed);
    }
  }

  private Verdict await(Process process, Duration max, Path directory) throws InterruptedException {
    long deadline = System.nanoTime() + max.toNanos();
    try {
      while (!process.waitFor(200, TimeUnit.MILLISECONDS)) {
        testbed.stopIfAsked();
        if (System.nanoTime() > deadline) {
          return Verdict.UNKNOWN;
        }
      }
      testbed.stopIfAsked(); // a terminal has interrupted the command too
    } finally {
      process.destroy();
      process.onExit().join();
    }
    return Stream.of(Verdict.values())
        .filter(verdict -> verdict.exitCode() == process.exitValue())
        .findAny()
        .orElseThrow(
            () ->
                new EnvironmentException(
                    "A command gave no verdict: see %s."
                        .formatted(directory.resolve("output.txt"))));
  }
}
