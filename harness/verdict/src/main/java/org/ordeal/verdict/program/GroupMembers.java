package org.ordeal.verdict.program;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.ordeal.verdict.program.WireEvent.FetchSeen;
import org.ordeal.verdict.program.WireEvent.MemberSeen;
import org.ordeal.verdict.program.WireEvent.WireSource;

/** The members of a program's consumer groups, as heartbeats, pulls and pops show them. */
final class GroupMembers {
  /**
   * Least time for which two members must both be active; a client that reconnects overlaps less.
   */
  private static final long OVERLAP_NANOS = 3_000_000_000L;

  /** One member on one connection, from a time on, with the last that it has said. */
  private record Presence(long fromNanos, MemberSeen said) {}

  /**
   * A reader to which the messages of a topic are owed: a group, or one member of a broadcast
   * group.
   *
   * @param name that of the group, and for a broadcast group that of the member too
   */
  record TopicReader(String topic, String group, String name) {}

  /** All that the members of each reader have subscribed to. */
  final Map<TopicReader, List<MemberSeen>> readers = new LinkedHashMap<>();

  /** The broadcast groups of which two members have one id on one client node. */
  final Set<String> indistinct = new HashSet<>();

  /** By group: how its members conflict, and the remedy. */
  final Map<String, String> conflicts = new LinkedHashMap<>();

  private final Map<List<?>, Presence> present = new LinkedHashMap<>();
  private final Map<List<?>, Long> lastFetchNanos = new HashMap<>();
  private final Map<List<?>, Map<String, String>> latest = new HashMap<>();
  private final Set<String> broadcast = new HashSet<>();

  /** By member: the latest answer after which it has asked for the same queue again. */
  private final Map<List<?>, Long> askedAfterNanos = new HashMap<>();

  /** The groups of which one client node has several members at once. */
  private final Set<String> crowded = new HashSet<>();

  GroupMembers(List<WireEvent> events, long sinceNanos) {
    Map<List<?>, Long> answered = new HashMap<>();
    for (WireEvent event : events) {
      if (event instanceof MemberSeen said) {
        present.merge(
            key(said),
            new Presence(said.nanos(), said),
            (old, _) -> new Presence(old.fromNanos, said));
        latest.put(identity(said), said.filters());
        if (said.broadcast()) {
          broadcast.add(said.group());
        }
      } else if (event instanceof FetchSeen fetch) {
        List<?> member = List.of(fetch.source(), fetch.group());
        lastFetchNanos.put(member, fetch.nanos());
        Long before = answered.put(List.of(member, fetch.queue()), fetch.nanos());
        askedAfterNanos.merge(member, Objects.requireNonNullElse(before, 0L), Math::max);
      }
    }
    for (Presence one : present.values()) {
      for (Presence other : present.values()) {
        long until = bothActiveUntil(one.said, other.said);
        if (one.fromNanos < other.fromNanos
            && one.said.group().equals(other.said.group())
            && until - other.fromNanos
                >= (one.said.broadcast() && !one.said.clientId().equals(other.said.clientId())
                    ? 0
                    : OVERLAP_NANOS)
            && until > sinceNanos) {
          compare(one.said, other.said);
        }
      }
    }
    findReaders(sinceNanos);
  }

  private void findReaders(long sinceNanos) {
    for (Presence one : present.values()) {
      for (String topic : one.said.filters().keySet()) {
        TopicReader reader =
            new TopicReader(topic, one.said.group(), name(one.said.source(), one.said.group()));
        readers.computeIfAbsent(reader, _ -> new ArrayList<>()).add(one.said);
      }
    }
    // Earlier members count only for a group that has no others: it has stopped.
    Predicate<MemberSeen> gone = said -> lastNanos(said, lastFetchNanos) <= sinceNanos;
    for (var reader : readers.entrySet()) {
      if (crowded.contains(reader.getKey().group()) || !reader.getValue().stream().allMatch(gone)) {
        reader.getValue().removeIf(gone);
      }
    }
    readers.values().removeIf(List::isEmpty);
  }

  /**
   * A proxy sends no heartbeats, and has all its clients on one connection: only their filters
   * differ.
   */
  private static List<?> key(MemberSeen said) {
    return said.clientId().isEmpty() ? identity(said) : List.of(said.source(), said.group());
  }

  private static List<?> identity(MemberSeen said) {
    return List.of(
        said.source().client(),
        said.group(),
        said.clientId().isEmpty() ? said.filters() : said.clientId());
  }

  private static long lastNanos(MemberSeen said, Map<List<?>, Long> fetches) {
    return Math.max(said.nanos(), fetches.getOrDefault(key(said), 0L));
  }

  /**
   * A client that reconnects may leave its old connection open, where the broker answers a long
   * poll much later. So only requests show that two connections of one identity are two members.
   */
  private long bothActiveUntil(MemberSeen one, MemberSeen other) {
    var fetches = identity(one).equals(identity(other)) ? askedAfterNanos : lastFetchNanos;
    return Math.min(lastNanos(one, fetches), lastNanos(other, fetches));
  }

  /** Compares two members that were active at the same time. */
  private void compare(MemberSeen one, MemberSeen other) {
    boolean named = !one.clientId().isEmpty() && !other.clientId().isEmpty();
    boolean sameNode = one.source().client().equals(other.source().client());
    boolean sameId = one.clientId().equals(other.clientId());
    if (!Objects.equals(latest.get(identity(one)), latest.get(identity(other)))
        && (named || (sameId && one.filters().keySet().equals(other.filters().keySet())))) {
      String both = one.filters() + " and " + other.filters();
      conflicts.put(one.group(), "subscribe to " + both + ". Give each a group of its own.");
    }
    // Broadcast members on one machine have one id by default, and share no queues.
    if (named
        && sameId
        && one.source().server().equals(other.source().server())
        && (sameNode || !one.broadcast())) {
      if (one.broadcast()) {
        indistinct.add(one.group());
      } else {
        conflicts.put(one.group(), "share the id " + one.clientId() + ". Set no instance name.");
      }
    }
    if (named && sameNode && !sameId) {
      crowded.add(one.group());
    }
  }

  /** Returns the {@linkplain TopicReader#name name of the reader} that uses a connection. */
  String name(WireSource source, String group) {
    Presence member = crowded.contains(group) ? present.get(List.of(source, group)) : null;
    return broadcast.contains(group)
        ? group + " on " + (member == null ? source.client() : member.said.clientId())
        : group;
  }
}
