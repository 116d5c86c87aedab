package org.ordeal.campaigns.reproduce;

import java.nio.file.Path;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.ShellWords;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;

/**
 * Files that repeat a failure: its whole specification, and a page about it.
 *
 * @param request the run whose failure was looked for
 * @param signature its failure
 * @param result what the search found
 */
public record ReproductionReport(RunSpec request, Signature signature, Reproduction result) {

  private static final String SPEC = "repro.json";

  /** Returns the result in one line. */
  public String line() {
    Frequency fresh = result.fresh();
    return "%s: fails in %d of %d fresh runs (95 %%: %s), %.0f s a run"
        .formatted(
            ScheduleText.of(result.candidate().schedule()),
            fresh.failures(),
            fresh.runs(),
            fresh.interval(),
            result.secondsPerRun());
  }

  /**
   * Writes the files.
   *
   * @return the page
   */
  public Path write(Path directory) {
    SpecFile.write(directory.resolve(SPEC), result.candidate().of(request));
    Path page = directory.resolve("repro.md");
    Documents.saveText(page, page(directory));
    return page;
  }

  private String page(Path directory) {
    return """
    # Reproduction of `%s`

    %s.

    The whole schedule failed in %d of %d runs. The search took %d runs, %d of them inconclusive%s.

    ```
    ordeal run --spec %s
    ```

    For a JUnit test, copy the file into your project, and name it in `@Faults(spec = "...")`.
    """
        .formatted(
            signature.worst(),
            line(),
            result.original().failures(),
            result.original().runs(),
            result.runs(),
            result.inconclusive(),
            result.complete() ? "" : ", and did not decide every step: more may be left out",
            ShellWords.quoted(directory.resolve(SPEC).toString()));
  }
}
