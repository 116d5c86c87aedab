package org.ordeal.stores;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.configuration.Retention;
import org.ordeal.stores.ConfigFile.ConfigState;
import org.ordeal.stores.StoreMetadata.StoredProgress;
import org.ordeal.stores.TrialOutcome.Started;

/**
 * Works out what each group, each delay level and the timers will get from one store.
 *
 * @param replicas all stores of the group, this store included
 * @param slave whether the store copies its progress from a fixed master that was given too
 */
record ConsumerCheck(StoreScan store, List<StoreScan> replicas, boolean slave) {
  /** A broker saves its progress at least once in this time. */
  private static final long SAVE_MILLIS = 20_000;

  private static final int MAX_NAMED = 5;
  private static final String RETRY = "%RETRY%";
  private static final String OWN_GROUPS =
      "CID_(RMQ_SYS|ONS).*|(TOOLS|FILTERSRV)_CONSUMER|SELF_TEST_C_GROUP";

  void run() {
    if (store.deliveries != null) {
      boolean lags = replicas.stream().anyMatch(other -> other.end > store.end);
      // A slave copies the wheel's progress before the deliveries in the log.
      store.deliveries.finish(
          due -> lags && due > store.newestMillis - SAVE_MILLIS && due < store.timersReadMillis);
    }
    store.metadata.progress.forEach(this::follow);
    for (QueueScan queue : store.queues.values()) {
      if (queue.topic.equals(StoreMetadata.DELAYS)
          && store.backlogs.stream().noneMatch(one -> one.queue().equals(queue.name))) {
        follow(StoredProgress.ofDelays(queue.number(), queue.firstOffset));
      }
    }
    reportExpired();
    checkLostOffsets();
    checkLostDelays();
    checkLostGroups();
    if (store.trial instanceof Started started) {
      compareTables(started);
    }
  }

  /** Reports the offsets and topics that the files have, and the broker has not loaded. */
  private void compareTables(Started started) {
    for (StoredProgress stored : store.metadata.progress) {
      if (stored.isGroup() && started.offsetOf(stored) != stored.offset()) {
        store.found.add(
            DamageKind.LOST_PROGRESS,
            "The broker does not load the offsets of %s".formatted(stored.consumer()));
      }
    }
    store
        .metadata
        .topicNames()
        .filter(topic -> !started.topics().contains(topic.replace("\"", "")))
        .forEach(
            topic ->
                store.found.add(DamageKind.MISSING_TOPIC, "The broker does not load " + topic));
  }

  /** A slave copies progress before messages, so the longest replica of a queue counts. */
  private void follow(StoredProgress one) {
    String name = one.queueName();
    long end =
        replicas.stream()
            .flatMap(each -> Stream.ofNullable(each.queues.get(name)))
            .mapToLong(queue -> queue.nextOffset)
            .max()
            .orElse(0);
    QueueScan queue = store.queues.get(name);
    String what =
        "%s is at offset %d of %s, which ends at %d"
            .formatted(one.consumer(), one.offset(), name, end);
    boolean closed =
        Math.max(one.offset(), store.firstOffset(name)) < end && store.metadata.isClosed(one);
    long skipped = 0;
    if (closed) {
      store.found.add(DamageKind.CLOSED_QUEUE, what);
    } else if (one.offset() > end && store.metadata.hasQueueFiles(one.topic(), queue != null)) {
      if (!one.isGroup() && store.trial instanceof Started started) {
        skipped = Math.max(0, started.offsetOf(one) - end);
      } else if (one.isGroup() || store.metadata.before5 || store.running) {
        skipped = one.offset() - end;
      }
      if (skipped == 0) {
        boolean seen = store.trial instanceof Started;
        store.found.notes.add(what + (seen ? ". The start corrected that." : "."));
      } else {
        store.found.add(DamageKind.PROGRESS_AHEAD, what);
      }
    }
    if (queue != null && queue.checked) {
      long from = Math.max(one.offset(), queue.firstOffset);
      long left = Math.max(0, queue.nextOffset - from);
      long blocked = closed ? left : Math.min(left, store.found.blockedFrom(name, from));
      boolean timers = one.topic().equals(TimerScan.TOPIC);
      // The wheel holds timers from before its offset, or has passed over them.
      long withheld =
          timers
              ? Math.max(0, store.found.blockedFrom(name, 0) - blocked - store.blockedTimers)
              : 0;
      long inWheel = timers ? Math.max(0, store.pendingTimers - withheld) : 0;
      store.backlogs.add(
          new Backlog(
              one.consumer(),
              name,
              one.offset(),
              left - blocked + inWheel,
              blocked + (timers ? withheld + store.blockedTimers : 0),
              gone(one, queue),
              skipped));
    } else if (skipped > 0) {
      store.backlogs.add(new Backlog(one.consumer(), name, one.offset(), 0, 0, 0, skipped));
    }
  }

  /** Counts the messages that expired before they were delivered. */
  private long gone(StoredProgress one, QueueScan queue) {
    long next = one.offset();
    if (slave) {
      // The master serves the groups, and a new slave begins at the master's last file.
      return 0;
    }
    if (!store.topology().hasFixedMaster()) {
      for (StoreScan other : replicas) {
        next = Math.max(next, other.metadata.offsetOf(one));
      }
    }
    if (queue.topic.equals(StoreMetadata.DELAYS)) {
      // The broker moves its progress over deleted messages, but their entries tell when they were
      // due.
      next = Math.min(next, queue.firstDeletedDueAfter(store.lastWriteMillis()));
    }
    long timers = queue.topic.equals(TimerScan.TOPIC) ? store.expiredTimers : 0;
    return Retention.expiredUndelivered(next, queue.firstOffset) + timers;
  }

  /** Reports one damage for each consumer, the largest loss first. */
  private void reportExpired() {
    store.backlogs.stream()
        .filter(one -> one.gone() > 0)
        .sorted(comparingLong(one -> -one.gone()))
        .collect(groupingBy(Backlog::consumer, LinkedHashMap::new, toList()))
        .values()
        .stream()
        .sorted(comparingLong(queues -> -Backlog.sum(queues, Backlog::gone)))
        .forEach(queues -> store.found.add(DamageKind.EXPIRED_MESSAGE, describeExpired(queues)));
  }

  private String describeExpired(List<Backlog> queues) {
    String keepers =
        replicas.stream()
            .filter(
                other ->
                    queues.stream()
                        .anyMatch(
                            one -> other.firstOffset(one.queue()) < store.firstOffset(one.queue())))
            .map(other -> other.source.name())
            .collect(joining(", "));
    List<String> places = new ArrayList<>();
    for (Backlog one : queues.subList(0, Math.min(queues.size(), MAX_NAMED))) {
      long first = store.firstOffset(one.queue());
      places.add(
          one.queue().startsWith(TimerScan.TOPIC)
              ? one.queue()
              : "%s (offsets %d to %d)".formatted(one.queue(), first - one.gone(), first - 1));
    }
    return "%s: %s of %s%s%s"
        .formatted(
            queues.getFirst().consumer(),
            Plurals.counted(Backlog.sum(queues, Backlog::gone), "message"),
            String.join(", ", places),
            queues.size() > MAX_NAMED ? ", ..." : "",
            keepers.isEmpty() ? "" : "; older log files are still in " + keepers);
  }

  /** A broker writes the file at each shutdown, and every few seconds, even without any group. */
  private void checkLostOffsets() {
    ConfigFile file = store.metadata.config(StoreMetadata.OFFSETS);
    if (file.isUsable() || store.messages == 0) {
      return;
    }
    Set<String> groups = new TreeSet<>(store.metadata.groups);
    replicas.forEach(other -> other.metadata.groupsWithOffsets().forEach(groups::add));
    boolean retries =
        Stream.concat(store.queues.keySet().stream(), store.metadata.topicNames())
            .anyMatch(name -> name.startsWith(RETRY));
    groups.removeIf(group -> group.matches(OWN_GROUPS));
    if (groups.isEmpty()
        && !retries
        && store.metadata.crashed
        && file.state() == ConfigState.ABSENT) {
      return;
    }
    long messages =
        store.queues.values().stream()
            .filter(queue -> queue.checked && !StoreCheck.isOfSystem(queue.topic))
            .mapToLong(queue -> queue.nextOffset - queue.firstOffset)
            .sum();
    lost(
        DamageKind.LOST_PROGRESS,
        file,
        "all groups%s start anew, and skip or repeat up to %s each"
            .formatted(named(groups), Plurals.counted(messages, "message")));
  }

  private void checkLostDelays() {
    ConfigFile file = store.metadata.config(StoreMetadata.DELAY_OFFSETS);
    if (file.isUsable()) {
      return;
    }
    long saved = store.newestMillis - (store.metadata.crashed ? SAVE_MILLIS : 0);
    long repeated =
        store.queues.values().stream()
            .filter(queue -> queue.topic.equals(StoreMetadata.DELAYS))
            .mapToLong(queue -> queue.countDueBy(saved))
            .sum();
    if (repeated > 0) {
      lost(
          DamageKind.LOST_PROGRESS,
          file,
          "the broker delivers up to %s again"
              .formatted(Plurals.counted(repeated, "delayed message")));
    }
  }

  /** By default a broker creates a group again at its first request, but with default settings. */
  private void checkLostGroups() {
    ConfigFile file = store.metadata.config(StoreMetadata.GROUPS);
    Set<String> unknown = new TreeSet<>(store.metadata.groupsWithOffsets().toList());
    unknown.removeIf(group -> store.metadata.groups.contains(group) || group.matches(OWN_GROUPS));
    if (unknown.isEmpty() || file.isUsable()) {
      return;
    }
    boolean refused =
        !Boolean.parseBoolean(
            store.source.properties().getOrDefault("autoCreateSubscriptionGroup", "true"));
    String effect =
        "its groups%s %s"
            .formatted(named(unknown), refused ? "are refused" : "get default settings");
    if (refused || file.state() != ConfigState.ABSENT) {
      lost(DamageKind.MISSING_GROUP, file, effect);
    } else {
      store.found.notes.add("%s: %s.".formatted(file.describe(), effect));
    }
  }

  private void lost(DamageKind kind, ConfigFile file, String effect) {
    if (slave) {
      store.found.notes.add(
          "%s. Unless this slave copies it from its master, it cannot replace the master: %s."
              .formatted(file.describe(), effect));
    } else {
      store.found.add(kind, file.describe() + ": " + effect);
      store.lostConfigs.add(file.name());
    }
  }

  private static String named(Set<String> groups) {
    String first = groups.stream().limit(MAX_NAMED).collect(joining(", "));
    return groups.isEmpty()
        ? ""
        : " (%s%s)".formatted(first, groups.size() > MAX_NAMED ? ", ..." : "");
  }
}
