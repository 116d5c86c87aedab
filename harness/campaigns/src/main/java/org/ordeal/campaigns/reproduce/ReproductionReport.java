package org.ordeal.campaigns.reproduce;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.runner.run.Invocation;

/**
 * Files that repeat a failure: the schedule, a page with the command and a JUnit test, and the
 * properties of the brokers if they had any.
 *
 * @param request the run whose failure was looked for
 * @param signature its failure
 * @param result what the search found
 */
public record ReproductionReport(RunSpec request, Signature signature, Reproduction result) {

  private static final String SCHEDULE = "repro.json";
  private static final String PROPERTIES = "repro.properties";

  /** Returns the result in one line. */
  public String line() {
    Frequency fresh = result.fresh();
    return "%s: fails in %d of %d fresh runs (95 %%: %.2f to %.2f), %.0f s a run"
        .formatted(
            ScheduleWords.of(result.candidate().schedule()),
            fresh.failures(),
            fresh.runs(),
            fresh.low(),
            fresh.high(),
            result.secondsPerRun());
  }

  /**
   * Writes the files.
   *
   * @return the page
   */
  public Path write(Path directory) {
    Documents.save(directory.resolve(SCHEDULE), result.candidate().schedule());
    if (!request.cluster().properties().isEmpty()) {
      Documents.saveText(
          directory.resolve(PROPERTIES),
          Secrets.hidden(request.cluster().properties()).entrySet().stream()
              .map(property -> property.getKey() + "=" + property.getValue() + "\n")
              .collect(Collectors.joining()));
    }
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
    %s
    ```

    A test for your build, with `%s` in `src/test/resources`:

    ```java
    %s```
    """
        .formatted(
            signature.worst(),
            line(),
            result.original().failures(),
            result.original().runs(),
            result.runs(),
            result.inconclusive(),
            result.complete() ? "" : ", and did not decide every step: more may be left out",
            command(directory),
            SCHEDULE,
            JunitTest.source(request, result.candidate(), result.fresh()));
  }

  /** Returns the command that runs the schedule once. */
  String command(Path directory) {
    List<String> words = Invocation.words(result.candidate().of(request));
    if (!request.cluster().properties().isEmpty()) {
      words.addAll(List.of("--conf", directory.resolve(PROPERTIES).toString()));
    }
    words.addAll(List.of("--exact", "--schedule", directory.resolve(SCHEDULE).toString()));
    return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
  }
}
