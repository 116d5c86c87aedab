package org.ordeal.lint.deployment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits.Defect;
import org.ordeal.verdict.promise.FaultImpact;
import org.ordeal.verdict.promise.Promises;

/**
 * Says what a cluster is and what it keeps. A run holds a broker to its promise; these words leave
 * out the {@linkplain Defect known defects} of the release.
 */
public final class ClusterSummary {

  /** The faults that the sentence covers, with the words for each. */
  private static final Map<FaultImpact, String> CIRCUMSTANCES =
      Collections.unmodifiableMap(
          new TreeMap<>(
              Map.of(
                  FaultImpact.KILL_ONE, "one broker is killed",
                  FaultImpact.POWER_ONE, "one machine loses power",
                  FaultImpact.POWER_MANY, "all machines lose power at once")));

  private ClusterSummary() {}

  /** Returns a sentence on the cluster, one on what it keeps, and one for each assumption. */
  public static String of(Deployment cluster) {
    List<String> sentences = new ArrayList<>(List.of(description(cluster), promise(cluster)));
    if (has(cluster, Defect.SLAVES_STAY_WRONG)) {
      sentences.add(
          cluster.flush() == Flush.SYNC
              ? "After the master loses power, its slaves may stay wrong."
              : "After the master loses power, its consumers miss what only a slave has, and the slaves may stay wrong.");
    }
    if (has(cluster, Defect.WRONG_MESSAGES_AFTER_KILL)) {
      sentences.add("From 5.2.0 on, a leader that was killed may serve wrong messages.");
    }
    if (cluster.origin().losesStore()) {
      sentences.add(
          "That holds only on persistent volumes: here a broker loses all its messages when its container is replaced.");
    }
    sentences.addAll(cluster.assumptions());
    return String.join(" ", sentences);
  }

  /** Returns under how many of all impacts the cluster promises to keep its messages. */
  static long promised(Deployment cluster) {
    Configuration configuration = configuration(cluster);
    return Stream.of(FaultImpact.values())
        .filter(impact -> Promises.of(configuration, impact).keeps())
        .count();
  }

  private static boolean has(Deployment cluster, Defect defect) {
    return cluster.system().has(defect, cluster.topology());
  }

  private static Configuration configuration(Deployment cluster) {

    Flush effective = has(cluster, Defect.ACKNOWLEDGES_UNSYNCED) ? Flush.ASYNC : cluster.flush();
    Map<String, String> settings = new TreeMap<>(cluster.master().properties());
    // Only controllers read this key, and they read none of the others that a promise depends on.
    settings.compute(Configuration.UNCLEAN_ELECTION, (key, _) -> cluster.controllers().get(key));
    return new Configuration(cluster.topology(), effective, settings);
  }

  /** Returns the impacts of the sentence that cost no acknowledged message. */
  static Set<FaultImpact> kept(Deployment cluster) {

    Configuration configuration = configuration(cluster);
    return Set.copyOf(
        CIRCUMSTANCES.keySet().stream()
            .filter(impact -> Promises.of(configuration, impact).keeps())
            .filter(
                impact ->
                    !has(cluster, Defect.ELECTS_UNSYNCED_SLAVE) || impact != FaultImpact.POWER_MANY)
            .toList());
  }

  private static String description(Deployment cluster) {
    String weakest = cluster.origin().weakest();
    return "This cluster: %s, %s, %s%s."
        .formatted(
            switch (cluster.topology()) {
              case SINGLE -> "masters without slaves";
              case DLEDGER -> "DLedger mode";
              case ASYNC_MASTER -> "masters with asynchronous slaves";
              case SYNC_MASTER -> "SYNC_MASTER with slaves";
              case CONTROLLER -> "controller mode";
            },
            cluster.brokers() == 1 ? "1 broker" : cluster.brokers() + " brokers",
            cluster.flush().property(),
            weakest.isEmpty() ? "" : " in the group that promises least, " + weakest);
  }

  private static String promise(Deployment cluster) {
    List<String> keeps = new ArrayList<>();
    List<String> loses = new ArrayList<>();
    Set<FaultImpact> kept = kept(cluster);
    CIRCUMSTANCES.forEach((impact, when) -> (kept.contains(impact) ? keeps : loses).add(when));
    if (has(cluster, Defect.ISOLATED_MASTER_ACKNOWLEDGES)) {
      loses.add("the master is cut off from the others");
    }
    if (keeps.isEmpty()) {
      return "May lose the last seconds when %s.".formatted(or(loses));
    }
    return "Keeps acknowledged messages when %s%s."
        .formatted(
            or(keeps), loses.isEmpty() ? "" : "; may lose the last seconds when " + or(loses));
  }

  private static String or(List<String> words) {
    return words.size() == 1
        ? words.getFirst()
        : String.join(", ", words.subList(0, words.size() - 1)) + " or " + words.getLast();
  }
}
