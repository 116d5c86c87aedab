package org.ordeal.workloads.recorder;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

/**
 * The writing end of a client node's operation log. Thread-safe: an event gets its time and is
 * written under one lock, so that the log is in order of time.
 */
public final class Recorder implements AutoCloseable {

  private final Path directory;
  private final LongSupplier nanos;
  private final int endProcess;
  private final AtomicInteger nextProcess;

  /** No channel, which the interrupt of one writer would close for all. */
  private final FileOutputStream file;

  private boolean closed;
  private long events;
  private long lastTime = Long.MIN_VALUE;
  private @Nullable IOException failure;

  private Recorder(Path directory, LongSupplier nanos, int firstProcess, int endProcess)
      throws IOException {
    this.directory = directory;
    this.nanos = nanos;
    this.endProcess = endProcess;
    this.nextProcess = new AtomicInteger(firstProcess);
    this.file =
        new FileOutputStream(
            Files.createFile(ClientLog.file(directory, ClientLog.files(directory).size()))
                .toFile());
  }

  /**
   * Opens the log of a new incarnation of a client node. Logs of former incarnations stay, and
   * process numbers go on behind the highest that they used.
   *
   * @param directory the client node's directory; made if need be
   * @param firstProcess first process number of this node
   * @param endProcess one past its last process number
   * @param originNanos {@link System#nanoTime()} at the start of the run
   */
  public static Recorder open(Path directory, int firstProcess, int endProcess, long originNanos)
      throws IOException {
    return open(directory, firstProcess, endProcess, () -> System.nanoTime() - originNanos);
  }

  /** Opens a log whose times, in nanoseconds since the start of the run, come from a clock. */
  public static Recorder open(Path directory, int firstProcess, int endProcess, LongSupplier nanos)
      throws IOException {
    int first = firstProcess;
    HistoryMerge former =
        HistoryMerge.open(List.of(Files.createDirectories(directory)), Collections.emptyIterator());
    while (former.hasNext()) {
      first = Math.max(first, former.next().process() + 1);
    }
    return new Recorder(directory, nanos, first, endProcess);
  }

  /** A fresh process. */
  public RecordedProcess newProcess() {
    return newProcess(new Tally());
  }

  /** A fresh process whose operations are counted. */
  public RecordedProcess newProcess(Tally tally) {
    return new RecordedProcess(this, takeNumber(), tally);
  }

  /** Returns a process number that nobody else of the run gets. */
  public int takeNumber() {
    int number = nextProcess.getAndIncrement();
    if (number >= endProcess) {
      throw new IllegalStateException(
          "The process numbers of this client node, up to %d, are used up: each operation of unknown outcome costs one. Give the node a wider range, or a shorter run."
              .formatted(endProcess));
    }
    return number;
  }

  /** Nanoseconds since the start of the run. */
  public long now() {
    return nanos.getAsLong();
  }

  /**
   * Appends one event; on return it survives a kill of this JVM.
   *
   * @param event without its index and its time, which it gets here
   * @param due when an invocation was due; negative for now
   * @throws IllegalArgumentException if the value is no plain data
   */
  synchronized void append(Operation event, long due) {
    if (closed && event.type() != OperationType.INVOKE) {
      return; // The operation stays open: it may have happened.
    }
    // Strictly increasing, so that events keep their order in a merge by time.
    lastTime = Math.max(now(), lastTime + 1);
    long intended = due < 0 ? lastTime : Math.min(due, lastTime);
    try {
      if (failure != null) {
        throw failure; // Nothing may follow a line that may be cut off.
      }
      file.write(
          ClientLog.line(
              events++, lastTime, event.type() == OperationType.INVOKE ? intended : -1, event));
    } catch (IOException e) {
      failure = e;
      throw new UncheckedIOException(
          "The operation log in %s cannot grow, so nothing more can be recorded."
              .formatted(directory),
          e);
    }
  }

  /** Ends this incarnation of the log; later invocations are refused, and completions dropped. */
  @Override
  public synchronized void close() throws IOException {
    closed = true;
    file.close();
  }

  /** Ends the log and removes it, former incarnations included. */
  public void discard() throws IOException {
    close();
    for (Path log : ClientLog.files(directory)) {
      Files.delete(log);
    }
  }
}
