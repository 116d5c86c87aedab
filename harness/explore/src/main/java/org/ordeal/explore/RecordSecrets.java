package org.ordeal.explore;

import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.ordeal.faults.disk.trace.DiskOp;
import org.ordeal.faults.disk.trace.TraceWriter;
import org.ordeal.faults.disk.trace.TraceWriter.TraceEntry;
import org.ordeal.model.configuration.Secrets;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.MappingIterator;

/**
 * Keeps secrets out of the record of a disk. Its writes are encoded, so {@link Secrets#erase} does
 * not find them, and a record with other bytes would give images that the broker never wrote.
 */
final class RecordSecrets {
  /** Of a file's previous write: a secret may cross the border of two pages. */
  private static final int TAIL_BYTES = 4096;

  private RecordSecrets() {}

  /** Deletes a record if a write has a secret, or if it cannot be searched for them. */
  static void deleteIfSecret(Path record, Secrets secrets) throws IOException {
    if (!secrets.isEmpty() && mayHave(record, secrets)) {
      Files.deleteIfExists(record);
    }
  }

  private static boolean mayHave(Path record, Secrets secrets) {
    Map<Long, byte[]> tails = new HashMap<>();
    try (MappingIterator<TraceEntry> entries = TraceWriter.read(record)) {
      while (entries.hasNextValue()) {
        if (entries.nextValue().what() instanceof DiskOp.Write write) {
          byte[] text = Bytes.concat(tails.getOrDefault(write.inode(), new byte[0]), write.bytes());
          if (secrets.occursIn(text)) {
            return true;
          }
          int from = Math.max(0, text.length - TAIL_BYTES);
          tails.put(write.inode(), Arrays.copyOfRange(text, from, text.length));
        }
      }
      return false;
    } catch (JacksonException cut) {
      return true;
    }
  }
}
