package org.ordeal.explore.recovery;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.runtime.LogTail;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.explore.check.BrokerCall;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.check.ImageCheck;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.check.Moment;
import org.ordeal.explore.check.WireBroker;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeState;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Obligations;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.store.FileTree;
import org.ordeal.stores.StoreVerdict;

/**
 * Recovers a store by starting the broker of a running cluster on it. The node's store is a
 * symbolic link, which is turned to each image. For use by one thread.
 *
 * @param directory where each image is written
 */
public record BrokerProcess(ClusterNode node, ImageCheck check, Path directory, Lineage lineage)
    implements Recoverer {

  /** Time for the start, and for each answer: ample on a busy machine, since it fails an image. */
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(15);
  private static final Pattern ERROR = Pattern.compile("(Exception|Error)\\b(?!=)|ERROR|mqbroker:");
  private static final int LOG_LINES = 2000;

  @Override
  public ImageResult recover(StoreFiles store, Moment crash)
      throws IOException, InterruptedException {
    kill();
    FileTree.delete(directory);
    store.writeTo(Files.createDirectories(directory));
    return recover(directory, crash, () -> {});
  }

  /**
   * Starts the broker on a directory, inspects it, and kills it.
   *
   * @param started runs between the start and the inspection
   */
  public ImageResult recover(Path store, Moment crash, BrokerCall started)
      throws IOException, InterruptedException {
    kill();
    Files.deleteIfExists(node.store());
    Files.createSymbolicLink(node.store(), store);
    FileTree.delete(node.directory().resolve("logs"));
    // A killed JVM leaves the native libraries that it has unpacked, 14 MB for RocksDB.
    FileTree.empty(node.directory().resolve("tmp"));
    Files.deleteIfExists(node.directory().resolve(LogTail.CONSOLE));
    try {
      node.start();
      if (!node.awaitServing(TIMEOUT)) {
        return silent("It did not open its ports within %d s.".formatted(TIMEOUT.toSeconds()));
      }
      started.run();
      ImageResult served = inspect(crash);
      kill();
      return lineage == Lineage.APACHE ? withDamage(served, node.store()) : served;
    } catch (FaultException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      kill();
    }
  }

  /**
   * Adds the damage that the recovery has left in the store.
   *
   * @throws IOException if the broker serves plain messages from a store that cannot be read
   */
  static ImageResult withDamage(ImageResult served, Path files) throws IOException {
    CheckResult store = StoreVerdict.of(List.of(List.of(files)));
    if (store.verdict() == Verdict.UNKNOWN
        && served.anomalies().stream().noneMatch(ImageAnomaly::breaksPlainMessages)) {
      throw new IOException(store.reason());
    }
    Stream<ImageAnomaly> damage =
        store.found().stream()
            .map(one -> new ImageAnomaly(one.kind(), false, one.summary(), -1, one.details()));
    return new ImageResult(
        Stream.concat(served.anomalies().stream(), damage).toList(), served.obligations());
  }

  /** Inspects the broker as it runs. */
  public ImageResult inspect(Moment crash) throws InterruptedException {
    InetSocketAddress address = node.address().orElseThrow();
    try (WireBroker broker = new WireBroker(address, TIMEOUT)) {
      ImageResult outcome = check.of(broker, crash, RETRY_TIMEOUT, true);
      return node.state() == NodeState.GONE ? silent("") : outcome;
    } catch (IOException e) {
      if (!(e instanceof SocketTimeoutException)) {
        // A process that ends closes its connections first.
        boolean _ = Polling.until(RETRY_TIMEOUT, () -> node.state() == NodeState.GONE);
      }
      return silent(String.valueOf(e.getMessage()));
    }
  }

  private ImageResult silent(String how) {
    if (node.state() != NodeState.GONE) {
      return ImageResult.failure(AnomalyKind.HANGS, how);
    }
    String _ = node.stateEvidence(); // waits for the exit code
    List<String> lines = node.lastLogLines(LOG_LINES);
    String error = lines.stream().filter(ERROR.asPredicate()).findFirst().orElse(null);
    int code = node.exitCode().orElse(-1);
    String end = "It ends with exit code " + code + (error == null ? "." : ": " + error.strip());
    AnomalyDetails details = AnomalyDetails.NONE.ended(code, error);
    ImageAnomaly ended = new ImageAnomaly(AnomalyKind.DOES_NOT_START, false, end, -1, details);
    return new ImageResult(List.of(ended), Obligations.NONE);
  }

  /** Kills the broker, if it runs. */
  public void kill() throws IOException, InterruptedException {
    try {
      node.kill();
    } catch (FaultException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
