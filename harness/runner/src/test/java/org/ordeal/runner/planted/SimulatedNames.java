package org.ordeal.runner.planted;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.MetadataOperations;
import org.ordeal.runner.planted.SimulatedCluster.Answer;
import org.ordeal.runner.planted.SimulatedCluster.Client;

/** Topics and consumer groups of a simulated cluster, and the clients that create them. */
final class SimulatedNames {

  private static final int KEPT = 4;

  private final SimulatedCluster cluster;
  private final TreeSet<String> existing = new TreeSet<>();

  /** Names whose creation was acknowledged and that nobody deletes yet. */
  private final Deque<String> kept = new ArrayDeque<>();

  SimulatedNames(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Creates, deletes or lists. */
  void step(Client client, Runnable then) {
    if (cluster.random.nextInt(4) == 0) {
      list(client, then);
    } else if (kept.size() >= KEPT) {
      String name = kept.remove();
      cluster.write(
          client,
          MetadataOperations.DELETE,
          SimulatedCluster.GROUP,
          name,
          () -> {
            existing.remove(name);
            return Answer.ok(name);
          },
          _ -> then.run());
    } else {
      String kind = cluster.random.nextBoolean() ? "topic/" : "group/";
      String name = kind + client.uniqueValue().replace('.', '-');
      cluster.write(
          client,
          MetadataOperations.CREATE,
          SimulatedCluster.GROUP,
          name,
          () -> {
            existing.add(name);
            return Answer.ok(name);
          },
          answer -> {
            if (answer.type() == OperationType.OK) {
              kept.add(name);
            }
            then.run();
          });
    }
  }

  /** Asks for the topics and then for the groups: the answer is that of no single moment. */
  void list(Client client, Runnable then) {
    client.invoke(MetadataOperations.LIST, SimulatedCluster.GROUP, "n0", null);
    cluster.after(
        cluster.random.nextInt(4),
        () -> {
          boolean answered = !cluster.down();
          List<String> names = new ArrayList<>(existing.tailSet("topic/"));
          cluster.after(
              cluster.random.nextInt(4),
              () -> {
                names.addAll(existing.headSet("topic/"));
                if (answered && !cluster.down()) {
                  client.end(OperationType.OK, names, null);
                } else {
                  client.end(OperationType.FAIL, null, "no answer");
                }
                then.run();
              });
        });
  }
}
