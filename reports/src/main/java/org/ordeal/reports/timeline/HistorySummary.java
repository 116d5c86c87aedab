package org.ordeal.reports.timeline;

import static org.ordeal.history.LogOperations.FINAL_READ;
import static org.ordeal.history.LogOperations.FINAL_READ_END;
import static org.ordeal.history.LogOperations.FOUND_IN_FILES;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.ClusterEvent.LoadCarried;
import org.ordeal.history.ClusterEvent.LoadPaused;
import org.ordeal.history.ClusterEvent.LogEnds;
import org.ordeal.history.ClusterEvent.NodeStarted;
import org.ordeal.history.ClusterEvent.ProcessorsUsed;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.ThreadsDumped;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistoryReader;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.model.run.RunEvidence.Round;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.timeline.LogSelection.LogLine;

/**
 * Summary of a history for a report: the load over time, who led when, Ordeal's own steps, and the
 * samples of lag and processors. Made in one pass; its size does not grow with the load.
 */
public final class HistorySummary {
  private static final int MAX_KINDS = 20;
  private static final int MAX_SPANS = 5_000;
  private static final int MAX_ERROR_CHARACTERS = 500_000;

  /** Names of Ordeal's own operations, beside the inspections. */
  private static final Set<String> FINAL_READS = Set.of(FINAL_READ, FINAL_READ_END, FOUND_IN_FILES);

  private static final String OWN = "own";

  private final TimeBins bins = new TimeBins();
  private final Set<String> kinds = new TreeSet<>();
  private final Map<String, RoleSpan> open = new LinkedHashMap<>();
  private final Map<String, RoleChanged> answers = new TreeMap<>();
  private final List<RoleSpan> spans = new ArrayList<>();
  private final List<List<Object>> events = new ArrayList<>();
  private final ReplicaContents replicas;
  private final LogSelection errors;
  private final RunObservations observations;
  private final RoundCounts rounds;
  private long lastWriteNanos;
  private long startNanos = -1;
  private long endNanos;
  private @Nullable String problem;

  private HistorySummary(
      List<FaultRecord> faults,
      List<Round> rounds,
      List<QueueOffset> places,
      Set<Long> focusSeconds) {
    this.rounds = new RoundCounts(rounds);
    observations = new RunObservations(faults);
    replicas = new ReplicaContents(places);
    errors = new LogSelection(focusSeconds, MAX_ERROR_CHARACTERS);
  }

  /**
   * Span of time in which a node had a role.
   *
   * @param elected whether it leads, and its answer before had another role or term
   */
  public record RoleSpan(
      String node,
      String group,
      BrokerRole role,
      String term,
      boolean elected,
      long from,
      long to) {}

  /** A summary of nothing, with the reason why. */
  public static HistorySummary none(String why) {
    HistorySummary summary = new HistorySummary(List.of(), List.of(), List.of(), Set.of());
    summary.problem = why;
    return summary;
  }

  /**
   * Summarizes a history file; what could not be read is told by {@link #problem}.
   *
   * @param places offsets at which the replicas are compared
   * @param focusSeconds seconds of the run whose failed requests are preferred
   */
  public static HistorySummary read(
      Path file,
      HistorySource content,
      List<FaultRecord> faults,
      List<Round> rounds,
      List<QueueOffset> places,
      Set<Long> focusSeconds) {
    HistorySummary summary = new HistorySummary(faults, rounds, places, focusSeconds);
    try {
      summary.problem = HistoryReader.readAll(content, (line, _) -> summary.add(line)).orElse(null);
    } catch (IOException | RuntimeException e) {
      // A report of what is known is better than none; the reader is told what is missing.
      // Pages are passed on, so they do not tell where on this machine the file was.
      summary.problem =
          "The history could not be read to its end: "
              + String.valueOf(e.getMessage())
                  .replace(file.toString(), String.valueOf(file.getFileName()));
    }
    for (RoleSpan span : summary.open.values()) {
      summary.close(span, summary.endNanos);
    }
    return summary;
  }

  private void add(Operation operation) {
    endNanos = Math.max(endNanos, operation.time());
    if (operation.byNemesis()) {
      ClusterEvent event = ClusterEvent.of(operation);
      if (event instanceof ProcessorsUsed used) {
        observations.add(operation.time(), used);
      }
      switch (event) {
        case RoleChanged change -> role(operation, change);
        case ProcessorsUsed _,
            LogEnds _,
            LoadPaused _,
            LoadCarried _,
            BrokersRestarted _,
            ThreadsDumped _,
            NodeStarted _ ->
            events.add(
                Arrays.asList(
                    operation.time(), operation.f(), operation.type().label(), operation.value()));
        default -> {}
      }
      return;
    }
    observations.add(operation);
    rounds.add(operation);
    String f = operation.f();
    startNanos = startNanos < 0 ? operation.time() : startNanos;
    if (operation.type() == OperationType.INVOKE) {
      lastWriteNanos = LogOperations.writes(f) ? operation.time() : lastWriteNanos;
      return;
    }
    replicas.add(operation);
    if (LogOperations.inspects(f)
        || FINAL_READS.contains(f)
        || f.equals(LogOperations.GARBLED_ANSWER)) {
      bins.count(OWN, operation.time() - startNanos);
    } else if (kinds.size() < MAX_KINDS || kinds.contains(f)) {
      kinds.add(f);
      bins.count(f + "/" + operation.type(), operation.time() - startNanos);
    }
    if (operation.type() != OperationType.OK) {
      String node = operation.node() == null ? "" : " on " + operation.node();
      String text =
          (operation.type() == OperationType.FAIL ? "WARN failed: " : "WARN no clear answer: ")
              + f
              + " "
              + Objects.toString(operation.key(), "")
              + node
              + ": "
              + Objects.toString(operation.error(), "no reason");
      errors.offer(
          new LogLine(
              operation.time() / 1_000_000,
              "history",
              operation.index() + 1,
              Figures.brief(text, 400)));
    }
  }

  /** Returns the rounds of a series; none if the history could not be read to its end. */
  public List<CountedRound> rounds() {
    return problem == null ? rounds.rounds() : List.of();
  }

  private void role(Operation operation, RoleChanged change) {
    String node = change.node();
    boolean changed = change.role().answered() && !change.equals(answers.put(node, change));
    boolean elected = changed && change.role() == BrokerRole.LEADER;
    String term = change.term().isPresent() ? Long.toString(change.term().getAsLong()) : "";
    long now = operation.time();
    RoleSpan begun = new RoleSpan(node, change.group(), change.role(), term, elected, now, now);
    RoleSpan before = open.get(node);
    if (before != null) {
      if (before.role() == begun.role() && before.term().equals(begun.term())) {
        return;
      }
      close(before, operation.time());
    }
    open.put(node, begun);
  }

  private void close(RoleSpan span, long to) {
    if (spans.size() < MAX_SPANS) {
      spans.add(
          new RoleSpan(span.node, span.group, span.role, span.term, span.elected, span.from, to));
    }
  }

  /** Returns the reason why this may be incomplete; null where it is complete. */
  public @Nullable String problem() {
    return problem;
  }

  /** Returns a sentence for each symptom that violates no guarantee. */
  public List<String> observations() {
    return observations.sentences();
  }

  /** Returns the names of the load's operations, without those by which Ordeal inspects. */
  public List<String> kinds() {
    return List.copyOf(kinds);
  }

  /** Returns plain data for the page's script, in a new map. Bins count from {@code start}. */
  Map<String, Object> data() {
    Map<String, Object> load = new TreeMap<>();
    for (String f : kinds) {
      load.put(
          f,
          Stream.of(OperationType.OK, OperationType.FAIL, OperationType.INFO)
              .map(type -> bins.counts(f + "/" + type))
              .toList());
    }
    Map<String, Object> data = new TreeMap<>(Map.of("load", load, OWN, bins.counts(OWN)));
    data.putAll(Map.of("start", startNanos, "end", endNanos, "lastWrite", lastWriteNanos));
    data.putAll(Map.of("bin", bins.widthNanos(), "events", events, "roles", spans));
    data.putAll(Map.of("replicas", replicas.data(), "errors", errors.lines()));
    return data;
  }

  /** Spans of roles in order of their end; every node has at least one. */
  public List<RoleSpan> roles() {
    return spans;
  }
}
