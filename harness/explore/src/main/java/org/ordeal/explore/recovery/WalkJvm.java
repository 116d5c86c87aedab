package org.ordeal.explore.recovery;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.explore.walk.WalkOutcome;
import org.ordeal.explore.walk.WalkOutcome.WalkImpossible;
import org.ordeal.explore.walk.Walker;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;

/**
 * A JVM for one walk on the store of Apache RocketMQ. No walk shares it: stores keep static state,
 * and threads that outlive them.
 */
public final class WalkJvm {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String OUTCOME = "outcome.json";

  /** At least 3 s; the queues in RocksDB follow the log within 100 ms. */
  private static final int MAX_LOOKS = 1_500;

  record WalkSetup(List<String> classPath, StoreWalk walk) {}

  private WalkJvm() {}

  /**
   * Makes a walk.
   *
   * @param broker the program of the build's broker
   * @param scratch a new absolute directory for the store, which is deleted afterwards
   * @param log takes the output of the JVM
   */
  public static WalkOutcome run(NodeProgram broker, StoreWalk walk, Path scratch, Path log)
      throws IOException, InterruptedException {
    var setup = new WalkSetup(broker.classPath().stream().map(Path::toString).toList(), walk);
    Process jvm =
        HelperCommand.of(WalkJvm.class, setup, broker.jvmFlags(), scratch, log)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    try {
      if (!jvm.waitFor(TIMEOUT)) {
        return new WalkImpossible("It did not end in %d minutes.".formatted(TIMEOUT.toMinutes()));
      }
      return Files.exists(scratch.resolve(OUTCOME))
          ? Documents.read(scratch.resolve(OUTCOME), WalkOutcome.class)
          : new WalkImpossible(
              "Its JVM ended with the exit code %d; see %s."
                  .formatted(jvm.exitValue(), log.getFileName()));
    } finally {
      jvm.destroyForcibly().onExit().join();
      FileTree.discard(scratch);
    }
  }

  /** Makes the walk of a {@link WalkSetup} in the directory of its file, which is the argument. */
  public static void main(String[] args) {
    Thread.ofPlatform().daemon().name("parent-watch").start(WalkJvm::endWithParent);
    try {
      Path file = Path.of(args[0]);
      WalkSetup setup = Documents.read(file, WalkSetup.class);
      var store =
          new WalkedApacheStore(
              BrokerLoader.of(setup.classPath, setup.walk.properties()),
              setup.walk.properties(),
              file.resolveSibling("store"));
      Documents.write(
          file.resolveSibling(OUTCOME),
          new Walker(store, setup.walk.demand(), MAX_LOOKS).walk(setup.walk.steps()));
      Runtime.getRuntime().halt(0);
    } catch (Exception | Error broken) {
      System.err.println(Reflection.describe(broken));
      Runtime.getRuntime().halt(1); // the threads of the store would keep the JVM
    }
  }

  /** The input ends only when the harness does. */
  private static void endWithParent() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException closed) {
      // The harness is gone as well.
    }
    Runtime.getRuntime().halt(1);
  }
}
