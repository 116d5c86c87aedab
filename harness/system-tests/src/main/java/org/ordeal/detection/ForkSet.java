package org.ordeal.detection;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * A file of forks of Apache RocketMQ; {@code docs/developers/forks.md} describes it. Immutable.
 *
 * @param release the version whose published jars the rules change, such as {@code 5.5.1}
 * @param forks at least one, with different names
 */
record ForkSet(String release, List<Fork> forks) {

  ForkSet {
    if (forks == null || forks.isEmpty() || repeatsAName(forks)) {
      throw new IllegalArgumentException("A set needs forks, each with a name of its own.");
    }
    forks = List.copyOf(forks);
  }

  /**
   * A release with one bug.
   *
   * @param summary the bug, in a sentence
   * @param rules applied in order; none for a control, for which the gate must open
   * @param caughtBy the rule of the policy to try first, with this fork alone; null for none
   * @param notScored why the change is harmless, or its code unused; null to score the fork
   */
  record Fork(
      String name,
      String summary,
      List<ForkRule> rules,
      @Nullable String caughtBy,
      @Nullable String notScored) {
    Fork {
      if (name == null || !name.matches("[a-z0-9][a-z0-9-]*") || rules == null) {
        throw new IllegalArgumentException(
            "A fork needs rules, and a name of lower-case letters, digits and hyphens.");
      }
      rules = List.copyOf(rules);
    }

    /** Returns a digest of the rules, which a new name does not change. */
    String id() {
      return Documents.digest(rules).substring(0, 12);
    }
  }

  /**
   * Reads a set.
   *
   * @throws UsageException if the file is missing, or has an unknown, repeated or wrong field
   */
  static ForkSet read(Path file) {
    return Documents.strict(file.toString(), yaml(file), ForkSet.class);
  }

  /** Joins two sets; throws {@link UsageException} if they cannot share a build. */
  ForkSet and(ForkSet other) {
    List<Fork> all = Stream.concat(forks.stream(), other.forks.stream()).toList();
    if (!release.equals(other.release) || repeatsAName(all)) {
      throw new UsageException("Sets in one build need the same release, and no name twice.");
    }
    return new ForkSet(release, all);
  }

  private static boolean repeatsAName(List<Fork> forks) {
    return forks.stream().map(Fork::name).distinct().count() < forks.size();
  }

  /**
   * Reads a YAML file, which may end in {@code .gz}; throws {@link UsageException} if it is missing
   * or malformed.
   */
  static JsonNode yaml(Path file) {
    try (InputStream in = new FileInputStream(file.toFile())) {
      return Documents.tree(
          YAMLMapper.builder()
              .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
              .build()
              .readValue(
                  file.toString().endsWith(".gz") ? new GZIPInputStream(in) : in, Object.class));
    } catch (IOException | JacksonException unreadable) {
      throw new UsageException(
          "%s cannot be read: %s".formatted(file, unreadable.getMessage()), unreadable);
    }
  }
}
