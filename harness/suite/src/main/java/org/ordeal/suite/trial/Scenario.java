package org.ordeal.suite.trial;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.suite.Footprint;
import org.ordeal.suite.Testbed;

/**
 * Tries that differ only in build and seed: runs, walks, explorations or conformance cases.
 * Immutable.
 */
public sealed interface Scenario
    permits RunScenario, SearchScenario, WalkScenario, ImageScenario, CaseScenario {

  /** Returns a digest of all that decides the outcome, but for build and seed. */
  String id();

  /** Returns topology and flush mode. */
  String cluster();

  Repetition repetition();

  /** Returns the same scenario for each of its faults alone; empty if it has only one. */
  Map<String, Scenario> shorter();

  /** Returns the seed of a try, counted from 0. Every machine gives the same answer. */
  long seed(String buildDigest, int number);

  /** Returns the work in a line, without secrets. */
  String describe();

  /** Returns the rough time of one try on two processors; of a simulated try, on one. */
  Duration expectedTime();

  boolean needsFaultDisks();

  Footprint footprint();

  /** Makes one try below the store of an invocation, and returns the directory of its result. */
  Path execute(Testbed testbed, TryOrder order) throws IOException, InterruptedException;

  /**
   * Reads the result of a try. Its seal is not verified here.
   *
   * @throws UsageException if a file is missing or corrupt
   */
  TryResult read(TryId id, JudgedRuns runs);

  /**
   * The arguments of one try.
   *
   * @param baseline the build on which the try may repeat a failure; null for none
   * @param spoiledBefore earlier tries of the kind that the harness left incomplete
   * @param progress takes the counters of a run
   */
  record TryOrder(
      String system,
      @Nullable BuildName baseline,
      long seed,
      long spoiledBefore,
      Invocation invocation,
      Progress progress) {}

  /** Returns an odd seed that depends on the build, so that each build meets other cases. */
  static long firstSeed(String buildDigest, String id) {
    return Long.parseLong(Documents.digest(List.of(buildDigest, id)).substring(0, 7), 16) | 1;
  }

  /** Returns the name of one kind of cluster. */
  static String cluster(Topology topology, Flush flush) {
    return topology + ", " + flush.property();
  }
}
