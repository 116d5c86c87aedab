package org.ordeal.runner.run;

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
    if (run.evidence().isPresent() || !Files.isDirectory(run.file("nodes"))) {
      return Optional.empty();
    }
    List<Path> clients =
        FileTree.directories(run.file("nodes")).stream()
            .filter(node -> NodeKind.CLIENT.names(String.valueOf(node.getFileName())))
            .sorted()
            .toList();
    List<Operation> events = new ArrayList<>();
    if (Files.exists(run.file(JOURNAL))) {
      HistoryReader.readAll(HistorySource.of(run.file(JOURNAL)), (event, _) -> events.add(event));
    }
    try {
      History merged = History.of(HistoryMerge.open(clients, events.iterator()));
      return Optional.of(merged).filter(all -> all.positions().count() > events.size());
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }
}
