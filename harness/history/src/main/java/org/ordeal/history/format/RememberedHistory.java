package org.ordeal.history.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;

/** Keeps a small, intact history in memory: a verdict reads it some twenty times. Thread-safe. */
final class RememberedHistory implements HistorySource {
  /** Parsed, a history takes several times its size, and checks need most of the heap. */
  private static final long MOST_BYTES = Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 64);

  private final Path file;
  private @Nullable HistorySource source;

  RememberedHistory(Path file) {
    this.file = file;
  }

  @Override
  public String name() {
    return file.toString();
  }

  @Override
  public synchronized OperationStream open() throws IOException {
    if (source == null) {
      source = read();
    }
    return source.open();
  }

  private HistorySource read() throws IOException {
    HistorySource onDisk = HistorySource.of(file);
    if (name().endsWith(".gz") || Files.size(file) > MOST_BYTES) {
      return onDisk;
    }
    List<Operation> all = new ArrayList<>();
    try {
      boolean whole = HistoryReader.readAll(onDisk, (one, at) -> all.add(one)).isEmpty();
      return whole ? HistorySource.of(name(), all) : onDisk;
    } catch (HistoryFormatException corrupt) {
      return onDisk; // each reader gets as far as the damage
    }
  }
}
