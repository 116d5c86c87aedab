package org.ordeal.workloads.recorder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Spliterators;
import java.util.stream.StreamSupport;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistoryReader;
import org.ordeal.workloads.recorder.ClientLog.LogEntry;

/**
 * The operation logs of all client nodes and the fault runner's events as one history: in order of
 * time, indexed from 0, streaming.
 *
 * <p>Times are of one clock (CLOCK_MONOTONIC), so they can be compared between processes of one
 * machine. Where two are equal, invocations come first. An operation whose completion was never
 * recorded, because its client node was killed or stopped, stays open: it may have happened. Not
 * thread-safe.
 */
public final class HistoryMerge implements Iterator<Operation> {

  private record Head(LogEntry event, Iterator<LogEntry> rest, int source) {}

  private final PriorityQueue<Head> heads =
      new PriorityQueue<>(
          Comparator.comparingLong((Head head) -> head.event.operation().time())
              .thenComparing(head -> head.event.operation().type() != OperationType.INVOKE)
              .thenComparingInt(Head::source));
  private long index;
  private long intendedNanos = -1;

  private HistoryMerge(List<Iterator<LogEntry>> sources, Iterator<Operation> others) {
    sources.add(
        StreamSupport.stream(Spliterators.spliteratorUnknownSize(others, 0), false)
            .map(other -> new LogEntry(other, -1))
            .iterator());
    for (int i = 0; i < sources.size(); i++) {
      advance(sources.get(i), i);
    }
  }

  /**
   * Opens a merge.
   *
   * @param clientDirectories the directories of the client nodes; ones without a log are skipped
   * @param others events of others, such as the fault runner, in order of time; their indexes are
   *     ignored
   * @throws IOException if a log cannot be read
   */
  public static HistoryMerge open(List<Path> clientDirectories, Iterator<Operation> others)
      throws IOException {
    List<Iterator<LogEntry>> sources = new ArrayList<>();
    for (Path file : files(clientDirectories)) {
      sources.add(new ClientLog(HistoryReader.open(file)));
    }

    return new HistoryMerge(sources, others);
  }

  /** The operations that clients have recorded since a moment. */
  public interface Tail {
    /** Merges them with the events of others, as {@link #open} does. */
    Iterator<Operation> read(Iterator<Operation> others) throws IOException;

    default Iterator<Operation> read() throws IOException {
      return read(Collections.emptyIterator());
    }
  }

  /** Marks the present ends of the logs, so that reading costs only what was added since. */
  public static Tail fromNow(List<Path> clientDirectories) throws IOException {
    Map<Path, Long> ends = new HashMap<>();
    for (Path file : files(clientDirectories)) {
      ends.put(file, Files.size(file));
    }
    return others -> {
      List<Iterator<LogEntry>> sources = new ArrayList<>();
      for (Path file : files(clientDirectories)) {
        sources.add(new ClientLog(HistoryReader.tail(file, ends.getOrDefault(file, 0L))));
      }
      return new HistoryMerge(sources, others);
    };
  }

  private static List<Path> files(List<Path> clientDirectories) {
    return clientDirectories.stream().flatMap(each -> ClientLog.files(each).stream()).toList();
  }

  private void advance(Iterator<LogEntry> source, int number) {
    if (source.hasNext()) {
      heads.add(new Head(source.next(), source, number));
    }
  }

  @Override
  public boolean hasNext() {
    return !heads.isEmpty();
  }

  @Override
  public Operation next() {
    Head head = heads.remove();
    advance(head.rest, head.source);
    intendedNanos = head.event.intendedNanos();
    return head.event.operation().withIndex(index++);
  }

  /**
   * Returns when the operation last returned was due, in nanoseconds since the start of the run, if
   * it is a client's invocation; else -1. Latency counts from here, to avoid coordinated omission.
   */
  public long intendedNanos() {
    return intendedNanos;
  }
}
