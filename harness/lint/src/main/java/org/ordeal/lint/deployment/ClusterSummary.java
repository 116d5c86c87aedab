package org.ordeal.lint.deployment;

import static java.util.function.Predicate.not;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.ordeal.findings.KnownDefect;
import org.ordeal.findings.LossForecast;
import org.ordeal.history.text.Plurals;
import org.ordeal.lint.deployment.Deployment.Component;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Retention;
import org.ordeal.verdict.guarantee.FaultImpact;

/** Says what a cluster is and what it keeps. */
public final class ClusterSummary {

  private ClusterSummary() {}

  /** Returns sentences on the cluster, on what it keeps, on the remedy, and on each assumption. */
  public static String of(Deployment cluster) {
    if (cluster.mistake().isPresent()) {
      return "These files are no whole cluster. " + cluster.mistake().get();
    }
    LossForecast forecast = cluster.master().forecast();
    List<String> messages = new ArrayList<>(List.of(description(cluster)));
    messages.add(guarantee(cluster));
    defects(forecasts(cluster)).ifPresent(messages::add);
    if (cluster.features().contains(Component.PASSING_STORE)) {
      messages.add(
          "That holds only on persistent volumes: here a broker loses all its messages when its container is replaced.");
    }
    if (cluster.topology().hasFixedMaster()) {
      messages.add(
          "No slave becomes master, so a group takes no messages until its master is back; %s would elect one."
              .formatted(
                  forecast.system().release().startsWith("4.")
                      ? "DLedger"
                      : "controllers or DLedger"));
    }
    if (Retention.of(cluster.master().configuration().properties()).expiresDelays()) {
      messages.add("Even without a fault, its longest delays expire before they are delivered.");
    }
    if (cluster.master().has("slave-ahead")) {
      messages.add(
          cluster.flush() == Flush.SYNC
              ? "After the master loses power, its slaves may stay wrong."
              : "After the master loses power, its consumers miss what only a slave has, and the slaves may stay wrong.");
    }
    if (forecast.ignoresFlushMode()) {
      messages.add("flushDiskType has no effect in DLedger mode.");
    }
    messages.addAll(cluster.advice().sentences());
    messages.addAll(cluster.assumptions());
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

  /**
   * Says what the settings keep and lose. A fault that only a defect makes harmful is in neither.
   */
  private static String guarantee(Deployment cluster) {
    List<LossForecast> groups = forecasts(cluster);
    List<FaultImpact> faults = new ArrayList<>(Master.FAULTS);
    boolean alone = cluster.sizes().contains(1);
    if (alone) {
      faults.remove(FaultImpact.DISK_LOST);
    }
    if (all(groups, LossForecast::guarantees).test(FaultImpact.FAIL_OVER)) {
      faults.remove(FaultImpact.FAIL_OVER); // Only controllers can lose to it.
    }
    List<FaultImpact> kept = faults.stream().filter(all(groups, LossForecast::keeps)).toList();
    List<FaultImpact> lost =
        faults.stream().filter(not(all(groups, LossForecast::guarantees))).toList();
    List<String> clauses = new ArrayList<>();
    if (!kept.isEmpty()) {
      clauses.add("keeps acknowledged messages when " + when(kept));
    }
    if (!lost.isEmpty()) {
      clauses.add("may lose the last seconds when " + when(lost));
    }
    if (alone) {
      clauses.add("loses all messages of a broker whose disk is lost");
    }
    String text = String.join("; ", clauses);
    return text.isEmpty()
        ? "Its settings allow no loss."
        : Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
  }

  /** Names the defects by which the release loses more than the settings allow. */
  private static Optional<String> defects(List<LossForecast> groups) {
    List<String> ids =
        groups.stream()
            .flatMap(group -> group.defects(Master.FAULTS).stream())
            .map(KnownDefect::id)
            .distinct()
            .toList();
    if (ids.isEmpty()) {
      return Optional.empty();
    }
    Predicate<FaultImpact> harmless =
        all(groups, (group, fault) -> group.defects(List.of(fault)).isEmpty());
    String release = groups.getFirst().system().release();
    return Optional.of(
        "By known defects, %s can lose or hide acknowledged messages %s (%s)."
            .formatted(
                release.isEmpty() ? "the newest release" : "RocketMQ " + release,
                harmless.test(FaultImpact.NONE)
                    ? "when " + when(Master.FAULTS.stream().filter(not(harmless)).toList())
                    : "even without a fault",
                String.join(", ", ids)));
  }

  /** A cluster keeps only what each of its groups keeps, and no group need be weakest in all. */
  private static List<LossForecast> forecasts(Deployment cluster) {
    return cluster.groups().stream().map(group -> group.master().forecast()).toList();
  }

  private static Predicate<FaultImpact> all(
      List<LossForecast> groups, BiPredicate<LossForecast, FaultImpact> holds) {
    return fault -> groups.stream().allMatch(group -> holds.test(group, fault));
  }

  private static String when(List<FaultImpact> faults) {
    return Plurals.listed(faults.stream().map(ClusterSummary::when).toList(), "or", "");
  }

  private static String when(FaultImpact fault) {
    return switch (fault) {
      case KILL_ONE -> "one broker is killed";
      case POWER_ONE -> "one machine loses power";
      case POWER_MANY -> "all machines lose power at once";
      case DISK_LOST -> "one disk is lost";
      case FAIL_OVER -> "the master is cut off from the others";
      default -> throw new IllegalArgumentException("No summary covers " + fault);
    };
  }
}
