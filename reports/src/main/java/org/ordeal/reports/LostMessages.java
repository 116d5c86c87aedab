package org.ordeal.reports;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.LogOperations;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure.Span;
import org.ordeal.history.format.TextFiles;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.history.typed.Sighting;

/**
 * {@code lost.txt}: a line for each acknowledged message that consumers do not get, with tabs
 * between the fields. It is a text file so that browsers and build servers show it. Immutable.
 *
 * @param rows in the order of the acknowledgements
 */
public record LostMessages(List<LostMessage> rows) {
  static final String FILE = "lost.txt";

  private static final String HEADINGS =
      "message\tanomaly\tqueue\toffset\tacknowledged_by\tacknowledged_at_s\tconsumer_group";
  private static final String UNKNOWN = "-";

  private static final Set<AnomalyKind> KINDS =
      Set.of(
          AnomalyKind.LOST,
          AnomalyKind.UNREADABLE,
          AnomalyKind.GONE_AFTER_RESTART,
          AnomalyKind.NEVER_DELIVERED,
          AnomalyKind.SKIPPED,
          AnomalyKind.COMMITTED_MISSING,
          AnomalyKind.NEVER_ASKED);

  /** Losses that are further apart have separate bars in the timeline. */
  private static final long GAP_NANOS = 1_000_000_000L;

  /**
   * One message; a text that is not known is a dash.
   *
   * @param nanos when it was acknowledged, since the start of the run; -1 if that is not known
   * @param group the consumer group that has missed it, if others may have got it
   */
  record LostMessage(
      String message,
      String anomaly,
      String queue,
      String offset,
      String node,
      long nanos,
      String group) {

    static LostMessage of(Anomaly anomaly, History history) {
      Optional<Operation> answer =
          anomaly.operations().stream()
              .filter(one -> one.type() == OperationType.OK && LogOperations.appends(one.f()))
              .findFirst()
              .or(
                  () ->
                      Optional.ofNullable(anomaly.details().message())
                          .map(id -> history.acknowledgement(history.message(id))));
      QueueOffset place = AnomalyStory.place(anomaly);
      return new LostMessage(
          field(anomaly.details().message()),
          anomaly.kind().id(),
          field(place == null ? anomaly.key() : place.queue()),
          field(place == null ? null : place.offset()),
          field(answer.map(Operation::node).orElse(null)),
          answer.map(Operation::time).orElse(-1L),
          field(anomaly.details().group()));
    }

    static LostMessage onSlaveOnly(Sighting copy, Operation answer) {
      return new LostMessage(
          field(copy.message().value()),
          MessageCounts.FOLLOWER_ONLY,
          field(copy.key()),
          field(copy.offset()),
          field(answer.node()),
          answer.time(),
          UNKNOWN);
    }

    private static String field(@Nullable Object value) {
      return Objects.toString(value, UNKNOWN).replaceAll("\\p{C}|\\R", " ");
    }

    String line() {
      String seconds = nanos < 0 ? UNKNOWN : String.format(Locale.ROOT, "%.6f", nanos / 1e9);
      return String.join("\t", message, anomaly, queue, offset, node, seconds, group);
    }

    /** Reads a line; returns nothing for the headings, and for a line that somebody has damaged. */
    static Stream<LostMessage> parse(String line) {
      String[] fields = line.split("\t", -1);
      if (fields.length != 7 || !fields[5].matches("-|\\d{1,9}\\.\\d+")) {
        return Stream.empty();
      }
      long nanos = fields[5].equals(UNKNOWN) ? -1 : Math.round(Double.parseDouble(fields[5]) * 1e9);
      return Stream.of(
          new LostMessage(fields[0], fields[1], fields[2], fields[3], fields[4], nanos, fields[6]));
    }
  }

  /**
   * Lists the missing messages of a run.
   *
   * @param anomalies all of them, waived or not; several checks may report one message
   */
  public static LostMessages of(Results results, List<Anomaly> anomalies, History history) {
    Stream<LostMessage> reported =
        anomalies.stream()
            .filter(anomaly -> KINDS.contains(anomaly.kind()))
            .map(anomaly -> LostMessage.of(anomaly, history));
    return new LostMessages(
        Stream.concat(reported, results.followerOnly() > 0 ? onSlavesOnly(history) : Stream.empty())
            .distinct()
            .sorted(Comparator.comparingLong(LostMessage::nanos))
            .toList());
  }

  /** Returns the examples that stored results have. */
  static LostMessages examples(Results results) {
    List<Anomaly> anomalies =
        results.checks().values().stream().flatMap(one -> one.anomalies().stream()).toList();
    return of(results, anomalies, History.of(Collections.emptyIterator()));
  }

  /**
   * Returns what the final read got from a slave, and not from its master. Checks only count it.
   */
  private static Stream<LostMessage> onSlavesOnly(History history) {
    Map<String, String> masterOfGroup = new HashMap<>();
    history
        .events(RoleChanged.class)
        .filter(change -> change.role() == BrokerRole.LEADER)
        .forEach(change -> masterOfGroup.put(change.group(), change.node()));
    Map<String, String> masterOfQueue = new HashMap<>();
    history
        .all(ScanEndOp.class)
        .filter(end -> end.isFinalRead() && (end.ok() || end.endsShort()))
        .filter(end -> masterOfGroup.containsValue(end.node()))
        .forEach(end -> masterOfQueue.put(end.key(), end.node()));
    List<LostMessage> rows = new ArrayList<>();
    for (IndexedMessage message : history.messages()) {
      Operation answer = history.acknowledgement(message);
      List<Sighting> copies = history.sightings(message).filter(Sighting::isFinal).toList();
      String master = copies.isEmpty() ? null : masterOfQueue.get(copies.getFirst().key());
      if (answer != null
          && master != null
          && copies.stream().noneMatch(copy -> copy.node().equals(master))) {
        rows.add(LostMessage.onSlaveOnly(copies.getFirst(), answer));
      }
    }
    return rows.stream();
  }

  /** Reads the file of a run; empty if it has none. */
  static Optional<LostMessages> read(Path runDirectory) throws IOException {
    Path file = runDirectory.resolve(FILE);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    return Optional.of(
        new LostMessages(Files.readAllLines(file).stream().flatMap(LostMessage::parse).toList()));
  }

  /** Writes the file of a run, unless there is no message to name. */
  public void write(Path runDirectory) throws IOException {
    if (!rows.isEmpty()) {
      TextFiles.write(
          runDirectory.resolve(FILE),
          rows.stream().map(LostMessage::line).collect(joining("\n", HEADINGS + "\n", "\n")));
    }
  }

  /** Returns the times in which the messages of one anomaly were acknowledged. */
  public List<Span> spans(String anomaly) {
    List<Span> spans = new ArrayList<>();
    for (LostMessage row : rows) {
      if (row.nanos >= 0 && row.anomaly.equals(anomaly)) {
        boolean continues = !spans.isEmpty() && row.nanos - spans.getLast().toNanos() < GAP_NANOS;
        spans.add(new Span(continues ? spans.removeLast().fromNanos() : row.nanos, row.nanos));
      }
    }
    return spans;
  }
}
