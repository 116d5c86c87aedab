package org.ordeal.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ordeal.launcher.Installation;

/** A run that was carried out for a test. Immutable. */
public final class TestRun {

  /** Last line of a run. */
  private static final Pattern REPORT = Pattern.compile("(?:report|results) (.+)");

  private final JsonNode results;
  private final Path report;

  private TestRun(JsonNode results, Path report) {
    this.results = results;
    this.report = report;
  }

  /**
   * Carries out {@code ordeal run}, and prints what it says.
   *
   * @param store where the directory of the run goes
   * @throws IllegalStateException where there was no run, with the reason
   */
  static TestRun carryOut(
      Installation ordeal, Supplier<Cluster> cluster, Faults faults, Path store) {
    List<String> args = new ArrayList<>(Arrays.asList("run", "--store=" + store));
    try {
      if (!faults.spec().isEmpty()) {
        args.add("--spec=" + Paths.get(faults.spec()).toAbsolutePath());
        args.addAll(AnnotationSpec.overrides(faults, ""));
        return carryOut(ordeal.command(args).start());
      }
      ClusterBuilder described = new ClusterBuilder(cluster.get());
      Path properties = described.writePropertyFile();
      Path spec = Files.createTempFile("ordeal", ".json");
      try {
        Files.write(spec, AnnotationSpec.spec(faults).toString().getBytes(UTF_8));
        args.add("--spec=" + spec);
        args.addAll(described.options(properties.toString(), Path::toString));
        args.addAll(AnnotationSpec.overrides(faults, cluster.get().runtime()));
        return carryOut(ordeal.command(args).start());
      } finally {
        Files.delete(properties);
        Files.delete(spec);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("The run was not carried out", e);
    }
  }

  private static TestRun carryOut(Process process) throws IOException {
    String last = "";
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        System.out.println(line);
        last = line;
      }
    }
    Matcher end = REPORT.matcher(last);
    if (!end.matches()) {
      throw new IllegalStateException(last);
    }
    Path told = Paths.get(end.group(1)).toAbsolutePath();
    return new TestRun(
        new ObjectMapper().readTree(told.resolveSibling("results.json").toFile()),
        told.resolveSibling("report.html"));
  }

  /** Returns {@code pass}, {@code fail} or {@code unknown}. */
  public String verdict() {
    return results.path("verdict").asText().toLowerCase(Locale.ROOT);
  }

  /** Returns the cause of the verdict, in a sentence or a few. */
  public String reason() {
    return results.path("reason").asText();
  }

  /** Returns a copy of the run's {@code results.json}. */
  public JsonNode results() {
    return results.deepCopy();
  }

  /** Returns the page with everything that was found; history and logs are beside it. */
  public Path report() {
    return report;
  }

  /**
   * Fails the test unless the run passed: {@code unknown} is no pass.
   *
   * @throws AssertionError with the verdict, its reason and where the report is
   */
  public void assertPassed() {
    if (!verdict().equals("pass")) {
      throw new AssertionError(verdict() + ": " + reason() + " Report: " + report);
    }
  }
}
