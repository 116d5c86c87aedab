package org.ordeal.verdict.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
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
 * @param conventions that all files follow
 * @param budget for each file
 * @param knossosClasspath folders and jars with Knossos; null for the class path of this process
 */
public record CheckRequest(
    List<Path> files,
    String model,
    @Nullable Object initial,
    CheckEngine engine,
    Set<Convention> conventions,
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
    conventions = Set.copyOf(conventions);
  }

  /**
   * Checks all files. One that cannot be judged keeps none of the others from it; the failure of
   * the first such file is thrown at the end, with those of the others suppressed in it.
   *
   * @param each takes each answer as soon as it is there
   * @return the worst verdict
   * @throws IOException if a file cannot be read; the message names it
   * @throws org.ordeal.history.HistoryFormatException if a file is corrupt
   * @throws IllegalArgumentException if there is no such model, or a history does not fit it; the
   *     message names the file
   * @throws org.ordeal.checks.knossos.KnossosMissingException if Knossos is asked for and absent
   * @throws EngineDisagreement if the engines contradict each other
   */
  public Verdict run(Consumer<FileCheck> each) throws IOException {
    LinearizabilityCheck check = new LinearizabilityCheck(model, initial);
    Knossos knossos = engine == CheckEngine.NATIVE ? null : Knossos.load(knossosClasspath);
    Verdict worst = Verdict.PASS;
    Exception unjudged = null;
    for (Path file : files) {
      try {
        FileCheck answer = new FileCheck(file.toString(), model, results(file, check, knossos));
        each.accept(answer);
        worst = worst.and(answer.verdict());
      } catch (IOException | HistoryFormatException | IllegalArgumentException failure) {
        unjudged = first(unjudged, failure);
      } catch (UncheckedIOException failure) {
        unjudged = first(unjudged, new IOException(file + ": " + failure.getMessage(), failure));
      }
    }
    return switch (unjudged) {
      case null -> worst;
      case IOException unreadable -> throw unreadable;
      default -> throw (RuntimeException) unjudged;
    };
  }

  private static Exception first(@Nullable Exception earlier, Exception failure) {
    if (earlier == null) {
      return failure;
    }
    earlier.addSuppressed(failure);
    return earlier;
  }

  private List<CheckResult> results(
      Path file, LinearizabilityCheck check, @Nullable Knossos knossos) throws IOException {
    if (!Files.exists(file)) {
      throw new NoSuchFileException(file.toString());
    }
    if (!Files.isRegularFile(file)) {
      throw new IOException(file + ": it is no regular file");
    }
    HistorySource history = HistorySource.of(file);
    for (Convention convention : Convention.values()) {
      history = conventions.contains(convention) ? convention.resolve(history) : history;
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
    if (results.size() == 2) {
      EngineDisagreement.check(file.toString(), results.get(0), results.get(1));
    }
    return results;
  }
}
