package org.ordeal.checks.metadata;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static org.ordeal.history.Obligations.ObligationState.EXPIRED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.MetadataKind;
import org.ordeal.history.messaging.MetadataOperations;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.ListNamesOp;
import org.ordeal.history.typed.Op.NameChangeOp;

/**
 * {@code existence}: topics and consumer groups are there from the answer to their creation to
 * their deletion, across every change of leaders.
 *
 * <ul>
 *   <li>{@code vanished}: a leader that was asked after a creation had been acknowledged does not
 *       know the name with its settings, and nobody had begun to delete it;
 *   <li>{@code resurrected}: a leader that was asked after a deletion had been acknowledged knows
 *       the name.
 * </ul>
 *
 * <p>Nothing is concluded from a creation or a deletion whose outcome nobody knows. Each name is
 * reported once. Cost: for each listing, the number of names in its broker group.
 */
public final class ExistenceCheck extends DescribedCheck {

  private static final String STILL_LISTED = "was deleted, and is among them";

  public ExistenceCheck() {
    super("existence", "Topics and consumer groups exist from their creation to their deletion.");
  }

  @Override
  protected CheckResult judge(History history, CheckBudget budget) {
    AnomalyCollector anomalies = new AnomalyCollector(history);
    Map<String, Integer> deletedAt = new HashMap<>();
    history
        .all(NameChangeOp.class)
        .filter(change -> !change.creates())
        .forEach(deletion -> deletedAt.merge(deletion.name(), deletion.invokedAt(), Math::min));

    // By broker group: the changes that must still show, and the invocation of the last listing.
    Map<String, List<NameChangeOp>> pending =
        history.ok(NameChangeOp.class).collect(groupingBy(Op::key, toCollection(ArrayList::new)));
    Map<String, Integer> listedAt = new HashMap<>();
    // By group and name: deletions that a listing has confirmed. Only that name can refute them.
    Map<List<String>, NameChangeOp> confirmed = new HashMap<>();
    for (ListNamesOp listing : history.ok(ListNamesOp.class).toList()) {
      Set<String> known = new HashSet<>(listing.names());
      int before = listedAt.getOrDefault(listing.key(), -1);
      for (String name : listing.names()) {
        List<String> key = List.of(listing.key(), name.replace(MetadataOperations.ALTERED, ""));
        NameChangeOp deletion = confirmed.get(key);
        if (deletion != null && deletion.completedAt() < listing.invokedAt()) {
          confirmed.remove(key);
          report(anomalies, history, deletion, listing, before, STILL_LISTED);
        }
      }
      Iterator<NameChangeOp> changes = pending.getOrDefault(listing.key(), List.of()).iterator();
      while (changes.hasNext()) {
        NameChangeOp change = changes.next();
        if (change.completedAt() > listing.invokedAt()) {
          break;
        }
        boolean undone =
            change.creates()
                && deletedAt.getOrDefault(change.name(), Integer.MAX_VALUE) < listing.completedAt();
        String wrong = undone ? null : contradiction(change, known);
        if (wrong != null) {
          report(anomalies, history, change, listing, before, wrong);
        } else if (change.completedAt() > before) {
          anomalies.end(
              change.completion(),
              undone ? ObligationStatus.of(EXPIRED, "deleted again") : ObligationStatus.SATISFIED);
        }
        if (undone || wrong != null) {
          changes.remove();
        } else if (!change.creates()) {
          changes.remove();
          confirmed.putIfAbsent(List.of(change.key(), change.name()), change);
        }
      }
      listedAt.merge(listing.key(), listing.invokedAt(), Math::max);
    }
    return result(history, anomalies, listedAt);
  }

  private CheckResult result(
      History history, AnomalyCollector anomalies, Map<String, Integer> listedAt) {
    for (NameChangeOp change : history.ok(NameChangeOp.class).toList()) {
      if (change.completedAt() > listedAt.getOrDefault(change.key(), -1)) {
        String why = "no leader of %s told what exists after them".formatted(change.key());
        anomalies.end(change.completion(), ObligationStatus.untested(why));
      }
    }

    long created = history.ok(NameChangeOp.class).filter(NameChangeOp::creates).count();
    long listings = history.ok(ListNamesOp.class).count();
    String untested =
        created == 0
            ? "Nothing was created, so nothing was tested."
            : anomalies.untested().orElse(null);
    return anomalies.result(
        name(),
        truncation(history).orElse(untested),
        "%d topics and groups were created; %d listings named those that existed."
            .formatted(created, listings),
        created + listings,
        Map.of("created", created, "listings", listings));
  }

  /** Describes how the names of a later listing contradict a change; null if they do not. */
  private static @Nullable String contradiction(NameChangeOp change, Set<String> known) {
    boolean listed = known.contains(change.name());
    boolean altered = known.contains(change.name() + MetadataOperations.ALTERED);
    if (!change.creates()) {
      return listed || altered ? STILL_LISTED : null;
    }
    String missing = "was created, and is not among them";
    return listed ? null : altered ? "has lost the settings that it was given" : missing;
  }

  /** Reports a change that still showed in the listing invoked at {@code listedAt}, if any. */
  private static void report(
      AnomalyCollector anomalies,
      History history,
      NameChangeOp change,
      ListNamesOp listing,
      int listedAt,
      String what) {
    AnomalyKind kind = change.creates() ? AnomalyKind.VANISHED : AnomalyKind.RESURRECTED;
    int names = listing.names().size();
    int stored = change.completedAt();
    int intact = Math.max(stored, listedAt);
    anomalies.add(
        kind,
        listing.key(),
        "The leader of %s named %d topics and groups: %s %s."
            .formatted(listing.key(), names, change.name(), what),
        AnomalyDetails.of(change.name())
            .metadata(MetadataKind.of(change.name()))
            .with("intactNanos", history.line(intact).time())
            .with("seconds", (listing.endNanos() - change.endNanos()) / 1e9),
        change.completion(),
        listing.completion().withValue(names + " names"));
    var gone = new Disappearance(change.invokedAt(), stored, intact, listing.completedAt());
    var suspects = FaultTimeline.of(history).explain(kind, listing.key(), gone);
    anomalies.explain(kind, suspects, change.completion());
  }
}
