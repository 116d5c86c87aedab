package org.ordeal.checks.metadata;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.delivery.DeliveryAnomalies;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.Obligations.State;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.MetadataKind;
import org.ordeal.history.format.HistoryReader;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messaging.MetadataOperations;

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
 * reported once. Cost: one pass, and for each listing the number of names that exist.
 */
public final class ExistenceCheck extends DescribedCheck {

  public ExistenceCheck() {
    super("existence", "Topics and consumer groups exist from their creation to their deletion.");
  }

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    long start = System.nanoTime();
    Pass pass = new Pass();
    String cut = HistoryReader.readAll(history, (event, at) -> pass.take(event)).orElse(null);
    return pass.result(name(), cut, start);
  }

  /** A creation or a deletion, acknowledged. */
  private record Change(Operation invoked, Operation acknowledged) {}

  private static final class Pass {
    private final DeliveryAnomalies anomalies = new DeliveryAnomalies();
    private final FaultTimeline faults = new FaultTimeline();
    private final Map<Integer, Operation> open = new HashMap<>();

    /** By broker group and name: the creation. */
    private final Map<String, Map<String, Change>> existing = new HashMap<>();

    /** By broker group and name: the deletion. */
    private final Map<String, Map<String, Change>> deleted = new HashMap<>();

    /** Names that somebody began to delete. */
    private final Set<String> doomed = new HashSet<>();

    /** By broker group: the acknowledged changes that no listing has followed yet. */
    private final Map<String, List<Operation>> unlisted = new TreeMap<>();

    private long created;
    private long listings;

    /** By broker group: the invocation of the last listing; what it named was right. */
    private final Map<String, Long> listedAt = new HashMap<>();

    void take(Operation operation) {
      faults.take(operation, operation.index());
      if (operation.byNemesis()) {
        return;
      }
      if (operation.type() == OperationType.INVOKE) {
        open.put(operation.process(), operation);
        if (operation.f().equals(MetadataOperations.DELETE)) {
          doomed.add(name(operation));
          existing.getOrDefault(group(operation), new HashMap<>()).remove(name(operation));
        }
        return;
      }
      Operation invoked = open.remove(operation.process());
      if (invoked == null || operation.type() != OperationType.OK) {
        return;
      }
      if (operation.f().equals(MetadataOperations.CREATE)
          || operation.f().equals(MetadataOperations.DELETE)) {
        unlisted.computeIfAbsent(group(operation), group -> new ArrayList<>()).add(operation);
      }
      switch (operation.f()) {
        case MetadataOperations.CREATE -> {
          created++;
          if (!doomed.contains(name(operation))) {
            names(existing, operation).put(name(operation), new Change(invoked, operation));
          }
        }
        case MetadataOperations.DELETE ->
            names(deleted, operation).put(name(operation), new Change(invoked, operation));
        case MetadataOperations.LIST -> listed(invoked, operation);
        default -> {}
      }
    }

    private void listed(Operation invoked, Operation listing) {
      if (!(listing.value() instanceof List<?> told)) {
        throw new IllegalArgumentException(
            "The value of the listing at index %d is no list of names.".formatted(listing.index()));
      }
      listings++;
      Set<Object> known = new HashSet<>(told);
      Map<String, Change> there = names(existing, listing);
      for (Change creation : new ArrayList<>(there.values())) {
        String name = name(creation.acknowledged);
        if (creation.acknowledged.index() < invoked.index() && !known.contains(name)) {
          there.remove(name);
          String what =
              known.contains(name + MetadataOperations.ALTERED)
                  ? "has lost the settings that it was given"
                  : "was created, and is not among them";
          add(AnomalyKind.VANISHED, what, creation, listing, told);
        }
      }
      Map<String, Change> gone = names(deleted, listing);
      for (Object listed : known) {
        String name = String.valueOf(listed).replace(MetadataOperations.ALTERED, "");
        Change deletion = gone.get(name);
        if (deletion != null && deletion.acknowledged.index() < invoked.index()) {
          gone.remove(name);
          add(AnomalyKind.RESURRECTED, "was deleted, and is among them", deletion, listing, told);
        }
      }
      List<Operation> changes = unlisted.getOrDefault(group(listing), new ArrayList<>());
      while (!changes.isEmpty() && changes.get(0).index() < invoked.index()) {
        Operation change = changes.remove(0);
        boolean undone =
            change.f().equals(MetadataOperations.CREATE) && doomed.contains(name(change));
        anomalies.end(change, undone ? Ending.of(State.EXPIRED, "deleted again") : Ending.MET);
      }
      listedAt.put(group(listing), invoked.index());
    }

    private void add(
        AnomalyKind kind, String what, Change change, Operation listing, List<?> told) {
      Operation acknowledged = change.acknowledged;
      anomalies.add(
          kind,
          listing.key(),
          "The leader of %s named %d topics and groups: %s %s."
              .formatted(listing.key(), told.size(), name(acknowledged), what),
          AnomalyDetails.of(name(acknowledged))
              .metadata(MetadataKind.of(name(acknowledged)))
              .with("seconds", (listing.time() - acknowledged.time()) / 1e9),
          acknowledged,
          listing.withValue(told.size() + " names"));
      long stored = acknowledged.index();
      long present = Math.max(stored, listedAt.getOrDefault(group(listing), stored));
      anomalies.explain(
          kind,
          faults.explain(
              kind,
              listing.key(),
              new Disappearance(change.invoked.index(), stored, present, listing.index())),
          acknowledged);
    }

    CheckResult result(String check, @Nullable String cut, long start) {
      unlisted.forEach(
          (group, changes) -> {
            String why = "no leader of %s told what exists after them".formatted(group);
            changes.forEach(change -> anomalies.end(change, Ending.untested(why)));
          });
      String doubt =
          cut != null
              ? "Nothing is wrong as far as the history goes, but it was cut short: " + cut
              : created == 0
                  ? "Nothing was created, so nothing was tested."
                  : anomalies.untested().orElse(null);
      return anomalies.result(
          check,
          doubt,
          "%d topics and groups were created; %d listings named those that existed."
              .formatted(created, listings),
          created + listings,
          start,
          Map.of("created", created, "listings", listings),
          faults);
    }

    private static Map<String, Change> names(
        Map<String, Map<String, Change>> by, Operation operation) {
      return by.computeIfAbsent(group(operation), group -> new LinkedHashMap<>());
    }

    private static String group(Operation operation) {
      return String.valueOf(operation.key());
    }

    private static String name(Operation operation) {
      return String.valueOf(operation.value());
    }
  }
}
