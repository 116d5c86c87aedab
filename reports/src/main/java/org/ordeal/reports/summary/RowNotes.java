package org.ordeal.reports.summary;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.history.Verdict;
import org.ordeal.reports.Headline;
import org.ordeal.reports.RepeatSpec;
import org.ordeal.reports.summary.SummaryRow.RowStatus;

/** The lines that a page adds to a row from the runs behind it. Immutable. */
final class RowNotes {

  /** Headlines of a failed run that a row names. */
  private static final int MAX_HEADLINES = 2;

  private static final String REPEAT = "Repeat it: ordeal run --spec ";

  private final Map<Path, SummaryRun> runs;

  RowNotes(List<SummaryRun> runs) {
    this.runs =
        runs.stream().collect(toMap(run -> key(run.directory()), run -> run, (first, _) -> first));
  }

  private static Path key(Path directory) {
    return directory.toAbsolutePath().normalize();
  }

  private Optional<SummaryRun> run(Path directory) {
    return Optional.ofNullable(runs.get(key(directory)));
  }

  /** Returns the row's own advice, and then what to do about a failure. */
  public List<String> lines(SummaryRow row) {
    List<String> lines = new ArrayList<>(row.advice());
    if (row.status() == RowStatus.FAIL) {
      row.evidence().stream().findFirst().flatMap(this::run).ifPresent(run -> advise(run, lines));
    } else if (row.verdict() == Verdict.PASS && !row.status().isExcused()) {
      otherFailure(row).ifPresent(lines::add);
    }
    return lines;
  }

  private static void advise(SummaryRun run, List<String> lines) {
    if (lines.isEmpty()) {
      lines.add("What to do: open run 1. Its page shows what happened, with the servers' logs.");
    }
    if (lines.stream().noneMatch(line -> line.startsWith(REPEAT))) {
      RepeatSpec.of(run.directory(), run.simulated())
          .ifPresent(spec -> lines.add(REPEAT + spec.argument()));
    }
  }

  /** One run serves several rows, so a row that passed may lead to a page that says "fail". */
  private Optional<String> otherFailure(SummaryRow row) {
    for (int i = 0; i < row.evidence().size(); i++) {
      Optional<SummaryRun> run = run(row.evidence().get(i));
      if (run.isPresent() && run.get().results().verdict() == Verdict.FAIL) {
        String what =
            Headline.all(run.get().results()).stream()
                .limit(MAX_HEADLINES)
                .map(Headline::what)
                .collect(joining(". "));
        return Optional.of(
            "Run %d failed, for a reason that does not count against this row: %s."
                .formatted(i + 1, what));
      }
    }
    return Optional.empty();
  }

  /** Returns the text that follows the link to a run: its verdict, unless it passed. */
  public String verdict(Path directory) {
    return run(directory)
        .map(run -> run.results().verdict())
        .filter(verdict -> verdict != Verdict.PASS)
        .map(verdict -> " (%s)".formatted(verdict.label()))
        .orElse("");
  }
}
