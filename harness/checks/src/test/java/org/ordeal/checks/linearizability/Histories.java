package org.ordeal.checks.linearizability;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.linearizability.search.ObjectModel;
import org.ordeal.checks.linearizability.search.RemainingBudget;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.format.HistoryReader;
import org.ordeal.history.format.HistorySource;

/** Test support: histories with known verdicts, and short ways to check. */
final class Histories {

  /**
   * One line of the table of verdicts.
   *
   * @param file the history
   * @param model its model
   * @param linearizable its verdict
   */
  record Known(Path file, String model, boolean linearizable) {}

  private Histories() {}

  /** Returns the histories of the table of verdicts. */
  static List<Known> known() throws IOException {
    try {
      URL table = Histories.class.getResource("/org/ordeal/checks/histories/verdicts.tsv");
      return known(Path.of(Objects.requireNonNull(table).toURI()).resolveSibling(""));
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  private static List<Known> known(Path folder) throws IOException {
    List<Known> known = new ArrayList<>();
    List<String> lines = Files.readAllLines(folder.resolve("verdicts.tsv"));
    for (String line : lines.subList(1, lines.size())) {
      String[] fields = line.split("\t");
      known.add(new Known(folder.resolve(fields[0]), fields[1], Boolean.parseBoolean(fields[4])));
    }
    return known;
  }

  static List<Operation> read(Path file) throws IOException {
    List<Operation> operations = new ArrayList<>();
    try (HistoryReader reader = HistoryReader.open(file)) {
      reader.forEachRemaining(operations::add);
    }
    return operations;
  }

  static CompiledHistory compile(List<Operation> operations, ObjectModel model) {
    try (OperationStream stream = HistorySource.of("test", operations).open()) {
      return CompiledHistory.compile(stream, model, limits());
    } catch (IOException e) {
      throw new IllegalStateException("a list cannot fail to be read", e);
    }
  }

  static RemainingBudget limits() {
    return new RemainingBudget(CheckBudget.standard());
  }
}
