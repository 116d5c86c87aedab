package org.ordeal.verdict.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.knossos.Knossos;
import org.ordeal.checks.linearizability.LinearizabilityCheck;
import org.ordeal.checks.linearizability.search.ModelMismatchException;
import org.ordeal.history.CheckResult;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.text.Labeled;

/**
 * Request of {@code ordeal check}: history files, model and engine.
 *
 * @param files history files, in the order in which they are to be checked
 * @param model one of {@link org.ordeal.checks.linearizability.Models#names()}
 * @param initial value of a register, or first offset of a log, before the first operation; null
 *     for none
 * @param engine who decides
 * @param conventions resolves the conventions of other tools, such as tuples of key and value
 * @param budget for each file
 * @param knossosClasspath folders and jars with Knossos; null for the class path of this process
 */
public record CheckRequest(
    List<Path> files,
    String model,
    @Nullable Object initial,
    CheckEngine engine,
    UnaryOperator<HistorySource> conventions,
    CheckBudget budget,
    @Nullable String knossosClasspath) {

  /** Engine that decides whether a history is linearizable. */
  public enum CheckEngine implements Labeled {
    /** The engines of Ordeal. */
    NATIVE,
    /** Knossos. */
    KNOSSOS,
    /** Both; it is an error if they disagree. */
    BOTH
  }

  public CheckRequest {
    files = List.copyOf(files);
  }

  /**
   * Checks all files. One that cannot be judged keeps none of the others from it.
   *
   * @param each takes each answer as soon as it is there
   * @param unjudged takes the failure of each file that is unreadable, corrupt or unfit for the
   *     model; its message names the file
   * @return the worst verdict of the judged files
   * @throws IllegalArgumentException if there is no such model
   * @throws org.ordeal.checks.knossos.KnossosMissingException if Knossos is asked for and absent
   * @throws IllegalStateException if the engines contradict each other
   */
  public Verdict run(Consumer<FileCheck> each, Consumer<Exception> unjudged) {
    LinearizabilityCheck check = new LinearizabilityCheck(model, initial);
    Knossos knossos = engine == CheckEngine.NATIVE ? null : Knossos.load(knossosClasspath);
    Verdict worst = Verdict.PASS;
    for (Path file : files) {
      try {
        FileCheck answer = new FileCheck(file.toString(), model, results(file, check, knossos));
        each.accept(answer);
        worst = worst.and(answer.verdict());
      } catch (IOException | HistoryFormatException | IllegalArgumentException failure) {
        unjudged.accept(failure);
      } catch (UncheckedIOException failure) {
        unjudged.accept(new IOException(file + ": " + failure.getMessage(), failure));
      }
    }
    return worst;
  }

  private List<CheckResult> results(
      Path file, LinearizabilityCheck check, @Nullable Knossos knossos) throws IOException {
    if (!Files.exists(file)) {
      throw new NoSuchFileException(file.toString());
    }
    if (!Files.isRegularFile(file)) {
      throw new IOException(file + ": it is no regular file");
    }
    HistorySource history = conventions.apply(HistorySource.of(file));
    if (JepsenDrains.MODELS.contains(model)) {
      history = JepsenDrains.expand(history);
    }

    List<CheckResult> results = new ArrayList<>();
    try {
      if (engine != CheckEngine.KNOSSOS) {
        results.add(check.check(history, budget));
      }
      if (knossos != null) {
        results.add(knossos.check(history, model, initial, budget));
      }
    } catch (ModelMismatchException e) {
      throw new ModelMismatchException(file + ": " + e.getMessage());
    }
    return results;
  }
}
