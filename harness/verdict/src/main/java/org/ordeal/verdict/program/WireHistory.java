package org.ordeal.verdict.program;

import static org.ordeal.verdict.program.WireMessages.NEVER;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.delivery.LedgerCheck;
import org.ordeal.history.Anomaly;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.ClusterEvent.LogsUnread;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.verdict.program.WireEvent.OutputSeen;
import org.ordeal.verdict.program.WireEvent.WireCopy;
import org.ordeal.verdict.program.WireMessages.ProgramMessage;
import org.ordeal.verdict.program.WireMessages.WireDelivery;

/**
 * Writes a program's traffic as operations: for the history of its run, for the story of a key, and
 * for the check {@code ledger}. Each operation has a process of its own. For one use.
 */
public final class WireHistory {
  /** Begins the names of a program's operations in the history of a run. */
  private static final String PREFIX = "program-";

  /** A send to a topic, from its first attempt on. */
  public static final String SEND = PREFIX + "send";

  /**
   * Age up to which a fault is assumed to take a message: a broker's longest flush interval and the
   * kernel's write-back. Only Ordeal's own messages, in the same logs, are followed in the files.
   */
  private static final Duration AT_RISK = Duration.ofSeconds(40);

  /** Above the processes of Ordeal's own clients. */
  private static final int FIRST_PROCESS = 2_000_000_000;

  private static final int MAX_STORY = 8;

  private final List<Operation> lines = new ArrayList<>();

  private WireHistory() {}

  /** Begins a ledger with the faults and roles up to the end of its last read. */
  WireHistory(List<NemesisOp> nemesis, long endNanos) {
    lines.add(new LogsUnread(AT_RISK).at(0, 0));
    nemesis.stream()
        .filter(op -> op.startNanos() <= endNanos && !(op.event() instanceof LogRead))
        .forEach(op -> lines.add(op.invocation()));
    add(LogOperations.FINAL_READ_END, "", List.of(0L, 0L), null, endNanos + 1, endNanos + 1);
  }

  /** Returns whether a line of a run's history is of the user's program. */
  public static boolean has(Operation line) {
    return !line.byNemesis() && line.f().startsWith(PREFIX);
  }

  /** Returns other events and the traffic in a program's directory, in order of time. */
  public static Iterable<Operation> merged(Iterable<Operation> others, Path directory) {
    try (Stream<String> file = Files.lines(directory.resolve(WireEvent.FILE))) {
      List<WireEvent> events = WireEvent.read(directory, file.count());
      WireHistory history = new WireHistory();
      others.forEach(history.lines::add);
      new WireMessages(events, new GroupMembers(events, 0)).all.forEach(history::life);
      return history.sorted();
    } catch (IOException | UncheckedIOException unread) {
      return others; // The run has no program, or the judge reports the gap.
    }
  }

  /** Returns what became of the last messages with a key, and the first lines that name the key. */
  static List<Operation> story(WireMessages messages, String key) {
    WireHistory story = new WireHistory();
    messages.named(key).reversed().stream().limit(MAX_STORY).forEach(story::life);
    var names = Pattern.compile("(?<!\\w)" + Pattern.quote(key) + "(?!\\w)").asPredicate();
    var output = messages.events(OutputSeen.class).filter(one -> one.text().contains(key));
    for (OutputSeen one : output.filter(one -> names.test(one.text())).limit(MAX_STORY).toList()) {
      story.add(PREFIX + "print", key, one.text(), one.client(), one.nanos(), one.nanos());
    }
    story.lines.removeIf(one -> one.type() == OperationType.INVOKE);
    return story.sorted();
  }

  /** A delivery lasts from the message's due time, and the steps after it from the delivery. */
  private void life(ProgramMessage message) {
    String value = message.value;
    String server = message.send.source().server();
    long sent = Math.min(message.send.nanos(), message.failedNanos - ProgramCheck.EXPOSED_NANOS);
    add(SEND, message.wire.topic(), value, server, sent, message.answeredNanos());
    if (!message.acknowledged()) {
      lines.add(lines.removeLast().withType(OperationType.INFO));
    }
    for (WireDelivery one : message.allDeliveries().toList()) {
      String key = one.fetch.group() + "@" + one.copy.queue();
      String client = one.fetch.source().client();
      long came = one.fetch.nanos();
      add(PREFIX + "receive", key, value, client, message.dueNanos, came);
      add(PREFIX + "process", key, value, client, came, one.processedNanos);
      add(PREFIX + "retry", key, value, client, came, one.failedNanos);
      add(PREFIX + "commit", key, value, client, came, one.committedNanos);
    }
  }

  /** Adds a message to a ledger, if an answer or a delivery has shown that it was stored. */
  void send(ProgramMessage message) {
    var answer = Optional.ofNullable(message.answer);
    var first = message.allDeliveries().findFirst();
    long shown = answer.map(a -> a.nanos()).orElse(first.map(d -> d.fetch.nanos()).orElse(NEVER));
    String queue = answer.map(a -> a.queue()).orElse(first.map(d -> d.copy.queue()).orElse(""));
    String server = message.send.source().server();
    if (shown != NEVER) {
      add(LogOperations.SEND, queue, message.value, server, message.send.nanos(), shown);
      lines.add(lines.removeLast().withValue(List.of(message.offset, message.value)));
    }
  }

  /** Adds to a ledger that a master served a message, unless the copy is null. */
  void read(String name, ProgramMessage message, @Nullable WireCopy copy, long nanos) {
    if (copy != null) {
      add(name, copy.queue(), List.of(List.of(copy.offset(), message.value)), null, nanos, nanos);
    }
  }

  /** Returns the losses of a ledger, with the faults that explain them. */
  List<Anomaly> losses() {
    return new LedgerCheck().judge(History.of(sorted().iterator()), CheckBudget.standard()).found();
  }

  private List<Operation> sorted() {
    lines.sort(Comparator.comparingLong(Operation::time));
    return IntStream.range(0, lines.size()).mapToObj(i -> lines.get(i).withIndex(i)).toList();
  }

  /** Adds an operation that has succeeded, unless it never ended. */
  private void add(String f, String key, Object value, @Nullable String node, long from, long to) {
    if (to != NEVER) {
      int process = FIRST_PROCESS + lines.size();
      Operation done = new Operation(0, to, process, OperationType.OK, f, value, key, node, null);
      lines.add(done.withType(OperationType.INVOKE).by(process, Math.min(from, to)));
      lines.add(done);
    }
  }
}
