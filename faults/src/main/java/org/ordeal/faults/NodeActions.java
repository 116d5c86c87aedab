package org.ordeal.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Actions of an injection on several nodes or links at once. */
public final class NodeActions {

  /** Time within which a node must open its ports again; recovery of a long log takes its time. */
  private static final Duration SERVING_TIMEOUT = Duration.ofSeconds(60);

  private NodeActions() {}

  /** An action on one node or link that may fail. */
  @FunctionalInterface
  public interface NodeAction<T> {
    void on(T subject) throws FaultException, InterruptedException;
  }

  /** Acts on all subjects at once; the first failure is thrown when all have ended. */
  public static <T> void onEach(Iterable<? extends T> subjects, NodeAction<T> action)
      throws FaultException, InterruptedException {
    List<Callable<T>> calls = new ArrayList<>();
    for (T subject : subjects) {
      calls.add(
          () -> {
            action.on(subject);
            return subject;
          });
    }
    try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<T> done : each.invokeAll(calls)) {
        done.get();
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof FaultException cause) {
        throw cause;
      }
      throw new FaultException("An action on a node or a link failed: " + e.getCause(), e);
    }
  }

  /**
   * Waits until every one of these nodes serves, and notes how long each took.
   *
   * @param onWhat completes the sentence "serves again on ..."
   * @throws NotRecoveredException naming those that do not
   */
  public static void awaitServing(List<? extends TargetNode> nodes, String onWhat, EvidenceLog log)
      throws NotRecoveredException, InterruptedException {
    List<String> missing = new ArrayList<>();
    long begun = System.nanoTime();
    for (TargetNode node : nodes) {
      if (node.awaitServing(SERVING_TIMEOUT)) {
        log.add(
            node.name(),
            "serves again on %s, %.1f s after it was let go"
                .formatted(onWhat, (System.nanoTime() - begun) / 1e9));
      } else {
        log.add(node.name(), "does not serve again: " + node.stateEvidence());
        missing.add(node.name());
      }
    }
    if (!missing.isEmpty()) {
      throw new NotRecoveredException(
          missing,
          "%s did not serve again on %s within %d s after the fault was over."
              .formatted(String.join(", ", missing), onWhat, SERVING_TIMEOUT.toSeconds()));
    }
  }
}
