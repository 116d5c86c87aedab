package org.ordeal.runner.run;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Operation;
import org.ordeal.history.format.HistoryReader;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.workloads.recorder.HistoryMerge;

/** Reads what a run has recorded that was killed before it could write its history. */
public final class KilledRun {

  /** The journal of the nemesis, relative to the directory of the run. */
  static final String JOURNAL = "nodes/nemesis.jsonl";

  private KilledRun() {}

  /**
   * Merges the files of the clients and the journal of the nemesis. Writes nothing.
   *
   * @return empty if the run has stored its evidence, or no client has recorded anything
   */
  public static Optional<History> history(RunDirectory run) throws IOException {
    // The evidence follows the history. Without it, history.jsonl may be half written.
    if (run.evidence().isPresent()) {
      return Optional.empty();
    }
    HistoryFile recorded = recorded(run, 0);
    try {
      History merged =
          History.of(HistoryMerge.open(recorded.clients(), recorded.events().iterator()));
      return Optional.of(merged)
          .filter(all -> all.positions().count() > Iterables.size(recorded.events()));
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }

  /** Finds the files of the clients, and reads the journal. No client may run any more. */
  static HistoryFile recorded(RunDirectory run, long startMillis) throws IOException {
    Path nodes = run.file("nodes");
    List<Path> all = Files.isDirectory(nodes) ? FileTree.directories(nodes) : List.of();
    List<Path> clients =
        all.stream()
            .filter(node -> NodeKind.CLIENT.names(String.valueOf(node.getFileName())))
            .sorted()
            .toList();
    List<Operation> events = new ArrayList<>();
    if (Files.exists(run.file(JOURNAL))) {
      HistoryReader.readAll(HistorySource.of(run.file(JOURNAL)), (event, _) -> events.add(event));
    }
    Phases phases = Phases.of(List.of(), Long.MAX_VALUE);
    // Without the records of the faults, no latency can be given to a phase: so none is logged.
    return new HistoryFile(clients, events, phases, -1, startMillis, host -> host);
  }
}
