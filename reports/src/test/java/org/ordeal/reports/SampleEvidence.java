package org.ordeal.reports;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.ordeal.history.ClusterEvent.LoadPaused;
import org.ordeal.history.ClusterEvent.LogEnds;
import org.ordeal.history.ClusterEvent.ProcessorTime;
import org.ordeal.history.ClusterEvent.ProcessorsUsed;
import org.ordeal.history.ClusterEvent.ThreadsDumped;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.format.HistoryWriter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds what an investigation needs to a {@link SampleRun}: logs, samples, a dump, a final read. */
final class SampleEvidence {
  private static final long SECOND = 1_000_000_000L;

  private SampleEvidence() {}

  /** Writes the run, in which each of three brokers logs so many lines a second. */
  static Path write(SampleRun sample, int linesPerSecond, Path run) throws IOException {
    sample.write(run);
    history(sample, run.resolve("history.jsonl"));
    JsonNode results = SampleRun.JSON.readTree(run.resolve("results.json").toFile());
    ArrayNode faults = (ArrayNode) results.get("faults");
    for (int second = 70; second < sample.seconds(); second += 30) {
      ObjectNode fault = (ObjectNode) faults.get(0).deepCopy();
      faults.add(fault.put("startNanos", second * SECOND).put("endNanos", (second + 7) * SECOND));
    }
    SampleRun.JSON.writeValue(run.resolve("results.json").toFile(), results);
    Instant start = Instant.parse(sample.info().origin().startedAt());
    Random random = new Random(1);
    for (String node : List.of("n0", "n1", "n2")) {
      Path logs = Files.createDirectories(run.resolve("nodes/" + node + "/logs"));
      try (Writer out = Files.newBufferedWriter(logs.resolve("store.log"))) {
        for (int i = 0; i < sample.seconds() * linesPerSecond; i++) {
          out.write(
              start.plusMillis(1 + i * 1_000L / linesPerSecond)
                  + " INFO Worker"
                  + (char) ('A' + random.nextInt(26)));
          out.write(
              " - dispatched the commit log to the consume queues and the index, group=broker-a, topic=orders, offset="
                  + i
                  + "\n");
        }
      }
    }
    Files.writeString(
        run.resolve("nodes/n0/console.log"),
        """
        %s WARN skipped the sync%s
        Full thread dump OpenJDK
        "Flusher" #7
           java.lang.Thread.State: BLOCKED (on object monitor)
            at org.example.Store.flush(Store.java:7)%2$s
        JNI global refs: 1
        """
            .formatted(start.plusMillis(15_137), sample.text()));
    return run;
  }

  private static void history(SampleRun sample, Path file) throws IOException {
    List<Operation> lines = new ArrayList<>();
    try (OperationStream in = HistorySource.of(file).open()) {
      while (in.hasNext()) {
        lines.add(in.next());
      }
    }
    for (long at = 1; at < sample.seconds(); at++) {
      long end = at * 100_000;
      var time = new ProcessorTime(100 + at % 7 * 50, 0, 0);
      lines.add(new LogEnds(Map.of("n0", end, "n1", end - 4_000, "n2", end)).at(0, at * SECOND));
      lines.add(new ProcessorsUsed(1_000, 2, Map.of("n0", time, "n1", time)).at(0, at * SECOND));
    }
    lines.add(new LoadPaused(true).at(0, 25 * SECOND));
    lines.add(new LoadPaused(false).at(0, 27 * SECOND));
    lines.add(new ThreadsDumped("n0").at(0, 50 * SECOND));
    long end = sample.seconds() * SECOND;
    add(lines, 15_141_000_000L, "send", "n0", List.of(1_404L, "m-17-8201"));
    add(lines, 26 * SECOND, "review", "n0", List.of(List.of(1_404L, "m-17-8201")));
    add(lines, end, "drain", "n1", List.of(List.of(1_404L, "another")));
    add(lines, end, "drain-end", "n2", List.of(0L, 1_400L));
    lines.sort(Comparator.comparingLong(Operation::time));
    Files.delete(file);
    try (HistoryWriter out = HistoryWriter.create(file)) {
      for (int i = 0; i < lines.size(); i++) {
        out.write(lines.get(i).withIndex(i));
      }
    }
  }

  private static void add(List<Operation> lines, long nanos, String f, String node, Object value) {
    for (OperationType type : List.of(OperationType.INVOKE, OperationType.OK)) {
      lines.add(new Operation(0, nanos, 0, type, f, value, "orders-3", node, null));
    }
  }
}
