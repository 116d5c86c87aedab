package org.ordeal.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.findings.Labeller;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results;
import org.ordeal.history.Results.LoggedWarning;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.ReportWriter;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.verdict.Judge;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.node.ObjectNode;

final class ConsoleTest {

  @Test
  void shouldKeepRepeatsAndLoggedDefectsInAShortAnswer() {
    RunDirectory run = new RunDirectory(Path.of("../verdict/src/test/runs/application"));
    Results passed = Judge.of(run).judge(CheckBudget.standard());
    assertThat(outcome(run, passed, false))
        .contains("were repeats")
        .doesNotContain("unknown: ", "System under test");

    String logged = "The log of n0 shows a known defect.";
    ObjectNode tree = (ObjectNode) Documents.tree(passed);
    tree.putArray("loggedDefects").add(logged);
    assertThat(outcome(run, Documents.strict("results", tree, Results.class), false).lines())
        .contains(logged);

    tree.put("verdict", "fail")
        .putArray("doubts")
        .add(Documents.tree(new InconclusiveReason(InconclusiveReason.Kind.HARNESS, "No space.")));
    assertThat(outcome(run, Documents.strict("results", tree, Results.class), false))
        .contains("unknown: No space.");

    tree.put("verdict", "unknown").put("reason", "The run proves nothing: No space.");
    assertThat(outcome(run, Documents.strict("results", tree, Results.class), false))
        .containsOnlyOnce("proves nothing")
        .containsOnlyOnce("No space.");
  }

  @Test
  void shouldEndWithTheHeadlineAndCountFromTheEffectOfAFault() {
    assertThat(outcome("waived-power-loss"))
        .containsSubsequence(
            "fault  1  power-loss n0 (master)  pass        writes resumed 1.3 s after the fault was lifted (it lasted 9.8 s)",
            " sends: 780 acknowledged",
            "\n22 of 780 acknowledged messages were lost, as these settings allow. Producers")
        .doesNotContain("failed ");
  }

  @Test
  void shouldBeginThePermittedLossWithTheLossAndEndItWithTheRemedy() {
    assertThat(outcome("waived-power-loss").replaceAll("\\s+", " "))
        .containsSubsequence(
            "22 of 780", "Producers", "To keep more, set flushDiskType=SYNC_FLUSH.")
        .containsOnlyOnce("To keep more")
        .doesNotContain("pass: ");
  }

  @Test
  void shouldSumUpWhatHeldInAWorkloadOfManyKinds() {
    assertThat(outcome("application"))
        .containsPattern("\\d+ messages are still served and \\d+ other acknowledgements passed");
  }

  @Test
  void shouldEndWithTheTableOfAcknowledgementsAndShowItOnThePage(@TempDir Path copy)
      throws IOException {
    assertThat(outcome("../holds/sync-master"))
        .containsPattern("\nbatch +yes +yes +no\n")
        .doesNotContain("fault  1");

    RunDirectory run = new RunDirectory(Path.of("../verdict/src/test/holds/sync-master"));
    Files.copy(run.file("run.json"), copy.resolve("run.json"));
    Documents.write(copy.resolve("results.json"), Judge.of(run).judge(CheckBudget.standard()));
    ReportWriter.write(copy, null);
    assertThat(copy.resolve("report.html")).content().contains("OK is sent after", "<b>yes</b>");
  }

  @Test
  void shouldNameRefusalsInTheWordsOfTheBroker(@TempDir Path copy) throws IOException {
    RunDirectory run = new RunDirectory(Path.of("../verdict/src/test/runs/waived-fail-over"));
    Results results = Judge.of(run).judge(CheckBudget.standard());
    Files.copy(run.file("run.json"), copy.resolve("run.json"));
    Documents.write(copy.resolve("results.json"), results);

    assertThat(
            List.of(
                outcome(run, results, false),
                Files.readString(copy.resolve("results.json")),
                Files.readString(ReportWriter.write(copy, null))))
        .allMatch(text -> text.contains("[TIMEOUT_CLEAN_QUEUE]broker busy"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"separated-master", "dledger-unsynced.no-crash", "failed-sync.excerpt"})
  void shouldAnswerBrieflyWithTheRemedyAndThePath(String finding) {
    RunDirectory run = new RunDirectory(Path.of("../verdict/src/test/findings", finding));
    Results results = run.readResults();
    String brief = outcome(run, results, false);
    assertThat(brief.lines()).hasSizeLessThanOrEqualTo(17).allMatch(line -> line.length() <= 100);
    assertThat(brief.replaceAll("\\s+", " "))
        .containsSubsequence("fault 1", "fail: ", "What to do: ", "results.json");
    assertThat(outcome(run, results, true)).contains(results.reason());
  }

  @Test
  void shouldSayWhatToDoAboutANewFailure() {
    RunDirectory run = new RunDirectory(Path.of("../verdict/src/test/findings/failed-sync"));
    Results known = run.readResults();
    var logged = List.of(new LoggedWarning("ERROR force failed", 240, List.of("n0")));
    Results fresh =
        known.withFailures(
            known.failures().stream()
                .map(failure -> failure.as(null).withWarnings(logged))
                .toList());
    assertThat(outcome(run, fresh, false))
        .containsSubsequence(
            "New: ", "240 x n0: ERROR force failed", "ordeal run --spec " + run.path());
  }

  private static String outcome(String recorded) {
    RunDirectory run = new RunDirectory(Path.of("../verdict/src/test/runs", recorded));
    Judge judge = Judge.of(run);
    Results results = judge.judge(new CheckBudget(Duration.ofMinutes(5), 1L << 30));
    return outcome(run, Labeller.of(judge).label(results), true);
  }

  private static String outcome(RunDirectory run, Results results, boolean verbose) {
    StringWriter out = new StringWriter();
    CommandLine command = new CommandLine(CommandSpec.create()).setOut(new PrintWriter(out));
    Console.of(command.getCommandSpec(), false)
        .verbose(verbose)
        .outcome(new RunOutcome(run, results, ExitCode.PASS));
    return out.toString();
  }
}
