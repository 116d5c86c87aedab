package org.ordeal.runner.program;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.text.StableJson;
import org.ordeal.verdict.program.WireEvent;
import org.ordeal.verdict.program.WireEvent.AckSeen;
import org.ordeal.verdict.program.WireEvent.CommitSeen;
import org.ordeal.verdict.program.WireEvent.FetchSeen;
import org.ordeal.verdict.program.WireEvent.LineSeen;
import org.ordeal.verdict.program.WireEvent.MemberSeen;
import org.ordeal.verdict.program.WireEvent.SendMode;
import org.ordeal.verdict.program.WireEvent.SendSeen;
import org.ordeal.verdict.program.WireEvent.SendStored;
import org.ordeal.verdict.program.WireEvent.TrafficUnread;
import org.ordeal.verdict.program.WireEvent.WireSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.SerializationFeature;

/** The writing end of {@link WireEvent#FILE}. Thread-safe. */
final class WireLog implements Closeable {
  /** Maximum of events and their messages: the judge has them all in memory. */
  private static final int MAX_ENTRIES = 2_000_000;

  final Set<String> topics = ConcurrentHashMap.newKeySet();

  /** Why some traffic could not be read; null if all could. */
  volatile @Nullable String unreadable;

  /** By producer: when a send was last acknowledged, or needed no answer. */
  final Map<String, Long> storedNanos = new ConcurrentHashMap<>();

  /** The client nodes and proxies that have sent or asked for messages. */
  final Set<String> active = ConcurrentHashMap.newKeySet();

  /** Sentences that say what the log lacks. */
  final Set<String> gaps = ConcurrentHashMap.newKeySet();

  /** The open connections to brokers and proxies. */
  final Set<WireSource> open = ConcurrentHashMap.newKeySet();

  /** The groups of each topic. */
  final Map<String, Set<String>> readers = new ConcurrentHashMap<>();

  private final Map<String, Integer> received = new HashMap<>();

  /** The groups that have committed a message, or may have printed its line. */
  private final Set<String> working = new HashSet<>();

  private final SequenceWriter lines;
  private long events;
  private long entries;

  WireLog(Path directory) throws IOException {
    try {
      lines =
          StableJson.mapper()
              .build()
              .writerFor(WireEvent.class)
              .without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
              .withRootValueSeparator("\n")
              .writeValues(Files.createDirectories(directory).resolve(WireEvent.FILE).toFile());
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
  }

  private void count(WireEvent event) {
    switch (event) {
      case SendSeen send -> {
        active.add(send.source().client());
        entries += send.messages().size();
        send.messages().forEach(one -> topics.add(one.topic()));
        if (send.mode() == SendMode.ONE_WAY) {
          send.messages()
              .forEach(one -> storedNanos.put(send.source().producerOf(one.topic()), send.nanos()));
        }
      }
      case SendStored stored when !stored.weaker() ->
          storedNanos.put(stored.source().producerOf(stored.topic()), stored.nanos());
      case MemberSeen member -> {
        active.add(member.source().client());
        member
            .filters()
            .keySet()
            .forEach(
                topic -> readers.computeIfAbsent(topic, _ -> new HashSet<>()).add(member.group()));
      }
      case FetchSeen fetch when !fetch.copies().isEmpty() -> {
        entries += fetch.copies().size();
        received.merge(fetch.group(), fetch.copies().size(), Integer::sum);
      }
      case CommitSeen commit when commit.offset() > 0 -> working.add(commit.group());
      case AckSeen ack -> working.add(ack.group());
      case LineSeen _ -> working.addAll(received.keySet());
      case TrafficUnread unread -> unreadable = unread.why();
      default -> {}
    }
  }

  /** Returns a sentence for each topic without a consumer, and each group that finishes nothing. */
  synchronized List<String> idle(List<String> unread) {
    List<String> idle = new ArrayList<>();
    for (String topic : topics) {
      if (!readers.containsKey(topic) && !unread.contains(topic)) {
        idle.add(
            "Nobody consumes %s: start its consumer, or list it as unread in --spec."
                .formatted(topic));
      }
      for (String group : readers.getOrDefault(topic, Set.of())) {
        if (!working.contains(group)) {
          idle.add(
              "%s received %d messages and committed none. If it keeps its offsets elsewhere, give --processed."
                  .formatted(group, received.getOrDefault(group, 0)));
        }
      }
    }
    return idle;
  }

  synchronized void add(WireEvent event) {
    count(event);
    try {
      if (++entries > MAX_ENTRIES) {
        gaps.add(
            "The program has more traffic than Ordeal records: send fewer than 250,000 messages.");
      } else {
        lines.write(event);
        events++;
      }
    } catch (JacksonException e) {
      gaps.add("The program's traffic could not be recorded: %s.".formatted(e.getMessage()));
    }
  }

  /** Writes all events into the file, and returns their number. */
  synchronized long flush() throws IOException {
    try {
      lines.flush();
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
    return events;
  }

  @Override
  public synchronized void close() {
    entries = MAX_ENTRIES;
    try {
      lines.close();
    } catch (JacksonException e) {
      // Every event that a reading counts was flushed before.
    }
  }
}
