package org.ordeal.lint.deployment;

import java.util.ArrayList;
import java.util.List;
import org.ordeal.history.text.Plurals;
import org.ordeal.lint.deployment.Deployment.Component;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Retention;
import org.ordeal.model.configuration.Topology;
import org.ordeal.verdict.guarantee.FaultImpact;

/** Says what a cluster is and what it keeps. */
public final class ClusterSummary {

  private ClusterSummary() {}

  /** Returns a sentence on the cluster, one on what it keeps, and one for each assumption. */
  public static String of(Deployment cluster) {
    if (cluster.mistake().isPresent()) {
      return "These files are no whole cluster. " + cluster.mistake().get();
    }
    List<String> messages = new ArrayList<>(List.of(description(cluster), guarantee(cluster)));
    if (Retention.of(cluster.master().configuration().properties()).expiresDelays()) {
      messages.add("Even without a fault, its longest delays expire before they are delivered.");
    }
    if (cluster.master().has("slave-ahead")) {
      messages.add(
          cluster.flush() == Flush.SYNC
              ? "After the master loses power, its slaves may stay wrong."
              : "After the master loses power, its consumers miss what only a slave has, and the slaves may stay wrong.");
    }
    if (cluster.master().has("other-queues")) {
      messages.add("From 5.2.0 on, a leader that was killed may serve wrong messages.");
    }
    if (cluster.features().contains(Component.PASSING_STORE)) {
      messages.add(
          "That holds only on persistent volumes: here a broker loses all its messages when its container is replaced.");
    }
    messages.addAll(cluster.assumptions());
    if (cluster.master().ignoresFlushMode()) {
      messages.add(
          "flushDiskType has no effect in DLedger mode: with SYNC_FLUSH too, a power loss of all members loses acknowledged messages.");
    }
    return String.join(" ", messages);
  }

  private static String description(Deployment cluster) {
    int brokers = cluster.sizes().stream().mapToInt(Integer::intValue).sum();
    String weakest = cluster.alike() ? "" : cluster.master().file().group();
    return "This cluster: %s, %s, %s%s."
        .formatted(
            switch (cluster.topology()) {
              case SINGLE -> "masters without slaves";
              case DLEDGER -> "DLedger mode";
              case ASYNC_MASTER -> "masters with asynchronous slaves";
              case SYNC_MASTER -> "SYNC_MASTER with slaves";
              case CONTROLLER -> "controller mode";
            },
            brokers == 1 ? "1 broker" : brokers + " brokers",
            cluster.flush().property(),
            weakest.isEmpty() ? "" : " in the group with the weakest guarantee, " + weakest);
  }

  private static String guarantee(Deployment cluster) {
    List<String> keeps = new ArrayList<>();
    List<String> loses = new ArrayList<>();
    Master.CIRCUMSTANCES.forEach(
        (impact, when) -> (cluster.master().keeps(impact) ? keeps : loses).add(when));
    if (cluster.topology() == Topology.CONTROLLER
        && !cluster.master().keeps(FaultImpact.FAIL_OVER)) {
      loses.add("the master is cut off from the others");
    }
    String losing = Plurals.listed(loses, "or", "");
    if (keeps.isEmpty()) {
      return "May lose the last seconds when %s.".formatted(losing);
    }
    return "Keeps acknowledged messages when %s%s."
        .formatted(
            Plurals.listed(keeps, "or", ""),
            loses.isEmpty() ? "" : "; may lose the last seconds when " + losing);
  }
}
