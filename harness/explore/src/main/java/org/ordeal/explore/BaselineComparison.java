package org.ordeal.explore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.ExplorationSpec;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.explore.results.RepeatedFailures;
import org.ordeal.explore.results.RepeatedFailures.Turns;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;

/**
 * Repeats the failures of an exploration on a baseline. One start of a broker takes seconds, and
 * nearly always gives the same outcome. A whole exploration takes minutes, and meets a rare state
 * only by luck.
 */
public final class BaselineComparison {

  /** Equal builds give 5 failures of 5 against none of 7 at most once in 3,400 times. */
  static final int OWN_TURNS = 5;

  static final int BASELINE_TURNS = 7;

  /** One build. */
  interface Repeater {
    /** Returns the anomalies on the input of a failure; empty if it could not be judged. */
    Optional<List<ImageAnomaly>> repeat(FailureGroup group) throws InterruptedException;
  }

  private BaselineComparison() {}

  /**
   * Writes {@link RepeatedFailures#FILE} into the directory of an exploration.
   *
   * @param spec of that exploration, with its secrets
   * @param baseline as on the command line
   */
  public static void write(Path explored, ExplorationSpec spec, String baseline, String digest)
      throws IOException, InterruptedException {
    Path scratch = explored.resolve("nodes/repetitions");
    Map<Integer, Turns> turns;
    try (var own = new FailureRepeater(spec, explored, scratch.resolve("own"));
        var earlier =
            new FailureRepeater(spec.on(baseline), explored, scratch.resolve("baseline"))) {
      turns = compare(ExplorationResults.read(explored).groups(), own, earlier);
    } finally {
      FileTree.discard(scratch);
    }
    Documents.write(explored.resolve(RepeatedFailures.FILE), new RepeatedFailures(digest, turns));
  }

  /** Repeats every failure: the policy may accept the first that tells the builds apart. */
  static Map<Integer, Turns> compare(List<FailureGroup> groups, Repeater own, Repeater baseline)
      throws InterruptedException {
    Map<Integer, Turns> all = new TreeMap<>();
    for (int i = 0; i < groups.size(); i++) {
      if (groups.get(i).fails()) {
        all.put(i, byTurns(groups.get(i), own, baseline));
      }
    }
    return all;
  }

  /** The baseline begins, since it has most failures too. */
  private static Turns byTurns(FailureGroup group, Repeater own, Repeater baseline)
      throws InterruptedException {
    ImageAnomaly failure = group.anomaly();
    List<Boolean> ownFailed = new ArrayList<>();
    List<Boolean> baselineFailed = new ArrayList<>();
    while (baselineFailed.size() < BASELINE_TURNS && !ownFailed.contains(false)) {
      Optional<List<ImageAnomaly>> outcome = baseline.repeat(group);
      baselineFailed.add(!passes(outcome, failure));
      if (baselineFailed.getLast()) {
        return new Turns(ownFailed, baselineFailed, shows(outcome, failure));
      }
      if (ownFailed.size() < OWN_TURNS) {
        ownFailed.add(shows(own.repeat(group), failure));
      }
    }
    return new Turns(ownFailed, baselineFailed, false);
  }

  private static boolean shows(Optional<List<ImageAnomaly>> outcome, ImageAnomaly failure) {
    return outcome.orElse(List.of()).stream().anyMatch(failure::resembles);
  }

  /** A broker that fails with plain messages, perhaps on a foreign format, is asked for no more. */
  private static boolean passes(Optional<List<ImageAnomaly>> outcome, ImageAnomaly failure) {
    return outcome.isPresent()
        && outcome.get().stream()
            .noneMatch(one -> one.resembles(failure) || one.breaksPlainMessages());
  }
}
