package org.ordeal.runner.load;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.checks.delivery.GroupsCheck;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.workloads.recorder.HistoryMerge;

/**
 * The wait for delayed messages, open transactions and consumer groups. It ends by what the clients
 * have recorded, since each store keeps such messages in another way.
 */
final class HeldMessages {

  /** More than the longest delay of a workload and the bound on lateness together. */
  private static final Duration LEAST = Duration.ofSeconds(30);

  /** Time without any arrival after which a broker has no backlog: ten of its rounds of asking. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final Duration PAUSE = Duration.ofMillis(700);

  private HeldMessages() {}

  /** Waits until no message is awaited, or none has come for long. Clients follow meanwhile. */
  static void await(List<Path> clients) throws IOException, InterruptedException {
    long start = System.nanoTime();
    long changed = start;
    long took = 0;
    for (long before = -1; before != 0; ) {
      // Reading the logs must leave processor time to the cluster.
      Thread.sleep(PAUSE.plusNanos(3 * took));
      long begun = System.nanoTime();
      long ofGroups = GroupsCheck.awaited(HistoryMerge.open(clients, Collections.emptyIterator()));
      long left =
          ofGroups + awaited(HistoryMerge.open(clients, Collections.emptyIterator())).size();
      long now = System.nanoTime();
      took = now - begun;
      changed = left == before ? changed : now;
      before = left;
      if (now - changed > PATIENCE.toNanos()
          && now - start > (ofGroups > 0 ? GroupsCheck.UNSETTLED : LEAST).toNanos()) {
        return;
      }
    }
  }

  /**
   * Returns the acknowledged messages that were neither rolled back, nor received since the last
   * time that their queue was read from its beginning.
   */
  static Set<Object> awaited(Iterator<Operation> history) {
    Set<Object> sent = new HashSet<>();
    Map<String, Set<Object>> received = new HashMap<>();
    while (history.hasNext()) {
      Operation event = history.next();
      List<?> list = event.value() instanceof List<?> values ? values : List.of();
      if (event.f().equals(LogOperations.SEND) && event.type() == OperationType.OK) {
        sent.add(list.isEmpty() ? event.value() : list.getLast());
      } else if (event.f().equals(LogOperations.POLL) && event.key() != null) {
        Set<Object> ofQueue = received.computeIfAbsent(event.key(), _ -> new HashSet<>());
        if (event.type() == OperationType.INVOKE && Long.valueOf(0).equals(event.value())) {
          ofQueue.clear(); // a fault may have taken what an earlier reader had
        }
        list.forEach(entry -> ofQueue.add(((List<?>) entry).getLast()));
      } else if (list.contains(DeliveryOperations.ROLLBACK)) {
        sent.remove(list.getFirst());
      }
    }
    received.values().forEach(sent::removeAll);
    return sent;
  }
}
