package org.ordeal.stores;

import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAccumulator;
import org.ordeal.faults.disk.MessageRecords.ParsedRecord;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.text.Plurals;
import org.ordeal.stores.StoreReport.StoredAt;

/** Collects what is found in one store, in memory that does not grow with its log. */
final class DamageTally {
  private static final int MAX_LISTED = 1_000;
  private static final int MAX_LISTED_IN_STORE = 50_000;
  private static final int MAX_ID_LENGTH = 64;
  private static final int MAX_NAMED_QUEUES = 5;

  /** Kinds whose messages this store serves, or does not count as its own. */
  private static final Set<DamageKind> SERVED =
      Set.of(DamageKind.DIVERGED_LOG, DamageKind.LONGER_REPLICA);

  /** The messages of one queue that have one kind of damage. */
  static final class Affected {
    final List<StoredAt> messages = new ArrayList<>();
    long count;
  }

  final Map<DamageKind, Map<String, Affected>> damages = new EnumMap<>(DamageKind.class);
  final Set<String> notes = new TreeSet<>();
  final List<String> doubts = new ArrayList<>();
  final Set<String> unread = new TreeSet<>();

  /** The furthest position of the log to which a wrong queue entry reaches. */
  final LongAccumulator wrongEnd = new LongAccumulator(Math::max, 0);

  /** The queue of each message that has no entry yet, and may get one at the next start. */
  final Multiset<String> undispatched = TreeMultiset.create();

  private long listed;

  /** Takes whether a broker was seen to add the undispatched messages to their queues. */
  List<String> allNotes(boolean dispatched) {
    List<String> all = new ArrayList<>(notes);
    Set<String> queues = undispatched.elementSet();
    if (!queues.isEmpty()) {
      all.add(
          (dispatched
                  ? "The start added %s of the log to %s%s."
                  : "The queues lack %s of the log, which a start may add: %s%s.")
              .formatted(
                  Plurals.counted(undispatched.size(), "message"),
                  String.join(", ", Iterables.limit(queues, MAX_NAMED_QUEUES)),
                  queues.size() > MAX_NAMED_QUEUES ? " and other queues" : ""));
    }
    return List.copyOf(all);
  }

  Affected add(DamageKind kind, String subject) {
    return damages
        .computeIfAbsent(kind, _ -> new LinkedHashMap<>())
        .computeIfAbsent(subject, _ -> new Affected());
  }

  void add(DamageKind kind, ParsedRecord message, long position) {
    String id = message.property("UNIQ_KEY");
    add(
        kind,
        queueOf(message),
        new StoredAt(message.offset(), position, id.length() > MAX_ID_LENGTH ? "" : id));
  }

  void add(DamageKind kind, String queue, StoredAt message) {
    Affected all = add(kind, queue);
    if (++all.count > 2 && (all.count > MAX_LISTED + 1 || ++listed > MAX_LISTED_IN_STORE)) {
      all.messages.removeLast();
    }
    all.messages.add(message);
  }

  /**
   * Returns the cause of a queue's damage. A wrong entry takes the place of messages in its own
   * queue. In other queues it hides only the messages before its end, where dispatching resumes.
   */
  DamageKind cause(DamageKind kind, String queue) {
    Affected hidden = damages.getOrDefault(DamageKind.HIDDEN_MESSAGE, Map.of()).get(queue);
    boolean follows =
        damages.getOrDefault(DamageKind.WRONG_ENTRY, Map.of()).containsKey(queue)
            || (hidden != null && hidden.messages.getLast().position() < wrongEnd.get());
    return follows && (kind == DamageKind.HIDDEN_MESSAGE || kind == DamageKind.MOVED_MESSAGE)
        ? DamageKind.WRONG_ENTRY
        : kind;
  }

  /** Returns whether some damage of a kind was found in a queue. */
  boolean has(DamageKind kind, String queue) {
    return damages.getOrDefault(kind, Map.of()).containsKey(queue);
  }

  /** Counts the damaged messages of a queue from an offset on; an upper bound beyond the listed. */
  long blockedFrom(String queue, long offset) {
    Set<Long> offsets = new HashSet<>();
    long unlisted = 0;
    for (var ofKind : damages.entrySet()) {
      Affected all = ofKind.getValue().get(queue);
      if (all != null && all.count > 0 && !SERVED.contains(ofKind.getKey())) {
        all.messages.stream()
            .map(StoredAt::offset)
            .filter(at -> at >= offset)
            .forEach(offsets::add);
        long room = all.messages.getLast().offset() - offset;
        unlisted += Math.clamp(room, 0, all.count - all.messages.size());
      }
    }
    return offsets.size() + unlisted;
  }

  static boolean isEssential(String part) {
    return part.matches("(commitlog|consumequeue|config/)[^,]*\\)|batchconsumequeue|light queues");
  }

  static String queueOf(ParsedRecord message) {
    return message.topic() + "/" + message.queue();
  }
}
