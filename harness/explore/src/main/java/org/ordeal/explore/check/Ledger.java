package org.ordeal.explore.check;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations.Category;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.workloads.client.WholeMessage;

/**
 * The requests of the recorded load, placed in the record of the disk. A point of the record is the
 * number of its events that have happened. Immutable.
 *
 * @param entries in order of their answers
 * @param untested the anomalies that the broker showed without any crash, because it lacks a
 *     feature as a whole
 * @param form a hash of the messages as they were sent; the ledger has only their names
 */
public record Ledger(List<LedgerEntry> entries, Set<AnomalyKind> untested, int form) {

  /** The point of an acknowledgement that never came, or of a write that was not lost. */
  public static final int NEVER = Integer.MAX_VALUE;

  /** The topic of all messages. Queues 0 and 1 are busy with plain messages. */
  public static final String TOPIC = "Explored";

  static final String GROUP = "explorers";
  static final int DELAYED_QUEUE = 2;
  static final int HALF_QUEUE = 3;

  /** Gets so few plain messages that the commit log rolls between two of them. */
  static final int QUIET_QUEUE = 4;

  static final int QUEUES = 5;

  /** The kinds of request. */
  public enum RequestType {
    SEND(Category.SEND),
    /** A message with an exact time of delivery. */
    TIMER(Category.DELAYED_SEND),
    /** A message with a delay level. */
    DELAY(Category.DELAYED_SEND),
    HALF(Category.HALF_MESSAGE),
    COMMIT(Category.HALF_MESSAGE),
    ROLLBACK(Category.HALF_MESSAGE),
    /** A pop that is never acknowledged, named after the newest message of the quiet queue. */
    POP(Category.DELIVERY),
    OFFSET(Category.OFFSET_COMMIT),
    TOPIC(Category.NAME_CHANGE);

    final Category kind;

    RequestType(Category kind) {
      this.kind = kind;
    }
  }

  /**
   * One request.
   *
   * @param name the value of a message, or the name of a topic
   * @param bytes length of a message's body
   * @param number the offset that is committed; the time of a timer or pop, in epoch milliseconds
   */
  public record LoadRequest(RequestType action, String name, int queue, int bytes, long number) {

    /** Messages that share a key, so that few queries find them all. */
    private static final int MESSAGES_OF_A_KEY = 16;

    WholeMessage message() {
      return new WholeMessage(name, bytes);
    }

    /** Returns the key that a plain message shares with its neighbours. */
    String sharedKey() {
      return "shared-" + (action == RequestType.SEND ? number / MESSAGES_OF_A_KEY : "none");
    }

    /** Returns the properties that a consumer must get. */
    Map<String, String> properties() {
      Map<String, String> properties = message().properties();
      properties.merge("KEYS", " " + sharedKey(), String::concat);
      return properties;
    }
  }

  /**
   * The answer to a send.
   *
   * @param offset in its queue
   * @param position in the commit log
   */
  public record SendReceipt(long offset, long position) {
    /** Stands for the answer to another request, or for none. */
    public static final SendReceipt NONE = new SendReceipt(-1, -1);
  }

  /**
   * A request and its answer.
   *
   * @param invoked no image up to this point knows of the request
   * @param acknowledged every image from this point on answers for it; or {@link #NEVER}
   * @param millis time of the answer, from the start of the load
   */
  public record LedgerEntry(
      LoadRequest request, SendReceipt receipt, int invoked, int acknowledged, long millis) {}

  public Ledger {
    entries = List.copyOf(entries);
    untested = Set.copyOf(untested);
  }

  public Ledger(List<LedgerEntry> entries, Set<AnomalyKind> untested) {
    this(entries, untested, form(entries));
  }

  private static int form(List<LedgerEntry> entries) {
    return entries.stream()
        .map(LedgerEntry::request)
        .filter(request -> request.bytes > 0)
        .mapToInt(r -> r.properties().hashCode() + Arrays.hashCode(r.message().body()))
        .sum();
  }

  /**
   * Reads a ledger.
   *
   * @throws UsageException if this version would take its messages for damaged ones
   */
  public static Ledger read(Path file) {
    Ledger ledger = Documents.read(file, Ledger.class);
    if (ledger.form != form(ledger.entries)) {
      throw new UsageException(
          "%s is from a version of Ordeal that sent other messages. Explore again."
              .formatted(file));
    }
    return ledger;
  }

  /** Returns the requests that were acknowledged up to a point. */
  public List<LedgerEntry> acknowledged(int point) {
    return entries.stream()
        .filter(entry -> entry.acknowledged != NEVER && entry.acknowledged <= point)
        .toList();
  }
}
