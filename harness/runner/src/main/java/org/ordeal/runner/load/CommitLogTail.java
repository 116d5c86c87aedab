package org.ordeal.runner.load;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.runner.load.StoreSearch.Location;
import org.ordeal.workloads.control.Request;

/**
 * Follows the commit log of one broker in its files, whatever their format. The log is the files
 * that are named like the one with the first probe, in order of their names. Each reading goes on
 * where the last one ended. Thread-safe.
 */
public final class CommitLogTail {

  /** Longest absence of the reader, plus a share of the run: longer logs take longer to check. */
  private static final long STALL_NANOS = 5_000_000_000L;

  /** The messages that one reading found, up to the last of them. */
  private record Stretch(MessageSet messages, Location last) {}

  private final String node;
  private final Path store;
  private final List<Stretch> stretches = new ArrayList<>();

  /** Messages behind a hole. Their bytes stay until they are overwritten, but not in the log. */
  private final MessageSet stale = new MessageSet();

  private MessageSet added = new MessageSet();
  private @Nullable Path first;

  /** False until a message of the load was found: the store may keep those in another way. */
  private boolean readable;

  private final LongSupplier nanos;
  private volatile long attendedNanos;
  private volatile boolean stalled;

  /** Begins before the log; {@code nanos} counts from the start of the run. */
  public CommitLogTail(String node, Path store, LongSupplier nanos) {
    this.node = node;
    this.store = store;
    this.nanos = nanos;
    this.attendedNanos = nanos.getAsLong();
  }

  /**
   * Notes that the reader is at work. While it is not, a broker may throw messages away unseen, so
   * the next report tells nothing.
   *
   * @param matters whether a fault has begun
   */
  public void attend(boolean matters) {
    if (matters && isAbsent()) {
      stalled = true;
    }
    attendedNanos = nanos.getAsLong();
  }

  private boolean isAbsent() {
    return nanos.getAsLong() - attendedNanos > STALL_NANOS + attendedNanos / 20;
  }

  /**
   * Reads what a running broker has appended. What it has cut off stays counted as held.
   *
   * @param thorough whether to look for rewritten parts in all of the log, not only at its end
   * @param up tells that no fault has taken the broker down meanwhile, to change its files
   */
  public synchronized void follow(boolean thorough, BooleanSupplier up) throws IOException {
    int intact = intact(thorough);
    if (up.getAsBoolean()) {
      stretches.subList(intact, stretches.size()).clear();
      append(rest(), true, null);
    }
  }

  /**
   * The place of a message in a log.
   *
   * @param file later files have greater paths
   * @param offset bytes before the message in its file
   */
  public record LogPlace(Path file, long offset) {}

  /** Returns the messages that the files have now behind the last reading, which stays the last. */
  public synchronized Map<MessageSet.Id, LogPlace> peek() throws IOException {
    Map<MessageSet.Id, LogPlace> places = new HashMap<>();
    rest().forEach(mark -> places.putIfAbsent(mark.id(), new LogPlace(mark.file(), mark.offset())));
    if (!readable) {
      throw new IOException("No message of the load was found in the files of %s.".formatted(node));
    }
    return places;
  }

  /** Returns the changes since the last such event. */
  public synchronized LogRead report() {
    return report(false, new MessageSet());
  }

  /**
   * Reads the log that a fault has left, before a broker opens it.
   *
   * @param damage by path within the store: the first byte that the fault dropped or changed
   */
  public synchronized LogRead afterLoss(Map<String, Long> damage) throws IOException {
    int intact = intact(true);
    Location hole =
        damage.entrySet().stream()
            .map(file -> new Location(store.resolve(file.getKey()), file.getValue(), ""))
            .filter(mark -> inLog(mark.file()))
            .min(Location.IN_ORDER)
            .orElse(null);
    while (hole != null
        && intact > 0
        && Location.IN_ORDER.compare(stretches.get(intact - 1).last, hole) >= 0) {
      intact--;
    }
    boolean harmed = hole != null || intact < stretches.size();
    MessageSet removed = new MessageSet();
    // One stretch more, since the damage may begin within the record of its last message.
    List<Stretch> again = stretches.subList(Math.max(0, intact - 1), stretches.size());
    again.forEach(stretch -> removed.addAll(stretch.messages));
    again.clear();
    List<Location> found = rest();
    List<Location> before =
        found.stream()
            .filter(mark -> hole == null || Location.IN_ORDER.compare(mark, hole) < 0)
            .toList();
    removed.addAll(messages(found));
    removed.removeAll(append(before, harmed, hole));
    stale.addAll(removed);
    return report(true, removed);
  }

  private LogRead report(boolean afterLoss, MessageSet removed) {
    String error = readable ? null : "No message of the load was found in its files.";
    if (stalled || isAbsent()) {
      error = "The reader of its files had stalled.";
      stalled = false;
    }
    LogRead read = new LogRead(node, afterLoss, added, removed, error);
    added = new MessageSet();
    return read;
  }

  /** Returns how many stretches still end with the message that they ended with. */
  private int intact(boolean thorough) throws IOException {
    int intact = stretches.size();
    for (int i = intact - 1; i >= 0 && (thorough || intact == i + 1); i--) {
      intact = StoreSearch.isThere(stretches.get(i).last) ? intact : i;
    }
    return intact;
  }

  /** Returns the messages behind the last stretch. */
  private List<Location> rest() throws IOException {
    if (first == null) {
      first = StoreSearch.firstWith(store, Request.Probe.VALUE).orElse(null);
    }
    Path folder = first == null ? null : first.resolveSibling("");
    List<Location> marks = new ArrayList<>();
    if (folder == null || !Files.exists(folder)) {
      return marks;
    }
    Location last = stretches.isEmpty() ? new Location(folder, 0, "") : stretches.getLast().last;
    for (Path file : MoreFiles.listFiles(folder).stream().filter(this::inLog).sorted().toList()) {
      if (file.compareTo(last.file()) >= 0) {
        long from = file.equals(last.file()) ? last.offset() + 1 : 0;
        StoreSearch.scan(file, from, Long.MAX_VALUE, true, marks::add);
      }
    }
    readable |= marks.stream().anyMatch(mark -> !mark.value().equals(Request.Probe.VALUE));
    return marks;
  }

  /** Returns the files of a log that come before one of them. */
  public static List<Path> before(Path file) throws IOException {
    try (Stream<Path> files = Files.list(file.resolveSibling(""))) {
      return files.filter(f -> shape(f).equals(shape(file)) && f.compareTo(file) < 0).toList();
    }
  }

  private boolean inLog(Path file) {
    return first != null && shape(first).equals(shape(file));
  }

  private static Path shape(Path file) {
    return file.resolveSibling(String.valueOf(file.getFileName()).replaceAll("\\d+", "0"));
  }

  /**
   * Counts messages as held, and returns those. Stale ones count once a new one follows them.
   *
   * @param open whether the last record may be incomplete; then it too counts once another follows
   * @param hole the first damaged byte, if any
   */
  private MessageSet append(List<Location> marks, boolean open, @Nullable Location hole)
      throws IOException {
    int end = marks.size();
    while (end > 0 && stale.contains(marks.get(end - 1).id())) {
      end--;
    }
    int record = end;
    while (record > 0 && marks.get(record - 1).id().equals(marks.get(end - 1).id())) {
      record--;
    }
    if (open && record < end) {
      Location last = marks.get(record);
      long limit = hole != null && hole.file().equals(last.file()) ? hole.offset() : Long.MAX_VALUE;
      end = StoreSearch.isWhole(last, limit) ? end : record;
    }
    MessageSet messages = messages(marks.subList(0, end));
    if (end > 0) {
      stretches.add(new Stretch(messages, marks.get(end - 1)));
      added.addAll(messages);
      stale.removeAll(messages);
    }
    return messages;
  }

  private static MessageSet messages(List<Location> marks) {
    return MessageSet.of(marks.stream().map(Location::value).toList());
  }
}
