package org.ordeal.explore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.explore.recovery.WalkJvm;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.explore.walk.WalkOutcome;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.Seal;

/**
 * {@code walk.json}: a walk on the store of one build, and its outcome. Immutable.
 *
 * @param system as {@code --system} names it
 */
public record WalkResult(String system, StoreWalk walk, WalkOutcome outcome) {
  public static final String FILE = "walk.json";

  /** The file with the output of the walk's JVM. */
  public static final String LOG = "walk.log";

  /** Makes a walk, and seals its result in an empty directory. */
  public static WalkResult make(
      String system, SystemUnderTest build, StoreWalk walk, Path directory)
      throws IOException, InterruptedException {
    Path scratch = directory.toAbsolutePath().resolve("scratch");
    ClusterSpec alone =
        IsolatedMember.cluster(new Configuration(Topology.SINGLE, Flush.ASYNC, Map.of()));
    NodeProgram broker = IsolatedMember.program(build, alone, scratch);
    var result =
        new WalkResult(system, walk, WalkJvm.run(broker, walk, scratch, directory.resolve(LOG)));
    Documents.write(directory.resolve(FILE), result);
    var _ = Seal.write(directory, result.outcome.verdict(), List.of(), List.of(FILE));
    return result;
  }

  /**
   * Reads the result in a directory.
   *
   * @throws org.ordeal.model.failure.UsageException if it is missing or corrupt
   */
  public static WalkResult read(Path directory) {
    return Documents.read(directory.resolve(FILE), WalkResult.class);
  }
}
