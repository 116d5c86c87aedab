package org.ordeal.checks.explanation;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.ordeal.history.messages.DurableTimes;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op.SendOp;

/**
 * The time at which each acknowledged message became durable on each broker, as the fault disks
 * wrote it down; {@code DurabilityLog} has the format. A copy counts once its record is complete
 * and its file has a durable name, unless it was erased again before the acknowledgement. Keeps
 * eight bytes for each message and broker. Does not change once it is read.
 */
public final class DurableCopies implements DurableTimes {
  /** The time of a copy that never became durable. */
  public static final long NEVER = Long.MAX_VALUE;

  private final History history;
  private final Map<String, DiskCopies> disks = new TreeMap<>();

  private DurableCopies(History history) {
    this.history = history;
  }

  /**
   * Reads the logs of the disks, given by broker.
   *
   * @throws IOException if a log is missing, corrupt or incomplete; the message is a clause
   */
  public static DurableCopies read(History history, Map<String, Path> logs) throws IOException {
    DurableCopies copies = new DurableCopies(history);
    for (var log : logs.entrySet()) {
      try (InputStream packed = Files.newInputStream(log.getValue());
          var in =
              new BufferedReader(
                  new InputStreamReader(new GZIPInputStream(packed), StandardCharsets.UTF_8))) {
        copies.disks.put(log.getKey(), copies.new DiskCopies(in));
      } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException corrupt) {
        throw new IOException(
            "the durability log of %s is missing, incomplete or corrupt".formatted(log.getKey()),
            corrupt);
      }
    }
    return copies;
  }

  /** Returns when so many disks had a message, in nanoseconds of the run, or {@link #NEVER}. */
  public long nanos(IndexedMessage message, int copies) {
    long[] times = disks.values().stream().mapToLong(one -> one.since[message.number()]).toArray();
    Arrays.sort(times);
    return copies <= times.length ? times[copies - 1] : NEVER;
  }

  /**
   * Returns the same for the broker that acknowledged a send; for any broker if that is not known.
   */
  public long nanosOnMaster(SendOp send) {
    DiskCopies own = disks.get(send.node());
    return own == null ? nanos(send.message(), 1) : own.since[send.message().number()];
  }

  @Override
  public boolean isDurable(String value, String node, long nanos) {
    DiskCopies disk = disks.get(node);
    int number = history.message(value).number();
    return disk != null && number >= 0 && disk.since[number] <= nanos && !disk.erased.get(number);
  }

  /** A fault may take a copy while the answer is on its way: that is a loss, if anything. */
  private boolean isDisrupted(SendOp send) {
    return FaultTimeline.of(history)
        .during(Disruption.UNRECOVERED)
        .overlaps(send.startNanos(), send.endNanos());
  }

  private record StoredCopy(long end, int message, SendOp send) {}

  private final class DiskCopies {
    /** By number of the message. */
    final long[] since = new long[history.messages().size()];

    final BitSet erased = new BitSet();

    DiskCopies(BufferedReader log) throws IOException {
      Arrays.fill(since, NEVER);
      Map<String, NavigableMap<Long, StoredCopy>> files = new HashMap<>();
      Set<String> linked = new HashSet<>();
      // A broker stores a message again when it is due, committed or retried.
      int[] counts = new int[since.length];
      for (String line = log.readLine(); !"end".equals(line); line = log.readLine()) {
        if (line == null) {
          throw new EOFException();
        }
        String[] fields = line.split(" ", -1);
        long nanos = Long.parseLong(fields[1]);
        String file = fields[2];
        var copies = files.computeIfAbsent(file, any -> new TreeMap<>());
        int weight = linked.contains(file) ? 1 : 0;
        switch (fields[0]) {
          case "linked" -> count(copies.values(), linked.add(file) ? 1 : 0, nanos, counts);
          case "unlinked" -> count(copies.values(), linked.remove(file) ? -1 : 0, nanos, counts);
          case "stored", "erased" -> {
            long from = Long.parseLong(fields[3]);
            long to = Long.parseLong(fields[4]);
            var before = copies.lowerEntry(from);
            var gone =
                copies.subMap(
                    before != null && before.getValue().end > from ? before.getKey() : from, to);
            count(gone.values(), -weight, nanos, counts);
            gone.clear();
            IndexedMessage message = history.message(fields[0].equals("stored") ? fields[5] : "");
            SendOp send = history.send(message);
            if (send != null && history.acknowledgement(message) != null) {
              StoredCopy copy = new StoredCopy(to, message.number(), send);
              copies.put(from, copy);
              count(List.of(copy), weight, nanos, counts);
            }
          }
          default -> throw new IOException(line);
        }
      }
    }

    private void count(Collection<StoredCopy> copies, int change, long nanos, int[] counts) {
      for (StoredCopy copy : change == 0 ? List.<StoredCopy>of() : copies) {
        counts[copy.message] += change;
        if (counts[copy.message] > 0) {
          since[copy.message] = Math.min(since[copy.message], nanos);
        } else if (nanos < copy.send.endNanos() && !isDisrupted(copy.send)) {
          since[copy.message] = NEVER;
        } else {
          erased.set(copy.message);
        }
      }
    }
  }
}
