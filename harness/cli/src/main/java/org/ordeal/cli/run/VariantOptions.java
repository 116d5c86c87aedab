package org.ordeal.cli.run;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Values;
import org.ordeal.model.failure.UsageException;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options by which {@code ordeal test} compares variants of a cluster. */
final class VariantOptions {
  static final String FLUSH = "flushDiskType";

  /** More columns fit neither a terminal nor an afternoon. */
  private static final int MAX_VARIANTS = 4;

  private static final int MAX_TRIALS = 1_000;

  @Option(
      names = "--vary",
      paramLabel = "NAME=A,B",
      description =
          "Compare two to four values of a property: losses, exposure, outage and speed."
              + " --flush sync,async compares the flush modes.")
  private List<String> varied = List.of();

  @Option(
      names = "--trials",
      paramLabel = "N",
      description =
          "In a comparison: simulated trials of each event and variant. Default: as many as fit"
              + " in 90 s, at most 20.")
  private @Nullable Integer trials;

  /** Reads {@code --flush sync,async} as {@code --vary flushDiskType=sync,async}. */
  static final class FlushModes implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("JdkObsolete") // picocli's interface
    public boolean preprocess(
        Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      // The first word is on top. Those after -- belong to the user's program.
      for (int i = words.size() - 1; i >= 0 && !words.get(i).equals("--"); i--) {
        if (words.get(i).matches("--flush=.*,.*")) {
          words.set(i, words.get(i).replace("--flush=", "--vary=" + FLUSH + "="));
        } else if (words.get(i).equals("--flush") && i > 0 && words.get(i - 1).contains(",")) {
          words.set(i, "--vary");
          words.set(i - 1, FLUSH + "=" + words.get(i - 1));
        }
      }
      return false;
    }
  }

  boolean compares() {
    return !varied.isEmpty();
  }

  /** Returns the number of simulated trials; null if the user has left it open. */
  @Nullable Integer trials() {
    if (trials != null && (trials < 0 || trials > MAX_TRIALS)) {
      throw new UsageException("--trials must be 0 to %d.".formatted(MAX_TRIALS));
    }
    return trials;
  }

  /**
   * Returns the properties of each variant: every combination of the values.
   *
   * @param fixed the properties that all variants have
   * @throws UsageException if there is nothing to compare, or too much
   */
  List<Map<String, String>> variants(Map<String, String> fixed) {
    List<Map<String, String>> variants = List.of(Map.of());
    for (String option : varied) {
      String[] parts = option.split("=", 2);
      String key = KnownKeys.spelling("", parts[0].strip());
      List<String> values = values(key, parts.length < 2 ? "" : parts[1]);
      if (fixed.containsKey(key) || variants.getFirst().containsKey(key)) {
        throw new UsageException("%s is given twice: vary it, or set it.".formatted(key));
      }
      if (variants.size() * values.size() > MAX_VARIANTS) {
        throw new UsageException(
            "A comparison has at most %d variants: give fewer values.".formatted(MAX_VARIANTS));
      }
      List<Map<String, String>> more = new ArrayList<>();
      for (Map<String, String> variant : variants) {
        for (String value : values) {
          more.add(new LinkedHashMap<>(variant));
          more.getLast().put(key, value);
        }
      }
      variants = more;
    }
    return variants;
  }

  private static List<String> values(String key, String text) {
    Map<String, String> sample = Map.of(key, "value");
    if (!Secrets.hidden(sample).equals(sample)) {
      throw new UsageException("%s is a secret, and cannot be compared.".formatted(key));
    }
    List<String> values =
        Stream.of(text.split(",", -1))
            .map(String::strip)
            .filter(value -> !value.isEmpty())
            .map(value -> key.equals(FLUSH) ? Values.flush(value).property() : value)
            .distinct()
            .toList();
    if (key.isEmpty() || values.size() < 2) {
      throw new UsageException(
          "A comparison needs two different values, as in --flush sync,async or --vary flushIntervalCommitLog=100,500.");
    }
    return values;
  }

  /** Returns the heading of a variant's column. */
  static String name(Map<String, String> variant) {
    return variant.entrySet().stream()
        .map(one -> one.getKey().equals(FLUSH) ? one.getValue() : one.toString())
        .collect(joining(", "));
  }
}
