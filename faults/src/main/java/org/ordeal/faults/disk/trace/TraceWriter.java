package org.ordeal.faults.disk.trace;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes the operations of a disk into a file, one JSON object a line. It stops at {@link
 * #LIMIT_BYTES}, which bounds the file and the memory of a replay. Thread-safe.
 */
public final class TraceWriter {
  /** Bound on the pages that are written, plus an allowance for each operation. */
  public static final long LIMIT_BYTES = 256L << 20;

  private static final int OPERATION_BYTES = 1024;
  private static final int ZERO_PAGE_BYTES = 64;

  /** An operation and its end by {@link System#nanoTime()}. */
  public record TraceEntry(long nanos, DiskOp what) {}

  private final SequenceWriter out;
  private long bytes;
  private @Nullable JacksonException failure;

  /** Creates the file, which must not exist. */
  public TraceWriter(Path file) throws IOException {
    out =
        json()
            .writer()
            .withRootValueSeparator("\n")
            .writeValues(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW));
  }

  /** Opens a record for reading. This method and the iterator throw {@link JacksonException}. */
  public static MappingIterator<TraceEntry> read(Path file) {
    return json().readerFor(TraceEntry.class).readValues(file.toFile());
  }

  private static ObjectMapper json() {
    return JsonMapper.builderWithJackson2Defaults()
        .registerSubtypes(DiskOp.class.getPermittedSubclasses())
        .build();
  }

  /** Appends a write. */
  public void write(long inode, long offset, MemorySegment data) {
    byte[] written = data.toArray(ValueLayout.JAVA_BYTE);
    boolean zeros = Arrays.equals(written, new byte[written.length]);
    long pages = (offset + written.length - 1) / Page.BYTES - offset / Page.BYTES + 1;
    add(
        new DiskOp.Write(inode, offset, written.length, zeros ? new byte[0] : written),
        pages * (zeros ? ZERO_PAGE_BYTES : Page.BYTES));
  }

  /** Appends an operation. The program never sees a failure of the record; {@link #end} does. */
  public void add(DiskOp operation) {
    add(operation, 0);
  }

  private synchronized void add(DiskOp operation, long pageBytes) {
    bytes += OPERATION_BYTES + pageBytes;
    if (bytes <= LIMIT_BYTES && failure == null) {
      try {
        out.write(new TraceEntry(System.nanoTime(), operation));
      } catch (JacksonException e) {
        failure = e;
      }
    }
  }

  /**
   * Closes the file.
   *
   * @throws IOException if any part of it could not be written
   */
  public synchronized void end() throws IOException {
    add(new DiskOp.End());
    try {
      out.close();
    } catch (JacksonException e) {
      failure = failure == null ? e : failure;
    }
    if (failure != null) {
      throw new IOException("The record could not be written: " + failure.getMessage(), failure);
    }
  }
}
