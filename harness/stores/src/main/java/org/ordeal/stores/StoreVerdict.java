package org.ordeal.stores;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.Multimap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.model.failure.UsageException;
import org.ordeal.stores.StoreReport.StoreDamage;
import org.ordeal.stores.StoreReport.StoredAt;

/** The {@link StoreCheck} of brokers that the harness has stopped, as a result for the judge. */
public final class StoreVerdict {
  private static final String NAME = "stores";
  private static final Set<DamageKind> OF_HISTORY =
      Set.of(
          DamageKind.PROGRESS_AHEAD,
          DamageKind.MISSING_TOPIC,
          DamageKind.CLOSED_QUEUE,
          DamageKind.MISSING_GROUP,
          DamageKind.LOST_PROGRESS,
          DamageKind.EXPIRED_MESSAGE);

  private StoreVerdict() {}

  /**
   * Returns one anomaly for each cause in each queue or file, and all reports as details. The first
   * anomaly of a cause also has the messages that the cause has hidden or moved, in its count and
   * its position. Offsets, topics and expiry are judged by the history: only it tells what a load
   * has committed or deleted.
   *
   * @param groups the stores of each group, each within the directory of its node
   */
  public static CheckResult of(Collection<List<Path>> groups) {
    List<StoreReport> reports = new ArrayList<>();
    try {
      for (List<Path> group : groups) {
        List<StoreSource> sources =
            group.stream()
                .map(
                    store -> StoreSource.whole(NumberedFiles.name(store.resolveSibling("")), store))
                .toList();
        reports.addAll(StoreCheck.afterRun(sources).reports());
      }
    } catch (IOException | UsageException unread) {
      return CheckResult.unknown(NAME, "A store could not be read: " + unread.getMessage());
    }
    List<Anomaly> found = new ArrayList<>();
    for (StoreReport report : reports) {
      // A known defect in one queue must not hide the same damage in another.
      Multimap<Object, StoreDamage> places = LinkedListMultimap.create();
      for (StoreDamage one : report.damages()) {
        boolean own = one.kind() == one.cause() && places.containsKey(one.cause());
        places.put(own ? one : one.cause(), one);
      }
      for (Collection<StoreDamage> place : places.asMap().values()) {
        StoreDamage one = place.iterator().next();
        if (!OF_HISTORY.contains(one.cause())) {
          String summary =
              "The store of %s is damaged. %s %s"
                  .formatted(report.store(), one.kind().meaning, one.describe());
          var details = AnomalyDetails.NONE.node(report.store()).with("damage", one.cause());
          if (!one.messages().isEmpty()) {
            var listed = place.stream().flatMap(each -> each.messages().stream());
            long position = listed.mapToLong(StoredAt::position).min().orElseThrow();
            long messages = place.stream().mapToLong(StoreDamage::count).sum();
            details = details.with("messages", messages).with("logPosition", position);
          }
          found.add(new Anomaly(AnomalyKind.DAMAGED_STORE, null, summary, List.of(), details));
        }
      }
    }
    return new CheckResult(
        NAME,
        Verdict.of(!found.isEmpty(), false),
        found.isEmpty()
            ? "The files of each broker agree, as far as they were read."
            : found.getFirst().summary(),
        reports.stream().mapToLong(StoreReport::messages).sum(),
        0,
        Map.of(AnomalyKind.DAMAGED_STORE.id(), (long) found.size()),
        found,
        Map.of(
            "report",
            reports.stream().flatMap(one -> one.lines().stream()).toList(),
            "unread",
            reports.stream().flatMap(one -> one.unread().stream()).distinct().toList()));
  }

  /** Returns the parts of a run's stores that this check did not examine. */
  public static Stream<String> unread(Results run) {
    CheckResult own = run.checks().get(NAME);
    return own != null && own.details().get("unread") instanceof List<?> parts
        ? parts.stream().map(String::valueOf)
        : Stream.empty();
  }
}
