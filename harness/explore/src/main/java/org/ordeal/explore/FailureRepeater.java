package org.ordeal.explore;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterException;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.results.ExplorationSpec;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.model.failure.OrdealException;

/**
 * Gives one build the input of a failure again: its kept image or, if it needs no crash, the load.
 * For one thread.
 */
final class FailureRepeater implements BaselineComparison.Repeater, AutoCloseable {

  private final ExplorationSpec spec;
  private final Path explored;
  private final Path scratch;

  private @Nullable KeptImages images;

  /**
   * Starts nothing yet.
   *
   * @param explored the directory of the exploration that has failed
   * @param scratch for the files of the servers
   */
  FailureRepeater(ExplorationSpec spec, Path explored, Path scratch) {
    this.spec = spec;
    this.explored = explored;
    this.scratch = scratch;
  }

  @Override
  public Optional<List<ImageAnomaly>> repeat(FailureGroup group) throws InterruptedException {
    try {
      return group.directory().isEmpty()
          ? new Exploration(spec, scratch, true, _ -> {}).loadAlone()
          : Optional.of(recover(group));
    } catch (ClosedByInterruptException asked) {
      boolean _ = Thread.interrupted(); // The clusters must still be closed.
      throw new InterruptedException("The repetition of a failure was interrupted.");
    } catch (IOException | ClusterException | OrdealException unfit) {
      return Optional.empty(); // Whole explorations compare the builds then, and name the cause.
    }
  }

  private List<ImageAnomaly> recover(FailureGroup group)
      throws IOException, ClusterException, InterruptedException {
    if (images == null) {
      images = new Exploration(spec, scratch, false, _ -> {}).open(explored);
    }
    return images.recover(explored.resolve(group.directory())).anomalies();
  }

  @Override
  public void close() throws IOException {
    if (images != null) {
      images.close();
    }
  }
}
