package org.ordeal.cli.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.ordeal.cli.CommandRun;
import org.ordeal.cluster.simulation.worker.WorkerPool;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Results;
import org.ordeal.model.store.RunDirectory;

/**
 * Runs the lines of its input as options of {@code ordeal run}, all in this JVM, as a campaign
 * does: {@code RunSeries DIRECTORY THREADS}. For each it prints the exit code, the number of faults
 * and of lost messages, a hash of the history, its failures, their anomalies, and the line. A
 * failure is the id of a known defect, or {@code new:} and its anomaly. The cost of each simulated
 * run goes to the standard error.
 */
public final class RunSeries {
  private RunSeries() {}

  public static void main(String[] arguments) throws InterruptedException, ExecutionException {
    Path directory = Path.of(arguments[0]);
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (ExecutorService threads = Executors.newFixedThreadPool(Integer.parseInt(arguments[1]))) {
      List<String> lines = in.lines().toList();
      WorkerPool.shared().expect(lines.size());
      List<Future<String>> rows =
          lines.stream().map(line -> threads.submit(() -> row(directory, line))).toList();
      for (Future<String> row : rows) {
        System.out.println(row.get());
      }
    }
    System.exit(0);
  }

  private static String row(Path directory, String options)
      throws IOException, NoSuchAlgorithmException {
    Path store = Files.createTempDirectory(directory, "store");
    List<String> words = new ArrayList<>(List.of("run", "--verbose", "--store=" + store));
    words.addAll(List.of(options.split(" ")));
    CommandRun command = CommandRun.of(words.toArray(String[]::new));
    if (command.code() > 2) {
      System.err.println(command.output().strip());
      return "%d 0 0 - [] {} %s".formatted(command.code(), options);
    }
    command
        .output()
        .lines()
        .filter(line -> line.contains(" steps and "))
        .forEach(System.err::println);
    int faults = 0;
    long lost = 0;
    Set<String> failures = new TreeSet<>();
    Set<String> anomalies = new TreeSet<>();
    MessageDigest hash = MessageDigest.getInstance("SHA-256");
    // Rounds go on with a new cluster after one that is damaged.
    try (Stream<Path> files = Files.find(store, 3, (file, _) -> file.endsWith("results.json"))) {
      for (Path file : files.sorted().toList()) {
        RunDirectory run = RunDirectory.existing(Objects.requireNonNull(file.getParent()));
        Results results = run.readResults();
        faults += (int) results.faults().stream().filter(FaultRecord::tookEffect).count();
        lost += results.messages().lost();
        results.failures().stream().map(RunSeries::name).forEach(failures::add);
        results.failures().stream().map(RunSeries::anomaly).forEach(anomalies::add);
        hash.update(Files.readAllBytes(run.history()));
      }
    }
    return "%d %d %d %s [%s] {%s} %s"
        .formatted(
            command.code(),
            faults,
            lost,
            HexFormat.of().formatHex(hash.digest(), 0, 8),
            String.join(",", failures),
            String.join(",", anomalies),
            options);
  }

  private static String name(Results.Failure failure) {
    var known = failure.known();
    return known != null ? known.id() : "new:" + anomaly(failure);
  }

  private static String anomaly(Results.Failure failure) {
    String unnamed = failure.unrecovered().isEmpty() ? "failed-check" : "unrecovered";
    return failure.kind().map(AnomalyKind::id).orElse(unnamed);
  }
}
