package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.history.OperationStream;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.model.store.RunDirectory;

/** One verdict reads the history file once, whatever its checks are. */
class SingleReadingTest {
  private record CountedSource(Path file, AtomicInteger readings) implements HistorySource {
    @Override
    public String name() {
      return file.toString();
    }

    @Override
    public OperationStream open() throws IOException {
      readings.incrementAndGet();
      return HistorySource.of(file).open();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"application", "log", "waived-power-loss"})
  void shouldOpenTheFileOnce(String name) {
    RunDirectory run =
        new RunDirectory(
            Path.of(System.getProperty("ordeal.home"), "harness/verdict/src/test/runs", name));
    CountedSource source = new CountedSource(run.history(), new AtomicInteger());
    WorkloadChecks checks =
        new WorkloadChecks(run.info().criteria().checks(), HistoryChecks.byName());

    Results results =
        new Judge(run.info(), run.evidence().orElseThrow(), source, checks, null)
            .judge(CheckBudget.standard());

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.PASS);
    assertThat(source.readings()).hasValue(1);
  }
}
