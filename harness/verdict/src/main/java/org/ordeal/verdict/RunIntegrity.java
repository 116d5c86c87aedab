package org.ordeal.verdict;

import static org.ordeal.history.InconclusiveReason.Kind.DAMAGED_EVIDENCE;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_HISTORY;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ordeal.checks.Gap;
import org.ordeal.history.Verdict;
import org.ordeal.history.typed.History;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.RunFormat;
import org.ordeal.model.store.Seal;
import org.ordeal.model.store.SealState;
import tools.jackson.databind.JsonNode;

/**
 * Decides whether the files of a stored run are those that the run wrote. A seal proves that. A run
 * without a seal is held to what its other files say of it.
 */
public record RunIntegrity(RunDirectory run, SealState seal) {

  static RunIntegrity of(RunDirectory run) {
    return new RunIntegrity(run, Seal.verify(run.path()));
  }

  /**
   * Returns the gaps that the state of the files leaves.
   *
   * @param found the assessment of the files as they are now
   */
  List<Gap> gaps(Assessment found, RunEvidence evidence, History history) {
    return switch (seal) {
      case SealState.Intact _ -> List.of();
      case SealState.Broken(String reason) -> List.of(new Gap(DAMAGED_EVIDENCE, reason));
      case SealState.Missing _ -> withoutSeal(found, evidence, history);
    };
  }

  private List<Gap> withoutSeal(Assessment found, RunEvidence evidence, History history) {
    List<Gap> gaps = new ArrayList<>();
    missingPart(found, evidence, history)
        .or(() -> vanishedFailure(found))
        .ifPresent(why -> gaps.add(new Gap(DAMAGED_EVIDENCE, why)));
    if (RunFormat.needsSeal(run.path())) {
      String why =
          "The run has no seal.json: it was killed, is still going on, or the file was deleted.";
      gaps.add(new Gap(INCOMPLETE_HISTORY, why));
    }
    return gaps;
  }

  /** Names what the history lacks, although the evidence says that the run came to its end. */
  private Optional<String> missingPart(Assessment found, RunEvidence evidence, History history) {
    if (!evidence.inconclusive().isEmpty()) {
      return Optional.empty();
    }
    if (history.truncated().isPresent() || !RunStage.LOAD.isIn(history)) {
      return Optional.of("The run came to its end, but its history is cut, missing or unreadable.");
    }
    // A failure can end a run early.
    if (found.verdict() == Verdict.FAIL || !evidence.nodes().unrecovered().isEmpty()) {
      return Optional.empty();
    }
    boolean readsAgain = !evidence.queues().isEmpty() && RunFormat.hasClosingRestart(run.path());
    return RunStage.planned(run.info(), evidence.faults()).stream()
        .filter(stage -> !stage.isIn(history))
        .filter(stage -> stage != RunStage.CLOSING_RESTART || readsAgain)
        .findFirst()
        .map(stage -> "The history ends before the end of the stage %s.".formatted(stage.label()));
  }

  /** Without checksums, nobody can tell whether the judge has changed or the evidence has. */
  private Optional<String> vanishedFailure(Assessment found) {
    if (found.verdict() == Verdict.FAIL || Files.notExists(run.results())) {
      return Optional.empty();
    }
    try {
      String stored = Documents.read(run.results(), JsonNode.class).path("verdict").asString("");
      return Optional.of(
              "Its results.json says that it failed, and its other files no longer show why.")
          .filter(_ -> stored.equals(Verdict.FAIL.label()));
    } catch (UsageException corrupt) {
      return Optional.of(String.valueOf(corrupt.getMessage()));
    }
  }
}
