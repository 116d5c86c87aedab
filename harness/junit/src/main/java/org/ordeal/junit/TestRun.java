package org.ordeal.junit;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;

/**
 * A run that was carried out for a test.
 *
 * @param results what it found
 * @param report page with everything that was found; history and logs are beside it
 */
public record TestRun(Results results, Path report) {

  /** Last line of a run. */
  private static final Pattern REPORT = Pattern.compile("(?:report|results) (.+)");

  /**
   * Carries out {@code ordeal run}, and prints what it says.
   *
   * @param store where the directory of the run goes
   * @throws IllegalStateException where there was no run, with the reason
   */
  static TestRun carryOut(Harness harness, Supplier<Cluster> cluster, Faults faults, Path store) {
    try {
      Path made = Files.createTempFile("ordeal", ".json"); // only its owner can read its secrets
      try {
        Path file =
            faults.spec().isEmpty()
                ? Files.writeString(made, AnnotationSpec.spec(cluster.get(), faults).toString())
                : Path.of(faults.spec()).toAbsolutePath();
        List<String> args = new ArrayList<>(List.of("run", "--spec=" + file, "--store=" + store));
        args.addAll(AnnotationSpec.overrides(faults));
        return carryOut(harness.start(args, ProcessBuilder.Redirect.PIPE));
      } finally {
        Files.delete(made);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("The run was not carried out", e);
    }
  }

  private static TestRun carryOut(Process process) throws IOException {
    String last = "";
    try (BufferedReader lines = process.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        System.out.println(line);
        last = line;
      }
    }
    Matcher end = REPORT.matcher(last);
    if (!end.matches()) {
      throw new IllegalStateException(last);
    }
    Path told = Path.of(end.group(1)).toAbsolutePath();
    Results results =
        JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.USE_LONG_FOR_INTS)
            .build()
            .readValue(told.resolveSibling("results.json").toFile(), Results.class);
    return new TestRun(results, told.resolveSibling("report.html"));
  }

  /**
   * Fails the test unless the run passed: {@code unknown} is no pass.
   *
   * @throws AssertionError with the verdict, its reason and where the report is
   */
  public void assertPassed() {
    if (results.verdict() != Verdict.PASS) {
      throw new AssertionError(
          "%s: %s Report: %s".formatted(results.verdict(), results.reason(), report));
    }
  }
}
