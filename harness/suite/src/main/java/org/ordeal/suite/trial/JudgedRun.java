package org.ordeal.suite.trial;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Results;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.KilledRun;
import org.ordeal.verdict.Judge;

/**
 * A run with the results that were derived anew from its history.
 *
 * @param rounds the results of each round; none unless the run is a series
 */
public record JudgedRun(
    RunDirectory directory,
    RunInfo info,
    RunEvidence evidence,
    Results results,
    List<Results> rounds) {

  /**
   * Judges a run; a killed run from the files of its clients.
   *
   * @throws UsageException if a document is missing or corrupt
   */
  public static JudgedRun of(Path path) {
    RunDirectory run = RunDirectory.existing(path);
    try {
      Judge judge =
          KilledRun.history(run)
              .map(history -> Judge.of(run, history))
              .orElseGet(() -> Judge.of(run));
      List<Results> all = judge.wholeAndRounds(CheckBudget.standard());
      return new JudgedRun(
          run, judge.info(), judge.evidence(), all.getFirst(), all.subList(1, all.size()));
    } catch (IOException | HistoryFormatException unreadable) {
      throw new UsageException(
          "The history cannot be read: " + unreadable.getMessage(), unreadable);
    }
  }

  FaultRecord record(FaultProof proof) {
    return results.faults().get(proof.number());
  }

  /** Returns the faults that were active together with one, and that fault itself. */
  Stream<FaultProof> overlapping(FaultProof proof) {
    FaultRecord own = record(proof);
    return results.proven().stream()
        .filter(
            other ->
                record(other).startNanos() <= own.lastNanos()
                    && own.startNanos() <= record(other).lastNanos());
  }

  /** Returns whether a fault only prepared the precondition of another fault. */
  boolean onlyArranges(FaultProof proof) {
    return record(proof).preconditions().isEmpty()
        && overlapping(proof).anyMatch(other -> !record(other).preconditions().isEmpty());
  }
}
