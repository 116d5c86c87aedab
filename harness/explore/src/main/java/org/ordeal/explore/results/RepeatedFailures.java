package org.ordeal.explore.results;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.model.store.Documents;

/**
 * {@code repetitions.json}: the failures of an exploration, repeated on its build and on a
 * baseline. Immutable.
 *
 * @param groups by their position in {@link ExplorationResults#groups}
 */
public record RepeatedFailures(String baselineDigest, Map<Integer, Turns> groups) {

  public static final String FILE = "repetitions.json";

  /**
   * The repetitions of one failure on each build; true for one that failed.
   *
   * @param alike whether the baseline showed a resembling anomaly, and did not merely break down
   */
  public record Turns(
      List<Boolean> own,
      List<Boolean> baseline,
      @JsonSetter(nulls = Nulls.AS_EMPTY) boolean alike) {}

  /** Reads the file of an exploration; empty if it had no baseline. */
  public static Optional<RepeatedFailures> read(Path exploration) {
    return Optional.of(exploration.resolve(FILE))
        .filter(Files::exists)
        .map(file -> Documents.read(file, RepeatedFailures.class));
  }
}
